// What the public gets while a publishing office withdraws things.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startFeedOffice, tiffOf } from "../../test-kit/server/feeds.ts";
import { mappingWith, type Rows, register, startRecorder, usual } from "../../test-kit/server/publishing-office.ts";

test("an office's withdrawals count", async (t) => {
  const office = await startRecorder(t);
  const { anybody, staff, visitor, clerk, send, find, findSteps, listPublicImages } = office;
  const withdrawn: Rows = {
    1: {},
    2: { image: "blacked out", mark: "C" },
    3: { name: "CONFIDENTIAL", mark: "C" },
    5: { image: "" },
  };
  await send({ 1: {} });
  await send({ 1: {}, 2: {}, 3: { name: "CEDARS, IDA" }, 4: { name: "DOGWOOD, EVE", code: "R", refers: "1" }, 5: {} });
  assert.equal((await anybody.standing(register, "1")).laterInstruments?.[0]?.number, "4");

  await t.test("under review, a record keeps its line, and has no image, copy or standing", async () => {
    assert.deepEqual(await send(withdrawn), { unchanged: 1, alarming: 4 });
    assert.equal((await anybody.search(register, "Eve Dogwood"))[0]?.isUnderReview, true);
    assert.deepEqual(await listPublicImages(), ["1"]);
    for (const number of ["2", "3", "4", "5"]) {
      const { isUnderReview, fields } = await anybody.record(register, number);
      assert.ok(isUnderReview);
      assert.equal(fields.find(({ name }) => name === "copy")?.value, "withheld");
      await assert.rejects(visitor.paper(number, "certified-copy"), /under review/);
      assert.equal((await office.server.fetch(`/v1/registers/${register}/records/${number}/pages/1`)).status, 403);
      assert.deepEqual(await anybody.standing(register, number), {
        record: number,
        isUnderReview: true,
        incomplete: true,
      });
      assert.equal((await anybody.versionStatus(register, number, 1)).standing, "unknown");
      assert.partialDeepStrictEqual(await findSteps(tiffOf(number)), [{ isUnderReview: true, incomplete: true }]);
    }
    const { laterInstruments, ...standing } = await anybody.standing(register, "1");
    assert.deepEqual(standing, { record: "1", incomplete: true });
    assert.partialDeepStrictEqual(laterInstruments, [{ number: "4", isUnderReview: true }]);
  });

  await t.test("once that is accepted, only staff see what was withdrawn", async () => {
    await office.decideAll("accepted");
    assert.deepEqual(await listPublicImages(), ["1", "2"]);
    assert.doesNotMatch(await office.readPublicText(["3", "4"]), /CEDARS|DOGWOOD/);
    for (const name of ["Ida Cedars", "Eve Dogwood"]) {
      assert.deepEqual(await find(name), []);
      assert.equal((await staff.search(register, name)).length, 1);
    }
    assert.equal((await anybody.record(register, "3")).steps[1]?.name, "feed-change");
    const { steps } = await anybody.record(register, "3");
    const correctedAt = steps[1]?.registeredAt;
    assert.deepEqual(
      steps.map(({ changes = [] }) => changes.filter(({ role, to }) => role === "grantor" && to === undefined)),
      [[{ verb: "add", role: "grantor", correctedAt }], [{ verb: "end", role: "grantor", correctedAt }]],
    );
    assert.deepEqual(await send(withdrawn), { unchanged: 4 });
  });

  await t.test(
    "a removed record is a number, has ended and releases nothing, and its subscribers are told",
    async () => {
      assert.deepEqual(await anybody.search(register, "4"), [{ number: "4", state: "removed", parcels: [] }]);
      assert.deepEqual(await find(usual.parcel), ["1", "2", "3", "5"]);
      assert.deepEqual((await anybody.record(register, "4")).fields, []);
      for (const client of [visitor, clerk]) await assert.rejects(client.paper("4", "certified-copy"), /has removed/);
      assert.equal((await findSteps(tiffOf("4")))[0]?.ended?.reason, "revoked");
      assert.deepEqual(await anybody.standing(register, "1"), { record: "1" });
      assert.match(JSON.stringify(await anybody.news(register, { record: "4" })), /feed-removal/);
    },
  );

  await t.test("a search for a former spelling does not claim that the present one has its words", async () => {
    await send({ ...withdrawn, 1: { name: "ALDAR, MONA", mark: "C" } });
    const found = await anybody.search(register, "alder");
    assert.deepEqual(Object.fromEntries(found.map(({ number, matchedBy }) => [number, matchedBy])), {
      1: "spelling",
      2: "words",
      5: "words",
    });
  });
});

test("a guessed kind shows no image until the mapping lists its code, or a clerk releases it", async (t) => {
  const { admin, visitor, clerk, setUp, send, findSteps, listPublicImages } = await startRecorder(t);
  await send({ 1: {}, 2: { code: "MD" }, 3: { code: "AFF" }, 4: { code: "X" } });
  await admin.stop(register);
  assert.deepEqual(await listPublicImages(), ["1"]);
  await assert.rejects(visitor.paper("2", "certified-copy"), /not public/);
  assert.equal((await findSteps(tiffOf("2"))).length, 1);
  await setUp(register, mappingWith({ AFF: "other" }));
  await clerk.release("4", { version: 1 });
  assert.deepEqual(await listPublicImages(), ["1", "3", "4"]);
});

test("an order whose vacating waits has no known standing", async (t) => {
  const { anybody, setUp, deliver, findSteps } = await startFeedOffice(t, { registers: ["court-orders"] });
  const state = { from: "{status}", codes: { A: "in force", V: "ended" } };
  const order = Buffer.from("%PDF-1.4 an order");
  await setUp("court-orders", {
    scope: "full",
    tables: [{ file: "a.csv", number: "{no}", state, files: ["{no}.pdf"] }],
  });
  for (const status of ["A", "V"]) await deliver("court-orders", { "a.csv": `no,status\n1,${status}`, "1.pdf": order });
  assert.partialDeepStrictEqual(await findSteps(order), [{ isUnderReview: true, incomplete: true }]);
  assert.equal((await anybody.standing("court-orders", "1")).isUnderReview, true);
});
