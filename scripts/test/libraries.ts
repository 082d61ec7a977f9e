/**
 * Bundles the libraries that consist of hundreds of small modules. Loading those costs 0.3 processor seconds in each of
 * the several hundred processes that a test run starts. The bundles are in `node_modules`, so they are built again
 * whenever the dependencies are installed again.
 */
import { existsSync, renameSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

const { folder, libraries } = createRequire(import.meta.url)("./libraries.cjs") as {
  folder: string;
  libraries: readonly string[];
};

export async function bundleLibraries(): Promise<void> {
  if (existsSync(folder)) return;
  const { build } = await import("rolldown");
  const draft = `${folder}-${process.pid}`;
  await build({
    platform: "node",
    logLevel: "silent",
    input: Object.fromEntries(libraries.map((name) => [name, fileURLToPath(import.meta.resolve(name))])),
    output: { dir: draft, entryFileNames: "[name].mjs", chunkFileNames: "[name]-[hash].mjs", keepNames: true },
  });
  try {
    renameSync(draft, folder);
  } catch (error) {
    rmSync(draft, { recursive: true });
    if (!existsSync(folder)) throw error; // otherwise another test run was faster
  }
}
