// What damaged exports and withdrawals do to other records.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { tidyText } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { type Change, partyField } from "@attestry/core/register";
import { anonymousViewer, readVisibility } from "@attestry/registers/internal/records";
import { localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { applyAsNotary } from "../../../../packages/registers/src/applications/application-actions.ts";
import { imageFacts } from "../../../../packages/registers/src/records/audience/read-visibility.ts";
import { clerk as clerkRequest } from "../../../../packages/registers/test-kit/open-counter.ts";
import type { ExportPart } from "../../../../packages/server/src/features/export/export-page.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { openFeedCounter } from "../../test-kit/server/feed-counter.ts";
import { browardExport, browardMapping, tiffOf, writeExport } from "../../test-kit/server/feeds.ts";
import { mappingWith, type Rows, register, startRecorder, usual } from "../../test-kit/server/publishing-office.ts";

test("a truncated export, or one without its images, takes no image away", async (t) => {
  const { send, listPublicImages } = await startRecorder(t);
  const rowsOf = (length: number, row = {}): Rows =>
    Object.fromEntries(Array.from({ length }, (_, index) => [index + 1, row]));
  await send(rowsOf(22));
  assert.deepEqual(await send(rowsOf(1)), { unchanged: 1, alarming: 21 });
  assert.deepEqual(await send({ ...rowsOf(22, { image: "" }), 23: {} }), { alarming: 22, added: 1 });
  assert.deepEqual(await send(rowsOf(22, { image: "" })), { alarming: 23 });
  assert.equal((await listPublicImages()).length, 22, "only the one record that has an alarm of its own");
  assert.deepEqual(await send({ ...rowsOf(23), 1: { image: "" } }), { unchanged: 22, alarming: 1 });
});

test("an extract of land follows the review and the removal of a release", async (t) => {
  const { server, anybody, send, decideAll } = await startRecorder(t, { registers: [register, "land"] });
  const title = {
    number: "7",
    holders: [{ name: "Mona Alder", share: [1, 1] as const }],
    parcels: [{ number: usual.parcel }],
  };
  await createRegisterClient({ url: server.url, token: server.token }).importRecords("land", { records: [title] });
  await send({ 1: {}, 2: { code: "R", refers: "1", parcel: "" } });
  const before = (await anybody.standing("land", "7")).instrumentsChanged ?? assert.fail();
  await send({ 1: {} });
  assert.equal((await anybody.standing("land", "7")).incomplete, true);
  await decideAll("accepted");
  assert.ok(((await anybody.standing("land", "7")).instrumentsChanged?.entryIndex ?? 0) > before.entryIndex);
});

test("an imported record's first image is withheld if it names a protected person, has a guessed kind, or comes with a masked name", async (t) => {
  const { server, clerk, send, decideAll, listPublicImages } = await startRecorder(t);
  const rows = {
    1: usual,
    2: usual,
    3: { ...usual, name: "BIRCH, TOM" },
    4: { ...usual, name: "OAK, BEN", code: "MD" },
    5: { ...usual, name: "QUARLES, PIA" },
  };
  const records = Object.entries(rows).map(([number, { name, parcel, code }]) => ({
    number,
    holders: [],
    entries: [
      { kind: "grantor", name },
      { kind: "parcel", name: parcel },
    ],
    fields: { kind: code === "L" ? "lien" : "other", "old-kind": code, recorded: "2026-01-05" },
  }));
  await createRegisterClient({ url: server.url, token: server.token }).importRecords(register, { records });
  await clerk.shield("1", { version: 1, names: [usual.name] });
  assert.equal((await send({ ...rows, 5: { name: "CONFIDENTIAL" } })).added, 3);
  await decideAll("accepted");
  assert.deepEqual(await listPublicImages(), ["3"]);
});

test("an extract of land is outdated when the public loses sight of a lien", async (t) => {
  const { server, anybody, setUp, send, decideAll } = await startRecorder(t, { registers: [register, "land"] });
  const records = [usual.parcel, "77-88-C"].map((number, index) => ({
    number: String(index + 7),
    holders: [{ name: "Mona Alder", share: [1, 1] as const }],
    parcels: [{ number }],
  }));
  await createRegisterClient({ url: server.url, token: server.token }).importRecords("land", { records });
  const readChange = async (number: string) =>
    (await anybody.standing("land", number)).instrumentsChanged?.entryIndex ?? 0;
  assert.deepEqual(await send({ 1: {}, 2: {}, 3: { code: "DD214", parcel: "77-88-C" } }), { added: 3 });
  const recorded = await readChange("7");

  await t.test("by its removal, which tells nothing of a restricted instrument's land", async () => {
    await send({ 1: {} });
    await decideAll("accepted");
    assert.ok((await readChange("7")) > recorded);
    assert.equal(await readChange("8"), 0);
  });

  await t.test("by proofs only, which tell nothing of later instruments", async () => {
    await setUp(register, mappingWith(), "proofs");
    const closed = await readChange("7");
    assert.ok(closed > recorded);
    await setUp(register, mappingWith({ AFF: "other" }), "proofs");
    await send({ 1: {}, 4: {} });
    assert.deepEqual([await readChange("7"), await readChange("8")], [closed, closed]);
  });
});

test("a name that version 0.5.0 replaced by CONFIDENTIAL withholds the image until a clerk releases it", async (t) => {
  const feedsFolder = temporaryFolder(t);
  const { feeds, registers, counter } = await openFeedCounter(t, { feedsFolder });
  const { context } = registers.keeper;
  await feeds.propose(localPrincipal, register, {
    target: "register",
    publishes: "records",
    folder: "a",
    mapping: browardMapping,
  });
  writeExport(join(feedsFolder, "a", "1"), browardExport([{ number: "1" }]));
  await feeds.takeNow(register);
  const readRecord = async () => (await context.reader.readRecord(register, "1")) ?? assert.fail();
  /** That version's step left the field `copy` alone. */
  async function correctGrantor(name: string): Promise<void> {
    const { entries, version } = await readRecord();
    const draft = createChangeDraft(tidyText);
    const change: Change[] = [
      { verb: "end", entry: entries.find(({ kind }) => kind === "grantor")?.id ?? assert.fail() },
      { verb: "add", kind: "grantor", party: draft.hashValue(partyField, name) },
    ];
    await context.transact(async (tx) => {
      const { rules } = await tx.beginRegister(register);
      const header = { register, rules: rules.hash, applicant: tx.notaryParty, at: { number: 1, time: 0 } };
      const step = { ...header, name: "feed-correction", instruments: ["1".repeat(64)], record: "1", version, change };
      const { application } = await applyAsNotary(tx, step, draft.values, async (received) => received);
      assert.equal(application.state, "registered");
    });
  }
  const isScanPublic = async () =>
    (await readVisibility(context, anonymousViewer, await readRecord(), imageFacts)).isScanPublic;
  await correctGrantor("CEDARS,IDA");
  assert.equal(await isScanPublic(), true);
  await correctGrantor("CONFIDENTIAL");
  assert.equal(await isScanPublic(), false);
  await counter.releaseImage(clerkRequest, "1", { version: 3 });
  assert.equal(await isScanPublic(), true);

  await correctGrantor("CEDARS,IDA");
  await correctGrantor("CONFIDENTIAL");
  const rewritten = browardExport([{ number: "1", grantor: "CONFIDENTIAL", image: "written anew" }]);
  writeExport(join(feedsFolder, "a", "2"), rewritten);
  await feeds.takeNow(register);
  const [alarm = assert.fail()] = await feeds.listAlarms(localPrincipal, register, { state: "open" });
  await feeds.decide(localPrincipal, register, alarm.id, { state: "accepted", reason: "The vendor's upgrade" });
  assert.equal(await isScanPublic(), false, "a new image is no release");
});

test("a clerk's new scan does not release an image that awaits its release", async (t) => {
  const { clerk, send, listPublicImages } = await startRecorder(t);
  await send({ 1: { code: "DD" }, 2: {} });
  for (const number of ["1", "2"]) {
    const { scan } = await clerk.storeScan(tiffOf(`straight ${number}`));
    await clerk.rescan(number, { version: 1, scan, note: "It was skewed" });
  }
  assert.deepEqual(await listPublicImages(), ["2"]);
});

test("an imported record's first image is not published if the office has taken something back", async (t) => {
  const { staff, clerk, send, decideAll, listPublicImages } = await startRecorder(t);
  const fields = { kind: "lien", "old-kind": usual.code, recorded: "2026-01-05" };
  const entries = [
    { kind: "grantor", name: usual.name },
    { kind: "parcel", name: usual.parcel },
  ];
  const records = ["1", "2", "3", "4"].map((number) => ({ number, holders: [], fields, entries }));
  await staff.importRecords(register, { records });
  const imageless = { image: "" };
  const masked = { name: "CONFIDENTIAL", image: "" };
  await send({ 1: imageless, 2: imageless, 3: imageless, 4: imageless });
  const withoutThird = { 1: imageless, 2: masked, 4: masked };
  for (const rows of [withoutThird, { ...withoutThird, 3: imageless }]) {
    await send(rows);
    await decideAll("accepted");
  }
  const { scan } = await clerk.storeScan(tiffOf("from the book"));
  await clerk.rescan("4", { version: 2, scan, note: "Its first image" });
  await send({ 1: {}, 2: { name: "CONFIDENTIAL" }, 3: {}, 4: masked });
  assert.deepEqual(await listPublicImages(), ["1"]);
  await decideAll("accepted");
  assert.deepEqual(await listPublicImages(), ["1", "3"]);
});

test("a marked row does not undo a clerk's correction of the index", async (t) => {
  const { staff, clerk, send, find } = await startRecorder(t);
  await send({ 1: { name: "CEDARS, IDA" }, 2: { name: "DOGWOOD, EVE" } });
  const { entries } = await staff.record(register, "1");
  const ended = entries.filter(({ kind }) => kind === "grantor").map(({ id }) => id);
  await clerk.correct("1", { version: 1, ended, note: "A minor" });
  await clerk.correct("2", { version: 1, values: { book: "7/12" }, note: "Left out" });
  const counts = await send({ 1: { name: "CEDARS, IDAH", mark: "C" }, 2: { name: "DOGWOOD, EVA", mark: "C" } });
  assert.deepEqual(await find("Cedars"), []);
  assert.deepEqual(counts, { alarming: 1, corrected: 1 });
});

test("an export marks a record under review as withheld", async (t) => {
  const { server, send } = await startRecorder(t);
  await send({ 1: {}, 2: {} });
  await send({ 1: {}, 2: { image: "blacked out" } });
  const headers = { authorization: `Bearer ${server.token}`, "content-type": "application/json" };
  let table = "";
  let cursor: string | undefined;
  do {
    const response = await server.fetch("/v1/export", { method: "POST", headers, body: JSON.stringify({ cursor }) });
    const page = (await response.json()) as { parts: ExportPart[]; next?: string };
    for (const { line, content = "" } of page.parts) if (line.includes("tables/records.csv")) table += atob(content);
    cursor = page.next;
  } while (cursor !== undefined);
  assert.match(table, /^instruments,1,1,recorded,,/m);
  assert.match(table, /^instruments,2,1,recorded,withheld,/m);
});
