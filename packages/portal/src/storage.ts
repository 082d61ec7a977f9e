/** The browser's storage, which its settings may forbid. */

type StorageArea = "localStorage" | "sessionStorage";

/** Undefined if nothing is stored under the key, or there is no storage. */
export function readStored(key: string, area: StorageArea = "localStorage"): string | undefined {
  try {
    return globalThis[area].getItem(key) ?? undefined;
  } catch {
    return undefined; // harmless: probe; a browser may have no storage
  }
}

/** Stores the text, or removes the key. Returns false if the storage refuses. */
export function writeStored(key: string, text: string | undefined, area: StorageArea = "localStorage"): boolean {
  try {
    if (text === undefined) globalThis[area].removeItem(key);
    else globalThis[area].setItem(key, text);
    return true;
  } catch {
    return false; // harmless: reported
  }
}
