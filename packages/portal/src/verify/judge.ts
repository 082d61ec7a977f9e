/** Runs core's `judge()` for the page, and returns its answer with further data for display. */
import {
  decodeHex,
  decodeSavedProof,
  defaultSubject,
  isAttestryError,
  parseProofFile,
  parseTrustFile,
  type Report,
} from "@attestry/core";
import { followPin, judgePdf, type LogKeys, reachNotary, type Warning as Told } from "@attestry/core/client";
import { findCredential, isByRegistrant } from "./credential.ts";
import { pdfReader } from "./pdf.ts";
import type { Answer, Link, Pin, Question, Warning } from "./question.ts";
import { rehashBlob } from "./rehash.ts";
import { findRow } from "./row.ts";

/**
 * Does not throw for a bad file, proof or answer of a notary.
 * @throws MALFORMED_TRUST_FILE; USAGE_FILE when the file cannot be read any more
 */
export async function judge(
  { notary, hash, file: content, proof: saved, link, trust }: Question,
  send?: typeof fetch,
  onRead?: (bytes: number) => void,
): Promise<Answer> {
  const row = saved === undefined && link === undefined ? await findRow(content) : undefined;
  const proof = saved ? decodeSavedProof(saved) : row?.proof;
  const file = trust.file === undefined ? undefined : parseTrustFile(trust.file);
  const reaching = reachNotary({ url: notary, ...(send && { fetch: send }) });
  let pins: readonly Pin[] = trust.pins;
  let firstContact: LogKeys | undefined;
  const add = (keys: LogKeys): void => {
    firstContact = keys; // the page pins these keys, since a worker has no storage
    const isKnown = pins.some(({ origin }) => origin === keys.origin);
    pins = isKnown
      ? pins.map((pin) => followPin(pin, keys))
      : [...pins, { ...keys, firstSeen: new Date().toISOString() }];
  };
  const segments =
    hash && proof && !row && isOfRecording(proof)
      ? await (await import("./recording.ts")).findRecording(proof, hash, content, onRead)
      : undefined;
  const credential = await findCredential(content);
  const compared = credential?.hash ?? hash;
  const digest = row?.digest ?? (compared === undefined ? undefined : decodeHex(compared));
  const question = { digest, segments, proof, record: recordOf(link) };
  const rehash = content instanceof Blob && !row ? rehashBlob(content) : undefined;
  const context = { trust: file, rehash, pins: { list: () => pins, add }, reach: () => reaching };
  const { warnings, ...judged } = await judgePdf(question, context, pdfReader(content));
  const isForeign = credential !== undefined && judged.report !== undefined && !isByRegistrant(credential, judged);
  const answer = isForeign ? { ...judged, outcome: "invalid" as const } : judged;
  const { report } = answer;
  const notedOn = pins.find(({ origin }) => origin === report?.entry?.origin)?.firstSeen;
  const isUnknown = report !== undefined && notedOn === undefined;
  const reached = await reaching;
  return {
    ...answer,
    basis: file !== undefined ? "trust_file" : isUnknown ? "nothing" : "noted",
    notedOn: file === undefined ? notedOn : undefined,
    record: report && nameOf(report),
    credential: isSigned(answer.outcome) && answer.outcome !== "altered" && report ? credential?.shown : undefined,
    ...(row && { isProofInside: true, row: answer.outcome === "verified" ? row.row : null }),
    recording: isSigned(answer.outcome) ? segments : undefined,
    treeSize: "status" in reached ? reached.status.treeSize : undefined,
    firstContact,
    warnings: warnings.flatMap(warningOf),
  };
}

function isOfRecording(proof: Uint8Array): boolean {
  try {
    const { recording, source } = parseProofFile(proof);
    return recording !== undefined || source !== undefined;
  } catch (error) {
    if (isAttestryError(error)) return false; // the verdict says what is wrong with the proof
    throw error;
  }
}

/** Whether the proof is valid and trusted. Otherwise a recording's segments and a credential's facts are not shown. */
function isSigned(outcome: Answer["outcome"]): boolean {
  return outcome !== "invalid" && outcome !== "untrusted";
}

function recordOf(link: Link | undefined): number | Uint8Array | undefined {
  if (link === undefined) return undefined;
  return "index" in link ? link.index : decodeHex(link.hash);
}

function nameOf({ statement }: Report): string | undefined {
  if (statement === undefined || statement.subject === defaultSubject(statement.digest)) return undefined;
  return statement.subject;
}

function warningOf(told: Told): readonly Warning[] {
  if (told.kind === "keys_changed") return [told.shownBy === "notary" ? "keys_changed" : "proof_keys_changed"];
  return told.kind === "entry_lost" ? ["entry_lost"] : [];
}
