/** Reads and hashes a large file while the main thread hashes its frames. */
import { parentPort, workerData } from "node:worker_threads";
import { hashPrefixes } from "./prefixes.ts";
import { fill, type Ring } from "./ring.ts";

export interface HashRequest {
  readonly ring: Ring;
  readonly descriptor: number;
  readonly size: number;
}

const { ring, descriptor, size } = workerData as HashRequest;
parentPort?.postMessage(hashPrefixes(fill(ring, descriptor, size), size));
