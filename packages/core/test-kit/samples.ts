/**
 * How tests find the samples that `npm run samples` gets: others' files, and the packages of our earlier releases.
 * With ATTESTRY_TEST_SAMPLES=required no test is skipped for them, so one that lacks its samples fails.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import manifest from "../../../scripts/samples/manifest.json" with { type: "json" };

export const samplesFolder: string = join(import.meta.dirname, "../../../.samples");

const sampleNames = [manifest.releases, ...manifest.sources.map(({ samples }) => samples)].flatMap(Object.keys);

/** Call its functions inside a test. Each throws, with the cure, if a sample of the group is missing. */
export interface Samples {
  /** The `skip` option of a test that needs them. */
  readonly skip: string | false;
  /** The path of the group, or of a file below it. */
  path(name?: string): string;
  read(name: string): Uint8Array;
  /** The path of each sample that the manifest lists in the group. */
  list(): string[];
}

export interface SamplesOptions {
  readonly folder?: string;
  readonly env?: NodeJS.ProcessEnv;
}

/** @param group a sample's name in scripts/samples/manifest.json, or a folder above some, such as "evidence/onvif" */
export function findSamples(
  group: string,
  { folder = samplesFolder, env = process.env }: SamplesOptions = {},
): Samples {
  const mode = env["ATTESTRY_TEST_SAMPLES"] ?? "";
  if (mode !== "" && mode !== "required")
    throw new Error(`ATTESTRY_TEST_SAMPLES is "required" or unset, not "${mode}".`);
  const names = sampleNames.filter((name) => `${name}/`.startsWith(`${group}/`));
  if (names.length === 0) throw new Error(`scripts/samples/manifest.json has no sample in ${group}.`);
  const missingName = names.find((name) => !existsSync(join(folder, name)));
  const problem = missingName !== undefined && `the sample ${missingName} is missing: run npm run samples`;

  function locate(...parts: readonly string[]): string {
    if (problem) throw new Error(problem);
    return join(folder, ...parts);
  }
  return {
    skip: mode !== "required" && problem,
    path: (name = "") => locate(group, name),
    read: (name) => new Uint8Array(readFileSync(locate(group, name))),
    list: () => names.map((name) => locate(name)),
  };
}
