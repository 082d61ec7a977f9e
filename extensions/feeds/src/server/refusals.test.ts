// What a feed has not taken stays open, and a late image completes its record.
import assert from "node:assert/strict";
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { edit } from "../../../../packages/server/test-kit/tampering.ts";
import { browardExport, tiffOf, writeExport } from "../../test-kit/server/feeds.ts";
import { register, startRefusingOffice } from "../../test-kit/server/refusing-office.ts";

test("a refused row stays open until it is taken or dismissed, and no deleted row ends that", async (t) => {
  const { server, admin, registrar, send, listOpen, readConditions, dismissAll } = await startRefusingOffice(t, {
    scope: "changes",
  });
  await send([
    { number: "1", day: "never" },
    { number: "2", day: "never" },
  ]);
  const { lines } = await admin.getNight(register, (await admin.get(register)).lastNight?.id ?? "");
  assert.deepEqual(
    lines?.map(({ number }) => number),
    [undefined, undefined],
    "the night's report names no record to an administrator",
  );
  await send([{ number: "3" }]);
  assert.deepEqual(await listOpen(), ["1 date", "2 date"]);
  assert.deepEqual(await readConditions(), ["refused"]);
  assert.partialDeepStrictEqual(await server.checks.list(), [{ code: "feed-refused", failsStatusCheck: true }]);
  assert.deepEqual(
    (await admin.listRefusals(register)).refusals.map(({ number }) => number),
    [undefined, undefined],
  );

  const {
    refusals: [{ id } = assert.fail()],
    version,
  } = await registrar.listRefusals(register);
  await assert.rejects(admin.dismiss(register, { id }, "Known"), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(registrar.dismiss(register, { id }, ""), { code: "MALFORMED_REQUEST" });
  assert.equal((await registrar.dismiss(register, { id }, "A test row")).openRefusals, 1);
  await assert.rejects(registrar.dismiss(register, { version }, "Unseen"), { code: "CONFLICT_EXISTS" });
  await send([{ number: "2" }, { number: "1", day: "never" }]);
  assert.deepEqual(await readConditions(), ["working"]);
  await send([{ number: "1", day: "never", image: "swapped" }]);
  assert.deepEqual(await listOpen(), ["1 date"]);
  await dismissAll();
  await send([{ number: "1", day: "not ever", image: "swapped" }]);
  assert.deepEqual(await listOpen(), ["1 date"]);

  edit(join(server.data, "access.db"), "DELETE FROM feed_details");
  await send([{ number: "4" }]);
  assert.deepEqual(await listOpen(), ["lost"]);
  await dismissAll();
  assert.deepEqual(await readConditions(), ["working"]);

  assert.deepEqual(await send([{ number: "5" }], { "night-nme.txt": "" }), { refused: 1 });
  assert.deepEqual(await listOpen(), ["5 no_names"]);
});

test("an earlier full export that stays beside the new one is named, unlike the parts of one export", async (t) => {
  const { send, listOpen } = await startRefusingOffice(t);
  const toDocuments = (numbers: string) => [...numbers].map((number) => ({ number }));
  const tableOf = (numbers: string) => browardExport(toDocuments(numbers))["night-cfn.txt"] ?? assert.fail();
  const sendTables = (earlier: string, later: string) =>
    send(toDocuments("123"), { "earlier-cfn.txt": tableOf(earlier), "night-cfn.txt": tableOf(later) });
  assert.deepEqual(await sendTables("123", "12"), { added: 3 });
  assert.deepEqual(await listOpen(), ["export_merged"]);
  assert.deepEqual(await sendTables("12", "23"), { unchanged: 3 });
  assert.deepEqual(await listOpen(), []);
});

test("a late image completes a row that is not sent again", async (t) => {
  const { root, send, listOpen, findSteps } = await startRefusingOffice(t, { scope: "changes" });
  assert.deepEqual(await send([{ number: "1", image: "" }]), { refused: 1 });
  assert.deepEqual(await send([{ number: "2" }], { "images/1.tif": "No picture" }), { added: 1, refused: 1 });
  assert.deepEqual(await send([{ number: "3" }], { "images/1.tif": tiffOf("1") }), { added: 2 });
  assert.deepEqual(await listOpen(), []);
  assert.equal((await findSteps(tiffOf("1"))).length, 1);

  await t.test("a night's folder without any table is open, unless it is empty or was taken", async () => {
    const folder = join(root, register);
    writeExport(folder, { "night-0/renamed.txt": "", "2025-archive/1.tif": "", "night-3_images/1.tif": "" });
    mkdirSync(join(folder, "night-00"));
    for (const table of ["night-cfn.txt", "night-nme.txt"]) rmSync(join(folder, "night-2", table));
    await send([]);
    assert.deepEqual(await listOpen(), ["export_incomplete"]);
  });
});
