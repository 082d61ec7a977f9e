/**
 * Finds the files for the paths on a command line: files, folders with everything in them, and quoted globs.
 *
 * Symbolic links are followed if they are named; inside a folder they are skipped with a remark, so the search cannot
 * loop or leave the folder. Proof files are skipped too, and temporary files of systems and office programs. Anything
 * else that cannot be used is reported as a problem, and the search continues.
 */

import { closeSync, type Dirent, existsSync, openSync, readSync, type Stats, statSync } from "node:fs";
import { glob, readdir, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { AttestryError, decodeLossyText, isProofFileName, whyLitter } from "@attestry/core";
import type { ObjectLabel } from "@attestry/core/client";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { fileError } from "../file-errors.ts";
import { fromBagProofFile, toBagProofFiles } from "./bag-paths.ts";
import { findMatchingPatterns, findPatternsMatchingFolders } from "./exclude.ts";
import { createProofPathAssigner } from "./proof-location.ts";

export interface FoundFile {
  /** The path as it was named, or below the folder that was named. */
  readonly path: string;
  /** For a file in a named folder, its path relative to that folder, such as `a/b.pdf`. Otherwise the file's name. */
  readonly relativePath: string;
  /** Path of its proof; default: FILE.proof. */
  readonly proofPath?: string;
  /** The record number that a list of files gives for this file. */
  readonly subject?: string;
  /** For the vault's private label: the file's folder below the one that a recorder watches, with slashes. */
  readonly labelFolder?: string;
  /** For that label too: the files of its stem that lie beside it in a dock. */
  readonly beside?: NonNullable<ObjectLabel["file"]>["beside"];
}

export interface WalkEvents {
  /** Called for a path that should have been read, but cannot be. */
  onProblem(path: string, error: AttestryError): void;
  /** Called for a path that is skipped on purpose. */
  onSkipped(path: string, reason: string): void;
  /** Called with the patterns of `exclude` that skip a path. */
  onExcluded?(patterns: readonly string[]): void;
  /** Called for each proof in a folder, including earlier ones such as FILE.proof.1. */
  onProof?(proofPath: string): void;
  /** Called for each item inside a folder that is skipped because of its name, unless `exclude` matches it. */
  onHidden?(path: string): void;
  /** Called for a proof in a folder whose file is missing. */
  onOrphanProof?(proofPath: string): void;
}

interface WalkContext extends WalkEvents {
  readonly exclude: readonly string[];
}

const excludedReason = "--exclude names it";

/** Standard input, for commands that accept it. */
export const standardInput = "-";

/**
 * The files, each once, in the order of the arguments, and ordered by name within a folder. Never throws.
 * @param proofsFolder the folder of their proofs, if these are not beside them
 * @param exclude patterns of what to skip
 */
export async function* walkFiles(
  paths: readonly string[],
  events: WalkEvents,
  proofsFolder?: string,
  exclude: readonly string[] = [],
): AsyncGenerator<FoundFile> {
  const seenPaths = paths.length > 1 ? new Set<string>() : undefined;
  const [firstPath = ""] = paths;
  const isOneFolder = paths.length === 1 && (statSync(firstPath, { throwIfNoEntry: false })?.isDirectory() ?? false);
  const proofPathOf = createProofPathAssigner(proofsFolder, isOneFolder);
  for (const path of paths) {
    for await (const file of walkArgument(path, { ...events, exclude })) {
      const absolutePath = resolve(file.path);
      if (seenPaths?.has(absolutePath)) continue;
      seenPaths?.add(absolutePath);
      const proofPath = proofPathOf(file);
      if (proofPath === undefined) events.onProblem(file.path, proofCollisionError(file.path));
      else yield { ...file, proofPath };
    }
  }
}

/** This program's own files: temporary files, and a recorder's spool of unregistered marks. */
const internalFilePattern = /^\.(attestry-[^/]*\.tmp|.+\.spool(-wal|-shm|\.reserve|\.damaged-.*)?)$/;

/**
 * Whether a file is a proof. The name alone does not decide: the file that it proves must be beside it, or it must
 * begin like a proof.
 */
function isProof(path: string, exists: (name: string) => boolean): boolean {
  const name = basename(path);
  // Another application's ".tlog-proof" file counts as an ordinary file, so only the content decides.
  if (name.endsWith(".tlog-proof")) return beginsLikeProof(path);
  return isProofFileName(name) && (exists(fileOf(name)) || beginsLikeProof(path));
}

/** The name of the file that a proof belongs to. */
function fileOf(proofPath: string): string {
  return proofPath.replace(/\.(tlog-)?proof(\.\d+)?$/, "");
}

export function beginsLikeProof(path: string): boolean {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, "r");
    const firstBytes = Buffer.alloc(128);
    const length = readSync(descriptor, firstBytes, 0, firstBytes.length, 0);
    // A proof begins with the CBOR tag of COSE_Sign1: 0xd2, or "0o" in base64, which may be inside a .tlog-proof.
    return (
      length === 0 ||
      firstBytes[0] === 0xd2 ||
      /^\s*(c2sp\.org\/tlog-proof@v1\s+extra )?0o/.test(decodeLossyText(firstBytes))
    );
  } catch {
    return true; // harmless: reported; reading it later reports the error
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

async function* walkArgument(path: string, context: WalkContext): AsyncGenerator<FoundFile> {
  const stats = await stat(path).catch((error: unknown) => error as Error);
  if (stats instanceof Error) {
    const isAbsent = (stats as NodeJS.ErrnoException).code === "ENOENT";
    if (isAbsent && /[*?[{]/.test(path)) yield* walkGlob(path, context);
    else context.onProblem(path, fileError(stats, path, "read"));
  } else if (stats.isDirectory()) {
    yield* walkFolder(path, "", context);
    // The proofs of a BagIt bag's payload are in a separate folder. Walk that too, so that `context` gets them.
    for (const proofsFolder of toBagProofFiles(path).filter(existsSync))
      await Array.fromAsync(walkFolder(proofsFolder, "", context));
  } else yield* yieldFile(path, stats, context);
}

async function* walkGlob(pattern: string, context: WalkContext): AsyncGenerator<FoundFile> {
  const matches = (await Array.fromAsync(glob(pattern))).sort();
  if (matches.length === 0) {
    context.onProblem(
      pattern,
      new AttestryError("USAGE_FILE", `${pattern} matches no file.`, { data: { path: pattern } }),
    );
  }
  for (const path of matches) {
    const stats = await statIfExists(path, context);
    if (stats?.isFile()) yield* yieldFile(path, stats, context);
  }
}

/** Undefined if the file has gone since it was found, or cannot be examined; the latter is reported. */
export function statIfExists(path: string, events: Pick<WalkContext, "onProblem">): Promise<Stats | undefined> {
  return stat(path).catch((error: unknown) => {
    if (!isMissing(error)) events.onProblem(path, fileError(error, path, "read"));
    return undefined;
  });
}

function* yieldFile(path: string, stats: Stats, context: WalkContext): Generator<FoundFile> {
  if (!stats.isFile()) context.onProblem(path, notAFileError(path));
  else if (internalFilePattern.test(basename(path)) || isProof(path, (name) => existsSync(join(dirname(path), name))))
    context.onSkipped(path, "it is a proof file");
  else if (isExcluded(findPatternsMatchingFolders(path, context.exclude), context))
    context.onSkipped(path, excludedReason);
  else yield { path, relativePath: basename(path) };
}

async function* walkFolder(root: string, subfolder: string, context: WalkContext): AsyncGenerator<FoundFile> {
  const folder = join(root, subfolder);
  let items: Dirent[];
  try {
    items = await readdir(folder, { withFileTypes: true });
  } catch (error) {
    context.onProblem(folder, fileError(error, folder, "read"));
    return;
  }
  items.sort((a, b) => (a.name < b.name ? -1 : 1));
  const contentFolder = fromBagProofFile(folder);
  const files =
    contentFolder === folder
      ? items
      : await readdir(contentFolder, { withFileTypes: true }).catch(fallbackIf(isMissing, []));
  const names = new Set(files.map(({ name }) => name.normalize("NFC")));
  const exists = (name: string): boolean => names.has(name.normalize("NFC"));
  const isExcludedPath = (relativePath: string): boolean =>
    context.exclude.length > 0 &&
    isExcluded(findMatchingPatterns(join(root, relativePath), context.exclude, relativePath), context);
  const reportProof = (relativePath: string): void => {
    const path = join(root, relativePath);
    const file = fileOf(relativePath);
    context.onProof?.(path);
    context.onHidden?.(path);
    if (path.endsWith("proof") && !exists(basename(file)) && !isExcludedPath(file)) context.onOrphanProof?.(path);
  };
  for (const item of items) {
    const relativePath = join(subfolder, item.name);
    const path = join(root, relativePath);
    const reason = isExcludedPath(relativePath) ? excludedReason : whyLitter(item.name, item.isDirectory());
    if (reason !== undefined) {
      context.onSkipped(path, reason);
      if (reason !== excludedReason && (item.isFile() || item.isDirectory())) context.onHidden?.(path);
    } else if (item.isDirectory()) yield* walkFolder(root, relativePath, context);
    else if (item.isSymbolicLink()) context.onSkipped(path, "it is a symbolic link");
    else if (!item.isFile()) context.onSkipped(path, "it is not a file but a device, pipe or socket");
    else if (item.name.includes("\ufffd")) context.onProblem(path, invalidNameError(path));
    else if (internalFilePattern.test(item.name)) context.onHidden?.(path);
    else if (!isProof(path, exists)) yield { path, relativePath };
    else reportProof(relativePath);
  }
}

function isExcluded(patterns: readonly string[], events: WalkEvents): boolean {
  if (patterns.length > 0) events.onExcluded?.(patterns);
  return patterns.length > 0;
}

function proofCollisionError(path: string): AttestryError {
  const message = `${path} has the same name, and folder name, as another file, so both proofs would get the same path. Notarize it separately, with another --out.`;
  return new AttestryError("USAGE_FILE", message, { data: { path } });
}

function notAFileError(path: string): AttestryError {
  return new AttestryError("USAGE_FILE", `${path} is not a file.`, { data: { path } });
}

// Node decodes invalid UTF-8 in a name as U+FFFD, and the file cannot be opened under that name.
function invalidNameError(path: string): AttestryError {
  return new AttestryError("USAGE_FILE", `${path} has a name that is not valid UTF-8. Rename it.`, { data: { path } });
}
