/**
 * The demo's folder: a notary's data folder with a marker file, so that the demo and a real notary refuse each other's
 * folders.
 */

import { randomBytes } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { looseObject, v } from "@attestry/core/internal/schema";
import { writeAtomicallySync } from "@attestry/files";
import { lockFile, sqliteFaultOf } from "@attestry/files/internal/sqlite";
import { createDataFolder } from "@attestry/platform/internal/data-folder";

export interface DemoFolder extends Disposable {
  readonly path: string;
  /** The log's name. Each county has its own, so that keys which a browser pinned for an earlier one do not clash. */
  readonly origin: string;
  readonly isSeeded: boolean;
  markAsSeeded(): void;
}

interface DemoMarker {
  readonly origin: string;
  /** The chapters that the county was made for; empty until the county is complete. */
  readonly chapters: readonly string[];
}

/** The folder within it into which the county's older system writes its nightly exports. */
export const feedsFolderName = "exports";
const lockName = "attestry-demo.lock";

/**
 * Locks the folder. A county that was left unfinished, or made for other chapters, is deleted.
 * @throws USAGE when the folder has anything but a demo in it; CONFLICT_LOCKED; USAGE_FILE
 */
export function lockDemoFolder(path: string, chapters: readonly string[]): DemoFolder {
  const { demoMark } = createDataFolder(path);
  const isDemoFile = (name: string): boolean => name.includes(basename(demoMark)) || name.startsWith(lockName);
  const listOtherFiles = (): string[] => readdirSync(path).filter((name) => !isDemoFile(name));
  if (!existsSync(demoMark) && listOtherFiles().length > 0) throw foreignFolderError(path);
  using resources = new DisposableStack();
  resources.use(lockFolder(path));
  const marker = readMarker(demoMark);
  const isSeeded = marker !== undefined && marker.chapters.join() === chapters.join();
  const origin = isSeeded ? marker.origin : `larkspur.example/demo-${randomBytes(3).toString("hex")}`;
  const writeMarker = (content: DemoMarker): void =>
    writeAtomicallySync(demoMark, `${JSON.stringify(content)}\n`, { sync: "content-and-name" });
  if (!isSeeded) {
    writeMarker({ origin, chapters: [] });
    // The chain of a demo that was killed a moment ago may still be saving itself.
    for (const name of listOtherFiles()) rmSync(join(path, name), { recursive: true, force: true, maxRetries: 5 });
  }
  const ownedResources = resources.move();
  const markAsSeeded = (): void => writeMarker({ origin, chapters });
  return { path, origin, isSeeded, markAsSeeded, [Symbol.dispose]: () => ownedResources.dispose() };
}

function foreignFolderError(path: string): AttestryError {
  const problem = existsSync(join(path, "keys")) ? "has the keys of a real server or user" : "is not empty";
  return new AttestryError(
    "USAGE",
    `${path} ${problem}. The demo needs its own folder. Choose a new one with --data DIR.`,
  );
}

/** @throws USAGE_FILE for a marker file that the demo did not write, so that the folder's content is not deleted */
function readMarker(path: string): DemoMarker | undefined {
  if (!existsSync(path)) return undefined;
  try {
    const markerSchema = looseObject({ origin: v.string(), chapters: v.array(v.string()) });
    return v.parse(markerSchema, JSON.parse(readFileSync(path, "utf8")));
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${path} is damaged. Choose a new folder with --data DIR.`, { cause });
  }
}

/**
 * The demo needs its own lock, since the notary's lock is released whenever the tour stops the notary. The lock ends
 * with the process.
 */
function lockFolder(folder: string): Disposable {
  try {
    return lockFile(join(folder, lockName));
  } catch (cause) {
    if (sqliteFaultOf(cause) !== "busy")
      throw new AttestryError("USAGE_FILE", `${folder} cannot be written. Choose another folder with --data DIR.`, {
        cause,
      });
    const message = `A demo is already running in ${folder}. Open the URL that it printed, stop it with Ctrl-C, or choose another folder with --data DIR.`;
    throw new AttestryError("CONFLICT_LOCKED", message, { cause });
  }
}
