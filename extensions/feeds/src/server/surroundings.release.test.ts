// A feed together with subscriptions, tokens, expungements and restores.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import {
  createAccessClient,
  createFeedClient,
  createRegisterClient,
  type FeedClient,
  type FeedState,
  type RegisterNews,
} from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { startMailServer } from "../../../../packages/notary/test-kit/mail.ts";
import { openCourt } from "../../../../packages/registers/test-kit/court.ts";
import { backUp } from "../../../../packages/server/src/app/backup/backup.ts";
import { replaceRegistersKey } from "../../../../packages/server/src/app/keys/replace-registers-key.ts";
import { repair } from "../../../../packages/server/src/app/repair/repair.ts";
import type { ExportPart } from "../../../../packages/server/src/features/export/export-page.ts";
import { startTestServer, temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { startOnFolder, startRestored } from "../../../../packages/server/test-kit/reopening.ts";
import { edit } from "../../../../packages/server/test-kit/tampering.ts";
import { browardExport, browardMapping, countsOf, startFeedOffice, writeExport } from "../../test-kit/server/feeds.ts";

const register = "instruments";

test("a correction reaches a record's subscribers by mail and by webhook, and whoever watches its new name", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  const heard = Promise.withResolvers<RegisterNews>();
  const follower = createServer(async (request, response) => {
    const body = (await json(request)) as RegisterNews & { readonly challenge?: string };
    if (body.type === "registered") heard.resolve(body);
    response.end(body.challenge);
  }).listen(0, "127.0.0.1");
  await once(follower, "listening");
  t.after(() => follower.close());
  const { anybody, setUp, deliver } = await startFeedOffice(t, { data, alertNetworks: ["127.0.0.1"] });
  await setUp(register, browardMapping);
  await deliver(register, browardExport([{ number: "101", grantor: "GALARDO,DORIS B" }]));
  await anybody.follow(register, `http://127.0.0.1:${(follower.address() as AddressInfo).port}/`, "101");
  await anybody.followByMail(register, "bank@example.org", "en", "101");
  await anybody.followName(register, "doris@example.org", "Doris Gallardo");
  for (const address of ["bank@example.org", "doris@example.org"])
    await anybody.confirmMail(/#confirm=(\S+)/.exec((await smtp.mailTo(address, /#confirm=/)).body)?.[1] ?? "");

  await deliver(register, browardExport([{ number: "101", grantor: "GALLARDO,DORIS B", isCorrection: true }]));
  const { record, step } = await heard.promise;
  assert.deepEqual({ record, step }, { record: "101", step: "feed-correction" });
  assert.match((await smtp.mailTo("doris@example.org", /#stop=/)).body, /^A document was recorded under the name/);
  assert.match((await smtp.mailTo("bank@example.org", /#stop=/)).body, /^The agency has changed this record/);
});

test("a sender's token that is revoked sends nothing", async (t) => {
  const { server, admin } = await startFeedOffice(t);
  const access = createAccessClient({ url: server.url, token: server.token });
  const { id, token } = await access.addToken({ name: "Exporter", roles: ["creator"] });
  await admin.propose(register, { target: "register", publishes: "records", sender: id, mapping: browardMapping });
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/vnd.attestry.feed-export" };
  const readStatuses = async () => ({
    settings: (await server.fetch(`/v1/feeds/${register}/settings`, { headers })).status,
    exports: (
      await server.fetch(`/v1/feeds/${register}/exports?name=a`, { method: "POST", headers, body: '{"isEnd":true}\n' })
    ).status,
  });
  assert.deepEqual(await readStatuses(), { settings: 200, exports: 200 });
  await access.revokeToken(id);
  assert.deepEqual(await readStatuses(), { settings: 401, exports: 401 });
});

test("an order can be expunged after it has vanished, and the file of its alarm is erased with it", async (t) => {
  const orders = "court-orders";
  const { server, registrar, registrarToken, setUp, deliver } = await startFeedOffice(t, { registers: [orders] });
  const table = { file: "orders.csv", number: "{no}", fields: { petitioner: "{name}" }, files: ["{no}.pdf"] };
  await setUp(orders, { scope: "full", tables: [table] });
  const court = await openCourt(server, undefined, registrarToken);
  await deliver(orders, { "orders.csv": "no,name\n1,Al\n2,Bo\n3,Cy", "1.pdf": "1", "2.pdf": "2", "3.pdf": "3" });
  const swaps = { "orders.csv": "no,name\n2,Bo\n3,Cy", "2.pdf": "swapped 2", "3.pdf": "swapped 3" };
  await deliver(orders, swaps);
  const vanished = (await registrar.listAlarms(orders)).find(({ kind }) => kind === "vanished") ?? assert.fail();
  await registrar.decide(orders, vanished.id, "accepted", "Expunged in the court's system");
  await court.take("2", "set-aside");
  // Once the judge has signed, the alarm keeps none of the row's values.
  await deliver(orders, swaps);
  for (const number of ["1", "2"])
    await court.take(number, "expunge", { change: [{ verb: "add", kind: "expungement" }] }, court.judge, court.clerk);
  await registrar.listAlarms(orders);

  async function countErasedFiles(): Promise<number> {
    let count = 0;
    for (let cursor: string | undefined, isFirst = true; isFirst || cursor !== undefined; isFirst = false) {
      const headers = { authorization: `Bearer ${server.token}`, "content-type": "application/json" };
      const response = await server.fetch("/v1/export", { method: "POST", headers, body: JSON.stringify({ cursor }) });
      const page = (await response.json()) as { parts: ExportPart[]; next?: string };
      count += page.parts.filter(({ content = "" }) => /"state": "erased",.*"custody"/s.test(atob(content))).length;
      cursor = page.next;
    }
    return count;
  }
  // The file of order 1, both of order 2, and the judge's paper that vacated it. The files of order 3 stay.
  await waitFor(async () => (await countErasedFiles()) >= 4, 20_000);
  assert.equal(await countErasedFiles(), 4);
});

test("after a restore, the nights that the backup lacks are taken again", async (t) => {
  const { server, root, setUp, deliver } = await startFeedOffice(t);
  const location = temporaryFolder(t);
  await setUp(register, { ...browardMapping, scope: "changes" });
  await deliver(register, browardExport([{ number: "101" }, { number: "102" }]));
  await backUp({ data: server.data, location });
  await deliver(register, browardExport([{ number: "101", price: "2", isCorrection: true }, { number: "103" }]));
  await deliver(
    register,
    browardExport([
      { number: "102", image: "swapped" },
      { number: "103", price: "3", isCorrection: true },
    ]),
  );
  await server.close();

  const copy = await startRestored(t, location, { registers: [register], feedsFolder: root });
  await copy.client.decide();
  await copy.client.confirm("all");
  const feeds = createFeedClient({ url: copy.url, token: copy.token });
  let feed = await feeds.takeNow(register);
  while (feed.lastNight?.state === "running") feed = await feeds.takeNow(register);
  assert.deepEqual(
    (await feeds.listNights(register)).map((night) => countsOf({ night })),
    [{ corrected: 1, alarming: 1 }, { added: 1, corrected: 1 }, { added: 2 }],
  );
  const anybody = createRegisterClient({ url: copy.url });
  for (const number of ["101", "103"]) assert.equal((await anybody.record(register, number)).version, 2);
});

test("a restored notary takes the lost nights before its registers open, so that clerks can shield again", async (t) => {
  const { server, root, setUp, deliver } = await startFeedOffice(t);
  const location = temporaryFolder(t);
  await setUp(register, browardMapping);
  await deliver(register, browardExport([{ number: "100" }]));
  await backUp({ data: server.data, location });
  await deliver(register, browardExport([{ number: "100" }, { number: "101" }]));
  await server.close();

  const clock = (): number => Date.now() + 11 * 60_000;
  const copy = await startRestored(t, location, { registers: [register], feedsFolder: root, clock });
  await copy.client.decide();
  assert.equal((await copy.client.confirm("access")).closed, "acts-to-repeat");
  const feeds = createFeedClient({ url: copy.url, token: copy.token });
  const countTaken = async () => (await feeds.listNights(register)).filter(({ state }) => state === "taken").length;
  assert.ok(await waitFor(async () => (await countTaken()) === 2, 20_000));
  assert.equal((await feeds.get(register)).openRefusals, undefined, "a full export makes up for any that were lost");
  await assert.rejects(createRegisterClient({ url: copy.url }).record(register, "101"), { code: "UNAVAILABLE_LOG" });
});

test("after a restore, a feed of changes is not up to date until a person says so", async (t) => {
  const { server, root, setUp, admin, registrarToken } = await startFeedOffice(t);
  const location = temporaryFolder(t);
  async function deliver(feeds: FeedClient, number: string): Promise<FeedState> {
    writeExport(join(root, register), browardExport([{ number }]));
    let feed = await feeds.takeNow(register);
    while (feed.lastNight?.state === "running") feed = await feeds.takeNow(register);
    return feed;
  }
  await setUp(register, { ...browardMapping, scope: "changes" });
  await deliver(admin, "101");
  await backUp({ data: server.data, location });
  await deliver(admin, "102");
  await server.close();

  const copy = await startRestored(t, location, { registers: [register], feedsFolder: root });
  await copy.client.decide();
  for (const scope of ["access", "all"] as const) await copy.client.confirm(scope);
  assert.equal((await deliver(createFeedClient({ url: copy.url, token: copy.token }), "103")).openRefusals, 1);
  const registrar = createFeedClient({ url: copy.url, token: registrarToken });
  const { refusals, version } = await registrar.listRefusals(register);
  assert.deepEqual(
    refusals.map(({ problem }) => problem),
    ["export_lost"],
  );
  assert.equal((await registrar.dismiss(register, { version }, "delivered again")).openRefusals, undefined);
});

test("a feed of changes whose first night a restore has lost warns after its next night, until a person says so", async (t) => {
  const { server, root, setUp, registrarToken } = await startFeedOffice(t);
  const location = temporaryFolder(t);
  await setUp(register, { ...browardMapping, scope: "changes" });
  await backUp({ data: server.data, location });
  await server.close();

  const copy = await startRestored(t, location, { registers: [register], feedsFolder: root });
  await copy.client.decide();
  await copy.client.confirm("all");
  const feeds = createFeedClient({ url: copy.url, token: copy.token });
  async function countOpenAfter(number: string): Promise<number | undefined> {
    writeExport(join(root, register, `night-${number}`), browardExport([{ number }]));
    let feed = await feeds.takeNow(register);
    while (feed.lastNight?.state === "running") feed = await feeds.takeNow(register);
    return feed.openRefusals;
  }
  assert.deepEqual([await countOpenAfter("102"), await countOpenAfter("103")], [1, 1]);
  const registrar = createFeedClient({ url: copy.url, token: registrarToken });
  const { version } = await registrar.listRefusals(register);
  await registrar.dismiss(register, { version }, "delivered again");
  assert.equal(await countOpenAfter("104"), undefined);
});

test("a damaged feed does not keep a restored office closed", async (t) => {
  const { server, root, setUp, deliver } = await startFeedOffice(t);
  const location = temporaryFolder(t);
  await setUp(register, browardMapping);
  await deliver(register, browardExport([{ number: "100" }]));
  edit(join(server.data, "access.db"), "DELETE FROM feeds");
  await backUp({ data: server.data, location });
  await server.close();

  const copy = await startRestored(t, location, { registers: [register], feedsFolder: root });
  await copy.client.decide();
  assert.equal((await copy.client.confirm("all")).closed, undefined);
});

test("a feed whose logged actions were damaged at the reopening warns of lost exports after the repair", async (t) => {
  const { server, root, setUp, deliver } = await startFeedOffice(t);
  const [whole, damaged] = [temporaryFolder(t), temporaryFolder(t)];
  await setUp(register, { ...browardMapping, scope: "changes" });
  await deliver(register, browardExport([{ number: "101" }]));
  await backUp({ data: server.data, location: whole });
  edit(join(server.data, "access.db"), "DELETE FROM actions WHERE instr(event, CAST('feed-proposed' AS BLOB))");
  await backUp({ data: server.data, location: damaged });
  await server.close();

  const options = { registers: [register], feedsFolder: root };
  const copy = await startRestored(t, damaged, options);
  await copy.client.decide();
  await copy.client.confirm("all").catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
  await copy.close();
  await repair({ data: copy.data, from: { location: whole } });
  const later = "court-orders";
  const repaired = await startOnFolder(t, { ...options, registers: [register, later], data: copy.data });
  assert.equal((await repaired.client.confirm("all")).closed, undefined);
  const feeds = createFeedClient({ url: repaired.url, token: repaired.token });
  async function hasLostExports(name: string): Promise<boolean> {
    let feed = await feeds.takeNow(name);
    while (feed.lastNight?.state === "running") feed = await feeds.takeNow(name);
    return JSON.stringify(await feeds.listRefusals(name)).includes("export_lost");
  }
  writeExport(join(root, register, "night-103"), browardExport([{ number: "103" }]));
  assert.equal(await hasLostExports(register), true);

  const mapping = { scope: "changes", tables: [{ file: "orders.csv", number: "{No}" }] } as const;
  await feeds.propose(later, { target: "register", publishes: "records", folder: later, mapping });
  writeExport(join(root, later, "night-1"), { "orders.csv": "No\nA-1\n" });
  assert.equal(await hasLostExports(later), false);
});

test("with new keys for the registers, a record stays under review, and an unchanged one is unchanged", async (t) => {
  const { server, root, setUp, deliver } = await startFeedOffice(t);
  const changed = [{ number: "101", grantor: "CONFIDENTIAL" }, { number: "102" }];
  await setUp(register, browardMapping);
  await deliver(register, browardExport([{ number: "101" }, { number: "102" }]));
  await deliver(register, browardExport(changed));
  await server.close();
  const { data } = server;
  await replaceRegistersKey({ data });
  await replaceRegistersKey({ data });

  const { url, token } = await startTestServer(t, { data, registers: [register], feedsFolder: root });
  assert.equal((await createRegisterClient({ url }).record(register, "101")).isUnderReview, true);
  writeExport(join(root, register, "night-3"), browardExport([...changed, { number: "103" }]));
  const feeds = createFeedClient({ url, token });
  let feed = await feeds.takeNow(register);
  while (feed.lastNight?.state === "running") feed = await feeds.takeNow(register);
  assert.partialDeepStrictEqual(feed, { openAlarms: 1, lastNight: { counts: { added: 1, unchanged: 1 } } });
});
