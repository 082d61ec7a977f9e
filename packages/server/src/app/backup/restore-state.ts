/** Restores the files of the newest state whose essential files are whole. */
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isAttestryError } from "@attestry/core";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { loadSettings } from "@attestry/platform/internal/settings-file";
import { settingsFileName } from "@attestry/platform/internal/settings-schema";
import { readVaultConfig } from "@attestry/vault/internal/vault";
import { createDamagedChunkError, type DamagedChunk, restoreFiles } from "./backup-files.ts";
import { applyIncrements } from "./increments/apply-increments.ts";
import { listFallbacks, type SnapshotChoice } from "./increments/read-backup.ts";
import { isEssentialFile, isSettingsFile } from "./own-files.ts";
import type { BackupRepository } from "./repository/repository.ts";

export interface RestoredState extends SnapshotChoice {
  /** A sentence for each damaged file that a notary can do without. */
  readonly damagedSideFiles: readonly string[];
}

/**
 * @param options.snapshot if the user has named one, no other is taken
 * @throws FATAL_CORRUPT when no snapshot has its essential files whole
 */
export async function restoreState(
  repository: BackupRepository,
  firstChoice: SnapshotChoice,
  { data, snapshot: namedNumber }: { readonly data: string; readonly snapshot?: number | undefined },
): Promise<RestoredState> {
  async function tryChoice(choice: SnapshotChoice): Promise<RestoredState | DamagedChunk> {
    const damage = await applyIncrements(
      repository,
      choice,
      data,
      await restoreFiles(repository, choice.snapshot, data),
    );
    const essential = damage.find(({ path }) => isEssentialFile(path));
    if (essential === undefined) {
      const paths = new Set(damage.map(({ path }) => path));
      const damagedSideFiles = [...paths].map((path) => setAside(data, path));
      return { ...choice, damagedSideFiles: [...damagedSideFiles, ...setAsideInvalidSettings(data)] };
    }
    const topNames = [choice.snapshot, ...choice.increments].flatMap(({ files }) =>
      files.map(({ path }) => path.split("/")[0]),
    );
    for (const name of new Set(topNames)) if (name) rmSync(join(data, name), { recursive: true, force: true });
    return essential;
  }

  const first = await tryChoice(firstChoice);
  if ("snapshot" in first) return first;
  const damagedNames = new Set([first.name]);
  for await (const choice of namedNumber === undefined ? listFallbacks(repository, firstChoice) : []) {
    const { snapshot, increments } = choice;
    // Snapshots share their chunks, so hundreds may have the same damage.
    if (increments.length === 0 && snapshot.files.some(({ chunks }) => chunks.some((name) => damagedNames.has(name))))
      continue;
    const result = await tryChoice(choice);
    if ("snapshot" in result) {
      const sentence = `Snapshot ${firstChoice.snapshot.number} cannot be used: ${first.name}, a part of ${first.path}, is missing or damaged. Snapshot ${snapshot.number} was restored instead, with the changes until ${snapshot.time}. Another copy of the backup may have that part.`;
      return { ...result, unreadableSnapshots: [sentence, ...result.unreadableSnapshots] };
    }
    damagedNames.add(result.name);
  }
  throw createDamagedChunkError(first);
}

/** The other lines of a log file are still of use. Returns a sentence. */
function setAside(data: string, path: string): string {
  if (!path.endsWith(".log")) {
    rmSync(join(data, path));
    const advice = isSettingsFile(path) ? " Write it again before you start the server." : "";
    return `${path} is damaged in the backup, and was left out. It holds no entries.${advice}`;
  }
  renameSync(join(data, path), join(data, `${path}.damaged`));
  return `${path} is damaged in the backup. What is left of it is in ${path}.damaged. It holds no entries.`;
}

/** The backup may have copied a file that an operator was still editing. The restore itself reads these two. */
function* setAsideInvalidSettings(data: string): Generator<string> {
  const readers = {
    [settingsFileName]: () => loadSettings(data),
    "vault.json": () => readVaultConfig(dataFolder(data).vaultConfig),
  };
  for (const [path, read] of Object.entries(readers))
    try {
      read();
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      renameSync(join(data, path), join(data, `${path}.damaged`));
      yield `${path} is not valid, and is now ${path}.damaged. Correct it and rename it before you start the server. ${error.message}`;
    }
}
