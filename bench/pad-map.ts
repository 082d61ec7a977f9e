/** Makes a stopped notary's map as large as with many cases. This takes seconds, while creating the cases takes far longer. */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { custodyContentType, keyThumbprint } from "@attestry/core";
import { bucketCount, createStateMap, eventsKey, type StateMap } from "@attestry/core/map";
import { indexLength, listItemLength } from "../packages/core/src/map/map-keys.ts";
import { openMapFile } from "../packages/notary/src/log/map/map-file.ts";
import { dataFolder } from "../packages/platform/src/folder/data-folder.ts";
import { openOrCreateSigner } from "../packages/platform/src/keys/file-signer.ts";

const itemsPerCase = 4;

/** The notary must have at least one case. Its log and tables stay small, so it would fail an audit afterward. */
export async function padMap(data: string, caseCount: number): Promise<void> {
  const folder = dataFolder(data);
  const file = await openMapFile(folder.map, await openOrCreateSigner(join(folder.keys, "log-es256.pem")));
  const { covered } = file;
  if (covered === undefined) throw new Error(`${folder.map} was not saved`);
  const map = createStateMap(file);

  const signer = keyThumbprint((await openOrCreateSigner(folder.custodyKey)).publicKey);
  for (const kind of [custodyContentType, "application/vnd.attestry.case"])
    padList(map, eventsKey(signer, kind, "vault cases"), caseCount);

  // In the order of the buckets, so that each bucket is saved only once.
  const itemCount = itemsPerCase * caseCount;
  for (let position = 0; position < itemCount; position++) {
    const key = randomBytes(32);
    key.writeUInt16BE(Math.floor((position * bucketCount) / itemCount));
    map.set(key, randomBytes(38));
    if (file.isFull) await file.save(covered);
  }

  map.root();
  await file.save(covered);
  file.close();
}

/** Puts items before the list that name its first entry, each with another tag. */
function padList(map: StateMap, key: Uint8Array, itemCount: number): void {
  const list = map.get(key);
  if (list === undefined) throw new Error("the map has no list of cases");

  const padding = randomBytes(listItemLength * itemCount);
  for (let offset = 0; offset < padding.length; offset += listItemLength)
    padding.set(list.subarray(0, indexLength), offset);
  map.set(key, Buffer.concat([padding, list]));
}
