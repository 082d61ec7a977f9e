/** Fetches a release and checks it. An interrupted download is kept, and continued the next time. */

import { createHash } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { copyFile, readFile, rm, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { AttestryError } from "@attestry/core";
import { renameFile } from "@attestry/files";
import type { ProgramRelease } from "./releases.ts";

export interface DownloadOptions {
  /**
   * A mirror to download from: a folder or URL that has the release files under their original names. Default: the
   * makers' servers.
   */
  readonly from?: string | undefined;
  /** Called when a download begins, with the bytes to come if they are known. */
  progress?(file: string, bytes: number | undefined): { add(bytes: number): void; end(): void };
  /** Called for each file that was checked, with a sentence that names the checksum used. */
  tell?(sentence: string): void;
}

interface ExpectedChecksum {
  readonly algorithm: "sha256" | "md5";
  readonly digest: string;
  /** Where the digest comes from, worded to follow "The file matches". */
  readonly basis: string;
}

const isUrl = (source: string): boolean => /^https?:\/\//.test(source);

/** A mirror's address for messages: without any user name, password and query. */
const redactUrl = (source: string): string =>
  isUrl(source) ? `${URL.parse(source)?.origin}${URL.parse(source)?.pathname}` : source;

/**
 * Puts the checked file at `target`.
 * @param partialPath where the download is kept until it is complete
 * @throws UNAVAILABLE_SERVER, NOT_FOUND, VERIFY_DIGEST; the system's errors of the disk
 */
export async function download(
  release: ProgramRelease,
  partialPath: string,
  target: string,
  options: DownloadOptions,
): Promise<void> {
  const file = basename(release.url);
  const { from } = options;
  let source = release.url;
  if (from !== undefined) source = isUrl(from) ? `${from.replace(/\/+$/, "")}/${file}` : join(from, file);
  const expected = await findChecksum(release, source, from !== undefined);
  if (isUrl(source)) {
    await resumeDownload(source, partialPath, options);
    await renameFile(partialPath, target);
  } else await copyFile(source, target).catch(throwMissingFileError(source, `Put ${release.url} there.`));
  const hash = createHash(expected.algorithm);
  await pipeline(createReadStream(target), hash);
  const actualDigest = hash.digest("hex");
  if (actualDigest !== expected.digest) {
    await rm(target);
    const message = `${redactUrl(source)} does not match ${expected.basis}: ${actualDigest} instead of ${expected.digest}. It was not installed. Try again; if that fails too, do not use this source.`;
    throw new AttestryError("VERIFY_DIGEST", message);
  }
  options.tell?.(`${file} matches ${expected.basis}.`);
}

async function findChecksum(
  { checksum, checksumSource }: ProgramRelease,
  source: string,
  isMirror: boolean,
): Promise<ExpectedChecksum> {
  if (typeof checksum === "string") {
    const origin = checksumSource === undefined ? "" : ` (from ${checksumSource}, not from its maker)`;
    return { algorithm: "sha256", digest: checksum, basis: `the SHA-256 that Attestry has for it${origin}` };
  }
  if (isMirror) return readChecksum(`${source}.sha256`, "the SHA-256 beside it (Attestry has none of its own for it)");
  if ("suffix" in checksum)
    return readChecksum(
      source + checksum.suffix,
      "the SHA-256 that its maker publishes (Attestry has none of its own for it), which detects damage but not forgery",
    );
  const { headers } = await request(source, { method: "HEAD" });
  const digest = Buffer.from(headers.get(checksum.header) ?? "", "base64").toString("hex");
  if (digest.length === 32)
    return {
      algorithm: "md5",
      digest,
      basis: "the MD5 that its maker publishes, which detects damage but not forgery",
    };
  throw new AttestryError("UNAVAILABLE_SERVER", `${source} comes without its checksum. ${mirrorHint}`);
}

async function readChecksum(source: string, basis: string): Promise<ExpectedChecksum> {
  const hint = "It must have the file's SHA-256, as sha256sum prints it.";
  const text = isUrl(source)
    ? await (await request(source, {}, hint)).text().catch(throwDownloadError(source))
    : await readFile(source, "utf8").catch(throwMissingFileError(source, hint));
  const digest = /^[0-9a-f]{64}\b/i.exec(text.trim())?.[0].toLowerCase();
  if (digest !== undefined) return { algorithm: "sha256", digest, basis };
  throw new AttestryError("VERIFY_DIGEST", `${redactUrl(source)} has no checksum. ${hint}`);
}

async function resumeDownload(url: string, partialPath: string, { progress }: DownloadOptions): Promise<void> {
  const existingBytes = (await stat(partialPath).catch(() => undefined))?.size ?? 0; // harmless: cache
  const response = await request(url, existingBytes === 0 ? {} : { headers: { range: `bytes=${existingBytes}-` } });
  if (response.status === rangeNotSatisfiable) return response.body?.cancel();
  const progressBar = progress?.(basename(url), Number(response.headers.get("content-length")) || undefined);
  async function* chunks(): AsyncGenerator<Uint8Array> {
    const reader = response.body?.getReader();
    try {
      for (;;) {
        const chunk = await reader?.read().catch(throwDownloadError(url));
        if (chunk?.value === undefined) return;
        progressBar?.add(chunk.value.length);
        yield chunk.value;
      }
    } finally {
      // harmless: clean-up; needed after a disk error; otherwise the stream has already ended
      await reader?.cancel().catch(() => {});
    }
  }
  // A server that ignores the range sends the whole file.
  await pipeline(chunks, createWriteStream(partialPath, { flags: response.status === 206 ? "a" : "w" })).finally(() =>
    progressBar?.end(),
  );
}

/** The HTTP status for a range that begins at the file's end. */
const rangeNotSatisfiable = 416;

const mirrorHint =
  "Without internet, name a mirror or a folder with --from (docs/reference/commands.md#attestry-install).";

async function request(
  url: string,
  { method = "GET", headers = {} }: { readonly method?: string; readonly headers?: Readonly<Record<string, string>> },
  hint = mirrorHint,
): Promise<Response> {
  const init = { method, headers: { "accept-encoding": "identity", ...headers } };
  const response = await fetch(url, init).catch(throwDownloadError(url));
  if (response.ok || response.status === rangeNotSatisfiable) return response;
  await response.body?.cancel();
  throw new AttestryError("UNAVAILABLE_SERVER", `${redactUrl(url)} answers with status ${response.status}. ${hint}`);
}

const throwDownloadError =
  (url: string) =>
  (error: { readonly cause?: { readonly code?: string } }): never => {
    const reason = error.cause?.code ?? "no answer";
    const message = `${redactUrl(url)} cannot be downloaded (${reason}). Run this again: it continues where it stopped. ${mirrorHint}`;
    throw new AttestryError("UNAVAILABLE_SERVER", message);
  };

const throwMissingFileError =
  (path: string, hint: string) =>
  (cause: NodeJS.ErrnoException): never => {
    if (cause.code !== "ENOENT" && cause.code !== "ENOTDIR") throw cause;
    throw new AttestryError("NOT_FOUND", `There is no ${path}. ${hint}`, { cause });
  };
