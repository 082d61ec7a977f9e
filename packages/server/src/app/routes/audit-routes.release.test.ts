// Audits that are started over HTTP, while the notary keeps serving.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { type AskOptions, startVaultServer, type VaultServer } from "../../../test-kit/http/vault.ts";
import { auditData } from "../audit/audit-data.ts";
import type { AuditReport } from "../audit/audit-report.ts";
import type { AuditState } from "../audit/auditing.ts";

async function audit(server: VaultServer, method = "GET", init: AskOptions = {}): Promise<AuditState> {
  const response = await server.ask(method, "/v1/audit", init);
  assert.equal(response.status, 200, await response.clone().text());
  return (await response.json()) as AuditState;
}

/** Starts an audit, and returns its report. */
async function runAudit(server: VaultServer, token = server.token): Promise<AuditReport> {
  let state = await audit(server, "POST", { token, body: {} });
  assert.ok(state.running);
  while (state.running !== undefined) {
    await new Promise((resolve) => setTimeout(resolve, 50));
    state = await audit(server);
  }
  assert.ok(state.last);
  return state.last;
}

async function actionsOf(server: VaultServer): Promise<{ action: string; who: string; facts: object }[]> {
  const { actions } = (await (await server.ask("GET", "/v1/actions")).json()) as {
    actions: { action: string; who: string; facts: object }[];
  };
  return actions.map(({ action, who, facts }) => ({ action, who, facts }));
}

const content = new Uint8Array(5000).fill(7);

test("an auditor starts an audit; its start, its end and its report's hash are in the log", async (t) => {
  const server = await startVaultServer(t);
  const { id } = await server.store(content);
  assert.deepEqual(await audit(server), {});
  const token = await server.tokenFor("county auditor", "auditor");
  const begun = await audit(server, "POST", { token, body: {} });
  const again = await audit(server, "POST", { body: {} });
  assert.deepEqual([begun.running?.by, again.running?.startedAt], ["county auditor", begun.running?.startedAt]);
  await server.batch([await server.issuer.statement()]); // the notary takes statements meanwhile
  while ((await audit(server)).running !== undefined) await new Promise((resolve) => setTimeout(resolve, 50));
  const { last } = await audit(server);
  assert.deepEqual([last?.findings, last?.named, last?.problem, last?.by], [0, [], undefined, "county auditor"]);
  assert.deepEqual([last?.scope?.vault?.objects, last?.scope?.vault?.bytes], [1, content.length]);
  assert.ok((last?.scope?.treeSize ?? 0) >= 3);
  const [ended, started] = await actionsOf(server);
  assert.deepEqual([started?.action, ended?.action, ended?.who], ["audit-started", "audit-ended", "county auditor"]);
  const file = readFileSync(join(server.data, "audit.json"));
  const report = createHash("sha256").update(file).digest("hex");
  assert.deepEqual(ended?.facts, { findings: 0, problem: null, report });
  assert.equal((await server.ask("GET", `/v1/objects/${id}`)).status, 200);
  await server.close();
  const restarted = await startVaultServer(t, { data: server.data });
  assert.deepEqual((await audit(restarted)).last, last, "it is kept");
});

test("tampering is reported with the messages of attestry audit", async (t) => {
  const server = await startVaultServer(t);
  const { id } = await server.store(content, { subject: "deed 4711" });
  await server.batch([await server.issuer.statement()]);
  const vault = new DatabaseSync(join(server.data, "vault.db"), { timeout: 10_000 });
  vault.exec("UPDATE vault_object SET record_class = 'other'");
  vault.close();
  const log = new DatabaseSync(join(server.data, "log.db"), { timeout: 10_000 });
  log.exec("DELETE FROM seen WHERE idx = 0");
  log.close();
  const object = join(server.data, "objects", id.slice(0, 2), id);
  const bytes = readFileSync(object);
  bytes[bytes.length - 1] = (bytes[bytes.length - 1] ?? 0) ^ 1;
  writeFileSync(object, bytes);
  const { findings, named, scope, limits } = await runAudit(server);
  const expected = [];
  for await (const finding of auditData({ data: server.data })) expected.push(finding);
  assert.equal(findings, 3);
  assert.deepEqual(named, expected);
  assert.deepEqual(named.map(({ record, problem }) => `${record} ${problem}`).sort(), [
    "row changed",
    "seen missing",
    "segment changed",
  ]);
  assert.ok(named.some(({ at }) => at["subject"] === "deed 4711"));
  assert.ok(scope !== undefined && limits.length > 0);
});

test("a report names a damaged birth record to auditors alone, and a damaged title to administrators too", async (t) => {
  const server = await startVaultServer(t);
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  await registrar.importRecords("births", {
    records: ["Birth-1", "Birth-2", "Birth-3"].map((number) => ({ number, holders: [] })),
  });
  await registrar.importRecords("land", {
    records: [{ number: "Title-1", holders: [{ name: "A", share: [1, 1] as const }] }],
  });
  using database = new DatabaseSync(join(server.data, "registers.db"), { timeout: 10_000 });
  database.exec(`
    UPDATE records SET state = replace(state, '"version":', '"version":1') WHERE record LIKE '%-1';
    DELETE FROM records WHERE record = 'Birth-2';
    INSERT INTO also_about (register, record, number) VALUES ('births', 'Birth-3', 99)`);
  const administrator = await server.tokenFor("an administrator", "administrator");
  const hidden = await runAudit(server, administrator);
  const read = async (token: string, path: string): Promise<string> =>
    (await server.ask("GET", path, { token })).text();
  const numbersIn = (text: string): string[] => [...new Set(text.match(/(Birth|Title)-\d/g))].sort();
  assert.deepEqual(numbersIn(await read(administrator, "/v1/audit")), ["Title-1"]);
  assert.doesNotMatch(await read(administrator, "/v1/status"), /Birth-/);
  const whole = await read(await server.tokenFor("an auditor", "auditor"), "/v1/audit");
  assert.deepEqual(numbersIn(whole), ["Birth-1", "Birth-2", "Birth-3", "Title-1"]);
  assert.equal(hidden.named.length, (JSON.parse(whole) as AuditState).last?.named.length, "no finding is left out");
});

test("an incomplete audit does not count as passed", async (t) => {
  const server = await startVaultServer(t);
  await server.batch([await server.issuer.statement()]);
  writeFileSync(join(server.data, "vault.json"), "{");
  const { findings, scope, problem } = await runAudit(server);
  assert.deepEqual([findings, scope, problem?.code], [0, undefined, "USAGE"]);
  assert.ok(!JSON.stringify(problem).includes(server.data), "no path leaves the machine");
  assert.deepEqual((await actionsOf(server))[0]?.action, "audit-ended");
});

test("a damaged report is ignored; an audit that a stop interrupts continues at the next start, once", async (t) => {
  const server = await startVaultServer(t);
  const [report, progress] = [join(server.data, "audit.json"), join(server.data, "audit.progress")];
  writeFileSync(report, '{"findings":0}');
  const { running } = await audit(server, "POST", { body: {} });
  await server.close();
  assert.equal(readFileSync(report, "utf8"), '{"findings":0}');
  const stored = readFileSync(progress, "utf8");

  const again = await startVaultServer(t, { data: server.data });
  const { startedAt, by, findings, problem } = await runAudit(again); // finds the continued one running
  assert.deepEqual([startedAt, by, findings, problem], [running?.startedAt, running?.by, 0, undefined]);
  const names = async (of: VaultServer) => (await actionsOf(of)).map(({ action }) => action).reverse();
  assert.deepEqual([await names(again), existsSync(progress)], [["audit-started", "audit-ended"], false]);

  // The first audit's file says nothing of a later one, which therefore begins anew.
  await audit(again, "POST", { body: {} });
  await again.close();
  writeFileSync(progress, stored);
  const third = await startVaultServer(t, { data: server.data });
  await runAudit(third);
  assert.deepEqual((await names(third)).slice(2), ["audit-started", "audit-started", "audit-ended"]);
});

test("from each of its bookmarks, an audit does only the rest, and comes to the same summary", async (t) => {
  const server = await startVaultServer(t);
  for (const byte of [1, 2, 3]) await server.store(new Uint8Array(100).fill(byte));
  const records = Array.from({ length: 30 }, (_, at) => ({
    number: `${at}`,
    holders: [{ name: "Ana", share: [1, 1] as const }],
  }));
  await createRegisterClient({ url: server.url, token: server.token }).importRecords("land", { records });
  await server.close();

  async function continueFrom(start: ReadonlyMap<string, unknown>) {
    const [marks, states] = [new Map(start), [] as Map<string, unknown>[]];
    const set = (name: string, value: unknown) => void states.push(structuredClone(marks.set(name, value)));
    const { done, value } = await auditData({
      data: server.data,
      bookmarks: { get: (name) => marks.get(name), set },
    }).next();
    assert.ok(done, JSON.stringify(value));
    return { summary: structuredClone(value), states };
  }
  const whole = await continueFrom(new Map());
  assert.deepEqual([whole.summary.vault?.objects, whole.summary.registers?.records], [3, 30]);
  for (const [at, state] of whole.states.entries()) {
    const rest = await continueFrom(state);
    assert.deepEqual([rest.summary, rest.states.length], [whole.summary, whole.states.length - at - 1]);
  }
});

test("only administrators and auditors may run or read an audit", async (t) => {
  const server = await startVaultServer(t);
  for (const role of ["reader", "creator", "custodian"] as const) {
    const token = await server.tokenFor(`a ${role}`, role);
    for (const method of ["GET", "POST"])
      assert.equal(
        (await server.ask(method, "/v1/audit", { token, ...(method === "POST" && { body: {} }) })).status,
        403,
      );
  }
  assert.deepEqual(await audit(server), {});
});

test("a failed rotation is recorded as failed", async (t) => {
  const server = await startVaultServer(t);
  await server.store(content);
  renameSync(join(server.data, "keys"), join(server.data, "away"));
  const refused = await server.ask("POST", "/v1/vault/keys/rotate", { body: {} });
  const { code: problem } = (await refused.json()) as { code: string };
  renameSync(join(server.data, "away"), join(server.data, "keys"));
  assert.ok(refused.status >= 400, problem);
  const [last] = await actionsOf(server);
  assert.deepEqual(last, { action: "keys-not-rotated", who: "administrator", facts: { forget: false, problem } });
});

test("key rotations and clean-ups are recorded before they start", async (t) => {
  const server = await startVaultServer(t);
  await server.store(content);
  await server.ask("POST", "/v1/vault/keys/rotate", { body: { forget: true } });
  await server.ask("POST", "/v1/vault/sweep", { body: {} });
  assert.deepEqual(await actionsOf(server), [
    { action: "vault-swept", who: "administrator", facts: {} },
    { action: "keys-rotated", who: "administrator", facts: { forget: true } },
  ]);
});
