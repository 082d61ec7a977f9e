/**
 * Everything that a verdict's box says, in about 30 words: what the paper is, who issued it, whether it holds, and who
 * else confirms it. `VerdictBanner` only draws this, so a test can count the words of every box.
 */
import type { LateConfirmation, Report } from "@attestry/core";
import type { NamedSigners, VerifyResult } from "../verify/verify-messages.ts";
import type { verdicts } from "../words/en/verdicts.ts";
import { describeSigner, signerLabelOf } from "./signer-label.ts";
import { type Appearance, appearanceOf, type Headline, isOnlyStored } from "./verdict-headline.ts";

type Words = typeof verdicts;

export type BoxPart =
  | string
  | { readonly name: string; readonly href?: string | undefined }
  | { readonly at: string | number; readonly isDateOnly?: boolean };

export interface BoxLine {
  readonly kind: "issuer" | "answer" | "basis" | "late";
  readonly parts: readonly BoxPart[];
}

export interface VerdictBox {
  /** `fair`: the paper holds as far as the user trusts the office. */
  readonly tone: Appearance["tone"] | "fair";
  readonly icon: Appearance["icon"];
  readonly title: string;
  readonly lines: readonly BoxLine[];
}

export type BoxSubject = Pick<VerifyResult, "outcome" | "standing"> & Partial<VerifyResult>;

/** The outside signatures that the office names, or why the page has none to show. */
export type NamedSignersState = NamedSigners | "checking" | "unchecked";

/** The report on a paper that is proven to be registered. No other paper's box names an issuer or a confirmation. */
export function vouchedReportOf({ outcome, report }: BoxSubject): Report | undefined {
  return (outcome === "verified" || outcome === "registered") && report?.vouchedBy ? report : undefined;
}

export function verdictBoxOf(
  words: Words,
  subject: BoxSubject,
  headline: Headline,
  named: NamedSignersState,
): VerdictBox {
  const { tone, icon } = appearanceOf(subject);
  const { title, sentence } = headline;
  const report = vouchedReportOf(subject);
  if (report === undefined) return { tone, icon, title, lines: [{ kind: "answer", parts: [sentence] }] };
  const late = report.lateConfirmation ?? (typeof named === "string" ? undefined : named.lateConfirmation);
  const allLines: BoxLine[] = [
    { kind: "issuer", parts: isOnlyStored(subject.standing) ? [] : describeIssuer(words, subject, report) },
    { kind: "answer", parts: [sentence, " ", ...describeForce(words, subject, report)] },
    late
      ? { kind: "late", parts: describeLateConfirmation(words, late) }
      : { kind: "basis", parts: describeConfirmation(words, subject, report, named) },
  ];
  const lines = allLines.filter(({ parts }) => parts.length > 0);
  // Every honest paper that is older than the office's time stamps is confirmed late, so the headline stays.
  const isConfirmed = report.vouchedBy?.independent && !late;
  return { tone: tone === "good" && !isConfirmed ? "fair" : tone, icon, title, lines };
}

/** Who signed, and in which capacity. */
function describeIssuer(words: Words, { registeredBy, record, registerTitle }: BoxSubject, report: Report): BoxPart[] {
  const issuedBy = registeredBy ?? report.issuedBy;
  if (issuedBy === undefined) return [];
  const signer = { name: describeSigner(words.facts, { ...report, issuedBy }) };
  if (issuedBy.capacity === "copy") {
    const { before, after } = words.facts.copyOf(issuedBy.instrument);
    return [before, signer, after];
  }
  const label = registeredBy ? words.facts.filedWith : signerLabelOf(words, issuedBy);
  // Any other signer chooses its record's name freely, and could make the box say anything.
  if (issuedBy.role !== "notary") return [`${label}: `, signer];
  const [number] = extractOf(report) ?? [];
  const name = number && registerTitle ? `${number} (${registerTitle})` : record;
  const unnamed = report.statement?.subject === "register:*" ? [`, ${words.facts.closedRecord}`] : [];
  const paper = name === undefined ? unnamed : [" · ", { name }];
  return [`${label}: `, signer, ...paper];
}

/** How far a paper that is in force holds. For any other paper, the headline says that. */
function describeForce({ standing: words }: Words, subject: BoxSubject, report: Report): BoxPart[] {
  const { standing, behindSteps } = subject;
  if (standing.state !== "in_force") return [];
  if (standing.order?.correctedOn !== undefined) return [words.corrected];
  if (standing.order?.amendedOn !== undefined || behindSteps?.some(({ ended }) => ended)) return [words.amended];
  const asOf = report.currentAsOf ?? subject.mirrorAsOf;
  if (asOf !== undefined) return [`${words.currentAsOf} `, { at: asOf }, "."];
  if (standing.isOnRecord || subject.outcome === "registered") return [];
  if (standing.order !== undefined) return [words.orderInForce];
  // Only a register knows whether what its paper says is still so.
  const isOfRegister = report.issuedBy?.role === "notary" && report.statement?.subject.startsWith("register:");
  return [isOfRegister && report.issuedBy?.capacity === undefined ? words.current : words.notWithdrawn];
}

function describeLateConfirmation({ late: words }: Words, late: LateConfirmation): BoxPart[] {
  const claimed = [`${words.claimed} `, { at: late.claimedAt, isDateOnly: true }];
  const confirmed = { at: late.confirmedAt, isDateOnly: true };
  const name = late.timelyWitnesses?.join(", ");
  return name === undefined
    ? [...claimed, `, ${words.confirmed} `, confirmed, `. ${words.advice}`]
    : [...claimed, `, ${words.onlyBy} `, { name }, `. ${words.followed} `, confirmed, "."];
}

/** Only the visitor's own trust file makes a signature a confirmation. Without one, the signer's name is the office's word. */
function describeConfirmation(
  { confirmed: words }: Words,
  { basis }: BoxSubject,
  { confirmedBy = [], notAfter }: Report,
  named: NamedSignersState,
): BoxPart[] {
  const nameFirst = (label: string, names: readonly string[], href?: string): BoxPart[] => {
    const [name = "", ...others] = new Set(names);
    return [`${label} `, { name, href }, others.length > 0 ? ` ${words.more(others.length)}` : "", "."];
  };
  const confirmers = confirmedBy.flatMap(({ isTimeOnly, organizations }) => (isTimeOnly ? [] : organizations));
  if (confirmers.length > 0) return nameFirst(words.registration, confirmers);
  if (notAfter?.independent) return nameFirst(words.time, notAfter.organizations ?? notAfter.names);
  if (basis === "trust_file") return [words.nobodyTrusted];
  if (typeof named === "string") return [words[named]];
  const outsiders = named.signers.filter(({ isOwn }) => !isOwn);
  if (outsiders.length === 0) return [words.nobody];
  const cosigners = outsiders.filter(({ kind }) => kind !== "authority");
  const [label, signers] = cosigners.length > 0 ? [words.cosigned, cosigners] : [words.stamped, outsiders];
  return nameFirst(
    label,
    signers.map(({ name }) => name),
    signers[0]?.link,
  );
}

/** The record and version that an extract from a register shows, if the check of its history passed. */
export function extractOf(report: VerifyResult["report"]): [record: string, version: string] | undefined {
  const facts = report?.checks.find(({ name, status }) => name === "register" && status === "pass")?.facts;
  return facts && [String(facts["record"]), String(facts["version"])];
}
