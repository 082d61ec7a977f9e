/**
 * Registers recordings when online. One entry covers all earlier segments, so only each recording's newest state is
 * sent. The newest recording is sent first: the later a recording is registered, the less its receipt proves about when
 * it was made. A recording is registered at its start, at its end, and once in each interval between.
 */

import { AttestryError, isAttestryError, parseStatement } from "@attestry/core";
import { type Outbox, startOutbox } from "@attestry/core/internal/outbox";
import { backOff, pause } from "@attestry/core/retry";
import type { Clock } from "./recorder.ts";
import { type RecordingHead, type SignerIdentity, signWithNewTime } from "./sign-head.ts";

/** The connection to a notary. */
export interface NotaryConnection {
  /**
   * Registers a signed statement and returns its proof file.
   * @param isLast whether this is the recording's last statement. Its proof becomes the recording's proof, and so must
   *   include the checkpoint that the start mark quotes
   * @throws the notary's refusal, or the connection error
   */
  register(statement: Uint8Array, isLast: boolean): Promise<Uint8Array>;
  /** The time of the notary's log, in whole seconds since 1970; undefined when unknown. */
  time(): Promise<number | undefined>;
}

interface RegistrarEvents {
  /**
   * `proof` is for the head's statement, or for the same statement signed again with another time. The head's
   * `oldestMarkAtMs` leaves out the planned wait.
   */
  onRegistered(head: RecordingHead, proof: Uint8Array): void;
  /** The notary will never register this finished recording, because its issuer has withdrawn the same content. */
  onWithdrawn(head: RecordingHead, error: AttestryError): void;
  /** Awaited before and after a recording's last statement is registered. Must not fail. */
  onLastStatement(head: RecordingHead, stage: "registering" | "registered"): Promise<void>;
  /** Called when an attempt fails, unless the attempt before it failed with the same error code. */
  onError(error: AttestryError): void;
}

export interface RegistrarOptions extends RegistrarEvents {
  readonly clock: Pick<Clock, "elapsed">;
  /** The planned time between two entries of one recording. With 0, each segment is registered as it ends. */
  readonly intervalMs: number;
}

export interface Registrar {
  enqueue(head: RecordingHead): void;
  /** Ends the planned waits. Resolves once everything is registered, or after `timeoutMs` with the error that prevented this. */
  drain(timeoutMs: number): Promise<AttestryError | undefined>;
  /** The marks that are not registered yet. */
  backlog(): Backlog;
  /** Stops registering. Once the promise resolves, nothing more is sent. */
  stop(): Promise<void>;
}

export interface Backlog {
  /** The number of unregistered marks: segments, gaps, starts and ends. */
  readonly markCount: number;
  /** Monotonic time since which a mark has been due; undefined when none is. The planned wait is no backlog. */
  readonly oldestMarkAtMs: number | undefined;
  /** The error of the last attempt. */
  readonly lastError: AttestryError | undefined;
}

/**
 * The shortest time between two log entries, in milliseconds. Segments that end more often share an entry, so that the
 * entries' size stays below a thousandth of the content's.
 */
const minIntervalMs = 800;
const initialRetryDelayMs = 250;
const maxRetryDelayMs = 30_000;

export function createRegistrar(
  connection: NotaryConnection,
  identity: () => SignerIdentity,
  { clock, intervalMs, ...events }: RegistrarOptions,
): Registrar {
  /** Here each head's `oldestMarkAtMs` is the time at which it is due. */
  const pendingHeads = new Map<number, RecordingHead>();
  /** The number of registered marks of each open recording. */
  const registeredSizes = new Map<number, number>();
  /** Recordings that the notary refused at the last attempt. All other recordings are sent before these. */
  const refusedIds = new Set<number>();
  /** The head that is being sent. */
  let inFlight: RecordingHead | undefined;
  let lastError: AttestryError | undefined;
  /** When each open recording was last sent. */
  const sentAtMs = new Map<number, number>();
  let lastSuccessAtMs = Number.NEGATIVE_INFINITY;
  let drainCount = 0;

  function waitMsFor({ oldestMarkAtMs: dueAtMs }: RecordingHead): number {
    return drainCount > 0 ? 0 : Math.max(dueAtMs, lastSuccessAtMs + minIntervalMs) - clock.elapsed();
  }

  const listDueIds = (): number[] =>
    [...pendingHeads.values()].filter((head) => waitMsFor(head) <= 0).map(({ id }) => id);

  function* takeNewest(): Generator<RecordingHead> {
    const dueIds = listDueIds();
    if (dueIds.length === 0) return;
    if (dueIds.every((id) => refusedIds.has(id))) refusedIds.clear();
    yield pendingHeads.get(Math.max(...dueIds.filter((id) => !refusedIds.has(id)))) as RecordingHead;
  }

  /** The outbox polls by itself when a delivery has ended. */
  function nextDueInMs(): number {
    return queue.isBusy() ? Number.POSITIVE_INFINITY : Math.min(...[...pendingHeads.values()].map(waitMsFor));
  }

  async function register(head: RecordingHead): Promise<void> {
    const { id } = head;
    const startedAt = clock.elapsed();
    sentAtMs.set(id, startedAt);
    refusedIds.add(id);
    inFlight = head;
    let outcome: Uint8Array | AttestryError;
    try {
      if (head.hasEnded) await events.onLastStatement(head, "registering");
      outcome = await registerHead(connection, identity, head).catch(keepWithdrawal);
      if (head.hasEnded) await events.onLastStatement(head, "registered");
    } catch (error) {
      pendingHeads.set(id, { ...(pendingHeads.get(id) ?? head), oldestMarkAtMs: head.oldestMarkAtMs });
      throw error;
    } finally {
      inFlight = undefined;
    }
    // A running recording outgrows the withdrawn content, and its next entry covers these segments too.
    if (!isAttestryError(outcome))
      events.onRegistered({ ...head, oldestMarkAtMs: Math.min(head.oldestMarkAtMs, startedAt) }, outcome);
    else if (head.hasEnded) events.onWithdrawn(head, outcome);
    refusedIds.delete(id);
    registeredSizes.set(id, head.markCount);
    if (pendingHeads.get(id) === head) pendingHeads.delete(id);
    if (head.hasEnded) for (const byId of [registeredSizes, sentAtMs]) byId.delete(id);
    lastError = undefined;
    lastSuccessAtMs = startedAt;
  }

  function retryDelayAfter(thrown: unknown, failures: number): number {
    const error = isAttestryError(thrown) ? thrown : new AttestryError("FATAL_INTERNAL", undefined, { cause: thrown });
    if (lastError?.code !== error.code) events.onError(error);
    lastError = error;
    return !error.facts.retry && listDueIds().some((id) => !refusedIds.has(id))
      ? 0
      : backOff(failures, initialRetryDelayMs, maxRetryDelayMs);
  }

  const queue: Outbox = startOutbox({ takeDueItems: takeNewest, nextDueInMs }, register, {
    name: "registering recordings",
    backoffMs: retryDelayAfter,
    ref: true,
  });
  return {
    enqueue(head) {
      const previous = pendingHeads.get(head.id);
      const lastSentAtMs = head.hasEnded ? undefined : sentAtMs.get(head.id);
      const dueAtMs = Math.min(
        lastSentAtMs === undefined ? head.oldestMarkAtMs : Math.max(head.oldestMarkAtMs, lastSentAtMs + intervalMs),
        previous === undefined || previous === inFlight ? Number.POSITIVE_INFINITY : previous.oldestMarkAtMs,
      );
      pendingHeads.set(head.id, { ...head, oldestMarkAtMs: dueAtMs });
      queue.wake();
    },
    async drain(timeoutMs) {
      if (pendingHeads.size === 0) return undefined;
      drainCount += 1;
      queue.retryNow();
      const cancelTimeout = new AbortController();
      await Promise.race([queue.waitUntilDrained(), pause(timeoutMs, { signal: cancelTimeout.signal })]);
      cancelTimeout.abort();
      drainCount -= 1;
      return pendingHeads.size === 0 ? undefined : (lastError ?? new AttestryError("UNAVAILABLE_TIMEOUT"));
    },
    backlog() {
      const heads = [...pendingHeads.values()];
      const dueAtMs = Math.min(...heads.map(({ oldestMarkAtMs }) => oldestMarkAtMs));
      return {
        markCount: heads.reduce(
          (sum, { id, markCount }) => sum + Math.max(0, markCount - (registeredSizes.get(id) ?? 0)),
          0,
        ),
        oldestMarkAtMs: dueAtMs <= clock.elapsed() ? dueAtMs : undefined,
        lastError,
      };
    },
    stop: queue.close,
  };
}

/** No retry would change the refusal of withdrawn content, so it ends the attempt as a proof does. */
function keepWithdrawal(error: unknown): AttestryError {
  if (isAttestryError(error) && error.code === "POLICY_WITHDRAWN") return error;
  throw error;
}

/**
 * A notary refuses statements from the future, or under a name other than the key's enrolled one. A statement that was
 * signed while the clock was ahead, or before the name was known, is signed again.
 */
async function registerHead(
  connection: NotaryConnection,
  identity: () => SignerIdentity,
  { statement, hasEnded }: RecordingHead,
): Promise<Uint8Array> {
  try {
    return await connection.register(statement, hasEnded);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const { issuer, issuedAt } = parseStatement(statement);
    const time = error.code === "POLICY_CLAIMS" ? await connection.time() : issuedAt;
    const isUnchanged = time === issuedAt && issuer === identity().issuer;
    if (time === undefined || isUnchanged || error.facts.retry) throw error;
    return connection.register(await signWithNewTime(statement, identity(), time), hasEnded);
  }
}
