/** Reads and hashes a large file while the main thread hashes its frames. */
import { serve } from "@attestry/files/internal/serve";
import { hashPrefixes } from "./prefixes.ts";
import { fill, type Ring } from "./ring.ts";

export interface HashRequest {
  readonly ring: Ring;
  readonly descriptor: number;
  readonly size: number;
}

serve(({ ring, descriptor, size }: HashRequest) => hashPrefixes(fill(ring, descriptor, size), size));
