/** Tests what `/readyz` reports when the database accepts no writes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { openDatabase } from "../../../../platform/src/db/postgres/postgres-database.ts";
import { createDelayingProxy } from "../../../../platform/test-kit/postgres/delaying-proxy.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { startTestServer } from "../../../test-kit/notary.ts";

const postgres = postgresForTests();

test("a notary is not ready while its database does not answer or its log is refused, but is while another holds the lock", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const server = await postgres.server();
  const direct = await server.createDatabase();
  const proxy = await createDelayingProxy(server.port);
  t.after(() => proxy.close());
  const notary = await startTestServer(t, { database: direct.replace(`:${server.port}/`, `:${proxy.port}/`) });
  const untilStatus = async (status: number): Promise<string> => {
    const deadline = performance.now() + 120_000;
    for (;;) {
      const begun = performance.now();
      const response = await notary.fetch("/readyz");
      const text = await response.text();
      assert.ok(performance.now() - begun < 6000, "it takes two seconds at most");
      if (response.status === status) return text;
      assert.ok([200, 503].includes(response.status), text);
      assert.ok(performance.now() < deadline, `still ${response.status} in place of ${status}: ${text}`);
      await pause(50);
    }
  };
  await untilStatus(200);
  assert.match(await (await notary.fetch("/v1/registers")).text(), /"registers":\[/);

  const resume = proxy.stall();
  assert.match(await untilStatus(503), /has not answered for 2 seconds/);
  resume();
  await untilStatus(200);

  const other = await openDatabase(direct);
  t.after(() => other.close());
  const held = Promise.withResolvers<void>();
  let isHeld = false;
  const holding = other.session(async (session) => {
    await session.query("SELECT pg_advisory_lock($1)", [0x4174_7375]);
    isHeld = true;
    await held.promise;
    await session.query("SELECT pg_advisory_unlock($1)", [0x4174_7375]);
  });
  await waitUntil(() => isHeld);
  await pause(200); // the last result is reused for a moment
  const whileHeld = await notary.fetch("/readyz");
  held.resolve();
  await holding;
  assert.equal(whileHeld.status, 200, "a batch goes on without the lock");

  await server.sql(direct, "UPDATE attestry.log SET size = -9");
  assert.match(await untilStatus(503), /FATAL_CORRUPT/);
  await server.sql(direct, "UPDATE attestry.log SET size = (SELECT MAX(size) FROM attestry.head)");
  await untilStatus(200);
});
