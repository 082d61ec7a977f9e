/** The certificate of a record: its facts as the profile lays them out, and who certifies them. */

import { formatDay } from "@attestry/core/internal/format";
import { choiceLabel, deceasedKind, isMarkKind, localize, profileLabelOf } from "@attestry/core/internal/register";
import { isDay, type Rules } from "@attestry/core/register";
import type { ExtractOptions } from "./extract.ts";
import { buildExtractLink, buildPrintedLink, sortPrintedFields } from "./extract-code.ts";
import { formatIfDate } from "./localization.ts";
import { createPaper, type Paper, withTranslation } from "./paper.ts";
import type { PaperNotice } from "./paper-heading.ts";
import { certificationOf } from "./profile-certification.ts";
import { recordCertificateMessages } from "./record-certificate-messages.ts";
import { reviewNoticeOf } from "./review-notice.ts";

export interface RecordCertificateOptions
  extends Pick<ExtractOptions, "profile" | "title" | "language" | "base" | "fragment" | "now" | "agency" | "timeZone"> {
  /** With only what the certificate may print. */
  readonly record: Pick<ExtractOptions["record"], "register" | "number" | "version" | "fields" | "isUnderReview"> & {
    readonly holders: readonly { readonly name?: string }[];
    readonly entries: readonly { readonly kind: string; readonly name?: string }[];
  };
  /** As the rule file names the certificate. */
  readonly kind: string;
  readonly types: Rules["fields"];
  /** When the record was registered: seconds of Unix time. Undefined for a record from an older register. */
  readonly registeredAt: number | undefined;
  /** That day as the older register had it. */
  readonly registeredOn?: string | undefined;
  readonly certifier: Certifier | undefined;
  /** A preview, which says so and is not signed. */
  readonly isSpecimen?: boolean;
}

/** The official who approved the certificate. */
export interface Certifier {
  /** As the rule file has it: "clerk". */
  readonly office: string;
  readonly name: string | undefined;
  readonly party: string;
  /** Seconds of Unix time. */
  readonly approvedAt: number;
}

/** @throws UNAVAILABLE_FONT */
export async function createRecordCertificate(options: RecordCertificateOptions): Promise<Uint8Array> {
  return createPaper(withTranslation(options.language, (language) => describeCertificate({ ...options, language })));
}

function describeCertificate(options: RecordCertificateOptions): Paper {
  const { record, profile, language, timeZone, base, fragment, certifier, registeredAt, registeredOn } = options;
  const messages = recordCertificateMessages[language];
  const layout = new Map(Object.entries(profile.certificates)).get(options.kind);
  const registerTitle = localize(profile.title, language) ?? options.title;
  const isRegisterNamed = layout?.title !== undefined || options.agency === undefined;
  const link = buildExtractLink(base, record, language);
  const notes = [
    ...(registeredOn === undefined ? [] : [messages.registered(formatValue(options, "", registeredOn))]),
    registeredAt === undefined ? messages.takenOver : messages.registered(formatDay(registeredAt, options)),
  ];
  return {
    agency: options.agency ?? { name: registerTitle },
    language,
    timeZone,
    title: localize(layout?.title, language) ?? messages.title,
    subtitle: [...(isRegisterNamed ? [] : [registerTitle]), messages.number(record.number)].join(" · "),
    notices: [
      ...(options.isSpecimen ? [{ tone: "bad", ...messages.specimen } as const] : []),
      ...(record.isUnderReview ? [reviewNoticeOf(language)] : []),
      ...marksOf(options),
    ],
    lead: { intro: localize(layout?.intro, language) ?? messages.certifies, ...factsOf(options, layout), notes },
    ...certificationOf("certificate", { ...options, number: record.number }),
    officer: certifier && { act: "signed", name: nameWithTitle(options, certifier), signedAt: certifier.approvedAt },
    issuedAt: options.now,
    code: { link, fragment, printedLink: buildPrintedLink(link, fragment) },
  };
}

function markLabelOf({ profile, language }: RecordCertificateOptions, kind: string): string {
  return profileLabelOf(profile, "entries", kind, language).toLocaleUpperCase(language);
}

function marksOf(options: RecordCertificateOptions): PaperNotice[] {
  const { record, profile, language } = options;
  return record.entries
    .filter(({ kind }) => isMarkKind(kind))
    .map(({ kind }) => ({
      tone: kind === deceasedKind ? "bad" : "warn",
      heading: markLabelOf(options, kind),
      text: localize(profile.entries[kind]?.hint, language) ?? "",
    }));
}

function nameWithTitle({ profile, language }: RecordCertificateOptions, { name, office }: Certifier): string {
  const { post } = new Map(Object.entries(profile.offices)).get(office) ?? {};
  const jobTitle = localize(post, language) ?? profileLabelOf(profile, "offices", office, language);
  return name === undefined ? jobTitle : `${name}, ${jobTitle}`;
}

/** The lines in large type, and the other facts with their labels. */
function factsOf(
  options: RecordCertificateOptions,
  layout: RecordCertificateOptions["profile"]["certificates"][string] | undefined,
): { readonly headline: string[]; readonly facts: [string, string][] } {
  const { record, profile, language } = options;
  const { headline: headlineFields = [], labels = {}, unnamed } = layout ?? {};
  const labelByField = new Map(Object.entries(labels));
  const values = new Map(
    sortPrintedFields(record, profile).flatMap(({ name, value }) =>
      value === undefined ? [] : [[name, formatValue(options, name, value)] as const],
    ),
  );
  const headline = headlineFields.flatMap((field) => values.get(field) ?? []);
  const nameRows = (label: string, parties: readonly { readonly name?: string }[]): [string, string][] => {
    const partyNames = parties.flatMap(({ name }) => name ?? []);
    return partyNames.length === 0 ? [] : [[label, partyNames.join("; ")]];
  };
  // The banner at the top could be folded away or cut off, so the name has the mark too.
  const marks = record.entries.some(({ kind }) => kind === deceasedKind) ? [markLabelOf(options, deceasedKind)] : [];
  const entriesByKind = [...Map.groupBy(record.entries, ({ kind }) => kind)];
  return {
    headline: [
      ...(headline.length === 0 && unnamed !== undefined ? [localize(unnamed, language)] : headline),
      ...marks,
    ],
    facts: [
      ...nameRows(profileLabelOf(profile, "parts", "holders", language), record.holders),
      ...entriesByKind.flatMap(([kind, entries]) =>
        nameRows(profileLabelOf(profile, "entries", kind, language), entries),
      ),
      ...[...values]
        .filter(([field]) => !headlineFields.includes(field))
        .map(([field, value]): [string, string] => [
          localize(labelByField.get(field), language) ?? profileLabelOf(profile, "fields", field, language),
          value,
        ]),
    ],
  };
}

/** Days, times and choices in words. An older register's value in another form stays as it is. */
function formatValue(options: RecordCertificateOptions, field: string, value: string): string {
  const { type } = new Map(Object.entries(options.types)).get(field) ?? {};
  if (type === "text" && isDay(value)) return value;
  return formatIfDate(value, options) ?? choiceLabel(options.profile, field, value, options.language);
}
