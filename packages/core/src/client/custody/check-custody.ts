/**
 * Checks a chain of custody against the log (docs/format/custody.md): each event's SHA-256 must be in a log entry
 * signed by the notary's own key, and no event may be missing between two others, unless it is listed as withheld.
 */

import { decodeBase64, encodeHex } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import {
  type CustodyEvent,
  type CustodyPosition,
  closedVaultSubject,
  custodyContentType,
  parseCustodyEvent,
  parseCustodyPosition,
} from "../../custody/custody-event.ts";
import { ifValid } from "../../fallback.ts";
import { unsupportedError } from "../../unknown-feature.ts";
import { verify } from "../../verify/verify.ts";
import type { Custody, CustodyEntry } from "../api-types.ts";
import type { CustodyContext } from "./custody-context.ts";
import { type CustodyIssuers, isSignedByNotary } from "./notary-key-handover.ts";

/**
 * Why an event is not valid. `malformed`: its bytes cannot be parsed. `another_object`: it is about another object.
 * `gap`: events before it are missing. `order`: it is repeated or out of order. `edited`: its log entry has another
 * hash. `proof`: the entry's proof is not valid. `another_entry`: the proof is of another entry. `another_signer`: the
 * notary's own key did not sign the entry. `another_statement`: the entry is not a custody statement, or names another
 * record. `open`: nothing is wrong, but the proof is incomplete, or the event is too new for this version.
 */
export type CustodyProblem =
  | "malformed"
  | "another_object"
  | "gap"
  | "order"
  | "edited"
  | "proof"
  | "another_entry"
  | "another_signer"
  | "another_statement"
  | "open";

/** An event as the notary describes it, and as parsed from its bytes. Only the latter is proven. */
export interface ReadEvent {
  readonly given: CustodyEntry;
  /** Undefined when its bytes cannot be parsed. */
  readonly event: CustodyEvent | undefined;
  /** The problem found in the event before the log is consulted. */
  readonly problem?: CustodyProblem;
}

export interface CheckedEvent extends ReadEvent {
  /** `unknown`: nothing is wrong, but the proof is incomplete, or `event` is undefined because it is too new. */
  readonly status: "holds" | "broken" | "unknown";
  /** The verdict's summary sentence, if `problem` is `proof` or `open`. */
  readonly summary?: string;
}

/** Parses events in the order of the log, and checks each against those before it. `ref`: the object's id or hash. */
export function readCustody(ref: string, { events, withheld = [] }: Custody): ReadEvent[] {
  const nextSequences = new Map<string, number>();
  const withheldPlaces = new Set(withheld.map(({ objectId, sequence }) => `${objectId} ${sequence}`));
  return events.map((custodyEntry) => {
    const event = ifValid(() => parseCustodyEvent(bytesOf(custodyEntry)));
    const position = event ?? positionOf(custodyEntry);
    const problem =
      position === undefined ? "malformed" : findSequenceProblem(ref, position, nextSequences, withheldPlaces);
    return { given: custodyEntry, event, ...(problem !== undefined && { problem }) };
  });
}

function bytesOf({ event }: CustodyEntry): Uint8Array {
  return decodeBase64(event, "FATAL_CORRUPT");
}

function positionOf(custodyEntry: CustodyEntry): CustodyPosition | undefined {
  return ifValid(() => parseCustodyPosition(bytesOf(custodyEntry)));
}

function findSequenceProblem(
  ref: string,
  { objectId, contentHash, sequence }: CustodyPosition,
  nextSequences: Map<string, number>,
  withheldPlaces: ReadonlySet<string>,
): CustodyProblem | undefined {
  let expected = nextSequences.get(objectId) ?? 0;
  while (expected < sequence && withheldPlaces.has(`${objectId} ${expected}`)) expected += 1;
  nextSequences.set(objectId, sequence + 1);
  if (ref !== objectId && ref !== encodeHex(contentHash)) return "another_object";
  if (sequence === expected) return undefined;
  return sequence > expected ? "gap" : "order";
}

/**
 * Checks one event against its entry in the log.
 * @param issuer the name of the notary's own key, or a `Custody`, which also lists its earlier keys
 * @throws UNAVAILABLE_*
 */
export async function checkCustodyEvent(
  readEvent: ReadEvent,
  issuer: string | CustodyIssuers,
  context: CustodyContext,
): Promise<CheckedEvent> {
  const { given: custodyEntry, event, problem: earlierProblem } = readEvent;
  const position = event ?? positionOf(custodyEntry);
  if (position === undefined || earlierProblem !== undefined) return { ...readEvent, status: "broken" };
  const proof = await context.notary.proofFile(custodyEntry.entryIndex);
  const digest = sha256(bytesOf(custodyEntry));
  const { verdict, checks, statement, entry, summary } = await verify({ proof, digest, trust: context.trust });
  const brokenResult = (problem: CustodyProblem): CheckedEvent => ({ ...readEvent, status: "broken", problem });
  const hashDiffers = checks.some(({ name, status }) => name === "content" && status === "fail");
  if (hashDiffers && verdict !== "invalid") return brokenResult("edited");
  // A trust file that does not name this log does not refute the proof.
  if (!["verified", "incomplete", "untrusted"].includes(verdict)) return { ...brokenResult("proof"), summary };
  if (entry?.origin !== context.origin || entry.index !== custodyEntry.entryIndex) return brokenResult("another_entry");
  if (statement === undefined) return brokenResult("another_statement");
  const issuers = typeof issuer === "string" ? { issuer } : issuer;
  const signing = { issuer: statement.issuer, entryIndex: custodyEntry.entryIndex, time: position.time };
  if (!(await isSignedByNotary(issuers, signing, context))) return brokenResult("another_signer");
  if (
    statement.contentType !== custodyContentType ||
    ![closedVaultSubject, position.subject].includes(statement.subject)
  )
    return brokenResult("another_statement");
  if (verdict !== "verified") return { ...readEvent, status: "unknown", problem: "open", summary };
  if (event !== undefined) return { ...readEvent, status: "holds" };
  const { message } = unsupportedError({ format: "custody event", reason: "It has an unknown action or member." });
  return { ...readEvent, status: "unknown", problem: "open", summary: message };
}

/** Checks all events, in the order of the log. @throws as `checkCustodyEvent` */
export async function checkCustody(ref: string, custody: Custody, context: CustodyContext): Promise<CheckedEvent[]> {
  const checkedEvents: CheckedEvent[] = [];
  for (const readEvent of readCustody(ref, custody))
    checkedEvents.push(await checkCustodyEvent(readEvent, custody, context));
  return checkedEvents;
}
