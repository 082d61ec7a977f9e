/**
 * A local Ethereum chain of one node, for trials: anvil (https://getfoundry.sh/anvil), with its state in a folder. It
 * ends with the process that started it, however that ends, and is restarted if it dies.
 */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { AttestryError, decodeHex } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { backOff, pause, retry } from "@attestry/core/retry";
import type { ListeningMessage, SaveRequest, SaveResponse } from "./anvil-watchdog.ts";
import { createRpcClient } from "./rpc-client.ts";

export interface AnvilOptions {
  /**
   * Folder of `chain.json`; created if it does not exist. A crash of node or machine can lose the blocks since
   * the last `save`; a regular stop loses nothing. Without a folder the chain is not saved.
   */
  readonly folder?: string;
  /** The port to listen on, at the loopback address. Default: a free port. */
  readonly port?: number;
  /** Further arguments for anvil. */
  readonly moreArguments?: readonly string[];
}

export interface Anvil {
  readonly url: string;
  readonly chainId: number;
  /** Process id of the running node; undefined while it restarts. */
  readonly pid: number | undefined;
  /** Resolves once every block so far is on disk. @throws UNAVAILABLE_LEDGER */
  save(): Promise<void>;
  /** Ends the node once its state is on disk. */
  close(): Promise<void>;
}

export const anvilChainId = 31337;

/** The fork that this version of anvil runs by default, by solc's name for it. */
export const anvilEvmVersion = "osaka";

/**
 * Key of the first account that anvil funds, 32 bytes: public and the same on every machine, so only suitable for a
 * chain on this machine.
 */
export const anvilAccountKey: Uint8Array = decodeHex(
  "ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80",
);

/** Funds an account of a local chain. @param account its address */
export async function fundOnAnvil({ url }: Pick<Anvil, "url">, account: string): Promise<void> {
  await createRpcClient(url, 60_000).call("anvil_setBalance", [account, "0x56bc75e2d63100000"]);
}

/**
 * Resolves when the node listens.
 * @throws UNAVAILABLE_LEDGER when it cannot be started, e.g. because the port is in use
 */
export async function startAnvil(options: AnvilOptions = {}): Promise<Anvil> {
  let isClosing = false;
  let node = await runNode(options);
  const { port } = node; // callers know the port, so it stays the same from now on
  restartOnExit();

  function restartOnExit(): void {
    node.watchdog.once("exit", () => void restart());
    if (node.watchdog.exitCode !== null) void restart();
  }

  async function restart(): Promise<void> {
    const retryDelayMs = (failures: number): number => backOff(failures + 1, 50, 10_000);
    const start = async () => (isClosing ? undefined : runNode({ ...options, port }));
    await pause(retryDelayMs(0), { ref: false });
    const restartedNode = await retry(start, (_, failures) => retryDelayMs(failures), { ref: false });
    if (restartedNode === undefined) return;
    node = restartedNode;
    if (isClosing) await stop(node);
    else restartOnExit();
  }

  return {
    url: `http://127.0.0.1:${port}`,
    chainId: anvilChainId,
    get pid() {
      return hasEnded(node.watchdog) ? undefined : node.pid;
    },
    save: async () => (options.folder === undefined ? undefined : node.save()),
    close: async () => {
      isClosing = true;
      await stop(node);
    },
  };
}

interface RunningNode extends ListeningMessage, Pick<Anvil, "save"> {
  readonly watchdog: ChildProcess;
}

// Keeps the states of the last 64 blocks, in memory. By default, anvil writes every old state into the home folder.
const nodeArguments = ["--prune-history", "64"];

async function runNode({ folder, port = 0, moreArguments = [] }: AnvilOptions): Promise<RunningNode> {
  const file = folder === undefined ? "" : join(folder, "chain.json");
  if (folder !== undefined) {
    await mkdir(folder, { recursive: true });
    await awaitFormerWatchdog(file);
  }
  const loadArguments = existsSync(file) ? ["--load-state", file] : [];
  const programArguments = ["--port", String(port), ...nodeArguments, ...loadArguments, ...moreArguments];
  const watchdogFile = fileURLToPath(new URL("./anvil-watchdog.ts", import.meta.url));
  const watchdog = spawn(process.execPath, [watchdogFile, file, findAnvilBinary(), ...programArguments], {
    stdio: ["ignore", "ignore", "ignore", "ipc"],
    windowsHide: true,
    detached: process.platform !== "win32", // otherwise Ctrl-C would end the node before the processes that use it
  });
  const exitFailure = once(watchdog, "exit").then(() => {
    const hint = port === 0 ? "" : ` Is port ${port} in use?`;
    throw new AttestryError("UNAVAILABLE_LEDGER", `The local ledger (anvil) cannot be started.${hint}`);
  });
  const listening = once(watchdog, "message").then(([message]) => message as ListeningMessage);
  const { pid, port: actualPort } = await Promise.race([listening, exitFailure]);
  exitFailure.catch(() => {}); // harmless: awaited elsewhere
  watchdog.unref();
  watchdog.channel?.unref();
  return { watchdog, pid, port: actualPort, save: createSaver(watchdog) };
}

function createSaver(watchdog: ChildProcess): Anvil["save"] {
  const pendingSaves = new Map<number, PromiseWithResolvers<void>>();
  let nextId = 0;
  function handleResponse({ id, failure }: SaveResponse): void {
    const message = `The local ledger (anvil) cannot be saved. ${failure}`;
    if (failure === undefined) pendingSaves.get(id)?.resolve();
    else pendingSaves.get(id)?.reject(new AttestryError("UNAVAILABLE_LEDGER", message));
    pendingSaves.delete(id);
    if (pendingSaves.size === 0) watchdog.channel?.unref();
  }
  const fail = (id: number): void => handleResponse({ id, failure: "Its process has ended." });
  watchdog.on("message", (response) => handleResponse(response as SaveResponse));
  watchdog.once("disconnect", () => [...pendingSaves.keys()].forEach(fail));
  return () => {
    const id = nextId++;
    const pendingSave = Promise.withResolvers<void>();
    pendingSaves.set(id, pendingSave);
    watchdog.channel?.ref();
    watchdog.send({ id } satisfies SaveRequest, (error) => error && fail(id));
    return pendingSave.promise;
  };
}

function hasEnded({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null;
}

async function stop({ watchdog }: RunningNode): Promise<void> {
  if (hasEnded(watchdog)) return;
  watchdog.ref();
  const exited = once(watchdog, "exit");
  watchdog.disconnect();
  await exited;
}

const formerWatchdogTimeoutMs = 20_000;

/** Waits for the previous watchdog: if its parent was killed, it saves the chain before it ends. */
async function awaitFormerWatchdog(file: string): Promise<void> {
  const readPid = (): Promise<number> => readFile(`${file}.keeper`, "utf8").then(Number, fallbackIf(isMissing, 0));
  const formerPid = await readPid();
  if (formerPid > 0)
    await waitFor(async () => !isRunning(formerPid) || (await readPid()) !== formerPid, formerWatchdogTimeoutMs, 20);
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

/**
 * Finds anvil's native binary. The npm package's wrapper script would be another process that could outlive this one.
 */
function findAnvilBinary(): string {
  const machine = `${process.platform}-${process.arch === "x64" ? "amd64" : process.arch}`;
  const name = process.platform === "win32" ? "anvil.exe" : "anvil";
  try {
    return createRequire(import.meta.url).resolve(`@foundry-rs/anvil-${machine}/bin/${name}`);
  } catch (cause) {
    const message = `The local ledger (anvil) is not installed, or has no build for ${machine}. Install Attestry without --omit=optional, or use --ledger or --no-ledger.`;
    throw new AttestryError("UNAVAILABLE_LEDGER", message, { cause });
  }
}
