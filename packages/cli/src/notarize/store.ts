/**
 * Notarizes files and stores them in the notary's vault. Each file is read once, and hashed while it is uploaded. Then
 * its statement is signed, the upload is committed, and the proof is written. The journal has each upload's id, so an
 * upload resumes after a lost connection or a restart of either side.
 */

import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { AttestryError, decodeBase64, encodeBase64, encodeHex, equalBytes, isAttestryError } from "@attestry/core";
import type { UploadState, VaultClient } from "@attestry/core/client";
import { retry } from "@attestry/core/retry";
import { asAttestryError, fileError } from "../errors.ts";
import { hashFile } from "../files/hash-file.ts";
import { mediaType } from "../files/media-type.ts";
import { openParts, type PartReader } from "../files/part-reader.ts";
import { readProof } from "../files/proof.ts";
import type { FoundFile } from "../files/walk.ts";
import { proofPathProblem } from "../files/writable.ts";
import {
  type Connection,
  type NotarizeEvents,
  type NotarizeOptions,
  type Outcome,
  refused,
  writeProof,
} from "./notarize.ts";
import { proofStatus } from "./proof-status.ts";
import { endsTheRun, explainRefusal, waitAfter } from "./registration.ts";
import { storeSegments } from "./store-segments.ts";
import { newProofPathFor, optionsFor, proofPathFor, signDigest, wantedOf } from "./thumbprint.ts";
import type { Journal, JournalEntry } from "./uploads.ts";

export interface VaultConnection extends Connection {
  readonly vault: VaultClient;
}

export interface StoreOptions extends Omit<NotarizeOptions, "connection"> {
  readonly connection: Promise<VaultConnection>;
  readonly server: string;
  readonly journal: Journal;
  readonly recordClass?: string;
  readonly purpose: string;
}

/**
 * How many files are uploaded at once. More than one helps with small files, which spend their time waiting for the
 * server's disk.
 */
const filesAtOnce = 3;
/**
 * Seconds before each retry. Their sum exceeds both a server's start-up time and the lifetime of a dead writer's lock.
 */
const patience = [0.25, 0.75, 2, 4, 8, 15, 15, 15, 15] as const;

/**
 * Notarizes and stores the files. Every file gets one result. Resolves with the error that stopped the run early, if
 * any.
 */
export async function storeFiles(
  files: AsyncGenerator<FoundFile>,
  options: StoreOptions,
  events: NotarizeEvents,
): Promise<AttestryError | undefined> {
  const connection = await options.connection;
  let stopped: AttestryError | undefined;
  const work = async (): Promise<void> => {
    // a generator answers calls in order, so several workers may share it
    for (let found = await files.next(); !found.done; found = await files.next()) {
      const outcome: Outcome =
        stopped === undefined
          ? await storeFile(found.value, optionsFor(found.value, options), connection, events.onBytes)
          : { status: "left", error: stopped };
      if (outcome.status === "failed" && isSameForAll(outcome.error)) stopped ??= outcome.error;
      const isLeft = outcome.status === "failed" && outcome.error === stopped;
      events.onOutcome(found.value, isLeft ? { ...outcome, status: "left" } : outcome);
    }
  };
  await Promise.all(Array.from({ length: filesAtOnce }, work));
  return stopped;
}

function isSameForAll(error: AttestryError): boolean {
  return endsTheRun(error) || error.code === "POLICY_UNAUTHORISED" || error.code === "POLICY_FORBIDDEN";
}

async function storeFile(
  file: FoundFile,
  options: StoreOptions,
  connection: VaultConnection,
  onBytes: (count: number) => void,
): Promise<Outcome> {
  let parts: PartReader | undefined;
  try {
    parts = await openParts(file.path, onBytes);
    const outcome = await store({ file, parts, options, connection });
    if (outcome.status === "notarized" || outcome.status === "already")
      await patiently(() => storeSegments(outcome.proofPath, connection, options));
    return outcome;
  } catch (error) {
    const named = isAttestryError(error) ? error : fileError(error, file.path, "read");
    return { status: "failed", error: explainRefusal(connection.identity, named) };
  } finally {
    await parts?.close();
  }
}

interface Storing {
  readonly file: FoundFile;
  readonly parts: PartReader;
  readonly options: StoreOptions;
  readonly connection: VaultConnection;
}

async function store(storing: Storing): Promise<Outcome> {
  const { file, options, connection } = storing;
  const { journal, out, force, relation } = options;
  const known = await knownUpload(storing);
  const proofPath = proofPathFor(file, out);
  let needsProof = true;
  if (force !== true && relation === undefined && existsSync(proofPath)) {
    const wanted = wantedOf(options, connection.identity);
    const { digest } = await hashFile(file.path); // hashed first, so that nothing is sent if the proof does not match
    const status = proofStatus(proofPath, digest, wanted);
    if (status === "changed" || status === "differs") return refused(status, file, proofPath, wanted);
    if (status === "proven" && encodeHex(digest) === known?.stored)
      return { status: "already", proofPath, digest, object: known.id };
    needsProof = status !== "proven" || readProof(proofPath).statement.issuer !== connection.identity.issuer;
  }
  const error = needsProof ? proofPathProblem(newProofPathFor(file, out)) : undefined;
  if (error !== undefined) return { status: "failed", error };
  const { entry, digest } = await upload(storing, known?.stored === undefined ? known : undefined);
  const { statement, isProven } = await statementFor(storing, entry, digest);
  journal.save({ ...entry, statement: encodeBase64(statement) });
  const { vault, notary } = connection;
  const object = await patiently(() => vault.commit(entry.id, statement, options.purpose)).catch((error: unknown) => {
    // Forget a refused statement, so that the next attempt makes a new one.
    if (isAttestryError(error) && !mayPass(error)) journal.save(entry);
    throw error;
  });
  const index = object.entryIndex;
  const { statement: _sent, ...sent } = entry;
  const stored = { ...sent, stored: encodeHex(digest) };
  if (isProven) {
    journal.save(stored);
    return { status: "notarized", proofPath, digest, index, object: entry.id };
  }
  const proof = await patiently(() => notary.proofFile(index));
  const outcome = writeProof(file, out, digest, { index, proof });
  if (outcome.status === "notarized") journal.save(stored);
  return outcome.status === "failed" ? outcome : { ...outcome, object: entry.id };
}

/** The journal's entry for this file. If the file changed since, the entry is removed and its upload cancelled. */
async function knownUpload({ file, parts, options, connection }: Storing): Promise<JournalEntry | undefined> {
  const known = options.journal.find(file.path);
  if (known === undefined || (known.size === parts.size && known.mtime === parts.mtime)) return known;
  options.journal.remove(file.path);
  // harmless: clean-up; otherwise the server removes it later
  if (known.stored === undefined) await connection.vault.cancelUpload(known.id).catch(() => {});
  return undefined;
}

interface Uploaded {
  readonly entry: JournalEntry;
  readonly digest: Uint8Array;
}

/** Uploads the whole file, and checks that the received content is what was read. */
async function upload(storing: Storing, known: JournalEntry | undefined): Promise<Uploaded> {
  const { file, parts, options, connection } = storing;
  const { vault } = connection;
  const begun = known === undefined ? undefined : await uploadState(vault, known);
  if (begun === "committed") return { entry: known as JournalEntry, digest: await parts.finish() };
  const entry = begun === undefined ? await begin(storing) : (known as JournalEntry);
  try {
    const { hash } = await send(vault, entry.id, parts, begun?.offset ?? 0, begun?.hash);
    const digest = await parts.finish();
    if (equalBytes(hash, digest)) return { entry, digest };
    const path = file.path;
    if (begun === undefined)
      throw new AttestryError("VERIFY_DIGEST", "The notary received other content than was sent.");
    const message = `${path} changed since its upload started. The upload is canceled; run the command again.`;
    throw new AttestryError("CONFLICT_FILE_CHANGED", message, { data: { path } });
  } catch (error) {
    const isOver = !isAttestryError(error) || !mayPass(error);
    if (isOver) {
      await vault.cancelUpload(entry.id).catch(() => {}); // harmless: clean-up; otherwise the server removes it later
      options.journal.remove(file.path);
    }
    throw error;
  }
}

/**
 * An upload's state. If the vault no longer has the upload, returns "committed" if its statement was already signed,
 * since it may be an object by now, and otherwise undefined.
 */
async function uploadState(vault: VaultClient, known: JournalEntry): Promise<UploadState | "committed" | undefined> {
  try {
    return await patiently(() => vault.upload(known.id));
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "NOT_FOUND") throw error;
    return known.statement === undefined ? undefined : "committed";
  }
}

async function begin({ file, parts, options, connection }: Storing): Promise<JournalEntry> {
  const { server, journal, recordClass, contentType = mediaType(file.path) } = options;
  const { size, mtime } = parts;
  const wanted = { size, ...(contentType && { contentType }), ...(recordClass && { recordClass }) };
  const id = await patiently(() => connection.vault.beginUpload(wanted));
  const modifiedAt = new Date(Number(mtime) / 1e6).toISOString();
  await patiently(() => connection.vault.labelUpload(id, { file: { name: basename(file.path), modifiedAt } }));
  const entry: JournalEntry = { server, path: resolve(file.path), size, mtime, id };
  journal.save(entry);
  return entry;
}

/** Sends the missing content. After a failure it resumes at the vault's offset, for as long as that offset advances. */
async function send(
  vault: VaultClient,
  id: string,
  parts: PartReader,
  from: number,
  known: Uint8Array | undefined,
): Promise<{ readonly hash: Uint8Array }> {
  let hash = known;
  let at = from;
  async function sendPart(): Promise<UploadState> {
    const part = await parts.part(at);
    const state = await vault.append(id, at, part);
    if (state.offset < at + part.length)
      throw new AttestryError("MALFORMED_REQUEST", "The notary accepted only a part.");
    return state;
  }
  while (hash === undefined) {
    const before = at;
    let hasFailed = false;
    const advance = async (): Promise<void> => {
      if (hasFailed) ({ offset: at, hash } = await vault.upload(id));
      if (hash === undefined && at <= before) ({ offset: at, hash } = await sendPart());
    };
    await retry(advance, (error, failures) => {
      const wait = patience[failures - 1];
      if (wait === undefined || !isAttestryError(error) || !(mayPass(error) || error.code === "CONFLICT_UPLOAD"))
        return undefined;
      hasFailed = true;
      parts.renew();
      return wait * 1000;
    });
  }
  return { hash };
}

/** Reuses the statement of an earlier attempt or of an existing proof, or else signs a new one. */
async function statementFor(
  { file, options, connection }: Storing,
  entry: JournalEntry,
  digest: Uint8Array,
): Promise<{ readonly statement: Uint8Array; readonly isProven: boolean }> {
  if (entry.statement !== undefined) {
    return { statement: decodeBase64(entry.statement, "MALFORMED_STATEMENT"), isProven: false };
  }
  const proofPath = proofPathFor(file, options.out);
  const renew = options.force === true || options.relation !== undefined;
  if (!renew && proofStatus(proofPath, digest, {}) === "proven") {
    const { statement } = readProof(proofPath);
    if (statement.issuer === connection.identity.issuer) return { statement: statement.entry, isProven: true };
  }
  const contentType = options.contentType ?? mediaType(file.path);
  const claims = { ...options, ...(contentType && { contentType }) };
  return { statement: await signDigest(digest, connection, claims), isProven: false };
}

/**
 * Whether a retry may succeed. That includes a locked upload: the lock may be left from a writer whose connection
 * broke.
 */
function mayPass({ facts, code }: AttestryError): boolean {
  return facts.retry || code === "CONFLICT_LOCKED";
}

function patiently<T>(run: () => Promise<T>): Promise<T> {
  return retry(run, (thrown, failures) => {
    const error = asAttestryError(thrown);
    return mayPass(error) ? waitAfter(error, patience[failures - 1]) : undefined;
  }).catch((thrown: unknown) => Promise.reject(asAttestryError(thrown)));
}
