/** Brings the restored files of a snapshot to the state of its increments. */
import { closeSync, constants, fsyncSync, ftruncateSync, openSync, rmSync, writeSync } from "node:fs";
import { dirname, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { syncFolderSync } from "@attestry/files";
import { chunkBytes, type DamagedChunk, preparePath } from "../backup-files.ts";
import { decodePatches } from "../repository/increment.ts";
import type { BackupRepository } from "../repository/repository.ts";
import type { SnapshotChoice } from "./read-backup.ts";

/** Durable when it resolves. Returns those of the damaged chunks that no increment has replaced. @throws FATAL_CORRUPT */
export async function applyIncrements(
  repository: BackupRepository,
  { snapshot, increments }: Pick<SnapshotChoice, "snapshot" | "increments">,
  folder: string,
  snapshotDamage: readonly DamagedChunk[],
): Promise<readonly DamagedChunk[]> {
  let damage = snapshotDamage;
  if (increments.length === 0) return damage;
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
    damage = damage.filter(({ path, offset }) => offset < (sizes.get(path) ?? 0));
    for (const name of parts) {
      const part = await repository.read(name);
      if (part === undefined) throw damagedError(name);
      for (const [path, patches] of Map.groupBy(decodePatches(part), (patch) => patch.path)) {
        if (!paths.has(path)) throw damagedError(name);
        const isReplaced = (start: number): boolean =>
          patches.some(
            ({ offset, bytes }) =>
              offset <= start && offset + bytes.length >= Math.min(start + chunkBytes, sizes.get(path) ?? 0),
          );
        damage = damage.filter((chunk) => chunk.path !== path || !isReplaced(chunk.offset));
        change(path, (file) => {
          for (const { offset, bytes } of patches)
            for (let done = 0; done < bytes.length;)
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
  return damage;
}

function damagedError(name: string): AttestryError {
  return new AttestryError("FATAL_CORRUPT", `The backup's file ${name} is missing or damaged. Run the restore again.`);
}
