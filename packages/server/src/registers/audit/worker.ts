/** A thread that replays records: answers each range of records with the inconsistencies in it. */

import { parentPort, workerData } from "node:worker_threads";
import { openStorage } from "../../db/storage.ts";
import { dataFolder } from "../../folder/data-folder.ts";
import { openRegisterStore } from "../store.ts";
import { createRangeCheck } from "./records.ts";
import type { Answered, Asked, StorageLocation } from "./threads.ts";

const { data, database } = workerData as StorageLocation;
const storage = await openStorage(dataFolder(data), database);
const store = await openRegisterStore(storage, { readOnly: true }).finally(() => storage.close());
const check = createRangeCheck(store);

parentPort?.on("message", async ({ id, range }: Asked) => {
  parentPort?.postMessage({ id, checked: await check(range) } satisfies Answered);
});
