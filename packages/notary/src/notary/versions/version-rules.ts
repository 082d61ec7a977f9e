/**
 * The rules for an issuer's files (docs/reference/promises.md): an entry ends once, withdrawn content stays withdrawn, and
 * a record number has one document. Only the issuer's own entries count, so no issuer can block another.
 */
import { AttestryError, encodeHex, entryHashes, equalBytes, type Statement, sha256 } from "@attestry/core";
import type { RegisterOptions } from "@attestry/core/client";
import { parseRecordingName } from "@attestry/core/file-subject";
import { reservedSignerOf, storedFileIssuer } from "@attestry/core/internal/owners";
import { checkOneSuccessor, describeEnding, printedNumberOf, recordNumberOf } from "@attestry/core/internal/versions";
import { manifestContentType } from "@attestry/core/manifest";
import { toEntryJson } from "../../log/entry-json.ts";
import type { FoundEntry } from "../../log/find-entries.ts";
import { digestIndexKeyOf, subjectIndexKeyOf } from "../../log/map/digest-index.ts";
import type { IssuerHistory } from "./issuer-history.ts";
import type { Assumptions } from "./preconditions.ts";

export interface RuleContext extends RegisterOptions {
  readonly history: IssuerHistory;
  /** Whether the statement's request has a file with that hash under that number, or a sealed copy of that file. */
  isInRequest(subject: string, digest: Uint8Array): boolean;
  /** Whether the statement is older than the log's last restore, which may have lost its entry. */
  predatesRestore(statement: Statement): boolean;
}

type Check = RuleContext & { readonly assumptions: Assumptions };

const emptyDigest = sha256(new Uint8Array());

/**
 * @returns what must still be true when the statement gets its entry
 * @throws CONFLICT_EXISTS, POLICY_WITHDRAWN, POLICY_NUMBER_TAKEN
 */
export async function checkVersionRules(statement: Statement, context: RuleContext): Promise<Assumptions> {
  const check: Check = { ...context, assumptions: { unusedKeys: [], unendedEntries: [] } };
  // Events, scans and files that are only stored certify no document.
  if (reservedSignerOf(statement) !== undefined || statement.issuer === storedFileIssuer) return check.assumptions;

  await checkEndsOnce(statement, check);

  if (statement.relation?.kind !== "revokes" && !context.revive) await checkNotWithdrawn(statement, check);

  if (statement.relation === undefined && !context.addPage) await checkNumberIsFree(statement, check);

  return check.assumptions;
}

/** A replaced entry can still be revoked. Nothing else follows an ending, not even the same ending under a new signature. */
async function checkEndsOnce(statement: Statement, check: Check): Promise<void> {
  const { issuer, digest, relation } = statement;
  if (relation === undefined) return;
  check.assumptions.unendedEntries.push(relation.target);

  const allEndings = await check.history.listEndings(issuer, [relation.target]);
  const endings = keepBinding(allEndings, statement, check).map(toEntryJson);
  if (relation.kind === "supersedes") checkOneSuccessor(endings, digest);

  // An interrupted run signs its manifest anew. After a restore, the staff may have repeated a lost ending.
  if (statement.contentType === manifestContentType || check.predatesRestore(statement)) return;
  const same = endings.findLast(
    (ending) => ending.relation?.kind === relation.kind && ending.hash === encodeHex(digest),
  );
  if (same === undefined || (relation.kind === "revokes" && !(await isOwnEntry(relation.target, statement, check))))
    return;
  throw new AttestryError("CONFLICT_EXISTS", `The file was already ${describeEnding(same)}. Nothing is left to do.`);
}

/** A revoker whom only a trust file names changes no status in the log, so its repeated request revokes each copy again. */
async function isOwnEntry(leafHash: Uint8Array, { issuer, digest }: Statement, { history }: Check): Promise<boolean> {
  for await (const entry of history.listByDigest(issuer, digest)) if (equalBytes(entry.leafHash, leafHash)) return true;
  return false;
}

/**
 * Content is withdrawn if its issuer has revoked or replaced it, and has no entry of it left in force. A sealed copy
 * follows its original, unless the original was never registered.
 */
async function checkNotWithdrawn(statement: Statement, check: Check): Promise<void> {
  const { issuer, digest, original } = statement;
  // Every recording begins empty.
  if (statement.recording !== undefined && equalBytes(digest, emptyDigest)) return;

  for (const content of original === undefined ? [digest] : [original, digest]) {
    const withdrawals: FoundEntry[] = [];
    for await (const entry of check.history.listByDigest(issuer, content)) {
      const endings = await listOwnEndings(entry, check);
      if (endings.length === 0) return assumeInForce(entry, check);
      withdrawals.push(...endings.filter((ending) => !mayRecur(statement, entry, ending)));
    }

    const [withdrawal] = keepBinding(withdrawals, statement, check);
    if (withdrawal !== undefined) {
      const fate = describeEnding(toEntryJson(withdrawal));
      throw new AttestryError("POLICY_WITHDRAWN", `This content was ${fate}, so it was not registered again.`);
    }
    check.assumptions.unusedKeys.push(digestIndexKeyOf(content, issuer));
  }
}

/** A steady sensor records the same bytes twice, and a folder may return to the state of a replaced manifest. */
function mayRecur(statement: Statement, earlier: FoundEntry, ending: FoundEntry): boolean {
  const areManifests = [statement, earlier.statement].every(({ contentType }) => contentType === manifestContentType);
  if (areManifests) return ending.statement.relation?.kind === "supersedes";
  return isLiveRecording(statement) && hasLiveSubject(earlier.statement);
}

function isLiveRecording(statement: Statement): boolean {
  return statement.recording !== undefined && hasLiveSubject(statement);
}

/** A revocation has the subject of the recording that it revokes, but no claim that says so. */
function hasLiveSubject({ subject }: Statement): boolean {
  return parseRecordingName(subject)?.began !== undefined;
}

/** A file joins a record number only if it is there already, or if its request has every file that is in force there. */
async function checkNumberIsFree(statement: Statement, check: Check): Promise<void> {
  const { issuer, subject, digest, original } = statement;
  if (!isNumberedFile(statement)) return;

  for (const content of original === undefined ? [digest] : [original, digest])
    for await (const entry of check.history.listByDigest(issuer, content))
      if (entry.statement.subject === subject && (await isInForce(entry, check))) return assumeInForce(entry, check);

  for await (const entry of check.history.listBySubject(issuer, subject)) {
    const other = entry.statement;
    const isSentAgain = [other.digest, other.original].some((hash) => hash && check.isInRequest(subject, hash));
    if (isSentAgain || !isNumberedFile(other) || !(await isInForce(entry, check))) continue;

    const message = `The record number ${subject} has another file in force (entry ${entry.index}), so this file was not registered.`;
    throw new AttestryError("POLICY_NUMBER_TAKEN", message);
  }
  check.assumptions.unusedKeys.push(subjectIndexKeyOf(subject, issuer));
}

/** Recordings, their stored proofs, redacted copies and manifests share their subjects with other content by design. */
function isNumberedFile(statement: Statement): boolean {
  const { subject, recording, redaction, contentType, original } = statement;
  if (recording !== undefined || redaction !== undefined || contentType === manifestContentType) return false;
  if (contentType === "application/cose" && subject.endsWith(".proof")) return false;
  return recordNumberOf(statement) !== undefined && subject !== (original && printedNumberOf(original));
}

/** The statements by which the entry's issuer has ended it. A revocation vouches for nothing, so it ends itself. */
async function listOwnEndings(entry: FoundEntry, { history }: Check): Promise<FoundEntry[]> {
  const { statement } = entry;
  if (statement.relation?.kind === "revokes") return [entry];
  return history.listEndings(statement.issuer, entryHashes(statement));
}

async function isInForce(entry: FoundEntry, check: Check): Promise<boolean> {
  return (await listOwnEndings(entry, check)).length === 0;
}

function assumeInForce({ statement }: FoundEntry, { assumptions }: Check): void {
  assumptions.unendedEntries.push(...entryHashes(statement));
}

/**
 * Lost statements come back in any order, so one that predates the restore is not held against the other endings of that
 * time. It must still yield to what its issuer has decided since.
 */
function keepBinding(endings: FoundEntry[], statement: Statement, { predatesRestore }: Check): FoundEntry[] {
  return predatesRestore(statement) ? endings.filter((ending) => !predatesRestore(ending.statement)) : endings;
}
