/** Runs a released package as a notary on PostgreSQL. */
import { execFileSync } from "node:child_process";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { findAddOn } from "../../platform/src/system/add-ons.ts";

/** Unpacks the package, and gives it this clone's driver. Returns the path of its command. */
export function installProgram(archive: string, home: string): string {
  const folder = join(home, basename(archive, ".tgz"));
  mkdirSync(join(folder, "node_modules"), { recursive: true });
  execFileSync("tar", ["xzf", archive, "-C", folder]);
  const driverManifest = findAddOn("postgres", "pg/package.json");
  if (driverManifest === undefined) throw new Error("pg is not installed: run npm run setup");
  symlinkSync(dirname(driverManifest), join(folder, "node_modules/pg"));
  const command = join(folder, "attestry");
  const script = `#!/bin/sh\nexec "${process.execPath}" "${join(folder, "package/dist/start.js")}" "$@"\n`;
  writeFileSync(command, script, { mode: 0o755 });
  return command;
}
