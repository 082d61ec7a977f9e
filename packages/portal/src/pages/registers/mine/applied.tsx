/** A parent's pending declarations. Until a clerk accepts one there is no record, so no list of records shows it. */
import type { ApplicationSummary } from "@attestry/core/client";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import { fetchSession, may } from "../../../session.ts";
import { fetchRules, registers } from "../api.ts";
import type { ApplicationWords } from "../context.ts";
import { applicationHref } from "../hrefs.ts";
import { Next } from "../next.tsx";
import { ownPasskeys } from "../passkeys.ts";
import { inRegister, say } from "../terms.ts";

export interface Declarations {
  readonly rules: Rules;
  readonly applications: readonly ApplicationSummary[];
}

/**
 * Finds the user's pending birth declarations; undefined if there are none. Officials and signed-in staff get
 * undefined, since the notary would list everybody's declarations for them.
 */
export async function findDeclarations(): Promise<Declarations | undefined> {
  const [rules, session] = await Promise.all([fetchRules("births"), fetchSession()]);
  const officials = Object.values(rules.officials).flat();
  if (may(session, "register:read") || ownPasskeys().some(({ party }) => officials.includes(party))) return undefined;
  const page = await registers.applications("births", { state: "waiting" });
  const applications = page.applications.filter(({ name }) => rules.steps[name]?.from.includes("none"));
  return applications.length === 0 ? undefined : { rules, applications };
}

export function Applied({
  words: usual,
  rules,
  applications,
}: Declarations & { readonly words: ApplicationWords }): VNode {
  const words = inRegister(usual, rules.register);
  return (
    <section aria-labelledby="applied">
      <h2 id="applied">{words.mine.applied}</h2>
      <ul class="found">
        {applications.map((one) => (
          <li key={one.application} class="found__one">
            <h3>
              <a href={applicationHref(rules.register, one.application)}>{say(words.terms.steps, one.name)}</a>
            </h3>
            <p>
              {words.record(one.record)}, {words.lodged} <Time at={one.lodgedAt} day />
            </p>
            <Next terms={words.terms} application={one} rules={rules} />
          </li>
        ))}
      </ul>
    </section>
  );
}
