/**
 * A repair saves what it replaces in `evidence/` of the data folder: rows as JSON lines, and whole files beside them.
 */
import { open } from "node:fs/promises";
import { join, relative } from "node:path";
import { encodeHex } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { makeFolder, renameFileSync, syncFolder } from "@attestry/files";
import type { SaveEvidence } from "@attestry/platform/internal/db";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import type { AuditReport } from "../audit/audit-report.ts";

export interface RepairEvidence {
  /** The file of saved rows; undefined until a row is saved. */
  readonly path: string | undefined;
  /** The row is on the disk when it resolves. Concurrent calls share one sync. */
  readonly saveRow: SaveEvidence;
  /** Moves a file of the data folder into `evidence/`. */
  saveFile(path: string): Promise<void>;
  /** Writes the report of the audit before the repair, and returns its file. */
  saveReport(report: AuditReport): Promise<string>;
}

export function createRepairEvidence(data: string): RepairEvidence {
  const folder = join(data, "evidence");
  const stem = join(folder, `repair-${new Date().toISOString().replace(/[-:]/g, "")}`);
  const path = `${stem}.jsonl`;
  const lock = createLock();
  const lines: string[] = [];
  let pendingWrite: Promise<void> | undefined;
  let fileExists = false;

  async function write(): Promise<void> {
    const text = lines.splice(0).join("");
    makeFolder(folder, 0o700);
    await using file = await open(path, "a", 0o600);
    await file.appendFile(text);
    await file.sync();
    if (!fileExists) await syncFolder(folder);
    fileExists = true;
  }

  async function saveRow(table: string, row: object): Promise<void> {
    const columns = Object.entries(row).map(([name, value]) => [
      name,
      value instanceof Uint8Array ? { hex: encodeHex(value) } : value,
    ]);
    if (lines.push(`${JSON.stringify({ table, row: Object.fromEntries(columns) })}\n`) === 1)
      pendingWrite = lock.run(write);
    await pendingWrite;
  }

  return {
    get path() {
      return fileExists ? path : undefined;
    },
    saveRow,
    async saveReport(report) {
      const reportPath = `${stem}-findings.json`;
      makeFolder(folder, 0o700);
      await replacePrivateFile(reportPath, JSON.stringify(report, undefined, 2));
      return reportPath;
    },
    async saveFile(file) {
      const name = relative(data, file);
      const target = `${stem}-${name.replace(/[\\/]/g, "-")}`;
      await saveRow("files", { file: name, keptAs: relative(data, target) });
      renameFileSync(file, target);
      await syncFolder(folder);
    },
  };
}
