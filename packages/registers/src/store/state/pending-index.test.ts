import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { edit } from "../../../../server/test-kit/tampering.ts";
import { createPerson, type Person, startRegister } from "../../../test-kit/register.ts";

test("the applications that await a person", async (t) => {
  let aheadMs = 0;
  const { server, anybody, registrar, officer, apply, approve } = await startRegister(t, {
    clock: () => Date.now() + aheadMs,
  });
  const editRows = (sql: string) => edit(join(server.data, "registers.db"), sql);
  const listAwaiting = async ({ party }: Person, before?: number) =>
    (await anybody.applications("land", { party, ...(before && { before }) })).applications.map(({ record }) => record);
  async function importTitle(number: string): Promise<Person> {
    const owner = createPerson();
    const holders = [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }];
    await registrar.importRecords("land", { records: [{ number, holders }] });
    return owner;
  }
  async function sell(record: string, buyer: Person) {
    const owner = await importTitle(record);
    const move = { verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] } as const;
    return apply({ record, name: "transfer", change: [move] }, owner);
  }
  const restrict = (record: string, { party }: Person, ...signers: Person[]) =>
    apply({ record, name: "restrict", change: [{ verb: "add", kind: "restriction", party }] }, ...signers);

  await t.test("a sale is listed from the seller's signature until it is registered, newest first", async () => {
    const buyer = createPerson();
    assert.deepEqual(await listAwaiting(buyer), []);
    const first = await sell("1", buyer);
    assert.deepEqual(await listAwaiting(buyer), ["1"]);
    const second = await sell("2", buyer);
    assert.deepEqual(await listAwaiting(buyer), ["2", "1"]);
    assert.deepEqual(await listAwaiting(buyer, second.application), ["1"]);
    await approve(first, buyer, officer);
    assert.deepEqual(await listAwaiting(buyer), ["2"]);
  });

  await t.test("an owner gets an application that does not name them, once an officer has signed it", async () => {
    const owner = await importTitle("3");
    const bank = createPerson();
    const restriction = await restrict("3", bank, bank);
    assert.equal(restriction.state, "received");
    assert.deepEqual(await listAwaiting(owner), []);
    await approve(restriction, officer);
    assert.deepEqual(await listAwaiting(owner), ["3"]);
  });

  await t.test("somebody who gains a right gets the applications that were waiting on that record", async () => {
    const owner = await importTitle("4");
    const bank = createPerson();
    const restriction = await restrict("4", bank, owner, bank);
    const move = {
      verb: "move",
      from: { party: owner.party },
      to: { party: createPerson().party },
      share: [1, 1],
    } as const;
    await apply({ record: "4", name: "transfer", change: [move] }, owner);
    assert.deepEqual(await listAwaiting(bank), []);
    assert.equal((await approve(restriction, officer)).state, "registered");
    assert.deepEqual(await listAwaiting(bank), ["4"]);
  });

  await t.test("an edited application is listed again once its row is restored", async () => {
    const buyer = createPerson();
    await sell("5", buyer);
    editRows("UPDATE applications SET time = time + 1 WHERE record = '5'");
    assert.deepEqual(await listAwaiting(buyer), []);
    editRows("UPDATE applications SET time = time - 1 WHERE record = '5'");
    assert.deepEqual(await listAwaiting(buyer), ["5"]);
  });

  await t.test("news that was planted with a high id, and removed again, hides no later application", async () => {
    const buyer = createPerson();
    editRows("INSERT INTO news VALUES (1000000, 'land', '1', 1, 'refused', '', 0)");
    await listAwaiting(buyer);
    editRows("DELETE FROM news WHERE id = 1000000");
    await sell("6", buyer);
    assert.deepEqual(await listAwaiting(buyer), ["6"]);
  });

  await t.test("an application whose news was deleted is listed after a day", async () => {
    const buyer = createPerson();
    await sell("7", buyer);
    editRows("DELETE FROM news WHERE record = '7'");
    aheadMs = 25 * 3_600_000;
    assert.deepEqual(await listAwaiting(buyer), ["7"]);
  });
});
