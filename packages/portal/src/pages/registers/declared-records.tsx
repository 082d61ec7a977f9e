/** The records for whose next step nobody has applied, such as a declared birth or a request. Only staff get any. */
import type { FoundRecord } from "@attestry/core/client";
import type { VNode } from "preact";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { useRemote } from "../../use-remote.ts";
import { RequestText, SummaryLine } from "./record-summary.tsx";
import { registers } from "./register-client.ts";
import { applicationHref, applyHref } from "./register-hrefs.ts";
import { formatTerm, type Terms, withRegisterTerms } from "./terms.ts";

export interface DeclaredRecordsProps {
  readonly terms: Terms;
  /** Default: all registers. */
  readonly register?: string;
  /** Lists only this record. */
  readonly onlyNumber?: string;
}

async function loadDeclaredRecords(register: string | undefined) {
  const registerNames = register === undefined ? (await registers.registers()).map(({ name }) => name) : [register];
  return Promise.all(registerNames.map(async (name) => ({ name, ...(await registers.declared(name)) })));
}

export function DeclaredRecords({ terms, register, onlyNumber }: DeclaredRecordsProps): VNode | null {
  const { declared: words } = terms;
  const { value = [], problem } = useRemote(() => loadDeclaredRecords(register), `declared ${register}`, 30_000);
  const isIncomplete = value.some(({ incomplete }) => incomplete);
  const hasMore = onlyNumber === undefined && value.some(({ more }) => more);
  const items = value
    .flatMap(({ name, records }) => records.map((record) => ({ name, record })))
    .filter(({ record }) => record.number === (onlyNumber ?? record.number));
  if (problem) return <ProblemAlert error={problem} />;
  if (items.length === 0 && !isIncomplete) return null;
  return (
    <section aria-labelledby="declared">
      <h2 id="declared">{words.heading}</h2>
      <p>
        {words.text} {isIncomplete && words.incomplete} {hasMore && words.more}
      </p>
      <ul class="found">
        {items.map(({ name, record }) => (
          <AwaitingRecord
            key={`${name} ${record.number}`}
            terms={withRegisterTerms({ terms }, name).terms}
            register={name}
            record={record}
          />
        ))}
      </ul>
    </section>
  );
}

interface AwaitingRecordProps {
  readonly terms: Terms;
  readonly register: string;
  readonly record: FoundRecord;
}

/** A request's heading opens the application that made it, with its documents. Any other heading opens the next step. */
function AwaitingRecord({ terms, register, record: { number, about, awaits } }: AwaitingRecordProps): VNode | null {
  const { steps = [], request } = awaits ?? {};
  const stepLinks = steps.map((step) => ({
    href: applyHref(register, number, { step }),
    label: formatTerm(terms.steps, step),
  }));
  const requestLink = request && {
    href: applicationHref(register, request.application),
    label: formatTerm(terms.entries, request.kind),
  };
  const [heading, ...otherLinks] = requestLink ? [requestLink, ...stepLinks] : stepLinks;
  if (heading === undefined) return null;
  return (
    <li class="found__one">
      <h3>
        <a href={heading.href}>{`${heading.label}: ${number}`}</a>
      </h3>
      <SummaryLine texts={about} />
      <RequestText text={request?.text} />
      {otherLinks.length > 0 && (
        <p class="buttons">
          {otherLinks.map(({ href, label }) => (
            <a key={href} class="usa-button usa-button--outline" href={href}>
              {label}
            </a>
          ))}
        </p>
      )}
    </li>
  );
}
