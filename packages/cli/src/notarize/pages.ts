/**
 * Lets the files of one run share a record number, as a document's pages do. The server accepts such files only within
 * one request, and a run may need many requests or be interrupted. So the run declares the later files as pages itself,
 * but only if every file that is in force under the number is one of its own.
 */
import { existsSync } from "node:fs";
import { type AttestryError, encodeHex } from "@attestry/core";
import type { EntrySummary } from "@attestry/core/client";
import { entrySourceOf, mayBeInForce } from "@attestry/core/internal/versions";
import { manifestContentType } from "@attestry/core/manifest";
import { asAttestryError } from "../file-errors.ts";
import type { FoundFile } from "../files/walk-files.ts";
import type { FileOutcome } from "./file-outcome.ts";
import { hashFiles } from "./hash-pool.ts";
import type { IssuerConnection } from "./issuer-connection.ts";
import type { NotarizeEvents, NotarizeFilesOptions } from "./notarize-files.ts";
import { readRecordNumber } from "./proof-status.ts";
import { retryWhileUnavailable } from "./register-statements.ts";
import { proofPathFor } from "./sign-file.ts";

/** `notarizeFiles` or `storeFiles`. */
export type RunFiles<Options> = (
  files: AsyncGenerator<FoundFile>,
  options: Options,
  events: NotarizeEvents,
) => Promise<AttestryError | undefined>;

/** The files of a run that have one record number. */
interface Pages {
  count: number;
  /** The hashes of the files that have a result, in hexadecimal. */
  readonly hashes: string[];
  /** The files that have no result yet, each with the server's refusal if it was sent. */
  readonly waiting: { readonly file: FoundFile; readonly refusal?: FileOutcome }[];
}

/** The new files of a number beyond this count wait, since the server would refuse them after they were read and signed. */
const maxFirstPages = 256;

/** Runs `run` over the files, and again over the pages that need declaring. Every file gets one result. */
export async function notarizePages<Options extends NotarizeFilesOptions>(
  run: RunFiles<Options>,
  files: AsyncGenerator<FoundFile>,
  options: Options,
  events: NotarizeEvents,
): Promise<AttestryError | undefined> {
  if (options.addPage || options.replaces !== undefined) return run(files, options, events);

  const pagesByNumber = new Map<string, Pages>();
  let stopError = await sendFirstPages(run, files, options, events, pagesByNumber);

  const connection = await options.connection;
  const ownPages: FoundFile[] = [];
  const unsentFiles: FoundFile[] = [];
  for (const [subject, pages] of pagesByNumber) {
    if (pages.waiting.length === 0) continue;
    const isOwn =
      stopError === undefined &&
      pages.count > 1 &&
      (await hasOnlyThese(connection, subject, listHashes(pages)).catch((error: unknown) => {
        stopError = asAttestryError(error);
      }));
    for (const { file, refusal } of pages.waiting)
      if (isOwn) ownPages.push(file);
      else if (refusal !== undefined && stopError === undefined) events.onOutcome(file, refusal);
      else unsentFiles.push(file);
  }

  for (const [group, addPage] of [[ownPages, true] as const, [unsentFiles, false] as const]) {
    if (stopError !== undefined) for (const file of group) events.onOutcome(file, { status: "left", error: stopError });
    else if (group.length > 0) stopError = await run(yieldEach(group), { ...options, addPage }, events);
  }
  return stopError;
}

/** Reports the results that are final, and fills `pagesByNumber`. */
function sendFirstPages<Options extends NotarizeFilesOptions>(
  run: RunFiles<Options>,
  files: AsyncGenerator<FoundFile>,
  options: Options,
  events: NotarizeEvents,
  pagesByNumber: Map<string, Pages>,
): Promise<AttestryError | undefined> {
  const pagesBySentFile = new WeakMap<FoundFile, Pages>();

  function findPages(file: FoundFile): Pages | undefined {
    const mayKeepNumber = options.force || options.revive;
    const subject = options.subject ?? (mayKeepNumber ? readRecordNumber(proofPathFor(file, options.out)) : undefined);
    if (subject === undefined) return undefined;
    return pagesByNumber.getOrInsertComputed(subject, () => ({ count: 0, hashes: [], waiting: [] }));
  }

  async function* listFirstPages(): AsyncGenerator<FoundFile> {
    for await (const file of files) {
      const pages = findPages(file);
      if (pages === undefined) yield file;
      else if (++pages.count > maxFirstPages && !existsSync(proofPathFor(file, options.out)))
        pages.waiting.push({ file });
      else {
        pagesBySentFile.set(file, pages);
        yield file;
      }
    }
  }

  return run(listFirstPages(), options, {
    ...events,
    onOutcome(file, outcome) {
      const pages = pagesBySentFile.get(file);
      if ("digest" in outcome) pages?.hashes.push(encodeHex(outcome.digest));
      const isTaken = outcome.status === "failed" && outcome.error.code === "POLICY_NUMBER_TAKEN";
      if (pages !== undefined && isTaken) pages.waiting.push({ file, refusal: outcome });
      else events.onOutcome(file, outcome);
    },
  });
}

async function* listHashes({ hashes, waiting }: Pages): AsyncGenerator<string> {
  yield* hashes;
  yield* hashEach(waiting.map(({ file }) => file));
}

/** The hashes of those files that can be read, in hexadecimal. */
export async function* hashEach(files: readonly FoundFile[]): AsyncGenerator<string> {
  for await (const outcomes of hashFiles(yieldEach(files), () => {}))
    for (const { digest } of outcomes) if (digest !== undefined) yield encodeHex(digest);
}

/**
 * Whether each of the issuer's files in force under the record number has one of the hashes, or is a sealed copy of such a
 * file. The hashes are read only as far as needed.
 */
export async function hasOnlyThese(
  connection: IssuerConnection,
  subject: string,
  hashes: AsyncIterable<string>,
): Promise<boolean> {
  const files = await listFilesInForce(connection, subject);
  const unmatched = new Set(files.map(({ hash, original }) => original ?? hash));

  for await (const hash of hashes) {
    unmatched.delete(hash);
    if (unmatched.size === 0) break;
  }
  return unmatched.size === 0;
}

/** The issuer's entries under the record number that may be in force, except manifests. */
export async function listFilesInForce(
  { notary, identity: { issuer } }: IssuerConnection,
  subject: string,
): Promise<EntrySummary[]> {
  const entries = await retryWhileUnavailable(() => entrySourceOf(notary).list({ subject, issuer }, Infinity));
  return entries.filter(
    (entry) => entry.subject === subject && mayBeInForce(entry) && entry.contentType !== manifestContentType,
  );
}

export async function* yieldEach(files: readonly FoundFile[]): AsyncGenerator<FoundFile> {
  yield* files;
}
