import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { type Change, encodeStep, shippedRules } from "@attestry/core/register";
import { clientOf, createPerson, startRegister } from "../../../test-kit/register.ts";

test("in a closed register, a damaged record takes away no right in a step's other records", async (t) => {
  const { server, registrar, administrator, anybody, apply, surveyor } = await startRegister(t);
  const register = "huts";
  const visibility = { public: [], recordParties: ["all but values"], officers: ["all"] };
  const file = { ...JSON.parse(shippedRules.get("land") ?? ""), register, visibility };
  await administrator.proposeRules(register, JSON.stringify(file));
  await administrator.proposeOfficials(register, { surveyor: [surveyor.party] });
  const [owner, ofSound, ofDamaged] = [createPerson(), createPerson(), createPerson()];
  const records = [ofSound, ofDamaged].map(({ party }, at) => ({
    number: String(at + 1),
    parcels: [{ number: `P${at + 1}` }],
    holders: [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }],
    entries: [{ kind: "easement", name: `Neighbor ${at}`, key: party }],
  }));
  await registrar.importRecords(register, { records });
  const holders = [{ party: owner.party, share: [1, 1] as const }];
  const easements = await Promise.all(records.map(({ number }) => registrar.record(register, number)));
  const merge: Change[] = [
    { verb: "close" },
    { verb: "close", record: "2", version: 1 },
    { verb: "open", record: "3", holders, parcels: records.flatMap(({ parcels }) => parcels) },
    ...easements.flatMap(({ entries }) => entries.map(({ id }): Change => ({ verb: "end", entry: id }))),
  ];
  const { application, state, message } = await apply({ register, record: "1", name: "merge", change: merge }, owner);
  assert.equal(state, "waiting", message);
  assert.equal((await clientOf(server, ofDamaged).application(register, application)).state, "waiting");

  using database = new DatabaseSync(join(server.data, "registers.db"), { timeout: 10_000 });
  database.exec(`UPDATE records SET state = replace(state, '"state":"open"', '"state":"closed"') WHERE record = '2'`);
  assert.equal((await clientOf(server, ofSound).application(register, application)).state, "waiting");
  for (const number of [application, 99])
    await assert.rejects(clientOf(server, ofDamaged).application(register, number), { code: "UNAVAILABLE_MISMATCH" });

  // Naming the damaged record in a step on one's own does not reveal it.
  const change: Change[] = [{ verb: "close" }, { verb: "open", record: "2", holders, parcels: [{ number: "P1" }] }];
  const about = { register, rules: (await anybody.rules(register)).hash, record: "1", version: 1, name: "split" };
  const draft = { ...about, change, instruments: ["1".repeat(64)], applicant: owner.party, at: { number: 0, time: 0 } };
  assert.equal((await clientOf(server, owner).apply(register, encodeStep(draft), [])).state, "received");
});

test("one damaged record leaves the others on the work list, in the feed and in searches", async (t) => {
  const { server, registrar, anybody, apply, officer } = await startRegister(t);
  const [seller, buyer] = [createPerson(), createPerson()];
  const holders = [{ name: "A. Moreau", key: seller.party, share: [1, 1] as const }];
  await registrar.importRecords("land", { records: ["1", "2"].map((number) => ({ number, holders })) });
  const change: Change[] = [{ verb: "move", from: { party: seller.party }, to: { party: buyer.party }, share: [1, 1] }];
  for (const record of ["1", "2"]) await apply({ record, name: "transfer", change }, seller);

  using database = new DatabaseSync(join(server.data, "registers.db"), { timeout: 10_000 });
  database.exec(`UPDATE records SET state = replace(state, '"state":"open"', '"state":"closed"') WHERE record = '1'`);
  for (const reader of [registrar, clientOf(server, officer), clientOf(server, buyer), anybody]) {
    const { applications } = await reader.applications("land", { state: "waiting" });
    assert.deepEqual(
      applications.map(({ record }) => record),
      ["2"],
    );
    await assert.rejects(reader.applications("land", { record: "1" }), { code: "UNAVAILABLE_MISMATCH" });
    assert.ok((await reader.news("land", {})).some(({ record }) => record === "2"));
  }
  assert.deepEqual(
    (await registrar.search("land", "Moreau")).map(({ number }) => number),
    ["2"],
  );
});
