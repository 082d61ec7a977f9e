/** The options of `attestry up` for anchoring, and the ledgers and authorities that they name. */

import { mkdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { AttestryError, decodeLossyText, isAttestryError } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { BridgeOptions } from "@attestry/ledger/corda";
import type { EvmAccount } from "@attestry/ledger/evm";
import { findProxyAgent } from "@attestry/platform/internal/process-proxy";
import type { LedgerConfig } from "@attestry/server";
import { nodeUrl, parseWholeNumber } from "../settings/cli-settings.ts";
import { parseMaxGasPrice } from "../settings/ledger-fees.ts";
import { readTimeStampAuthority } from "../settings/time-stamp-authority.ts";
import { readChannelFile } from "./fabric-channel-file.ts";
import type { FileCopies } from "./missing-files.ts";
import { createNetworkLedger, loadNetwork } from "./network-ledger.ts";

export interface AnchoringOptions {
  /** Addresses of nodes; `false` for --no-ledger. */
  readonly ledger?: readonly string[] | boolean;
  readonly contract?: readonly string[];
  readonly network?: string;
  readonly member?: string;
  readonly ledgerKey?: string;
  readonly finality?: string;
  readonly maxGasPrice?: string;
  readonly fabric?: readonly string[];
  readonly corda?: readonly string[];
  readonly tsa?: readonly string[];
  readonly runBy?: readonly string[];
  readonly anchorEvery?: string;
  readonly ledgerRegisters?: readonly string[];
}

/**
 * @throws USAGE, USAGE_FILE, NOT_FOUND, MALFORMED_*: errors in options and files are reported before anything starts
 */
export async function configureLedgers(
  options: AnchoringOptions,
  dataDir: string,
  loadLedger: FileCopies["loadLedger"] = (_setting, load) => load(),
): Promise<LedgerConfig[]> {
  const nodes = Array.isArray(options.ledger) ? (options.ledger as readonly string[]).map(nodeUrl) : [];
  const contracts = options.contract ?? [];
  const nodesByChain = contracts.length === 1 && nodes.length > 0 ? [nodes] : nodes.map((url) => [url]);
  if (nodesByChain.length !== contracts.length) {
    const message =
      "--ledger and --contract require each other, one contract for each ledger. Several nodes of one chain take one --contract.";
    throw new AttestryError("USAGE", message);
  }
  const intervalSeconds = options.anchorEvery;
  const schedule =
    intervalSeconds === undefined
      ? {}
      : { everyMs: parseWholeNumber(intervalSeconds, "--anchor-every", 1, secondsPerDay) * 1000 };
  const finality =
    options.finality === undefined ? {} : { finality: parseWholeNumber(options.finality, "--finality", 0, 1_000_000) };
  const evmSettings = { ...finality, ...schedule, maxGasPrice: parseMaxGasPrice(options.maxGasPrice) };
  const authorities = (options.tsa ?? []).map((text) => readTimeStampAuthority(text));
  const server = await import("@attestry/server");
  const { cordaLedger, evmLedger, fabricLedger, localLedger, timeStampAuthority } = server;
  const { network, member, fabric = [], corda = [] } = options;
  if (member !== undefined && network === undefined) {
    throw new AttestryError("USAGE", "--member names a member of a network: give --network as well.");
  }
  const ledgersFromFiles = await Promise.all([
    ...(network === undefined ? [] : [network]).map((folder) =>
      loadLedger(`network ${folder} ${member}`, async () =>
        createNetworkLedger(server, await loadNetwork(folder, member), evmSettings),
      ),
    ),
    ...fabric.map((file) =>
      loadLedger(`fabric ${file}`, async () => fabricLedger({ ...(await readChannelFile(file)), ...schedule })),
    ),
    ...corda.map((text) =>
      loadLedger(`corda ${text}`, async () => cordaLedger({ ...(await readCordaBridgeOptions(text)), ...schedule })),
    ),
  ]);
  const isLocal = options.ledger !== false && nodes.length + ledgersFromFiles.length === 0;
  const { ledgerKey } = options; // a key file that the user named is never created: the name may be mistyped
  const account =
    nodes.length === 0 ? undefined : await loadAccount(accountKeyPath(ledgerKey, dataDir), ledgerKey === undefined);
  return [
    ...(isLocal ? [localLedger({ folder: join(dataDir, "ledger"), ...schedule })] : []),
    ...(account === undefined
      ? []
      : nodesByChain.map(([url = "", ...fallbackUrls], index) =>
          evmLedger({ url, fallbackUrls, contract: contracts[index] ?? "", account, ...evmSettings }),
        )),
    ...ledgersFromFiles,
    ...authorities.map((authority) => timeStampAuthority({ ...authority, ...schedule })),
  ];
}

/**
 * @param text The bridge's address, "=", and the path of a file with the token, optionally followed by certificates in
 * PEM.
 * @throws USAGE, NOT_FOUND
 */
export async function readCordaBridgeOptions(text: string): Promise<BridgeOptions> {
  const separatorIndex = text.lastIndexOf("=");
  if (separatorIndex < 1 || separatorIndex === text.length - 1)
    throw new AttestryError("USAGE", `--corda takes URL=TOKEN_FILE, not "${text}".`);
  const file = text.slice(separatorIndex + 1);
  const bytes = await readFile(file).catch((cause: unknown) => {
    throw new AttestryError("NOT_FOUND", `${file} cannot be read. It should contain the token of the Corda bridge.`, {
      cause,
    });
  });
  const content = decodeLossyText(bytes);
  const [token = "", tlsRoots] = content.split(/(-----BEGIN .*)/s);
  return { url: nodeUrl(text.slice(0, separatorIndex)), token: token.trim(), tlsRoots, findAgent: findProxyAgent };
}

/** Parses `--run-by`. A name may contain "=", as that of a certificate does. @throws USAGE */
export function parseRunBy(texts: readonly string[] = []): Map<string, string> {
  return new Map(
    texts.map((text) => {
      const [, name, organization] = /^\s*(\S.*?)\s*=\s*([^=]*[^=\s])\s*$/.exec(text) ?? [];
      if (name !== undefined && organization !== undefined) return [name, organization];
      throw new AttestryError("USAGE", `--run-by takes NAME=ORGANIZATION, not "${text}".`);
    }),
  );
}

/** The key file of the sending account. */
export function accountKeyPath(option: string | undefined, dataDir: string): string {
  return option ?? join(dataDir, "keys", "ledger.key");
}

/**
 * Loads the account that sends transactions. A missing key file is created if `createIfMissing` is set.
 * @throws USAGE_FILE, NOT_FOUND, MALFORMED_KEY
 */
export async function loadAccount(path: string, createIfMissing: boolean): Promise<EvmAccount> {
  const { createAccountFile, openAccountFile } = await import("@attestry/ledger/evm");
  try {
    return await openAccountFile(path);
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "NOT_FOUND") throw error;
    if (!createIfMissing)
      throw new AttestryError("NOT_FOUND", `${error.message} Create one: attestry ledger account`, {
        cause: error,
      });
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    return createAccountFile(path);
  }
}

/** Describes a ledger or time stamp authority in one line. */
export function describeLedger({ kind, name }: LedgerConfig): string {
  if (kind === "authority") return `stamps    ${name}`;
  return `ledger    ${name === "local" ? "a local Ethereum chain, in the data folder (attestry status shows its URL)" : name}`;
}
