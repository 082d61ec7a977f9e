/**
 * Sends signed statements in batches, with retries, and writes each answer to the journal. A statement whose content is
 * already in the log, or whose refusal the user can overrule, is held back until the user decides what to do.
 */

import {
  AttestryError,
  type ErrorCode,
  encodeHex,
  errorCatalogue,
  isAttestryError,
  parseProofFile,
  type Trust,
  verify,
} from "@attestry/core";
import type { NotaryClient, Registration } from "@attestry/core/client";
import { startOutbox } from "@attestry/core/internal/outbox";
import { backOff } from "@attestry/core/retry";
import { findEarlierEntry } from "./find-earlier-entry.ts";
import {
  type AnswerableRefusal,
  type Journal,
  overrulingOptions,
  type RefusedEntry,
  type RegisteredEntry,
  type SignedEntry,
} from "./journal.ts";
import type { NotarizeItem, SendBlocker } from "./notarize-item.ts";
import { createRequestPlanner } from "./plan-request.ts";
import type { Uploader } from "./uploader.ts";

/** The most statements in one request. */
const batchSize = 100;
const initialRetryDelayMs = 1000;
const maxRetryDelayMs = 30_000;

export interface OutboxDeps {
  readonly journal: Journal;
  readonly notary: Pick<NotaryClient, "register" | "receiptKey" | "find" | "proofFile">;
  /** The trust for checking the notary's receipts. */
  readonly loadTrust: () => Trust;
  readonly uploader: Pick<Uploader, "releaseFile" | "store">;
  /** Called with each change of an item. */
  onItem(item: NotarizeItem): void;
  /** Called when sending fails, and with undefined when it works again. */
  onBlocked(blocker: SendBlocker | undefined): void;
}

export interface Outbox {
  send(signed: readonly SignedEntry[]): void;
  close(): void;
}

/** Sends all waiting statements in a few requests, and retries while the notary is unreachable. */
export function createOutbox({ notary, journal, loadTrust, uploader, onItem, onBlocked }: OutboxDeps): Outbox {
  const queue = new Set<SignedEntry>();
  /** The statements whose content was not in the log. */
  const notInLog = new WeakSet<SignedEntry>();
  const planner = createRequestPlanner();
  const sender = startOutbox(
    { takeDueItems: () => (queue.size > 0 ? [[...queue].slice(0, batchSize)] : []) },
    (batch) => sendBatch(batch).then(() => onBlocked(undefined)),
    { name: "registering files", backoffMs: retryDelayAfter },
  );

  function retryDelayAfter(error: unknown, failures: number): number {
    const code = isAttestryError(error) ? error.code : "";
    // Thousands of files reach the notary's rate limit, which slows the sending but is not an error.
    if (code === "POLICY_RATE") return initialRetryDelayMs;
    onBlocked(code.startsWith("VERIFY_") ? "keys" : "away");
    return backOff(failures, initialRetryDelayMs, maxRetryDelayMs);
  }

  async function sendBatch(entries: readonly SignedEntry[]): Promise<void> {
    await notary.receiptKey(); // throws before anything is sent if the notary's keys are not the trusted ones
    // If two files have the same content, the second waits and then finds the first in the log.
    const byDigest = Map.groupBy(entries, ({ digest }) => encodeHex(digest));
    const distinctEntries = [...byDigest.values()].flatMap((group) => group.slice(0, 1));
    // An error that no retry can fix affects only that file, and must not stop the others.
    const lookups = distinctEntries.map((signed) =>
      holdIfDuplicate(signed).catch((error: unknown) =>
        isAttestryError(error) ? saveResult(signed, { error }) : Promise.reject(error),
      ),
    );
    const failedLookup = (await Promise.allSettled(lookups)).find((outcome) => outcome.status === "rejected");
    if (failedLookup !== undefined) throw failedLookup.reason;
    const { batch, options } = planner.planNext(distinctEntries.filter((signed) => queue.has(signed)));
    if (batch.length === 0) return;
    const results = await notary.register(
      batch.map(({ statement }) => statement),
      options,
    );
    for (const [index, signed] of batch.entries()) {
      const result = results[index];
      const code = result !== undefined && "error" in result ? result.error.code : undefined;
      if (code !== undefined && isAnswerable(code)) await hold({ ...signed, refusal: code }, signed);
      else await saveResult(signed, result);
      if (result !== undefined && code === undefined) planner.noteRegistered(signed);
    }
  }

  /** Takes a statement out of the queue if the log has its content, unless the user wants it registered again. */
  async function holdIfDuplicate(signed: SignedEntry): Promise<void> {
    if (signed.decision === "again" || signed.declared !== undefined || notInLog.has(signed)) return;
    const earlier = signed.earlier ?? (await findEarlierEntry(notary, signed));
    if (earlier === undefined) return void notInLog.add(signed);
    if (signed.decision === "earlier") {
      const { index } = earlier;
      const proof = await notary.proofFile(index);
      return saveResult(signed, { index, proof, isNew: false });
    }
    await hold({ ...signed, earlier }, signed);
  }

  async function hold(held: SignedEntry, queued: SignedEntry): Promise<void> {
    await journal.write(held);
    queue.delete(queued);
    onItem(held);
  }

  async function saveResult(signed: SignedEntry, registration: Registration | undefined): Promise<void> {
    const entry =
      registration === undefined || "error" in registration
        ? toRefusedEntry(signed, registration)
        : await verifyRegistration(signed, registration, loadTrust());
    await journal.write(entry);
    queue.delete(signed);
    onItem(entry);
    if (entry.state === "registered") uploader.store(entry);
    else uploader.releaseFile(entry.id);
  }

  return {
    send(signed) {
      for (const entry of signed) queue.add(entry);
      sender.retryNow();
    },
    close: sender.close,
  };
}

function isAnswerable(code: ErrorCode): code is AnswerableRefusal {
  return code in overrulingOptions;
}

/** @throws the error if it is temporary, so that the batch is sent again */
function toRefusedEntry(
  { id, name, size }: SignedEntry,
  registration: { readonly error: AttestryError } | undefined,
): RefusedEntry {
  const error = registration?.error ?? new AttestryError("UNAVAILABLE_SERVER");
  const code: ErrorCode = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
  if (errorCatalogue[code].retry) throw error;
  return { id, name, size, state: "refused", code };
}

async function verifyRegistration(
  { id, name, size, digest, keep, tab }: SignedEntry,
  { index, isNew, proof }: Exclude<Registration, { readonly error: unknown }>,
  trust: Trust,
): Promise<RegisteredEntry | RefusedEntry> {
  // Later cosignatures and anchors may still be missing, but the receipt must be valid.
  const { verdict } = await verify({ proof, digest, trust });
  if (verdict === "revoked" || verdict === "superseded") return { id, name, size, state: "refused", code: "WITHDRAWN" };
  return {
    id,
    name,
    size,
    state: "registered",
    index,
    isNew,
    proof,
    holds: verdict === "verified" || verdict === "incomplete",
    ...(keep && { keep: { ...keep, statement: parseProofFile(proof).statement.entry, digest }, tab }),
  };
}
