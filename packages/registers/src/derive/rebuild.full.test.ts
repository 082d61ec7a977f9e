// A record is the result of replaying its steps. The repair derives a missing record again; one that cannot be derived is not
// restarted from scratch.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { repair } from "../../../server/src/app/repair/repair.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { createPerson, startRegister } from "../../test-kit/register.ts";

test("missing records are derived from their steps, and a lost register is not silently restarted", async (t) => {
  const { server, apply, ownTitle, officer, registrar } = await startRegister(t);
  const { data } = server;
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("4711", owner);
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  await apply({ record: "4711", name: "transfer", change }, owner, buyer, officer);
  const titles = Array.from({ length: 3 }, (_, at) => ({
    number: `T${at}`,
    holders: [{ name: "B. Diaz", share: [1, 1] as const }],
    parcels: [{ number: `P${at}` }],
  }));
  await registrar.importRecords("land", { records: titles });
  await server.close();

  const path = join(data, "registers.db");
  const read = (): unknown[] => {
    const database = new DatabaseSync(path);
    const rows = ["records", "found_by", "touched"].map((table) =>
      database.prepare(`SELECT * FROM ${table} ORDER BY 1, 2, 3`).all(),
    );
    database.close();
    return rows;
  };
  const before = read();
  for (const lost of [
    "DELETE FROM records; DELETE FROM found_by; DELETE FROM touched",
    // Only the newest ones.
    "DELETE FROM records WHERE record LIKE 'T%'; DELETE FROM touched WHERE record LIKE 'T%'",
  ]) {
    const database = new DatabaseSync(path);
    database.exec(lost);
    database.close();
    assert.ok((await repair({ data })).ok);
    assert.deepEqual(read(), before);
  }
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);

  for (const end of ["", "-wal", "-shm"]) rmSync(`${path}${end}`, { force: true });
  const without = await startTestServer(t, { data });
  assert.match(without.registersProblem ?? "", /had a register "land" .* Restore that from a backup/);
  await assert.rejects(createRegisterClient({ url: without.url }).registers(), {
    message: /Restore that from a backup/,
  });
  await assert.rejects(createRegisterClient({ url: without.url }).record("land", "1"), { code: "UNAVAILABLE_STORAGE" });
});
