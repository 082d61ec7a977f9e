// A title's followers learn of an application while it can still be stopped: through a feed, and through a webhook.
import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import type { RegisterNews } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { startTestServer } from "../../../test-kit/notary.ts";
import { person, startRegister } from "../../../test-kit/register.ts";
import { isPublicAddress } from "./public-address.ts";

interface Heard {
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  isOpen(): boolean;
}

/** A follower's web server, which answers the challenge. `next` returns the next message after that. */
async function listen(t: TestContext, answers: { status: number; after?: Promise<void> }) {
  const heard: Heard[] = [];
  let told = Promise.withResolvers<void>();
  const server = createServer(async (request, response) => {
    const body = await text(request);
    const { challenge } = JSON.parse(body) as { challenge?: string };
    if (challenge === undefined) {
      heard.push({ headers: request.headers, body, isOpen: () => !response.closed });
      told.resolve();
      await answers.after;
    }
    response.writeHead(challenge === undefined ? answers.status : 200).end(challenge ?? "");
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => server.close());
  const next = async (): Promise<Heard> => {
    while (heard.length === 0) {
      await told.promise;
      told = Promise.withResolvers();
    }
    return heard.shift() as Heard;
  };
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/alerts`, next, heard };
}

test("a follower is notified when an application is lodged and when it is signed, also after a restart", async (t) => {
  let now = Date.now();
  const answers = { status: 503 };
  const { url, next } = await listen(t, answers);
  const options = { alertNetworks: ["127.0.0.1"], clock: () => now };
  const { server, anybody, apply, ownTitle } = await startRegister(t, options);
  const [owner, thief] = [person(), person()];
  await ownTitle("1", owner);
  await ownTitle("2", owner);
  await assert.rejects(anybody.follow("land", url, "3"), { code: "NOT_FOUND" });
  const { id, secret } = await anybody.follow("land", url, "1");
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: thief.party }, share: [1, 1] }];
  await apply({ record: "2", name: "transfer", change }, thief);
  const { application } = await apply({ record: "1", name: "transfer", change }, thief);

  const first = await next();
  const { type, record, application: about, step, link } = JSON.parse(first.body) as RegisterNews;
  assert.deepEqual([type, record, about, step], ["lodged", "1", application, "transfer"]);
  assert.match(link, new RegExp(`/registers/land/applications/${application}$`));
  const { "webhook-id": message, "webhook-timestamp": time, "webhook-signature": signature } = first.headers;
  const key = Buffer.from(secret.replace("whsec_", ""), "base64");
  const signed = createHmac("sha256", key).update(`${message}.${time}.${first.body}`).digest("base64");
  assert.equal(signature, `v1,${signed}`);

  const feed = await (await server.fetch("/v1/registers/land/records/1/feed.atom")).text();
  assert.match(feed, /<title>Land register: 1<\/title>/);
  assert.match(feed, /<title>1: transfer applied for<\/title>/);
  assert.doesNotMatch(feed, /Moreau|2: transfer/);

  await server.close();
  now += 60_000;
  answers.status = 200;
  const again = await startTestServer(t, { data: server.data, ...options });
  const repeated = await next();
  assert.deepEqual([repeated.headers["webhook-id"], repeated.body.includes('"lodged"')], [message, true]);
  const later = await again.fetch(`/v1/registers/land/follows/${id}/end`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ secret: "whsec_AAAA" }),
  });
  assert.equal(later.status, 404, "only who follows can end it");
});

test("a follower is notified even if an earlier follower unsubscribes at that moment", {
  timeout: 60_000,
}, async (t) => {
  const { promise: after, resolve: answer } = Promise.withResolvers<void>();
  const [slow, other] = [await listen(t, { status: 200, after }), await listen(t, { status: 200 })];
  const { server, anybody, apply, ownTitle } = await startRegister(t, { alertNetworks: ["127.0.0.1"] });
  const [owner, buyer] = [person(), person()];
  await ownTitle("1", owner);
  await ownTitle("2", owner);
  const { id, secret } = await anybody.follow("land", slow.url, "1");
  await anybody.follow("land", other.url, "2");
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  await apply({ record: "1", name: "transfer", change }, buyer);
  await slow.next();
  const headers = { "content-type": "application/json" };
  const end = { method: "POST", headers, body: JSON.stringify({ secret }) };
  assert.equal((await server.fetch(`/v1/registers/land/follows/${id}/end`, end)).status, 200);
  await apply({ record: "2", name: "transfer", change }, buyer);
  answer();
  assert.match((await other.next()).body, /"record":"2"/);
});

test("followers who do not answer do not delay the others", async (t) => {
  const { promise: after, resolve: answer } = Promise.withResolvers<void>();
  t.after(() => answer());
  const [silent, other] = [await listen(t, { status: 200, after }), await listen(t, { status: 200 })];
  const { anybody, apply, ownTitle } = await startRegister(t, { alertNetworks: ["127.0.0.1"] });
  const [owner, buyer] = [person(), person()];
  await ownTitle("1", owner);
  await ownTitle("2", owner);
  for (let count = 0; count < 10; count++) await anybody.follow("land", `${silent.url}/${count}`, "1");
  await anybody.follow("land", other.url, "2");
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  await apply({ record: "1", name: "transfer", change }, buyer);
  const first = await silent.next();
  await apply({ record: "2", name: "transfer", change }, buyer);
  await other.next();
  assert.ok(first.isOpen(), "the notary still waits for the first one's answer");
});

test("nothing is sent to an address that the public cannot reach", async (t) => {
  const { url, heard } = await listen(t, { status: 200 });
  const { anybody } = await startRegister(t);
  for (const address of [url, url.replace("http:", "https:")])
    await assert.rejects(anybody.follow("land", address), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(anybody.follow("births", url), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(anybody.news("births"), { code: "POLICY_FORBIDDEN" }, "an adoption would show");
  assert.equal(heard.length, 0);

  const inside = [
    "127.0.0.1",
    "10.1.2.3",
    "172.31.0.1",
    "192.168.1.1",
    "169.254.1.1",
    "100.64.0.1",
    "0.0.0.0",
    "224.0.0.1",
  ];
  inside.push(
    "::1",
    "::",
    "fe80::1",
    "fd00::1",
    "::ffff:10.1.2.3",
    "64:ff9b::a01:203",
    "2002:a01:203::",
    "2001:db8::1",
    "name",
  );
  assert.deepEqual(inside.filter(isPublicAddress), []);
  const outside = ["8.8.8.8", "172.32.0.1", "100.128.0.1", "2606:4700::1111", "2a00:1450::1"];
  assert.deepEqual(outside.filter(isPublicAddress), outside);
});
