/** Hashes a large file while the main thread hashes its frames. */
import { parentPort, workerData } from "node:worker_threads";
import { type HashRequest, hashPrefixes } from "./prefixes.ts";

parentPort?.postMessage(hashPrefixes(workerData as HashRequest));
