/** `npm run update-node`: pins each platform's newest release of Node, within its pinned major version. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { planPinChanges, readPins } from "./pins.ts";
import { findNewestVersion } from "./registry.ts";

const root = join(import.meta.dirname, "../..");

const pins = Object.entries(readPins(root)).map(([name, pinned]) => [name, findNewestVersion(name, pinned)] as const);
for (const [path, text] of planPinChanges(root, Object.fromEntries(pins))) writeFileSync(join(root, path), text);
const install = ["install", "--package-lock-only", "--ignore-scripts", "--loglevel=error"];
execFileSync(process.execPath, [String(process.env["npm_execpath"]), ...install], { cwd: root, stdio: "inherit" });
for (const [name, version] of pins) console.log(`${name} ${version}`);
