/** The thread that `buckets.ts` starts. It answers each bucket with its hashes. */
import { parentPort } from "node:worker_threads";
import { type Bucket, hashBucket } from "./bucket.ts";

parentPort?.on("message", (bucket: Bucket) => {
  const hashed = hashBucket(bucket);
  parentPort?.postMessage(hashed, "rows" in hashed ? [hashed.rows.bytes.buffer] : []);
});
