// The log and registers.db agree after an interruption at any point, and nothing is done twice.

import assert from "node:assert/strict";
import { renameSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { AttestryError, sha256, verify } from "@attestry/core";
import { createRegisterClient, type RegisterClient } from "@attestry/core/client";
import { recordSubject } from "@attestry/core/register";
import { pino } from "pino";
import { loadNotaryIssuer } from "../../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../../notary/src/notary/create-notary.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { auditData } from "../../../../server/src/app/audit/audit-data.ts";
import { startTestServer, type TestServer, temporaryFolder, trustIn } from "../../../../server/test-kit/notary.ts";
import { openRegisters } from "../../open-registers.ts";
import { registrarViewer } from "../../records/audience/viewer.ts";

const title = (number: string, name = "A. Moreau") => ({ number, holders: [{ name, share: [1, 1] as const }] });
const clientOf = ({ url, token }: TestServer): RegisterClient => createRegisterClient({ url, token });
const auditOf = async (data: string): Promise<string[]> =>
  (await Array.fromAsync(auditData({ data }))).map(({ record, problem }) => `${record} ${problem}`);

/** `heard`: the log accepts the entries but its answer is lost. Otherwise the request never reaches the log. */
for (const heard of [false, true]) {
  test(`an import that was cut off ${heard ? "after" : "before"} the log took it is finished by the next start`, async (t) => {
    const data = temporaryFolder(t);
    const folder = dataFolder(data);
    const now = () => Math.floor(Date.now() / 1000);
    const notary = await createNotary({ data, origin: "log.example.gov/1" });
    const own = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
    let isCut = false;
    const issuer: typeof own = {
      ...own,
      async submitAll(statements) {
        if (!isCut) return own.submitAll(statements);
        if (heard) await own.submitAll(statements);
        throw new AttestryError("UNAVAILABLE_STORAGE");
      },
    };
    const logger = pino({ level: "silent" });
    const registers = await openRegisters({ folder, notary, issuer, now, logger });
    await registers.importRecords("land", { records: [title("1")] });
    isCut = true;
    await assert.rejects(registers.importRecords("land", { records: [title("2"), title("3")] }), {
      code: "UNAVAILABLE_STORAGE",
    });
    await assert.rejects(
      registers.getRecord("land", "2", registrarViewer),
      { code: heard ? "UNAVAILABLE_STORAGE" : "NOT_FOUND" },
      "what is not in the log does not count, and what is there is not denied",
    );
    await registers.close();

    const again = await openRegisters({ folder, notary, issuer: own, now, logger });
    const { holders, steps } = await again.getRecord("land", "2", registrarViewer);
    assert.deepEqual([holders[0]?.name, steps.length], ["A. Moreau", 1]);
    assert.deepEqual(await again.importRecords("land", { records: [title("2"), title("3")] }), {
      imported: 0,
      unchanged: 2,
      refused: [],
    });
    const { entries } = await notary.find({ subject: recordSubject("land", "2"), limit: 10 });
    assert.equal(entries.length, 1, "its step is in the log once");
    await again.close();
    await notary.close();
    assert.deepEqual(await auditOf(data), []);
  });
}

test("the audit names what was edited, removed or added in registers.db", async (t) => {
  const server = await startTestServer(t);
  const { data } = server;
  await clientOf(server).importRecords("land", { records: ["1", "2", "3"].map((number) => title(number)) });
  await server.close();
  const edit = async (sql: string, back: string): Promise<string[]> => {
    const database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
    database.exec(sql);
    const found = await auditOf(data);
    database.exec(back);
    database.close();
    return found;
  };
  assert.deepEqual(await auditOf(data), []);
  const swap = (from: string, to: string): string =>
    `UPDATE records SET state = replace(state, '"state":"${from}"', '"state":"${to}"') WHERE record = '2'`;
  assert.deepEqual(await edit(swap("open", "closed"), swap("closed", "open")), ["record changed"]);
  const keep = "CREATE TABLE kept AS SELECT * FROM steps WHERE number = 2";
  const restore = "INSERT OR REPLACE INTO steps SELECT * FROM kept; DROP TABLE kept";
  assert.deepEqual(await edit(`${keep}; DELETE FROM steps WHERE number = 2`, restore), [
    "step missing",
    "record extra",
  ]);
  const damage = `${keep}; UPDATE steps SET step = (SELECT step FROM steps WHERE number = 1) WHERE number = 2`;
  assert.deepEqual(await edit(damage, restore), ["step changed", "record changed"]);
  assert.deepEqual(await edit("DELETE FROM found_by WHERE record = '3'", "SELECT 1"), ["record missing"]);
});

test("when the notary's own key was replaced, extracts still prove every step, and imports continue", async (t) => {
  const data = temporaryFolder(t);
  let server = await startTestServer(t, { data });
  await clientOf(server).importRecords("land", { records: [title("1")] });
  await server.close();
  renameSync(join(data, "keys/custody.pem"), join(temporaryFolder(t), "lost.pem"));
  server = await startTestServer(t, { data });
  assert.equal((await clientOf(server).importRecords("land", { records: [title("2")] })).imported, 1);
  for (const number of ["1", "2"]) {
    const { pdf, proof } = await clientOf(server).extract("land", number);
    const { verdict, checks } = await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) });
    const rules = checks.find(({ name }) => name === "register");
    assert.deepEqual([verdict, rules?.status, rules?.detail.includes("A. Moreau")], ["verified", "pass", true]);
  }
  await server.close();
  assert.deepEqual(await auditOf(data), []);
});
