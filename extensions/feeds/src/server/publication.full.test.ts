// Proofs only, in each template.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createCounterClient } from "@attestry/core/client";
import { testPdf } from "../../../../packages/core/test-kit/pdf.ts";
import { eventually } from "../../../../packages/ledger/test-kit/chain.ts";
import { startMailServer } from "../../../../packages/notary/test-kit/mail.ts";
import { countyAt } from "../../../../packages/registers/test-kit/county.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { browardExport, browardMapping, countsOf, startFeedOffice, tiffOf } from "../../test-kit/server/feeds.ts";

const register = "instruments";

test("with proofs only, a file checks until it is shielded, and only a clerk makes copies", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  let aheadMs = 0;
  const office = await startFeedOffice(t, { data, clock: () => Date.now() + aheadMs });
  const { server, registrarToken, staff, anybody, setUp, deliver, findSteps } = office;
  await setUp(register, browardMapping, "records");
  await deliver(register, browardExport([{ number: "101" }, { number: "102", kind: "unlisted" }]));

  await t.test(
    "each subscriber is told once that the alerts have ended, though mail was down",
    { timeout: 60_000 },
    async () => {
      async function ask(address: string, target: object): Promise<string> {
        const body = JSON.stringify({ address, ...target });
        const headers = { "content-type": "application/json" };
        await server.fetch(`/v1/registers/${register}/mail-alerts`, { method: "POST", headers, body });
        return /#confirm=(\S+)/.exec(smtp.received.at(-1)?.body ?? "")?.[1] ?? assert.fail();
      }
      await anybody.confirmMail(await ask("ann@example.org", { name: "Mona Esparza" }));
      await anybody.confirmMail(await ask("ann@example.org", { record: "101" }));
      await anybody.confirmMail(await ask("bo@example.org", { record: "101", language: "es" }));
      const lateLink = await ask("cy@example.org", { name: "Mona Esparza" });
      const earlierCount = smtp.received.length;
      smtp.isDown = true;
      const refusal = smtp.refusal();
      await setUp(register, browardMapping, "proofs");
      await assert.rejects(anybody.confirmMail(lateLink), { code: "POLICY_FORBIDDEN" });
      await refusal;
      smtp.isDown = false;
      using db = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
      const listSubscriptions = async () => {
        aheadMs += 10_000;
        return db.prepare("SELECT id FROM follows").all();
      };
      await eventually(listSubscriptions, ({ length }) => length === 0, 30_000);
      const mails = smtp.received.slice(earlierCount).toSorted((a, b) => String(a.to).localeCompare(String(b.to)));
      assert.deepEqual(
        mails.map(({ to }) => String(to)),
        ["ann@example.org", "bo@example.org"],
      );
      assert.match(mails[0]?.body ?? "", /no longer be told/);
      assert.match(mails[1]?.body ?? "", /Ya no recibirá/);
      for (const { body } of mails) assert.doesNotMatch(body, /101|esparza/i);
    },
  );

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
