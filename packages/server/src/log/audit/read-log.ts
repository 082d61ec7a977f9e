/** Reads the log for the audits of data stored beside it. */
import { handOverKind, isAttestryError, parseStatement, type Statement, thumbprintUri } from "@attestry/core";
import { erasureContentType, rulesContentType, stepContentType } from "@attestry/core/register";
import { issuerKey, subjectKey } from "../look-up-keys.ts";
import type { LogStore } from "../store/log-store.ts";

/** A log that was already audited. */
export interface AuditedLog {
  /** The log's current size. */
  size(): Promise<number>;
  /** An entry's statement; undefined beyond the log's end, and when it cannot be read. */
  entry(index: number): Promise<Statement | undefined>;
  /** The given issuers' statements about registers (steps, rule files and erasures), in order. */
  registered(issuers: readonly string[]): AsyncIterable<LoggedStatement>;
  /**
   * Maps each of the given issuers whose key was replaced by another of them to the index of the entry that replaced
   * it. Its later signatures do not count.
   */
  replaced(issuers: readonly string[]): Promise<ReadonlyMap<string, number>>;
}

export interface LoggedStatement {
  readonly index: number;
  readonly statement: Statement;
}

const registerTypes: readonly (string | undefined)[] = [stepContentType, rulesContentType, erasureContentType];

/** Entries whose look-up rows are read at once. */
const pageWidth = 50_000;

/** Reads the log of a store. Each call sees the log at its current size. */
export function auditedLog(store: LogStore): AuditedLog {
  async function entry(index: number): Promise<Statement | undefined> {
    const size = (await store.readHead())?.size ?? 0;
    if (index < 0 || index >= size) return undefined;
    try {
      const [bytes] = await store.readEntries(index, index + 1);
      return bytes && parseStatement(bytes);
    } catch (error) {
      if (isAttestryError(error) && !error.facts.retry) return undefined; // reported by the log's own audit
      throw error;
    }
  }

  /** The given issuers' statements among the entries that have these look-up keys. */
  async function* statements(keys: readonly Uint8Array[], issuers: readonly string[]): AsyncGenerator<LoggedStatement> {
    const size = (await store.readHead())?.size ?? 0;
    for (let from = 0; from < size; from += pageWidth) {
      const range = { from, to: Math.min(size, from + pageWidth), limit: pageWidth, order: "ascending" } as const;
      const pages = await Promise.all(keys.map((key) => store.lookUp(key, range)));
      for (const index of [...new Set(pages.flat())].sort((a, b) => a - b)) {
        const statement = await entry(index);
        if (statement !== undefined && issuers.includes(statement.issuer)) yield { index, statement };
      }
    }
  }

  return {
    size: async () => (await store.readHead())?.size ?? 0,
    entry,
    async replaced(issuers) {
      const ends = new Map<string, number>();
      for await (const { index, statement } of statements([subjectKey(handOverKind.subject)], issuers)) {
        const name = thumbprintUri(statement.digest);
        const isMeant = statement.contentType === handOverKind.contentType && name !== statement.issuer;
        if (isMeant && !ends.has(name)) ends.set(name, index);
      }
      return ends;
    },
    async *registered(issuers) {
      for await (const one of statements(issuers.map(issuerKey), issuers)) {
        if (registerTypes.includes(one.statement.contentType)) yield one;
      }
    },
  };
}
