// What the public gets of a followed register. two-worlds.full.test.ts shows that proofs only give nothing else away.
import assert from "node:assert/strict";
import { test } from "node:test";
import { testPdf } from "../../../../packages/core/test-kit/pdf.ts";
import { countyAt } from "../../../../packages/registers/test-kit/county.ts";
import { createPerson } from "../../../../packages/registers/test-kit/register.ts";
import { browardExport, browardMapping, countsOf, startFeedOffice } from "../../test-kit/server/feeds.ts";
import { listConditions } from "./model/feed-conditions.ts";

const register = "instruments";

test("a feed publishes no record until its officers approve that choice", async (t) => {
  const { server, admin, anybody, setUp, deliver } = await startFeedOffice(t);
  const operator = countyAt(server).admin;
  const readPublication = async () => (await admin.get(register)).publication;
  const unchosen = { target: "register", folder: register, repeatsFiles: true, mapping: browardMapping } as const;
  assert.deepEqual(listConditions(await admin.propose(register, unchosen)), [{ condition: "untried" }]);
  await deliver(register, browardExport([{ number: "101" }]));
  assert.deepEqual(await anybody.lookUp(register, "esparza"), { records: [], unpublished: true });

  await setUp(register, browardMapping, "records");
  const { visibility } = JSON.parse((await anybody.rules(register)).text);
  const recorder = createPerson();
  await operator.proposeOfficials(register, { recorder: [recorder.party] });
  const approve = async (id = "") => anybody.approveRules(register, id, await recorder.sign(id));
  assert.equal((await setUp(register, browardMapping)).proposed, undefined, "the same settings need no approval");

  const waiting = await setUp(register, browardMapping, "proofs");
  assert.deepEqual(waiting.publication, { shows: "images", needsChoice: false });
  await approve(waiting.proposed?.proposal);
  assert.deepEqual(listConditions(await admin.get(register)), [{ condition: "working" }]);

  const reopened = JSON.stringify({ ...JSON.parse((await anybody.rules(register)).text), visibility });
  await approve((await operator.proposeRules(register, reopened)).proposal?.id);
  assert.deepEqual(
    await readPublication(),
    { shows: "images", needsChoice: true },
    "the rules contradict the settings",
  );
  assert.deepEqual(await anybody.search(register, "esparza"), []);
  await approve((await setUp(register, browardMapping, "proofs")).proposed?.proposal);

  assert.equal((await admin.stop(register)).publication?.shows, "proofs");
  await approve((await admin.propose(register, unchosen)).proposed?.proposal);
  assert.deepEqual(await readPublication(), { shows: "proofs", needsChoice: false });
  assert.deepEqual(await anybody.lookUp(register, "esparza"), { records: [], unpublished: true });

  await approve((await setUp(register, browardMapping, "records")).proposed?.proposal);
  assert.deepEqual(await readPublication(), { shows: "images", needsChoice: false });
  assert.equal((await anybody.search(register, "esparza")).length, 1);
});

test("proofs only do not confirm a confidential order, and are no choice for cases", async (t) => {
  const name = "court-orders";
  const { admin, setUp, deliver, findSteps } = await startFeedOffice(t, { registers: [name] });
  const fields = { court: "A", "case-number": "1", petitioner: "Ann Roe", judge: "J", confidential: "existence" };
  const mapping = { scope: "full", tables: [{ file: "a.csv", number: "{no}", files: ["{no}.pdf"], fields }] } as const;
  await setUp(name, mapping, "proofs");
  assert.deepEqual(countsOf(await deliver(name, { "a.csv": "no\n7\n", "7.pdf": testPdf(name) })), { added: 1 });
  assert.deepEqual(await findSteps(testPdf(name)), []);
  await assert.rejects(
    admin.propose("cases", { target: "cases", folder: "cases", mapping, publishes: "records" }),
    /never public/,
  );
});
