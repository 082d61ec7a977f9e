// Proofs only, in each template.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient } from "@attestry/core/client";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { browardExport, browardMapping, countsOf, startFeedOffice, tiffOf } from "../../../test-kit/feeds.ts";
import { countyAt } from "../../../test-kit/registers/county.ts";

const register = "instruments";

test("with proofs only, a file checks until it is shielded, and only a clerk makes copies", async (t) => {
  const { server, registrarToken, staff, anybody, setUp, deliver, findSteps } = await startFeedOffice(t);
  await setUp(register, browardMapping, "proofs");
  await deliver(register, browardExport([{ number: "101" }, { number: "102", kind: "unlisted" }]));
  for (const number of ["101", "102"]) {
    const [found] = await findSteps(tiffOf(number));
    assert.equal(found?.record, number);
    assert.equal(found.unpublished, true);
    assert.ok(found.step && found.salt && !found.incomplete);
  }
  await assert.rejects(anybody.record(register, "101"), { code: "NOT_FOUND" });
  await assert.rejects(createCounterClient(register, { url: server.url }).paper("101", "certified-copy"), {
    code: "POLICY_FORBIDDEN",
  });
  assert.equal((await staff.lookUp(register, "esparza")).unpublished, undefined);
  // Its stamp names the kind, which is no longer public.
  await countyAt(server).admin.proposeProfile(register, (await staff.profile(register)).text);
  const clerk = createCounterClient(register, { url: server.url, token: registrarToken });
  await clerk.paper("101", "certified-copy");
  await clerk.shield("101", { version: 1, names: ["ESPARZA,MONA A"] });
  assert.deepEqual(await findSteps(tiffOf("101")), []);
});

const day = "2020-01-02";
const tables = {
  land: { holders: [{ name: "Ann Roe" }] },
  births: { fields: { name: "Ann Roe", "date-of-birth": day } },
  deaths: { fields: { name: "Bo Roe", "date-of-death": day } },
  marriages: { fields: { "first-spouse": "Ann", "second-spouse": "Bo", "date-of-marriage": day } },
  licenses: { fields: { name: "Ann Roe", "valid-until": "2999-01-01" } },
  "court-orders": { fields: { court: "A", "case-number": "1", petitioner: "Ann Roe", judge: "J" } },
};

test("in every other template, proofs only confirm a file and hide its record", async (t) => {
  const { anybody, setUp, deliver, findSteps } = await startFeedOffice(t, { registers: Object.keys(tables) });
  for (const [name, values] of Object.entries(tables)) {
    const file = testPdf(name);
    await setUp(
      name,
      { scope: "full", tables: [{ file: "a.csv", number: "{no}", files: ["{no}.pdf"], ...values }] },
      "proofs",
    );
    assert.deepEqual(countsOf(await deliver(name, { "a.csv": "no\n7\n", "7.pdf": file })), { added: 1 }, name);
    assert.ok((await findSteps(file))[0]?.step, name);
    await assert.rejects(anybody.record(name, "7"), { code: "NOT_FOUND" }, name);
    assert.deepEqual(await anybody.search(name, "7"), [], name);
  }
});
