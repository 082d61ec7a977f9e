import assert from "node:assert/strict";
import { createSecretKey, randomBytes } from "node:crypto";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { exactRange, prefixRange } from "./index-keys.ts";
import { encodeEntries, openSegment, writeSegment } from "./segment.ts";
import { listSegmentFiles, openSegments, type SegmentList } from "./segment-list.ts";

const key = createSecretKey(randomBytes(32));
const wordsOf = (entry: number): string[] => [`moreau${entry % 7}`, `lane${entry % 2}`, `own${entry}`];
const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at);

async function add(segments: SegmentList, count: number): Promise<void> {
  const after = segments.newestSpan()?.last ?? -1;
  const pairs = upTo(count).flatMap((at) => wordsOf(after + 1 + at).map((word) => [word, after + 1 + at] as const));
  const byWord = Map.groupBy(pairs, ([word]) => word);
  const items = [...byWord.keys()]
    .sort()
    .map((word) => [word, encodeEntries((byWord.get(word) ?? []).map(([, entry]) => entry))] as const);
  await segments.add({ after, last: after + count, steps: count, lastHash: "", revision: 0 }, items);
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
  for (const count of [1, 1, 200, 500, 3, ...upTo(20).map(() => 500)]) await add(segments, count);
  await segments.waitUntilIdle(); // a merge that began later would store the next steps too
  await add(segments, 7); // too few to be stored
  await segments.waitUntilIdle();
  const all = upTo(10_712);
  const both = [[exactRange("moreau3")], [exactRange("lane1")]];
  assert.deepEqual(
    segments.find(both),
    all.filter((entry) => entry % 14 === 3),
  );
  assert.deepEqual(segments.find(both, { after: 3, maxCount: 2, exclude: [exactRange("own31")] }), [17, 45]);
  assert.deepEqual(segments.find([[prefixRange("own1071")]]), [1071, 10_710, 10_711]);
  assert.deepEqual(segments.find([[exactRange("moreau")]]), []);
  assert.deepEqual(segments.find([[exactRange("lane1")], [prefixRange("own1071")]]), [1071, 10_711]);
  assert.deepEqual([...segments.count(prefixRange("lane")).values()], [5356, 5356]);
  assert.ok(listSegmentFiles(folder).length <= 1 + Math.log(22) / Math.log(1.5));
  for (const path of listSegmentFiles(folder))
    assert.doesNotMatch(readFileSync(path, "latin1"), /moreau|lane\d|own\d\d/);
  await segments.close();
  const again = open(t, folder).segments;
  assert.deepEqual([again.newestSpan()?.last, again.find([[exactRange("own9000")]]), errors], [10_704, [9000], []]);
});

test("what a crash leaves is dropped; so is a file of another key, and a changed page is never believed", async (t) => {
  const [folder, parts] = [temporaryFolder(t), temporaryFolder(t)];
  const { segments } = open(t, folder);
  for (const _ of upTo(2)) await add(segments, 300);
  cpSync(folder, parts, { recursive: true });
  await add(segments, 300);
  await segments.waitUntilIdle();
  await segments.close();
  cpSync(parts, folder, { recursive: true });
  writeFileSync(join(folder, "half.tmp"), "x");
  const resumed = open(t, folder).segments;
  assert.deepEqual([resumed.count(exactRange("lane0")).get("lane0"), listSegmentFiles(folder).length], [450, 1]);
  await resumed.close();

  const [path = ""] = listSegmentFiles(folder);
  const bytes = readFileSync(path);
  writeFileSync(path, bytes.with(20, Number(bytes[20]) ^ 1));
  const damaged = open(t, folder).segments;
  assert.throws(() => damaged.find([[exactRange("lane0")]]), /authenticate/);
  await damaged.close();
  const other = open(t, folder, createSecretKey(randomBytes(32)));
  assert.deepEqual([other.segments.newestSpan(), other.errors.length, listSegmentFiles(folder)], [undefined, 1, []]);
});

/** Whether any file has a key, whichever segments would be opened. */
const isStored = (folder: string, word: string): boolean =>
  listSegmentFiles(folder).some((path) => {
    const segment = openSegment(key, path);
    const found = [...segment.read(word, word)];
    segment.close();
    return found.length > 0;
  });

test("replaced keys leave the answers at once, and only their own file is written again", async (t) => {
  const folder = temporaryFolder(t);
  const { segments, errors } = open(t, folder);
  for (const count of [2000, 500]) await add(segments, count);
  const [older = "", newer = ""] = listSegmentFiles(folder).sort();
  const [stale, untouched] = [readFileSync(older), readFileSync(newer)];
  await segments.replace(new Set([8]), [["lane1", encodeEntries([8])]]);
  const answersOf = (one: SegmentList) => [
    one.find([[exactRange("own8")]]),
    one.find([[exactRange("lane1")]], { after: 5, maxCount: 3 }),
    [...one.count(prefixRange("lane")).values()],
  ];
  const expected = [[], [7, 8, 9], [1249, 1251]];
  assert.deepEqual(answersOf(segments), expected);
  await segments.close();
  assert.deepEqual([isStored(folder, "own8"), isStored(folder, "own9"), errors], [false, true, []]);
  assert.deepEqual(readFileSync(newer), untouched);

  writeFileSync(older, stale); // as after a crash before the old file was deleted
  assert.deepEqual(answersOf(open(t, folder).segments), expected);
  assert.equal(isStored(folder, "own8"), false);
});

test("a replacement outlasts a running merge, and nothing later is stored before it", async (t) => {
  const folder = temporaryFolder(t);
  const { segments } = open(t, folder);
  for (const count of [10_000, 20_000]) await add(segments, count);
  await segments.replace(new Set([8]), []);
  await add(segments, 300);
  assert.deepEqual(
    listSegmentFiles(folder).filter((path) => path.includes("30000-")),
    [],
  );
  await segments.waitUntilIdle();
  assert.deepEqual([segments.find([[exactRange("own8")]]), isStored(folder, "own8")], [[], false]);
});

test("a damaged file that cannot be written again does not keep a replaced key", async (t) => {
  const folder = temporaryFolder(t);
  const { segments } = open(t, folder);
  await add(segments, 300);
  const [path = ""] = listSegmentFiles(folder);
  writeFileSync(path, readFileSync(path).fill(0, 20, 40));
  await segments.replace(new Set([8]), []);
  await segments.close();
  assert.deepEqual([segments.isDamaged(), listSegmentFiles(folder)], [true, []]);
});

test("a search reads no page of a word that it does not ask for", async (t) => {
  const path = join(temporaryFolder(t), "segment");
  const items = [
    ["ana", [1]],
    ["james", upTo(100_000)],
    ["zoe", [2]],
  ] as const;
  const span = { after: -1, last: 99_999, steps: 100_000, lastHash: "", revision: 0 };
  (
    await writeSegment(
      key,
      span,
      items.map(([word, entries]) => [word, encodeEntries(entries)]),
      { path },
    )
  ).close();
  writeFileSync(path, readFileSync(path).fill(0, 1000, 2000)); // in the common word's page
  const segment = openSegment(key, path);
  t.after(segment.close);
  const found = (range: readonly [string, string]) => Array.from(segment.read(...range), ([word]) => word);
  assert.throws(() => found(exactRange("james")));
  assert.deepEqual(
    [found(exactRange("bob")), found(prefixRange("an")), found(exactRange("zoe"))],
    [[], ["ana"], ["zoe"]],
  );
});
