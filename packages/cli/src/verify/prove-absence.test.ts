import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { serveFolder } from "../../test-kit/mirror.ts";
import { run, runJson } from "../../test-kit/program.ts";

test("absence is proved only if no record has the number, apart from case, separators and leading zeros", async (t) => {
  const home = temporaryFolder(t);
  const server = await startTestServer(t);
  const at = ["--server", server.url, "--data", server.data];
  const holders = [{ name: "Ana Moreau", share: [1, 1] as const }];
  const records = ["P-0042", "02-022-003", "7-1-5", "Mill", "Lot 7 Block 2"].map((number) => ({ number, holders }));
  await createRegisterClient({ url: server.url, token: server.token }).importRecords("land", {
    records: [...records, { number: "T-9", holders, parcels: [{ number: "L-0077" }] }],
  });
  const prove = (register: string, number: string, ...args: string[]) =>
    run(["proof", "absence", register, number, ...args], { home });
  const fetchProof = (register: string, record: string) =>
    server.fetch(`/v1/record-status?${new URLSearchParams({ register, record })}`);

  await t.test("the command and the server name the record that has another spelling", async () => {
    const spellings = {
      "P-0042": ["P-42", "p-0042", "P42", "p 042", "P/00042", " P-0042 ", "P–42"],
      "02-022-003": ["2-22-3", "02022003", "2022003"],
      "7-1-5": ["007001005"],
      Mill: ["MILL"],
      "Lot 7 Block 2": ["lot 7, block 02"],
      "T-9": ["L-77", "77", "parcel 77"],
    };
    for (const [record, numbers] of Object.entries(spellings))
      for (const number of numbers) {
        const { code, stdout } = await prove("land", number, ...at);
        assert.equal(code, 1, number);
        assert.ok(stdout.startsWith(`✗ THE RECORD EXISTS. The record ${record} `), stdout);
        assert.equal((await fetchProof("land", number)).status, 409, number);
      }
  });

  await t.test("a number that only looks similar is absent", async () => {
    for (const number of ["P-420", "P-402", "P-4", "Q-42", "71-5-0", "Lot 7, Blk 2", "0", "-", "1".repeat(200)])
      assert.equal((await prove("land", number, ...at)).code, 0, number);
  });

  await t.test("a register that does not exist proves nothing", async () => {
    for (const register of ["Land", "lands"]) assert.equal((await prove(register, "P-43", ...at)).code, 3);
  });

  await t.test("a register that is not public reveals no record in any spelling", async () => {
    writeFileSync(join(home, "births.csv"), "number,name,date-of-birth\nB-0007,Ada Quill,2020-03-04\n");
    const imported = await run(["register", "import", "births", "births.csv", ...at], { home });
    assert.equal(imported.code, 0, imported.stdout + imported.stderr);

    for (const number of ["B-0007", "B-7", "B-8"]) {
      assert.equal((await fetchProof("births", number)).status, 200);
      assert.equal((await prove("births", number, ...at)).code, 3);
    }
  });

  await t.test("a mirror cannot rule out another spelling", async () => {
    const site = temporaryFolder(t);
    assert.equal((await run(["mirror", server.url, "--to", "."], { home: site })).code, 0);

    const { code, stdout } = await prove("land", "P-42", "--server", await serveFolder(t, site), "--data", server.data);
    assert.equal(code, 3);
    assert.match(stdout, /^\? cannot tell.*ask the agency's server/);
  });

  await t.test("a saved proof speaks of one exact spelling, and says so", async () => {
    await prove("land", "P-43", "--out", "none", ...at);
    const offline = ["--proof", "none", "--data", server.data];

    const { code, stdout } = await prove("land", "P-43", ...offline);
    assert.equal(code, 0);
    assert.match(stdout, /^✓ no record with exactly this spelling.* "P-43" .*Other spellings.*were not checked/);
    const { values } = await runJson(["proof", "absence", "land", "P-43", ...offline], { home });
    assert.equal(values[0].otherSpellingsChecked, false);
    assert.equal((await prove("land", "P-0043", ...offline)).code, 1);
  });
});
