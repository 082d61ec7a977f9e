/** A proposal that approves a feed. Its steps mean nothing to an officer, so the feed is described in their place. */
import {
  feedStepKindOf,
  feedStepNameOf,
  isHidingStep,
  removedState,
  withoutProofsOnly,
} from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";

const groundOf = ({ steps }: Rules): string | undefined => steps[feedStepNameOf("entry")]?.ground;

export const changesFeed = (current: Rules, proposed: Rules): boolean =>
  groundOf(proposed) !== undefined && groundOf(proposed) !== groundOf(current);

/** The rules without what a feed adds to them, so that whatever else a proposal changes still shows. */
export function withoutFeed(rules: Rules): Rules {
  // The step for an adoption lets one registrar do what took several people, so the officers must see it.
  const steps = Object.entries(rules.steps).filter(
    ([name, { needs }]) => [undefined, "adoption"].includes(feedStepKindOf(name)) || needs.flat().join() !== "keeper",
  );
  const isFeedGrant = (grant: unknown): boolean => typeof grant === "string" && grant.startsWith("step feed-");
  return {
    ...rules,
    steps: Object.fromEntries(
      steps.map(([name, step]) => [
        name,
        isHidingStep(rules, name, step) ? { ...step, from: step.from.filter((state) => state !== removedState) } : step,
      ]),
    ),
    states: rules.states.filter((state) => state !== removedState),
    revoked: rules.revoked.filter((state) => state !== removedState),
    visibility: JSON.parse(JSON.stringify(withoutProofsOnly(rules).visibility), (_, value) =>
      Array.isArray(value) ? value.filter((grant) => !isFeedGrant(grant)) : value,
    ),
  };
}

export function ProposedFeed({
  register,
  proposal,
}: {
  readonly register: string;
  readonly proposal: string;
}): VNode | null {
  const { value, problem } = useRemote(
    async () => (await import("../feeds/proposed-feed.tsx")).describeProposedFeed(register, proposal),
    `${proposal} ${useShell().language}`,
  );
  return problem ? <ProblemAlert error={problem} /> : (value ?? null);
}
