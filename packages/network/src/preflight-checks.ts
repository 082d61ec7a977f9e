/**
 * Checks before a node starts on this machine: disk, clock, ports, versions. All throw UNAVAILABLE_LEDGER with a
 * message that says what to do.
 */

import { execFile } from "node:child_process";
import { stat, statfs } from "node:fs/promises";
import { promisify } from "node:util";
import { AttestryError } from "@attestry/core";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { isPortFree } from "./free-ports.ts";
import { listNodeFolders, type NetworkFolder, networkPathsOf } from "./network-folder.ts";
import { logFileOf } from "./node-process.ts";

const unavailableError = (message: string, cause?: unknown): AttestryError =>
  new AttestryError("UNAVAILABLE_LEDGER", message, { cause });

/** The free disk space that a node needs, in MiB. A node whose disk fills up can damage its database. */
const minFreeMib = 512;

export async function checkDisk({ path }: Pick<NetworkFolder, "path">): Promise<void> {
  const { bavail, bsize } = await statfs(path);
  const freeMib = Math.floor((bavail * bsize) / 2 ** 20);
  if (freeMib < minFreeMib)
    throw unavailableError(
      `The disk of ${path} has ${freeMib} MiB free, and the nodes need ${minFreeMib}. Free some space, or move the folder.`,
    );
}

/**
 * Throws if the clock is more than a minute behind a node's last run. Nodes produce no block while the clock is behind
 * their last block.
 */
export async function checkClock({ path }: NetworkFolder): Promise<void> {
  for (const name of await listNodeFolders(path)) {
    const file = logFileOf(networkPathsOf(path).nodeFolder(name));
    const lastRunAt = (await stat(file).catch(fallbackIf(isMissing, undefined)))?.mtime;
    if (lastRunAt === undefined || lastRunAt.getTime() < Date.now() + 60_000) continue;
    const timesText = `The clock says ${new Date().toISOString()}, and ${name} last ran at ${lastRunAt.toISOString()}.`;
    throw unavailableError(`${timesText} Set the clock. If it is right now, delete ${file}.`);
  }
}

export async function checkPorts(node: string, ports: readonly number[]): Promise<void> {
  for (const port of ports)
    if (!(await isPortFree(port)))
      throw unavailableError(
        `Port ${port} of ${node} is taken, and the other nodes expect this port. Stop the program that listens there.`,
      );
}

export const isVersionAtLeast = (version: string, minVersion: string): boolean =>
  version.localeCompare(minVersion, "en", { numeric: true }) >= 0;

/** @param versionArgument The option that makes the program print its version. */
export async function checkProgram(
  program: string,
  versionArgument: string,
  minVersion: string,
  hint: string,
  environment: Readonly<Record<string, string>> = {},
): Promise<void> {
  const env = { ...process.env, ...environment };
  const { stdout } = await promisify(execFile)(program, [versionArgument], { env, timeout: 120_000 }).catch(
    (cause: { stderr?: string; code?: unknown }) => {
      throw unavailableError(
        `${program} does not run (${cause.stderr?.trim().split("\n")[0] || cause.code}). ${hint}`,
        cause,
      );
    },
  );
  const version = /\d+\.\d+\.\d+/.exec(stdout)?.[0];
  if (version !== undefined && isVersionAtLeast(version, minVersion)) return;
  throw unavailableError(
    `${program} has ${version ? `version ${version}` : "no known version"}, and the network needs ${minVersion} or later. ${hint}`,
  );
}
