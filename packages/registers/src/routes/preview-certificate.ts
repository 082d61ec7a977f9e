/** A specimen of a certificate or a stamp, for rules and a profile that are not in force. */
import { AttestryError } from "@attestry/core";
import type { CertificateDraft } from "@attestry/core/client";
import {
  checkProfile,
  hasCounter,
  isMarkKind,
  parseProfile,
  profileLabelOf,
  stampSpecimenKind,
} from "@attestry/core/internal/register";
import { formatLocalDay, formatLocalTime } from "@attestry/core/internal/time-zone";
import { parseRules } from "@attestry/core/register";
import type { Notary } from "@attestry/notary/internal/notary";
import { officeLanguage } from "@attestry/notary/internal/pdf-text";
import { numberDigits } from "../counter/instrument-numbers.ts";
import { createPdfWorker } from "../counter/pdf-worker.ts";
import { renderSpecimen } from "../counter/render-paper.ts";
import { describeMissingCertificate } from "../records/extracts/issue-certificate.ts";

/** @throws MALFORMED_RULES, PUSHBACK, UNAVAILABLE_FONT */
export function previewCertificate(
  notary: Pick<Notary, "extract" | "timeZone" | "agency" | "origin">,
  { kind: requestedKind, language = "en", values = {}, ...texts }: CertificateDraft,
  baseUrl: string,
): Promise<Uint8Array> {
  const rules = parseRules(texts.rules);
  const profile = parseProfile(texts.profile ?? JSON.stringify({ register: rules.register }));
  checkProfile(profile, rules);
  const now = Math.floor(Date.now() / 1000);
  const today = formatLocalDay(now, notary.timeZone ?? "UTC");
  const numberOf = (count: string): string =>
    rules.numbers.replaceAll("{year}", today.slice(0, 4)).replaceAll("{application}", count);
  const placeholderFor = (group: "fields" | "parts" | "entries", name: string): string =>
    `[${profileLabelOf(profile, group, name, officeLanguage)}]`;
  const sampleValueOf = (name: string): string => {
    const { type = "text", of: choices = [] } = rules.fields[name] ?? {};
    const samples = {
      text: placeholderFor("fields", name),
      date: today,
      time: `${formatLocalTime(now, "UTC")}Z`,
      number: "123",
      choice: choices[0] ?? "",
    };
    return Object.hasOwn(values, name) ? String(values[name]) : samples[type];
  };
  const kind = requestedKind ?? Object.keys(rules.certificates)[0] ?? stampSpecimenKind;
  const rule = rules.certificates[kind];
  if (rule === undefined && kind === stampSpecimenKind && hasCounter(profile)) {
    const pdfWorker = createPdfWorker(1);
    const context = { now: () => now, timeZone: notary.timeZone };
    const specimenInput = {
      rules,
      profile,
      notary,
      language,
      pdfWorker,
      context,
      number: numberOf("0".repeat(numberDigits)),
    };
    const sampleFields = Object.fromEntries(Object.keys(rules.fields).map((name) => [name, sampleValueOf(name)]));
    return renderSpecimen(specimenInput, sampleFields).finally(pdfWorker.close);
  }
  if (rule === undefined) throw new AttestryError("MALFORMED_RULES", describeMissingCertificate(rules, requestedKind));
  const fields = rule.fields.map((name) => ({ name, digest: "", value: sampleValueOf(name) }));
  const record = {
    register: rules.register,
    number: numberOf("0"),
    version: 1,
    fields,
    holders: rule.parties.includes("holders") ? [{ name: placeholderFor("parts", "holders") }] : [],
    entries: rule.parties.flatMap((partyKind) =>
      partyKind === "holders" || isMarkKind(partyKind)
        ? []
        : { kind: partyKind, name: placeholderFor("entries", partyKind) },
    ),
  };
  const office = rules.steps[rule.steps[0] ?? ""]?.needs.flat().find((role) => role in rules.officials);
  const certifier =
    office === undefined ? undefined : { office, name: undefined, party: "0".repeat(64), approvedAt: now };
  const commonOptions = { title: rules.title, language, base: baseUrl, now, registeredAt: now };
  return notary.extract({ ...commonOptions, record, profile, kind, types: rules.fields, certifier, isSpecimen: true });
}
