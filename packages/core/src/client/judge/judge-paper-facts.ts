/** Judges the facts in an extract's QR code (docs/format/paper.md). The notary is told only their salted hash. */
import { decodeBase64, encodeHex } from "../../bytes.ts";
import { verifySignature } from "../../crypto/index.ts";
import { isAttestryError } from "../../errors.ts";
import { type PaperFacts, type ParsedPaper, parsePaper } from "../../register/paper-facts.ts";
import { describeRecordForce } from "../../register/record-force.ts";
import { recordSubject } from "../../register/record-subject.ts";
import { parseRules } from "../../register/rule-file.ts";
import { type ProofFile, withOpening } from "../../statement/proof-file.ts";
import { defaultSubject } from "../../statement/statement.ts";
import { toUnsupportedCheck } from "../../verify/run-check.ts";
import { checkNotary } from "../check-notary.ts";
import { createRegisterClient } from "../register-client.ts";
import { incompleteResult, judge, tryParseProof, unreachableResult } from "./judge-proof.ts";
import type { JudgeContext, JudgeResult, PaperAddress } from "./judge-types.ts";
import { emptyResultDetails, isGenuine, unreadableResult, withCheck } from "./verdict-precedence.ts";

const zeroHash = new Uint8Array(32);

/**
 * The facts have the verdict of the extract that they were printed on. Their signature alone is not enough: a key that
 * the notary has replaced can still sign, but can no longer register.
 * @param providedProof the extract's proof; without it the notary is asked
 */
export async function judgePaperFacts(
  address: PaperAddress,
  providedProof: Uint8Array | undefined,
  context: JudgeContext,
): Promise<JudgeResult> {
  let paper: ParsedPaper;
  try {
    paper = parsePaper(address.fragment);
  } catch (error) {
    if (isAttestryError(error)) return unreadableResult("The facts in this QR code cannot be read.", error);
    throw error;
  }
  const { facts } = paper;
  if ((["register", "record", "version"] as const).some((part) => facts[part] !== address[part]))
    return { verdict: "altered", outcome: "altered", contact: "not_asked", ...emptyResultDetails };
  const proof = providedProof ?? (await fetchProof(paper, context));
  if (!(proof instanceof Uint8Array)) return proof;
  const parsedProof = tryParseProof(proof, context);
  // The facts stand in for the extract's content if they are its own.
  const digest =
    parsedProof !== undefined && (await matchesExtract(paper, parsedProof)) ? parsedProof.statement.digest : zeroHash;
  const result = await judge({ proof, digest, isOfEntry: true }, context);
  if (result.verdict === "invalid" && providedProof === undefined) return incompleteResult("damaged_copy", "reached");
  if (!isGenuine(result)) return result;
  if (paper.unknownFeature !== undefined)
    return withCheck(result, toUnsupportedCheck("format", paper.unknownFeature), "incomplete");
  return { ...(await withPrintedForce(result, facts, context)), paper: facts };
}

/** The notary's proof of an extract has no history, so the register's rules must say what the printed state means. */
async function withPrintedForce(result: JudgeResult, facts: PaperFacts, context: JudgeContext): Promise<JudgeResult> {
  const { report, contact } = result;
  const connection = await context.reach?.();
  if (report === undefined || report.record?.force !== undefined || contact !== "reached" || !connection) return result;
  try {
    const rules = parseRules((await createRegisterClient({ url: connection.url }).rules(facts.register)).text);
    const record = { ...report.record, ...describeRecordForce(rules, facts.state) };
    return { ...result, report: { ...report, record } };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return result; // its force stays unknown
  }
}

async function matchesExtract(
  { facts, digest, toBeSigned, signature }: ParsedPaper,
  { statement, evidence }: ProofFile,
): Promise<boolean> {
  if (statement.subject !== recordSubject(facts.register, facts.record)) return false;
  if (!statement.also?.includes(defaultSubject(digest)) || evidence.coseKey === undefined) return false;
  return verifySignature(evidence.coseKey, toBeSigned, signature);
}

/** The proof of the extract with these facts, or the final result if there is none. */
async function fetchProof({ facts, digest }: ParsedPaper, context: JudgeContext): Promise<Uint8Array | JudgeResult> {
  const { reached: connection, isTrusted } = checkNotary(await context.reach?.(), context.pins, context.trust);
  if (connection === undefined) return incompleteResult("not_asked", "not_asked");
  if ("error" in connection) return unreachableResult(connection.error.message);
  if (!isTrusted) return incompleteResult("other_keys", "other_keys");
  const notFound: JudgeResult = {
    verdict: "not_found",
    outcome: "not_found",
    contact: "reached",
    ...emptyResultDetails,
  };
  try {
    const registers = createRegisterClient({ url: connection.url });
    const { entryIndex, opening, behind } = await registers.versionStatus(
      facts.register,
      facts.record,
      facts.version,
      encodeHex(digest),
    );
    if (entryIndex !== undefined)
      return withOpening(
        await connection.notary.proofFile(entryIndex),
        opening === undefined ? undefined : decodeBase64(opening),
      );
    return behind === undefined ? notFound : incompleteResult("behind", "behind", String(behind));
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return error.code === "NOT_FOUND" ? notFound : unreachableResult(error.message);
  }
}
