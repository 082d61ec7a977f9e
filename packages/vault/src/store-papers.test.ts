import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import { auditSample, checkAfterFault, samplePaper } from "../test-kit/sample-papers.ts";
import {
  access,
  collect,
  localLocation,
  openTestVault,
  sampleKeys,
  type TestVault,
  temporaryFolder,
} from "../test-kit/sample-vault.ts";
import { type Reach, tellSteps } from "../test-kit/steps.ts";
import { segmentCapacity } from "./format/segment-geometry.ts";
import type { KeyWrapper } from "./keys/key-wrapper.ts";

interface WatchOptions {
  /** Whether the store is one that writes segment by segment, as S3 and SQL do. */
  readonly isSegmented?: boolean;
  readonly keys?: KeyWrapper;
}

async function openWatched(t: TestContext, reach: Reach, { isSegmented, keys }: WatchOptions = {}): Promise<TestVault> {
  const folder = temporaryFolder(t);
  const location = localLocation(folder);
  const store = await location.openObjects();
  const { writeNew: _writeNew, ...segmentedStore } = store;
  return openTestVault(t, {
    folder,
    ...(keys && { keys }),
    catalogue: tellSteps("catalogue", await location.openCatalogue(), reach),
    objects: tellSteps("objects", isSegmented ? segmentedStore : store, reach),
    tellIssuer: (issuer) => ({ ...issuer, ...tellSteps("log", { submitAll: issuer.submitAll }, reach) }),
  });
}

for (const isSegmented of [false, true])
  test(`papers that arrive together share their writes${isSegmented ? ", in a store of segments" : ""}`, async (t) => {
    const steps: string[] = [];
    const vault = await openWatched(t, (step) => steps.push(step), { isSegmented });
    const sizes = [1, segmentCapacity(0), segmentCapacity(0) + 1, ...Array.from({ length: 20 }, () => 100)];
    const papers = sizes.map((size, seed) => samplePaper(seed, size));
    const ids = await Promise.all(papers.map(vault.storePaper));
    const groupCount = steps.filter((step) => step === "after catalogue.addLabelledUploads").length;
    const writes = steps.filter((step) => /^after (log|catalogue\.(add|settle|lock|save))/.test(step));
    assert.ok(groupCount <= 4, `${groupCount} groups`);
    assert.equal(writes.length, 5 * groupCount);
    for (const [index, { message, name, claims }] of papers.slice(0, 4).entries()) {
      const id = ids[index] as string;
      const object = await vault.papers.find(claims.subject);
      assert.deepEqual([object?.id, object?.retainUntil], [id, object?.storedAt]);
      assert.equal((await vault.readLabel(id)).file?.name, name);
      assert.deepEqual(await collect((await vault.read(id, access)).content), message);
    }
    assert.deepEqual(await vault.catalogue.listUploads(undefined, 10), []);
    assert.deepEqual(await auditSample(vault), []);
  });

test("a failure at any step loses no acknowledged paper, and leaves nothing behind for good", async (t) => {
  let [failingStep, count] = ["", 0];
  const vault = await openWatched(t, (step) => {
    // The first paper makes a group by itself, and so the second group fails.
    if (step === failingStep && ++count === 2) throw new AttestryError("UNAVAILABLE_STORAGE", "The disk is full.");
  });
  const calls = [
    "catalogue.addLabelledUploads",
    "objects.writeNew",
    "catalogue.addFirstEvents",
    "catalogue.settleFirstEvents",
  ];
  for (const [round, step] of calls.flatMap((call) => [`before ${call}`, `after ${call}`]).entries()) {
    [failingStep, count] = [step, 0];
    const papers = [0, 1, 2].map((index) => samplePaper(3 * round + index));
    const results = await Promise.allSettled(papers.map(vault.storePaper));
    assert.equal(results.filter(({ status }) => status === "rejected").length, 2, step);
    failingStep = "";
    await checkAfterFault(
      vault,
      papers.filter((_, index) => results[index]?.status === "fulfilled"),
      step,
    );
  }
});

test("a paper is refused if its entry is about other content, or if it is none", async (t) => {
  const vault = await openTestVault(t);
  const paper = samplePaper(1);
  const { index: entryIndex } = await vault.issuer.register(paper.message, paper.claims);
  const other = { ...paper, message: samplePaper(2).message, entryIndex };
  await assert.rejects(vault.storePaper(other), { code: "VERIFY_DIGEST" });
  const exhibit = { ...paper, claims: { contentType: "video/mp4", subject: "camera/1.mp4" } };
  await assert.rejects(vault.storePaper(exhibit), { code: "FATAL_INTERNAL" });
  assert.deepEqual(await vault.objects.list(undefined, 10), []);
  assert.equal((await vault.readObject(await vault.storePaper({ ...paper, entryIndex }))).entryIndex, entryIndex);
});

test("a paper's key follows a rotation that began while its row was added", async (t) => {
  let newest = 1;
  const keys: KeyWrapper = {
    ...sampleKeys(2),
    get id() {
      return sampleKeys(newest).id;
    },
    wrap: (dataKey, context) => sampleKeys(newest).wrap(dataKey, context),
  };
  const rotate: Reach = (step) => {
    if (step === "before catalogue.addLabelledUploads") newest = 2;
  };
  const vault = await openWatched(t, rotate, { keys });
  await vault.storePaper(samplePaper(1));
  assert.deepEqual(await vault.catalogue.listWrapperIds(), ["sample:2"]);
});
