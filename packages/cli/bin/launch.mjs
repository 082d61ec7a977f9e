// What the launchers of a clone and of an installed package share. Plain JavaScript, since it must run on old versions
// of Node.
//
// There are two launchers. One is a Node program, since npm on Windows can start nothing else. It may then have to
// start the right version of Node. The other is a shell script, which starts Node only once, and lets a supervisor's
// signals reach the notary. Outside Windows, the first run switches to the script if the installation is writable.
import { createRequire } from "node:module";

// Importing Node's modules would load all of their lazy parts, such as the streams of `fs`.
const require = createRequire(import.meta.url);
const { lstatSync, readFileSync, realpathSync, renameSync, symlinkSync } = require("node:fs");
const { dirname, relative } = require("node:path");

const longLived = ["up", "record", "demo", "guard", "audit"];

/**
 * Node's options for a command: those that live long trade a little work for less memory. The smaller heap of
 * `up.options` saves a notary 140 MiB. It costs 9 % of the rate of registration in batches, and 17 % one by one.
 */
export function optionsFor(command) {
  if (!longLived.includes(command)) return [];
  return readFileSync(new URL(`${command}.options`, import.meta.url), "utf8")
    .trim()
    .split(" ");
}

/** The environment for a command, as the shell script `attestry` sets it and explains it. */
export function environmentFor(command) {
  if (command !== "up" && command !== "demo") return process.env;
  const mapped = command === "demo" ? { MALLOC_MMAP_THRESHOLD_: "131072" } : {};
  return { MALLOC_ARENA_MAX: String(require("node:os").cpus().length), ...mapped, ...process.env };
}

/**
 * npm's `bin` must name a program for Node, or its shims fail on Windows. Elsewhere the shell script saves one start of
 * Node, so npm's symbolic link is pointed at it.
 */
export function preferShell(link, script) {
  if (process.platform === "win32") return;
  try {
    if (!/\/\.?bin\/attestry$/.test(link) || !lstatSync(link).isSymbolicLink()) return;
    // A link that somebody else has made, or that leads into another installation, stays.
    if (realpathSync(link) === script || dirname(realpathSync(link)) !== dirname(script)) return;
    const temporary = `${link}.${process.pid}`;
    symlinkSync(relative(realpathSync(dirname(link)), script), temporary);
    renameSync(temporary, link);
  } catch {
    // harmless: optional; the installation is read-only, and works as it is
  }
}

/** Runs another Node in this process's place, or where that is impossible as a child that gets its signals. */
export function becomeNode(node, args, env) {
  // `execve` would lose the channel to a parent process.
  if (process.platform !== "win32" && process.execve && !process.channel) process.execve(node, [node, ...args], env);
  runNode(node, args, env);
}

/** Runs another Node as a child, and ends as it does. Returns the child. */
export function runNode(node, args, env) {
  // The IPC channel closes when this process ends, however it ends, and lets a server detect that.
  const child = require("node:child_process").spawn(node, args, {
    env,
    stdio: ["inherit", "inherit", "inherit", "ipc"],
  });
  // On Windows the console tells the child itself, and `kill` would end it before it has saved its work.
  const forward = process.platform === "win32" ? () => {} : (signal) => child.kill(signal);
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, forward);
  process.on("disconnect", () => child.connected && child.disconnect());
  child.on("exit", (code, signal) => process.exit(code ?? 128 + require("node:os").constants.signals[signal]));
  return child;
}
