import assert from "node:assert/strict";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { randomContent, startVaultServer } from "../../../test-kit/http/vault.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { diagnose } from "../doctor/doctor.ts";
import { backUp } from "./backup.ts";
import { readSnapshots, restore } from "./restore.ts";

test("the last snapshot that has a lost database or renewal is never pruned", async (t) => {
  const { data, close } = await startTestServer(t);
  await close();
  const home = temporaryFolder(t);
  const options = { data, location: join(home, "backup"), keep: 1 };
  const problems = async () => (await backUp(options)).snapshot.problems.map((one) => one.split(". ")[0]);
  mkdirSync(join(data, "renewals"));
  for (const name of ["1.db", "2.db"]) writeFileSync(join(data, "renewals", name), "sealed");
  assert.deepEqual(await problems(), []);

  for (const path of ["issuers.db", "renewals/2.db"]) rmSync(join(data, path));
  writeFileSync(join(data, "renewals/1.db"), "rotten");
  const lost = ["issuers.db is gone", "renewals/1.db was changed", "renewals/2.db is gone"];
  assert.deepEqual([await problems(), await problems()], [lost, lost]);
  await restore({ ...options, data: join(home, "new"), snapshot: 1 });
  assert.equal(readFileSync(join(home, "new/renewals/2.db"), "utf8"), "sealed");
});

test("the last snapshot that has the lost vault keyring is retained, even if no new object needs it", async (t) => {
  const { data, url, store } = await startVaultServer(t);
  await store(randomContent(100));
  const options = { data, location: join(temporaryFolder(t), "backup"), keep: 1 };
  await backUp(options);
  rmSync(join(data, "keys/vault.keyring"));
  assert.match(String((await backUp(options)).snapshot.problems), /vault\.keyring lacks a key/);
  assert.equal((await Array.fromAsync(readSnapshots(options))).length, 2);
  assert.equal((await diagnose({ data, url })).find(({ check }) => check === "vault")?.result, "fail");
});
