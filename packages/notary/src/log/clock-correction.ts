/**
 * Corrects a log whose last heads were signed on a clock that was ahead. Time goes back once, and an entry records it:
 * a statement by the log's own key, first in the batch whose head has the correct time. Its content is a text derived
 * from the two heads, so anybody can compute its hash.
 */
import {
  encodeUtf8,
  equalBytes,
  parseStatement,
  sha256,
  signStatement,
  thumbprintUri,
  verifySignature,
} from "@attestry/core";
import type { HeadSigner, HeadVerifier } from "./head-signer.ts";
import { checkStatement, createKnownKeys } from "./signatures/check-statement.ts";
import type { AdmittedEntry, Head } from "./store/log-store.ts";

/** The `sub` of such statements. */
const correctionSubject = "clock";

type LogIdentity = Pick<HeadVerifier, "origin" | "receiptKey" | "receiptKeyThumbprint">;

/** @param previousHead the last head. Its time is later than `time`, which is the correct time in whole seconds. */
export async function createClockCorrection(
  signer: LogIdentity & Pick<HeadSigner, "receiptSigner">,
  previousHead: Head,
  time: number,
): Promise<AdmittedEntry> {
  const claims = {
    issuer: thumbprintUri(signer.receiptKeyThumbprint),
    subject: correctionSubject,
    issuedAt: time,
    digest: sha256(encodeUtf8(correctionTextOf(signer, previousHead, time))),
    contentType: "text/plain; charset=utf-8",
  };
  return checkStatement(await signStatement(claims, signer.receiptSigner), createKnownKeys());
}

/** Whether the entry is the correction that lets time go back between two heads. */
export async function isClockCorrection(
  log: LogIdentity,
  entry: Uint8Array,
  previousHead: Head,
  { time }: Head,
): Promise<boolean> {
  const { digest, toBeSigned, signature, algorithm } = parseStatement(entry);
  const expected = sha256(encodeUtf8(correctionTextOf(log, previousHead, time)));
  if (!equalBytes(digest, expected) || algorithm !== log.receiptKey.algorithm) return false;
  return verifySignature(log.receiptKey, toBeSigned, signature);
}

function correctionTextOf({ origin }: LogIdentity, previousHead: Head, time: number): string {
  const [wrongTime, correctTime] = [previousHead.time, time].map((seconds) => new Date(seconds * 1000).toISOString());
  return `The clock of ${origin} was ahead. Its checkpoint of size ${previousHead.size} says ${wrongTime}; after it, it was ${correctTime}.\n`;
}
