/** The worker thread of `Secrets.encryptMany`. It gets the registers' key as `workerData`. */

import { workerData } from "node:worker_threads";
import { serveTasks } from "@attestry/files/internal/serve";
import { packValues } from "@attestry/platform/internal/system";
import { createValueCipher, type NewValue } from "./value-cipher.ts";

const { encryptValue } = createValueCipher(workerData);

serveTasks((values: readonly NewValue[], { transfer }) => {
  const encrypted = values.map(({ field, value }) => encryptValue(field, value));
  const packed = packValues(
    encrypted.flatMap(({ digest, secret }) => [digest, secret.digest, secret.sealed, secret.lookUp]),
  );
  transfer(packed.bytes.buffer);
  return packed;
});
