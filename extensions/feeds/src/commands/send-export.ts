/** Sends an export in two requests: the first asks which files the notary needs (docs/format/feed.md). */

import { withFileErrors } from "@attestry/cli/internal/commands";
import { AttestryError, type ErrorCode, encodeUtf8 } from "@attestry/core";
import type { FeedNight, FeedProgress, FeedSettings, HttpOptions } from "@attestry/core/client";
import { createSend, getJson, readJson } from "@attestry/core/internal/requests";
import { pause } from "@attestry/core/retry";
import { findTableFiles, parseFeedMapping } from "@attestry/intake/feed";
import {
  type ExportSource,
  findExportsToSend,
  type SourceFile,
  type Unread,
} from "../server/sources/exports-to-send.ts";
import type { SentPlan, SentResult } from "../server/take-sent.ts";
import { splitOffProgress } from "./feed-progress.ts";

/** An export counts as complete when it has not changed for this long, since the job that wrote it runs the command. */
const quietMs = 2000;
/** An office's whole past may take that long. The notary sends a byte every few seconds, so a lost connection is noticed. */
const timeoutMs = 48 * 3_600_000;

type Answer = Partial<SentResult & SentPlan> & {
  readonly error?: { readonly code: ErrorCode; readonly message: string };
};

export interface SendResult extends Pick<SentResult, "openRefusals" | "unread"> {
  /** Oldest first. If nothing was new, the last one that was taken before. */
  readonly nights: readonly FeedNight[];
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

const encodeLine = (value: object): Uint8Array => encodeUtf8(`${JSON.stringify(value)}\n`);

async function* encodeExport(
  source: ExportSource,
  files: readonly SourceFile[],
  withContent: ReadonlySet<string>,
): AsyncGenerator<Uint8Array> {
  const unreadByPath = new Map(source.listUnread().map((item) => [item.path, item]));
  for (const { path, size, sha256, modifiedAtMs } of files) {
    const hasContent = withContent.has(path);
    yield encodeLine({
      path,
      size,
      sha256,
      modifiedAtMs,
      hasContent,
      archive: source.findArchive(path),
      unread: unreadByPath.get(path)?.code,
    });
    if (hasContent) yield* source.read(path);
  }
  // The last line has room for only a few.
  const paths = new Set(files.map(({ path }) => path));
  const others = [
    ...unreadByPath
      .values()
      .filter(({ path }) => !paths.has(path))
      .take(10),
  ];
  yield encodeLine({ isEnd: true, unread: others.map((item) => ({ ...item, path: item.path.slice(0, 100) })) });
}

/** @param folder a path without links @throws USAGE_FILE, POLICY_FORBIDDEN, UNAVAILABLE_* */
export async function sendExport(
  options: HttpOptions,
  feed: string,
  folder: string,
  onProgress: (progress: FeedProgress) => void = () => {},
): Promise<SendResult> {
  const feedPath = `/v1/feeds/${encodeURIComponent(feed)}`;
  const settings = await getJson<FeedSettings>(createSend(options), `${feedPath}/settings`, ["mapping"]);
  const mapping = parseFeedMapping(settings.mapping);
  const listTables = (paths: Iterable<string>): string[] => findTableFiles(mapping, paths).flat();

  async function post(source: ExportSource, files: readonly SourceFile[], neededFiles?: readonly string[]) {
    const tables = listTables(files.map(({ path }) => path));
    const body = encodeExport(source, files, new Set([...tables, ...(neededFiles ?? [])]));
    const send = createSend({
      ...options,
      checkVersion: false, // the request for the settings has done that
      timeout: timeoutMs,
      async fetch(url, init) {
        const headers = new Headers(init?.headers);
        headers.set("x-attestry-progress", "true");
        const request = { ...init, headers, body, duplex: "half" } as unknown as RequestInit;
        return splitOffProgress(await fetch(url, request), onProgress);
      },
    });
    const query = new URLSearchParams({ name: source.name.slice(0, 128), plan: String(neededFiles === undefined) });
    const contentType = "application/vnd.attestry.feed-export";
    const bytes = await send({
      path: `${feedPath}/exports?${query}`,
      method: "POST",
      contentType,
      maxResponseBytes: 2 ** 29,
    });
    const { error } = readJson<Answer>(bytes, []);
    if (error !== undefined) throw new AttestryError(error.code, error.message);
    return readJson<Answer & Required<Pick<Answer, "night" | "neededFiles">>>(bytes, [
      neededFiles ? "night" : "neededFiles",
    ]);
  }

  /** Asks with the tables alone, so that the images of an old archive are not read each night. */
  async function wasTaken(source: ExportSource): Promise<boolean> {
    const tables = await Array.fromAsync(listTables(source.listFiles()), source.describe);
    const { isTaken = false } = await post(
      source,
      tables.filter((file) => file !== undefined),
    );
    return isTaken;
  }

  const sources = withFileErrors(folder, "read", () =>
    findExportsToSend(folder, mapping, Date.now(), settings.repeatsFiles),
  );
  const nights = new Map<string, FeedNight>();
  let openRefusals = 0;
  let unread: readonly Unread[] = [];
  for (const source of sources) {
    if (source !== sources.at(-1) && (await wasTaken(source))) continue;
    const files = await describeQuietFiles(source, folder);
    const answer = await post(source, files, (await post(source, files)).neededFiles);
    for (const night of [...(answer.earlierNights ?? []), answer.night]) nights.set(night.id, night);
    unread = answer.unread ?? [];
    openRefusals = answer.openRefusals ?? 0;
  }
  return { nights: [...nights.values()], openRefusals, unread };
}
