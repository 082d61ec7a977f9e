/** The facts in an extract's QR code, for comparison with the paper. */
import { formatMoney, type PaperFacts, type PaperRow, type PaperSection } from "@attestry/core/register";
import type { VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import type { words as en } from "../../../words/en/register-extract.ts";
import { say } from "../terms.ts";

type Words = typeof en;

export function Facts({ words, facts }: { readonly words: Words; readonly facts: PaperFacts }): VNode {
  const { language } = useShell();
  const { terms, facts: said } = words;
  const { holders, entries, parcels, fields } = facts;
  const money = (amount: number, currency: string | undefined): string =>
    currency === undefined
      ? terms.amount(amount.toLocaleString(language))
      : formatMoney({ amount, currency }, language);
  const isShortened = [holders, entries, parcels, fields].some(({ rows }) =>
    rows.flat().some((text) => text.endsWith("…")),
  );
  // For a title, the page says explicitly when there are no charges, since somebody could have added one to the paper.
  const isTitle = holders.count > 0;
  const particulars = (
    <Section
      words={said}
      heading={said.fields}
      section={fields}
      line={([name = "", value]) => [say(terms.fields, name), value || said.notKept]}
    />
  );
  return (
    <section class="paper-facts" aria-labelledby="paper-facts">
      <h2 id="paper-facts">{said.heading}</h2>
      <p>
        {said.signed} <Time at={facts.issuedAt} day />. <strong>{said.compare}</strong>
      </p>
      <dl>
        <Line label={said.state} texts={[say(terms.states, facts.state)]} />
      </dl>
      {!isTitle && particulars}
      <Section
        words={said}
        heading={said.holders}
        section={holders}
        line={([share = "", name]) => [share, name || said.notKept]}
      />
      <Section
        words={said}
        heading={isTitle ? said.charges : said.entries}
        section={entries}
        saysNone={isTitle}
        line={([kind = "", name = "", amount, currency]) => [
          say(terms.entries, kind),
          name,
          amount ? money(Number(amount), currency) : "",
        ]}
      />
      <Section
        words={said}
        heading={said.parcels}
        section={parcels}
        line={([number = "", area]) => [number, area ? `${Number(area).toLocaleString(language)} m²` : ""]}
      />
      {isTitle && particulars}
      {isShortened && <p>{said.shortened}</p>}
      <p>{said.private(location.host)}</p>
    </section>
  );
}

interface SectionProps {
  readonly words: Words["facts"];
  readonly heading: string;
  readonly section: PaperSection;
  /** Whether the section is shown even if it is empty. */
  readonly saysNone?: boolean;
  /** A label, and the texts beside it. */
  line(row: PaperRow): readonly [string, ...string[]];
}

function Section({ words, heading, section: { count, rows }, saysNone = false, line }: SectionProps): VNode | null {
  if (count === 0 && !saysNone) return null;
  return (
    <>
      <h3>{heading}</h3>
      {count === 0 && <p>{words.none}</p>}
      {rows.length > 0 && (
        <dl>
          {rows.map(line).map(([label, ...texts], at) => (
            <Line key={`${at} ${label}`} label={label} texts={texts} />
          ))}
        </dl>
      )}
      {count > rows.length && <p>{words.more(count - rows.length, count)}</p>}
    </>
  );
}

function Line({ label, texts }: { readonly label: string; readonly texts: readonly string[] }): VNode {
  return (
    <div>
      <dt>{label}</dt>
      <dd>{texts.map((text, at) => text !== "" && <bdi key={`${at} ${text}`}>{text}</bdi>)}</dd>
    </div>
  );
}
