#!/usr/bin/env node
// Starts attestry in a clone without a shell, as npm's shims on Windows need it.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { fromSource, pinnedNode, root } from "./clone.mjs";
import { becomeNode, preferShell } from "./launch.mjs";

const args = process.argv.slice(2);
preferShell(process.argv[1], join(root, "packages/cli/bin/attestry"));
if (args[0] === "demo") spawnSync(pinnedNode(), [join(root, "packages/demo/build.ts")], { stdio: ["ignore", 2, 2] });
becomeNode(...fromSource("packages/cli/src/main.ts", args));
