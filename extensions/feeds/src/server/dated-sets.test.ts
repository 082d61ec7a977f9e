// A county that puts each day's changes into one folder, as Hillsborough does.
import assert from "node:assert/strict";
import { utimesSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { FeedMapping } from "@attestry/intake/feed";
import { zipSync } from "fflate";
import { skipUnlessRelease } from "../../../../packages/core/test-kit/runs.ts";
import { localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { openFeedCounter } from "../../test-kit/server/feed-counter.ts";
import {
  type BrowardDocument,
  browardExport,
  browardMapping,
  countsOf,
  type ExportFiles,
  tiffOf,
  writeExport,
} from "../../test-kit/server/feeds.ts";
import type { StoredNight } from "./store/feed-store.ts";
import { findMergedState } from "./take-sets.ts";

const register = "instruments";

function setOf(day: number, documents: readonly BrowardDocument[]): ExportFiles {
  const files = Object.entries(browardExport(documents));
  return Object.fromEntries(files.map(([path, content]) => [path.replace("night-", `12-0${day}-2025`), content]));
}

async function start(t: TestContext) {
  const feedsFolder = temporaryFolder(t);
  const clock = { aheadMs: 0 };
  const { feeds } = await openFeedCounter(t, { feedsFolder, clock: () => Date.now() + clock.aheadMs });
  const folder = join(feedsFolder, "daily");
  const setUp = (scope: FeedMapping["scope"]) =>
    feeds.propose(localPrincipal, register, {
      target: "register",
      publishes: "proofs",
      folder: "daily",
      mapping: { ...browardMapping, scope },
    });
  await setUp("changes");
  let nightCount = 0;
  /** Returns the counts of the nights that follow. */
  async function add(files: ExportFiles) {
    writeExport(folder, files);
    await feeds.takeNow(register);
    const nights = (await feeds.listNights(register)).toReversed().slice(nightCount);
    nightCount += nights.length;
    return nights.map((night) => countsOf({ night }));
  }
  return { feeds, folder, clock, setUp, add };
}

test("each dated set is one night, in the order of the dates, and is taken once", async (t) => {
  const { feeds, clock, add } = await start(t);
  const first = setOf(1, [{ number: "1" }, { number: "2" }]);
  const second = setOf(2, [{ number: "1", price: "9", isCorrection: true }]);
  assert.deepEqual(await add({ ...second, ...first }), [{ added: 2 }, { corrected: 1 }]);
  assert.deepEqual(await add(first), []);

  const { "12-03-2025nme.txt": names = "", ...third } = setOf(3, [{ number: "3" }]);
  assert.deepEqual(await add({ ...third, ...setOf(4, [{ number: "3", price: "9", isCorrection: true }]) }), []);
  assert.equal((await feeds.read(register)).waiting?.code, "no_table");
  assert.deepEqual(await add({ "12-03-2025nme.txt": names }), [{ added: 1 }, { corrected: 1 }]);

  await t.test("a set that stays incomplete is passed after a day, stays open, and then only adds", async () => {
    const { "12-05-2025nme.txt": late = "", ...fifth } = setOf(5, [
      { number: "5" },
      { number: "2", price: "5", isCorrection: true },
    ]);
    clock.aheadMs = 25 * 3_600_000;
    assert.deepEqual(await add({ ...fifth, ...setOf(6, [{ number: "6", image: "" }]) }), [{ refused: 1 }]);
    assert.equal((await feeds.read(register)).openRefusals, 2);
    assert.deepEqual(await add({ "12-05-2025nme.txt": late }), [{ added: 1, alarming: 1 }]);
    assert.equal((await feeds.read(register)).openRefusals, 1);
  });

  await t.test("an image needs no new set", async () => {
    assert.deepEqual(await add({ "images/6.tif": tiffOf("6") }), [{ added: 1 }]);
    assert.equal((await feeds.read(register)).openRefusals, undefined);
  });

  await t.test("a correction that leaves out a party waits", async () => {
    const set = setOf(7, [{ number: "6", isCorrection: true }]);
    assert.deepEqual(await add({ ...set, "12-07-2025nme.txt": "6|HERON SAVINGS BANK|R|1|" }), [{ alarming: 1 }]);
  });
});

test("dated archives are nights too, although their files have the same names", async (t) => {
  const { add } = await start(t);
  const zipOf = (documents: readonly BrowardDocument[]) =>
    zipSync(
      Object.fromEntries(
        Object.entries(browardExport(documents)).map(([path, content]) => [path, Buffer.from(content)]),
      ),
    );
  const archives = {
    "dly_12022025.zip": zipOf([{ number: "1", image: "swapped" }, { number: "2" }]),
    "dly_12012025.zip": zipOf([{ number: "1" }]),
  };
  assert.deepEqual(await add(archives), [{ added: 1 }, { added: 1, alarming: 1 }]);
});

test("sets that were once taken as one export are not taken again", async (t) => {
  const { folder, setUp, add } = await start(t);
  // A feed of full exports merges them, as version 0.5.0 did for changes too.
  await setUp("full");
  assert.deepEqual(
    await add({ ...setOf(1, [{ number: "1", grantor: "SMYTH" }]), ...setOf(2, [{ number: "1", grantor: "SMITH" }]) }),
    [{ added: 1 }],
  );
  await setUp("changes");
  assert.deepEqual(await add({}), []);
  const third = setOf(3, [{ number: "3" }]);
  writeExport(folder, third);
  for (const path of Object.keys(third)) utimesSync(join(folder, path), new Date(), new Date(Date.now() + 5000));
  assert.deepEqual(await add({}), [{ added: 1 }]);
});

test("accepting a group takes its set again", { skip: skipUnlessRelease() }, async (t) => {
  const { feeds, add } = await start(t);
  const documents = Array.from({ length: 21 }, (_, index) => ({ number: String(index + 1) }));
  await add(setOf(1, documents));
  const rescanned = documents.map(({ number }) => ({ number, image: `again ${number}` }));
  assert.deepEqual(await add(setOf(2, rescanned)), [{ alarming: 21 }]);
  const [group = assert.fail()] = await feeds.listAlarms(localPrincipal, register, {});
  await feeds.decide(localPrincipal, register, group.id, { state: "accepted", reason: "A new scanner" });
  assert.deepEqual(await add({}), [{ corrected: 21 }]);
});

test("a set counts as merged only if it lay in that folder before that night", () => {
  const time = "2026-12-03T02:00:00Z";
  const nights = [{ state: "taken", name: "daily", exportedAt: time, startedAt: time }] as StoredNight[];
  const [before, after] = [Date.parse(time) - 5000, Date.parse(time) + 5000];
  const find = (modifiedAtMs: number, changedAtMs: number, folder = "daily") =>
    findMergedState([{ path: "D", size: 1, modifiedAtMs, changedAtMs }], folder, nights);
  assert.equal(find(before, before), "taken");
  assert.equal(find(before, after), "may");
  assert.equal(find(after, after), undefined);
  assert.equal(find(before, before, "other"), undefined);
});
