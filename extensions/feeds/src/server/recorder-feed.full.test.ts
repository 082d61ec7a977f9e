// A recorder's nights, in Broward County's layout.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createCounterClient, createVaultClient } from "@attestry/core/client";
import { tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import {
  type BrowardDocument,
  browardExport,
  browardMapping,
  countsOf,
  startFeedOffice,
  tiffOf,
} from "../../test-kit/server/feeds.ts";

const register = "instruments";

test("a recorder's nights", async (t) => {
  const office = await startFeedOffice(t);
  const { server, admin, registrar, anybody } = office;
  const stranger = createCounterClient(register, { url: server.url });
  const deliver = (documents: readonly BrowardDocument[]) => office.deliver(register, browardExport(documents));
  const namesOf = async (number: string) => (await anybody.record(register, number)).entries.map(({ name }) => name);
  const findSteps = async (image: string) => office.findSteps(tiffOf(image));
  await office.setUp(register, browardMapping);
  const first = ["101", "102", "103", "104", "105"].map((number) => ({ number }));
  const second = [
    { number: "101", grantor: "ESPARSA,MONA A", isCorrection: true },
    { number: "102", grantor: "FORGER,FRED" },
    { number: "103", image: "swapped" },
    { number: "105" },
    { number: "106" },
    { number: "107", day: "13/45/1996" },
  ];

  await t.test("a new row becomes a record that the public can search, check and copy", async () => {
    assert.deepEqual(countsOf(await deliver(first)), { added: 5 });
    assert.equal((await anybody.search(register, "Mona Esparza")).length, 5);
    assert.equal((await findSteps("101"))[0]?.name, "feed-entry");
    assert.equal(Buffer.from(await stranger.paper("101", "certified-copy")).toString("latin1", 0, 5), "%PDF-");
  });

  await t.test("a marked correction passes, and all else stays as it was and raises an alarm", async () => {
    const report = await deliver(second);
    assert.deepEqual(countsOf(report), { added: 1, corrected: 1, unchanged: 1, refused: 1, alarming: 3 });
    assert.deepEqual(report.lines?.find(({ outcome }) => outcome === "refused")?.refusal, {
      code: "date",
      table: 0,
      row: 6,
      column: "2",
    });
    assert.ok((await namesOf("101")).includes("ESPARSA,MONA A"));
    assert.deepEqual(
      (await anybody.record(register, "101")).steps.map(({ name }) => name),
      ["feed-entry", "feed-correction"],
    );
    assert.ok((await namesOf("102")).includes("ESPARZA,MONA A"));
    assert.deepEqual(await findSteps("swapped"), []);
    const alarms = await registrar.listAlarms(register);
    assert.deepEqual(Object.fromEntries(alarms.map(({ number, kind }) => [number, kind])), {
      102: "changed",
      103: "file",
      104: "vanished",
    });
    assert.deepEqual(alarms.find(({ number }) => number === "102")?.differences, [
      { part: "entry", name: "grantor", before: "ESPARZA,MONA A", after: "FORGER,FRED" },
    ]);
  });

  await t.test("a reader of stored files finds each record's image, unless it is under review", async () => {
    const { objects } = await createVaultClient({ url: server.url, token: await tokenWith(server, "reader") }).find({});
    const numbers = objects.map(({ paper }) => paper?.records.map(({ number }) => number).join());
    assert.deepEqual(numbers.sort(), ["101", "105", "106"]);
  });

  await t.test("an administrator sees the counts, but no record", async () => {
    const { lastNight } = await admin.get(register);
    const shown = JSON.stringify([
      (await admin.getNight(register, lastNight?.id ?? "")).lines,
      await admin.listAlarms(register),
    ]);
    assert.doesNotMatch(shown, /FORGER|"10\d"|grantor/);
  });

  await t.test(
    "what a person accepts becomes a version, and what they reject returns without a new alarm",
    async () => {
      for (const { id, number } of await registrar.listAlarms(register))
        await registrar.decide(register, id, number === "102" ? "rejected" : "accepted", "I asked the office");
      assert.equal((await findSteps("swapped"))[0]?.name, "feed-change");
      assert.equal((await findSteps("103"))[0]?.ended?.reason, "replaced");
      assert.equal((await anybody.record(register, "104")).state, "removed");
      const marked = second.map((document) =>
        document.number === "102" ? { ...document, isCorrection: true } : document,
      );
      assert.deepEqual(countsOf(await deliver(marked)), { unchanged: 4, refused: 1, rejected: 1 });
      assert.equal((await admin.get(register)).openAlarms, 0);
      assert.ok((await namesOf("102")).includes("ESPARZA,MONA A"));
    },
  );

  await t.test("the first night, sent again, rolls nothing back", async () => {
    const folder = join(office.root, register);
    cpSync(join(folder, "night-1"), join(folder, "night-copy"), { recursive: true, preserveTimestamps: true });
    const { lastNight: night = assert.fail() } = await admin.takeNow(register);
    assert.equal(night.state, "older");
    assert.deepEqual(countsOf({ night }), { unchanged: 2, outdated: 3 });
    assert.ok((await namesOf("101")).includes("ESPARSA,MONA A"));
  });
});
