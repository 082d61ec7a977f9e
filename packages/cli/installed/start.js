#!/usr/bin/env node
// Starts attestry with the current Node. If that is too old, it uses a pinned version, which npm downloads once into
// the user's cache. This file is plain JavaScript, because it must run on old versions of Node.
import { spawnSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { isLaterRelease, nodeFileName } from "./choose-node.mjs";
import { becomeNode, environmentFor, optionsFor, preferShell } from "./launch.mjs";

const here = dirname(fileURLToPath(import.meta.url));
const isRecent = Number.parseInt(process.versions.node, 10) >= 26;

const platform = `${process.platform}-${process.arch}`;
/** The pinned version. Undefined on a platform for which Node has no package. */
const version = new RegExp(`^${platform} (.+)$`, "m").exec(readFileSync(join(here, "runtime/versions"), "utf8"))?.[1];

const args = process.argv.slice(2);
const options = optionsFor(args[0]);

preferShell(process.argv[1], join(here, "attestry"));
// A machine without a network must still start, so nothing is downloaded for a Node that works.
if (isLaterRelease(version, process.version) && (args[0] === "up" || args[0] === "service"))
  console.error(`attestry: Node ${process.version} may lack security fixes. Install Node ${version} or later.`);
if (isRecent && options.every((option) => process.execArgv.includes(option))) await import("./main.js");
else {
  const node = isRecent ? process.execPath : pinnedNode();
  becomeNode(node, [...options, join(here, "main.js"), ...args], environmentFor(args[0]));
}

function pinnedNode() {
  if (version === undefined) {
    console.error(`attestry: Node ${process.version} is too old. Install the latest Node 26.`);
    process.exit(3);
  }
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "attestry");
  const folder = join(cache, `node-${version}-${platform}`);
  const executable = join(folder, "bin", nodeFileName);
  if (existsSync(executable)) return executable;
  console.error(`attestry: Node ${process.version} is too old; downloading Node ${version} (once; about 60 MB)`);
  try {
    install(cache, folder);
  } catch (error) {
    console.error(`attestry: ${error.message}`);
  }
  if (existsSync(executable)) return executable;
  console.error(
    `attestry: Node ${version} could not be downloaded. Install the latest Node 26, or check the network and try again.`,
  );
  process.exit(3);
}

/** Installs into a temporary folder first, so that other processes see a complete installation or none. */
function install(cache, folder) {
  mkdirSync(cache, { recursive: true, mode: 0o700 });
  const work = mkdtempSync(join(cache, "node-"));
  try {
    for (const name of ["package.json", "package-lock.json"])
      copyFileSync(join(here, "runtime", name), join(work, name));
    const ci = ["ci", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund", "--loglevel=error"];
    const npm = process.env.npm_execpath; // set if npm started this program
    const options = { cwd: work, stdio: ["ignore", 2, 2] };
    if (npm?.endsWith("npm-cli.js")) spawnSync(process.execPath, [npm, ...ci], options);
    else spawnSync("npm", ci, { ...options, shell: process.platform === "win32" });
    const modules = join(work, "node_modules");
    const name = readdirSync(modules).find((one) => existsSync(join(modules, one, "bin")) && !one.startsWith("."));
    if (name === undefined) return;
    rmSync(join(modules, name, "include"), { recursive: true, force: true });
    if (!existsSync(folder)) renameSync(join(modules, name), folder);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
