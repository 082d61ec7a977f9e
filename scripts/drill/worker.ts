/** A client that works in rounds, retries calls that the notary marks as retryable, and records how long it waited. */

import { pause, retry } from "../../packages/core/src/async/retry.ts";
import { isAttestryError } from "../../packages/core/src/index.ts";
import { messageOf } from "./drill.ts";

/** Retries a call for up to two minutes. @throws the last error, or at once an error that a client would not retry */
export type Insist = <T>(call: () => Promise<T>) => Promise<T>;

export interface Work {
  readonly name: string;
  /** Milliseconds between two rounds. */
  readonly rest: number;
  round(insist: Insist): Promise<void>;
  /** Returns how many items were acknowledged, and those that the site no longer has. */
  check(insist: Insist): Promise<{ readonly count: number; readonly lost: readonly string[] }>;
}

/** Times are milliseconds of `performance.now()`. */
export interface Worker extends Pick<Work, "name"> {
  /** When each finished round had begun. */
  readonly rounds: readonly number[];
  /** The errors that ended a round. */
  readonly errors: readonly string[];
  /** When a call last failed, and why. */
  readonly failed: { readonly at: number; readonly reason: string };
  /** The end time of the latest call that had failed or was slow. */
  readonly troubledUntil: number;
  /** Lets the round finish, and checks every acknowledged item. */
  finish(): ReturnType<Work["check"]>;
  abort(): void;
}

/** Milliseconds. A call that takes longer counts as an interruption, even if it succeeds. */
const slow = 5000;

export function startWorker(work: Work): Worker {
  const [finishing, aborting] = [new AbortController(), new AbortController()];
  const state = { rounds: [] as number[], errors: [] as string[], failed: { at: 0, reason: "" }, troubledUntil: 0 };

  const insist: Insist = async (call) => {
    const began = performance.now();
    const waitAfter = (error: unknown): number | undefined => {
      state.failed = { at: performance.now(), reason: messageOf(error) };
      const isTemporary = isAttestryError(error) && /^(UNAVAILABLE_|CONFLICT_LOCKED)/.test(error.code);
      return isTemporary && performance.now() - began < 120_000 ? 500 : undefined;
    };
    const result = await retry(call, waitAfter, { signal: aborting.signal });
    if (state.failed.at > began || performance.now() - began > slow) state.troubledUntil = performance.now();
    return result;
  };

  const working = (async (): Promise<void> => {
    for (const { signal } = finishing; !signal.aborted; await pause(work.rest, { signal })) {
      const began = performance.now();
      await work.round(insist).then(
        () => state.rounds.push(began),
        (error: unknown) => state.errors.push(`${isAttestryError(error) ? error.code : "error"}: ${messageOf(error)}`),
      );
    }
  })();

  return Object.assign(state, {
    name: work.name,
    async finish() {
      finishing.abort();
      await working;
      return work.check(insist);
    },
    abort() {
      finishing.abort();
      aborting.abort();
    },
  });
}
