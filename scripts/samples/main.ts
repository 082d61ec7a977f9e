// `npm run samples`: gets others' samples, and the packages of our earlier releases, for the tests (contributing/testing.md).
// ATTESTRY_SAMPLES_CACHE may name a folder to copy them from. Exit code 1: a sample is missing.
import { join } from "node:path";
import { v } from "@attestry/core/internal/schema";
import { samplesFolder } from "../../packages/core/test-kit/samples.ts";
import { buildPackage } from "./build-package.ts";
import { getSamples, type SampleResult } from "./get-samples.ts";
import manifest from "./manifest.json" with { type: "json" };
import { manifestSchema } from "./manifest.ts";

const root = join(import.meta.dirname, "../..");

const results: SampleResult[] = [];
for await (const result of getSamples(v.parse(manifestSchema, manifest), {
  folder: samplesFolder,
  cacheFolder: process.env["ATTESTRY_SAMPLES_CACHE"] || undefined,
  hosts: { files: "https://raw.githubusercontent.com", archives: "https://github.com" },
  buildPackage(commit, fileName) {
    console.log(`Building ${fileName} (once; a minute or two)`);
    return buildPackage(root, commit, fileName);
  },
})) {
  results.push(result);
  if (result.state === "missing") console.error(`${result.name} is missing. ${result.problem}`);
  if (result.state === "downloaded") console.log(`Downloaded ${result.name}`);
}

const counts = [...Map.groupBy(results, ({ state }) => state)].map(([state, { length }]) => `${length} ${state}`);
console.log(`Samples in ${samplesFolder}: ${counts.join(", ")}.`);
process.exitCode = results.some(({ state }) => state === "missing") ? 1 : 0;
