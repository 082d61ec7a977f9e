/** Fills the samples' folder. Each sample is kept if it is right, or else copied from the cache, downloaded or built. */
import { rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { addressOf, downloadSample, type Hosts } from "./download-sample.ts";
import type { Manifest, Release, Sample, Source } from "./manifest.ts";
import { digestOf, readSample, type SampleContent, writeSample } from "./sample-content.ts";

export interface SamplesDeps {
  readonly folder: string;
  /** Laid out like `folder`. It is only read, and need not exist. */
  readonly cacheFolder: string | undefined;
  readonly hosts: Hosts;
  /** @throws an error that says what to do */
  buildPackage(commit: string, fileName: string): Uint8Array;
}

export type SampleResult =
  | { readonly name: string; readonly state: "kept" | "copied" | "downloaded" | "built" }
  | { readonly name: string; readonly state: "missing"; readonly problem: string };

/** How to get one sample. */
interface Recipe {
  readonly name: string;
  readonly cachedSha256: string;
  /** Whether what lies in the folder may stay. */
  isRight(content: SampleContent): boolean;
  readonly stateIfMade: "downloaded" | "built";
  make(): Promise<SampleContent>;
}

/** Gives one result for each sample. A sample that cannot be had does not stop the others. */
export async function* getSamples({ sources, releases }: Manifest, deps: SamplesDeps): AsyncGenerator<SampleResult> {
  const recipes = [
    ...sources.flatMap((source) =>
      Object.entries(source.samples).map(([name, sample]) => planDownload(name, source, sample, deps.hosts)),
    ),
    ...Object.entries(releases).map(([name, release]) => planBuild(name, release, deps)),
  ];
  for (const recipe of recipes)
    yield await getSample(recipe, deps).catch(
      (error: unknown): SampleResult => ({ name: recipe.name, state: "missing", problem: messageOf(error) }),
    );
}

async function getSample(recipe: Recipe, { folder, cacheFolder }: SamplesDeps): Promise<SampleResult> {
  const { name, stateIfMade } = recipe;
  const path = join(folder, name);
  const present = await readSample(path);
  if (present !== undefined && recipe.isRight(present)) return { name, state: "kept" };
  await rm(path, { recursive: true, force: true }); // no test may read a wrong sample, even if the right one cannot be had

  const cached = cacheFolder === undefined ? undefined : await readCached(recipe, cacheFolder);
  await writeSample(path, cached ?? (await recipe.make()));
  return { name, state: cached === undefined ? stateIfMade : "copied" };
}

async function readCached({ name, cachedSha256 }: Recipe, cacheFolder: string): Promise<SampleContent | undefined> {
  const path = join(cacheFolder, name);
  const cached = await readSample(path);
  if (cached !== undefined) checkDigest(cached, cachedSha256, path, "Replace it, or remove it from the cache.");
  return cached;
}

function planDownload(name: string, source: Source, sample: Sample, hosts: Hosts): Recipe {
  const address = addressOf(source, sample, hosts);
  return {
    name,
    cachedSha256: sample.sha256,
    isRight: (content) => digestOf(content) === sample.sha256,
    stateIfMade: "downloaded",
    async make() {
      const content = await downloadSample(address, sample).catch((cause: unknown) => {
        const remedy = "Check the network, and run npm run samples again. Behind a proxy, set NODE_USE_ENV_PROXY=1.";
        throw new Error(`It was not read from ${address}: ${messageOf(cause)}. ${remedy}`, { cause });
      });
      const remedy = "Check whether a proxy changes downloads, or else correct scripts/samples/manifest.json.";
      checkDigest(content, sample.sha256, `The sample from ${address}`, remedy);
      return content;
    },
  };
}

function planBuild(name: string, { commit, cachedSha256 }: Release, deps: SamplesDeps): Recipe {
  return {
    name,
    cachedSha256,
    isRight: () => true, // a build has no fixed hash
    stateIfMade: "built",
    make: async () => deps.buildPackage(commit, basename(name)),
  };
}

function checkDigest(content: SampleContent, expected: string, subject: string, remedy: string): void {
  const found = digestOf(content);
  if (found !== expected) throw new Error(`${subject} has the SHA-256 ${found}, and not ${expected}. ${remedy}`);
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
