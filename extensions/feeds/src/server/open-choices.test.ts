// A feed publishes nothing that its settings leave open: what the public gets, a seal, or a status.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { FeedSettings } from "@attestry/core/client";
import type { FeedMapping, FeedTable } from "@attestry/intake/feed";
import { localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { countyAt } from "../../../../packages/registers/test-kit/county.ts";
import { countsOf, type FeedOffice, startFeedOffice } from "../../test-kit/server/feeds.ts";
import { mappingWith, startRecorder } from "../../test-kit/server/publishing-office.ts";
import { listConditions } from "./model/feed-conditions.ts";
import { parseFeedDefinition } from "./model/feed-definition.ts";
import { withFeedSteps } from "./register/feed-rules.ts";
import { createFeedStore } from "./store/feed-store.ts";

const orders = "court-orders";
const startCourt = (t: TestContext): Promise<FeedOffice> => startFeedOffice(t, { registers: [orders] });
const mappingOf = (table: Partial<FeedTable>): FeedMapping => ({
  scope: "changes",
  tables: [{ file: "a.csv", number: "{no}", ...table }],
});
const sealedBy = (codes: Record<string, string>, otherwise?: string): Partial<FeedTable> => ({
  entries: [{ kind: "seal", name: { from: "{seal}", codes, ...(otherwise !== undefined && { otherwise }) } }],
});
const statedSeal = sealedBy({ Y: "yes", N: "not sealed" });

/** Approves settings that the server no longer accepts, with rules that show the register's records. */
async function approveOldSettings(office: FeedOffice, name: string, old: Partial<FeedSettings>, fitting: FeedMapping) {
  const { server, anybody } = office;
  const definition = parseFeedDefinition(name, { target: "register", folder: name, mapping: fitting, ...old });
  const store = createFeedStore({
    access: server.access as Parameters<typeof createFeedStore>[0]["access"],
    deriveSecret: () => assert.fail("Settings need no secret."),
    readLogSize: () => server.notary.status.head.size,
  });
  const proposedAt = new Date().toISOString();
  await store.putFeed(localPrincipal, { name, target: "register", definitions: [definition], proposedAt });

  const { text } = await anybody.rules(name);
  const rules = withFeedSteps(text, { ...definition, publishes: "records", mapping: fitting });
  await countyAt(server).admin.proposeRules(name, rules);
}

async function listShown({ server }: FeedOffice, numbers: string): Promise<string> {
  const statuses = await Array.fromAsync(numbers, (number) =>
    server.fetch(`/v1/registers/${orders}/records/${number}`),
  );
  return [...numbers].filter((_, index) => statuses[index]?.ok).join("");
}

const isAsked = async ({ admin }: FeedOffice, name: string): Promise<boolean> =>
  listConditions(await admin.get(name)).some(({ condition }) => condition === "unchosen");

test("settings for orders must state the seal, and an unlisted seal or status refuses its row", async (t) => {
  const office = await startCourt(t);
  const propose = (table: Partial<FeedTable>) =>
    office.admin.propose(orders, {
      target: "register",
      publishes: "records",
      folder: orders,
      mapping: mappingOf(table),
    });
  const secrecy = (value: object) => ({ fields: { confidential: { from: "{seal}", ...value } } });
  for (const table of [
    {},
    sealedBy({ Y: "yes" }, ""),
    sealedBy({ Y: "yes" }, "not sealed"),
    sealedBy({ Y: "yes" }),
    sealedBy({ Y: "yes", N: "no", "": "not sealed" }),
    secrecy({ codes: { Y: "existence", "": "no" }, otherwise: "no" }),
    secrecy({ codes: { Y: "existence", N: "no" } }),
  ])
    await assert.rejects(propose(table), /must say which records are sealed/, JSON.stringify(table));
  const state = { from: "{status}", codes: { A: "in force" } };
  await assert.rejects(
    propose({ ...statedSeal, state: { ...state, otherwise: "in force" } }),
    /list each of its codes/,
  );

  await propose({ ...statedSeal, state });
  const rows = ["no,seal,status", "1,n,A", "2,Y,A", "3,Yes,A", "4,,A", "5,N/A,A", "6,N,RET", "7,N,"];
  assert.deepEqual(countsOf(await office.deliver(orders, { "a.csv": rows.join("\n") })), { added: 2, refused: 5 });
  assert.equal(await listShown(office, "1234567"), "1");
});

test("an unlisted empty cell seals like any other text, and an optional table cannot state the seal", async (t) => {
  const office = await startCourt(t);
  const tables = [...mappingOf({}).tables, { file: "b.csv", id: "{no}", isOptional: true, ...statedSeal }];
  await assert.rejects(office.setUp(orders, { scope: "changes", tables }), /table that is not optional/);

  await office.setUp(orders, mappingOf(sealedBy({ Y: "not sealed" }, "yes")));
  const night = await office.deliver(orders, { "a.csv": "no,seal\n1,Y\n2,\n3,N/A\n4,NULL\n5,N" });
  assert.deepEqual([countsOf(night), await listShown(office, "12345")], [{ added: 5 }, "1"]);
});

test("old codes that name no unsealed row, or call it no, are asked about", async (t) => {
  for (const codes of [{ Y: "yes" }, { Y: "yes", N: "no" }]) {
    const office = await startCourt(t);
    const old = { publishes: "records", mapping: mappingOf(sealedBy(codes)) } as const;
    await approveOldSettings(office, orders, old, mappingOf(statedSeal));
    assert.equal(await isAsked(office, orders), true);
  }
});

test("old settings that leave unlisted marks public keep taking orders, and show none until they are answered", async (t) => {
  const office = await startCourt(t);
  const old = { publishes: "records", mapping: mappingOf(sealedBy({ Y: "yes" }, "")) } as const;
  await approveOldSettings(office, orders, old, mappingOf(statedSeal));
  await countyAt(office.server).admin.importRecords(orders, { records: [{ number: "9", holders: [] }] });

  assert.deepEqual(countsOf(await office.deliver(orders, { "a.csv": "no,seal\n1,N\n2,Y\n3,Yes" })), { added: 3 });
  assert.deepEqual([await listShown(office, "1239"), await isAsked(office, orders)], ["9", true]);
  assert.deepEqual(await office.anybody.search(orders, "3"), []);
  assert.equal((await office.staff.record(orders, "3")).state, "in force");

  await office.setUp(orders, mappingOf(sealedBy({ Y: "yes", Yes: "yes", N: "not sealed" })));
  assert.deepEqual([await listShown(office, "1239"), await isAsked(office, orders)], ["9", false]);

  const night = await office.deliver(orders, { "a.csv": "no,seal\n1,N\n2,Y\n3,Yes\n4,N" });
  assert.deepEqual(countsOf(night), { added: 1, unchanged: 2, alarming: 1 });
  assert.equal(await listShown(office, "12349"), "149");
  assert.deepEqual(await office.anybody.search(orders, "3"), []);

  const [alarm = assert.fail()] = await office.registrar.listAlarms(orders, { state: "open" });
  await office.registrar.decide(orders, alarm.id, "accepted", "I asked");
  assert.equal(await listShown(office, "12349"), "149");
});

test("an order is hidden while its seal cannot be read, or its seal waits, but not for another alarm", async (t) => {
  const office = await startCourt(t);
  await office.setUp(
    orders,
    mappingOf({ ...statedSeal, fields: { court: { from: "{court}", codes: { East: "East", West: "West" } } } }),
  );
  async function send(...rows: string[]): Promise<string> {
    await office.deliver(orders, { "a.csv": ["no,seal,court", ...rows].join("\n") });
    return listShown(office, "123");
  }
  assert.equal(await send("1,N,East", "2,N,East", "3,N,East"), "123");
  assert.equal(await send("1,N,Unlisted"), "123");
  assert.equal(await send("1,SEALED,East"), "23");
  assert.equal(await send("2,Y,East", "3,N,West"), "3");
  assert.equal(await send("1,N,East"), "13");

  for (const { id } of await office.registrar.listAlarms(orders, { state: "open" }))
    await office.registrar.decide(orders, id, "rejected", "I asked");
  assert.equal(await listShown(office, "123"), "123");
});

test("a title's list of instruments is closed while the recorder's feed awaits its choice", async (t) => {
  const office = await startRecorder(t, { registers: ["instruments", "land"] });
  await office.setUp(
    "land",
    mappingOf({ holders: [{ name: "Ann Roe" }], parcels: ["10-20-A"], fields: { place: "Mill Lane" } }),
  );
  await office.deliver("land", { "a.csv": "no,owner\n1,x" });
  await office.send({ 101: {} });
  async function readIndex() {
    const response = await office.server.fetch("/v1/registers/land/records/1/instruments");
    const [{ instruments, isClosed }] = (await response.json()).indexes;
    return [instruments.length, isClosed];
  }
  assert.deepEqual(await readIndex(), [1, undefined]);

  await approveOldSettings(office, "instruments", {}, mappingWith());
  assert.deepEqual(await readIndex(), [0, true]);
});

test("old settings without a choice show only the numbers of deeds, also once the feed is stopped", async (t) => {
  const office = await startRecorder(t);
  const register = "instruments";
  await office.send({ 101: {} });
  await approveOldSettings(office, register, {}, mappingWith());
  assert.deepEqual(await office.send({ 101: {}, 102: {} }), { added: 1, unchanged: 1 });
  await office.admin.stop(register);

  assert.equal(await isAsked(office, register), true);
  assert.doesNotMatch(await office.readPublicText(["101", "102"]), /ALDER|10-20-A/);
  assert.deepEqual([await office.find("alder"), await office.listPublicImages()], [[], []]);
  await assert.rejects(office.visitor.paper("101", "certified-copy"), { code: "POLICY_FORBIDDEN" });
  assert.equal((await office.staff.search(register, "alder")).length, 2);

  await office.setUp(register, mappingWith(), "records");
  assert.deepEqual([await office.find("alder"), await isAsked(office, register)], [["101", "102"], false]);
});

test("old settings without a choice show no owner of land", async (t) => {
  const office = await startFeedOffice(t, { registers: ["land"] });
  const mapping = mappingOf({ holders: [{ name: "{owner}" }], parcels: ["P-{no}"], fields: { place: "Mill Lane" } });
  await approveOldSettings(office, "land", {}, mapping);
  await office.deliver("land", { "a.csv": "no,owner\n1,Ann Roe" });
  assert.deepEqual(countsOf(await office.deliver("land", { "a.csv": "no,owner\n2,Bo Roe" })), { added: 1 });

  for (const path of ["records/1", "records/2", "records/2/feed.atom", "applications", "applications/2", "news"]) {
    const response = await office.server.fetch(`/v1/registers/land/${path}`);
    assert.doesNotMatch(await response.text(), /Roe|Mill Lane/, path);
  }
  assert.deepEqual(await office.anybody.search("land", "roe"), []);
});
