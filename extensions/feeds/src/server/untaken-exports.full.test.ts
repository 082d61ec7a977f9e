// What a feed could leave out without a word, or name without a cause: ignored archives, and sets that were once merged.
import assert from "node:assert/strict";
import { realpathSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createFeedClient } from "@attestry/core/client";
import type { FeedMapping } from "@attestry/intake/feed";
import { craftZip } from "../../../../packages/core/test-kit/crafted-zip.ts";
import { tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import {
  type BrowardDocument,
  browardExport,
  browardMapping,
  countsOf,
  type ExportFiles,
  tiffOf,
  writeExport,
} from "../../test-kit/server/feeds.ts";
import { register, startRefusingOffice } from "../../test-kit/server/refusing-office.ts";

function setOf(day: number, documents: readonly BrowardDocument[]): ExportFiles {
  const files = Object.entries(browardExport(documents));
  return Object.fromEntries(files.map(([path, content]) => [path.replace("night-", `2025120${day}`), content]));
}

test("a night's folder that has only a damaged archive is an open refusal, which can be dismissed", async (t) => {
  const { root, admin, send, listOpen, dismissAll, readConditions } = await startRefusingOffice(t, {
    scope: "changes",
  });
  writeExport(join(root, register, "night-0"), { "export.zip": "cut off" });
  await send([{ number: "1" }]);
  assert.deepEqual((await admin.get(register)).unread, [
    { path: "night-0/export.zip", code: "archive_damaged", isListed: true },
  ]);
  await dismissAll();
  await send([{ number: "2" }]);
  assert.deepEqual([await listOpen(), await readConditions()], [[], ["working"]]);
});

const zipOf = (files: ExportFiles): Uint8Array =>
  craftZip(Object.entries(files).map(([name, content]) => ({ name, content })));

test("a night's damaged archive is open until it is mended, whatever the next night has under its name", async (t) => {
  const { root, admin, send, listOpen, findSteps } = await startRefusingOffice(t, {
    scope: "changes",
    isFileOptional: true,
  });
  await send([{ number: "1", image: "" }], { "images.zip": "cut off" });
  await send([{ number: "2", image: "" }], { "images.zip": zipOf({ "images/2.tif": tiffOf("2") }) });
  assert.deepEqual(await listOpen(), ["archive_damaged"]);
  writeExport(join(root, register), { "night-1/images.zip": zipOf({ "images/1.tif": tiffOf("1") }) });
  await admin.takeNow(register);
  assert.deepEqual([await listOpen(), (await findSteps(tiffOf("1"))).length], [[], 1]);
});

test("an earlier day's archive of a full export does not hide that a record has vanished", async (t) => {
  const { root, admin } = await startRefusingOffice(t);
  writeExport(join(root, register), { "20251201.zip": zipOf(setOf(1, [{ number: "1" }, { number: "2" }])) });
  await admin.takeNow(register);
  writeExport(join(root, register), { "20251202.zip": zipOf(setOf(2, [{ number: "1" }])) });
  const { lastNight: night = assert.fail(), unread } = await admin.takeNow(register);
  assert.deepEqual(countsOf({ night }), { unchanged: 1, alarming: 1 });
  assert.deepEqual(unread, [{ path: "20251201.zip", code: "archive_unused", isListed: true }]);
});

test("an archive that is an earlier set's exhibit is not ignored, and a late one completes its row", async (t) => {
  const { server, root, admin } = await startRefusingOffice(t);
  const custodian = createFeedClient({ url: server.url, token: await tokenWith(server, "custodian") });
  const mapping: FeedMapping = {
    scope: "changes",
    tables: [{ file: "list-*.csv", number: "{no}", fields: { case: "{case}" }, files: ["{file}"] }],
  };
  const { proposed } = await admin.propose("cases", { target: "cases", folder: "cases", mapping });
  await custodian.approve("cases", proposed?.proposal ?? "");
  async function add(files: ExportFiles) {
    writeExport(join(root, "cases"), files);
    const { lastNight: night = assert.fail(), openRefusals = 0, unread = [] } = await admin.takeNow("cases");
    return [countsOf({ night }), openRefusals, unread.map(({ path }) => path)];
  }
  const first = { "list-20251201.csv": "no,case,file\n1,26-1,phone.tar", "phone.tar": "A phone" };
  assert.deepEqual(await add(first), [{ added: 1 }, 0, []]);
  assert.deepEqual(await add({ "list-20251202.csv": "no,case,file\n2,26-1,disk.7z" }), [{ refused: 1 }, 1, []]);
  assert.deepEqual(await add({ "disk.7z": "A disk" }), [{ added: 1 }, 0, []]);
  const third = { "list-20251203.csv": "no,case,file\n3,26-1,a.mp4", "a.mp4": "A video", "rest.7z": "More" };
  assert.deepEqual(await add(third), [{ added: 1 }, 1, ["rest.7z"]]);
});

/** A feed of full exports merges the sets, as version 0.5.0 did for changes too. */
async function startMerged(t: TestContext, files: ExportFiles) {
  const office = await startRefusingOffice(t);
  const folder = join(realpathSync(office.root), register);
  writeExport(folder, files);
  await office.admin.takeNow(register);
  await office.setUp(register, { ...browardMapping, scope: "changes" }, "proofs");
  return { ...office, folder };
}

test("the rows that were refused while the sets were merged are taken set by set", async (t) => {
  const { admin, folder, listOpen } = await startMerged(t, {
    ...setOf(1, [{ number: "1", grantor: "SMYTH" }, { number: "2" }, { number: "3", image: "" }]),
    ...setOf(2, [
      { number: "1", grantor: "SMITH", isCorrection: true },
      { number: "2", price: "99", isCorrection: true },
    ]),
  });
  assert.deepEqual((await listOpen()).sort(), ["2 twice", "3 file_missing"]);
  await admin.takeNow(register);
  assert.deepEqual(
    (await admin.listNights(register)).slice(0, 2).map((night) => countsOf({ night })),
    [
      { corrected: 1, outdated: 1 },
      { added: 1, refused: 1, outdated: 1 },
    ],
  );
  assert.deepEqual(await listOpen(), ["3 file_missing"]);
  writeExport(folder, { "images/3.tif": tiffOf("3") });
  assert.equal((await admin.takeNow(register)).lastNight?.counts.added, 1);
  assert.deepEqual(await listOpen(), []);
});
