// A bounded flood on loopback, against a notary with the usual limits and at most 512 MB of memory.
import assert from "node:assert/strict";
import { fork } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { globSync, statSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { encodeBase64Url, isAttestryError } from "@attestry/core";
import { createRegisterClient, type RegisterClient } from "@attestry/core/client";
import { type Change, encodeStep, hashOfValue } from "@attestry/core/register";
import { registerLimits } from "../../../registers/src/routes/register-limits.ts";
import { defaultStrangerLimits } from "../../../registers/src/store/state/stranger-quota.ts";
import { exchange } from "../../../registers/test-kit/probes.ts";
import { answer, createPerson, hashOf, startRegister } from "../../../registers/test-kit/register.ts";
import { postJson } from "../../test-kit/notary.ts";

const memoryCap = 512e6;
const publicUrl = "https://notary.example.gov";

/**
 * Starts a notary with the heap limit that Node chooses in a container of that size. Total memory is checked by the
 * kernel's peak resident size, since `ulimit` would also count the address space that each thread only reserves.
 */
async function startCapped(t: TestContext, data: string): Promise<{ url: string; peak(): Promise<number> }> {
  const program = join(import.meta.dirname, "../../test-kit/http/flooded-child.ts");
  const child = fork(program, [data, publicUrl], {
    execArgv: ["--max-old-space-size=256"],
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  t.after(() => child.kill("SIGKILL"));
  const ended = once(child, "exit").then(() => [undefined]);
  const next = async <T>(): Promise<T> =>
    (await Promise.race([once(child, "message"), ended]))[0] ?? assert.fail("the notary has died");
  const url = await next<string>();
  return { url, peak: () => (child.send("peak") && next()) as Promise<number> };
}

/** A web server that answers every challenge, and reports the first other message at the path `/owner`. */
async function startHooks(t: TestContext) {
  const told = Promise.withResolvers<string>();
  const counts = { challenges: 0 };
  const server = createServer(async (request, response) => {
    const body = await text(request);
    if (body.includes('"challenge"')) counts.challenges++;
    else if (request.url === "/owner") told.resolve(body);
    response.end(body);
  }).listen(0, "127.0.0.1");
  t.after(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return { port: (server.address() as AddressInfo).port, told: told.promise, counts };
}

/** Counts how often each error code occurred; `ok` counts the successes. */
async function repeat(count: number, act: (at: number) => Promise<unknown>): Promise<Record<string, number>> {
  const results: Record<string, number> = {};
  for (let at = 0; at < count; at++) {
    const code = await act(at).then(
      () => "ok",
      (error: unknown) => (isAttestryError(error) ? error.code : String(error)),
    );
    results[code] = (results[code] ?? 0) + 1;
  }
  return results;
}

/** Sends an encoded body directly, since a client would encode it again each time. @throws the answer's code */
async function post(url: string, body: Buffer, address: number): Promise<void> {
  const headers = { "content-type": "application/json", "x-forwarded-for": `192.0.2.${address}` };
  const answered = await exchange(url, { method: "POST", headers }, body);
  const { code } = JSON.parse(answered.body.toString()) as { code?: string };
  if (code !== undefined) throw code;
}

const sizeOf = (data: string, pattern: string): number =>
  globSync(join(data, pattern)).reduce((sum, path) => sum + statSync(path).size, 0);

test("during a flood the owner can still follow and object, within the bounds of disk and memory", {
  timeout: 600_000,
}, async (t) => {
  const stage = await startRegister(t, { publicUrl });
  const { data, token } = stage.server;
  const records = ["1", "2"].map((number) => ({ number, holders: [{ name: "A. Moreau", share: [1, 1] as const }] }));
  await stage.registrar.importRecords("land", { records });
  const holder = (await stage.registrar.record("land", "1")).holders[0]?.party ?? "";
  const { hash: rules } = await stage.anybody.rules("land");
  await stage.server.close();
  using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  // Fills the table of webhooks almost to its limit, as a day of requests from many addresses would.
  database.exec(`
    WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${defaultStrangerLimits.maxWebhooks - 10})
    INSERT INTO follows (id, url, time) SELECT i, 'unused', 0 FROM n`);
  const [{ url, peak }, hooks] = [await startCapped(t, data), await startHooks(t)];
  const before = sizeOf(data, "*.db");
  const from = (address: number): RegisterClient =>
    createRegisterClient({
      url,
      timeout: 120_000,
      fetch: (input, init) =>
        fetch(input, { ...init, headers: [...new Headers(init?.headers), ["x-forwarded-for", `192.0.2.${address}`]] }),
    });
  const [thief, owner] = [createPerson(), createPerson()];
  const draft = (name: string, change: readonly Change[]): Uint8Array => {
    const about = { register: "land", rules, record: "1", version: 1, instruments: ["1".repeat(64)] };
    return encodeStep({ ...about, name, change, applicant: thief.party, at: { number: 0, time: 0 } });
  };

  const subscribed = await repeat(70, (at) => from(1).follow("land", `http://127.0.0.1:${hooks.port}/${at >> 1}`, "1"));
  assert.deepEqual([subscribed["ok"], hooks.counts.challenges], [10, 10], JSON.stringify(subscribed));
  assert.ok(subscribed["CONFLICT_EXISTS"] && subscribed["POLICY_TOO_LARGE"] && subscribed["POLICY_RATE"]);

  const [salt, value] = [randomBytes(16), "x".repeat(64_000)];
  const values = Array.from({ length: 13 }, (_, at) => ({ salt: encodeBase64Url(salt), field: `note-${at}`, value }));
  const large = draft(
    "correct",
    values.map(({ field }) => ({ verb: "set", field, digest: hashOfValue(salt, field, value) })),
  );
  const application = Buffer.from(JSON.stringify({ step: encodeBase64Url(large), values }));
  const unsigned = Promise.all(
    Array.from({ length: 16 }, (_, at) =>
      repeat(8, () => post(`${url}/v1/registers/land/applications`, application, 10 + at)),
    ),
  );
  const body = `{"records":[${"{},".repeat(2_600_000)}{}]}`;
  const imported = fetch(`${url}/v1/registers/land/import`, { ...postJson({}, token), body });

  await from(200).follow("land", `http://localhost:${hooks.port}/owner`, "1");
  const claim: Change = { verb: "move", from: { party: holder }, to: { party: thief.party }, share: [1, 1] };
  const results = await unsigned;
  assert.ok(
    results.every(({ ok = 0, POLICY_RATE = 0 }) => ok >= 4 && POLICY_RATE > 0),
    JSON.stringify(results),
  );
  assert.equal((await imported).status, 413);
  const theft = await from(2).apply("land", draft("identify", [claim]), []);
  await from(2).approve("land", theft.application, await thief.sign(hashOf(theft)));
  assert.match(await hooks.told, /"type":"lodged"/);

  const objected = await repeat(64, async () => {
    const fresh = createPerson();
    await from(3).object("land", theft.application, await answer(fresh, "objection", hashOf(theft), "junk"));
    await from(3).withdraw("land", theft.application, await answer(fresh, "withdrawal", hashOf(theft), "junk"));
  });
  assert.deepEqual(objected, { ok: 64 });
  const own = await from(200).object(
    "land",
    theft.application,
    await answer(owner, "objection", hashOf(theft), "Mine"),
  );
  assert.equal(own.reason, "OBJECTION");

  const stored = Number(database.prepare("SELECT sum(length(sealed)) AS n FROM applied_secrets").get()?.["n"]);
  const [grown, ahead, memory] = [sizeOf(data, "*.db") - before, sizeOf(data, "*.db-wal"), await peak()];
  t.diagnostic(
    `unsigned values ${stored} bytes; the databases grew by ${grown}, with ${ahead} written ahead; peak memory ${memory}`,
  );
  const { maxUnlistedBytes, dailyListedBytes } = defaultStrangerLimits;
  assert.ok(stored > maxUnlistedBytes / 2 && stored < maxUnlistedBytes + 2 ** 21, `${stored} bytes of unsigned values`);
  assert.ok(
    grown < maxUnlistedBytes + (registerLimits.apply.maxInFlightBytes ?? 0) + dailyListedBytes,
    `the databases grew by ${grown} bytes`,
  );
  assert.ok(ahead < 64 * 2 ** 20, `${ahead} bytes in write-ahead files`);
  assert.ok(memory < memoryCap, `${memory} bytes of memory`);
});
