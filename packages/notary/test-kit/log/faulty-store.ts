/** A store that fails on command, either before it calls the wrapped store or after that call has succeeded. */
import { AttestryError } from "@attestry/core";
import type { LogStore } from "../../src/log/store/log-store.ts";

export type Step = "readHead" | "append" | "findSeen" | "readEntries" | "readTile";

export interface Fault {
  readonly step: Step;
  /** "before": failed and not done; "after": failed but done. */
  readonly when: "before" | "after";
  /** A storage error, or an unexpected one. */
  readonly error?: Error;
}

export interface FaultyStore extends LogStore {
  /** Makes the next call of that step fail in that way; several faults of one step are queued. */
  failNext(fault: Fault): void;
  /** The faults that have not been triggered yet. */
  readonly waiting: readonly Fault[];
  readonly calls: Readonly<Record<Step, number>>;
}

export function createFaultyStore(store: LogStore): FaultyStore {
  const waiting: Fault[] = [];
  const calls = { readHead: 0, append: 0, findSeen: 0, readEntries: 0, readTile: 0 };

  async function through<T>(step: Step, act: () => Promise<T>): Promise<T> {
    calls[step] += 1;
    const at = waiting.findIndex((fault) => fault.step === step);
    const [fault] = at === -1 ? [] : waiting.splice(at, 1);
    const error = fault?.error ?? new AttestryError("UNAVAILABLE_STORAGE", "injected");
    if (fault?.when === "before") throw error;
    const result = await act();
    if (fault?.when === "after") throw error;
    return result;
  }

  return {
    ...store,
    readHead: () => through("readHead", () => store.readHead()),
    append: (batch) => through("append", () => store.append(batch)),
    findDuplicates: (statements) => through("findSeen", () => store.findDuplicates(statements)),
    readEntries: (from, to) => through("readEntries", () => store.readEntries(from, to)),
    readTile: (level, index) => through("readTile", () => store.readTile(level, index)),
    failNext: (fault) => void waiting.push(fault),
    waiting,
    calls,
  };
}
