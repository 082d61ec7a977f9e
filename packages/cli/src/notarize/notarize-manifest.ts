/** `notarize --manifest`: lists a folder's files once all have their proofs, and notarizes that list. */
import { existsSync, statSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import {
  AttestryError,
  decodeHex,
  defaultSubject,
  encodeHex,
  manifestName,
  type Relation,
  sha256,
} from "@attestry/core";
import { type EntrySummary, maxLookedUp, type NotaryClient } from "@attestry/core/client";
import { reachNotary } from "@attestry/core/client/judge";
import { withListedMark } from "@attestry/core/internal/proofs";
import { entrySourceOf, hasEnded, mayBeInForce } from "@attestry/core/internal/versions";
import {
  compareManifest,
  encodeManifest,
  type ListedFile,
  type ManifestReport,
  manifestContentType,
  manifestVerdict,
} from "@attestry/core/manifest";
import { asAttestryError } from "../file-errors.ts";
import { checkWritable } from "../files/check-writable.ts";
import { hashFile } from "../files/hash-file.ts";
import { listHiddenFiles } from "../files/hidden-files.ts";
import { proofPathsInBags } from "../files/proof-location.ts";
import { readManifest } from "../files/read-manifest.ts";
import { readProof, readProofBytes } from "../files/read-proof.ts";
import type { FoundFile, WalkEvents } from "../files/walk-files.ts";
import { nextCopyPath, writeFileAtomic } from "../files/write-file.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { buildReport, judgeExhibit } from "../verify/judge-exhibit.ts";
import { listDifferences } from "../verify/manifest-tracker.ts";
import { type FileOutcome, writeProof } from "./file-outcome.ts";
import type { NotarizeEvents, NotarizeFilesOptions } from "./notarize-files.ts";
import { readProofStatus } from "./proof-status.ts";
import { registerStatement, retryWhileUnavailable } from "./register-statements.ts";
import { newProofPathFor, proofPathFor, signDigest } from "./sign-file.ts";

export interface NotarizeRunEvents {
  readonly walkEvents: WalkEvents;
  readonly fileEvents: NotarizeEvents;
}

export interface ManifestOptions extends Pick<NotarizeFilesOptions, "connection" | "out" | "subject"> {
  readonly server: string;
  readonly data: string;
  /** Why the earlier manifest is replaced; needed unless files were only added. */
  readonly reason: string | undefined;
  readonly exclude: readonly string[] | undefined;
}

/** Wraps a run's event handlers: each file is recorded for the manifest, and the event is then forwarded. */
export interface ManifestRun extends NotarizeRunEvents {
  /** Adds an existing manifest that was found in the folder or below it. It is not notarized as an ordinary file. */
  addManifest(file: FoundFile): void;
  /** Writes and notarizes the manifest, and reports its outcome like that of any other file. */
  finish(options: ManifestOptions): Promise<void>;
}

export function startManifest(folder: string, events: NotarizeRunEvents): ManifestRun {
  const manifestFile = { path: join(folder, manifestName), relativePath: manifestName };
  const files: ListedFile[] = [];
  const innerManifests: FoundFile[] = [];
  const earlierProofPaths: string[] = [];
  let isComplete = true;
  const addListedFile = (file: FoundFile, digest: Uint8Array): void =>
    void files.push([file.relativePath.replaceAll(sep, "/"), encodeHex(digest)]);
  const notarize = async (options: ManifestOptions): Promise<FileOutcome> => {
    if (!isComplete)
      throw manifestError(
        manifestFile,
        "was not written, since it must list every file. Resolve the errors, and run this again.",
      );
    for (const file of innerManifests) addListedFile(file, (await hashFile(file.path)).digest);
    const hiddenFiles = await listHiddenForManifest(folder, manifestFile, options);

    const outcome = await notarizeManifest(manifestFile, [...files, ...hiddenFiles], options);
    for (const path of earlierProofPaths) markAsListed(path);
    return outcome;
  };
  return {
    walkEvents: {
      ...events.walkEvents,
      onProblem(path, error) {
        isComplete = false;
        events.walkEvents.onProblem(path, error);
      },
    },
    fileEvents: {
      ...events.fileEvents,
      onOutcome(file, outcome) {
        if ("digest" in outcome) addListedFile(file, outcome.digest);
        else isComplete = false;
        if (outcome.status === "already") earlierProofPaths.push(outcome.proofPath);
        events.fileEvents.onOutcome(file, outcome);
      },
    },
    addManifest: (file) => void (file.relativePath !== manifestName && innerManifests.push(file)),
    async finish(options) {
      const toFailure = (error: unknown): FileOutcome => ({ status: "failed", error: asAttestryError(error) });
      events.fileEvents.onOutcome(manifestFile, await notarize(options).catch(toFailure));
    },
  };
}

/**
 * A verifier misses a removed manifest only if the files' proofs say that there was one. New statements say so under
 * their signature. An earlier statement cannot change, so its proof gets the mark beside it.
 */
function markAsListed(proofPath: string): void {
  const markedProof = withListedMark(readProof(proofPath));
  if (markedProof !== undefined) writeFileAtomic(proofPath, markedProof, { durable: true });
}

/** Files that were skipped because of their names get no proof, but the manifest lists them. @throws VERIFY_DIGEST */
async function listHiddenForManifest(
  folder: string,
  manifestFile: FoundFile,
  { exclude, out }: ManifestOptions,
): Promise<ListedFile[]> {
  const manifestProofPath = resolve(newProofPathFor(manifestFile, out));
  return (await listHiddenFiles([folder], exclude)).flatMap(([path, hash]): ListedFile[] => {
    if (hash === undefined)
      throw manifestError(
        manifestFile,
        `was not written, since ${path} cannot be read. Correct that, or name it with --exclude.`,
      );
    // If the manifest's own proof is damaged, it counts as a hidden file. It is about to be saved under another name,
    // so list it under that name.
    const listedPath = resolve(path) === manifestProofPath ? nextCopyPath(path) : path;
    return listedPath === undefined ? [] : [[relative(folder, listedPath).replaceAll(sep, "/"), hash]];
  });
}

/** @throws USAGE, USAGE_FILE when the folder cannot have a manifest */
export function checkManifestFolder(folder: string): void {
  const path = join(folder, manifestName);
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new AttestryError("USAGE", `--manifest accepts one folder, and ${folder} is none.`);
  // A manifest must not be added to a BagIt bag's payload, so the only place for it is the top of the outermost bag.
  if (proofPathsInBags({ path }).length > Number(existsSync(join(folder, "bagit.txt"))))
    throw new AttestryError("USAGE", `A manifest in ${folder} would make its BagIt bag invalid. Name the whole bag.`);
  checkWritable(path);
}

async function notarizeManifest(
  file: FoundFile,
  files: readonly ListedFile[],
  options: ManifestOptions,
): Promise<FileOutcome> {
  const { out, subject } = options;
  const earlierResult = await checkEarlierManifest(file, files, options);
  if ("status" in earlierResult) return earlierResult;
  const bytes = encodeManifest(files);
  const digest = sha256(bytes);
  checkWritable(newProofPathFor(file, out));
  const connection = await options.connection;
  const claims = { contentType: manifestContentType, ...earlierResult, ...(subject !== undefined && { subject }) };
  const registration = await registerStatement(
    connection.identity,
    connection.notary,
    await signDigest(digest, connection, claims),
  );
  writeFileAtomic(file.path, bytes);
  return writeProof(file, out, digest, registration);
}

/**
 * Returns the claims with which a new manifest supersedes the earlier one, or the outcome "already" if the earlier one
 * still matches the folder. Without `--reason`, files may only have been added: a routine run must not sign a manifest
 * that hides a lost or changed file.
 * @throws VERIFY_DIGEST
 */
async function checkEarlierManifest(
  file: FoundFile,
  files: readonly ListedFile[],
  { connection, out, server, data, reason }: ManifestOptions,
): Promise<FileOutcome | { readonly relation?: Relation; readonly subject?: string }> {
  const proofPath = proofPathFor(file, out);
  if (!existsSync(file.path) && !existsSync(proofPath)) return {};
  const bytes = existsSync(file.path) ? readManifest(file.path) : new Uint8Array();
  const proof = existsSync(proofPath) ? readProofBytes(proofPath) : new Uint8Array();
  const digest = sha256(bytes);
  // No reason may replace the manifest of another folder that shares the folder of proofs.
  if (out !== undefined && readProofStatus(proofPath, digest, {}) === "changed")
    throw manifestError(
      file,
      `was not written, since ${proofPath} is the proof of another manifest. Use another --out for this folder, or restore its manifest.`,
    );

  const contact = reachNotary({ url: server });
  const context = { pins: loadPinStore(data), reach: () => contact };
  const {
    verdict,
    unanswered: isUnanswered,
    statement,
    entry,
  } = await buildReport(await judgeExhibit({ proof, digest }, context), context, {});
  const isValid = verdict === "verified" && !isUnanswered;
  const report = isValid ? compareManifest({ path: manifestName, bytes, statement, files }) : undefined;
  if (manifestVerdict(report) === "verified") return { status: "already", proofPath, digest };

  const { notary, identity } = await connection;
  const newest = statement && entry && (await findNewestSuccessor(notary, statement.issuer, entry.leafHash));
  const obstacle =
    newest !== undefined && mayBeInForce(newest)
      ? `a newer manifest is in force (entry ${newest.index}), and this one would replace it`
      : describeObstacle(report, statement?.issuer === identity.issuer);
  if (obstacle !== undefined && reason === undefined)
    throw manifestError(file, `was not replaced: ${obstacle}. If that is intended, add --reason WHY.`);
  if (statement?.contentType !== manifestContentType || entry === undefined) return {};

  const number = statement.subject === defaultSubject(statement.digest) ? {} : { subject: statement.subject };
  // An entry ends only once. A folder has an ended manifest after a restore from its backup, or an interrupted run.
  if (newest === undefined ? verdict === "superseded" || verdict === "revoked" : hasEnded(newest)) return number;
  const target = newest === undefined ? entry.leafHash : decodeHex(newest.leafHash);
  return { ...number, relation: { kind: "supersedes", target, reason: reason ?? "files were added" } };
}

/** Follows the issuer's replacements from the entry with that leaf hash. Undefined if it was never replaced. */
async function findNewestSuccessor(
  notary: NotaryClient,
  issuer: string,
  relatesTo: Uint8Array,
): Promise<EntrySummary | undefined> {
  const endings = await retryWhileUnavailable(() => entrySourceOf(notary).list({ relatesTo, issuer }, maxLookedUp));
  const successor = endings.find(({ relation }) => relation?.kind === "supersedes");
  return successor && ((await findNewestSuccessor(notary, issuer, decodeHex(successor.leafHash))) ?? successor);
}

function describeObstacle(report: ManifestReport | undefined, isSameIssuer: boolean): string | undefined {
  if (report === undefined) return "it or its proof is missing, or does not verify as a current manifest";
  const differences = listDifferences({ ...report, added: [] }).map(([kind, path]) => `${path} is ${kind}`);
  if (differences.length > 0)
    return differences.length > 10
      ? `${differences.slice(0, 10).join(", ")}, and ${differences.length - 10} more`
      : differences.join(", ");
  return isSameIssuer ? undefined : "someone else signed it, so yours would not supersede it";
}

function manifestError({ path }: FoundFile, detail: string): AttestryError {
  return new AttestryError("VERIFY_DIGEST", `${path} ${detail}`, { data: { path } });
}
