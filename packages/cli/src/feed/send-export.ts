/** Sends an export in two requests: the first asks which files the notary needs (docs/format/feed.md). */
import { AttestryError, type ErrorCode, encodeUtf8 } from "@attestry/core";
import type { FeedNight, FeedSettings, HttpOptions } from "@attestry/core/client";
import { createSend, getJson, readJson } from "@attestry/core/internal/requests";
import { pause } from "@attestry/core/retry";
import { findTableFiles, parseFeedMapping } from "@attestry/intake/feed";
import { type ExportSource, openExportFolder, type SourceFile } from "@attestry/server/internal/export-folder";
import { withFileErrors } from "../file-errors.ts";

/** An export counts as complete when it has not changed for this long, since the job that wrote it runs the command. */
const quietMs = 2000;
/** An office's whole past may take that long. The notary sends a byte every few seconds, so a lost connection is noticed. */
const timeoutMs = 48 * 3_600_000;

interface Answer {
  readonly night?: FeedNight;
  readonly neededFiles?: readonly string[];
  readonly error?: { readonly code: ErrorCode; readonly message: string };
}

async function describeFiles(source: ExportSource, folder: string): Promise<SourceFile[]> {
  const paths = withFileErrors(folder, "read", () => [...source.listFiles()]);
  return (await Array.fromAsync(paths, source.describe)).filter((file) => file !== undefined);
}

/** @throws USAGE_FILE if the export is still being written */
async function describeQuietFiles(source: ExportSource, folder: string): Promise<SourceFile[]> {
  const findLastChange = (files: readonly SourceFile[]): number =>
    files.reduce((last, file) => Math.max(last, file.changedAtMs), 0);
  const startedAtMs = Date.now();
  const files = await describeFiles(source, folder);
  if (findLastChange(files) < startedAtMs - quietMs) return files;
  await pause(quietMs);
  const laterFiles = await describeFiles(source, folder);
  if (laterFiles.length === files.length && findLastChange(laterFiles) === findLastChange(files)) return files;
  throw new AttestryError(
    "USAGE_FILE",
    `${folder} is still being written, so nothing was sent. Send it when it is complete.`,
  );
}

async function* encodeExport(
  source: ExportSource,
  files: readonly SourceFile[],
  withContent: ReadonlySet<string>,
): AsyncGenerator<Uint8Array> {
  for (const { path, size, sha256, modifiedAtMs } of files) {
    const hasContent = withContent.has(path);
    yield encodeUtf8(`${JSON.stringify({ path, size, sha256, modifiedAtMs, hasContent })}\n`);
    if (hasContent) yield* source.read(path);
  }
  yield encodeUtf8(`${JSON.stringify({ isEnd: true })}\n`);
}

/** @param folder a path without links @throws USAGE_FILE, POLICY_FORBIDDEN, UNAVAILABLE_* */
export async function sendExport(options: HttpOptions, feed: string, folder: string): Promise<FeedNight> {
  const feedPath = `/v1/feeds/${encodeURIComponent(feed)}`;
  const { mapping } = await getJson<FeedSettings>(createSend(options), `${feedPath}/settings`, ["mapping"]);
  const source = openExportFolder(folder);
  const files = await describeQuietFiles(source, folder);
  const tables = findTableFiles(
    parseFeedMapping(mapping),
    files.map(({ path }) => path),
  ).flat();

  async function post(plan: boolean, paths: readonly string[], member: keyof Answer): Promise<Required<Answer>> {
    const body = encodeExport(source, files, new Set(paths));
    const send = createSend({
      ...options,
      timeout: timeoutMs,
      fetch: (url, init) => fetch(url, { ...init, body, duplex: "half" } as unknown as RequestInit),
    });
    const query = new URLSearchParams({ name: source.name.slice(0, 128), plan: String(plan) });
    const contentType = "application/vnd.attestry.feed-export";
    const bytes = await send({
      path: `${feedPath}/exports?${query}`,
      method: "POST",
      contentType,
      maxResponseBytes: 2 ** 29,
    });
    const { error } = readJson<Answer>(bytes, []);
    if (error !== undefined) throw new AttestryError(error.code, error.message);
    return readJson(bytes, [member]);
  }

  const { neededFiles } = await post(true, tables, "neededFiles");
  return (await post(false, [...tables, ...neededFiles], "night")).night;
}
