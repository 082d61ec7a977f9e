/**
 * Groups statements that arrive in separate requests. Those that arrive in one iteration of the event loop are
 * registered together, since a registration costs the main thread about the same for one statement as for many.
 */
import { isAttestryError } from "@attestry/core";
import type { Declaration, StatementSource } from "../log/admission.ts";
import type { Notary } from "./notary.ts";

export interface StatementReceipt {
  readonly index: number;
  /** False if the log had the statement already. */
  readonly isNew: boolean;
  /** The receipt, including the checkpoint and the log's keys. */
  readonly receipt: Uint8Array;
}

interface PendingRegistration {
  readonly statement: Uint8Array;
  readonly declaration: Declaration;
  resolve(result: StatementReceipt): void;
  reject(error: unknown): void;
}

/**
 * The most statements in a group. A group's receipts share a buffer, which stays in memory until the slowest client has
 * read its answer.
 */
const maxGroupSize = 64;

/**
 * The returned function rejects if the statement is refused, and with the errors of `Notary.register`. The statements of
 * one request stay in one group, if they are passed in one turn.
 */
export function createGroupedRegistration(
  notary: Pick<Notary, "register" | "wholeReceipts">,
  source: StatementSource = {},
): (statement: Uint8Array, declaration?: Declaration) => Promise<StatementReceipt> {
  const queue: PendingRegistration[] = [];

  async function registerGroup(group: readonly PendingRegistration[]): Promise<void> {
    const statements = group.map(({ statement }) => statement);
    const declarations = group.map(({ declaration }) => declaration);
    const { outcomes, head } = await notary.register(statements, {
      ...source,
      declarations,
      requestCount: group.length,
    });
    const accepted: (Omit<StatementReceipt, "receipt"> & Pick<PendingRegistration, "resolve">)[] = [];
    for (const [position, outcome] of outcomes.entries()) {
      const { resolve, reject } = group[position] as PendingRegistration;
      if ("error" in outcome) reject(outcome.error);
      else accepted.push({ index: outcome.index, isNew: outcome.isNew, resolve });
    }
    if (accepted.length === 0) return;
    const indexes = accepted.map(({ index }) => index);
    const receipts = await notary.wholeReceipts(indexes, head);
    for (const [position, { index, isNew, resolve }] of accepted.entries())
      resolve({ index, isNew, receipt: receipts[position] as Uint8Array });
  }

  function startGroup(group: readonly PendingRegistration[]): void {
    registerGroup(group).catch((error: unknown) => {
      // Damaged storage may concern only one of the statements, so each is retried alone and the others still succeed.
      const mayConcernOne = group.length > 1 && isAttestryError(error) && error.code === "FATAL_CORRUPT";
      for (const request of group) {
        if (mayConcernOne) startGroup([request]);
        else request.reject(error);
      }
    });
  }

  function flushQueue(): void {
    while (queue.length > 0) {
      const lastRequest = queue[maxGroupSize - 1]?.declaration.request;
      let length = maxGroupSize;
      while (lastRequest !== undefined && queue[length]?.declaration.request === lastRequest) length++;
      startGroup(queue.splice(0, length));
    }
  }

  return (statement, declaration = {}) =>
    new Promise((resolve, reject) => {
      if (queue.push({ statement, declaration, resolve, reject }) === 1) setImmediate(flushQueue);
    });
}
