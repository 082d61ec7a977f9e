// Runs one of the project's programs on the Node that the lockfile pins, after installing the locked dependencies if
// they are missing or out of date: `node scripts/run.mjs FILE [ARGUMENT…]`. So a fresh clone needs only one command, on
// any version of Node.
import { spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { cpus, homedir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = join(dirname(fileURLToPath(import.meta.url)), "..");

function installWhenNeeded() {
  if (process.env.npm_lifecycle_event === "preprepare") return; // set when npm has just installed
  const stamp = join(root, "node_modules", ".attestry-lock");
  const wanted = createHash("sha256")
    .update(readFileSync(join(root, "package-lock.json")))
    .digest("hex");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === wanted) return;
  console.error("attestry: installing the locked dependencies (once; about a minute)");
  const npm = process.env.npm_execpath;
  // Only errors are logged: npm would warn that this machine's Node is too old for some packages, but they run on the
  // pinned Node. Install scripts are skipped: no dependency needs them, and this project's own script is only for
  // installations outside a clone.
  const ci = ["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];
  const options = { cwd: root, stdio: ["ignore", "inherit", "inherit"], shell: !npm && process.platform === "win32" };
  const result = npm ? spawnSync(process.execPath, [npm, ...ci], options) : spawnSync("npm", ci, options);
  if (result.status !== 0) {
    console.error("attestry: npm could not install the dependencies (see above). Check the network, then try again.");
    process.exit(result.status ?? 1);
  }
  writeFileSync(stamp, wanted);
}

/** The pinned runtime's executable; the current one on platforms without a pinned package. */
function pinnedNode() {
  const { optionalDependencies } = JSON.parse(readFileSync(join(root, "packages/cli/package.json"), "utf8"));
  const executable = process.platform === "win32" ? "node.exe" : "node";
  const paths = Object.keys(optionalDependencies).map((name) => join(root, "node_modules", name, "bin", executable));
  return paths.find(existsSync) ?? process.execPath;
}

/**
 * The notary serves the portal, so set-up and start rebuild it if necessary. If that fails, the notary starts without
 * it.
 */
function buildPortalWhenNeeded() {
  const build = join(root, "packages/portal/build.ts");
  const { status } = spawnSync(pinnedNode(), [build, "--if-needed"], { stdio: ["ignore", "ignore", "inherit"] });
  if (status !== 0) console.error("attestry: the portal could not be built (see above); the notary starts without it.");
}

/** Lets the examples import "attestry" in a clone, from its sources. `npm pack` replaces this file with the bundle. */
function linkLibraryWhenNeeded() {
  const library = join(root, "dist/library.js");
  if (existsSync(library)) return;
  mkdirSync(dirname(library), { recursive: true });
  writeFileSync(library, 'export * from "../packages/cli/src/library/index.ts";\n');
}

installWhenNeeded();
linkLibraryWhenNeeded();
const [file, ...args] = process.argv.slice(2);
const isNotary = args[0] === "up" || args[0] === "demo";
if (isNotary || file === undefined) buildPortalWhenNeeded();
if (args[0] === "demo" || file === undefined)
  spawnSync(pinnedNode(), [join(root, "packages/demo/build.ts")], { stdio: ["ignore", "ignore", "inherit"] });
if (file === undefined) process.exit(0);
// Options, cache and imports as in packages/cli/bin/attestry.
const options = isNotary
  ? readFileSync(join(root, `packages/cli/bin/${args[0]}.options`), "utf8")
      .trim()
      .split(" ")
  : [];
const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "attestry");
const mapped = args[0] === "demo" ? { MALLOC_MMAP_THRESHOLD_: "131072" } : {};
const env = isNotary
  ? { NODE_COMPILE_CACHE: cache, MALLOC_ARENA_MAX: String(cpus().length), ...mapped, ...process.env }
  : process.env;
// The IPC channel closes when this process ends, however it ends, and lets a server detect that.
const stdio = ["inherit", "inherit", "inherit", "ipc"];
const imports = join(root, "packages/cli/bin/imports.cjs");
const child = spawn(pinnedNode(), [...options, "--require", imports, join(root, file), ...args], { env, stdio });
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => child.kill(signal));
child.on("exit", (code, signal) => process.exit(code ?? (signal === "SIGINT" ? 130 : 1)));
