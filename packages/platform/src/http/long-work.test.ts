// Which requests long work waits for. The clock stands still, so a wait never ends by itself.
// Needs a process of its own: all servers of a process share one gate.
import assert from "node:assert/strict";
import { once } from "node:events";
import { request } from "node:http";
import { type TestContext, test } from "node:test";
import { setImmediate, setTimeout } from "node:timers/promises";
import { yieldToRequests } from "../system/yield-to-requests.ts";
import { createHttp } from "./create-http.ts";

/** Whether work waits while the server holds a request. It also checks that the work goes on afterwards. */
async function isWaitedFor(t: TestContext, { config = {}, isSent = true, isAnswering = false }): Promise<boolean> {
  const { app } = createHttp({}, { readRateLimit: undefined });
  t.after(() => app.close());
  const [arrived, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  app.addHook("onRequest", async (_, reply) => {
    await setImmediate(); // the parser reaches the end of what was sent
    if (isAnswering) reply.hijack().raw.flushHeaders();
    arrived.resolve();
    await released.promise;
    if (isAnswering) reply.raw.end();
  });
  app.post("/", { config }, async () => "");
  const url = await app.listen({ host: "127.0.0.1", port: 0 });

  // Time that was not spent waiting ends an earlier slice, and restores the time that work may wait.
  const frozenMs = await setTimeout(20).then(() => performance.now());
  t.mock.method(performance, "now", () => frozenMs);
  const sending = request(url, { method: "POST", agent: false, headers: { "content-type": "text/plain" } });
  const answered = once(sending, "response");
  if (isSent) sending.end();
  else sending.flushHeaders();
  await arrived.promise;
  const work = yieldToRequests().then(() => false);
  const isWaiting = await Promise.race([work, setImmediate().then(() => setImmediate(true))]);
  sending.end();
  released.resolve();
  (await answered)[0].resume();
  await work;
  return isWaiting;
}

test("long work waits for a request until it is answered", async (t) => assert.ok(await isWaitedFor(t, {})));

for (const [name, options] of Object.entries({
  "its own request": { config: { isLongWork: true } },
  "an upload": { config: { allowsSlowBody: true } },
  "a body that has not arrived": { isSent: false },
  "a download": { isAnswering: true },
}))
  test(`long work does not wait for ${name}`, async (t) => assert.equal(await isWaitedFor(t, options), false));
