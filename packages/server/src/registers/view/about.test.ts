import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApplicationQuery, RegisterClient } from "@attestry/core/client";
import { startTestServer } from "../../../test-kit/notary.ts";
import { clientOf } from "../../../test-kit/register.ts";
import { countyAt, createPeople, opening, populate } from "../../../test-kit/registers/county.ts";

test("lists of pending applications", async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  const { mother, neighbour, clerk, owner, buyer, stranger } = people;
  await populate(county, people);
  const set = { name: "Lucía Gómez", "date-of-birth": "2020-01-02", sex: "female" };
  await county.apply({ about: ["births", "B7", "declare"], change: [opening], set }, mother);
  await county.apply({ about: ["births", "B8", "declare"], change: [opening], set: { name: "Al Ash" } }, neighbour);
  const move = { verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] } as const;
  await county.apply({ about: ["land", "1", "transfer"], change: [move] }, owner);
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
});
