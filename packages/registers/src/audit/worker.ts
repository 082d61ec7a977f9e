/** A thread that replays records: answers each range of records with the inconsistencies in it. */

import { workerData } from "node:worker_threads";
import { serveTasks } from "@attestry/files/internal/serve";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { openStorage } from "@attestry/platform/internal/db";
import { openRegisterStore } from "../store/register-store.ts";
import { createRangeCheck } from "./check-record-range.ts";
import type { StorageLocation } from "./check-records.ts";

const { data, database } = workerData as StorageLocation;
const storage = await openStorage(dataFolder(data), database);
const store = await openRegisterStore(storage, { readOnly: true }).finally(() => storage.close());
serveTasks(createRangeCheck(store));
