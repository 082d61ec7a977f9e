/** The pages of an extract from a register: the record's content, its history, and how to verify it. */

import type {
  ApplicationSummary,
  LaterInstrument,
  ParcelIndex,
  RegisterRecord,
  StepChange,
} from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { formatAreaWithEstimate } from "@attestry/core/internal/area";
import { formatDay, formatTime } from "@attestry/core/internal/format";
import { readOutline } from "@attestry/core/internal/outline";
import {
  choiceLabel,
  findVoidingOrder,
  type LegalForce,
  localize,
  type Profile,
  parseStepName,
  priorityOf,
  profileLabelOf,
  type TermGroup,
} from "@attestry/core/internal/register";
import { isByName, type Money, sortByRank } from "@attestry/core/register";
import { buildExtractLink, buildPrintedLink, geometryOf, sortPrintedFields } from "./extract-code.ts";
import { type ExtractMessages, extractMessages } from "./extract-messages.ts";
import { formatIfDate, type TimeStyle } from "./localization.ts";
import { laterInstrumentSections, onRecordNoticeOf } from "./on-record.ts";
import { createPaper, type Paper, withTranslation } from "./paper.ts";
import type { Letterhead, PaperNotice } from "./paper-heading.ts";
import type { LabeledRow, PaperSection } from "./paper-sections.ts";
import { parcelIndexMessages, parcelIndexSection } from "./parcel-index-section.ts";
import { certificationOf } from "./profile-certification.ts";
import { type RecoveryRemark, recoveryNoticesOf } from "./recovery-notice.ts";
import { reviewNoticeOf } from "./review-notice.ts";
import { voidNoticesOf } from "./void-notice.ts";

export interface PendingApplication extends Pick<ApplicationSummary, "application" | "name" | "lodgedAt"> {
  /** Set if the application would take a right from a holder who has not signed. */
  readonly taking?: { readonly objectUntil: string | undefined } | undefined;
}

export interface ExtractOptions extends TimeStyle {
  /** The record, with only the names that the extract's reader may see. */
  readonly record: RegisterRecord;
  readonly profile: Profile;
  /** The register's title, as its rule file has it. */
  readonly title: string;
  readonly force: LegalForce;
  /** Applications on the record; undefined if they are not public. */
  readonly pending: readonly PendingApplication[] | undefined;
  /** For land, what the office's recorder has on it. */
  readonly parcelIndexes?: readonly ParcelIndex[] | undefined;
  /** Set for a recorded instrument, even if nothing refers to it. */
  readonly laterInstruments?: readonly LaterInstrument[] | undefined;
  readonly recoveries?: readonly RecoveryRemark[] | undefined;
  /** The log's origin. */
  readonly origin: string;
  /** The notary's public address, without a trailing slash. */
  readonly base: string;
  /** The signed facts, which the QR code holds after the address. */
  readonly fragment?: string | undefined;
  /** Whether the record's number alone does not lead to the extract. The printed address then has a code. */
  readonly isRecordHidden?: boolean;
  /** Whole seconds of Unix time. */
  readonly now: number;
  readonly agency?: Letterhead | undefined;
}

interface ExtractFormatters {
  readonly messages: ExtractMessages;
  readonly labelFor: (group: TermGroup, name: string) => string;
  readonly formatTime: (iso: string) => string;
  readonly formatDate: (iso: string) => string;
  readonly money: (money: Money) => string;
}

/** @throws UNAVAILABLE_FONT */
export async function createExtract(options: ExtractOptions): Promise<Uint8Array> {
  return createPaper(withTranslation(options.language, (language) => describeExtract({ ...options, language })));
}

function describeExtract(options: ExtractOptions): Paper {
  const { record, profile, language, timeZone, agency, base, fragment, now } = options;
  const messages = extractMessages[language];
  const toSeconds = (iso: string): number => Math.floor(Date.parse(iso) / 1000);
  const text: ExtractFormatters = {
    messages,
    labelFor: (group, name) => profileLabelOf(profile, group, name, language),
    formatTime: (iso) => formatTime(toSeconds(iso), options),
    formatDate: (iso) => formatDay(toSeconds(iso), options),
    money: (sum) => formatAmount(sum, language),
  };
  const link = buildExtractLink(base, record, language);
  const printedLink = options.isRecordHidden ? buildPrintedLink(link, fragment) : link;
  return {
    agency,
    language,
    timeZone,
    title: localize(profile.extract, language) ?? messages.title(localize(profile.title, language) ?? options.title),
    subtitle: `${messages.subtitle(record.number)} · ${messages.version(record.version)}`,
    notices: buildNotices(options, text),
    sections: [
      ...recordSections(options, text),
      ...laterInstrumentSections(options.laterInstruments ?? [], profile, options),
      ...pendingSections(options, text),
      { heading: messages.history.heading, rows: historyRows(options, text) },
    ],
    ...certificationOf("extract", { ...options, number: record.number }),
    issuedAt: now,
    code: { link, fragment, printedLink },
    technical: technicalSections(options, text, printedLink),
  };
}

function pendingSections({ pending }: ExtractOptions, text: ExtractFormatters): PaperSection[] {
  if (pending === undefined) return [];
  const { heading, label, item, none, takesRight, objectUntil } = text.messages.pending;
  const rows = pending.map(({ application, name, lodgedAt, taking }) => {
    const description = `${text.labelFor("steps", name)}: ${item(application, text.formatDate(lodgedAt))}`;
    const deadline = taking?.objectUntil ? ` ${objectUntil(text.formatTime(taking.objectUntil))}` : "";
    return toLabeledRow(label, description, taking && takesRight + deadline);
  });
  return [{ heading, rows, remark: rows.length === 0 ? none : undefined }];
}

function technicalSections(
  { record, origin }: ExtractOptions,
  { messages }: ExtractFormatters,
  link: string,
): PaperSection[] {
  const { proof, decidedBy, steps, holders } = messages;
  const entries = record.steps.map(({ version, entryIndex }) => `${messages.version(version)}: ${entryIndex}`);
  const keyRows = record.holders
    .filter(({ party }) => !isByName(party))
    .map(({ name = holders.unnamed, party }) => ({ label: proof.key(name), value: party, mono: true }));
  const rows = [
    toLabeledRow(proof.log, origin),
    toLabeledRow(proof.record, `${record.register}/${record.number}`),
    toLabeledRow(proof.entries, entries.join(" · ")),
    ...keyRows,
  ];
  return [
    { heading: proof.heading, rows, remark: proof.text },
    { heading: decidedBy.heading, remark: record.ledger === undefined ? decidedBy.text : decidedBy.onLedger },
    { heading: steps.heading, list: { items: steps.list(link), isNumbered: true } },
  ];
}

function buildNotices(
  { record, profile, force, laterInstruments, pending = [], recoveries = [], now, language, timeZone }: ExtractOptions,
  { messages, labelFor, formatDate }: ExtractFormatters,
): PaperNotice[] {
  const issuedAt = formatTime(now, { language, timeZone });
  const { inForce, closed, provisional } = messages;
  const [firstStep] = record.steps;
  const cancellation = record.steps.find(({ application }) => application === firstStep?.canceledBy);
  const state = cancellation ? labelFor("steps", cancellation.name) : labelFor("states", record.state);
  const reason = localize(new Map(Object.entries(profile.states)).get(record.state)?.provisional, language);
  const boxByLegalForce = {
    full: laterInstruments
      ? onRecordNoticeOf(language, laterInstruments.length > 0)
      : ({ tone: "good", heading: inForce.heading, text: inForce.text(issuedAt) } as const),
    provisional: { tone: "warn", heading: provisional.heading(reason ?? state), text: provisional.text(issuedAt) },
    none: { tone: "bad", heading: `${closed.heading}: ${state}`, text: closed.text(issuedAt) },
  } as const;
  const wrongValue = record.fields.find(({ name }) => name === "counter-wrong")?.value;
  const voidedBy = findVoidingOrder(record.links ?? [], wrongValue);
  const forceBox = record.isUnderReview ? reviewNoticeOf(language) : boxByLegalForce[force];
  // A struck instrument keeps its state, which alone would be in force.
  const boxes: PaperNotice[] = voidedBy === undefined ? [forceBox] : voidNoticesOf(voidedBy, language);
  boxes.push(...recoveryNoticesOf(recoveries, language, formatDate));
  if (pending.length > 0) {
    const { heading, takingHeading, warning } = messages.pending;
    const takesRight = pending.some(({ taking }) => taking !== undefined);
    boxes.push({ tone: "warn", heading: takesRight ? takingHeading : heading, text: warning(pending.length) });
  }
  if (firstStep !== undefined && parseStepName(firstStep.name).isImported) {
    const { heading, text } = messages.notExamined;
    boxes.push({ tone: "warn", heading, text: text(formatDate(firstStep.registeredAt)) });
  }
  return boxes;
}

const toLabeledRow = (label: string, value: string, note?: string): LabeledRow => ({
  label,
  value,
  ...(note !== undefined && { note }),
});

/** The record's parts in the profile's order. A part that the profile leaves out is printed unless it is empty. */
function recordSections(options: ExtractOptions, text: ExtractFormatters): PaperSection[] {
  const { record, profile, language, parcelIndexes = [] } = options;
  const { messages, labelFor } = text;
  const formatValue = (name: string, value: string): string =>
    formatIfDate(value, options) ?? choiceLabel(profile, name, value, language);
  const fields = sortPrintedFields(record, profile).map(({ name, value }) =>
    toLabeledRow(labelFor("fields", name), value === undefined ? messages.fields.withheld : formatValue(name, value)),
  );
  const parcels = record.parcels.map((parcel) =>
    toLabeledRow(parcel.number, formatAreaWithEstimate(parcel, language) ?? parcel.number),
  );
  const listedParts = Object.keys(profile.parts);
  // Whoever reads of holders must be told that nothing burdens them.
  const showsEmptyParts = listedParts.includes("holders") || record.holders.length > 0;
  const orNone = (rows: LabeledRow[], none: string): Omit<PaperSection, "heading"> =>
    rows.length === 0 && showsEmptyParts ? { remark: none } : { rows };
  const geometry = record.fields.map(geometryOf).find((value) => value !== undefined);
  const parcel = readOutline(geometry);
  const parts = new Map<string, Omit<PaperSection, "heading">>([
    ["holders", orNone(holderRows(record, text), messages.holders.none)],
    [
      "entries",
      orNone(
        entryRows(record, text),
        parcelIndexes.length > 0 ? parcelIndexMessages[language].noEntries : messages.entries.none,
      ),
    ],
    ["parcels", { rows: parcels, parcel, remark: geometry && !parcel ? messages.parcels.notDrawn : undefined }],
    ["fields", { rows: fields }],
  ]);
  return [...new Set([...listedParts, ...parts.keys()])]
    .flatMap((part): PaperSection[] => [
      { heading: labelFor("parts", part), ...parts.get(part) },
      ...(part === "entries" ? parcelIndexes.map((index) => parcelIndexSection(index, options)) : []),
    ])
    .filter((section) => section.rows?.length || section.parcel || section.remark);
}

function holderRows({ holders }: RegisterRecord, { messages }: ExtractFormatters): LabeledRow[] {
  const { whole, unnamed, joint: jointly } = messages.holders;
  return holders.map(({ share, name = unnamed, joint }) =>
    toLabeledRow(share === "1/1" ? whole : messages.history.share(share), name, joint === undefined ? joint : jointly),
  );
}

function entryRows(
  { entries }: RegisterRecord,
  { messages: { entries: entryMessages }, labelFor, formatTime, money }: ExtractFormatters,
): LabeledRow[] {
  return sortByRank(entries).map((entry) => {
    const { id, kind, name, text, amount, currency, until } = entry;
    const priority = priorityOf(entry, entries);

    const details: string[] = [];
    if (text !== undefined) details.push(text);
    if (priority !== undefined) details.push(entryMessages.rank(priority));
    if (amount !== undefined)
      details.push(currency === undefined ? entryMessages.amount(amount) : money({ amount, currency }));
    if (until !== undefined) details.push(entryMessages.until(formatTime(until)));
    const label = labelFor("entries", kind);
    return toLabeledRow(
      `${label} ${id}`,
      name ?? details.shift() ?? label,
      details.length === 0 ? undefined : details.join(" · "),
    );
  });
}

function historyRows({ record }: ExtractOptions, text: ExtractFormatters): LabeledRow[] {
  const { steps } = record;
  const { messages, labelFor, formatDate } = text;
  const grounds = new Map(Object.entries(messages.grounds));
  return steps.map(({ version, name, application, lodgedAt, registeredAt, represented, changes = [], corrects }) => {
    const stepParams = {
      application,
      lodged: formatDate(lodgedAt),
      registered: formatDate(registeredAt),
    };
    const ground = represented && (grounds.get(represented.ground) ?? represented.ground);
    // Former values are printed only as the terms of a sale. A corrected one may be what a person has left behind.
    const printedChanges = changes.filter(
      ({ verb }) => verb !== "set" || (!corrects && changes.some((stepChange) => stepChange.verb === "move")),
    );
    const corrections = steps.filter(
      (later) => later.corrects?.application === application && later.canceledBy === undefined,
    );
    const notes = [
      ...corrections.map((later) =>
        messages.history[later.corrects?.isCanceled ? "canceled" : "corrected"](later.version),
      ),
      ...printedChanges.map((change) => `${describeChange(change, text)}.`),
      ...(ground === undefined
        ? []
        : [messages.represented(labelFor("offices", represented?.office ?? "clerk"), ground)]),
    ];
    const step = messages.history.step({ ...stepParams, name: labelFor("steps", name) });
    return toLabeledRow(messages.version(version), step, notes.length === 0 ? undefined : notes.join(" "));
  });
}

function describeChange(
  { verb, role, from, to, share, amount, currency, text }: StepChange,
  { messages, labelFor, money }: ExtractFormatters,
): string {
  const historyMessages = messages.history;
  if (verb === "set") return `${labelFor("fields", role)}: ${text}`;
  if (verb === "rekey") return historyMessages.rekey(to ?? from);
  const amountText =
    amount !== undefined && (currency === undefined ? messages.entries.amount(amount) : money({ amount, currency }));
  const names = [
    from && (verb === "end" ? historyMessages.of : historyMessages.from)(from),
    to && historyMessages.to(to),
  ]
    .filter(Boolean)
    .join(" ");
  const phrases = [
    share === undefined ? labelFor("entries", role) : historyMessages.share(share),
    amountText,
    text,
    names,
  ];
  return [...phrases, verb === "end" && historyMessages.ended].filter(Boolean).join(", ");
}
