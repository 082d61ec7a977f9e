/** Audits the look-up rows, run by run: the rows of a run must be exactly those that its entries' keys require. */
import { encodeHex } from "@attestry/core";
import { entriesPerRun, type LogRows, splitKeys } from "../store/log-store.ts";
import type { AuditContext } from "./audit-context.ts";
import type { AuditFinding } from "./finding.ts";
import { createCursor } from "./scan-store.ts";

export interface LookUpChecker {
  /**
   * Adds an entry with the look-up keys that it needs. `keys` is undefined if the entry itself was found to be wrong.
   */
  add(index: number, keys: Uint8Array | undefined): void;
  /** Checks the run that ends before this index, if one does. */
  checkRunBefore(index: number): Promise<void>;
  /** Checks the last run and reports rows beyond it. */
  finish(size: number): Promise<void>;
}

export function createLookUpChecker(context: AuditContext): LookUpChecker {
  const cursor = createCursor(context, "lookUps");
  let expectedRowKeys = new Set<string>();
  let wrongEntries = new Set<number>();

  async function checkRun(run: number, size: number): Promise<void> {
    for await (const row of cursor.takeWhile((row) => row.run <= run)) {
      const isExpected = row.run === run && (expectedRowKeys.delete(rowKey(row)) || wrongEntries.has(row.index));
      if (!isExpected && (row.index < size || !(await context.hasGrownTo(row.index + 1)))) report(row, "extra");
    }
    for (const key of cursor.isComplete ? expectedRowKeys : []) report({ run, ...parseRowKey(key) }, "missing");
    expectedRowKeys = new Set();
    wrongEntries = new Set();
  }

  function report({ run, key, index }: RowLocation, problem: AuditFinding["problem"]): void {
    const at = { run, key: typeof key === "string" ? key : encodeHex(key), index };
    const message = `The look-up row of entry ${index} under ${at.key} is ${problem}.`;
    const code = problem === "missing" ? "index-missing" : "index-wrong";
    context.findings.push({ code, params: { entry: index }, record: "lookUp", problem, at, message });
  }

  return {
    add(index: number, keys: Uint8Array | undefined): void {
      if (keys === undefined) wrongEntries.add(index);
      else for (const key of splitKeys(keys)) expectedRowKeys.add(rowKey({ key, index }));
    },
    async checkRunBefore(index: number): Promise<void> {
      if (index % entriesPerRun === 0) await checkRun(index / entriesPerRun - 1, index);
    },
    async finish(size: number): Promise<void> {
      await checkRun(Math.floor(size / entriesPerRun), size);
      for await (const row of cursor.takeWhile(() => true)) {
        // This row's entry was added during the audit.
        if (row.index >= size && (await context.hasGrownTo(row.index + 1))) return;
        report(row, "extra");
      }
    },
  };
}

interface RowLocation {
  readonly run: number;
  readonly key: Uint8Array | string;
  readonly index: number;
}

function rowKey({ key, index }: Pick<LogRows["lookUps"], "key" | "index">): string {
  return `${encodeHex(key)}/${index}`;
}

function parseRowKey(text: string): { key: string; index: number } {
  const [key = "", index] = text.split("/");
  return { key, index: Number(index) };
}
