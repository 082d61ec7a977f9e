/** Gathers the claims on a PDF: those on its hash, its seals, and its earlier revisions (docs/format/sealed-pdf.md). */
import { equalBytes } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { revisionLengths } from "../../document/pdf-revisions.ts";
import { findBackwards } from "../../document/pdf-search.ts";
import { type FoundSeal, findSeal, listSeals, maxSeals } from "../../document/sealed-pdf.ts";
import { withCapacity } from "../../verify/issued-by.ts";
import { toUnsupportedCheck } from "../../verify/run-check.ts";
import type { VerifyOptions } from "../../verify/verify-options.ts";
import { type Claim, type Gathered, incompleteLimit, type Limit, mergeGathered, type Source } from "./claims.ts";
import { gatherFile } from "./gather-file.ts";
import { gatherSealedFile, judgeSealedSource } from "./gather-sealed-file.ts";
import { judge } from "./judge-proof.ts";
import type { JudgeContext, JudgeResult, StatementQuery } from "./judge-types.ts";
import type { ReadPdf } from "./read-content.ts";
import { isGenuine } from "./verdict-precedence.ts";

interface HashedRange {
  /** Default 0. */
  readonly from?: number;
  readonly length: number;
  readonly digest: Uint8Array;
}

interface HashedSeal extends HashedRange {
  readonly proof: Uint8Array;
  /** The hash of the original together with its seal; undefined if they are the whole file. */
  readonly sealedDigest: Uint8Array | undefined;
}

/** @param query its `digest` is that of the whole file @throws as `readPdf` */
export async function gatherPdf(query: StatementQuery, context: JudgeContext, readPdf: ReadPdf): Promise<Gathered> {
  const gatherClaims = (query.proof ?? query.record) === undefined ? gatherUnnamed : gatherNamed;
  const gathered = await gatherClaims(query, context, readPdf);
  if (!gathered.claims.some(({ result }) => isGenuine(result))) return gathered;
  const claims: Claim[] = [];
  for (const { kind, result } of gathered.claims) claims.push({ kind, result: await resolveCapacity(result, readPdf) });
  const ownSeal = claims.find(({ kind }) => kind === "seal")?.result;
  // A source can only speak against the file. So another agency's seal inside it counts, whichever notary was named.
  const sources = await gatherSeals(ownSeal, { ...context, isNotaryNamed: false }, readPdf);
  return mergeGathered({ ...gathered, claims }, sources);
}

/** The user's proof may be of the whole file, of what the file's seal covers, or of an earlier revision. */
async function gatherNamed(query: StatementQuery, context: JudgeContext, readPdf: ReadPdf): Promise<Gathered> {
  const gathered = await gatherFile(query, context);
  const result = gathered.claims.find(({ kind }) => kind === "named")?.result;
  const digest = result?.report?.statement?.digest;
  const differs = result?.report?.checks.some(({ name, status }) => name === "content" && status === "fail");
  if (result === undefined || digest === undefined || !differs) return gathered;
  const seal = await readPdf(hashSeal);
  if ((seal?.state === "intact" || seal?.state === "too_new") && equalBytes(seal.digest, digest)) {
    const sealedResult = await judge({ ...query, digest }, { ...context, rehash: rehashOriginal(readPdf, seal) });
    return { claims: [{ kind: "named", result: sealedResult }], limits: limitsOf(seal) };
  }
  const revisions = [...(seal ? [sealedRevision(seal)] : []), ...((await readPdf(hashRevisions)) ?? [])];
  return { claims: [{ kind: "named", result: withRevision(result, revisions) }] };
}

async function gatherUnnamed(query: StatementQuery, context: JudgeContext, readPdf: ReadPdf): Promise<Gathered> {
  const seal = await readPdf(hashSeal);
  if (seal?.state === "intact") {
    const result = { ...(await judgeSeal(seal, context, readPdf)), isProofInside: true };
    return gatherSealedFile(result, query, context);
  }
  // From here on each proof is compared with the hash of the whole file, so added bytes cannot verify.
  const gathered = await gatherFile(query, context);
  if (gathered.claims.some(({ result }) => result.report !== undefined)) return gathered;
  if (seal?.state === "too_new") {
    const result = { ...(await judgeSeal(seal, context, readPdf)), isProofInside: true };
    return mergeGathered(gathered, { claims: [{ kind: "broken_seal", result }], limits: limitsOf(seal) });
  }
  if (seal !== undefined) {
    const sealResult = { ...(await judge({ ...query, proof: seal.proof }, context)), isProofInside: true };
    const result = withRevision(sealResult, [sealedRevision(seal)]);
    return mergeGathered(gathered, { claims: [{ kind: "broken_seal", result }] });
  }
  const isNotFound = gathered.claims.some(({ result }) => result.verdict === "not_found");
  for (const revision of (isNotFound ? await readPdf(hashRevisions) : undefined) ?? []) {
    const result = await judge({ ...query, record: revision.digest }, context);
    if (result.outcome === "altered")
      return mergeGathered(gathered, { claims: [{ kind: "revision", result: withRevision(result, [revision]) }] });
  }
  return gathered;
}

/** A seal of a later version proves the original, but not that the bytes after it change no page. */
function limitsOf({ state, version }: FoundSeal): Limit[] {
  if (state !== "too_new") return [];
  const check = toUnsupportedCheck("format", { format: "seal", reason: `It is of version ${version}.` });
  const detail = `${check.detail} Until then, nothing shows that the pages are unchanged.`;
  return [{ check: { ...check, detail }, limit: "incomplete" }];
}

/** @param ownSeal the result of the seal that ends the file, if it was judged already */
async function gatherSeals(
  ownSeal: JudgeResult | undefined,
  context: JudgeContext,
  readPdf: ReadPdf,
): Promise<Partial<Gathered>> {
  const seals = (await readPdf(hashSeals)) ?? [];
  if (seals === "too_many") {
    const detail = `This PDF has more than ${maxSeals} seals, too many to check. Verify the documents that it was made from.`;
    return { limits: [incompleteLimit("format", detail)] };
  }
  const sources: Source[] = [];
  for (const seal of seals) {
    const { sealedDigest } = seal;
    const judgeThisSeal = async (): Promise<JudgeResult> =>
      resolveCapacity(await judgeSeal(seal, context, readPdf), readPdf, seal);
    if (sealedDigest === undefined) sources.push({ result: ownSeal ?? (await judgeThisSeal()), isWholeFile: true });
    else sources.push({ result: await judgeSealedSource(await judgeThisSeal(), sealedDigest, context) });
  }
  return { sources };
}

/** A sealed PDF travels alone, so it needs no manifest, even if one listed its original. */
async function judgeSeal(
  seal: HashedRange & Pick<HashedSeal, "proof">,
  context: JudgeContext,
  readPdf: ReadPdf,
): Promise<JudgeResult> {
  const query = { proof: seal.proof, digest: seal.digest };
  const result = await judge(query, { ...context, rehash: rehashOriginal(readPdf, seal) });
  if (!result.report?.statement?.isListed) return result;

  const { isListed: _, ...statement } = result.report.statement;
  return { ...result, report: { ...result.report, statement } };
}

/**
 * Tells a counter's copy from a certificate, where the statement does not say. Only a copy has the stamp's salt.
 * @param range the signed bytes; default: those of the file's own seal, or else the whole file
 */
async function resolveCapacity(result: JudgeResult, readPdf: ReadPdf, range?: HashedRange): Promise<JudgeResult> {
  const { report } = result;
  if (report?.issuedBy?.capacity !== "unknown" || !isGenuine(result)) return result;
  const isCopy = await readPdf((pdf) => {
    const from = range?.from ?? 0;
    const seal = findSeal(pdf);
    const length = range?.length ?? (seal?.state === "intact" ? seal.length : pdf.length);
    return !findBackwards(pdf.subarray(from, from + length), "/AttestrySalt <").next().done;
  });
  return isCopy === undefined ? result : { ...result, report: withCapacity(report, isCopy ? "copy" : "author") };
}

function withRevision(result: JudgeResult, revisions: readonly HashedRange[]): JudgeResult {
  const signedDigest = result.outcome === "altered" ? result.report?.statement?.digest : undefined;
  const revision = signedDigest && revisions.find(({ digest }) => equalBytes(digest, signedDigest));
  return revision === undefined ? result : { ...result, revisionLength: revision.length };
}

/** If data was appended after a valid seal, the revision includes the seal, so that it verifies when extracted. */
function sealedRevision({ state, length, endOffset, digest }: FoundSeal & HashedRange): HashedRange {
  return { length: state === "extended" ? endOffset : length, digest };
}

function hashSeal(pdf: Uint8Array): (FoundSeal & HashedRange) | undefined {
  const seal = findSeal(pdf);
  return seal && { ...seal, digest: sha256(pdf.subarray(0, seal.length)) };
}

function hashSeals(pdf: Uint8Array): HashedSeal[] | "too_many" {
  const seals = listSeals(pdf);
  if (seals === undefined) return "too_many";
  return seals.map(({ from, length, proof, endOffset }) => ({
    from,
    length,
    proof,
    digest: sha256(pdf.subarray(from, from + length)),
    sealedDigest: endOffset === pdf.length ? undefined : sha256(pdf.subarray(from, endOffset)),
  }));
}

function hashRevisions(pdf: Uint8Array): HashedRange[] {
  return revisionLengths(pdf).map((length) => ({ length, digest: sha256(pdf.subarray(0, length)) }));
}

/**
 * Hashes only the original part of a sealed PDF, which is what a renewal covers. If the file changed since it was read,
 * gives an empty hash, which matches no renewal.
 */
function rehashOriginal(readPdf: ReadPdf, { from = 0, length, digest }: HashedRange): VerifyOptions["rehash"] {
  return async (hash) => {
    const { hashFunctions } = await import("../../renewal/index.ts");
    const rehashed = await readPdf((pdf) => {
      const original = pdf.subarray(from, from + length);
      return equalBytes(sha256(original), digest) ? hashFunctions[hash](original) : undefined;
    });
    return rehashed ?? new Uint8Array();
  };
}
