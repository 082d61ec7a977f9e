// A vendor's upgrade writes every file anew, and one decision settles that.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { skipUnlessRelease } from "../../../../packages/core/test-kit/runs.ts";
import { createLocalPrincipal, localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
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
import { type Rows, register, startRecorder } from "../../test-kit/server/publishing-office.ts";
import { createFeedStore } from "./store/feed-store.ts";

const numbers = Array.from({ length: 23 }, (_, index) => String(index + 1));
const rowsOf = (rowOf: (number: string) => Rows[string]): Rows =>
  Object.fromEntries(numbers.map((number) => [number, rowOf(number)]));
const rewritten = rowsOf((number) => ({ image: `new ${number}` }));

test("one decision takes all rewritten images", async (t) => {
  const { admin, registrar, send, findSteps, listPublicImages, stopRepeatingFiles } = await startRecorder(t);
  await stopRepeatingFiles();
  const endingOf = async (image: string) =>
    (await findSteps(tiffOf(image))).map(({ ended }) => ended?.reason ?? "none");
  const listOpen = () => registrar.listAlarms(register, { state: "open" });
  const withForgery = { ...rewritten, 7: { image: "new 7", name: "FORGER, FAY" } };
  await send(rowsOf(() => ({})));
  await send(withForgery);
  // The next export has only the new image, as on an ordinary night.
  await send({ ...rowsOf(() => ({ image: "" })), 7: { image: "new 7", name: "FORGER, FAY" }, 24: {} });
  const [single = assert.fail(), group = assert.fail()] = await listOpen();

  await t.test("a record whose name has changed too has an alarm of its own", () => {
    assert.equal(single.number, "7");
    assert.partialDeepStrictEqual(group, { kind: "file", count: 22, isUniform: true });
  });

  await t.test("the sample has both images, for whoever may see the records", async () => {
    assert.equal(group.sample?.filter(({ newScan }) => newScan !== undefined).length, 5);
    assert.deepEqual((await admin.listAlarms(register, { state: "open" }))[1]?.sample, []);
    assert.deepEqual(await endingOf(`new ${group.sample?.[0]?.number}`), []);
  });

  await t.test("the earlier files stay valid beside the new ones", async () => {
    const accepted = await registrar.decide(register, group.id, "accepted", "The vendor's upgrade");
    assert.equal(accepted.remainingCount, 0);
    assert.deepEqual(await endingOf("1"), ["none"]);
    assert.deepEqual(await endingOf("new 1"), ["none"]);
    assert.deepEqual(await endingOf("new 7"), []);
    assert.equal((await listPublicImages()).length, 23);
    await assert.rejects(registrar.decide(register, group.id, "rejected", "Too late"), { code: "CONFLICT_EXISTS" });
  });

  await t.test("the next night raises nothing", async () => {
    assert.deepEqual(await send({ ...withForgery, 24: {} }), { unchanged: 23, alarming: 1 });
    assert.deepEqual(
      (await listOpen()).map(({ id }) => id),
      [single.id],
    );
    assert.equal((await admin.get(register)).awaitedRecords, undefined);
  });

  await t.test("a single swap that is accepted later replaces both", async () => {
    await send({ ...withForgery, 1: { image: "rescan" }, 24: {} });
    await registrar.decide(register, (await listOpen())[0]?.id ?? "", "accepted", "A rescan");
    assert.deepEqual(await endingOf("1"), ["replaced"]);
    assert.deepEqual(await endingOf("new 1"), ["replaced"]);
  });
});

test("a group whose export is gone waits for the next, which may have a forgery", async (t) => {
  const { admin, registrar, send, findSteps, decideAll, deleteExports } = await startRecorder(t);
  await send(rowsOf(() => ({})));
  await send(rewritten);
  deleteExports();
  await decideAll("accepted");
  assert.equal((await admin.get(register)).awaitedRecords, 23);
  assert.deepEqual(await send({ ...rewritten, 3: { image: "forged" } }), { corrected: 22, alarming: 1 });
  assert.deepEqual(await findSteps(tiffOf("forged")), []);
  assert.partialDeepStrictEqual(await registrar.listAlarms(register, { state: "open" }), [{ number: "3" }]);
  assert.equal((await admin.get(register)).awaitedRecords, undefined);
});

test("different changes of names get an alarm each at once", async (t) => {
  const { registrar, send, decideAll, find } = await startRecorder(t);
  await send(rowsOf(() => ({ image: "same" })));
  await send(rowsOf(() => ({ image: "same", name: "FORGER, FAY" })));
  await decideAll("accepted");
  assert.equal((await registrar.listAlarms(register, { state: "open" })).length, 23);
  assert.deepEqual(await find("Fay Forger"), []);
});

test("rewritten papers of orders amend none", { skip: skipUnlessRelease() }, async (t) => {
  const { registrar, setUp, deliver, findSteps } = await startFeedOffice(t, { registers: ["court-orders"] });
  await setUp("court-orders", { scope: "full", tables: [{ file: "a.csv", number: "{no}", files: ["{no}.pdf"] }] });
  const exportOf = (version: string) => ({
    "a.csv": ["no", ...numbers].join("\n"),
    ...Object.fromEntries(numbers.map((number) => [`${number}.pdf`, `${version} ${number}`])),
  });
  await deliver("court-orders", exportOf("old"));
  await deliver("court-orders", exportOf("new"));
  const [group = assert.fail()] = await registrar.listAlarms("court-orders", { state: "open" });
  await registrar.decide("court-orders", group.id, "accepted", "The vendor's upgrade");
  for (const paper of ["old 1", "new 1"]) {
    const [step = assert.fail(paper)] = await findSteps(Buffer.from(paper));
    assert.equal(step.ended, undefined);
    assert.equal(step.order?.amendedOn, undefined);
  }
  assert.deepEqual(countsOf(await deliver("court-orders", exportOf("new"))), { unchanged: 23 });
});

test("an adopted birth's original and a further paper need their own decisions", {
  skip: skipUnlessRelease(),
}, async (t) => {
  const { registrar, setUp, deliver } = await startFeedOffice(t, { registers: ["births"] });
  const fields = { name: "{name}", mother: "{mother}", "date-of-birth": "2020-01-05" };
  await setUp("births", { scope: "full", tables: [{ file: "a.csv", number: "{no}", fields, files: ["{no}_*.pdf"] }] });
  const listOpen = () => registrar.listAlarms("births", { state: "open" });
  const exportOf = (version: string, adopted?: string) => ({
    "a.csv": [
      "no,name,mother",
      ...numbers.map((number) => `${number},${number === adopted ? "Ana Diaz,Ines Diaz" : "Vera Quist,Fay Quist"}`),
    ].join("\n"),
    ...Object.fromEntries(numbers.map((number) => [`${number}_a.pdf`, `${version} ${number}`])),
  });
  await deliver("births", exportOf("old"));
  await deliver("births", exportOf("old", "2"));
  await registrar.decide("births", (await listOpen())[0]?.id ?? "", "accepted", "Confirmed", { isAdoption: true });
  await deliver("births", { ...exportOf("new", "2"), "3_b.pdf": "an amendment" });
  await registrar.decide("births", (await listOpen())[0]?.id ?? "", "accepted", "The vendor's upgrade");
  assert.deepEqual((await listOpen()).map(({ number }) => number).sort(), ["2", "3"]);
});

test("an export that is taken again brings back nothing that a later one has settled", {
  skip: skipUnlessRelease(),
}, async (t) => {
  const feedsFolder = temporaryFolder(t);
  const { feeds } = await openFeedCounter(t, { feedsFolder });
  const mapping = { ...browardMapping, scope: "changes" } as const;
  await feeds.propose(localPrincipal, register, { target: "register", publishes: "records", folder: "daily", mapping });
  const listOpen = () => feeds.listAlarms(localPrincipal, register, { state: "open" });
  async function deliver(night: number, documents: readonly BrowardDocument[]): Promise<void> {
    writeExport(join(feedsFolder, "daily", `night-${night}`), browardExport(documents));
    await feeds.takeNow(register);
  }
  await deliver(
    1,
    numbers.map((number) => ({ number })),
  );
  await deliver(2, [
    ...numbers.map((number) => ({ number, image: `new ${number}` })),
    { number: "50", day: "13/45/1996" },
  ]);
  await deliver(3, [{ number: "3", image: "blacked out" }, { number: "50" }]);
  for (const { id } of await listOpen())
    await feeds.decide(localPrincipal, register, id, { state: "accepted", reason: "I asked" });
  const { openRefusals = 0, awaitedRecords = 0 } = await feeds.read(register);
  assert.deepEqual(
    { alarms: await listOpen(), openRefusals, awaitedRecords },
    { alarms: [], openRefusals: 0, awaitedRecords: 0 },
  );
});

test("a group of recordings is carried out although the notary failed in the middle", {
  skip: skipUnlessRelease(),
}, async (t) => {
  const feedsFolder = temporaryFolder(t);
  const { feeds, vault } = await openFeedCounter(t, { feedsFolder });
  const table = { file: "a.csv", number: "{no}", fields: { case: "26-1" }, files: ["{no}.mp4"] };
  const settings = { target: "cases", folder: "cases", mapping: { scope: "full", tables: [table] } } as const;
  const { proposed } = await feeds.propose(localPrincipal, "cases", settings);
  const custodian = { ...createLocalPrincipal("Cora Custodian", ["custodian"]), kind: "token", id: "cora" } as const;
  await feeds.approve(custodian, "cases", proposed?.proposal ?? "");
  for (const version of ["first", "second"]) {
    const videos = Object.fromEntries(numbers.map((number) => [`${number}.mp4`, `${version} ${number}`]));
    writeExport(join(feedsFolder, "cases", version), { "a.csv": ["no", ...numbers].join("\n"), ...videos });
    await feeds.takeNow("cases");
  }
  const listOpen = () => feeds.listAlarms(custodian, "cases", { state: "open" });
  const [group = assert.fail()] = await listOpen();
  t.mock.method(vault, "addCase", () => Promise.reject(new Error("The disk is full.")), { times: 1 });
  const accepted = await feeds.decide(custodian, "cases", group.id, { state: "accepted", reason: "A new codec" });
  assert.equal(accepted.remainingCount, 23);
  assert.equal((await feeds.takeNow("cases")).awaitedRecords, undefined);
  assert.deepEqual(await listOpen(), []);
});

test("accepting a group of version 0.5.0 asks for an alarm for each", { skip: skipUnlessRelease() }, async (t) => {
  const feedsFolder = temporaryFolder(t);
  const { feeds, access, notary } = await openFeedCounter(t, { feedsFolder });
  await feeds.propose(localPrincipal, register, {
    target: "register",
    publishes: "records",
    folder: "daily",
    mapping: browardMapping,
  });
  async function deliver(night: string): Promise<void> {
    const documents = numbers.map((number) => ({ number, price: `${night}${number}.00` }));
    writeExport(join(feedsFolder, "daily", night), browardExport(documents));
    await feeds.takeNow(register);
  }
  await deliver("1");
  const readLogSize = () => notary.status.head.size;
  const store = createFeedStore({ access, deriveSecret: () => assert.fail(), readLogSize });
  const facts = { id: "a".repeat(32), kind: "changed", count: 23, night: "", raisedAt: "", difference: "" } as const;
  await store.putAlarm(register, { ...facts, isLoss: false, state: "open", raisedSize: readLogSize() });
  await feeds.decide(localPrincipal, register, facts.id, { state: "accepted", reason: "Show me each" });
  await deliver("2");
  assert.equal((await feeds.listAlarms(localPrincipal, register, { state: "open" })).length, 23);
});
