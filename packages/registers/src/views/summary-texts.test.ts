import assert from "node:assert/strict";
import { test } from "node:test";
import { type ApplicationQuery, createRegisterClient, type RegisterClient, recordStateOf } from "@attestry/core/client";
import { buildSuccession, nameFieldOf } from "@attestry/core/register";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, populate } from "../../test-kit/county.ts";
import { clientOf, createPerson, hashOf, tokenWith } from "../../test-kit/register.ts";

test("lists of pending applications", async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  const { mother, neighbour, clerk, owner, buyer, stranger } = people;
  await populate(county, people);
  const set = { name: "Lucía Gómez", "date-of-birth": "2020-01-02", sex: "female" };
  await county.apply({ about: ["births", "B7", "declare"], change: [opening], set }, mother);
  await county.apply({ about: ["births", "B8", "declare"], change: [opening], set: { name: "Al Ash" } }, neighbour);
  const move = { verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] } as const;
  const sale = await county.apply({ about: ["land", "1", "transfer"], change: [move] }, owner);
  const list = async (client: RegisterClient, register: string, query: ApplicationQuery) =>
    (await client.applications(register, query)).applications.map(({ record, about = [] }) =>
      [record, ...about].join(" "),
    );

  await t.test("a declaration is found by the child's name, by those who may read it", async () => {
    for (const client of [clientOf(server, clerk), clientOf(server, mother), county.admin])
      assert.deepEqual(await list(client, "births", { q: "gomez luc" }), ["B7 Lucía Gómez 2020-01-02"]);
    for (const client of [clientOf(server, neighbour), county.anybody])
      assert.deepEqual(await list(client, "births", { q: "gomez" }), []);
  });

  await t.test("a stranger who names somebody's key gets no text into their list", async () => {
    const change = [opening, { verb: "add", kind: "entitled", party: owner.party }] as const;
    await county.apply({ about: ["births", "B6", "declare"], change, set: { name: "Call 555-0100" } }, stranger);
    assert.deepEqual(await list(clientOf(server, owner), "births", { own: true }), ["B6"]);
  });

  await t.test("a clerk recognizes the births that are declared, and not yet registered", async () => {
    await county.apply(
      { about: ["births", "B5", "declare"], change: [opening], set: { mother: "Jo Elm", name: "Bo Elm" } },
      mother,
      clerk,
    );
    assert.deepEqual((await clientOf(server, clerk).declared("births")).records[0]?.about, ["Bo Elm", "Jo Elm"]);
  });

  await t.test("the public gets a title's address, and cannot find it by its owner's name", async () => {
    assert.deepEqual(await list(county.anybody, "land", {}), ["1 Mill Lane 3"]);
    assert.deepEqual(await list(county.anybody, "land", { q: "Moreau" }), []);
    assert.deepEqual(await list(county.admin, "land", { q: "Moreau" }), ["1 Mill Lane 3 A. Moreau"]);
  });

  await t.test("somebody who has no right yet gets the applications that name them", async () => {
    assert.deepEqual(await list(clientOf(server, buyer), "land", { own: true }), ["1 Mill Lane 3"]);
    for (const client of [clientOf(server, stranger), county.anybody])
      assert.deepEqual(await list(client, "land", { own: true }), []);
  });

  await t.test("those who must approve are named only to readers who may see their names", async () => {
    const [second, bank] = [createPerson(), createPerson()];
    const holders = [{ name: "B. Diaz", key: second.party, share: [1, 1] as const }];
    const records = ["2", "3", "4", "5"].map((number) => ({
      number,
      holders,
      parcels: [{ number: `P${number}` }],
      entries: number === "5" ? [{ kind: "mortgage", name: "Old Bank", key: bank.party }] : [],
    }));
    await county.admin.importRecords("land", { records });
    const change = [{ ...move, from: { party: second.party } }];
    const set = { [nameFieldOf(buyer.party)]: "C. Okafor", [nameFieldOf(second.party)]: "A false name" };
    await county.apply({ about: ["land", "2", "transfer"], change, set }, people.officer);
    await county.apply({ about: ["land", "3", "transfer"], change }, buyer, people.senior);
    const joined = await Promise.all(["4", "5"].map((number) => county.admin.record("land", number)));
    const merge = buildSuccession(joined.map(recordStateOf), [{ number: "6", parcels: [{ number: "P6" }] }]);
    await county.apply({ about: ["land", "4", "merge"], change: merge }, second);
    const awaited = async (client: RegisterClient): Promise<string[]> =>
      (await client.applications("land", { state: "waiting" })).applications
        .slice(0, 3)
        .map(({ record, missing = [] }) => [record, ...missing.flatMap(({ name }) => name ?? [])].join(" "));
    const auditor = createRegisterClient({ url: server.url, token: await tokenWith(server, "auditor") });
    assert.deepEqual(await awaited(auditor), ["4 Old Bank", "3 B. Diaz", "2 B. Diaz C. Okafor"]);
    // The officer alone has signed the sale of title 2, so its page does not show her the owner either.
    assert.deepEqual(await awaited(clientOf(server, people.officer)), ["4 Old Bank", "3 B. Diaz", "2 C. Okafor"]);
    assert.deepEqual(await awaited(clientOf(server, buyer)), ["4", "3", "2 C. Okafor"]);
    for (const client of [clientOf(server, people.judge), clientOf(server, stranger), county.anybody])
      assert.deepEqual(await awaited(client), ["4", "3", "2"]);
  });

  await t.test(
    "a registrar still sees the seller's name once the sale is registered, and the public does not",
    async () => {
      for (const { sign } of [buyer, people.officer])
        await county.anybody.approve("land", sale.application, await sign(hashOf(sale)));
      const { state, names } = await county.admin.application("land", sale.application);
      assert.deepEqual([state, names], ["registered", [{ party: owner.party, name: "A. Moreau" }]]);
      assert.equal((await county.anybody.application("land", sale.application)).names, undefined);
    },
  );
});
