/** The thread that `buckets.ts` starts. It answers each bucket with its hashes. */
import { serve } from "@attestry/files/internal/serve";
import { type Bucket, hashBucket } from "./bucket.ts";

serve((bucket: Bucket, { move }) => {
  const hashed = hashBucket(bucket);
  if ("rows" in hashed) move(hashed.rows.bytes.buffer);
  return hashed;
});
