/**
 * Certificates, as a rule file defines them. Unlike an extract a certificate has no history, because that would tell
 * every reader which corrections were made.
 */

import { AttestryError, defaultSubject, sealPdf, sha256 } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import { authorSubjects } from "@attestry/core/internal/proofs";
import { isMarkKind, lateKind, removedValue } from "@attestry/core/internal/register";
import {
  type CertificateRule,
  partiesOf,
  partyOf,
  type RecordState,
  type RegisterParty,
  type Rules,
  type Step,
  signPaper,
} from "@attestry/core/register";
import type { Certifier } from "@attestry/notary/internal/pdf";
import { buildExtractLink, paperFactsOf, remainingQrBytes } from "@attestry/notary/internal/pdf-text";
import type { HistoryStep } from "../../model/history-step.ts";
import type { ReadContext, RegisterContext } from "../../store/state/register-context.ts";
import { isUnderReview } from "../audience/withdrawals.ts";
import { describeRecord } from "../describe-record.ts";
import { checkCurrentOnLedger } from "../ledger-check.ts";
import { readPaperSubjects } from "../paper-marks.ts";
import { checkUnexpired } from "../record-expiry.ts";
import { findRegistration } from "./find-registration.ts";
import { checkInForce, type IssueExtractOptions } from "./issue-extract.ts";
import { readPaperProof, registerPaper } from "./register-paper.ts";

const importedDateRule = { fields: ["date-of-registration"], parties: [] };

/** A certificate that can be issued of a record as it is now. */
export interface Certification {
  readonly kind: string;
  readonly rule: CertificateRule;
  readonly record: RecordState;
  /** The record's last step. */
  readonly step: HistoryStep;
  /**
   * The keys that the rule gives it to. A step's signers count if they are parties of the record, or hold an office that
   * the step needs. Being the applicant is not enough, since anybody can apply.
   */
  readonly recipients: readonly RegisterParty[];
  /** Undefined if the rule needs no step. */
  readonly certifier: Certifier | undefined;
}

/** In the order of the rule file. One that needs a step is ready if that is the last, and an official approved it. */
export async function findCertifications(
  { reader, ruleBook }: ReadContext,
  record: RecordState,
): Promise<Certification[]> {
  const currentRuleFile = ruleBook.current(record.register);
  const kinds = Object.entries(currentRuleFile.rules.certificates);
  const steps = kinds.length === 0 ? [] : await reader.readSteps(record.register, record.number);
  const step = steps[record.version - 1];
  if (step === undefined) return [];
  const { rules } =
    ruleBook.history(record.register).findLast(({ entryIndex }) => Number(entryIndex) < step.entry) ?? currentRuleFile;
  const offices = rules.steps[step.parsedStep.name]?.needs.flat() ?? [];
  const parties = [...partiesOf(record)];
  const eligibleSigners = new Set([...parties, ...offices.flatMap((office) => rules.officials[office] ?? [])]);
  const signers = step.registeredStep.approvals
    .map(({ key }) => partyOf(key))
    .filter((party) => eligibleSigners.has(party));
  const official = findOfficial(rules, signers, step.parsedStep);
  const name = official && (rules.names[official.party] ?? currentRuleFile.rules.names[official.party]);
  return kinds.flatMap(([kind, rule]) => {
    const requiresStep = rule.steps.length > 0;
    if (requiresStep && (official === undefined || !rule.steps.includes(step.parsedStep.name))) return [];
    const certifier =
      requiresStep && official ? { ...official, name, approvedAt: step.registeredStep.entered } : undefined;
    const stepSigners = requiresStep ? signers : [];
    const recipientsByAudience = {
      staff: [],
      signers: stepSigners,
      parties: [...stepSigners, ...parties],
      anybody: [...stepSigners, ...parties],
    };
    return { kind, rule, record, step, recipients: recipientsByAudience[rule.for], certifier };
  });
}

/**
 * Finds the official who approved the step. An official who is also the applicant (having applied for somebody at the
 * counter) is chosen only if no other official signed.
 */
function findOfficial(
  { steps, officials }: Rules,
  signers: readonly RegisterParty[],
  { name, applicant }: Step,
): Pick<Certifier, "office" | "party"> | undefined {
  const approvers = (steps[name]?.needs.flat() ?? []).flatMap((office) =>
    signers.flatMap((party) => (officials[office]?.includes(party) ? { office, party } : [])),
  );
  return approvers.find(({ party }) => party !== applicant) ?? approvers[0];
}

/** Says that the rules have no certificate, or none of that kind. */
export function describeMissingCertificate({ register, certificates }: Rules, kind: string | undefined): string {
  const kinds = Object.keys(certificates);
  return kinds.length === 0
    ? `The register "${register}" has no certificates. Its rule file can define them under "certificates".`
    : `The register "${register}" has no certificate "${kind}". It has ${kinds.join(", ")}.`;
}

/** The record's state, and the fields, names and marks that the rule certifies. */
export async function describeCertified(
  context: ReadContext,
  storedRecord: RecordState,
  { fields: certifiedFields, parties }: Pick<CertificateRule, "fields" | "parties">,
): Promise<RegisterRecord> {
  const record = await describeRecord(
    context,
    storedRecord,
    parties.every(isMarkKind) ? ["state"] : ["state", "holders", "entries", "names"],
  );
  // In the rule's order, since the record's own shows which fields were set again.
  const selectedFields = certifiedFields.flatMap((name) => storedRecord.fields.filter((field) => field.name === name));
  const digests = selectedFields.map(({ digest }) => digest);
  const findOpening = await (await context.loadSecrets()).decryptAll(digests, undefined, [storedRecord]);
  // A step can put the hash of a private value into a certified field, so the field that it was stored for counts.
  const fields = selectedFields.flatMap((field) => {
    const opening = findOpening(field.digest);
    if (opening?.value === removedValue) return [];
    return opening !== undefined && certifiedFields.includes(opening.field)
      ? { ...field, value: opening.value }
      : field;
  });
  const holders = parties.includes("holders") ? record.holders : [];
  const entries = record.entries.filter(({ kind }) => parties.includes(kind) && !isMarkKind(kind));
  const marks = await findMarks(context, storedRecord, parties.filter(isMarkKind));
  return { ...record, fields, holders, entries: [...entries, ...marks.map((kind) => ({ id: "", kind }))] };
}

/** Those of the marks that the record has. The step that registers a birth late ends its entry `late`. */
async function findMarks(context: ReadContext, record: RecordState, kinds: readonly string[]): Promise<string[]> {
  const isLate = kinds.includes(lateKind) && (await findRegistration(context, record)).isLate;
  return kinds.filter((kind) => (kind === lateKind && isLate) || record.entries.some((entry) => entry.kind === kind));
}

/**
 * Issues the certificate as a sealed PDF. Like an extract it has two log entries, which a later step supersedes. The
 * entry for the pages, whose proof is embedded in the PDF, does not claim to be an extract, so it verifies without a
 * history.
 * @throws POLICY_FORBIDDEN, CONFLICT_EXISTS if the record changes meanwhile, PUSHBACK, and the errors of
 *   `RegisterContext.transact`
 */
export async function issueCertificate(
  context: RegisterContext,
  { kind, rule, record: storedRecord, step, certifier }: Certification,
  { notary, language, baseUrl }: IssueExtractOptions,
): Promise<Uint8Array> {
  const { register, number, version } = storedRecord;
  const { rules } = context.ruleBook.current(register);
  const record = await describeCertified(context, storedRecord, rule);
  const profile = await context.profiles.readParsed(register);
  checkInForce(rules, record, "certificates");
  const { registeredAt, record: registeredRecord } = await findRegistration(context, storedRecord);
  // An imported record may bring the day of its registration in the older register.
  const importedDateRecord =
    registeredAt === undefined ? await describeCertified(context, registeredRecord, importedDateRule) : undefined;
  const registeredOn = importedDateRecord?.fields[0]?.value;
  const wasUnderReview = await isUnderReview(context, storedRecord);
  const now = context.now();
  const availableLength = remainingQrBytes(buildExtractLink(baseUrl, record, language));
  const { fragment, digest } = await signPaper(
    paperFactsOf(record, profile, now),
    context.issuer.signer,
    availableLength,
  );
  const layout = { profile, kind, title: rules.title, types: rules.fields, language };
  const pages = await notary.extract({
    ...layout,
    record: { ...record, isUnderReview: wasUnderReview },
    base: baseUrl,
    fragment,
    now,
    certifier,
    registeredAt,
    registeredOn,
  });
  return context.transact(async (tx) => {
    const isReviewSame = (await isUnderReview(tx, storedRecord)) === wasUnderReview;
    if (!isReviewSame || (await tx.reader.readRecord(register, number))?.version !== version)
      throw new AttestryError("CONFLICT_EXISTS", `${number} has just changed. Apply for a new certificate.`);
    await checkUnexpired(tx, storedRecord);
    await checkCurrentOnLedger(tx, storedRecord);
    const contentType = "application/pdf";
    const subjectsOf = await readPaperSubjects(tx, storedRecord);
    const pagesPaper = await registerPaper(tx, storedRecord, {
      file: pages,
      contentType,
      also: [...authorSubjects(sha256(pages)), ...subjectsOf(pages)],
    });
    const sealedPdf = sealPdf(pages, await readPaperProof(notary, pagesPaper));
    await registerPaper(tx, storedRecord, {
      file: sealedPdf,
      contentType,
      extract: { register, record: number, version, step: sha256(step.step) },
      also: [defaultSubject(digest), ...subjectsOf(sealedPdf)],
      factsDigest: digest,
    });
    return sealedPdf;
  });
}
