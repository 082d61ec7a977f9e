/** For a correction's application: which entry it corrects or cancels, and why. Both are read from the signed step. */

import { cancelsRecord, correctionReasonField, parseStepMeaning } from "@attestry/core/internal/register";
import { type Step, valuesIn } from "@attestry/core/register";
import type { VNode } from "preact";
import { useShell } from "../../../shell.ts";
import { describeChange, describeMistake } from "../describe-change.ts";
import type { ApplicationWords } from "../display-context.ts";
import type { People } from "../people.ts";
import { formatTerm } from "../terms.ts";
import type { ApplicationData } from "./load-application.ts";

interface CorrectionSummaryProps {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
  readonly people: People;
}

export function CorrectionSummary({ words, applicationData, people }: CorrectionSummaryProps): VNode | null {
  const { step, rules, record } = applicationData;
  const { language } = useShell();
  const { mistake, documents } = parseStepMeaning(step);
  if (mistake === undefined) return null;

  const { correction } = words.terms;
  const steps = record?.steps ?? [];
  const canceledChanges = steps.find(
    ({ application }) => mistake.isCanceled && application === mistake.application,
  )?.changes;
  // Somebody who may not see the record gets no comparison of its states.
  const newState = record === undefined ? rules.steps[step.name]?.to : undefined;
  return (
    <section aria-labelledby="correction">
      <h2 id="correction">{correction.heading}</h2>
      <p>
        {describeMistake(words, mistake, steps)} {cancelsRecord(step.name) && correction.cancelsRecord}{" "}
        {documents.length > 0 && !mistake.isCanceled && correction.replacesDocuments} {correction.keepsOriginal}
      </p>
      {newState && (
        <p>
          {words.terms.change.after}: <strong>{formatTerm(words.terms.states, newState)}</strong>
        </p>
      )}
      {canceledChanges && (
        <ul class="history__changes">
          {canceledChanges.map((change, index) => (
            <li key={index}>
              <del>{describeChange(words, change, language)}</del>
            </li>
          ))}
        </ul>
      )}
      <p>
        {formatTerm(words.terms.fields, correctionReasonField)}:{" "}
        <strong>
          <bdi>{correctionReasonOf(step, people) ?? words.terms.change.hidden}</bdi>
        </strong>
      </p>
      {mistake.set !== undefined && <p>{correction.partOfImport}</p>}
    </section>
  );
}

export function correctionReasonOf({ change }: Step, people: People): string | undefined {
  return people.valueOf(valuesIn(change).find(({ name }) => name === correctionReasonField)?.digest);
}
