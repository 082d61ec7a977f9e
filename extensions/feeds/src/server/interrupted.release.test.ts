// A night changes nothing twice: not after a SIGKILL, and not with two notaries.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { createFeedClient, createRegisterClient } from "@attestry/core/client";
import { postgresForTests } from "../../../../packages/platform/test-kit/postgres/server.ts";
import { auditData } from "../../../../packages/server/src/app/audit/audit-data.ts";
import { applyJoinFile, writeJoinFile } from "../../../../packages/server/src/app/join-file.ts";
import { startTestServer, temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { browardExport, browardMapping, countsOf, startFeedOffice, writeExport } from "../../test-kit/server/feeds.ts";

const postgres = postgresForTests();
const register = "instruments";
const doomedFeed = fileURLToPath(new URL("../../test-kit/server/doomed-feed.ts", import.meta.url));
const numbersFrom = (first: number) => Array.from({ length: 4 }, (_, index) => ({ number: String(first + index) }));

test("a night that is killed again and again ends as if it had run once", async (t) => {
  const { server: first, root, setUp, deliver } = await startFeedOffice(t);
  const { data, token } = first;
  await setUp(register, browardMapping);
  await deliver(register, browardExport([...numbersFrom(100), ...numbersFrom(200)]));
  await first.close();
  const corrected = numbersFrom(100).map((document) => ({ ...document, price: "2", isCorrection: true }));
  const differing = [
    { number: "200", image: "swapped" },
    { number: "201", price: "3" },
  ];
  writeExport(join(root, register, "night-2"), browardExport([...corrected, ...differing, ...numbersFrom(300)]));
  // The night makes some 30 entries, so these kills fall among its files, new records, corrections and alarms.
  for (const count of [5, 7, 4, 4]) {
    const { signal, stderr } = spawnSync(process.execPath, [doomedFeed, data, root, String(count)], {
      encoding: "utf8",
    });
    assert.equal(signal, "SIGKILL", stderr);
  }

  const server = await startTestServer(t, { data, feedsFolder: root, registers: [register] });
  const feeds = createFeedClient({ url: server.url, token });
  const { lastNight = assert.fail(), openAlarms } = await feeds.takeNow(register);
  assert.deepEqual(countsOf({ night: lastNight }), { added: 4, corrected: 4, alarming: 4 });
  assert.equal(openAlarms, 4);
  assert.equal((await feeds.listNights(register)).length, 2);
  const anybody = createRegisterClient({ url: server.url });
  for (const { number } of corrected) assert.equal((await anybody.record(register, number)).version, 2);
  for (const { number } of [...differing, ...numbersFrom(300)])
    assert.equal((await anybody.record(register, number)).version, 1);
  await server.close();
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
});

test("two notaries of a database take a night once", { skip: postgres.skip ?? false }, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const { server, root, admin, setUp } = await startFeedOffice(t, { database });
  await setUp(register, browardMapping);
  const joining = { file: join(temporaryFolder(t), "notary.join"), passphrase: "the passphrase of the join file" };
  await writeJoinFile({ ...joining, data: server.data });
  const data = temporaryFolder(t);
  await applyJoinFile({ ...joining, data });
  const second = await startTestServer(t, { data, database, feedsFolder: root, registers: [register] });
  const both = [admin, createFeedClient({ url: second.url, token: second.token })];
  for (const [index, price] of ["1", "2"].entries()) {
    writeExport(join(root, register, `night-${index}`), browardExport([{ number: "100", price }, ...numbersFrom(200)]));
    const results = await Promise.allSettled(both.map((feeds) => feeds.takeNow(register)));
    for (const result of results) if (result.status === "rejected") assert.equal(result.reason.code, "PUSHBACK");
    // Both may have given way.
    await both[index]?.takeNow(register);
  }
  const nights = await admin.listNights(register);
  assert.deepEqual(
    nights.map((night) => countsOf({ night })),
    [{ unchanged: 4, alarming: 1 }, { added: 5 }],
  );
  const actions = await (
    await server.fetch("/v1/actions", { headers: { authorization: `Bearer ${server.token}` } })
  ).text();
  assert.equal(actions.match(/feed-night-ended/g)?.length, 2);
  assert.equal(actions.match(/feed-alarm-raised/g)?.length, 1);
});
