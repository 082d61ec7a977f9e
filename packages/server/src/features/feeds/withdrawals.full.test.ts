// What damaged exports and withdrawals do to other records.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { type Rows, register, startRecorder, usual } from "../../../test-kit/publishing-office.ts";

test("a truncated export, or one without its images, takes no image away", async (t) => {
  const { send, listPublicImages } = await startRecorder(t);
  const rowsOf = (length: number, row = {}): Rows =>
    Object.fromEntries(Array.from({ length }, (_, index) => [index + 1, row]));
  await send(rowsOf(22));
  assert.deepEqual(await send(rowsOf(1)), { unchanged: 1, alarming: 21 });
  assert.deepEqual(await send({ ...rowsOf(22, { image: "" }), 23: {} }), { unchanged: 22, added: 1 });
  assert.deepEqual(await send(rowsOf(23, { image: "" })), { unchanged: 23 });
  assert.equal((await listPublicImages()).length, 23);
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

test("an imported record's first image is withheld if it names a protected person, or has a guessed kind", async (t) => {
  const { server, clerk, send, listPublicImages } = await startRecorder(t);
  const rows = {
    1: usual,
    2: usual,
    3: { ...usual, name: "BIRCH, TOM" },
    4: { ...usual, name: "OAK, BEN", code: "MD" },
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
  assert.equal((await send(rows)).added, 3);
  assert.deepEqual(await listPublicImages(), ["3"]);
});
