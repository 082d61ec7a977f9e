/** The pages of an extract from a register: the record's content, its history, and how to verify it. */
import type { ApplicationSummary, RegisterRecord } from "@attestry/core/client";
import { formatMoney, isByName, type Money } from "@attestry/core/register";
import { encode } from "uqr";
import { extractLink, orderedFields } from "./extract-code.ts";
import { type ExtractWords, extractWords } from "./extract-words.ts";
import type { Letterhead, Opening } from "./opening.ts";
import { createSheet, type Row, type Sheet } from "./sheet.ts";
import { sayRepresented, sayStep } from "./step-words.ts";
import { spellDate, spellTime, type TimeStyle } from "./words.ts";

/** The legal force of a record. It is `provisional` for a birth that is only declared, or an order that is stayed. */
export type Force = "full" | "provisional" | "none";

export interface ExtractOptions extends TimeStyle {
  /** The record, with only the names that the extract's reader may see. */
  readonly record: RegisterRecord;
  /** The register's title, as its rule file has it. */
  readonly title: string;
  readonly force: Force;
  /** Applications on the record; undefined if they are not public. */
  readonly pending: readonly Pick<ApplicationSummary, "application" | "name" | "lodgedAt">[] | undefined;
  /** The log's origin. */
  readonly origin: string;
  /** The notary's public address, without a trailing slash. */
  readonly base: string;
  /** The signed facts, which the QR code holds after the address. */
  readonly fragment?: string | undefined;
  /** Whole seconds of Unix time. */
  readonly now: number;
  readonly agency?: Letterhead | undefined;
}

interface Text {
  readonly words: ExtractWords;
  readonly time: (iso: string) => string;
  readonly date: (iso: string) => string;
  readonly money: (money: Money) => string;
}

/** @throws UNAVAILABLE_FONT */
export async function createExtract(options: ExtractOptions): Promise<Uint8Array> {
  const { record, language, base, now, origin } = options;
  const words = extractWords[language];
  const seconds = (iso: string): number => Math.floor(Date.parse(iso) / 1000);
  const text: Text = {
    words,
    time: (iso) => spellTime(seconds(iso), options),
    date: (iso) => spellDate(seconds(iso), options),
    money: (sum) => formatMoney(sum, language, false).replaceAll(/\s/g, " "), // the page's own font has neither narrow spaces nor "€"
  };
  const name = `${record.register}/${record.number}`;
  const link = extractLink(base, record, language);
  const title = words.title(words.registers[record.register] ?? options.title);
  const sheet = await createSheet({
    title: `${title}, ${words.subtitle(record.number)}`,
    language,
    subject: name,
    agency: options.agency,
    at: new Date(now * 1000),
  });
  sheet.banner(title, words.subtitle(record.number), words.version(record.version));
  sheet.opening(openingOf(options, text, link));
  writeRecord(sheet, record, text);
  const pending = options.pending?.map(({ application, name, lodgedAt }) =>
    row(
      words.pending.label,
      `${sayStep(record.register, name, language)}: ${words.pending.one(application, text.date(lodgedAt))}`,
    ),
  );
  if (pending !== undefined)
    sheet.section(words.pending.heading, (section) =>
      pending.length === 0 ? section.paragraph(words.pending.none) : section.rows(pending),
    );
  sheet.section(words.history.heading, (section) => section.rows(historyRows(options, text)));
  sheet.section(words.rests.heading, (section) =>
    section.paragraph(record.ledger === undefined ? words.rests.text : words.rests.onLedger),
  );
  sheet.section(words.steps.heading, (section) => section.list(words.steps.list(link), true));
  return sheet.finish(words.footer(origin, name, spellTime(now, options)), words.page);
}

function openingOf(
  { record, force, pending = [], now, language, timeZone, fragment }: ExtractOptions,
  { words, date }: Text,
  link: string,
): Opening {
  const at = spellTime(now, { language, timeZone });
  const { holds, closed, provisional } = words;
  const state = provisional.states[record.state] ?? record.state;
  const verdicts = {
    full: { tone: "good", heading: holds.heading, text: holds.text(at) },
    provisional: { tone: "warn", heading: provisional.heading(state), text: provisional.text(at) },
    none: { tone: "bad", heading: closed.heading, text: closed.text(at) },
  } as const;
  const boxes: Opening["boxes"][number][] = [verdicts[force]];
  if (pending.length > 0)
    boxes.push({ tone: "warn", heading: words.pending.heading, text: words.pending.warning(pending.length) });
  const [first] = record.steps;
  if (first?.name === "take-over") {
    const { heading, text } = words.notExamined;
    boxes.push({ tone: "warn", heading, text: text(date(first.registeredAt)) });
  }
  const qr = encode(fragment === undefined ? link : `${link}#${fragment}`, { ecc: "M", border: 0 }).data;
  return { intro: words.intro, boxes, qr, qrAlt: words.qrAlt(link), caption: words.checkHere, link };
}

const row = (label: string, value: string, note?: string): Row => ({
  label,
  value,
  ...(note !== undefined && { note }),
});

/** Writes a record's sections. A land title lists its holders; a birth or a court order has fields but no holders. */
function writeRecord(sheet: Sheet, record: RegisterRecord, text: Text): void {
  const { words } = text;
  const layout = Object.hasOwn(words.layouts, record.register) ? words.layouts[record.register] : undefined;
  const section = (heading: string, rows: readonly Row[], none?: string): void => {
    if (rows.length > 0) sheet.section(heading, (inside) => inside.rows(rows));
    else if (none !== undefined) sheet.section(heading, (inside) => inside.paragraph(none));
  };
  const fields = fieldRows(record, text);
  if (layout !== undefined) section(layout.fields, fields);
  section(words.holders.heading, holderRows(record, text), layout === undefined ? words.holders.none : undefined);
  section(
    layout?.entries ?? words.entries.heading,
    entryRows(record, text),
    layout === undefined ? words.entries.none : undefined,
  );
  section(words.parcels.heading, parcelRows(record, text));
  if (layout === undefined) section(words.fields.heading, fields);
}

function fieldRows(record: RegisterRecord, { words }: Text): Row[] {
  const labels = new Map(Object.entries(words.fields.labels));
  return orderedFields(record).map(({ name, value }) => row(labels.get(name) ?? name, value ?? words.fields.kept));
}

function holderRows({ holders }: RegisterRecord, { words: { holders: said } }: Text): Row[] {
  return holders.map(({ share, name, party, joint }) => {
    const key = isByName(party) ? said.byName : party;
    return row(share, name ?? said.unnamed, joint === undefined ? key : `${said.joint} · ${key}`);
  });
}

function entryRows({ entries }: RegisterRecord, { words: { entries: said }, time, money }: Text): Row[] {
  return entries.map(({ id, kind, name, rank, amount, currency, until }) => {
    const facts = [
      ...(rank === undefined ? [] : [said.rank(rank)]),
      ...(amount === undefined ? [] : [currency === undefined ? said.amount(amount) : money({ amount, currency })]),
      ...(until === undefined ? [] : [said.until(time(until))]),
    ];
    const label = (Object.hasOwn(said.kinds, kind) && said.kinds[kind]) || kind;
    return row(`${label} ${id}`, name ?? facts.shift() ?? label, facts.length === 0 ? undefined : facts.join(" · "));
  });
}

function parcelRows({ parcels }: RegisterRecord, { words }: Text): Row[] {
  return parcels.map(({ number, area }) => row(number, area === undefined ? number : words.parcels.area(area)));
}

function historyRows({ record: { register, steps }, language }: ExtractOptions, { words, date }: Text): Row[] {
  return steps.map(({ version, name, application, lodgedAt, registeredAt, entryIndex, represented }) => {
    const about = { application, lodged: date(lodgedAt), registered: date(registeredAt), entry: entryIndex };
    return row(
      words.version(version),
      words.history.step({ ...about, name: sayStep(register, name, language) }),
      represented && sayRepresented(represented, language),
    );
  });
}
