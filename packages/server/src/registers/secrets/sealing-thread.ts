/** The worker thread of `Secrets.sealMany`. It gets the registers' key as `workerData`. */
import { parentPort, workerData } from "node:worker_threads";
import { pack } from "../../system/packed.ts";
import { createSealer, type NewValue } from "./sealer.ts";

const { seal } = createSealer(workerData);

parentPort?.on("message", (values: readonly NewValue[]) => {
  const sealed = values.map(({ field, value }) => seal(field, value));
  const packed = pack(sealed.flatMap(({ digest, secret }) => [digest, secret.digest, secret.sealed, secret.lookUp]));
  parentPort?.postMessage(packed, [packed.bytes.buffer]);
});
