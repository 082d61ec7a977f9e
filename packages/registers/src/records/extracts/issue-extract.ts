/**
 * Extracts: documents that show a record's content. They are registered like any file, with a proof file that includes
 * the record's full history, and sealed. Once the record changes, the log marks the extract as superseded.
 */

import { isDeepStrictEqual } from "node:util";
import {
  AttestryError,
  defaultSubject,
  encodeCoseKey,
  encodeProofFile,
  parseProofFile,
  parseThumbprintUri,
  sealPdf,
  sha256,
  withTreeEvidence,
} from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import { correctionReasonField, expiredState, legalForceOf } from "@attestry/core/internal/register";
import {
  encodeHistory,
  type History,
  hashesIn,
  isGranted,
  isPublicRegister,
  isSameAddress,
  type RecordState,
  type Rules,
  signPaper,
} from "@attestry/core/register";
import type { Notary } from "@attestry/notary/internal/notary";
import {
  buildExtractLink,
  type CertificateLanguage,
  paperFactsOf,
  remainingQrBytes,
} from "@attestry/notary/internal/pdf-text";
import { findCancellations } from "../../model/corrected-history.ts";
import type { HistoryStep } from "../../model/history-step.ts";
import type { ExtractLists } from "../../model/register-kind.ts";
import type { Secrets } from "../../store/secrets/secrets.ts";
import type { ReadContext, RegisterContext, WriteLock } from "../../store/state/register-context.ts";
import { requireRecord } from "../../store/state/register-context.ts";
import { hasSealedOriginal } from "../audience/sealed-original.ts";
import { checkNotWithdrawn, isUnderReview } from "../audience/withdrawals.ts";
import { describeRecord } from "../describe-record.ts";
import { checkCurrentOnLedger } from "../ledger-check.ts";
import { readPaperSubjects } from "../paper-marks.ts";
import { hasExpired } from "../record-expiry.ts";
import { findRecoveryRemarks } from "../recovery/read-recoveries.ts";
import { readRelatedSteps } from "../related-steps.ts";
import { publicVoidSubjects, readVoidingOrder } from "../voiding-order.ts";
import { type PendingBlock, proveOnLedger } from "./ledger-proof.ts";
import { laterDigestOf, listDigestOf } from "./list-digest.ts";
import { listPendingForExtract } from "./list-pending.ts";
import { readPaperProof, registerPaper } from "./register-paper.ts";

export interface IssueExtractOptions {
  readonly notary: Pick<Notary, "find" | "extract" | "proofFile" | "origin" | "issuers">;
  readonly language: CertificateLanguage;
  /** The notary's public address. */
  readonly baseUrl: string;
  /**
   * For a party's own extract: describes the record as they may see it. The proof file then discloses no more values
   * than the pages. Default: the whole record.
   */
  readonly describeRecord?: () => Promise<RegisterRecord>;
}

export interface IssuedExtract {
  readonly pdf: Uint8Array;
  readonly proof: Uint8Array;
}

/** An extract before it is registered and sealed. */
interface RenderedExtract {
  readonly pdf: Uint8Array;
  readonly shownRecord: RegisterRecord;
  /** SHA-256 of the signed facts in its QR code. */
  readonly factsDigest: Uint8Array;
  /** Undefined unless it lists instruments. */
  readonly listDigest: string | undefined;
}

/** Maximum steps in a proof file. */
const maxSteps = 500;
/** How long a first extract waits for its block to become final. Clients give up after 30 seconds. */
const finalityTimeoutMs = 25_000;

/**
 * @throws NOT_FOUND, PUSHBACK, POLICY_TOO_LARGE for a history too long for a proof file, and the errors of
 *   `RegisterContext.transact`
 */
export async function issueExtract(
  context: RegisterContext,
  register: string,
  number: string,
  options: IssueExtractOptions,
): Promise<IssuedExtract> {
  const kind = context.kindOf(register);
  const deadline = performance.now() + finalityTimeoutMs;
  for (;;) {
    const record = await (options.describeRecord?.() ?? describeForStaff(context, register, number));
    const lists = await kind.readExtractLists(context, record);
    const shownRecord = kind.withoutHiddenNames(record);
    const rendered = await renderExtract(context, shownRecord, lists, options);
    const issued = await context.transact(async (tx) => {
      const storedRecord = await requireRecord(tx, register, number);
      const isExpirySame = (await hasExpired(tx, storedRecord)) === (record.state === expiredState);
      const isReviewSame = (await isUnderReview(tx, storedRecord)) === (record.isUnderReview === true);
      return isExpirySame && isReviewSame && storedRecord.version === record.version
        ? registerExtract(tx, storedRecord, record, rendered, options)
        : undefined;
    });
    // The record may have changed while the PDF was rendered, or an instrument may have been recorded on its land.
    if (issued === undefined) continue;
    if ("awaitFinal" in issued) {
      await issued.awaitFinal(deadline);
      continue;
    }
    const instrumentsOf = ({ parcelIndexes }: ExtractLists) => parcelIndexes.map(({ instruments }) => instruments);
    if (isDeepStrictEqual(instrumentsOf(await kind.readExtractLists(context, record)), instrumentsOf(lists)))
      return issued;
  }
}

/** @throws NOT_FOUND, POLICY_FORBIDDEN for a removed record */
async function describeForStaff(context: ReadContext, register: string, number: string): Promise<RegisterRecord> {
  const record = await requireRecord(context, register, number);
  await checkNotWithdrawn(context, record, true);
  const description = await describeRecord(context, record, ["all"]);
  return { ...description, ...((await isUnderReview(context, record)) && { isUnderReview: true }) };
}

async function renderExtract(
  context: ReadContext,
  record: RegisterRecord,
  { parcelIndexes, laterInstruments }: ExtractLists,
  { notary, language, baseUrl, describeRecord: describeOwnRecord }: IssueExtractOptions,
): Promise<RenderedExtract> {
  const { ruleBook, profiles, issuer, now } = context;
  const currentRules = ruleBook.current(record.register).rules;
  const { title } = currentRules;
  const pending = await listPendingForExtract(context, record, describeOwnRecord !== undefined);
  const issuedAt = now();
  const profile = await profiles.readParsed(record.register);
  const availableLength = remainingQrBytes(buildExtractLink(baseUrl, record, language));
  const { fragment, digest } = await signPaper(paperFactsOf(record, profile, issuedAt), issuer.signer, availableLength);
  const pdf = await notary.extract({
    record,
    profile,
    title,
    force: legalForceOf(currentRules, record.state),
    pending,
    parcelIndexes,
    laterInstruments,
    recoveries: await findRecoveryRemarks(context, record),
    origin: notary.origin,
    language,
    base: baseUrl,
    fragment,
    isRecordHidden: !isPublicRegister(currentRules),
    now: issuedAt,
  });
  const listDigest = parcelIndexes.length === 0 ? laterDigestOf(laterInstruments) : listDigestOf(parcelIndexes);
  return { pdf, shownRecord: record, factsDigest: digest, listDigest };
}

/** @param record as it is shown @throws POLICY_FORBIDDEN for a record that has ended or expired, or is not in force yet */
export function checkInForce(
  rules: Rules,
  { number, state }: Pick<RegisterRecord, "number" | "state">,
  documentKind = "credentials",
): void {
  const force = legalForceOf(rules, state);
  // A credential shows the state. Where that is public, such as a court order's stay, whoever relies on it knows it.
  const isStatePublic = documentKind === "credentials" && isGranted(rules.visibility.public, "state", state);
  if (force === "full" || (force === "provisional" && isStatePublic)) return;
  throw new AttestryError("POLICY_FORBIDDEN", `${number} is ${state}: no ${documentKind} are issued for it.`);
}

/**
 * Registers an extract, which takes two log entries. The first is for the unsealed PDF, and its proof is embedded in
 * the PDF. The second is for the sealed file, for programs that hash the whole file and read a separate proof file.
 * Both entries carry the hash of the facts in the QR code, and a later step supersedes both.
 */
async function registerExtract(
  tx: WriteLock,
  record: RecordState,
  description: RegisterRecord,
  { pdf, shownRecord, factsDigest, listDigest }: RenderedExtract,
  { notary, describeRecord: describeOwnRecord }: IssueExtractOptions,
): Promise<IssuedExtract | PendingBlock> {
  const { reader } = tx;
  const { register, number, version } = record;
  const lastStep = (await reader.readSteps(register, number)).at(-1);
  if (lastStep === undefined) throw new AttestryError("FATAL_CORRUPT", `${number} has no steps. Run attestry audit.`);
  if (await hasSealedOriginal(tx, record))
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      `An extract proves a record's whole history, and part of that of ${number} is sealed. Issue a certificate instead.`,
    );
  await checkCurrentOnLedger(tx, record);
  const onLedger = await proveOnLedger(tx, record);
  if (onLedger !== undefined && "awaitFinal" in onLedger) return onLedger;
  const { rules } = tx.ruleBook.current(register);
  const hasMoved = record.ledger !== undefined && !isSameAddress(record.ledger, rules.ledger);
  const history: History = {
    ...(await gatherHistory(tx, record, notary)),
    [hasMoved ? "ledgerAfterMove" : "ledger"]: onLedger?.proof,
  };
  const extract = { register, record: number, version, step: sha256(lastStep.step) };
  const voidedBy = await readVoidingOrder(tx, record);
  const subjectsOf = await readPaperSubjects(tx, record, listDigest);
  const registerAndProve = async (file: Uint8Array, values: History["values"]): Promise<Uint8Array> => {
    const also = [
      defaultSubject(factsDigest),
      ...publicVoidSubjects(rules, voidedBy, sha256(file)),
      ...subjectsOf(file),
    ];
    const contentType = "application/pdf";
    const paper = await registerPaper(tx, record, { file, contentType, extract, also, factsDigest, voidedBy });
    const { statement, evidence, receipts, later } = parseProofFile(await readPaperProof(notary, paper));
    return encodeProofFile({
      statement,
      evidence: {
        ...evidence,
        history: encodeHistory({ ...history, values }),
        ledgerHeaders: onLedger?.laterHeaders,
      },
      receipts: receipts.map((receipt) => withTreeEvidence(receipt, {})),
      later,
    });
  };
  // A person who passes the PDF on cannot see the embedded proof, so that proof discloses only what is on the pages.
  const formerValues = shownRecord.steps.flatMap(({ changes = [] }) => changes.flatMap(({ from, to }) => [from, to]));
  const names = new Set([...[...shownRecord.holders, ...shownRecord.entries].map(({ name }) => name), ...formerValues]);
  const lastDay = shownRecord.fields.find(({ name }) => name === rules.expires);
  const printedValues = history.values.filter(
    ({ field, value }) => names.has(value) || (field === lastDay?.name && value === lastDay.value),
  );
  const allValues = tx.kindOf(rules.register).withoutHiddenValues(description, history.values);
  const sealedPdf = sealPdf(pdf, await registerAndProve(pdf, printedValues));
  return {
    pdf: sealedPdf,
    proof: await registerAndProve(sealedPdf, describeOwnRecord === undefined ? allValues : printedValues),
  };
}

/** The steps that determine the record's state: its own and those of its predecessors. */
async function gatherHistory(
  context: ReadContext,
  record: RecordState,
  notary: IssueExtractOptions["notary"],
): Promise<History> {
  const steps = await readRelatedSteps(context.reader, record, { isForReplay: true, maxSteps });
  const parsedSteps = steps.map((step) => step.parsedStep);
  // Steps that only freed the land are other people's, so their values are left out.
  const ownSteps = await readRelatedSteps(context.reader, record);
  const ruleFiles = context.ruleBook.history(record.register);
  const ruleHashes = new Set(parsedSteps.map((step) => step.rules));
  for (const { entry } of steps)
    ruleHashes.add(ruleFiles.findLast((file) => Number(file.entryIndex) < entry)?.rules.hash ?? "");
  const files = ruleFiles.filter(({ rules }) => ruleHashes.has(rules.hash));
  // Verifiers take the register's contract from the last rule file.
  const currentFile = ruleFiles.at(-1);
  if (currentFile && !isSameAddress(files.at(-1)?.rules.ledger, currentFile.rules.ledger)) files.push(currentFile);
  const records = new Set(parsedSteps.map((step) => step.record));
  const erasureQueries = [...records].map((number) => context.reader.listErasures(record.register, number));
  const erasures = (await Promise.all(erasureQueries)).flat();
  return {
    keys: await gatherEarlierKeys(context, notary),
    rules: await Promise.all(
      files.map(async ({ text, entryIndex }) => ({ text, proof: await notary.proofFile(entryIndex as number) })),
    ),
    steps: await Promise.all(steps.map(async ({ step, entry }) => ({ step, proof: await notary.proofFile(entry) }))),
    values: await readOpenings(await context.loadSecrets(), ownSteps),
    ...(erasures.length > 0 && {
      erasures: await Promise.all(
        erasures.map(async ({ body, entryIndex }) => ({ erasure: body, proof: await notary.proofFile(entryIndex) })),
      ),
    }),
  };
}

/** The notary's earlier keys, as far as they are still known. */
async function gatherEarlierKeys(
  { earlierIssuers }: ReadContext,
  notary: IssueExtractOptions["notary"],
): Promise<History["keys"]> {
  const keys = earlierIssuers.map(async ({ issuer, until }) => {
    const enrolled = notary.issuers.findKey(parseThumbprintUri(issuer) ?? new Uint8Array());
    return enrolled === undefined ? [] : [{ key: encodeCoseKey(enrolled.key), proof: await notary.proofFile(until) }];
  });
  return (await Promise.all(keys)).flat();
}

/** The values behind the steps' hashes, as far as they are stored. A correction's reason and canceled links are left out. */
async function readOpenings(secrets: Secrets, steps: readonly HistoryStep[]): Promise<History["values"]> {
  const cancellations = findCancellations(steps);
  const hashes = hashesIn(
    steps.flatMap(({ number, parsedStep }) =>
      parsedStep.change.filter(({ verb }) => verb !== "link" || !cancellations.has(number)),
    ),
  );
  const findOpening = await secrets.decryptAll(hashes);
  return [...hashes].flatMap((hash) => {
    const opening = findOpening(hash);
    return opening === undefined || opening.salt.length === 0 || opening.field === correctionReasonField
      ? []
      : [opening];
  });
}
