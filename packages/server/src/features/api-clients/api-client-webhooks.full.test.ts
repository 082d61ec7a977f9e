// A program's webhook: which events it gets, what counts as delivered, and when events wait.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import { createSealedStore } from "../../../../notary/src/log/state/sealed-collection.ts";
import { createTaskGate } from "../../../../notary/src/notary/task-gate.ts";
import { createTestGate } from "../../../../notary/test-kit/task-gate.ts";
import { serve } from "../../../../notary/test-kit/tsa.ts";
import { toIsoTime } from "../../../../platform/src/system/iso-time.ts";
import { eventually, openBareFeatures, override, recordLog, withPeers } from "../../../test-kit/bare-features.ts";
import { openWebhookFixture, type Subscriber, type WebhookFixture } from "../../../test-kit/webhook-fixture.ts";
import { webhookProgressRows } from "./api-client-collections.ts";

const anchored = ["entry.anchored"] as const;
const notFound = { code: "NOT_FOUND" };
const timesOf = ({ events }: Subscriber) => events.map(({ headers }) => Number(headers["webhook-timestamp"]));
const idOf = ({ events }: Subscriber): string => events[0]?.headers["webhook-id"].slice(0, 16);

/** Waits until that many events have arrived, an attempt has failed, or the webhook has ended, and says which. */
async function outcomeOf({ webhooks }: WebhookFixture, { who, events }: Subscriber, count: number): Promise<unknown> {
  let outcome: unknown;
  await eventually("the delivery has an outcome", async () => {
    const shown = await webhooks.describe(who.name).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    outcome = shown === undefined ? "ended" : events.length >= count ? "delivered" : shown.failure;
    return outcome !== undefined;
  });
  return outcome;
}

test("a webhook", async (t) => {
  const features = await openBareFeatures(t);
  const { access } = features;
  const { logger, lines } = recordLog();
  const progress = createSealedStore(webhookProgressRows, access.sources);
  const it = (name: string, run: (fixture: WebhookFixture, t: TestContext) => Promise<void>) =>
    t.test(name, (t) => run(openWebhookFixture(t, features, logger), t));

  await it("saves its progress, and writes nothing more while nothing is new", async (f, t) => {
    const [isLeader, seal] = [t.mock.fn(() => true), t.mock.fn(access.sources.seal)];
    const sources = override(access.sources, { seal });
    await f.restart({ notary: withPeers(f.deps.notary, isLeader), access: { ...f.deps.access, sources } });
    await f.subscribe();
    await eventually("it has looked for events eight times", () => {
      f.webhooks.wake();
      return isLeader.mock.callCount() >= 8;
    });
    await f.webhooks.close();
    assert.ok([1, 2].includes(seal.mock.callCount()), `${seal.mock.callCount()} writes`);
  });

  await it("gets another id for another entry in the same place of the log, as after a restore", async (f) => {
    const program = await f.subscribe();
    program.answer = () => 500;
    await program.register();
    await program.received(1);
    const { notary } = f.deps;
    const entry = async (index: number) => ({ ...(await notary.entry(index)), leafHash: new Uint8Array(32) });
    await f.restart({ notary: override(notary, { entry }) });
    await program.received(2);
    assert.equal(new Set(program.events.map(({ headers }) => headers["webhook-id"])).size, 2);
  });

  for (const status of [200, 299])
    await it(`takes ${status} as delivered`, async (f) => {
      const program = await f.subscribe();
      program.answer = () => status;
      const entries = await program.register(2);
      assert.deepEqual([await outcomeOf(f, program, 2), await program.received(0)], ["delivered", entries]);
    });

  for (const status of [0, 300, 400, 404, 429, 500])
    await it(`shows ${status || "a dropped connection"} as a failure, and holds later events back`, async (f) => {
      const program = await f.subscribe();
      program.answer = () => status;
      const [first] = await program.register(2);
      assert.deepEqual(await outcomeOf(f, program, 2), { at: toIsoTime(f.world.now), status });
      assert.deepEqual(await program.received(0), [first]);
    });

  await it("is ended by 410", async (f) => {
    const program = await f.subscribe();
    program.answer = () => 410;
    await program.register(2);
    assert.deepEqual([await outcomeOf(f, program, 2), program.events.length], ["ended", 1]);
  });

  await it("gets a failed event again after 10 and then 60 seconds, under the same id", async (f) => {
    const [program, start] = [await f.subscribe(), f.world.now];
    program.answer = () => (program.events.length < 3 ? 500 : 200);
    const [entry] = await program.register();
    for (const seconds of [0, 9, 10, 69, 70]) {
      f.world.now = start + seconds;
      await f.settle();
    }
    assert.deepEqual(await program.received(0), [entry, entry, entry]);
    assert.deepEqual(timesOf(program), [start, start + 10, start + 70]);
    assert.equal(new Set(program.events.map(({ headers }) => headers["webhook-id"])).size, 1);
    assert.equal((await f.webhooks.describe(program.who.name)).failure, undefined);
  });

  const lapses: Record<string, (f: WebhookFixture, program: Subscriber) => Promise<unknown>> = {
    "was revoked": (_f, { tokenId }) => access.credentials.revoke(localPrincipal, tokenId),
    "has expired": async ({ world }) => (world.now += 3600),
    async "lacks the role issuer"(_f, { tokenId, who }) {
      await access.credentials.revoke(localPrincipal, tokenId);
      await access.credentials.add(localPrincipal, { name: who.name, roles: ["reader"] });
    },
  };
  for (const [name, lapse] of Object.entries(lapses))
    await it(`gets nothing while its program's token ${name}, and everything with a new token`, async (f) => {
      const program = await f.addApiClient(f.world.now + 3600);
      await f.webhooks.subscribe(program.who, program.url, anchored);
      await lapse(f, program);
      await f.settle();
      const entries = await program.register();
      await f.settle();
      assert.deepEqual(program.events, []);
      for (const { id, name, revokedAt } of await access.credentials.list())
        if (name === program.who.name && revokedAt === undefined) await access.credentials.revoke(localPrincipal, id);
      await access.credentials.add(localPrincipal, { name: program.who.name, roles: ["issuer"] });
      f.webhooks.wake();
      assert.deepEqual(await program.received(1), entries);
    });

  for (const reason of ["no-duty", "serve-only", "behind", "restored", "isolated"] as const)
    await it(`gets nothing while the gate refuses with ${reason}`, async (f) => {
      let [isFit, looks] = [false, 0];
      const gate = createTaskGate({
        listConditions: () => (isFit || reason === "no-duty" ? [] : [reason]),
        hasDuty: () => isFit || reason !== "no-duty",
        refresh: async () => ++looks,
      });
      await f.restart({ notary: override(f.deps.notary, { gate }) });
      const program = await f.subscribe();
      const entries = await program.register();
      const enough = looks + 3;
      await eventually("it has looked for events", () => {
        f.webhooks.wake();
        return looks >= enough || program.events.length > 0;
      });
      assert.deepEqual(program.events, []);
      isFit = true;
      f.webhooks.wake();
      assert.deepEqual(await program.received(1), entries);
    });

  await it("gets its events while only the registers are closed", async (f) => {
    await f.restart({ notary: override(f.deps.notary, { gate: createTestGate(["acts-to-repeat"]) }) });
    const program = await f.subscribe();
    const entries = await program.register();
    assert.deepEqual(await program.received(1), entries);
  });

  await it("sends no further event once its notary has lost the lead", async (f) => {
    let isLeader = true;
    let lookedSinceLoss = 0;
    function hasDuty(): boolean {
      if (!isLeader) lookedSinceLoss += 1;
      return isLeader;
    }
    await f.restart({ notary: withPeers(f.deps.notary, hasDuty) });
    const program = await f.subscribe();
    program.answer = () => {
      isLeader = false;
      return 200;
    };
    const entries = await program.register(2);
    await program.received(1);
    await eventually("the delivery has ended", () => lookedSinceLoss > 1 || program.events.length > 1);
    assert.deepEqual(await program.received(1), entries.slice(0, 1));
  });

  await it("gets only the kinds of event that it asked for, and only of its own entries", async (f) => {
    const [program, other] = [await f.subscribe(["entry.superseded"]), await f.addApiClient()];
    const [[foreign = 0], [revoked = 0, superseded = 0]] = [await other.register(), await program.register(2)];
    await other.end(foreign, "supersedes");
    await program.end(revoked, "revokes");
    await program.end(superseded, "supersedes");
    assert.deepEqual(await program.received(1), [superseded]);
  });

  await it("gets nothing from before its subscription, and nothing before it is anchored", async (f) => {
    const program = await f.addApiClient();
    await program.register();
    f.world.anchored = 0;
    await f.webhooks.subscribe(program.who, program.url, anchored);
    const [first = 0] = await program.register(2);
    await f.settle();
    f.world.anchored = first + 1;
    await f.settle();
    assert.deepEqual(await program.received(1), [first]);
  });

  await it("gets more events than one delivery takes, each once and in order", async (f) => {
    const program = await f.subscribe();
    const entries = await program.register(66);
    await eventually("the last one has arrived", () => {
      return program.events.length >= 66 || program.events.at(-1)?.data.entry === entries.at(-1);
    });
    assert.deepEqual(await program.received(0), entries);
  });

  await it("gets no event of another kind while one fails", async (f) => {
    const program = await f.addApiClient();
    const [entry = 0] = await program.register();
    await f.webhooks.subscribe(program.who, program.url, ["entry.revoked", ...anchored]);
    program.answer = () => 500;
    await f.webhooks.close();
    await program.end(entry, "revokes");
    await f.restart();
    await outcomeOf(f, program, 2);
    assert.deepEqual(
      program.events.map(({ type }) => type),
      ["entry.revoked"],
    );
  });

  await it("after a restart gets the event that was under way, which is no failure, and no earlier one", async (f) => {
    const program = await f.subscribe();
    program.answer = () => (program.events.length === 2 ? new Promise(() => {}) : 200);
    const [first, second] = await program.register(2);
    await program.received(2);
    await f.webhooks.close();
    assert.equal((await f.webhooks.describe(program.who.name)).failure, undefined);
    await f.restart();
    assert.deepEqual(await program.received(3), [first, second, second]);
  });

  await it("replaces a forged row of its progress, which skips no event", async (f) => {
    const program = await f.subscribe();
    const [first] = await program.register();
    await program.received(1);
    await f.webhooks.close();
    const forger = createSealedStore(webhookProgressRows, override(access.sources, { seal: async () => "forged" }));
    await forger.update({ id: idOf(program), ended: 1e6, anchored: 1e6, failed_at: null, failed_with: null });
    program.answer = () => 500;
    await f.restart();
    assert.deepEqual(await outcomeOf(f, program, 3), { at: toIsoTime(f.world.now), status: 500 });
    assert.deepEqual(await program.received(0), [first, first]);
  });

  await it("gets nothing at an address that is no longer allowed", async (f) => {
    const program = await f.subscribe();
    await f.restart({ allowedNetworks: [] });
    await program.register();
    assert.deepEqual(await outcomeOf(f, program, 1), { at: toIsoTime(f.world.now), status: 0 });
  });

  await it("is tried again later if the notary fails, which is logged", async (f, t) => {
    const program = await f.subscribe();
    const fail = () => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE"));
    t.mock.method(f.deps.notary, "entry", fail, { times: 1 });
    const entries = await program.register();
    await eventually("it has failed", () => lines.length > 0 || program.events.length > 0);
    await f.settle();
    assert.deepEqual([program.events, /could not be sent/.test(lines.join())], [[], true]);
    f.world.now += 10;
    f.webhooks.wake();
    assert.deepEqual(await program.received(1), entries);
  });

  await it("keeps its secret and its undelivered events at a new address, which is tried at once", async (f) => {
    const [program, moved] = [await f.subscribe(), await f.subscribe()];
    const { secret } = await f.webhooks.describe(program.who.name);
    assert.notEqual((await f.webhooks.describe(moved.who.name)).secret, secret);
    program.answer = () => 500;
    const entries = await program.register();
    await f.settle();
    assert.equal((await f.webhooks.subscribe(program.who, moved.url, anchored)).secret, secret);
    await f.settle();
    assert.deepEqual(await moved.received(0), entries);
  });

  await it("is neither served twice at once, nor ended by the 410 of an address that it has left", async (f) => {
    const [program, moved, late] = [await f.subscribe(), await f.addApiClient(), Promise.withResolvers<number>()];
    program.answer = () => late.promise;
    const entries = await program.register();
    await program.received(1);
    await f.webhooks.subscribe(program.who, moved.url, anchored);
    await f.settle();
    assert.deepEqual([program.events.length, moved.events], [1, []]);
    late.resolve(410);
    await f.settle();
    assert.deepEqual(
      [await moved.received(0), (await f.webhooks.describe(program.who.name)).url],
      [entries, moved.url],
    );
  });

  await it("leaves nothing when it is ended, even during a delivery, but two actions in the log", async (f) => {
    const [program, late] = [await f.subscribe(), Promise.withResolvers<number>()];
    const { name } = program.who;
    await program.register();
    await program.received(1);
    program.answer = () => late.promise;
    await program.register();
    await program.received(2);
    await f.webhooks.unsubscribe(program.who);
    late.resolve(200);
    await f.webhooks.close();
    await assert.rejects(f.webhooks.describe(name), notFound);
    await assert.rejects(f.webhooks.unsubscribe(program.who), notFound);
    assert.deepEqual(await progress.find({ id: idOf(program) }), []);
    assert.deepEqual(
      (await access.actions.list(undefined, 2)).map(({ action, who, facts }) => [action, who, { ...facts }]),
      [
        ["webhook-ended", name, { name }],
        ["webhook-set", name, { name, host: new URL(program.url).host }],
      ],
    );
  });

  await it("is refused for an address that is malformed, silent or not public", async (f, t) => {
    const { who, url } = await f.addApiClient();
    for (const malformed of ["permits", url.replace("http:", "ftp:")])
      await assert.rejects(f.webhooks.subscribe(who, malformed, anchored), { code: "MALFORMED_REQUEST" });
    const silent = await serve(t, (_request, response) => void response.destroy());
    const forbidden = (message: RegExp) => ({ code: "POLICY_FORBIDDEN", message });
    await assert.rejects(f.webhooks.subscribe(who, silent, anchored), forbidden(/does not answer/));
    await f.restart({ allowedNetworks: [] });
    await assert.rejects(f.webhooks.subscribe(who, url, anchored), forbidden(/must begin with https/));
    const encrypted = url.replace("http:", "https:");
    await assert.rejects(f.webhooks.subscribe(who, encrypted, anchored), forbidden(/not an address on the public/));
    await assert.rejects(f.webhooks.describe(who.name), notFound);
  });

  await it("is accepted though its receiver refuses the test, whose secret it cannot know yet", async (f, t) => {
    const url = await serve(t, (_request, response) => void response.writeHead(401).end());
    assert.equal((await f.webhooks.subscribe((await f.addApiClient()).who, url, anchored)).url, url);
  });
});
