/**
 * Requests cosignatures of the log's heads: C2SP tlog-witness v1.0.0 (https://c2sp.org/tlog-witness@v1.0.0). It works
 * in rounds of one head each, so that fast and slow witnesses sign the same head and reach a quorum. Registration never
 * waits here, except for callers that ask for a cosigned head, up to a time limit.
 */

import { type ErrorCode, encodeNote, encodeUtf8, isAttestryError, type NoteSignature, parseNote } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { backOff, pause } from "@attestry/core/retry";
import { satisfies, type WitnessGroup } from "@attestry/core/tlog";
import type { Logger } from "pino";
import type { CurrentHead } from "../../log/store/log-store.ts";
import { requestCosignature, retryAfterMsOf, type WitnessTarget } from "./witness-requests.ts";

export interface WitnessStatus {
  readonly name: string;
  readonly url: string;
  /** The C2SP verifier keys for the witness's cosignatures. */
  readonly verifierKeys: readonly string[];
  /** The size of the last head that the witness cosigned; 0 for none. */
  readonly lastSize: number;
  /** The time in the witness's last cosignature, in whole seconds of Unix time. */
  readonly lastTime: number | undefined;
  readonly healthy: boolean;
  /** Why the last request failed. */
  readonly problem: string | undefined;
  /** The error's code: VERIFY_CONSISTENCY if the witness has seen another history of this log. */
  readonly code: ErrorCode | undefined;
  /** Set for a witness with a pace, which no quorum counts. */
  readonly isOptional?: true;
}

export interface WitnessClientOptions {
  readonly targets: readonly WitnessTarget[];
  /** How many witnesses make a head count as cosigned. */
  readonly quorum: number;
  /** Which witnesses must cosign. If set, it replaces `quorum`. */
  readonly group?: WitnessGroup | undefined;
  readonly consistencyPath: (size1: number, size2: number) => Promise<Uint8Array[]>;
  /** The log's key changes, for witnesses that do not know its keys. */
  readonly keyChanges?: readonly Uint8Array[] | undefined;
  /** Stores a cosigned checkpoint durably. */
  readonly save: (size: number, note: Uint8Array) => Promise<void>;
  /**
   * Called when a witness has seen another history of the log; `size` is the log's size in that history, if known. Must
   * not throw.
   */
  readonly onRefusal?: (target: WitnessTarget, size: number | undefined) => Promise<void>;
  readonly logger: Logger;
  /** Time-out of a request in milliseconds. Default 5,000. */
  readonly timeoutMs?: number;
  /** Milliseconds before a failed request is retried, doubled with each failure up to a minute. Default 1,000. */
  readonly retryDelayMs?: number;
}

export interface WitnessClient {
  readonly status: readonly WitnessStatus[];
  /** The newest head that the quorum cosigned, since this process started. */
  readonly cosignedHead: CurrentHead | undefined;
  /** Announces a new head. Returns at once. */
  publish(head: CurrentHead): void;
  /**
   * The first head of at least that size that the quorum cosigned, with the cosignatures in its note; undefined when it
   * takes too long.
   */
  awaitCosigned(size: number, timeoutMs: number): Promise<CurrentHead | undefined>;
  /** Resolves when each witness has answered once or failed, or when that takes too long. */
  awaitFirstResponses(timeoutMs: number): Promise<void>;
  /** Stores the latest cosigned checkpoint and sends no more requests. */
  close(): Promise<void>;
}

interface Round {
  readonly head: CurrentHead;
  readonly signatures: Map<string, readonly NoteSignature[]>;
  readonly startedAt: number;
}

interface TrackedWitness {
  readonly target: WitnessTarget;
  status: WitnessStatus;
  isBusy: boolean;
  failureCount: number;
  /** Resolves with the witness's first answer, or its first failure. */
  readonly firstResponse: PromiseWithResolvers<void>;
}

const maxRetryDelayMs = 60_000;
/** The minimum number of milliseconds between two stored checkpoints, which take some kilobytes each. */
const saveIntervalMs = 10_000;

export function createWitnessClient(options: WitnessClientOptions): WitnessClient {
  const { targets, quorum, logger, timeoutMs = 5000, retryDelayMs = 1000 } = options;
  const stopController = new AbortController();
  const saver = createCosignedSaver(options);
  const witnesses = targets.map((target): TrackedWitness => {
    const name = target.keys[0]?.name ?? target.url;
    const verifierKeys = target.keys.map(({ text }) => text);
    const status = {
      name,
      url: target.url,
      verifierKeys,
      lastSize: 0,
      lastTime: undefined,
      healthy: true,
      problem: undefined,
      code: undefined,
    };
    return { target, status, isBusy: false, failureCount: 0, firstResponse: Promise.withResolvers() };
  });
  let newestHead: CurrentHead | undefined;
  let round: Round | undefined;
  let newestCosignedHead: CurrentHead | undefined;
  const waiters = new Set<{ readonly size: number; resolveWith(head: CurrentHead | undefined): void }>();

  /** Advances to the newest head when the round is over, and sends it to every idle witness. */
  function advance(): void {
    if (stopController.signal.aborted || newestHead === undefined) return;
    const hasNewHead = round === undefined || newestHead.size > round.head.size;
    if (hasNewHead && isRoundOver(round))
      round = { head: newestHead, signatures: new Map(), startedAt: performance.now() };
    for (const witness of witnesses) {
      if (round !== undefined && !witness.isBusy && !round.signatures.has(witness.target.url))
        void requestFrom(witness, round);
    }
  }

  function hasQuorum({ signatures }: Round): boolean {
    if (options.group === undefined) return signatures.size >= quorum;
    return satisfies([...signatures.values()].flat(), options.group);
  }

  function isRoundOver(currentRound: Round | undefined): boolean {
    if (currentRound === undefined || hasQuorum(currentRound)) return true;
    return witnesses.every(({ isBusy }) => !isBusy) || performance.now() - currentRound.startedAt > timeoutMs;
  }

  async function requestFrom(witness: TrackedWitness, currentRound: Round): Promise<void> {
    witness.isBusy = true;
    try {
      const { signatures, time } = await requestCosignature(
        witness.target,
        currentRound.head,
        witness.status.lastSize,
        {
          consistencyPath: options.consistencyPath,
          keyChanges: options.keyChanges,
          signal: AbortSignal.any([stopController.signal, AbortSignal.timeout(timeoutMs)]),
        },
      );
      witness.failureCount = 0;
      witness.status = {
        ...witness.status,
        lastSize: currentRound.head.size,
        lastTime: time,
        healthy: true,
        problem: undefined,
        code: undefined,
      };
      witness.firstResponse.resolve();
      currentRound.signatures.set(witness.target.url, signatures);
      if (hasQuorum(currentRound)) finishRound(currentRound);
    } catch (error) {
      if (stopController.signal.aborted) return;
      recordFailure(witness, error);
      if (isAttestryError(error) && error.code === "VERIFY_CONSISTENCY")
        await options.onRefusal?.(witness.target, error.data["witnessSize"] as number | undefined);
      witness.firstResponse.resolve();
      await pause(Math.max(backOff(witness.failureCount, retryDelayMs, maxRetryDelayMs), retryAfterMsOf(error)), {
        signal: stopController.signal,
        ref: false,
      });
    } finally {
      witness.isBusy = false;
      advance();
    }
  }

  function recordFailure(witness: TrackedWitness, error: unknown): void {
    witness.failureCount += 1;
    const problem = error instanceof Error ? error.message : String(error);
    const code = isAttestryError(error) ? error.code : "FATAL_INTERNAL";
    // A restored or forked log is a serious error, whereas an unreachable witness is common.
    const level = code === "VERIFY_CONSISTENCY" ? "error" : "warn";
    if (witness.status.problem !== problem)
      logger[level]({ witness: witness.status.name, code, problem }, "witness did not cosign");
    witness.status = { ...witness.status, healthy: false, problem, code };
  }

  function finishRound({ head, signatures }: Round): void {
    const note = parseNote(head.note);
    const allSignatures = [...note.signatures, ...[...signatures.values()].flat()];
    const cosignedNote = encodeUtf8(encodeNote({ text: note.text, signatures: allSignatures }));
    const cosignedHead = { ...head, note: cosignedNote };
    if (newestCosignedHead === undefined || head.size >= newestCosignedHead.size) newestCosignedHead = cosignedHead;
    saver.save(cosignedHead);
    for (const waiter of waiters) if (head.size >= waiter.size) waiter.resolveWith(cosignedHead);
  }

  return {
    get status(): readonly WitnessStatus[] {
      return witnesses.map(({ status }) => status);
    },

    get cosignedHead(): CurrentHead | undefined {
      return newestCosignedHead;
    },

    publish(head: CurrentHead): void {
      newestHead = head;
      advance();
    },

    awaitCosigned(size: number, timeoutMs: number): Promise<CurrentHead | undefined> {
      if (newestCosignedHead !== undefined && newestCosignedHead.size >= size)
        return Promise.resolve(newestCosignedHead);
      return new Promise((resolve) => {
        const waiter = {
          size,
          resolveWith(head: CurrentHead | undefined): void {
            clearTimeout(timer);
            waiters.delete(waiter);
            resolve(head);
          },
        };
        const timer = setTimeout(() => waiter.resolveWith(undefined), timeoutMs);
        waiters.add(waiter);
      });
    },

    async awaitFirstResponses(timeoutMs: number): Promise<void> {
      const deadline = pause(timeoutMs, { signal: stopController.signal, ref: false });
      await Promise.race([deadline, Promise.all(witnesses.map(({ firstResponse }) => firstResponse.promise))]);
    },

    async close(): Promise<void> {
      stopController.abort();
      for (const waiter of waiters) waiter.resolveWith(undefined);
      await saver.close();
    },
  };
}

/** Stores cosigned checkpoints, at most one per `saveIntervalMs`. The latest one is always stored eventually. */
function createCosignedSaver({ save, logger }: WitnessClientOptions): {
  save(head: CurrentHead): void;
  close(): Promise<void>;
} {
  let unsavedHead: CurrentHead | undefined;
  let nextSaveAt = 0;
  async function write(): Promise<void> {
    if (unsavedHead === undefined) return;
    const { size, note } = unsavedHead;
    unsavedHead = undefined;
    nextSaveAt = performance.now() + saveIntervalMs;
    await save(size, note).catch((err) => logger.error({ err, size }, "a cosigned checkpoint could not be stored"));
  }
  const saveJob = runEvery("storing cosigned checkpoints", Number.POSITIVE_INFINITY, write, { logger });
  return {
    save(head) {
      unsavedHead = head;
      if (performance.now() >= nextSaveAt) void saveJob.run();
      else saveJob.wake(nextSaveAt - performance.now());
    },
    close: () => saveJob.run().then(saveJob.stop),
  };
}
