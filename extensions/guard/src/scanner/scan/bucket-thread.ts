/** The thread that `hash-on-threads.ts` starts. It returns the hashes of each bucket. */
import { serveTasks } from "@attestry/files/internal/serve";
import { type Bucket, hashBucket } from "./hash-bucket.ts";

serveTasks((bucket: Bucket, { transfer }) => {
  const hashed = hashBucket(bucket);
  if ("rows" in hashed) transfer(hashed.rows.bytes.buffer);
  return hashed;
});
