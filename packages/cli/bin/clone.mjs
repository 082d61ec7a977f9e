// Where a clone has its Node, and how that runs the sources. Plain JavaScript, for any version of Node.
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { chooseNode, nodeFileName } from "./choose-node.mjs";
import { environmentFor, optionsFor } from "./launch.mjs";

export const root = fileURLToPath(new URL("../../..", import.meta.url));

/** The pinned runtime; the current one on platforms without a pinned package. */
function findPinned() {
  const { optionalDependencies } = JSON.parse(readFileSync(join(root, "packages/cli/package.json"), "utf8"));
  const runtimes = Object.entries(optionalDependencies).map(([name, version]) => ({
    path: join(root, "node_modules", name, "bin", nodeFileName),
    version,
  }));
  return runtimes.find(({ path }) => existsSync(path)) ?? { path: process.execPath, version: process.version };
}

export const pinnedNode = () => findPinned().path;

/** The executable, arguments and environment that run a source file, as the shell script `attestry` would. */
export function fromSource(file, args) {
  const options = optionsFor(args[0]);
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "attestry");
  const env = { ...(options.length > 0 && { NODE_COMPILE_CACHE: cache }), ...environmentFor(args[0]) };
  const imports = join(root, "packages/cli/bin/imports.cjs");
  const { path, version } = findPinned();
  // Builds stay on the pinned Node, since a release must have the same bytes on every machine.
  const node = file === "packages/cli/src/main.ts" ? chooseNode(path, version) : path;
  return [node, [...options, "--require", imports, join(root, file), ...args], env];
}
