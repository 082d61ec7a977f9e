// What a feed must not do, whatever its export says.
import assert from "node:assert/strict";
import { mkdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createCounterClient, createRegisterDataClient } from "@attestry/core/client";
import type { FeedMapping } from "@attestry/intake/feed";
import { localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { runChecks } from "../../../../packages/server/src/app/checks/finding.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { edit } from "../../../../packages/server/test-kit/tampering.ts";
import { openFeedCounter } from "../../test-kit/server/feed-counter.ts";
import {
  type BrowardDocument,
  browardExport,
  browardMapping,
  countsOf,
  startFeedOffice,
  tiffOf,
  writeExport,
} from "../../test-kit/server/feeds.ts";
import { checkFeeds } from "./feeds-extension.ts";

const register = "instruments";

async function startRecorder(t: TestContext, mapping: FeedMapping = browardMapping) {
  const office = await startFeedOffice(t);
  await office.setUp(register, mapping);
  return {
    ...office,
    send: (documents: readonly BrowardDocument[]) => office.deliver(register, browardExport(documents)),
  };
}

test("a feed reads nothing outside its export", async (t) => {
  const table = { file: "list.csv", number: "{no}", fields: { kind: "deed" }, files: ["{file}"] };
  const { root, admin, deliver } = await startRecorder(t, { scope: "changes", tables: [table] });
  const outside = temporaryFolder(t);
  const secret = join(outside, "secret.tif");
  writeExport(outside, { "secret.tif": tiffOf("secret"), "list.csv": "no,file\n9,secret.tif" });
  writeExport(root, { "beside.tif": tiffOf("beside") });
  const night = join(root, register, "night-1");
  mkdirSync(night, { recursive: true });
  symlinkSync(secret, join(night, "link.tif"));
  symlinkSync(outside, join(night, "linked"));
  symlinkSync(outside, join(root, register, "night-9"));
  const paths = [secret, "../../beside.tif", "link.tif", "linked/secret.tif", "own.tif", "text.tif"];
  const list = `no,file\n${paths.map((path, index) => `${index},${path}`).join("\n")}`;
  const { lines = [] } = await deliver(register, {
    "list.csv": list,
    "own.tif": tiffOf("own"),
    "text.tif": "No picture",
  });
  const outcomes = Object.fromEntries(lines.map(({ number, outcome, refusal }) => [number, refusal?.code ?? outcome]));
  assert.deepEqual(outcomes, {
    0: "file_missing",
    1: "file_missing",
    2: "file_missing",
    3: "file_missing",
    4: "added",
    5: "file_unreadable",
  });

  const mapping = { scope: "changes", tables: [table] };
  for (const folder of ["..", outside, "a/b"])
    await assert.rejects(admin.propose(register, { target: "register", publishes: "records", folder, mapping }), {
      code: "MALFORMED_REQUEST",
    });
  symlinkSync(outside, join(root, "linked"));
  await admin.propose(register, { target: "register", publishes: "records", folder: "linked", mapping });
  assert.equal((await admin.takeNow(register)).waiting?.code, "no_folder");
});

test("the folder for feeds cannot hold the notary's own", async (t) => {
  const feedsFolder = temporaryFolder(t);
  await assert.rejects(openFeedCounter(t, { feedsFolder, data: join(feedsFolder, "notary") }), /holds the data folder/);
});

test("withheld kinds, protected names and erasures hold", async (t) => {
  const { server, registrarToken, registrar, anybody, send, findSteps } = await startRecorder(t);
  const stranger = createCounterClient(register, { url: server.url });
  const publicText = async (number: string): Promise<string> => JSON.stringify(await anybody.record(register, number));
  const judge = { number: "101", grantor: "LAMB,AVERY" };
  const veteran = { number: "102", kind: "DD214", grantor: "VETTER,SAM" };
  const erased = { number: "103", grantor: "GONE,GAIL" };
  await send([judge, veteran, erased]);
  assert.doesNotMatch(await publicText("102"), /VETTER/);
  assert.deepEqual(await findSteps(tiffOf("102")), []);
  await send([judge, veteran, { ...erased, price: "5" }]);
  assert.match(JSON.stringify(await registrar.listAlarms(register)), /"after":"5"/);

  await createCounterClient(register, { url: server.url, token: registrarToken }).shield("101", {
    version: 1,
    names: [judge.grantor],
  });
  await createRegisterDataClient({ url: server.url, token: server.token }).erase(register, "103", {
    order: "1".repeat(64),
    reason: "Ordered",
  });
  assert.doesNotMatch(JSON.stringify(await registrar.listAlarms(register)), /GONE|"after"/);
  const marked = { price: "7", isCorrection: true };
  const report = await send([
    { ...judge, ...marked },
    { ...veteran, ...marked, kind: "D" },
    { ...erased, ...marked },
    { ...judge, number: "104" },
  ]);
  assert.deepEqual(countsOf(report), { added: 1, alarming: 3 });
  for (const number of ["101", "102", "103", "104"]) assert.doesNotMatch(await publicText(number), /LAMB|VETTER|GONE/);
  assert.doesNotMatch(JSON.stringify(await registrar.listAlarms(register)), /LAMB|GONE/);
  await assert.rejects(stranger.paper("104", "certified-copy"), { code: "POLICY_FORBIDDEN" });
});

test("a marked row may seal an order, but only a person unseals it", async (t) => {
  const { anybody, setUp, deliver } = await startFeedOffice(t, { registers: ["court-orders"] });
  const table = {
    file: "orders.csv",
    number: "{no}",
    correction: "{mark}",
    entries: [{ kind: "seal", name: "{sealed}" }],
  };
  const send = async (rows: string) =>
    countsOf(await deliver("court-orders", { "orders.csv": `no,sealed,mark\n${rows}` }));
  const isShown = async (number: string) =>
    (await anybody.record("court-orders", number).catch(() => undefined))?.state === "in force";
  await setUp("court-orders", { scope: "changes", tables: [table] });
  assert.deepEqual(await send("1,,\n2,Y,"), { added: 2 });
  assert.equal(await isShown("1"), true);
  assert.deepEqual(await send("1,Y,C\n2,,C"), { corrected: 1, alarming: 1 });
  assert.equal(await isShown("1"), false);
  assert.equal(await isShown("2"), false);
});

test("a damaged export raises one alarm for each kind of damage, and a lost cache changes no result", async (t) => {
  const { server, registrar, anybody, deliver, send } = await startRecorder(t, {
    ...browardMapping,
    isFileOptional: true,
  });
  const documents = Array.from({ length: 50 }, (_, index) => ({ number: String(100 + index), image: "" }));
  await send(documents);
  const cut = browardExport(
    documents.slice(0, 25).map((document, index) => ({ ...document, isCorrection: index === 0 })),
  );
  assert.deepEqual(countsOf(await deliver(register, { ...cut, "night-nme.txt": "" })), { alarming: 50 });
  const alarms = await registrar.listAlarms(register);
  assert.deepEqual(Object.fromEntries(alarms.map(({ kind, count }) => [kind, count])), { changed: 25, vanished: 25 });
  assert.equal((await anybody.record(register, "100")).version, 1);

  writeFileSync(join(server.data, "feeds.cache", `${register}.rows`), "100\tedited\n");
  assert.deepEqual(countsOf(await send(documents.slice(0, 25))), { unchanged: 25, alarming: 25 });
  assert.equal((await registrar.listAlarms(register)).length, 2);
});

test("a feed of changes notices an edit of an old record, and a later full export notices what has vanished", async (t) => {
  const { send, setUp } = await startRecorder(t, { ...browardMapping, scope: "changes" });
  await send([{ number: "101" }, { number: "102" }, { number: "103" }]);
  await send([{ number: "104" }]);
  assert.deepEqual(countsOf(await send([{ number: "101" }, { number: "102", price: "2" }])), {
    unchanged: 1,
    alarming: 1,
  });
  await setUp(register, browardMapping);
  assert.deepEqual(countsOf(await send([{ number: "101" }, { number: "102" }, { number: "104" }])), {
    unchanged: 3,
    alarming: 1,
  });
});

test("a feed of changes weighs its differences against all its records, without reading the others", async (t) => {
  const mapping: FeedMapping = { ...browardMapping, scope: "changes", isFileOptional: true };
  const { server, registrar, send } = await startRecorder(t, mapping);
  const documents = Array.from({ length: 209 }, (_, index) => ({ number: String(100 + index), image: "" }));
  await send(documents);
  await send([{ number: "999", image: "" }]);
  edit(join(server.data, "registers.db"), "DELETE FROM touched WHERE record = '200'");
  await send(documents.slice(0, 21).map((document) => ({ ...document, price: "2" })));
  assert.equal((await registrar.listAlarms(register)).length, 21);
  await send(documents.slice(21, 43).map((document) => ({ ...document, price: "2" })));
  assert.equal((await registrar.listAlarms(register))[0]?.count, 22);
});

test("a correction reaches subscribers, and its mark cannot bring an earlier version back", async (t) => {
  const { anybody, send } = await startRecorder(t);
  await send([{ number: "101" }]);
  await send([{ number: "101", price: "2", isCorrection: true }]);
  assert.match(JSON.stringify(await anybody.news(register, { record: "101" })), /feed-correction/);
  assert.deepEqual(countsOf(await send([{ number: "101", isCorrection: true }, { number: "102" }])), {
    added: 1,
    alarming: 1,
  });
  assert.match(JSON.stringify(await anybody.news(register, { record: "102" })), /feed-entry/);
});

test("unattended, a half-written export waits, a whole one is taken once, and a missing one is a warning", async (t) => {
  let aheadMs = 0;
  const root = temporaryFolder(t);
  const { feeds } = await openFeedCounter(t, { feedsFolder: root, clock: () => Date.now() + aheadMs });
  const folder = join(root, "recorder");
  const setUp = (mapping: FeedMapping) =>
    feeds.propose(localPrincipal, register, {
      target: "register",
      publishes: "proofs",
      folder: "recorder",
      repeatsFiles: true,
      mapping,
    });
  const listCodes = async () => (await runChecks({ feeds: checkFeeds }, feeds)).map(({ code }) => code);
  async function look(): Promise<string | undefined> {
    await feeds.runDue();
    return (await feeds.read(register)).waiting?.code;
  }
  await setUp(browardMapping);
  writeExport(folder, browardExport([{ number: "101" }]));
  assert.equal(await look(), "changing");
  aheadMs = 11 * 60_000;
  rmSync(join(folder, "night-nme.txt"));
  assert.equal(await look(), "no_table");
  writeExport(folder, browardExport([{ number: "101" }]));
  assert.equal(await look(), undefined);
  await look();
  assert.deepEqual(
    (await feeds.listNights(register)).map((night) => countsOf({ night })),
    [{ added: 1 }],
  );
  assert.deepEqual(await listCodes(), ["feed-working"]);

  await setUp({ ...browardMapping, doneFile: "done" });
  writeExport(folder, { ...browardExport([{ number: "101" }, { number: "102" }]), done: "" });
  utimesSync(join(folder, "done"), 1000, 1000);
  assert.equal(await look(), "no_done_file");
  writeExport(folder, { done: "" });
  assert.equal(await look(), undefined);
  aheadMs = 37 * 3_600_000;
  assert.deepEqual(await listCodes(), ["feed-overdue"]);
});
