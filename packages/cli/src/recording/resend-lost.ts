/**
 * Compares a recorder's finished recordings with the present notary. It registers again the statements that a restore
 * has lost, and queues the lost files for upload. The proofs stay as they are, since they prove the earlier time.
 */
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { setImmediate as yieldToRecording } from "node:timers/promises";
import { type Device, isRecordingOf, type RecorderConnection, type UploadTarget } from "@attestry/agent";
import {
  type AttestryError,
  encodeHex,
  keyThumbprint,
  leafHash,
  type ProofFile,
  parseProofFile,
  thumbprintUri,
} from "@attestry/core";
import type { NotaryClient, NotaryStatus } from "@attestry/core/client";
import { parseFileSubject } from "@attestry/core/file-subject";
import { fallbackIf, hasCode, ifValid } from "@attestry/core/internal/fallback";
import { generationsOf } from "@attestry/core/internal/log-keys";
import { findFileState } from "@attestry/files/internal/state";
import { readProofBytes } from "../files/read-proof.ts";
import { encodeForResubmission, registerWithRetries } from "../notarize/register-statements.ts";
import { createUploadJournal, type JournalEntry } from "../notarize/upload-journal.ts";
import { sanitize } from "../terminal/output.ts";
import { loadCheckedProofs } from "./checked-proofs.ts";
import type { RecorderSettings, SourceSettings } from "./recorder-settings.ts";

interface ResendSource extends Pick<SourceSettings, "name" | "shouldStore"> {
  readonly device: Pick<Device, "uploads" | "uploadAgain">;
}

export interface ResendDeps {
  readonly settings: Pick<RecorderSettings, "outFolder" | "stateFolder">;
  readonly target: { readonly server: string; readonly data: string };
  readonly connection: Pick<RecorderConnection, "connect" | "countRecoveries">;
  readonly vault: Pick<UploadTarget, "ask"> | undefined;
  readonly sources: readonly ResendSource[];
  note(text: string): void;
}

interface FinishedProof {
  readonly path: string;
  readonly version: string;
  readonly proof: ProofFile;
  readonly source: ResendSource;
}

/** How many proofs are held in memory, and registered in one request. */
const batchSize = 20;

/**
 * @returns the notary's refusal of a statement, if there is one
 * @throws the errors that concern all recordings
 */
export async function resendLost(deps: ResendDeps, stop: AbortSignal): Promise<AttestryError | undefined> {
  const { settings, target, connection, sources, note } = deps;
  const paths = await listProofPaths(settings.outFolder);
  if (paths.length === 0) return undefined;
  const notary = await connection.connect(0);
  const status = await notary.status();
  const scope = JSON.stringify([target.server, ...sources.map(({ name, shouldStore }) => [name, shouldStore])]);
  // Every version's `verify` passes over a file that is named like a spool. No source's name has a plus sign.
  const statePath = join(settings.stateFolder ?? settings.outFolder, `.${sources[0]?.name}+checked.spool`);
  const checked = await loadCheckedProofs(statePath, scope, notary);
  const checkStored = createStoredCheck(deps, stop);
  let refusal: AttestryError | undefined;

  async function resend(batch: readonly FinishedProof[]): Promise<void> {
    if (batch.length === 0) return;
    const statements = batch.map(({ proof }) => encodeForResubmission(proof));
    for (const [position, result] of (await registerWithRetries(notary, statements, [])).entries()) {
      const finished = batch[position] as FinishedProof;
      // The notary also refuses a statement that it has, if its certificate has expired or its key was replaced since.
      if ("error" in result && !(await isLogged(notary, finished.proof))) {
        refusal ??= result.error;
        continue;
      }
      if ("isNew" in result && result.isNew)
        note(`The server had lost the entry of ${sanitize(finished.path)}. It is registered again.`);
      if (await checkStored(finished)) checked.add(finished.version);
    }
    await checked.saveIfGrown();
  }

  async function resendAll(): Promise<void> {
    const batch: FinishedProof[] = [];
    for (const path of paths) {
      await yieldToRecording();
      stop.throwIfAborted();
      const version = `${path} ${findFileState(path)?.stamp}`;
      if (checked.has(version)) continue;
      const proof = ifValid(() => parseProofFile(readProofBytes(path)));
      if (proof === undefined) continue;
      const source = sources.find(({ name }) => isSignedBy(name, proof));
      // A proof without a receipt is still in its device's spool.
      if (source === undefined || !hasReceiptOf(status, proof)) checked.add(version);
      else if (batch.push({ path, version, proof, source }) === batchSize) await resend(batch.splice(0));
    }
    await resend(batch);
  }

  try {
    await resendAll();
  } catch (error) {
    // Recorders behind one address share its rate limit, so each may get fewer answers at a time than a batch needs.
    if (hasCode("POLICY_RATE")(error)) await checked.save();
    throw error;
  }
  await checked.save();
  return refusal;
}

/** Returns a function that queues a lost file, and says whether nothing is left to do for the recording. */
function createStoredCheck(
  { target: { data, server }, vault, note }: ResendDeps,
  stop: AbortSignal,
): (finished: FinishedProof) => Promise<boolean> {
  const journal = createUploadJournal(data, server);
  let entriesByHash: ReadonlyMap<string | undefined, readonly JournalEntry[]> | undefined;
  let entriesByPath: ReadonlyMap<string, JournalEntry> | undefined;

  /** A watched folder's files do not lie beside their proofs, and a restored notary may have a new address. */
  function findEntry({ path, proof }: FinishedProof): JournalEntry | undefined {
    const hash = encodeHex(proof.statement.digest);
    const beside = journal.find(path.replace(proofSuffix, ""));
    if (beside?.stored === hash) return beside;
    entriesByHash ??= Map.groupBy(journal.listAll(), ({ stored }) => stored);
    const named = entriesByHash
      .get(hash)
      ?.filter((entry) => basename(entry.path) === basename(path).replace(proofSuffix, ""));
    const entry = named?.find((candidate) => candidate.server === server) ?? named?.[0];
    if (entry === undefined || entry.server === server) return entry;
    if (journal.find(entry.path) !== undefined) return undefined; // the path has had other content since
    entriesByPath ??= new Map(
      [...entriesByHash.values()].flat().map((other) => [`${other.server} ${other.path}`, other]),
    );
    for (const moved of [entriesByPath.get(`${entry.server} ${path}`), entry])
      if (moved) journal.save({ ...moved, server });
    return entry;
  }

  return async (finished) => {
    const { path: proofPath, source } = finished;
    if (vault === undefined || !source.shouldStore) return true;
    stop.throwIfAborted();
    if (source.device.uploads().some(({ proof }) => proof === proofPath)) return false;
    const entry = findEntry(finished);
    if (entry === undefined) return true;
    const upload = { path: entry.path, proof: proofPath };
    if ((await vault.ask(upload)) !== "lost") return true;
    stop.throwIfAborted();
    const isPresent = existsSync(upload.path);
    if (isPresent) source.device.uploadAgain(upload);
    const remedy = isPresent ? "It is uploaded again." : "Put it, or its card, back in the same place.";
    note(`The server has lost ${sanitize(upload.path)}. ${remedy}`);
    return false;
  };
}

async function isLogged(notary: NotaryClient, { statement: { digest, subject, entry } }: ProofFile): Promise<boolean> {
  const { entries } = await notary.find({ digest, subject });
  return entries.some((logged) => logged.leafHash === encodeHex(leafHash(entry)));
}

function isSignedBy(device: string, { statement: { subject, recording } }: ProofFile): boolean {
  return recording !== undefined && (parseFileSubject(subject)?.device === device || isRecordingOf(subject, device));
}

/** A folder may also hold proofs from the time when the device belonged to another notary. Those are not sent. */
function hasReceiptOf(status: NotaryStatus, { receipts }: ProofFile): boolean {
  const origins = [status.origin, ...(status.gaps ?? []).flatMap(({ predecessor }) => predecessor ?? [])];
  const receiptKeys = generationsOf(status).map(({ receiptKey }) => receiptKey);
  return receipts.some(
    ({ claims, evidence: { receiptKey } }) =>
      origins.includes(claims.iss ?? "") ||
      (receiptKey && receiptKeys.includes(thumbprintUri(keyThumbprint(receiptKey)))),
  );
}

const proofSuffix = /\.proof(\.\d+)?$/;

/** The proofs in the folder and below it. A folder that cannot be read, such as `lost+found`, has none of ours. */
async function listProofPaths(folder: string): Promise<string[]> {
  const isUnreadable = hasCode("EACCES", "EPERM", "ENOENT");
  let paths: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true }).catch(fallbackIf(isUnreadable, []))) {
    if (entry.name.startsWith(".")) continue;
    if (entry.isDirectory()) paths = paths.concat(await listProofPaths(join(folder, entry.name)));
    else if (proofSuffix.test(entry.name)) paths.push(join(folder, entry.name));
  }
  return paths;
}
