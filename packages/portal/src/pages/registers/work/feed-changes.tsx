/** A proposal that approves a feed. Its steps say little to an officer, so the feed itself is described too. */
import { feedStepNameOf } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { useExtensions } from "../../../portal-extension.ts";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";

const groundOf = ({ steps }: Rules): string | undefined => steps[feedStepNameOf("entry")]?.ground;

export const changesFeed = (current: Rules, proposed: Rules): boolean =>
  groundOf(proposed) !== undefined && groundOf(proposed) !== groundOf(current);

export function ProposedFeed({
  register,
  proposal,
}: {
  readonly register: string;
  readonly proposal: string;
}): VNode | null {
  const extension = useExtensions().find(({ describeProposedFeed }) => describeProposedFeed !== undefined);
  const { value, problem } = useRemote(
    async () => extension?.describeProposedFeed?.(register, proposal),
    `${proposal} ${useShell().language}`,
  );
  return problem ? <ProblemAlert error={problem} /> : (value ?? null);
}
