/** Revokes or replaces a file with a key, together with the entries that would keep the file in force. */
import { AttestryError, encodeHex, equalBytes, leafHash, parseProofFile, type Statement } from "@attestry/core";
import {
  type EndingPlan,
  type EndingRequest,
  entrySourceOf,
  planEnding,
  recordNumberOf,
} from "@attestry/core/internal/versions";
import { checkMayRevoke } from "./check-may-revoke.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import type { EarlierFile } from "./read-earlier-file.ts";
import { type RegisteredFile, registerFiles, retryWhileUnavailable } from "./register-statements.ts";
import { signDigest } from "./sign-file.ts";

/** The file to revoke or replace, and why. */
export interface FileEnding extends EarlierFile, Pick<EndingRequest, "reason" | "scope"> {
  /** The path of a trust file that names the signer as a revoker. */
  readonly trust?: string | undefined;
}

/** The new version. `revive`: it may be content that was revoked or replaced. */
export type FileReplacement = NonNullable<EndingRequest["replacement"]> & { readonly revive?: boolean | undefined };

/** An entry as the output names it. Hashes are hexadecimal. */
export interface NamedEntry {
  /** Undefined if the proof has no receipt. */
  readonly index: number | undefined;
  readonly leafHash: string;
  readonly hash: string;
  readonly subject: string;
}

export interface EndingResult extends RegisteredFile {
  /** The entries that this request has ended, each with the entry that ends it. The named file's entry is the last. */
  readonly ended: readonly (NamedEntry & { readonly by: number })[];
  /** Other entries of the content or its record number. */
  readonly stillInForce: readonly NamedEntry[];
}

/**
 * Revokes the file, or replaces it. `index` and `proof` are those of the statement that ends the file's own entry.
 * @throws as `checkMayRevoke` and `planEnding`; the server's refusal
 */
export async function endEntries(
  connection: IssuerConnection,
  ending: FileEnding,
  replacement?: FileReplacement,
): Promise<EndingResult> {
  const plan = await planFileEnding(connection, ending, replacement);
  const result = await carryOut(connection, ending, plan, replacement);
  // Planning again would take a file that was corrected in place for the version to replace.
  const isInPlace = replacement !== undefined && equalBytes(replacement.digest, ending.proof.statement.digest);
  const isOwnFile = connection.identity.issuer === ending.proof.statement.issuer;
  if (plan.claims.length === 0 || ending.scope === "only" || isInPlace || !isOwnFile) return result;

  // A copy that was registered between the plan and its statements would keep the file in force.
  const latePlan = await planFileEnding(connection, { ...ending, scope: ending.scope ?? "record" }, replacement);
  if (latePlan.existing === undefined || latePlan.claims.length === 0) return result;
  const late = await carryOut(connection, ending, latePlan, replacement);
  return { ...result, ended: [...late.ended, ...result.ended] };
}

async function carryOut(
  connection: IssuerConnection,
  ending: FileEnding,
  plan: EndingPlan,
  replacement: FileReplacement | undefined,
): Promise<EndingResult> {
  const earlierResult = await fetchEarlierResult(connection, plan);
  const statements = await Promise.all(plan.claims.map((claims) => signDigest(claims.digest, connection, claims)));
  const results =
    statements.length === 0 ? [] : await registerFiles(connection, statements, { revive: replacement?.revive });
  const registered = results.map((result) => {
    if ("error" in result) throw result.error;
    return result;
  });

  const own = earlierResult ?? (registered.at(-1) as RegisteredFile);
  const ended = plan.others.map(({ index, statement }, position) => ({
    ...nameEntry(index, statement),
    by: (registered[position] as RegisteredFile).index,
  }));
  const { index = ending.proof.receipts[0]?.index, statement } = plan.target;
  if (earlierResult === undefined) ended.push({ ...nameEntry(index, statement), by: own.index });
  const stillInForce = plan.remaining.map(({ index, leafHash, hash, subject }) => ({ index, leafHash, hash, subject }));
  return { ...own, ended, stillInForce };
}

/** Whether the same request was made before, and has nothing left to register. @throws as `endEntries` */
export async function isEndingDone(
  connection: IssuerConnection,
  ending: FileEnding,
  replacement: EndingRequest["replacement"],
): Promise<boolean> {
  const plan = await planFileEnding(connection, ending, replacement);
  return (await fetchEarlierResult(connection, plan)) !== undefined && plan.claims.length === 0;
}

function planFileEnding(
  { notary, identity }: IssuerConnection,
  ending: FileEnding,
  replacement: EndingRequest["replacement"],
): Promise<EndingPlan> {
  const target = ending.proof.statement;
  checkMayRevoke(identity, target, ending.trust);
  const request = { ...ending, target, signer: identity.issuer, replacement };
  return retryWhileUnavailable(() => planEnding(entrySourceOf(notary), request));
}

/** The result of the same request, if it was made before. @throws POLICY_WITHDRAWN if that replacement has ended too */
async function fetchEarlierResult(
  { notary }: IssuerConnection,
  { existing: index }: EndingPlan,
): Promise<RegisteredFile | undefined> {
  if (index === undefined) return undefined;
  const proof = await retryWhileUnavailable(() => notary.proofFile(index));
  checkStillCurrent(index, proof);
  return { index, proof };
}

/** Repeating a replacement must not pass for success once its own issuer has ended it. @throws POLICY_WITHDRAWN */
export function checkStillCurrent(index: number, proof: Uint8Array): void {
  const { statement, later } = parseProofFile(proof);
  const hasEnded = later.some((bytes) => parseProofFile(bytes).statement.issuer === statement.issuer);
  if (!hasEnded || statement.relation?.kind !== "supersedes") return;
  const message = `This replacement was registered as entry ${index}, and has since been revoked or replaced.`;
  throw new AttestryError("POLICY_WITHDRAWN", message);
}

export function nameEntry(index: number | undefined, { entry, digest, subject }: Statement): NamedEntry {
  return { index, leafHash: encodeHex(leafHash(entry)), hash: encodeHex(digest), subject };
}

/** For example: entry 4 (record 2026-17). */
export function describeEntry(entry: NamedEntry): string {
  const number = recordNumberOf(entry);
  return `entry ${entry.index ?? entry.leafHash.slice(0, 8)}${number === undefined ? "" : ` (record ${number})`}`;
}

/** A warning that names the first few entries; undefined if there are none. */
export function describeStillInForce(entries: readonly NamedEntry[]): string | undefined {
  if (entries.length === 0) return undefined;
  const names = [
    ...entries.slice(0, 5).map(describeEntry),
    ...(entries.length > 5 ? [`${entries.length - 5} more`] : []),
  ];
  return `Other entries of this file or its record number stay in force: ${names.join(", ")}. To see them: attestry find FILE, or attestry find --subject NUMBER`;
}
