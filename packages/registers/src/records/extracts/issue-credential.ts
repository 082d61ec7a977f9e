/** Credentials for wallets. Like extracts, they are registered, and marked as outdated once the record changes. */

import { AttestryError, type PublicKey } from "@attestry/core";
import { claimsOf, credentialContentType, issueCredential, signedPart } from "@attestry/core/credential";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { RecordState } from "@attestry/core/register";
import type { Notary } from "@attestry/notary/internal/notary";
import type { RegisterContext, WriteLock } from "../../store/state/register-context.ts";
import { requireRecord } from "../../store/state/register-context.ts";
import { maySealOriginals } from "../audience/sealed-original.ts";
import { isUnderReview } from "../audience/withdrawals.ts";
import { describeRecord } from "../describe-record.ts";
import { checkCurrentOnLedger } from "../ledger-check.ts";
import { readPaperSubjects } from "../paper-marks.ts";
import { readVoidingOrder } from "../voiding-order.ts";
import { ageClaimsOf, listClaimedAges } from "./age-claims.ts";
import { checkInForce } from "./issue-extract.ts";
import { type RegisteredPaper, readPaperProof, registerPaper } from "./register-paper.ts";

export interface IssueCredentialOptions {
  readonly notary: Pick<Notary, "proofFile">;
  /** The notary's public address. */
  readonly baseUrl: string;
  /** Cutoff dates: the credential states whether a date is before each, without revealing it. */
  readonly cutoffDates: readonly string[];
  readonly holderKey: PublicKey | undefined;
}

export interface IssuedCredential {
  readonly credential: string;
  readonly proof: Uint8Array;
}

/** @throws NOT_FOUND, POLICY_FORBIDDEN for a record that is no longer in force, MALFORMED_KEY; as `RegisterContext.transact` */
export function issueRecordCredential(
  context: RegisterContext,
  register: string,
  number: string,
  { notary, baseUrl, cutoffDates, holderKey }: IssueCredentialOptions,
): Promise<IssuedCredential> {
  return context.transact(async (tx) => {
    const { rules } = tx.ruleBook.current(register);
    const storedRecord = await requireRecord(tx, register, number);
    const record = tx.kindOf(register).withoutHiddenNames(await describeRecord(tx, storedRecord, ["all"]));
    checkInForce(rules, record);
    await checkCurrentOnLedger(tx, storedRecord);
    const { version } = record;
    const metadata = { register, record: number, version, issuer: baseUrl, issuedAt: tx.now(), holderKey };
    const today = formatLocalDay(metadata.issuedAt, context.timeZone ?? "UTC");
    // The record's own order shows which fields were set again.
    const fields = maySealOriginals(tx, register)
      ? record.fields.toSorted((a, b) => a.name.localeCompare(b.name, "en"))
      : record.fields;
    const claims = [
      ...claimsOf({ ...record, fields }, cutoffDates),
      ...ageClaimsOf(record, listClaimedAges(rules), today),
    ];
    const credential = await issueCredential({ ...metadata, claims }, tx.issuer.signer);
    const paper = await registerCredential(tx, storedRecord, credential);
    return { credential, proof: await readPaperProof(notary, paper) };
  });
}

/**
 * Registers the signed part, so that the record's next step supersedes it.
 * @throws POLICY_FORBIDDEN if the record is void or under review, which a credential cannot say
 */
export async function registerCredential(
  tx: WriteLock,
  record: RecordState,
  credential: string,
): Promise<RegisteredPaper> {
  const { number } = record;
  if ((await readVoidingOrder(tx, record)) !== undefined)
    throw new AttestryError("POLICY_FORBIDDEN", `${number} is void: no credentials are issued for it.`);
  if (await isUnderReview(tx, record))
    throw new AttestryError("POLICY_FORBIDDEN", `${number} is under review: no credentials are issued for it now.`);
  const also = (await readPaperSubjects(tx, record))(signedPart(credential));
  const paper = { file: signedPart(credential), contentType: credentialContentType };
  return registerPaper(tx, record, { ...paper, ...(also.length > 0 && { also }) });
}
