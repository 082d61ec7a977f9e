// Land is divided and joined again over the decades: its history stays provable, and it never gets two titles.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256, verify } from "@attestry/core";
import { recordStateOf } from "@attestry/core/client";
import { buildSuccession, type Change, type Successor } from "@attestry/core/register";
import { trustIn } from "../../../server/test-kit/notary.ts";
import { createPerson, startRegister } from "../../test-kit/register.ts";

test("titles that are split and merged", async (t) => {
  const { server, registrar, apply, officer, surveyor } = await startRegister(t);
  const [owner, buyer] = [createPerson(), createPerson()];
  const title = (number: string, parcel: string, area: number): Successor => ({
    number,
    parcels: [{ number: parcel, area }],
  });
  async function ownTitle(number: string, parcel: string, area: number): Promise<void> {
    const holders = [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }];
    await registrar.importRecords("land", { records: [{ number, holders, parcels: [{ number: parcel, area }] }] });
  }
  async function replace(closed: readonly [string, ...string[]], opened: Successor[], holder = owner): Promise<void> {
    const records = await Promise.all(closed.map((number) => registrar.record("land", number)));
    const change = buildSuccession(records.map(recordStateOf), opened);
    const name = closed.length > 1 ? "merge" : "split";
    const { state, message } = await apply({ record: closed[0], name, change }, holder, surveyor, officer);
    assert.equal(state, "registered", message);
  }

  await t.test("parts that were sold, divided again and joined have an extract that verifies", async () => {
    await ownTitle("A", "field", 4);
    await replace(["A"], [title("B", "east", 2), title("C", "west", 2)]);
    const change: Change[] = [
      { verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] },
    ];
    for (const record of ["B", "C"]) await apply({ record, name: "transfer", change }, owner, buyer, officer);
    for (const one of ["B", "C"])
      await replace([one], [title(`${one}1`, `${one} north`, 1), title(`${one}2`, `${one} south`, 1)], buyer);
    await replace(["B1", "C1"], [title("D", "meadow", 2)], buyer);
    const { pdf, proof } = await registrar.extract("land", "D");
    const { verdict, summary } = await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) });
    assert.equal(verdict, "verified", summary);
  });

  await t.test("a farm from which a hundred lots were cut gets no second title", async () => {
    await ownTitle("F100", "farm", 900);
    for (let lot = 101; lot <= 201; lot++)
      await replace([`F${lot - 1}`], [title(`F${lot}`, "farm", 1000 - lot), title(`L${lot}`, `lot ${lot}`, 1)]);
    const second = {
      number: "G",
      holders: [{ name: "B. Diaz", share: [1, 1] as const }],
      parcels: [{ number: "farm" }],
    };
    const { imported, refused } = await registrar.importRecords("land", { records: [second] });
    assert.equal(imported, 0);
    assert.match(JSON.stringify(refused), /farm/);
  });
});
