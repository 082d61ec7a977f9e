import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterDataClient } from "@attestry/core/client";
import { backUp } from "@attestry/server/backup";
import { createPerson, startRegister } from "../../../registers/test-kit/register.ts";
import { edit } from "../../../server/test-kit/tampering.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";

test("what an operator sees when rows of a register are gone", async (t) => {
  const home = temporaryHome(t);
  const { server, registrar, ownTitle, apply } = await startRegister(t);
  const { data, url, token } = server;
  const [location, registers] = [join(home, "backup"), join(data, "registers.db")];
  const records = ["1", "2"].map((number) => ({
    number,
    holders: [{ name: `Roe ${number}`, share: [1, 1] as const }],
  }));
  await registrar.importRecords("land", { records });
  const owner = createPerson();
  await ownTitle("3", owner);
  await backUp({ data, location });
  await createRegisterDataClient({ url, token }).erase("land", "1", { order: "8".repeat(64), reason: "by order" });
  await backUp({ data, location });

  await t.test("a name that a restore leaves out because it was erased later is not an inconsistency", async () => {
    const { stdout } = await run(["restore", "--from", location, "--data", "older", "--snapshot", "1"], { home });
    assert.match(stdout, /Auditing the copy.*\n✓/);
    assert.match(
      (await run(["audit", "--data", "older"], { home })).stdout,
      /A name or value of record 1 .* is missing/,
    );
  });

  await t.test("an export has the other records, and says that it is not complete", async () => {
    const notary = ["--server", url, "--data", data];
    assert.equal((await run(["status", "--check", ...notary], { home })).code, 0);
    edit(registers, "UPDATE records SET state = json_set(state, '$.version', 9) WHERE record = '1'");
    edit(registers, "DELETE FROM records WHERE record = '3'");
    const { code, values } = await runJson(["register", "export", "land", "--out", "land.csv", ...notary], { home });
    assert.deepEqual([code, values[0].damaged, values[0].missing], [1, ["1"], 1]);
    assert.match(readFileSync(join(home, "land.csv"), "utf8"), /Roe 2/);
    assert.equal((await run(["status", "--check", ...notary], { home })).code, 1);
  });

  await t.test("the repair names a lost application, and writing it off ends the alarm", async () => {
    const holder = createPerson();
    await ownTitle("4", holder);
    const change = [
      { verb: "move", from: { party: holder.party }, to: { party: owner.party }, share: [1, 1] },
    ] as const;
    const { application } = await apply({ record: "4", name: "transfer", change }, holder);
    await server.close();
    edit(registers, `DELETE FROM applications WHERE number = ${application}`);
    const repair = ["repair", "--data", data, "--from", location];
    const left = await run(repair, { home });
    assert.deepEqual([left.code, left.stdout.includes(`--write-off land/${application} --reason`)], [1, true]);
    const writeOff = [...repair, "--write-off", `land/${application}`];
    assert.equal((await run(writeOff, { home })).code, 2);
    const { code, stdout } = await run([...writeOff, "--reason", "in no backup"], { home });
    assert.equal(code, 0, stdout);
    assert.deepEqual((await backUp({ data, location })).snapshot.problems, []);
  });
});
