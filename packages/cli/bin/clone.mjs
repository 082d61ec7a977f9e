// Where a clone has its Node, and how that runs the sources. Plain JavaScript, for any version of Node.
import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { environmentFor, optionsFor } from "./launch.mjs";

export const root = fileURLToPath(new URL("../../..", import.meta.url));

/** The pinned runtime's executable; the current one on platforms without a pinned package. */
export function pinnedNode() {
  const { optionalDependencies } = JSON.parse(readFileSync(join(root, "packages/cli/package.json"), "utf8"));
  const executable = process.platform === "win32" ? "node.exe" : "node";
  const paths = Object.keys(optionalDependencies).map((name) => join(root, "node_modules", name, "bin", executable));
  return paths.find(existsSync) ?? process.execPath;
}

/** The executable, arguments and environment that run a source file, as the shell script `attestry` would. */
export function fromSource(file, args) {
  const options = optionsFor(args[0]);
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "attestry");
  const env = { ...(options.length > 0 && { NODE_COMPILE_CACHE: cache }), ...environmentFor(args[0]) };
  const imports = join(root, "packages/cli/bin/imports.cjs");
  return [pinnedNode(), [...options, "--require", imports, join(root, file), ...args], env];
}
