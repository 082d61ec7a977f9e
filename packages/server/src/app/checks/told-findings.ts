/** Keeps what the people on duty were told: in the folder, and for the other notaries of a database. */
import { v } from "@attestry/core/internal/schema";
import type { Logger } from "pino";
import type { SealedNotes } from "../../notary/peers/sealed-notes.ts";
import { createJsonSaver, readSavedJson } from "../../platform/system/saved-file.ts";
import { withTimeout } from "../../platform/system/with-timeout.ts";
import { type ToldFinding, toldFindingSchema } from "./plan-notices.ts";

/** Neither method rejects: a full disk or a failing database is just what must be told. */
export interface ToldFindings {
  read(): Promise<readonly ToldFinding[]>;
  write(findings: readonly ToldFinding[]): Promise<void>;
}

interface Saved {
  /** Milliseconds of Unix time; it grows with each change. */
  readonly version: number;
  readonly findings: readonly ToldFinding[];
}

const schema = v.object({ version: v.number(), findings: v.array(toldFindingSchema) });
const noteName = "told findings";
const databaseTimeoutMs = 5000;

export function loadToldFindings(
  path: string,
  notes: Pick<SealedNotes, "read" | "write"> | undefined,
  logger: Pick<Logger, "error" | "warn">,
): ToldFindings {
  let saved: Saved = readSavedJson<Saved>(path, schema) ?? { version: 0, findings: [] };
  const save = createJsonSaver(path, () => saved, logger);
  const askDatabase = <T>(request: Promise<T> | undefined): Promise<T | undefined> | undefined =>
    request &&
    withTimeout(databaseTimeoutMs, request).catch((err: unknown) => {
      logger.warn({ err }, "the other notaries may repeat a notice");
      return undefined;
    });
  return {
    async read() {
      const shared = await askDatabase(notes?.read<Saved>(noteName));
      if (shared !== undefined && shared.version > saved.version) saved = shared;
      return saved.findings;
    },
    async write(findings) {
      if (JSON.stringify(findings) === JSON.stringify(saved.findings)) return;
      saved = { version: Math.max(Date.now(), saved.version + 1), findings };
      await Promise.all([save(), askDatabase(notes?.write(noteName, saved))]);
    },
  };
}
