/** Reads an export page by page. It takes the place of an earlier one only once it matches its signed summary. */

import { existsSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { fileError } from "../file-errors.ts";
import type { Progress } from "../terminal/progress.ts";
import { createRefusalError } from "../trust/served-proof.ts";
import { type ExportFolder, type InventoryEntry, openExportFolder, parseInventoryEntry } from "./export-folder.ts";
import type { ExportPage, ExportSource } from "./export-source.ts";
import { type ExportStatus, renderReadme } from "./render-readme.ts";

export interface ExportResult extends ExportStatus {
  readonly removedCount: number;
  readonly isResumed: boolean;
}

const summarySchema = v.object({
  finishedAt: v.string(),
  startedAt: v.string(),
  records: v.number(),
  versions: v.number(),
  files: v.number(),
  cases: v.number(),
  problems: v.number(),
  inventory: v.string(),
});

const maxListedProblems = 50;
const downloadConcurrency = 4;

/** @throws the notary's errors, USAGE_FILE, UNAVAILABLE_STORAGE; the same call then continues the export */
export async function writeExport(root: string, source: ExportSource, progress: Progress): Promise<ExportResult> {
  try {
    using folder = openExportFolder(root, source.origin);
    return await writePages(root, folder, source, progress);
  } catch (cause) {
    const error = fileError(cause, root, "written");
    if (!error.facts.retry) throw error;
    const message = `${error.message} The export is not complete. Run the same command again to continue it.`;
    throw new AttestryError(error.code, message, { data: error.data, cause });
  }
}

async function writePages(
  root: string,
  folder: ExportFolder,
  source: ExportSource,
  progress: Progress,
): Promise<ExportResult> {
  const cursor = await folder.findResumePoint();
  const resumedPage =
    cursor === undefined
      ? undefined
      : await source.readPage(cursor, true).catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined));
  let page = resumedPage ?? (await source.readPage(undefined, false));
  const trustFile = await source.readTrustFile();
  if (resumedPage === undefined) folder.restart();
  const markUnfinished = (): void => folder.setTopFile("README.html", renderReadme(source.origin, undefined));
  if (!existsSync(join(root, "export.json"))) markUnfinished();

  const failures: string[] = [];
  let failureCount = 0;
  for (;;) {
    for (const failure of await writeParts(folder, source, page, progress))
      if (failureCount++ < maxListedProblems) failures.push(failure);
    if (page.summary !== undefined) break;
    folder.commit(
      page.parts.map(({ line }) => line),
      page.next,
    );
    page = await source.readPage(page.next, false);
  }
  const summary = tryParseJson(page.summary.text, summarySchema);
  if (summary === undefined) throw new AttestryError("MALFORMED_REQUEST", "The server's summary cannot be read.");
  const proof = await source.readProof(page.summary, trustFile);
  folder.commit(
    page.parts.map(({ line }) => line),
    undefined,
  );
  if (folder.getInventoryHash() !== summary.inventory)
    throw createRefusalError("The files that it sent are not those that its signed summary lists.");
  markUnfinished();
  for (const name of ["export.json", "export.json.proof"]) folder.setTopFile(name, undefined);
  const { removedCount, keptCount } = folder.publish();
  folder.setTopFile("trust.json", trustFile);
  const problems = [...(await readProblems(root)), ...failures];
  const status = { summary, problems, keptCount, problemCount: summary.problems + failureCount };
  folder.setTopFile("export.json.proof", proof);
  folder.setTopFile("export.json", page.summary.text);
  folder.setTopFile("README.html", renderReadme(source.origin, status));
  return { ...status, removedCount, isResumed: resumedPage !== undefined };
}

/** Returns a sentence for each stored file that could not be read. */
async function writeParts(
  folder: ExportFolder,
  source: ExportSource,
  { parts }: ExportPage,
  progress: Progress,
): Promise<string[]> {
  const downloads: (readonly [InventoryEntry, id: string])[] = [];
  for (const { line, content = "", object } of parts) {
    const entry = parseInventoryEntry(line);
    if (object !== undefined && !entry.path.startsWith("tables/")) downloads.push([entry, object]);
    else {
      folder.write(entry, Buffer.from(content, "base64"));
      progress.addBytes(entry.size);
      if (!entry.path.startsWith("tables/")) progress.addFiles(1);
    }
  }
  const failures: string[] = [];
  // All downloads end before an error is passed on, since the folder is closed then.
  await mapConcurrently(downloads, downloadConcurrency, async ([entry, id]) => {
    const save = (content: AsyncIterable<Uint8Array>): Promise<void> =>
      folder.receive(entry, content, progress.addBytes);
    const reason = (await folder.keepIfPresent(entry)) ? undefined : await source.download(id, save);
    if (reason !== undefined) failures.push(`The stored file ${entry.path} could not be read. ${reason}`);
    progress.addFiles(1);
  });
  return failures;
}

/** The messages of the first problems that the notary has reported. Each is the last cell of its row. */
async function readProblems(root: string): Promise<string[]> {
  const messages: string[] = [];
  await using table = await open(join(root, "tables", "problems.csv"));
  for await (const line of table.readLines()) {
    const cell = line.replace(/^(?:(?:"(?:[^"]|"")*"|[^,"]*),){3}/, "");
    if (messages.push(cell.replace(/^"(.*)"$/, "$1").replaceAll('""', '"')) > maxListedProblems) break;
  }
  return messages.slice(1);
}
