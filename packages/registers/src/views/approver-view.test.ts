// What officials without an account see of the cases that they decide.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Change } from "@attestry/core/register";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, populate } from "../../test-kit/county.ts";
import { answer, clientOf, createPerson, hashOf, type Person } from "../../test-kit/register.ts";
import { defaultStrangerLimits } from "../store/state/stranger-quota.ts";

test("officials without an account", async (t) => {
  const server = await startTestServer(t, { strangerLimits: { ...defaultStrangerLimits, maxWaitingPerRecord: 1 } });
  const [county, people] = [countyAt(server), createPeople()];
  const [{ admin, anybody, apply }, { officer, clerk, mother, owner, stranger }] = [county, people];
  await populate(county, people);
  const read = (who: Person, register: string, { application }: { readonly application: number }) =>
    clientOf(server, who).application(register, application);

  await t.test("an inheritance by heirs without keys is on the work list, with the deceased's name", async () => {
    const heir = { party: "00000000".padEnd(64, "7") };
    const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: heir, share: [1, 1] }];
    const first = await apply({ about: ["land", "1", "inherit"], change }, stranger);
    assert.deepEqual([first.state, first.message], ["waiting", "Still to approve: officer, senior."]);
    const beyondLimit = await apply({ about: ["land", "1", "inherit"], change }, createPerson());
    const { applications } = await clientOf(server, officer).applications("land", { party: officer.party });
    assert.deepEqual(
      [applications.map((one) => one.application), beyondLimit.state],
      [[first.application], "received"],
    );
    assert.deepEqual((await read(officer, "land", first)).names, [{ party: owner.party, name: "A. Moreau" }]);
    assert.equal((await read(stranger, "land", first)).names, undefined);
    assert.equal((await read(officer, "land", beyondLimit)).names, undefined, "it has left no trace in the log");
    const objection = await answer(owner, "objection", hashOf(first), "I am alive");
    await anybody.object("land", first.application, objection);
    assert.match((await read(officer, "land", first)).message, /^Somebody objects/);
  });

  await t.test("an application that no required approver has signed says who must", async () => {
    const change: Change[] = [{ verb: "add", kind: "mortgage", party: createPerson().party }];
    const { message } = await apply({ about: ["land", "1", "charge"], change }, stranger);
    assert.match(message, /must approve first: whoever loses by it, officer\.$/);
  });

  await t.test("a clerk finds a co-owner by a whole name, and nobody else can try names", async () => {
    const landClerk = createPerson();
    const id = (await admin.proposeOfficials("land", { clerk: [landClerk.party] })).proposal?.id ?? "";
    for (const { sign } of [officer, people.senior]) await admin.approveRules("land", id, await sign(id));
    const holders = ["Ben A. Diaz", "Cleo Diaz"].map((name) => ({ name, share: [1, 2] as const }));
    await admin.importRecords("land", { records: [{ number: "2", holders, parcels: [{ number: "P2" }] }] });
    const ben = (await admin.record("land", "2")).holders.find(({ name }) => name === "Ben A. Diaz")?.party;
    const find = (name: string) => clientOf(server, landClerk).holdersNamed("land", "2", name);
    assert.deepEqual(await Promise.all(["diaz, ben", "Diaz", "Cle Diaz"].map(find)), [[ben], [], []]);
    for (const client of [anybody, clientOf(server, owner), clientOf(server, people.judge)])
      await assert.rejects(client.holdersNamed("land", "2", "Ben Diaz"), { code: "POLICY_FORBIDDEN" });
    const log = readFileSync(join(server.data, "security.log"), "utf8");
    const tries = log.split("\n").flatMap((line) => (line.includes('"name-tried"') ? JSON.parse(line) : []));
    assert.deepEqual(
      tries.map(({ keys, register, record }) => [keys, register, record]),
      Array(3).fill([[landClerk.party], "land", "2"]),
    );
    assert.doesNotMatch(log, /diaz/i);
  });

  await t.test("an owner with an official's name is pointed out only to those who see that name", async () => {
    const official = createPerson().party;
    const { proposal } = await admin.proposeOfficials("land", { surveyor: [official] }, { [official]: "Ruth Okafor" });
    const id = proposal?.id ?? "";
    for (const { sign } of [officer, people.senior]) await admin.approveRules("land", id, await sign(id));
    const holders = [{ name: "OKAFOR, RUTH", share: [1, 1] as const }];
    const entries = [{ kind: "mortgage", key: people.lender.party }];
    await admin.importRecords("land", { records: [{ number: "3", holders, entries }] });
    const change: Change[] = [{ verb: "end", entry: (await admin.record("land", "3")).entries[0]?.id ?? "" }];
    const payoff = await apply({ about: ["land", "3", "discharge"], change }, people.lender);

    assert.deepEqual((await read(officer, "land", payoff)).officialNames, ["Ruth Okafor"]);
    assert.deepEqual((await admin.application("land", payoff.application)).officialNames, ["Ruth Okafor"]);
    assert.equal((await read(stranger, "land", payoff)).officialNames, undefined);
  });

  await t.test(
    "a clerk who declares a birth is told of a likely duplicate, but not which record; a sister is no duplicate",
    async () => {
      const parents = { mother: "Una Birch", father: "Vic Birch" };
      const fields = { ...parents, name: "Tom Birch", "date-of-birth": "2020-03-04" };
      await admin.importRecords("births", { records: [{ number: "B3", holders: [], fields }] });
      const warningsOf = async (number: string, set: Record<string, string>) => {
        const declared = await apply({ about: ["births", number, "declare-on-paper"], change: [opening], set }, clerk);
        return (await read(clerk, "births", declared)).warnings;
      };
      assert.equal(await warningsOf("B4", { ...parents, name: "Ida Birch", "date-of-birth": "2023-01-05" }), undefined);
      assert.deepEqual(await warningsOf("B5", fields), [
        { code: "DUPLICATE", message: "It looks like another record. A registrar can see which." },
      ]);
    },
  );

  await t.test("whoever approves a step on a birth sees the child's name, unless a stranger has applied", async () => {
    const [order, byStranger] = [
      await apply({ about: ["births", "B1", "certify"] }, mother),
      await apply({ about: ["births", "B2", "certify"] }, stranger),
    ];
    assert.deepEqual((await read(clerk, "births", order)).facts, [{ name: "name", value: "Child 1" }]);
    assert.equal((await read(people.senior, "births", order)).facts, undefined, "she does not decide it");
    assert.equal((await read(clerk, "births", byStranger)).facts, undefined);
    const entries = [{ kind: "entitled", key: owner.party, name: "A. Moreau" }];
    await admin.importRecords("births", { records: [{ number: "B6", holders: [], entries }] });
    const { names } = await read(clerk, "births", await apply({ about: ["births", "B6", "certify"] }, owner));
    assert.deepEqual(names, [{ party: owner.party, name: "A. Moreau" }], "to compare with the identity document");
    const own = await apply({ about: ["births", "B2", "certify"] }, clerk);
    assert.equal((await read(clerk, "births", own)).facts, undefined, "no official reads a birth alone");
  });
});
