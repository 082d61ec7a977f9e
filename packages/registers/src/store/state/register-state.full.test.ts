// What one notary has proved does not hide what another notary, or an insider, has done to their database since.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { type Change, encodeStep } from "@attestry/core/register";
import { openIn } from "../../../../notary/test-kit/storage.ts";
import { selectRows, updateRows } from "../../../../platform/src/db/sql/simple-queries.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { folderWithKeysOf } from "../../../../server/test-kit/notary.contract.ts";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { createPerson, hashOf, type Person, startRegister } from "../../../test-kit/register.ts";
import { openRegisterStore } from "../register-store.ts";

const postgres = postgresForTests();
const skip = { skip: postgres.skip ?? false };
const mismatch = { code: "UNAVAILABLE_MISMATCH" };

test("a notary refuses rows that it has proved, if they are put back after another notary's write", skip, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const { server, anybody: here, apply, approve, ownTitle, officer } = await startRegister(t, { database });
  const other = await startTestServer(t, { database, data: folderWithKeysOf(t, server.data) });
  const there = createRegisterClient({ url: other.url });
  const store = await openIn(database, openRegisterStore);
  t.after(() => store.close());
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const about = { register: "land", rules: (await here.rules("land")).hash, record: "1", version: 2, name: "transfer" };
  const step = { ...about, change, instruments: ["1".repeat(64)], applicant: owner.party, at: { number: 0, time: 0 } };
  const sale = await here.apply("land", encodeStep(step), []);
  const approveThere = async ({ sign }: Person) => there.approve("land", sale.application, await sign(hashOf(sale)));

  /** Returns a function that puts the row back as it is now. */
  async function saveRow(table: "applications" | "records", key: object): Promise<() => Promise<unknown>> {
    const [row = {}] = await selectRows(store, table, key);
    return () => store.writeWithoutLock((sql) => updateRows(sql, table, key, row));
  }

  // The first row that is put back is the unsigned one, whose seal is still valid.
  for (const signer of [owner, buyer]) {
    await here.application("land", sale.application);
    const rollBack = await saveRow("applications", { number: sale.application });
    await approveThere(signer);
    const repair = await saveRow("applications", { number: sale.application });
    await rollBack();
    // The read comes first, since a transaction would catch up with the other notary for it.
    await assert.rejects(here.application("land", sale.application), mismatch);
    await assert.rejects(approve(sale, officer), mismatch);
    await repair();
  }

  const rollBack = await saveRow("records", { record: "1" });
  assert.equal((await here.record("land", "1")).holders[0]?.party, owner.party);
  assert.equal((await approveThere(officer)).state, "registered");
  await rollBack();
  await assert.rejects(apply({ record: "1", name: "transfer", change, version: 2 }, owner), mismatch);
  await assert.rejects(here.record("land", "1"), mismatch);
});
