/** A witness with its HTTP server, over its own data folder. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { AttestryError, type Signer } from "@attestry/core";
import {
  checkNoNotary,
  createDataFolder,
  type DataFolder,
  witnessKeyFiles,
} from "@attestry/platform/internal/data-folder";
import { warnOfNetworkShare } from "@attestry/platform/internal/folder";
import { type HttpOptions, listen, stopServer } from "@attestry/platform/internal/http-server";
import { checkFipsProvider, openOrCreateSigner } from "@attestry/platform/internal/keys";
import { isLoopback } from "@attestry/platform/internal/system";
import { replaceTls, type Tls } from "@attestry/platform/internal/tls";
import { pino } from "pino";
import { createWitness, type Witness, type WitnessOptions } from "./witness.ts";
import { createWitnessApp } from "./witness-app.ts";
import { loadWitnessName } from "./witness-name.ts";
import { witnessLimits } from "./witness-routes.ts";
import { openWitnessState, type WitnessState } from "./witness-state.ts";
import { openWitnessWatermark } from "./witness-watermark.ts";

export interface WitnessServerOptions extends HttpOptions, Pick<WitnessOptions, "listed"> {
  /** Data folder; created if it does not exist. */
  readonly data: string;
  /** C2SP verifier keys of the logs that the witness cosigns. */
  readonly logs: readonly string[];
  /** The witness's name in signature lines. Default: its last name, at first derived from its key. */
  readonly name?: string;
  /** The address to listen on. Default 127.0.0.1. */
  readonly host?: string;
  /** Default 8081; 0 picks a free port. */
  readonly port?: number;
  readonly passphrase?: string;
}

export interface RunningWitness {
  readonly url: string;
  readonly witness: Witness;
  /** Uses another TLS certificate for new connections. @throws as `RunningServer.replaceTls` */
  replaceTls(tls: Tls): void;
  close(): Promise<void>;
}

/** @throws CONFLICT_LOCKED, MALFORMED_KEY, USAGE, USAGE_FILE, USAGE_PASSPHRASE, FATAL_CORRUPT, UNAVAILABLE_STORAGE */
export async function startWitness(options: WitnessServerOptions): Promise<RunningWitness> {
  checkFipsProvider();
  const folder = createDataFolder(options.data);
  warnOfNetworkShare(folder.folder, options.logger);
  checkNoNotary(folder);
  checkStateExists(folder);
  const state = await openWitnessState(folder.witness);
  try {
    return await startWithState(state, options, folder);
  } catch (error) {
    await state.close();
    throw error;
  }
}

/**
 * The state is created before the keys. Keys without state mean that the witness has lost its record of what it
 * cosigned, and could cosign another history under the same name.
 */
function checkStateExists({ keys, witness }: DataFolder): void {
  const hasKeys = existsSync(join(keys, witnessKeyFiles.ed25519));
  if (!hasKeys || (statSync(witness, { throwIfNoEntry: false })?.size ?? 0) > 0) return;
  const message = `The witness has keys, but ${witness}, its record of cosigned checkpoints, is missing. Restore it from a backup, or start in another folder, with new keys.`;
  throw new AttestryError("FATAL_CORRUPT", message, { data: { path: witness } });
}

async function startWithState(
  state: WitnessState,
  options: WitnessServerOptions,
  folder: DataFolder,
): Promise<RunningWitness> {
  const { host = "127.0.0.1", port = 8081, passphrase, logger = pino({ level: "silent" }) } = options;
  const loadSigner = (file: string, algorithm: "EdDSA" | "ML-DSA-44"): Promise<Signer> =>
    openOrCreateSigner(join(folder.keys, file), { algorithm, passphrase });
  const keys = {
    ed25519: await loadSigner(witnessKeyFiles.ed25519, "EdDSA"),
    mlDsa44: await loadSigner(witnessKeyFiles.mlDsa44, "ML-DSA-44"),
  };
  const name = await loadWitnessName(options.name, {
    folder: folder.folder,
    key: keys.ed25519.publicKey,
    state,
    logger,
  });
  const watermark = await openWitnessWatermark(folder.folder, keys.ed25519, state, logger);
  const witness = createWitness({ name, keys, logs: options.logs, listed: options.listed, state, watermark });
  const rateLimit = isLoopback(host) ? undefined : witnessLimits.requestRate;
  const app = await createWitnessApp({ ...options, witness, logger, ...(rateLimit && { rateLimit }) });
  const url = await listen(app, host, port);
  logger.info({ url, name }, "witness listening");
  let closing: Promise<void> | undefined;
  return {
    url,
    witness,
    replaceTls: (tls) => replaceTls(app, tls),
    close(): Promise<void> {
      closing ??= stopServer(app, 5000).then(watermark.close).then(state.close);
      return closing;
    },
  };
}
