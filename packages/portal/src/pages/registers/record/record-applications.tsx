/** Pending applications, which buyers and lenders must know about. */
import type { RegisterRecord } from "@attestry/core/client";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import type { RegisterWords } from "../display-context.ts";
import { NextAction } from "../next-action.tsx";
import type { People } from "../people.ts";
import { applicationHref } from "../register-hrefs.ts";
import { formatTerm } from "../terms.ts";

export interface RecordApplicationsProps {
  readonly words: RegisterWords;
  readonly record: RegisterRecord;
  readonly people: People;
  readonly rules: Rules | undefined;
}

export function RecordApplications({ words, record, people, rules }: RecordApplicationsProps): VNode {
  const { record: labels, terms } = words;
  const { applications, register } = record;
  return (
    <section aria-labelledby="pending">
      <h2 id="pending">{labels.pending}</h2>
      <ul class="found">
        {applications.map(({ application, name, reason, lodgedAt, missing = [] }) => (
          <li key={application} class="found__one">
            <h3>
              <a href={applicationHref(register, application)}>{formatTerm(terms.steps, name)}</a>
            </h3>
            <p>
              {labels.application(application)}, {labels.lodged} <Time at={lodgedAt} isDateOnly />.
            </p>
            <NextAction
              terms={terms}
              application={{ name, missing, ...(reason && { reason }) }}
              rules={rules}
              people={people}
            />
            {missing.some(({ party }) => party !== undefined && people.isYou(party)) && (
              <p>
                <strong>{labels.awaitsYou}</strong>
              </p>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
