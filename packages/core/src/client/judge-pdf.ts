/**
 * Extends `judge()` to PDFs: finds the proof inside a sealed PDF, and a registered revision with data appended to it.
 */
import { equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { revisionLengths } from "../document/revisions.ts";
import { type FoundSeal, findSeal } from "../document/seal.ts";
import type { VerifyOptions } from "../verify/options.ts";
import { type Answer, type JudgeContext, judge as judgeContent, type Question } from "./judge.ts";

/**
 * Reads the whole file and applies the function to it, so that the bytes are not kept while a notary is asked.
 * Undefined if the file is not a PDF, or longer than `maxSealedPdfLength`.
 */
export type ReadPdf = <T>(use: (pdf: Uint8Array) => T) => Promise<T | undefined>;

export interface PdfAnswer extends Answer {
  /** The verdict is about the proof that the file itself carries. */
  readonly isProofInside?: boolean | undefined;
  /** For `altered`: the length of the file's prefix that is the registered revision. The rest was appended later. */
  readonly revisionLength?: number | undefined;
}

/**
 * Judges content by its hash alone.
 * @param rehash is used instead of the context's `rehash`
 */
type JudgeContent = (question: Question, rehash?: VerifyOptions["rehash"]) => Promise<Answer>;

interface Beginning {
  readonly length: number;
  readonly digest: Uint8Array;
}

/** As `judge`, for a file that may be a PDF. `question.digest` is that of the whole file. @throws what `read` throws */
export function judgePdf(question: Question, context: JudgeContext, read: ReadPdf): Promise<PdfAnswer> {
  const judge: JudgeContent = (asked, rehash = context.rehash) => judgeContent(asked, { ...context, rehash });
  const isNamed = (question.proof ?? question.record) !== undefined;
  return (isNamed ? judgeAgainstNamed : judgeAlone)(question, read, judge);
}

/** A proof or record that the user names takes precedence over a proof embedded in the file. */
async function judgeAgainstNamed(question: Question, read: ReadPdf, judge: JudgeContent): Promise<PdfAnswer> {
  const answer = await judge(question);
  const { digest } = answer.report?.statement ?? {};
  if (answer.outcome === "verified") return (await withdrawnInside(read, judge)) ?? answer;
  if (
    digest === undefined ||
    !answer.report?.checks.some(({ name, status }) => name === "content" && status === "fail")
  )
    return answer;
  const seal = await read(hashSeal);
  if (seal?.state === "intact" && equalBytes(seal.digest, digest))
    return judge({ ...question, digest }, rehashOriginal(read, seal));
  return withRevision(answer, [...(seal ? [sealedRevision(seal)] : []), ...((await read(hashRevisions)) ?? [])]);
}

/**
 * Returns the answer for the proof inside a sealed PDF, if its entry was revoked or superseded. Notarizing the sealed
 * PDF as a whole must not hide that.
 */
async function withdrawnInside(read: ReadPdf, judge: JudgeContent): Promise<PdfAnswer | undefined> {
  const seal = await read(hashSeal);
  if (seal?.state !== "intact") return undefined;
  const answer = await judge({ proof: seal.proof, digest: seal.digest }, rehashOriginal(read, seal));
  return answer.outcome === "revoked" || answer.outcome === "superseded"
    ? { ...answer, isProofInside: true }
    : undefined;
}

async function judgeAlone(question: Question, read: ReadPdf, judge: JudgeContent): Promise<PdfAnswer> {
  const seal = await read(hashSeal);
  if (seal?.state === "intact") {
    const answer = await judge({ proof: seal.proof, digest: seal.digest }, rehashOriginal(read, seal));
    return { ...answer, isProofInside: true };
  }
  // From here on each proof is compared with the hash of the whole file, so added bytes cannot verify.
  const answer = await judge(question);
  if (answer.report !== undefined) return answer;
  if (seal !== undefined) {
    const sealed = await judge({ ...question, proof: seal.proof });
    return withRevision({ ...sealed, isProofInside: true }, [sealedRevision(seal)]);
  }
  for (const revision of (answer.outcome === "not_found" && (await read(hashRevisions))) || []) {
    const earlier = await judge({ ...question, record: revision.digest });
    if (earlier.outcome === "altered") return withRevision(earlier, [revision]);
  }
  return answer;
}

function withRevision(answer: PdfAnswer, revisions: readonly Beginning[]): PdfAnswer {
  const signed = answer.outcome === "altered" ? answer.report?.statement?.digest : undefined;
  const found = signed && revisions.find(({ digest }) => equalBytes(digest, signed));
  return found === undefined ? answer : { ...answer, revisionLength: found.length };
}

/** If data was appended after a valid seal, the revision includes the seal, so that it verifies when extracted. */
function sealedRevision({ state, length, end, digest }: FoundSeal & Beginning): Beginning {
  return { length: state === "extended" ? end : length, digest };
}

function hashSeal(pdf: Uint8Array): (FoundSeal & Beginning) | undefined {
  const seal = findSeal(pdf);
  return seal && { ...seal, digest: sha256(pdf.subarray(0, seal.length)) };
}

function hashRevisions(pdf: Uint8Array): Beginning[] {
  return revisionLengths(pdf).map((length) => ({ length, digest: sha256(pdf.subarray(0, length)) }));
}

/**
 * Hashes only the original part of a sealed PDF, which is what a renewal covers. If the file changed since it was read,
 * gives an empty hash, which matches no renewal.
 */
function rehashOriginal(read: ReadPdf, { length, digest }: Beginning): VerifyOptions["rehash"] {
  return async (hash) => {
    const { hashFunctions } = await import("../renewal/index.ts");
    const rehashed = await read((pdf) => {
      const original = pdf.subarray(0, length);
      return equalBytes(sha256(original), digest) ? hashFunctions[hash](original) : undefined;
    });
    return rehashed ?? new Uint8Array();
  };
}
