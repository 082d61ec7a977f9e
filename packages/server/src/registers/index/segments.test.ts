import assert from "node:assert/strict";
import { createSecretKey, randomBytes } from "node:crypto";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { beginningWith, exactly } from "./keys.ts";
import { encodeEntries } from "./segment.ts";
import { listFiles, openSegments, type Segments } from "./segments.ts";

const key = createSecretKey(randomBytes(32));
const wordsOf = (entry: number): string[] => [`moreau${entry % 7}`, `lane${entry % 2}`, `own${entry}`];
const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at);

async function add(segments: Segments, count: number): Promise<void> {
  const after = segments.span()?.last ?? -1;
  const pairs = upTo(count).flatMap((at) => wordsOf(after + 1 + at).map((word) => [word, after + 1 + at] as const));
  const byWord = Map.groupBy(pairs, ([word]) => word);
  const items = [...byWord.keys()].sort().map((word) => [word, encodeEntries((byWord.get(word) ?? []).map(([, entry]) => entry))] as const); // biome-ignore format: one line
  await segments.add({ after, last: after + count, steps: count, lastHash: "", erasure: 0 }, items);
}

function open(t: TestContext, folder: string, own = key) {
  const errors: unknown[] = [];
  const segments = openSegments(folder, own, (error) => errors.push(error));
  t.after(segments.close);
  return { segments, errors };
}

test("however steps arrive, the index answers as a scan would, from few files that show no word", async (t) => {
  const folder = join(temporaryFolder(t), "index");
  const { segments, errors } = open(t, folder);
  for (const count of [1, 1, 200, 500, 3, ...upTo(20).map(() => 500), 7]) await add(segments, count);
  await segments.idle();
  const all = upTo(10_712);
  const both = [[exactly("moreau3")], [exactly("lane1")]];
  assert.deepEqual(segments.find(both), all.filter((entry) => entry % 14 === 3)); // biome-ignore format: one line
  assert.deepEqual(segments.find(both, { after: 3, most: 2, except: [exactly("own31")] }), [17, 45]);
  assert.deepEqual(segments.find([[beginningWith("own1071")]]), [1071, 10_710, 10_711]);
  assert.deepEqual(segments.find([[exactly("moreau")]]), []);
  assert.deepEqual(segments.find([[exactly("lane1")], [beginningWith("own1071")]]), [1071, 10_711]);
  assert.deepEqual([...segments.count(beginningWith("lane")).values()], [5356, 5356]);
  assert.ok(listFiles(folder).length <= 1 + Math.log(22) / Math.log(1.5));
  for (const path of listFiles(folder)) assert.doesNotMatch(readFileSync(path, "latin1"), /moreau|lane\d|own\d\d/);
  await segments.close();
  const again = open(t, folder).segments;
  assert.deepEqual([again.span()?.last, again.find([[exactly("own9000")]]), errors], [10_704, [9000], []]);
});

test("what a crash leaves is dropped; so is a file of another key, and a changed page is never believed", async (t) => {
  const [folder, parts] = [temporaryFolder(t), temporaryFolder(t)];
  const { segments } = open(t, folder);
  for (const _ of upTo(2)) await add(segments, 300);
  cpSync(folder, parts, { recursive: true });
  await add(segments, 300);
  await segments.idle();
  await segments.close();
  cpSync(parts, folder, { recursive: true });
  writeFileSync(join(folder, "half.tmp"), "x");
  const resumed = open(t, folder).segments;
  assert.deepEqual([resumed.count(exactly("lane0")).get("lane0"), listFiles(folder).length], [450, 1]);
  await resumed.close();

  const [path = ""] = listFiles(folder);
  const bytes = readFileSync(path);
  writeFileSync(path, bytes.with(20, Number(bytes[20]) ^ 1));
  const damaged = open(t, folder).segments;
  assert.throws(() => damaged.find([[exactly("lane0")]]), /authenticate/);
  await damaged.close();
  const other = open(t, folder, createSecretKey(randomBytes(32)));
  assert.deepEqual([other.segments.span(), other.errors.length, listFiles(folder)], [undefined, 1, []]);
});
