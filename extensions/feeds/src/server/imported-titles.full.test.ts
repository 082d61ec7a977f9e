// A feed changes titles without a notice period, so two officials must not be able to add one and use it at once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { createPerson } from "../../../../packages/registers/test-kit/register.ts";
import { countsOf, startFeedOffice } from "../../test-kit/server/feeds.ts";

const dayMs = 86_400_000;
const roll = { file: "t.csv", number: "{no}", correction: "{fix}", holders: [{ name: "{name}" }] };

test("a feed gives an imported title another owner only once the feed is established", async (t) => {
  let offsetMs = 0;
  const office = await startFeedOffice(t, { registers: ["land"], clock: () => Date.now() + offsetMs });
  const { server, staff, deliver } = office;
  const admin = createRegisterClient({ url: server.url, token: server.token });
  const [officer, senior] = [createPerson(), createPerson()];
  const deliverRow = async (row: string) => countsOf(await deliver("land", { "t.csv": `no,name,fix\n${row}` }));
  const ownerOf = async (number: string) => (await staff.record("land", number)).holders[0]?.name;

  await admin.proposeOfficials("land", { officer: [officer.party], senior: [senior.party] });
  const records = ["1", "2"].map((number) => ({ number, holders: [{ name: "Al Ash", share: [1, 1] as const }] }));
  await staff.importRecords("land", { records });
  await office.setUp("land", { scope: "changes", tables: [roll] });
  const id = (await office.admin.get("land")).proposed?.proposal ?? assert.fail();
  for (const { sign } of [officer, senior]) await admin.approveRules("land", id, await sign(id));

  offsetMs = dayMs;
  assert.deepEqual(await deliverRow("1,Mal Fox,C"), { refused: 1 });
  assert.equal(await ownerOf("1"), "Al Ash");

  await deliverRow("3,Cy Ceder,");
  await deliverRow("3,Cy Cedar,C");
  assert.equal(await ownerOf("3"), "Cy Cedar", "a new feed changes the titles that it has opened");

  offsetMs = 22 * dayMs;
  await deliverRow("2,Bo Birch,C");
  assert.equal(await ownerOf("2"), "Bo Birch");
});
