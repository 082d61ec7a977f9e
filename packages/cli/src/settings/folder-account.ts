/**
 * A command that root runs on another account's data folder starts again as that account. So whatever it creates, in
 * that folder, in a backup or elsewhere, the service can use. It keeps root's access to files (capabilities(7)), since
 * the passphrase, the files that the user names and this program itself may be for root alone.
 */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { type Account, describeRootOwned, findFolderOwner } from "@attestry/files/internal/owner";
import type { Command } from "commander";
import { untilInterrupted } from "../interrupt.ts";
import { sanitize } from "../terminal/output.ts";
import { defaultDataFolder } from "./cli-settings.ts";
import { mainFile } from "./program-paths.ts";

const capabilities = "+dac_override,+fowner,+net_bind_service";

/** Returns only if the command is to run in this process. @param args the whole command line */
export async function switchToFolderOwner(command: Command, args: readonly string[]): Promise<void> {
  const dataDir = dataFolderOf(command);
  const owner = dataDir === undefined ? undefined : findFolderOwner(dataDir);
  if (dataDir === undefined || owner === undefined) return;
  const warning = describeRootOwned(dataDir);
  if (warning !== undefined) process.stderr.write(`attestry: ${sanitize(warning)}\n`);
  const [program, ...options] = process.getuid?.() === 0 ? findSwitchCommand(owner) : [];
  if (program === undefined) return;
  const programArgs = [...options, process.execPath, ...process.execArgv, mainFile, ...args];
  // Root must never load code from a file that the service's account owns.
  const env = { ...process.env, NODE_DISABLE_COMPILE_CACHE: "1" };
  // `execve` would lose the channel to a parent process.
  if (!process.channel) process.execve?.(program, [program, ...programArgs], env);
  const child = spawn(program, programArgs, { env, stdio: "inherit" });
  void untilInterrupted().then(() => child.kill());
  process.on("exit", () => child.kill());
  const [code] = await once(child, "exit");
  process.exit(code ?? 3);
}

/** Undefined for a command that does not work as the folder's account. */
function dataFolderOf(command: Command): string | undefined {
  const { data, out } = command.optsWithGlobals<{ data?: string; out?: string }>();
  const group = command.parent?.name();
  const isPersonalKey = group === "key" && out !== undefined;
  if (group === "service" || isPersonalKey || !command.options.some(({ long }) => long === "--data")) return undefined;
  return data || defaultDataFolder();
}

/** The start of a command line that runs the rest as this account. Empty without util-linux, which systemd needs too. */
function findSwitchCommand({ uid, gid }: Account): string[] {
  const program = ["/usr/bin/setpriv", "/bin/setpriv"].find(existsSync);
  if (program === undefined) return [];
  const options = [
    `--reuid=${uid}`,
    `--regid=${gid}`,
    `--inh-caps=${capabilities}`,
    `--ambient-caps=${capabilities}`,
    "--securebits=+no_setuid_fixup", // or access(2) would ignore the capabilities
  ];
  // An account without a name has no groups to look up.
  const groupsOption = ["--init-groups", "--clear-groups"].find(
    (option) => spawnSync(program, [...options, option, "/bin/sh", "-c", ":"]).status === 0,
  );
  return groupsOption === undefined ? [] : [program, ...options, groupsOption];
}
