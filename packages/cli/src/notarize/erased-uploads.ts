/**
 * The uploads that a notary has listed as erased: an empty file for each, named by its id, in `erased-uploads/` of the
 * data folder. Ids are random, so they also hold when the notary has a new address.
 */
import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeUtf8 } from "@attestry/core";
import type { DeviceClient } from "@attestry/core/client";
import { makeFolder, syncFolderSync } from "@attestry/files";
import { writeFileAtomic } from "../files/write-file.ts";
import { readText } from "../settings/cli-settings.ts";
import { createRefusalError } from "../trust/served-proof.ts";

export const uploadIdPattern: RegExp = /^[a-z2-7]{26}$/;

const folderOf = (dataFolder: string): string => join(dataFolder, "erased-uploads");
/** Unlike `existsSync`, it throws if it cannot tell. */
const exists = (path: string): boolean => statSync(path, { throwIfNoEntry: false }) !== undefined;

export function isListedAsErased(dataFolder: string, id: string): boolean {
  return exists(join(folderOf(dataFolder), id));
}

/** Copies what is new in the device's list. Durable when it resolves. @throws the errors of the notary and the disk */
export async function copyErasures(
  dataFolder: string,
  notary: Pick<DeviceClient, "listErasures">,
  stop: AbortSignal,
): Promise<void> {
  const folder = folderOf(dataFolder);
  const cursorPath = join(folder, "cursor");
  // With a damaged cursor, the list is copied from its start.
  let after = exists(cursorPath) ? /^[\w-]{1,64}$/.exec(readText(cursorPath))?.[0] : undefined;
  while (!stop.aborted) {
    const { ids, cursor } = await notary.listErasures(after);
    if (cursor === undefined) return;
    if (cursor === after || !ids.every((id) => uploadIdPattern.test(id)))
      throw createRefusalError("Its list of erased files is invalid.");
    makeFolder(folder);
    for (const id of ids) writeFileSync(join(folder, id), "");
    syncFolderSync(folder);
    writeFileAtomic(cursorPath, encodeUtf8(cursor));
    after = cursor;
  }
}
