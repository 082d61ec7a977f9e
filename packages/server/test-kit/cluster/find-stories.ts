/** Finds the tests that `three-notaries.full.test.ts` runs. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { listServerFiles, repositoryRoot } from "../server-sources.ts";
import { furtherStories, leftOutCases, leftOutFiles } from "./story-lists.ts";

export interface Story {
  /** The test file's path, relative to the server's `src/`. */
  readonly name: string;
  readonly path: string;
  /** How the names of the cases to run begin; undefined for all cases. */
  readonly cases: readonly string[] | undefined;
  /** How the names of the cases to leave out begin. */
  readonly leftOutCases: readonly string[];
}

const featurePattern = /^(packages\/(vault|registers|evidence|server\/src\/features)|extensions)\//;

/** Whether the file calls `startTestServer`, or imports a file of the test kit that does. */
function startsNotary(path: string, seenPaths = new Set<string>()): boolean {
  if (seenPaths.has(path)) return false;
  seenPaths.add(path);
  const source = readFileSync(path, "utf8");
  const imports = [...source.matchAll(/ from "(\.[^"]+)"/g)].map(([, name = ""]) => join(dirname(path), name));
  return (
    /(?<!function )\bstartTestServer\(/.test(source) ||
    imports.some((imported) => imported.includes("test-kit") && startsNotary(imported, seenPaths))
  );
}

/** Each quick test of a feature that starts a notary, and the further stories. It fails if a list is out of date. */
export function findStories(): Story[] {
  const quickTests = listServerFiles().filter(
    (name) =>
      featurePattern.test(name) &&
      /(?<!\.full|\.release)\.test\.ts$/.test(name) &&
      startsNotary(join(repositoryRoot, name)),
  );
  const names = [...new Set([...quickTests, ...Object.keys(furtherStories)])].sort();
  for (const name of [...Object.keys(leftOutFiles), ...Object.keys(leftOutCases)])
    assert.ok(names.includes(name), `story-lists.ts leaves out ${name}, which is no story.`);
  return names.filter((name) => !(name in leftOutFiles)).map(toStory);
}

function toStory(name: string): Story {
  const path = join(repositoryRoot, name);
  const listed = furtherStories[name];
  const story = {
    name,
    path,
    cases: listed === "all" ? undefined : listed,
    leftOutCases: Object.keys(leftOutCases[name] ?? {}),
  };
  const source = readFileSync(path, "utf8");
  for (const beginning of [...(story.cases ?? []), ...story.leftOutCases])
    assert.ok(source.includes(`"${beginning}`), `story-lists.ts names a case that ${name} lacks: "${beginning}".`);
  return story;
}
