/** Adds the server's newer evidence to a proof file. */
import {
  AttestryError,
  emptyTrust,
  isAttestryError,
  type ProofFile,
  parseProofFile,
  type Trust,
  verify,
  withInheritedReceipts,
} from "@attestry/core";
import {
  entryIndexesOf,
  findInherited,
  findProof,
  type NotaryClient,
  trustEntriesForPin,
  withinRate,
} from "@attestry/core/client";
import { hasNewEvidence, hasNewerKeys, mergeProofs } from "@attestry/core/internal/merge-proofs";
import { replaceSealedProof } from "../files/read-pdf.ts";
import { parseProofAt, readProofBytes } from "../files/read-proof.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { dataFolder } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { type AddStatusResult, addStatus } from "./add-status.ts";
import { encodeAsTlogProof } from "./tlog-proof.ts";

interface PinOptions {
  /** The folder with the pinned keys of logs. */
  readonly data?: string | undefined;
}

interface RefreshResult extends Omit<AddStatusResult, "proof"> {
  readonly isChanged: boolean;
  readonly anchorCount: number;
  readonly timeStampCount: number;
  /** Set if the refreshed proof shows that the statement was revoked or superseded. */
  readonly endState: "revoked" | "superseded" | undefined;
}

/** @param maxAgeSeconds the maximum age of the status proof to add; undefined to add no status proof */
export async function refreshProof(
  path: string,
  notary: NotaryClient,
  options: PinOptions,
  maxAgeSeconds: number | undefined,
): Promise<RefreshResult> {
  const bytes = readProofBytes(path);
  const oldProof = parseProofAt(path, bytes);
  const report = await verify({ proof: bytes, trust: pinnedTrustFor([oldProof], options).trust });
  const indexes = entryIndexesOf(oldProof, report);
  if (indexes.length === 0)
    throw new AttestryError("NOT_FOUND", `${path} has no receipt, so its entry is unknown. Notarize the file again.`);
  const fetchedBytes = await fetchProof(notary, oldProof, indexes);
  if (fetchedBytes === undefined)
    throw new AttestryError(
      "NOT_FOUND",
      `That server does not have the statement of ${path} as entry ${indexes.join(" or ")}.`,
    );
  const freshProof = parseProofFile(fetchedBytes);
  const faultOf = (proof: Uint8Array): Promise<string | undefined> => findFault(proof, [oldProof, freshProof], options);
  const fault = await faultOf(fetchedBytes);
  if (fault !== undefined) throw new AttestryError("VERIFY_UNTRUSTED", `The server's proof is refused: ${fault}`);
  // A damaged proof is replaced as a whole. A proof that is only outdated (signed by an earlier log, or with keys that
  // were since stolen) keeps its cosignatures, anchors and segments, because it may hold their only copy.
  const isOutdated =
    hasNewerKeys(freshProof, oldProof) || oldProof.receipts.some(({ claims }) => !isOfLog(freshProof, claims.iss));
  const keepsOldEvidence = (await faultOf(bytes)) === undefined || (report.verdict !== "invalid" && isOutdated);
  let mergedBytes: Uint8Array = fetchedBytes;
  if (keepsOldEvidence) {
    const source = await refreshSource(oldProof, notary, options);
    const hasNews = source !== oldProof.source || hasNewEvidence(freshProof, oldProof);
    mergedBytes = hasNews ? mergeProofs({ ...oldProof, source }, freshProof) : bytes;
  }
  const { trust } = pinnedTrustFor([oldProof, freshProof], options);
  const { proof: newBytes, ...status } =
    maxAgeSeconds === undefined
      ? { proof: mergedBytes }
      : await addStatus(mergedBytes, freshProof, { notary, trust, maxAgeSeconds });
  const isChanged = newBytes !== bytes;
  if (isChanged && !replaceSealedProof(path, newBytes))
    writeFileAtomic(path, path.endsWith(".tlog-proof") ? encodeAsTlogProof(newBytes) : newBytes, { durable: true });
  const { receipts } = parseProofFile(newBytes);
  const countEvidence = (list: "anchors" | "timeStamps"): number =>
    withInheritedReceipts(receipts).reduce((total, { evidence }) => total + (evidence[list]?.length ?? 0), 0);
  const { verdict } = isChanged ? await verify({ proof: newBytes, trust }) : report;
  const endState = verdict === "revoked" || verdict === "superseded" ? verdict : undefined;
  return {
    ...status,
    isChanged,
    endState,
    anchorCount: countEvidence("anchors"),
    timeStampCount: countEvidence("timeStamps"),
  };
}

/** The proof of a redacted copy's original. It stays the same value unless the notary has sound, new evidence. */
async function refreshSource(
  { source }: ProofFile,
  notary: NotaryClient,
  options: PinOptions,
): Promise<ProofFile["source"]> {
  if (source === undefined) return undefined;
  const bytes = await fetchProof(notary, source.proof, [...new Set(source.proof.receipts.map(({ index }) => index))]);
  if (bytes === undefined) return source;
  const fresh = parseProofFile(bytes);
  const isUseful =
    hasNewEvidence(fresh, source.proof) && (await findFault(bytes, [source.proof, fresh], options)) === undefined;
  return isUseful ? { ...source, bytes: mergeProofs(source.proof, fresh) } : source;
}

function isOfLog({ receipts }: ProofFile, origin: string | undefined): boolean {
  return receipts.some(({ claims }) => claims.iss === origin);
}

/** @throws UNAVAILABLE_SERVER when the answer is not a proof, which says nothing about the entry */
async function fetchProof(
  notary: NotaryClient,
  oldProof: ProofFile,
  indexes: readonly number[],
): Promise<Uint8Array | undefined> {
  try {
    const found = await withinRate(() => findProof(notary, oldProof, indexes));
    if (found !== undefined) return found;
    const status = await withinRate(() => notary.status());
    const isOwnLog = oldProof.receipts.every(({ claims }) => claims.iss === status.origin);
    return isOwnLog ? undefined : await withinRate(() => findInherited(notary, status, oldProof));
  } catch (cause) {
    if (!isAttestryError(cause) || !cause.code.startsWith("MALFORMED_")) throw cause;
    const message = "The server's answer is not a proof. Check the server's URL.";
    throw new AttestryError("UNAVAILABLE_SERVER", message, { cause });
  }
}

/** The pinned keys of the logs that the proofs name. */
function pinnedTrustFor(
  proofs: readonly ProofFile[],
  options: PinOptions,
): { readonly trust: Trust; readonly hasPins: boolean } {
  const pins = loadPinStore(dataFolder(options.data));
  const origins = new Set(proofs.flatMap(({ receipts }) => receipts.map(({ claims }) => claims.iss ?? "")));
  const logs = [...origins].flatMap((origin) => pins.find(origin) ?? []).flatMap(trustEntriesForPin);
  return { trust: { ...emptyTrust, logs }, hasPins: logs.length > 0 };
}

/**
 * Returns why the proof is not valid under the logs' pinned keys or, if none are pinned, why it is inconsistent.
 * Undefined if nothing is wrong.
 */
export async function findFault(
  proof: Uint8Array,
  relatedProofs: readonly ProofFile[],
  options: PinOptions,
): Promise<string | undefined> {
  const { trust, hasPins } = pinnedTrustFor(relatedProofs, options);
  const { verdict, summary } = await verify({ proof, trust });
  return verdict === "invalid" || (hasPins && verdict === "untrusted") ? summary : undefined;
}
