/** Why the notary has refused to file a correction, with a link to what stands in the way. */

import type { AttestryError } from "@attestry/core";
import type { CanceledImport, RegisterRecord } from "@attestry/core/client";
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import type { CorrectionWords } from "../display-context.ts";
import { applicationHref, correctionHref, recordHref } from "../register-hrefs.ts";
import { formatTerm } from "../terms.ts";

interface CorrectionRefusalProps {
  readonly words: CorrectionWords;
  readonly record: RegisterRecord;
  readonly error: AttestryError;
}

interface FaultDetails {
  readonly field?: string;
  readonly problem?: string;
  /** A later entry's number and step, or only the number of a pending correction. */
  readonly application?: number;
  readonly name?: string;
  /** Another record. */
  readonly number?: string;
}

export function CorrectionRefusal({ words, record, error }: CorrectionRefusalProps): VNode {
  const { fault = "", details = {} } = error.data as { readonly fault?: string; readonly details?: FaultDetails };
  if (!Object.hasOwn(words.faults, fault)) return <ProblemAlert error={error} />;

  return (
    <Alert tone="warning" text={describeFault(words, fault, details)}>
      <ObstacleLink words={words} record={record} details={details} />
    </Alert>
  );
}

interface RefusedRecordsProps extends Pick<CanceledImport, "refused"> {
  readonly words: CorrectionWords;
  readonly register: string;
}

/** The records of an import that cannot be canceled. */
export function RefusedRecords({ words, register, refused }: RefusedRecordsProps): VNode | null {
  if (refused.length === 0) return null;

  return (
    <section aria-labelledby="refused">
      <h2 id="refused">{words.wholeImport.refused(refused.length)}</h2>
      <ul>
        {refused.map(({ number, fault, details, why }) => (
          <li key={number}>
            <a href={recordHref(register, number)}>{words.record.title(number)}</a>:{" "}
            {Object.hasOwn(words.faults, fault) ? describeFault(words, fault, details) : <span lang="en">{why}</span>}{" "}
            <ObstacleLink words={words} record={{ register, number }} details={details} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function describeFault(words: CorrectionWords, fault: string, { field, problem = "" }: FaultDetails): string {
  const problems = { ...words.apply.fieldErrors, shares: words.sharesInvalid };
  const text = Object.hasOwn(problems, problem) ? formatTerm(problems, problem) : formatTerm(words.faults, fault);
  return field === undefined ? text : `${formatTerm(words.terms.fields, field)}: ${text}`;
}

interface ObstacleLinkProps {
  readonly words: CorrectionWords;
  readonly record: Pick<RegisterRecord, "register" | "number">;
  readonly details: FaultDetails;
}

function ObstacleLink({ words, record, details: { application, name, number } }: ObstacleLinkProps): VNode | null {
  const { register } = record;
  if (number !== undefined) return <a href={recordHref(register, number)}>{words.record.title(number)}</a>;
  if (application === undefined) return null;
  if (name === undefined)
    return <a href={applicationHref(register, application)}>{words.record.application(application)}</a>;
  return (
    <a href={correctionHref(register, record.number, application)}>
      {formatTerm(words.terms.steps, name)} ({words.record.application(application)})
    </a>
  );
}
