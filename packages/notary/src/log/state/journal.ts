/**
 * The one way in which the notary changes its stored state. An event is stored as pending, then registered in the log,
 * and only then are its rows written. After a crash the remaining steps are run: the same statement gets the same entry.
 * Nothing pending is ever signed again, since anybody who can write the database could have put it there.
 */
import { AttestryError, equalBytes, isAttestryError, parseStatement, type Statement, sha256 } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import type { StatedFact } from "@attestry/core/map";
import type { NotaryState } from "../map/notary-state.ts";

/** An event that waits for the log. */
export interface JournalEntry {
  readonly body: Uint8Array;
  /** The notary's signed statement about the body. If it was not stored, the event cannot be submitted again. */
  readonly statement: Uint8Array;
  /** The statement's facts, if they are at hand. */
  readonly facts?: readonly StatedFact[];
}

/** The notary's own key. */
export interface JournalIssuer {
  readonly name: string;
  readonly notaryState: NotaryState;
  submitAll(statements: readonly Uint8Array[]): Promise<readonly ({ index: number } | { error: unknown })[]>;
}

/** Where a feature keeps its pending events. */
export interface JournalDeps<P extends JournalEntry> {
  readonly issuer: JournalIssuer;
  /** Writes the rows of events that are in the log, which then are no longer pending. Durable, and safe to repeat. */
  apply(accepted: readonly P[], indexes: readonly number[]): Promise<void>;
  /** Removes pending events that will never count. */
  withdraw(refusedEvents: readonly P[]): Promise<void>;
  /** In place of `withdraw`, for stored events that cannot be submitted. */
  discard?(unsubmittable: readonly P[]): Promise<void>;
  /** The entry in which the event counts. Default: that of its statement. */
  findEntryIndex?(pending: P): Promise<number | undefined>;
  /** Set if recovery runs before a key's replacement is logged, so that the earlier key's events still count. */
  readonly precedesKeyRotation?: true;
}

/** All methods throw PUSHBACK, UNAVAILABLE_* and FATAL_*, after which the events stay pending. */
export interface Journal<P extends JournalEntry> {
  /**
   * Registers stored events and writes their rows.
   * @returns for each its entry, or the reason why it was withdrawn: CONFLICT_EXISTS if another event came first
   */
  commit(batch: readonly P[]): Promise<(number | AttestryError)[]>;
  /** As `commit`, for an event that was never submitted: it is also withdrawn if the log accepts no entries at all. */
  record(pending: P): Promise<number>;
  /** As `record`, for several events, with the results of `commit`. */
  recordAll(batch: readonly P[]): Promise<(number | AttestryError)[]>;
  /** Those of the stored events that are in the log or can still count. The others are discarded. */
  filterResumable(stored: readonly P[]): Promise<P[]>;
  findEntryIndex(pending: P): Promise<number | undefined>;
  /** Finishes or discards an event that an earlier run or another notary left. Resolves to its entry, if it has one. */
  resume(pending: P): Promise<number | undefined>;
}

export function createJournal<P extends JournalEntry>(deps: JournalDeps<P>): Journal<P> {
  const { issuer, discard = deps.withdraw, findEntryIndex = findSigned } = deps;

  async function findSigned(pending: P): Promise<number | undefined> {
    const statement = parseOwnStatement(issuer.notaryState, pending);
    return statement && issuer.notaryState.findEvent(statement);
  }

  /**
   * A pending event can no longer be logged if a replaced key signed it, or if another entry has stated its facts
   * since.
   */
  async function canStillBeLogged(pending: P): Promise<boolean> {
    const statement = parseOwnStatement(issuer.notaryState, pending);
    if (statement === undefined) return false;
    const isInForce = deps.precedesKeyRotation && (await issuer.notaryState.isKeyInForce(statement.key.thumbprint));
    if (statement.issuer !== issuer.name && !isInForce) return false;
    return (await issuer.notaryState.compareFacts(statement.facts ?? [])) !== "others";
  }

  /** An earlier attempt, or another notary, may have registered the event although this attempt did not. */
  async function entryOf(pending: P, outcome: { index: number } | { error: unknown }): Promise<number | AttestryError> {
    let refusal: AttestryError | undefined;
    if ("index" in outcome) {
      const { index } = outcome;
      const facts = pending.facts ?? parseStatement(pending.statement).facts ?? [];
      if (facts.length === 0 || (await issuer.notaryState.isValidEvent({ index, statement: { facts } }))) return index;
    } else if (isPermanentRefusal(outcome.error)) refusal = outcome.error;
    else throw outcome.error;
    await issuer.notaryState.log.refresh();
    const existingIndex = await issuer.notaryState.findEvent(parseStatement(pending.statement));
    const conflictMessage = "Another change came first, so this one was not made. Try again.";
    return existingIndex ?? refusal ?? new AttestryError("CONFLICT_EXISTS", conflictMessage);
  }

  async function register(batch: readonly P[]): Promise<(number | AttestryError)[]> {
    const outcomes = await issuer.submitAll(batch.map(({ statement }) => statement));
    return Array.fromAsync(outcomes, (outcome, position) => entryOf(batch[position] as P, outcome));
  }

  async function finish(batch: readonly P[], results: (number | AttestryError)[]): Promise<typeof results> {
    const accepted = batch.filter((_, position) => typeof results[position] === "number");
    const indexes = results.filter((result) => typeof result === "number");
    if (accepted.length > 0) await deps.apply(accepted, indexes);
    if (accepted.length < batch.length)
      await deps.withdraw(batch.filter((_, position) => typeof results[position] !== "number"));
    return results;
  }

  const commit = async (batch: readonly P[]) => finish(batch, await register(batch));

  async function recordAll(batch: readonly P[]): Promise<(number | AttestryError)[]> {
    const results = await register(batch).catch((error: unknown) => {
      if (isAttestryError(error) && (error.code === "UNAVAILABLE_LOG" || error.code === "FATAL_CLOCK"))
        return batch.map(() => error);
      throw error;
    });
    return finish(batch, results);
  }

  return {
    commit,
    findEntryIndex,
    recordAll,
    async record(pending) {
      const [result] = await recordAll([pending]);
      if (typeof result !== "number") throw result;
      return result;
    },
    async filterResumable(stored) {
      const resumable: P[] = [];
      const unsubmittable: P[] = [];
      for (const pending of stored) {
        const isResumable = (await findEntryIndex(pending)) !== undefined || (await canStillBeLogged(pending));
        if (isResumable) resumable.push(pending);
        else unsubmittable.push(pending);
      }
      if (unsubmittable.length > 0) await discard(unsubmittable);
      return resumable;
    },
    async resume(pending) {
      const index = await findEntryIndex(pending);
      if (index === undefined && !(await canStillBeLogged(pending))) return void (await discard([pending]));
      const [result] = await (index === undefined ? commit([pending]) : finish([pending], [index]));
      return typeof result === "number" ? result : undefined;
    },
  };
}

/** The statement, if it is the notary's and about that body. The log checks the signature. */
export function parseOwnStatement(
  { isNotaryKey }: NotaryState,
  { statement: bytes, body }: JournalEntry,
): Statement | undefined {
  const statement = ifValid(() => parseStatement(bytes));
  const matchesBody = statement && equalBytes(statement.digest, sha256(statement.relation?.target ?? body));
  return matchesBody && isNotaryKey(statement.key.thumbprint) ? statement : undefined;
}

/** Whether the log refused the statement for good. */
function isPermanentRefusal(error: unknown): error is AttestryError {
  return isAttestryError(error) && /^(MALFORMED|POLICY|VERIFY)_/.test(error.code) && !error.facts.retry;
}
