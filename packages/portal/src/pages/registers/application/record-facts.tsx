/** What an application's record says now, as far as the reader may see its values. */
import type { VNode } from "preact";
import { LabeledRows } from "../../../parts/labeled-rows.tsx";
import { declarationOf } from "../declaration.ts";
import type { ApplicationWords } from "../display-context.ts";
import { applicationHref } from "../register-hrefs.ts";
import { formatFieldValue, formatTerm } from "../terms.ts";
import type { ApplicationData } from "./load-application.ts";

/** The facts of a record that is not land, and a link to its declaration, which has the documents. */
export function RecordFacts({
  words,
  applicationData,
}: {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
}): VNode | null {
  const { application, record, rules } = applicationData;
  const { terms } = words;
  if (
    record === undefined ||
    terms.profile?.shares !== false ||
    record.fields.every(({ value }) => value === undefined)
  )
    return null;
  const rows = record.fields.map(({ name, value }) => ({
    label: formatTerm(terms.fields, name),
    value: <bdi>{formatFieldValue(terms, value) ?? terms.change.hidden}</bdi>,
  }));
  const declaration = declarationOf(record, rules);
  return (
    <section aria-labelledby="facts">
      <h2 id="facts">{words.facts.heading}</h2>
      <LabeledRows rows={rows} />
      {declaration !== undefined && declaration !== application.application && (
        <p>
          <a href={applicationHref(record.register, declaration)}>{words.facts.declaration}</a>
        </p>
      )}
    </section>
  );
}

/** What a record said before it was sealed. The notary sends it only to the court that has opened it. */
export function OriginalFacts({
  words,
  applicationData: { application },
}: {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
}): VNode {
  const { terms, facts: texts } = words;
  const rows = (application.facts ?? []).map(({ name, value }) => ({
    label: formatTerm(terms.fields, name),
    value: <bdi>{formatFieldValue(terms, value)}</bdi>,
  }));
  return (
    <section aria-labelledby="original">
      <h2 id="original">{texts.original}</h2>
      <p>{rows.length === 0 ? texts.noOriginal : texts.originalText}</p>
      {rows.length > 0 && <LabeledRows rows={rows} />}
    </section>
  );
}
