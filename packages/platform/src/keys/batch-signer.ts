/**
 * Makes many signatures with one message to a thread. Handing a single signature to Node's thread pool takes the main
 * thread almost as long as making it.
 */

import type { Signer } from "@attestry/core/signing";
import { createThreadPool } from "@attestry/files/internal/threads";
import { type PackedValues, packValues, unpackValues } from "../system/pack-values.ts";
import { digestByAlgorithm, threadKey } from "./file-signer.ts";
import type { SigningKey } from "./signing-thread.ts";

/**
 * The smallest batch that is signed on the thread. For a smaller one, starting the thread takes longer than it saves.
 */
const minThreadBatchSize = 100;

interface SignRequest {
  readonly data: Uint8Array;
  readonly resolve: (signature: Uint8Array | Promise<Uint8Array>) => void;
  readonly reject: (error: unknown) => void;
}

/** Signatures that are asked for without an `await` between them form a batch. Only a key from a file gets a thread. */
export function withSigningThread(signer: Signer): Signer {
  const key = threadKey(signer);
  if (key === undefined) return signer;
  const { publicKey } = signer;
  const signingKey: SigningKey = { key, digest: digestByAlgorithm[publicKey.algorithm] };
  const module = new URL("./signing-thread.ts", import.meta.url);
  const thread = createThreadPool<PackedValues<Uint8Array>, PackedValues<Uint8Array>>(module, {
    workerData: signingKey,
    resourceLimits: { maxYoungGenerationSizeMb: 8 },
  });
  const pendingRequests: SignRequest[] = [];

  async function signOnThread(batch: readonly SignRequest[]): Promise<void> {
    const packed = packValues(batch.map(({ data }) => data));
    const signatures = unpackValues(await thread.run(packed, { transferList: [packed.bytes.buffer] }));
    for (const [index, { resolve }] of batch.entries()) resolve((signatures[index] as Uint8Array).slice());
  }

  function signPending(): void {
    const batch = pendingRequests.splice(0);
    if (batch.length < minThreadBatchSize) for (const { data, resolve } of batch) resolve(signer.sign(data));
    else
      signOnThread(batch).catch((error: unknown) => {
        for (const { reject } of batch) reject(error);
      });
  }

  return {
    publicKey,
    sign: (data) =>
      new Promise((resolve, reject) => {
        if (pendingRequests.push({ data, resolve, reject }) === 1) queueMicrotask(signPending);
      }),
  };
}
