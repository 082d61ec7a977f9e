// Who is a party to an application depends on the record as the step found it, and on who lodged it.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApplicationState } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, populate } from "../../../test-kit/county.ts";
import { clientOf, createPerson, hashOf, type Person } from "../../../test-kit/register.ts";
import { daysAgo } from "../../../test-kit/vital.ts";

test("the audience of an application", async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  const [{ admin, anybody, apply }, { officer, senior, clerk, hospital, owner, buyer }] = [county, people];
  await populate(county, people);
  const read = (who: Person, register: string, { application }: ApplicationState) =>
    clientOf(server, who).application(register, application);
  /** Those of the people who read the word in the application. */
  const readers = async (word: string, about: ApplicationState, all: Record<string, Person>): Promise<string[]> => {
    const answers = await Promise.all(Object.values(all).map((who) => read(who, "land", about)));
    return Object.keys(all).filter((_, at) => JSON.stringify(answers[at]).includes(word));
  };
  const appoint = async (register: string, offices: Record<string, string[]>): Promise<void> => {
    const id = (await admin.proposeOfficials(register, offices)).proposal?.id ?? "";
    for (const { sign } of [officer, senior]) await admin.approveRules(register, id, await sign(id));
  };
  const onLand = async (name: string, change: Change[], price: string, ...signers: [Person, ...Person[]]) =>
    apply({ about: ["land", "1", name], change, set: price === "" ? {} : { price } }, ...signers);
  const sale = (from: Pick<Person, "party">, to: Person): Change[] => [
    { verb: "move", from: { party: from.party }, to: { party: to.party }, share: [1, 1] },
  ];
  const [bank, noticer, later, firm, rival] = [
    createPerson(),
    createPerson(),
    createPerson(),
    createPerson(),
    createPerson(),
  ];

  await t.test("a hospital sees only the births that it has reported", async () => {
    const other = createPerson();
    await appoint("births", { hospital: [hospital.party, other.party] });
    const report = await apply(
      { about: ["births", "B9", "notify"], change: [opening], set: { name: "Ida" } },
      hospital,
    );
    assert.equal((await read(hospital, "births", report)).values?.[0]?.value, "Ida");
    await assert.rejects(read(other, "births", report), { code: "NOT_FOUND" });
  });

  await t.test("a right opens only the cases that needed its approval, and none from before it", async () => {
    const charge = await onLand("charge", [{ verb: "add", kind: "mortgage", party: bank.party }], "", owner, officer);
    const refused = await onLand("transfer", sale(owner, later), "111,000", owner);
    await admin.refuse("land", refused.application, "a forged deed");
    await onLand("notify", [{ verb: "add", kind: "notice", party: noticer.party }], "", noticer, officer);
    const paidOff: Change = { verb: "end", entry: `${charge.application}.0` };
    const sold = await onLand("transfer", [...sale(owner, buyer), paidOff], "222,000", owner, noticer);
    const all = { owner, buyer, bank, noticer, rival };
    assert.deepEqual(await readers("222,000", sold, all), ["owner", "buyer", "bank"]);
    for (const { sign } of [buyer, bank, officer])
      await anybody.approve("land", sold.application, await sign(hashOf(sold)));
    const lent = await onLand("charge", [{ verb: "add", kind: "mortgage", party: rival.party }], "", buyer, officer);
    assert.equal(lent.state, "registered");
    assert.deepEqual(await readers("222,000", sold, all), ["owner", "buyer", "bank"]);
    assert.deepEqual(await readers("a forged deed", refused, { owner, buyer, noticer, rival }), ["owner"]);
  });

  await t.test("a conveyancer does not read a rival's case", async () => {
    const other = createPerson();
    await appoint("land", { conveyancer: [firm.party, other.party] });
    await admin.importRecords("land", { records: [{ number: "2", holders: [{ name: "B. Diaz", share: [1, 1] }] }] });
    const change = sale({ party: (await admin.record("land", "2")).holders[0]?.party ?? "" }, later);
    const set = { price: "333,000" };
    const dealing = await apply({ about: ["land", "2", "dealing-by-attorney"], change, set }, firm, officer, other);
    assert.deepEqual(await readers("333,000", dealing, { firm, other, officer }), ["firm", "officer"]);
  });

  await t.test("a clerk does not read a birth by entitling a second key", async () => {
    const second = createPerson();
    await apply(
      { about: ["births", "B1", "entitle"], change: [{ verb: "add", kind: "entitled", party: second.party }] },
      clerk,
    );
    const order = await apply({ about: ["births", "B1", "certify"] }, second);
    assert.equal((await read(clerk, "births", order)).facts, undefined);
    assert.deepEqual((await read(officer, "births", order)).facts, [{ name: "name", value: "Child 1" }]);

    const approve = async ({ sign }: Person) => anybody.approve("births", order.application, await sign(hashOf(order)));
    const certificateFor = (who: Person) => clientOf(server, who).certificate("births", "B1");
    assert.equal((await approve(clerk)).state, "waiting");
    assert.equal((await read(officer, "births", order)).reason, "SECOND_OFFICIAL");
    for (const who of [clerk, second]) await assert.rejects(certificateFor(who));
    assert.equal((await approve(officer)).state, "registered");
    await certificateFor(second);
  });

  await t.test("nor does an officer who declares a hospital's birth for a second key, and registers it", async () => {
    const [second, set] = [createPerson(), { name: "Ida Roe", "date-of-birth": daysAgo(30) }];
    await apply({ about: ["births", "B8", "notify"], change: [opening], set }, hospital);
    const change: Change[] = [{ verb: "add", kind: "entitled", party: second.party }];
    assert.equal((await apply({ about: ["births", "B8", "declare"], change }, second, officer)).state, "registered");
    assert.equal((await apply({ about: ["births", "B8", "register"] }, second, officer)).state, "registered");
    const order = await apply({ about: ["births", "B8", "certify"] }, second, officer);
    assert.equal((await read(officer, "births", order)).reason, "SECOND_OFFICIAL");
    assert.equal(
      (await anybody.approve("births", order.application, await clerk.sign(hashOf(order)))).state,
      "registered",
    );
  });
});
