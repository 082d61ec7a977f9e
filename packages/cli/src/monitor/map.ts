/** The monitor's map of current state, in a file beside its state. The file is a cache: without it the map is built again. */
import { AttestryError, emptyRoot, type Signer } from "@attestry/core";
import { createStateMap } from "@attestry/core/map";
import type { MonitorMap } from "@attestry/core/monitor";
import { DamagedMapError, type MapFile, openMapFile, startMapFile } from "@attestry/server/map-file";

export interface SavedMap extends MonitorMap {
  /** @throws the errors of SQLite */
  save(): Promise<void>;
  close(): void;
}

export async function openSavedMap(path: string, signer: Signer): Promise<SavedMap> {
  let file = await openMapFile(path, signer);
  let isDamaged = false;

  function over(opened: MapFile): Pick<MonitorMap, "map" | "covered"> {
    const read = (bucket: number): Uint8Array => {
      try {
        return opened.read(bucket);
      } catch (error) {
        isDamaged = true;
        throw error instanceof DamagedMapError ? damaged(path, error) : error;
      }
    };
    return { map: createStateMap({ ...opened, read }), covered: opened.covered ?? { size: 0, rootHash: emptyRoot } };
  }

  const saved: SavedMap = {
    ...over(file),
    get isFull() {
      return file.isFull;
    },
    reset() {
      file.close();
      file = startMapFile(path, signer);
      isDamaged = false;
      Object.assign(saved, over(file));
    },
    save: async () => (isDamaged ? saved.reset() : file.save(saved.covered)),
    close: () => file.close(),
  };
  return saved;
}

function damaged(path: string, cause: unknown): AttestryError {
  return new AttestryError("UNAVAILABLE_STORAGE", `${path} is damaged. The next pass builds it again.`, { cause });
}
