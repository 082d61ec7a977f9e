// Chooses between the pinned Node and the machine's, so that an administrator can patch Node without waiting for our
// next release. choose-node.sh does the same for the shell launchers. Plain JavaScript, for any version of Node.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, isAbsolute, join } from "node:path";

export const nodeFileName = process.platform === "win32" ? "node.exe" : "node";

/** Whether `version` is a later release of the same major version. Another major version may have fewer fixes. */
export function isLaterRelease(version, other) {
  const [a, b] = [version, other].map((text) => /^v?(\d+)\.(\d+)\.(\d+)$/.exec(text)?.slice(1).map(Number));
  return a !== undefined && b !== undefined && a[0] === b[0] && (a[1] - b[1] || a[2] - b[2]) > 0;
}

/** The machine's Node if it is a later release than the pinned one, and otherwise the pinned one. */
export function chooseNode(pinnedNode, pinnedVersion) {
  const machineNode = (process.env.PATH ?? "")
    .split(delimiter)
    // npm puts a project's own programs first, and the pinned Node is one of them.
    .filter((folder) => isAbsolute(folder) && !folder.endsWith(join("node_modules", ".bin")))
    .map((folder) => join(folder, nodeFileName))
    .find(existsSync);
  if (machineNode === undefined) return pinnedNode;
  return isLaterRelease(readVersion(machineNode), pinnedVersion) ? machineNode : pinnedNode;
}

/** Undefined if the program does not start. */
function readVersion(node) {
  if (node === process.execPath) return process.version;
  return spawnSync(node, ["--version"], { encoding: "utf8" }).stdout?.trim();
}
