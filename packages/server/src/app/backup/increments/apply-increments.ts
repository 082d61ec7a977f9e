/** Brings the restored files of a snapshot to the state of its increments. */
import { closeSync, constants, fsyncSync, ftruncateSync, openSync, rmSync, writeSync } from "node:fs";
import { dirname, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { syncFolderSync } from "@attestry/files";
import { preparePath } from "../backup-files.ts";
import { decodePatches } from "../repository/increment.ts";
import type { BackupRepository } from "../repository/repository.ts";
import type { SnapshotChoice } from "./read-backup.ts";

/** Durable when it resolves. @throws FATAL_CORRUPT */
export async function applyIncrements(
  repository: BackupRepository,
  { snapshot, increments }: Pick<SnapshotChoice, "snapshot" | "increments">,
  folder: string,
): Promise<void> {
  if (increments.length === 0) return;
  const sizes = new Map<string, number | undefined>(snapshot.files.map(({ path }) => [path, undefined]));
  const folders = new Set<string>();
  function change(path: string, action: (file: number) => void): void {
    using cleanup = new DisposableStack();
    action(cleanup.adopt(openSync(preparePath(folder, path), constants.O_RDWR | constants.O_CREAT, 0o600), closeSync));
  }

  for (const { files, parts } of increments) {
    const paths = new Set(files.map(({ path }) => path));
    for (const path of sizes.keys()) {
      folders.add(dirname(join(folder, path)));
      if (paths.has(path)) continue;
      rmSync(join(folder, path));
      sizes.delete(path);
    }
    for (const { path, size } of files) {
      if (sizes.get(path) !== size) change(path, (file) => ftruncateSync(file, size));
      sizes.set(path, size);
    }
    for (const name of parts) {
      const part = await repository.read(name);
      if (part === undefined) throw damagedError(name);
      for (const [path, patches] of Map.groupBy(decodePatches(part), (patch) => patch.path)) {
        if (!paths.has(path)) throw damagedError(name);
        change(path, (file) => {
          for (const { offset, bytes } of patches)
            for (let done = 0; done < bytes.length; )
              done += writeSync(file, bytes, done, bytes.length - done, offset + done);
        });
      }
    }
  }
  for (const path of sizes.keys()) {
    change(path, fsyncSync);
    folders.add(dirname(join(folder, path)));
  }
  for (const path of folders) syncFolderSync(path);
}

function damagedError(name: string): AttestryError {
  return new AttestryError("FATAL_CORRUPT", `The backup's file ${name} is missing or damaged. Run the restore again.`);
}
