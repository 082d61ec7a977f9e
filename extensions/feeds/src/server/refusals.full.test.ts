// Whole nights, archives and optional images that a feed has not taken.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterDataClient } from "@attestry/core/client";
import { zipSync } from "fflate";
import { browardExport, countsOf, tiffOf } from "../../test-kit/server/feeds.ts";
import { register, startRefusingOffice } from "../../test-kit/server/refusing-office.ts";

test("a night that does not fit stays open past later ones, until other settings read it", async (t) => {
  const table = { file: "list.csv", number: "{no}", fields: { kind: "deed", price: "{price}" } };
  const { admin, setUp, deliver, listOpen } = await startRefusingOffice(t, { scope: "changes", tables: [table] });
  await deliver(register, { "list.csv": "no\n1" });
  await deliver(register, { "list.csv": "no,price\n2,5" });
  assert.deepEqual(await listOpen(), ["export_unreadable"]);
  await setUp(register, { scope: "changes", tables: [{ ...table, fields: { kind: "deed" } }] }, "proofs");
  await admin.takeNow(register);
  const [newest, mended] = await admin.listNights(register);
  assert.deepEqual([mended?.counts.added, newest?.counts.unchanged], [1, 1]);
  assert.deepEqual(await listOpen(), []);
});

test("an optional first image is an addition, unless its record was erased; a second one is an alarm", async (t) => {
  const { server, send, findSteps } = await startRefusingOffice(t, { scope: "changes", isFileOptional: true });
  await send(["1", "2", "3"].map((number) => ({ number, image: "" })));
  await createRegisterDataClient({ url: server.url, token: server.token }).erase(register, "3", {
    order: "1".repeat(64),
    reason: "Ordered",
  });
  assert.deepEqual(await send([{ number: "2" }], { "images/1.tif": tiffOf("1"), "images/3.tif": tiffOf("3") }), {
    added: 2,
  });
  assert.equal((await findSteps(tiffOf("1"))).length, 1);
  assert.deepEqual(await send([{ number: "1", image: "swapped" }, { number: "3" }]), { alarming: 2 });
});

test("what an ignored archive may hold has not vanished until somebody dismisses the archive", async (t) => {
  const { admin, deliver, send, listOpen, dismissAll } = await startRefusingOffice(t);
  const packed = Object.entries(browardExport([{ number: "1" }, { number: "2" }])).map(([path, content]) => [
    path,
    Buffer.from(content),
  ]);
  assert.deepEqual(countsOf(await deliver(register, { "all.zip": zipSync(Object.fromEntries(packed)) })), { added: 2 });
  assert.deepEqual(await send([{ number: "1" }], { "rest.7z": "7z" }), { unchanged: 1 });
  assert.deepEqual((await admin.get(register)).unread, [
    { path: "rest.7z", code: "archive_unsupported", isListed: true },
  ]);
  await dismissAll();
  assert.deepEqual(await send([{ number: "1" }], { "rest.7z": "7z" }), { unchanged: 1, alarming: 1 });
  assert.deepEqual(await listOpen(), []);
});

test("deleting the newest deed raises an alarm, although the export is then like an earlier one", async (t) => {
  const { send } = await startRefusingOffice(t);
  await send([{ number: "1" }]);
  await send([{ number: "1" }, { number: "2" }]);
  assert.deepEqual(await send([{ number: "1" }]), { unchanged: 1, alarming: 1 });
});
