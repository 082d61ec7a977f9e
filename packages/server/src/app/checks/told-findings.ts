/** Keeps what the people on duty were told: in the folder, and for the other notaries of a database. */
import { v } from "@attestry/core/internal/schema";
import { loadStateStore, openNote, type SealedNotes } from "@attestry/notary/internal/peers";
import { withTimeout } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { type ToldFinding, toldFindingSchema } from "./plan-notices.ts";

/** Neither method rejects: a full disk or a failing database is just what must be told. */
export interface ToldFindings {
  read(): Promise<readonly ToldFinding[]>;
  write(findings: readonly ToldFinding[]): Promise<void>;
}

/** `version` is in milliseconds of Unix time, and grows with each change. */
const schema = v.object({ version: v.number(), findings: v.array(toldFindingSchema) });
const databaseTimeoutMs = 5000;

export function loadToldFindings(
  path: string,
  notes: SealedNotes | undefined,
  logger: Pick<Logger, "error" | "warn">,
): ToldFindings {
  const note = openNote<v.InferOutput<typeof schema>>(notes, "told findings");
  const store = loadStateStore({
    path,
    schema,
    note: {
      read: () => withTimeout(databaseTimeoutMs, note.read()),
      write: (saved) => withTimeout(databaseTimeoutMs, note.write(saved)),
    },
    merge: (own, shared) => (shared.version > own.version ? shared : own),
    logger,
  });
  const warn = (err: unknown): void => logger.warn({ err }, "the other notaries may repeat a notice");
  return {
    async read() {
      await store.read().catch(warn);
      return store.peek()?.findings ?? [];
    },
    async write(findings) {
      const last = store.peek() ?? { version: 0, findings: [] };
      if (JSON.stringify(findings) === JSON.stringify(last.findings)) return;
      const version = Math.max(Date.now(), last.version + 1);
      await store.write({ version, findings: [...findings] }).catch(warn);
    },
  };
}
