/**
 * A process that runs one command line after another, so that tests load the program's modules once. Each command gets
 * its own folder and environment. After a command that leaves anything open or running, the host exits as the program
 * would. `hosts.ts` starts these processes and sends them the commands.
 */
import type { ChildProcess } from "node:child_process";
import { subscribe } from "node:diagnostics_channel";
import { fstatSync, readdirSync } from "node:fs";
import type { Socket } from "node:net";
import { setImmediate } from "node:timers/promises";
import { handleProcessEvents, runCommandLine } from "../src/program.ts";
import { type CommandRequest, endMark } from "./hosts.ts";

const sockets: Socket[] = [];
const children: ChildProcess[] = [];
subscribe("net.client.socket", (message) => sockets.push((message as { socket: Socket }).socket));
subscribe("child_process", (message) => children.push((message as { process: ChildProcess }).process));
const umask = process.umask();
const filesAtStart = countOpenFiles();

handleProcessEvents();
process.on("disconnect", () => process.exit());
process.on("message", async ({ args, cwd, env }: CommandRequest) => {
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, env);
  process.chdir(cwd);
  const code = await runCommandLine(args);
  if (!(await cleanUp())) process.exit(code);
  for (const stream of [process.stdout, process.stderr]) stream.write(`${endMark}${code}\n`);
});

/** Undoes a command's changes to the process. Returns whether nothing is left open or running. */
async function cleanUp(): Promise<boolean> {
  await setImmediate(); // the request that ended the command counts as active until its callback returns
  // A command that failed may still have work running, which only ending the process stops.
  if (process.getActiveResourcesInfo().some((resource) => /^FSReq|^Timeout/.test(resource))) return false;
  process.exitCode = undefined;
  process.umask(umask);
  process.removeAllListeners("SIGHUP");
  for (const listener of process.listeners("disconnect").slice(1)) process.off("disconnect", listener);
  for (const socket of sockets.splice(0)) socket.destroy(); // `fetch` would reuse these sockets in the next command
  await setImmediate();
  await setImmediate(); // handles close at the end of a turn of the event loop
  process.chdir("/");
  const isRunning = children.splice(0).some((child) => child.exitCode === null && child.signalCode === null);
  const isWaiting = process.getActiveResourcesInfo().some((resource) => resource !== "PipeWrap");
  return !isRunning && !isWaiting && countOpenFiles() <= filesAtStart;
}

/** Counts the regular files that are open. A database or lock that a command left open would hinder the next one. */
function countOpenFiles(): number {
  return readdirSync("/dev/fd").filter((descriptor) => {
    try {
      return fstatSync(Number(descriptor)).isFile();
    } catch {
      return false; // the descriptor that was used to list the open files is closed by now
    }
  }).length;
}
