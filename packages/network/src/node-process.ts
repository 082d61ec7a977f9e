/** Runs a node's program as a local process that outlives the command that started it. */

import { spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { mkdir, readFile, realpath, rm, rmdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { poll, waitFor } from "@attestry/core/internal/every";
import { looseObject, v, wholeNumber } from "@attestry/core/internal/schema";
import { isListening } from "./free-ports.ts";
import { findJson, writeJson } from "./network-folder.ts";
import { identifyProcess, isRunning, type ProcessIdentity } from "./process-identity.ts";

export interface ProcessRecord extends ProcessIdentity {
  /** The folder in which the process was started. */
  readonly folder?: string;
  /** The node's JSON-RPC address. */
  readonly url: string;
  /** The socket for administrators' calls, which only its owner can open; empty if the process has none. */
  readonly ipc: string;
}

const identityFields = { pid: wholeNumber(1), started: v.string() };
const processRecordSchema = looseObject({
  ...identityFields,
  folder: v.exactOptional(v.string()),
  url: v.string(),
  ipc: v.string(),
});

/** The file that records a node's process from its start until it listens on its port. */
const startingFileOf = (folder: string): string => join(folder, "starting.json");
const recordFileOf = (folder: string): string => join(folder, "process.json");
export const logFileOf = (folder: string): string => join(folder, "node.log");

/** The process that last ran in the folder, whether or not it still runs. */
export function readLastProcess(folder: string): Promise<ProcessRecord | undefined> {
  return findJson(recordFileOf(folder), processRecordSchema);
}

/**
 * The folder's process, if it is still running.
 * @throws USAGE if this folder is a copy and the process runs from the original; a folder that was moved is accepted
 */
export async function findRunningProcess(folder: string): Promise<ProcessRecord | undefined> {
  const record = await readLastProcess(folder);
  if (record === undefined || !(await isRunning(record))) return undefined;
  const originalFolder = record.folder ?? folder;
  const isRecordedAtOriginal = (await readLastProcess(originalFolder))?.pid === record.pid;
  if (!isRecordedAtOriginal || (await realpath(originalFolder)) === (await realpath(folder))) return record;
  const message = `${folder} is a copy, and the node runs from ${originalFolder}. Use the network's folder there, or stop its nodes first.`;
  throw new AttestryError("USAGE", message);
}

export interface StartProcessOptions {
  readonly folder: string;
  readonly program: string;
  readonly arguments: readonly string[];
  /** Variables to add to the current process's environment. */
  readonly environment?: Readonly<Record<string, string>>;
  readonly ipc?: string;
  /**
   * A pattern that finds the address in the program's output; or the program's ports on 127.0.0.1, where the first
   * gives the address.
   */
  readonly readySignal: RegExp | readonly number[];
  readonly timeoutMs?: number;
}

/** Runs the program only after a line of input, so a start that is killed leaves no unrecorded process. */
const launcher = process.platform === "win32" ? [] : ["/bin/sh", "-c", 'read -r _ && exec "$@" </dev/null', "sh"];

/**
 * Resolves when the program says where it listens.
 * @throws UNAVAILABLE_LEDGER with its last output if it exits or stays silent
 */
export async function startProcess(options: StartProcessOptions): Promise<ProcessRecord> {
  const { folder, program, environment, ipc = "", readySignal, timeoutMs = 60_000 } = options;
  await mkdir(folder, { recursive: true });
  await stopUnfinished(folder);
  const logDescriptor = openSync(logFileOf(folder), "w", 0o600);
  const [command = program, ...args] = [...launcher, program, ...options.arguments];
  const child = spawn(command, args, {
    env: { ...process.env, ...environment },
    stdio: ["pipe", logDescriptor, logDescriptor],
    detached: true,
    windowsHide: true,
  });
  closeSync(logDescriptor);
  const spawnFailure = new Promise<never>((_, reject) => child.once("error", reject));
  spawnFailure.catch(() => {}); // harmless: awaited elsewhere
  child.unref();
  const identity = child.pid === undefined ? undefined : await identifyProcess(child.pid);
  if (identity !== undefined) await writeJson(startingFileOf(folder), identity);
  child.stdin?.on("error", () => {}).end("\n"); // harmless: an exit is reported below
  let url: string | undefined;
  async function isListeningOrExited(): Promise<boolean> {
    const output = await Promise.race([readFile(logFileOf(folder), "utf8"), spawnFailure]);
    url = readySignal instanceof RegExp ? readySignal.exec(output)?.[1] : await findAddressIfListening(readySignal);
    return (url !== undefined && identity !== undefined) || child.exitCode !== null || child.signalCode !== null;
  }
  await waitFor(isListeningOrExited, timeoutMs, 25);
  const record = url === undefined ? undefined : identity && { ...identity, folder, url: `http://${url}`, ipc };
  if (record === undefined) child.kill("SIGKILL");
  else await writeJson(recordFileOf(folder), record);
  await rm(startingFileOf(folder), { force: true });
  if (record === undefined) throw await failedStartError(program, folder);
  return record;
}

/** The error for a failed start, with the last lines of the log joined into one. */
export async function failedStartError(program: string, folder: string): Promise<AttestryError> {
  const lastLines = (await readFile(logFileOf(folder), "utf8"))
    .trim()
    .split(/\s*\n\s*/)
    .slice(-3)
    .join(" | ");
  return new AttestryError(
    "UNAVAILABLE_LEDGER",
    `${program} does not start. ${logFileOf(folder)} ends with: ${lastLines}`,
  );
}

async function findAddressIfListening(ports: readonly number[]): Promise<string | undefined> {
  for (const port of ports) if (!(await isListening(port))) return undefined;
  return `127.0.0.1:${ports[0]}`;
}

/**
 * As `Promise.all`, but rejects only after all starts have settled, so that every running process is recorded and can
 * be stopped.
 */
export async function awaitAllStarts<T>(starts: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(starts); // harmless: awaited elsewhere
  return Promise.all(starts);
}

/** Resolves when the process has ended; after `timeoutMs` it is killed. */
export async function stopProcess(folder: string, timeoutMs = 20_000): Promise<boolean> {
  const record = await findRunningProcess(folder);
  if (record === undefined) return stopUnfinished(folder);
  await terminate(record, timeoutMs);
  if (record.ipc !== "") {
    await rm(record.ipc, { force: true });
    await rmdir(dirname(record.ipc)).catch(() => {}); // harmless: clean-up; the folder was created for the socket
  }
  return true;
}

/** Ends the process whose start was interrupted, if there is one. */
async function stopUnfinished(folder: string): Promise<boolean> {
  const file = startingFileOf(folder);
  const record = await findJson(file, looseObject(identityFields));
  if (record === undefined) return false;
  const wasRunning = await isRunning(record);
  if (wasRunning) await terminate(record, 20_000);
  await rm(file, { force: true });
  return wasRunning;
}

async function terminate(identity: ProcessIdentity, timeoutMs: number): Promise<void> {
  const hasEnded = async (): Promise<boolean> => !(await isRunning(identity));
  sendSignal(identity, "SIGTERM");
  if (await waitFor(hasEnded, timeoutMs, 25)) return;
  sendSignal(identity, "SIGKILL");
  await poll(hasEnded, Boolean, 25);
}

/** Does nothing if the process has ended since it was last seen. */
function sendSignal({ pid }: ProcessIdentity, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
  }
}
