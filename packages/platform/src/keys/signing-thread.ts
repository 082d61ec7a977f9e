/** The thread of `withSigningThread`. Its data is the key, and the name of its hash function. */

import { type KeyObject, sign } from "node:crypto";
import { workerData } from "node:worker_threads";
import { serveTasks } from "@attestry/files/internal/serve";
import { type PackedValues, packValues, unpackValues } from "../system/pack-values.ts";

export interface SigningKey {
  readonly key: KeyObject;
  readonly digest: string | null;
}

const { key, digest }: SigningKey = workerData;

serveTasks((batch: PackedValues<Uint8Array>, { transfer }) => {
  const packed = packValues(unpackValues(batch).map((data) => sign(digest, data, { key, dsaEncoding: "ieee-p1363" })));
  transfer(packed.bytes.buffer);
  return packed;
});
