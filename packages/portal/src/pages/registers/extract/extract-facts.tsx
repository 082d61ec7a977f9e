/** The facts in an extract's QR code, for comparison with the paper. */

import { formatAmount } from "@attestry/core/internal/amount";
import { formatAreaWithEstimate } from "@attestry/core/internal/area";
import { localeOf } from "@attestry/core/internal/format";
import { deceasedKind } from "@attestry/core/internal/register";
import type { PaperFacts, PaperRow, PaperSection } from "@attestry/core/register";
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import type { words as en } from "../../../words/en/register-extract.ts";
import { formatFieldValue, formatTerm, localizeText } from "../terms.ts";

type Words = typeof en;

interface ExtractFactsProps {
  readonly words: Words;
  readonly facts: PaperFacts;
  /** Whether the record is under review now. The state that the paper has is then left out. */
  readonly isUnderReview: boolean;
}

export function ExtractFacts({ words, facts, isUnderReview }: ExtractFactsProps): VNode {
  const { language } = useShell();
  const { terms, facts: labels } = words;
  const { holders, entries, parcels, fields } = facts;
  const describeAmount = (amount: number, currency: string | undefined): string =>
    currency === undefined
      ? terms.amount(amount.toLocaleString(localeOf(language)))
      : formatAmount({ amount, currency }, language);
  const isShortened = [holders, entries, parcels, fields].some(({ rows }) =>
    rows.flat().some((text) => text.endsWith("…")),
  );
  // For a title, the page says explicitly when there are no charges, since somebody could have added one to the paper.
  const isTitle = holders.count > 0;
  const particulars = (
    <FactsSection
      words={labels}
      heading={labels.fields}
      section={fields}
      formatRow={([name = "", value]) => [
        formatTerm(terms.fields, name),
        formatFieldValue(terms, value) || labels.notShown,
      ]}
    />
  );
  return (
    <section class="paper-facts" aria-labelledby="paper-facts">
      {entries.rows.some(([kind]) => kind === deceasedKind) && (
        <Alert
          tone="error"
          isStatic
          heading={formatTerm(terms.entries, deceasedKind)}
          text={localizeText(terms.profile?.entries[deceasedKind]?.hint)}
        />
      )}
      <h2 id="paper-facts">{labels.heading}</h2>
      <p>
        {labels.signedOn} <Time at={facts.issuedAt} isDateOnly />. <strong>{labels.compare}</strong>
      </p>
      {!isUnderReview && (
        <dl>
          <FactLine label={labels.state} texts={[formatTerm(terms.states, facts.state)]} />
        </dl>
      )}
      {!isTitle && particulars}
      <FactsSection
        words={labels}
        heading={labels.holders}
        section={holders}
        formatRow={([share = "", name]) => [share === "1/1" ? labels.wholeShare : share, name || labels.notShown]}
      />
      <FactsSection
        words={labels}
        heading={isTitle ? labels.charges : labels.entries}
        section={entries}
        showsIfEmpty={isTitle}
        formatRow={([kind = "", name = "", amount, currency]) => [
          formatTerm(terms.entries, kind),
          name,
          amount ? describeAmount(Number(amount), currency) : "",
        ]}
      />
      <FactsSection
        words={labels}
        heading={labels.parcels}
        section={parcels}
        formatRow={([number = "", area, statedArea]) => [
          number,
          (area && formatAreaWithEstimate({ area: Number(area), statedArea }, language)) ?? "",
        ]}
      />
      {isTitle && particulars}
      {isShortened && <p>{labels.shortened}</p>}
      <p>{labels.privacyNote(location.host)}</p>
    </section>
  );
}

interface FactsSectionProps {
  readonly words: Words["facts"];
  readonly heading: string;
  readonly section: PaperSection;
  /** Whether the section is shown even if it is empty. */
  readonly showsIfEmpty?: boolean;
  /** A label, and the texts beside it. */
  formatRow(row: PaperRow): readonly [string, ...string[]];
}

function FactsSection({
  words,
  heading,
  section: { count, rows },
  showsIfEmpty = false,
  formatRow,
}: FactsSectionProps): VNode | null {
  if (count === 0 && !showsIfEmpty) return null;
  return (
    <>
      <h3>{heading}</h3>
      {count === 0 && <p>{words.none}</p>}
      {rows.length > 0 && (
        <dl>
          {rows.map(formatRow).map(([label, ...texts], index) => (
            <FactLine key={`${index} ${label}`} label={label} texts={texts} />
          ))}
        </dl>
      )}
      {count > rows.length && <p>{words.more(count - rows.length, count)}</p>}
    </>
  );
}

function FactLine({ label, texts }: { readonly label: string; readonly texts: readonly string[] }): VNode {
  return (
    <div>
      <dt>{label}</dt>
      <dd>{texts.map((text, index) => text !== "" && <bdi key={`${index} ${text}`}>{text}</bdi>)}</dd>
    </div>
  );
}
