/** Why the notary has refused to file a correction, with a link to what stands in the way. */

import type { AttestryError } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import type { CorrectionWords } from "../display-context.ts";
import { correctionHref, recordHref } from "../register-hrefs.ts";
import { formatTerm } from "../terms.ts";

interface CorrectionRefusalProps {
  readonly words: CorrectionWords;
  readonly record: RegisterRecord;
  readonly error: AttestryError;
}

interface FaultDetails {
  readonly field?: string;
  readonly problem?: string;
  /** A later entry's number and step. */
  readonly application?: number;
  readonly name?: string;
  /** Another record. */
  readonly number?: string;
}

export function CorrectionRefusal({ words, record, error }: CorrectionRefusalProps): VNode {
  const { terms, faults } = words;
  const { fault = "", details = {} } = error.data as { readonly fault?: string; readonly details?: FaultDetails };
  const { field, problem = "", application, name = "", number } = details;
  if (!Object.hasOwn(faults, fault)) return <ProblemAlert error={error} />;

  const problems = { ...words.apply.fieldErrors, shares: words.sharesInvalid };
  const text = Object.hasOwn(problems, problem) ? formatTerm(problems, problem) : formatTerm(faults, fault);
  return (
    <Alert tone="warning" text={field === undefined ? text : `${formatTerm(terms.fields, field)}: ${text}`}>
      {application !== undefined && (
        <a href={correctionHref(record.register, record.number, application)}>
          {formatTerm(terms.steps, name)} ({words.record.application(application)})
        </a>
      )}
      {number !== undefined && <a href={recordHref(record.register, number)}>{words.record.title(number)}</a>}
    </Alert>
  );
}
