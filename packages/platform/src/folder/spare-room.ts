/** The free space that temporary files and caches must leave: the log is on the same disk, and must not stop for them. */
import { statfs } from "node:fs/promises";
import { AttestryError } from "@attestry/core";

const minFreeBytes = 100e6;

/** How much may be written between two calls of `checkRoom`. */
export const roomCheckIntervalBytes: number = 2 ** 24;

export async function hasRoom(folder: string): Promise<boolean> {
  const { bavail, bsize } = await statfs(folder);
  return bavail * bsize > minFreeBytes;
}

/** @param makeRoom is called once if there is none @throws UNAVAILABLE_STORAGE */
export async function checkRoom(folder: string, makeRoom?: () => Promise<void>): Promise<void> {
  if (await hasRoom(folder)) return;
  await makeRoom?.();
  if (!(await hasRoom(folder)))
    throw new AttestryError("UNAVAILABLE_STORAGE", "The disk is too full to make this copy.");
}
