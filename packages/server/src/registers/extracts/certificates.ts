/**
 * Birth certificates. A certificate is issued for the record's version that results from the step `certify`. Unlike an
 * extract it has no history, because that would tell every reader which corrections were made.
 */
import { AttestryError, defaultSubject, sealPdf, sha256 } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import {
  type Grants,
  isCertifyStep,
  type Party,
  partiesOf,
  partyOf,
  type RecordState,
  type Rules,
  recordSubject,
  type Step,
  signPaper,
} from "@attestry/core/register";
import type { Certifier } from "../../documents/birth-certificate.ts";
import { birthWords } from "../../documents/birth-words.ts";
import { extractLink, paperFactsOf, roomAfter } from "../../documents/extract-code.ts";
import { describeRecord } from "../records/describe.ts";
import { checkCurrentOnLedger } from "../records/ledger-check.ts";
import type { ReadContext, RegisterContext } from "../state/context.ts";
import type { HistoryStep } from "../state/history.ts";
import { checkInForce, type IssueExtractOptions } from "./extracts.ts";

/** The grants for the fields that a certificate prints. */
export const certifiedFields: Grants = ["name", ...Object.keys(birthWords.en.facts)].map((field) => `field ${field}`);

/** The step by which an official certified a record. */
export interface Certification {
  readonly record: RecordState;
  readonly step: HistoryStep;
  /**
   * The step's signers who are parties of the record, or hold an office that the step needs. Being the applicant is not
   * enough, since anybody can apply.
   */
  readonly signers: readonly Party[];
  readonly certifier: Certifier;
  /** Seconds of Unix time; undefined for an imported record. */
  readonly registeredAt: number | undefined;
}

/** Undefined unless the record is a birth, and its last step is `certify` with an official's approval. */
export async function findCertification(
  { reader, rules: book }: ReadContext,
  record: RecordState,
): Promise<Certification | undefined> {
  const steps = await reader.readSteps(record.register, record.number);
  const step = steps[record.version - 1];
  if (step === undefined || !isCertifyStep(record.register, step.parsed.name)) return undefined;
  const current = book.current(record.register);
  const { rules } = book.all(record.register).findLast(({ entry }) => Number(entry) < step.entry) ?? current;
  const offices = rules.steps[step.parsed.name]?.needs.flat() ?? [];
  const known = new Set([...partiesOf(record), ...offices.flatMap((office) => rules.officials[office] ?? [])]);
  const signers = step.registered.approvals.map(({ key }) => partyOf(key)).filter((party) => known.has(party));
  const official = findOfficial(rules, signers, step.parsed);
  if (official === undefined) return undefined;
  const name = rules.names[official.party] ?? current.rules.names[official.party];
  const registration = steps.find(({ parsed }) => rules.steps[parsed.name]?.to === record.state);
  const registeredAt = registration?.parsed.name === "take-over" ? undefined : registration?.registered.entered;
  return { record, step, signers, certifier: { ...official, name, at: step.registered.entered }, registeredAt };
}

/**
 * Finds the official who approved the step. An official who is also the applicant (having applied for somebody at the
 * counter) is chosen only if no other official signed.
 */
function findOfficial(
  { steps, officials }: Rules,
  signers: readonly Party[],
  { name, applicant }: Step,
): Pick<Certifier, "office" | "party"> | undefined {
  const found = (steps[name]?.needs.flat() ?? []).flatMap((office) =>
    signers.flatMap((party) => (officials[office]?.includes(party) ? { office, party } : [])),
  );
  return found.find(({ party }) => party !== applicant) ?? found[0];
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
  { record: stored, step, certifier, registeredAt }: Certification,
  { notary, language, base }: IssueExtractOptions,
): Promise<Uint8Array> {
  const { register, number, version } = stored;
  const { rules } = context.rules.current(register);
  checkInForce(rules, stored);
  const record: RegisterRecord = await describeRecord(context, stored, ["state", ...certifiedFields]);
  const now = context.now();
  const room = roomAfter(extractLink(base, record, language));
  const { fragment, digest } = await signPaper(paperFactsOf(record, now), context.issuer.signer, room);
  const { title } = rules;
  const pages = await notary.extract({ record, title, language, base, fragment, now, certifier, registeredAt });
  return context.transact(async (tx) => {
    if ((await tx.reader.readRecord(register, number))?.version !== version)
      throw new AttestryError("CONFLICT_EXISTS", `${number} has just changed. Apply for a new certificate.`);
    await checkCurrentOnLedger(tx, stored);
    const about = { contentType: "application/pdf", subject: recordSubject(register, number) };
    const enter = async (file: Uint8Array, more: object = {}): Promise<number> => {
      const { index, leafHash } = await tx.issuer.register(file, { ...about, ...more });
      await tx.addExtract({ entry: index, leafHash, register, record: number, version });
      return index;
    };
    const sealed = sealPdf(pages, await notary.proofFile(await enter(pages)));
    const extract = { register, record: number, version, step: sha256(step.step) };
    await enter(sealed, { extract, also: [defaultSubject(digest)] });
    return sealed;
  });
}
