// `npm run setup:azure`: installs the locked libraries of Azure and the tests' emulators in this package only.
import { spawnSync } from "node:child_process";
import { join } from "node:path";

const npm = process.env["npm_execpath"];
const ci = ["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];
const options = { cwd: join(import.meta.dirname, "sdk"), stdio: "inherit" } as const;
const { status } =
  npm === undefined
    ? spawnSync("npm", ci, { ...options, shell: process.platform === "win32" })
    : spawnSync(process.execPath, [npm, ...ci], options);
process.exit(status ?? 1);
