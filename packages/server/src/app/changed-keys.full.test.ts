/** A long-running client, while the keys of the log at its notary's address change. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError, type QuotedCheckpoint, verify } from "@attestry/core";
import { createNotaryClient, type NotaryClient, type NotaryStatus } from "@attestry/core/client";
import { startTestServer, type TestServer, trustIn } from "../../test-kit/notary.ts";

interface Endpoint {
  readonly notary: NotaryClient;
  /** The client's requests so far. */
  readonly asked: string[];
  /** Sends the client's further requests to another notary, as if that one had taken over the address. */
  moveTo(server: TestServer): void;
}

/** Creates a client with a fixed address, whose requests the test can route to different notaries. */
function endpointOf(first: TestServer, checkKeys?: (status: NotaryStatus) => void): Endpoint {
  let behind = first;
  const asked: string[] = [];
  const through: typeof fetch = (input, init) => {
    const { pathname } = new URL(String(input));
    asked.push(pathname);
    return fetch(behind.url + pathname, init);
  };
  const url = "http://notary.example";
  return {
    notary: createNotaryClient({ url, fetch: through, ...(checkKeys && { checkKeys }) }),
    asked,
    moveTo(server) {
      behind = server;
    },
  };
}

const origin = "log.example/a";

async function servers(t: TestContext, origins: readonly string[]): Promise<[TestServer, TestServer, TestServer]> {
  const started = origins.map(async (one) => {
    const server = await startTestServer(t, { origin: one });
    await server.batch([await server.issuer.statement()]);
    return server;
  });
  return (await Promise.all(started)) as [TestServer, TestServer, TestServer];
}

const keysAsked = ({ asked }: Endpoint): number => asked.filter((path) => path === "/.well-known/scitt-keys").length;

test("a log's new keys are requested once, and then used", async (t) => {
  const [old, now] = await servers(t, [origin, origin]);
  const endpoint = endpointOf(old);
  const { notary } = endpoint;
  await notary.register([await old.issuer.statement()]);
  endpoint.moveTo(now);
  const answers = await Promise.all([
    notary.register([await now.issuer.statement()]),
    notary.register([await now.issuer.statement()]),
    notary.newestCheckpoint(),
  ]);
  assert.equal(keysAsked(endpoint), 2);
  const [registration] = answers[0];
  assert.ok(registration !== undefined && "proof" in registration);
  const { verdict } = await verify({ proof: registration.proof, trust: trustIn(now.notary) });
  assert.equal(verdict, "incomplete", "all holds, but there was no file");
  assert.equal((await notary.receiptKey()).bytes.toHex(), now.notary.receiptKey.bytes.toHex());
  await notary.register([await now.issuer.statement()]);
  assert.equal(keysAsked(endpoint), 2);
});

test("keys are requested at most once a minute, whatever a notary answers", async (t) => {
  const [old, now, next] = await servers(t, [origin, origin, origin]);
  const endpoint = endpointOf(old);
  const { notary } = endpoint;
  const newest = (): Promise<QuotedCheckpoint | undefined> => notary.newestCheckpoint();
  let clock = 1_000_000;
  t.mock.method(performance, "now", () => clock);
  await newest();
  endpoint.moveTo(now);
  await newest();
  endpoint.moveTo(next);
  for (let attempt = 0; attempt < 5; attempt++) await assert.rejects(newest(), { code: "VERIFY_UNTRUSTED" });
  await assert.rejects(notary.register([await next.issuer.statement()]), { code: "VERIFY_UNTRUSTED" });
  assert.equal(keysAsked(endpoint), 2);
  clock += 60_000;
  await newest();
  assert.equal(keysAsked(endpoint), 3);
});

test("new keys that the client's check refuses are not used, and the old ones stay valid", async (t) => {
  const [old, now] = await servers(t, [origin, origin]);
  const met: string[] = [];
  const endpoint = endpointOf(old, ({ receiptKey }) => {
    met.push(receiptKey);
    if (receiptKey !== old.notary.receiptKeyUri) throw new AttestryError("VERIFY_UNTRUSTED", "Not the noted keys.");
  });
  const { notary } = endpoint;
  const refused = { code: "VERIFY_UNTRUSTED", message: "Not the noted keys." };
  await notary.newestCheckpoint();
  endpoint.moveTo(now);
  await assert.rejects(notary.newestCheckpoint(), refused);
  await assert.rejects(notary.register([await now.issuer.statement()]), refused);
  assert.deepEqual(met, [old.notary.receiptKeyUri, now.notary.receiptKeyUri]);
  endpoint.moveTo(old);
  assert.equal((await notary.newestCheckpoint())?.size, 1);

  const fresh = endpointOf(now, () => {
    throw new AttestryError("VERIFY_UNTRUSTED", "Not the noted keys.");
  });
  await assert.rejects(fresh.notary.register([await now.issuer.statement()]), refused);
  assert.ok(!fresh.asked.includes("/v1/entries"), "nothing is entered where the keys are refused");
});

test("another log at the same address is not a change of keys", async (t) => {
  const [old, other] = await servers(t, [origin, "log.example/b"]);
  const met: string[] = [];
  const endpoint = endpointOf(old, (status) => void met.push(status.origin));
  await endpoint.notary.newestCheckpoint();
  endpoint.moveTo(other);
  const refused = { code: "VERIFY_UNTRUSTED", message: /another log: log\.example\/b instead of log\.example\/a/ };
  await assert.rejects(endpoint.notary.newestCheckpoint(), refused);
  await assert.rejects(endpoint.notary.register([await other.issuer.statement()]), refused);
  assert.deepEqual(met, [origin], "and is not shown to who notes keys");
});

test("a failed request for keys is repeated with the next response", async (t) => {
  const [old, now] = await servers(t, [origin, origin]);
  let away = false;
  let behind = old;
  const notary = createNotaryClient({
    url: "http://notary.example",
    fetch: async (input, init) => {
      const { pathname } = new URL(String(input));
      if (away && pathname === "/v1/status") throw new TypeError("away");
      return fetch(behind.url + pathname, init);
    },
  });
  await notary.newestCheckpoint();
  [behind, away] = [now, true];
  await assert.rejects(notary.newestCheckpoint(), { code: "UNAVAILABLE_SERVER" });
  away = false;
  assert.equal((await notary.newestCheckpoint())?.size, 1);
});
