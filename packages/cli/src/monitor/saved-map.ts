/** The monitor's map of current state, in a file beside its state. The file is a cache: without it the map is built again. */
import { AttestryError, emptyRoot, type Signer } from "@attestry/core";
import { createStateMap } from "@attestry/core/map";
import type { MonitorMap } from "@attestry/core/monitor";
import { DamagedMapError, type MapFile, openMapFile, resetMapFile } from "@attestry/notary/internal/map-file";

export interface SavedMap extends MonitorMap {
  /** @throws the errors of SQLite */
  save(): Promise<void>;
  close(): void;
}

export async function openSavedMap(path: string, signer: Signer): Promise<SavedMap> {
  let file = await openMapFile(path, signer);
  let isDamaged = false;

  function mapViewOf(mapFile: MapFile): Pick<MonitorMap, "map" | "covered"> {
    const read = (bucket: number): Uint8Array => {
      try {
        return mapFile.read(bucket);
      } catch (error) {
        isDamaged = true;
        throw error instanceof DamagedMapError ? damagedMapError(path, error) : error;
      }
    };
    return { map: createStateMap({ ...mapFile, read }), covered: mapFile.covered ?? { size: 0, rootHash: emptyRoot } };
  }

  const savedMap: SavedMap = {
    ...mapViewOf(file),
    get isFull() {
      return file.isFull;
    },
    reset() {
      file.close();
      file = resetMapFile(path, signer);
      isDamaged = false;
      Object.assign(savedMap, mapViewOf(file));
    },
    save: async () => (isDamaged ? savedMap.reset() : file.save(savedMap.covered)),
    close: () => file.close(),
  };
  return savedMap;
}

function damagedMapError(path: string, cause: unknown): AttestryError {
  return new AttestryError("UNAVAILABLE_STORAGE", `${path} is damaged. The next pass builds it again.`, { cause });
}
