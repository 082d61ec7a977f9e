/**
 * The names under which a device signs existing files (docs/format/recording.md, "Statement"). Nobody chooses the names
 * that a camera or a vendor's export gives, and the log is public for good. So a subject has a keyed hash of the name.
 */

import { createHmac, randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { AttestryError, parseProofFile } from "@attestry/core";
import { hideFileName, parseFileSubject, splitExtension } from "@attestry/core/file-subject";
import { fallbackIf, hasCode, ifValid, isMissing } from "@attestry/core/internal/fallback";
import { writeAtomicallySync } from "@attestry/files";

export interface FileNameOptions {
  readonly device: string;
  /** The folder of the device's proofs. */
  readonly folder: string;
  /** The data folder, which holds the key. The folder of proofs may be handed to outsiders. */
  readonly data: string;
  /** Whether the user asked for names in clear. */
  readonly arePublic: boolean;
}

const keyFileName = "file-names.key";
const keyBytes = 32;

/**
 * Returns a function that gives the name to sign for a path below the watched folder. A stem that the device has signed
 * before keeps the form that its proof shows. So even after an upgrade, a lost key, or a move to another machine, a
 * sidecar still joins its recording, and a file that reuses a name still joins its predecessor.
 * @throws (the function) UNAVAILABLE_STORAGE, FATAL_CORRUPT
 */
export function createFileNamer({ device, folder, data, arePublic }: FileNameOptions): (file: string) => string {
  // Each folder is listed only once. The listing misses the proofs that this run adds, but their files would be given
  // the same names again anyway.
  const proofsByFolder = new Map<string, ReadonlyMap<string, readonly string[]>>();
  let key: Uint8Array | undefined;

  function hash(text: string): string {
    key ??= loadKey(join(data, keyFileName));
    return createHmac("sha256", key).update(`${device}/${text}`).digest("hex");
  }

  function findSignedStem(file: string): string | undefined {
    const proofFolder = join(folder, posix.dirname(file));
    const proofs = proofsByFolder.get(proofFolder) ?? listProofsByStem(proofFolder);
    proofsByFolder.set(proofFolder, proofs);
    for (const name of proofs.get(splitExtension(posix.basename(file)).stem) ?? []) {
      const proof = ifValid(() => parseProofFile(readFileSync(join(proofFolder, name))));
      const subject = proof && parseFileSubject(proof.statement.subject);
      if (subject?.device === device) return splitExtension(subject.file).stem;
    }
    return undefined;
  }

  return (file) => {
    const { stem } = splitExtension(file);
    const signedStem = findSignedStem(file);
    const isPublic = signedStem === undefined ? arePublic : signedStem === stem;
    return isPublic ? file : hideFileName(file, hash, signedStem);
  };
}

/** The names of a folder's proofs, by the stems of the files that they prove. */
function listProofsByStem(folder: string): ReadonlyMap<string, readonly string[]> {
  const proofSuffix = /\.proof(\.\d+)?$/;
  const entries = orIfMissing(() => readdirSync(folder, { withFileTypes: true })) ?? [];
  const names = entries.filter((entry) => entry.isFile() && proofSuffix.test(entry.name)).map(({ name }) => name);
  return Map.groupBy(names.sort(), (name) => splitExtension(name.replace(proofSuffix, "")).stem);
}

function orIfMissing<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    return fallbackIf(isMissing, undefined)(error);
  }
}

/** Makes the key at its first use. Of two recorders that start together, both read the one that was written first. */
function loadKey(path: string): Uint8Array {
  const key = orIfMissing(() => readFileSync(path)) ?? createKey(path);
  if (key.length === keyBytes) return key;
  throw new AttestryError("FATAL_CORRUPT", `${path} is damaged. Restore it from a backup, or remove it.`);
}

function createKey(path: string): Uint8Array {
  try {
    const options = { mode: 0o600, folderMode: 0o700, exclusive: true, sync: "content-and-name" } as const;
    writeAtomicallySync(path, randomBytes(keyBytes), options);
  } catch (cause) {
    if (!hasCode("EEXIST")(cause))
      throw new AttestryError("UNAVAILABLE_STORAGE", `${path} cannot be written. Check the data folder.`, { cause });
  }
  return readFileSync(path);
}
