/** Checks the facts in an extract's QR code with the notary's help. The notary is told only their salted hash. */
import { encodeHex } from "../bytes.ts";
import { verifySignature } from "../crypto/index.ts";
import { isAttestryError } from "../errors.ts";
import { type PaperFacts, type ParsedPaper, parsePaper } from "../register/paper.ts";
import { parseProofFile } from "../statement/proof-file.ts";
import { defaultSubject } from "../statement/statement.ts";
import { verify } from "../verify/verify.ts";
import { isInLog } from "./ask-later.ts";
import { checkNotary, reachNotary } from "./check-notary.ts";
import type { JudgeContext } from "./judge.ts";
import { createRegisterClient } from "./register-client.ts";

/** The parts of the address in the QR code. */
export interface PaperQuestion extends Pick<PaperFacts, "register" | "record" | "version"> {
  /** The notary's address. */
  readonly url: string;
  /** The part of the address after the "#". */
  readonly fragment: string;
}

/**
 * - `issued`: the log has an extract with exactly these facts, and its issuer signed them
 * - `not_issued`: the facts are damaged, changed or invented, or belong to another record or version
 * - `unknown`: the notary cannot be reached or may lack entries, or its proof is not trusted
 */
export type PaperAnswer =
  | { readonly outcome: "issued"; readonly facts: PaperFacts }
  | { readonly outcome: "not_issued" | "unknown" };

/**
 * Says whether the notary issued an extract with these facts, but not whether the extract is still current. Does not
 * throw on bad input from an address or a notary.
 */
export async function judgePaper(
  question: PaperQuestion,
  context: Pick<JudgeContext, "pins" | "trust">,
): Promise<PaperAnswer> {
  let paper: ParsedPaper | undefined;
  try {
    paper = parsePaper(question.fragment);
    const { facts } = paper;
    const isOfAddress = (["register", "record", "version"] as const).every((part) => facts[part] === question[part]);
    const outcome = isOfAddress ? await findInLog(paper, question.url, context) : "not_issued";
    return outcome === "issued" ? { outcome, facts } : { outcome };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return { outcome: paper === undefined || error.code === "NOT_FOUND" ? "not_issued" : "unknown" };
  }
}

/**
 * Looks for the extract's entry in the log. A signature alone is not enough: a key that the notary has replaced can
 * still sign, but can no longer register.
 */
async function findInLog(
  { facts, digest, toBeSigned, signature }: ParsedPaper,
  url: string,
  { pins, trust: file }: Pick<JudgeContext, "pins" | "trust">,
): Promise<PaperAnswer["outcome"]> {
  const [reached, { entryIndex, behind }] = await Promise.all([
    reachNotary({ url }),
    createRegisterClient({ url }).versionStatus(facts.register, facts.record, facts.version, encodeHex(digest)),
  ]);
  const { trust, isTrusted } = checkNotary(reached, pins, file);
  if (!isTrusted || "error" in reached) return "unknown";
  if (entryIndex === undefined) return behind === undefined ? "not_issued" : "unknown";
  const proof = await reached.notary.proofFile(entryIndex);
  const report = await verify({ proof, trust });
  if (!isInLog(report) || report.verdict === "untrusted") return "unknown";
  const { statement, evidence } = parseProofFile(proof);
  if (!statement.also?.includes(defaultSubject(digest)) || evidence.coseKey === undefined) return "unknown";
  return (await verifySignature(evidence.coseKey, toBeSigned, signature)) ? "issued" : "not_issued";
}
