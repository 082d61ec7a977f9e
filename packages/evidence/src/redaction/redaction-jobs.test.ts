/** Drafts and jobs, which an object's label keeps. Two sets of jobs over one vault stand for two notaries. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { createRedactionClient } from "@attestry/core/internal/redaction";
import { pino } from "pino";
import { randomContent, startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { openTestVault } from "../../../vault/test-kit/sample-vault.ts";
import type { FiledCopy } from "./create-redacted-copy.ts";
import { createRedactionJobs } from "./redaction-jobs.ts";
import { createWorkQueue } from "./work-queue.ts";

const logger = pino({ level: "silent" });

test("a draft is its maker's alone, is not overwritten by an older window, and goes with its object", async (t) => {
  const server = await startVaultServer(t);
  const { id } = await server.store(randomContent(10));
  const clientOf = async (name: string, role: "custodian" | "reader") =>
    createRedactionClient({ url: server.url, token: await server.tokenFor(name, role) }, id);
  const ana = await clientOf("ana", "custodian");
  assert.equal(await ana.saveDraft({ revision: 0, text: "first" }), 1);
  assert.equal(await ana.saveDraft({ revision: 1, text: "second" }), 2);
  await assert.rejects(ana.saveDraft({ revision: 1, text: "older" }), { code: "CONFLICT_EXISTS" });
  assert.deepEqual(await ana.readDraft(), { revision: 2, text: "second" });
  assert.deepEqual(await (await clientOf("ben", "custodian")).readDraft(), { revision: 0 });
  await assert.rejects((await clientOf("cy", "reader")).readDraft(), { code: "POLICY_FORBIDDEN" });
  assert.doesNotMatch(await (await server.ask("GET", `/v1/objects/${id}/label`)).text(), /second/);

  await createVaultClient({ url: server.url, token: server.token }).erase(id, "order 7", "expunging");
  await assert.rejects(ana.readDraft(), { code: "POLICY_ERASED" });
  await assert.rejects(ana.saveDraft({ revision: 2, text: "late" }), { code: "POLICY_ERASED" });
});

async function startTwo(t: TestContext) {
  const vault = await openTestVault(t);
  const { id } = await vault.store(randomContent(10));
  const [here, there] = [1, 2].map(() => createRedactionJobs(vault, logger));
  assert.ok(here && there);
  const queue = createWorkQueue(() => false, logger);
  const rendering = Promise.withResolvers<FiledCopy>();
  const work = queue.add((signal) => {
    signal.addEventListener("abort", () => rendering.reject(signal.reason));
    return rendering.promise;
  });
  await here.start(id, "job", () => work);
  return { id, here, there, queue, rendering, work };
}

test("another notary tells a job's state, and begins no second one", async (t) => {
  const { id, here, there, rendering, work } = await startTwo(t);
  await assert.rejects(
    there.start(id, "job", () => work),
    { code: "CONFLICT_EXISTS" },
  );
  rendering.resolve({ release: "the copy" });
  await here.idle();
  assert.deepEqual(await there.read(id, "job"), { state: "done", release: "the copy" });
});

test("another notary cancels a job", async (t) => {
  const { id, here, there, work } = await startTwo(t);
  await there.clear(id, "job");
  assert.ok("error" in (await work.outcome));
  await here.idle();
  assert.deepEqual(await here.read(id, "job"), { state: "none" });
});

test("a job whose notary has fallen silent, or has stopped, is interrupted", async (t) => {
  const { id, here, there, queue } = await startTwo(t);
  const later = Date.now() + 3_600_000;
  const clock = t.mock.method(Date, "now", () => later);
  assert.deepEqual(
    [(await here.read(id, "job")).state, (await there.read(id, "job")).state],
    ["running", "interrupted"],
  );
  clock.mock.restore();
  await queue.close().then(here.idle);
  assert.deepEqual(await there.read(id, "job"), { state: "interrupted" });
});
