/** For tests that start a program hundreds of times: as a bundle it starts in a fraction of the time. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { bundle } from "../../../scripts/pack/bundle.ts";
import { v8Options } from "../../../scripts/test/node-options.ts";

export interface BundledProgram {
  /** Node's arguments: its options, and the bundle's path. */
  readonly args: readonly string[];
  /** This process's environment, with a compile cache for the bundle. */
  readonly env: NodeJS.ProcessEnv;
}

/** The bundle is removed when the test file ends. */
export async function bundled(source: URL): Promise<BundledProgram> {
  const folder = mkdtempSync(join(tmpdir(), "attestry-bundle-"));
  after(() => rmSync(folder, { recursive: true, force: true }));
  const entries = { program: fileURLToPath(source) };
  await bundle({ root: join(import.meta.dirname, "../../.."), entries, external: [], folder });
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  return {
    args: [...v8Options, join(folder, "program.js")],
    env: { ...process.env, NODE_COMPILE_CACHE: join(folder, "cache") },
  };
}
