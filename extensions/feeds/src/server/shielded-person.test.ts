// A person's fed and removed instruments are shielded together, and the feed does not bring the name back.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient, createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import { noPdfText, textOf } from "../../../../packages/registers/test-kit/counter.ts";
import { browardExport, browardMapping, countsOf, startFeedOffice } from "../../test-kit/server/feeds.ts";

const register = "instruments";

test("shielding a person in a followed register", async (t) => {
  const { server, registrarToken, registrar, staff, anybody, setUp, deliver } = await startFeedOffice(t);
  const clerk = createCounterClient(register, { url: server.url, token: registrarToken });
  const visitor = createCounterClient(register, { url: server.url });
  const administrator = createRegisterClient({ url: server.url, token: server.token });
  const names = ["ESPARZA,MONA A"];
  const kept = [{ number: "101" }, { number: "102", grantor: "ESPARZA,MONA" }, { number: "104", grantor: "OAK,BEN" }];
  const all = [...kept, { number: "103" }];
  async function acceptAlarms(): Promise<void> {
    for (const { id } of await registrar.listAlarms(register, { state: "open" }))
      await registrar.decide(register, id, "accepted", "The office confirms it");
  }
  await setUp(register, browardMapping);
  await deliver(register, browardExport(all));
  await deliver(register, browardExport(kept));
  await acceptAlarms();
  const others = [
    { number: "102", names: ["ESPARZA,MONA"] },
    { number: "103", names },
  ];
  const shield = () => clerk.shield("101", { version: 1, names, others });
  const listAllowed = async () =>
    Object.fromEntries(
      (await clerk.findUnshielded(names)).instruments.map(({ number, canBeShielded }) => [number, canBeShielded]),
    );

  await t.test("under the rules of 0.5.0, a removed record is refused with the cure, and nothing changes", async () => {
    const rules = JSON.parse((await staff.rules(register)).text);
    rules.steps.shield.from = ["recorded"];
    await administrator.proposeRules(register, JSON.stringify(rules));
    assert.deepEqual(await listAllowed(), { 101: true, 102: true, 103: false });
    await assert.rejects(shield(), /103, since it is removed.*save the feed's set-up again/);
    assert.equal((await staff.record(register, "101")).version, 1);
  });

  await t.test("once the set-up is saved again, all are shielded, and no later export shows the name", async () => {
    await setUp(register, browardMapping);
    await shield();
    assert.deepEqual(countsOf(await deliver(register, browardExport(kept))), { unchanged: 3 });
    const night = await deliver(register, browardExport([...all, { number: "105" }]));
    assert.deepEqual(countsOf(night), { added: 1, unchanged: 3, alarming: 1 });
    await assert.rejects(acceptAlarms(), /erased or shielded, so the feed no longer changes it/);
    assert.deepEqual(await anybody.search(register, "Esparza"), []);
    for (const number of ["101", "102", "103", "105"]) {
      assert.doesNotMatch(JSON.stringify(await anybody.record(register, number)), /ESPARZA/);
      await assert.rejects(visitor.paper(number, "certified-copy"), { code: /^POLICY_/ });
    }
  });

  await t.test(
    "a clerk's extract, which is passed on, has no shielded or masked name",
    { skip: noPdfText },
    async () => {
      await deliver(
        register,
        browardExport([...kept.slice(0, 2), { number: "104", grantor: "CONFIDENTIAL" }, { number: "105" }]),
      );
      const alarms = await registrar.listAlarms(register, { state: "open" });
      await registrar.decide(
        register,
        alarms.find(({ number }) => number === "104")?.id ?? assert.fail(),
        "accepted",
        "Asked",
      );
      for (const number of ["101", "104"]) {
        const { pdf, proof } = await staff.extract(register, number);
        for (const text of [textOf(pdf), Buffer.from(proof).toString("latin1")]) {
          assert.match(text, /HERON/);
          assert.doesNotMatch(text, /ESPARZA|OAK,BEN/);
        }
      }
    },
  );

  await t.test("an extract's proof file has no masked value", async () => {
    const files = browardExport([...kept.slice(0, 2), { number: "104", grantor: "CONFIDENTIAL" }, { number: "105" }]);
    const table = String(files["night-cfn.txt"]).replace("PINE GLEN LOT 1|50104", "REDACTED|50104");
    await deliver(register, { ...files, "night-cfn.txt": table });
    const alarms = await registrar.listAlarms(register, { state: "open" });
    const id = alarms.find(({ number }) => number === "104")?.id ?? assert.fail();
    await registrar.decide(register, id, "accepted", "Asked");
    const text = Buffer.from((await staff.extract(register, "104")).proof).toString("latin1");
    assert.deepEqual(
      ["REDACTED", "PINE GLEN"].filter((value) => text.includes(value)),
      ["REDACTED"],
    );
  });

  await t.test("a credential has no shielded name", async () => {
    const data = createRegisterDataClient({ url: server.url, token: registrarToken });
    const [, ...disclosures] = (await data.credential(register, "101")).credential.split("~");
    const text = disclosures.map((part) => Buffer.from(part, "base64url")).join();
    assert.match(text, /HERON/);
    assert.doesNotMatch(text, /ESPARZA/);
  });

  await t.test("the list is longer than a search's page", async () => {
    const entries = [{ kind: "grantor", name: "QUILL, UNA" }];
    const records = Array.from({ length: 120 }, (_, index) => ({
      number: `B-${index}`,
      holders: [],
      entries,
      fields: { kind: "deed" },
    }));
    await staff.importRecords(register, { records });
    const { instruments, isComplete } = await clerk.findUnshielded(["Una Quill"]);
    assert.equal(instruments.length, records.length);
    assert.equal(isComplete, true);
  });
});
