// An insider who can write registers.db, with the notary running or stopped, can cause neither a false answer nor a
// forbidden action.
import assert from "node:assert/strict";
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { decodeBase64Url, encodeBase64Url, encodeHex, sha256 } from "@attestry/core";
import { createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import { type Change, changeHash, encodeStep, orderHash, parseStep } from "@attestry/core/register";
import { pino } from "pino";
import { unpackReleased } from "../../../../files/test-kit/released.ts";
import { loadNotaryIssuer } from "../../../../notary/src/access/notary-issuer.ts";
import { describeStoredItem } from "../../../../notary/src/log/map/stored-item.ts";
import { createNotary } from "../../../../notary/src/notary/create-notary.ts";
import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { auditData } from "../../../../server/src/app/audit/audit-data.ts";
import { repair as repairAll } from "../../../../server/src/app/repair/repair.ts";
import { startTestServer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { countyAt } from "../../../test-kit/county.ts";
import { answer, createPerson, hashOf, type Person, startRegister } from "../../../test-kit/register.ts";
import { repairRegisters } from "../../audit/repair/repair-registers.ts";

const mismatch = { code: "UNAVAILABLE_MISMATCH" };

function edit(data: string, sql: string, ...values: Uint8Array[]): void {
  using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  if (values.length === 0) database.exec(sql);
  else database.prepare(sql).run(...values);
}

/** A copy of the registers as they are now, in a folder of its own. */
function copyOf(t: TestContext, data: string): string {
  const folder = temporaryFolder(t);
  edit(data, `VACUUM INTO '${join(folder, "registers.db")}'`);
  return folder;
}

async function repair(data: string, older?: string) {
  const notary = await createNotary({ data });
  try {
    const now = () => Math.floor(Date.now() / 1000);
    const issuer = await loadNotaryIssuer({ notary, path: dataFolder(data).custodyKey, now });
    const evidence: string[] = [];
    const saveEvidence = (table: string, row: object) => void evidence.push(`${table} ${JSON.stringify(row)}`);
    const parts = { storage: filesIn(data), issuer, saveEvidence, logger: pino({ level: "silent" }) };
    return { ...(await repairRegisters({ ...parts, backup: older === undefined ? older : filesIn(older) })), evidence };
  } finally {
    await notary.close();
  }
}

const auditOf = async (data: string) => (await Array.fromAsync(auditData({ data }))).map(({ message }) => message);

const sale = (record: string, from: Person, to: Person) => {
  const change: Change[] = [{ verb: "move", from: { party: from.party }, to: { party: to.party }, share: [1, 1] }];
  return { record, name: "transfer", change };
};

test("only the edited record is refused; the audit names it, and the repair derives it again", async (t) => {
  const { server, anybody, registrar, apply, ownTitle, officer, judge } = await startRegister(t);
  const { data } = server;
  const [owner, bank, buyer] = [createPerson(), createPerson(), createPerson()];
  for (const number of ["mortgaged", "frozen", "other"]) await ownTitle(number, owner);
  const mortgage: Change[] = [{ verb: "add", kind: "mortgage", party: bank.party, amount: 100 }];
  assert.equal(
    (await apply({ record: "mortgaged", name: "charge", change: mortgage }, owner, bank, officer)).state,
    "registered",
  );
  const change: Change[] = [{ verb: "add", kind: "freeze" }];
  const order = { number: "17", register: "land", records: ["frozen"], changes: [changeHash(change)], lifts: [] };
  const about = { register: "land", rules: "0".repeat(64), record: "frozen", version: 0, name: "freeze", change };
  const step = encodeStep({
    ...about,
    instruments: ["2".repeat(64)],
    applicant: judge.party,
    at: { number: 0, time: 0 },
  });
  await anybody.order("land", { order, approvals: [await judge.sign(orderHash(order))], steps: [{ step }] });
  const before = await registrar.record("land", "mortgaged");

  edit(data, "UPDATE records SET state = json_set(state, '$.entries', json('[]'))");
  await assert.rejects(anybody.record("land", "mortgaged"), mismatch);
  await assert.rejects(registrar.extract("land", "mortgaged"), mismatch);
  await assert.rejects(apply({ ...sale("frozen", owner, buyer), version: 3 }, owner, buyer, officer), mismatch);
  const records = createRegisterDataClient({ url: server.url, token: server.token });
  await assert.rejects(records.exportRecords("land"), mismatch);
  const page = await records.exportRecords("land", undefined, { skipDamaged: true });
  assert.deepEqual([page.records.map(({ number }) => number), page.damaged], [["other"], ["frozen", "mortgaged"]]);
  assert.equal((await apply(sale("other", owner, buyer), owner, buyer, officer)).state, "registered");
  const told = server.notary.state.mismatches.list().map(describeStoredItem);
  assert.deepEqual(told, ['record mortgaged of the register "land"', 'record frozen of the register "land"']);
  await server.close();

  assert.equal((await auditOf(data)).length, 2);
  const { needsBackup, evidence } = await repair(data);
  assert.deepEqual([needsBackup, evidence.length, await auditOf(data)], [[], 2, []]);
  const again = await startTestServer(t, { data });
  const { entries } = await createRegisterClient({ url: again.url, token: again.token }).record("land", "mortgaged");
  assert.deepEqual(entries, before.entries);
});

test("the audit reports deleted imported values, including a replaced value and a key holder's name", async (t) => {
  const { server, registrar, officer } = await startRegister(t);
  const { data } = server;
  const [owner, buyer] = [createPerson(), createPerson()];
  const holders = [{ name: "A. Moreau", key: owner.party, share: [1, 1] as const }];
  await registrar.importRecords("land", {
    records: [{ number: "1", holders, parcels: [{ number: "P1" }], fields: { price: "10" } }],
  });
  const price = (await registrar.record("land", "1")).fields.find(({ name }) => name === "price")?.digest;
  const transfer = {
    about: ["land", "1", "transfer"],
    change: sale("1", owner, buyer).change,
    set: { price: "20" },
  } as const;
  assert.equal((await countyAt(server).apply(transfer, owner, buyer, officer)).state, "registered");
  await server.close();
  const older = copyOf(t, data);
  for (const digest of [price, owner.party]) {
    edit(data, `DELETE FROM secrets WHERE digest = x'${digest}'`);
    assert.match(String(await auditOf(data)), /^A name or value of record 1 /);
    assert.deepEqual((await repair(data, older)).needsBackup, []);
  }
});

test("an edited or deleted application or objection is detected, and a backup restores it", async (t) => {
  const { server, anybody, apply, approve, ownTitle, officer } = await startRegister(t);
  const { data } = server;
  const [owner, buyer, thief] = [createPerson(), createPerson(), createPerson()];
  for (const number of ["1", "2", "3"]) await ownTitle(number, owner);
  const swapped = await apply(sale("1", owner, buyer), owner, officer);
  const first = await apply(sale("2", owner, buyer), owner);
  const second = await apply(sale("2", owner, thief), owner, thief);
  const objected = await apply(sale("3", owner, thief), owner, thief);
  await anybody.object(
    "land",
    objected.application,
    await answer(owner, "objection", hashOf(objected), "I was misled"),
  );
  const backup = copyOf(t, data);

  const forged = encodeStep({ ...parseStep(decodeBase64Url(swapped.step)), change: sale("1", owner, thief).change });
  edit(data, `UPDATE applications SET step = ? WHERE number = ${swapped.application}`, forged);
  await assert.rejects(approve({ ...swapped, step: encodeBase64Url(forged) }, thief), mismatch);
  edit(data, `DELETE FROM applications WHERE number = ${first.application}`);
  await assert.rejects(approve(second, officer), mismatch);
  await assert.rejects(anybody.application("land", first.application), mismatch);
  edit(data, "DELETE FROM objections");
  await assert.rejects(approve(objected, officer), mismatch);
  await server.close();

  assert.equal((await auditOf(data)).filter((message) => message.includes("differs from the log")).length, 4);
  assert.equal((await repair(data)).needsBackup.length, 4);
  assert.deepEqual([(await repair(data, backup)).needsBackup, await auditOf(data)], [[], []]);
});

test("lost applications can be written off, but not a court's, and a lost objection ends its application", async (t) => {
  const publicUrl = "https://titles.example.gov";
  const { server, anybody, apply, ownTitle, officer, judge } = await startRegister(t, { publicUrl });
  const { data } = server;
  const [owner, buyer, thief] = [createPerson(), createPerson(), createPerson()];
  for (const number of ["1", "2", "3"]) await ownTitle(number, owner);
  const lost = await apply(sale("1", owner, thief), owner);
  const behind = await apply(sale("1", owner, buyer), owner, buyer, officer);
  const objected = await apply(sale("2", owner, thief), owner, thief);
  await anybody.object("land", objected.application, await answer(owner, "objection", hashOf(objected), "misled"));
  // The court's sale waits for the buyer's signature.
  const { change } = sale("3", owner, buyer);
  const order = { number: "17", register: "land", records: ["3"], changes: [changeHash(change)], lifts: [] };
  const about = { register: "land", rules: "0".repeat(64), record: "3", version: 0, name: "transfer", change };
  const by = { instruments: ["2".repeat(64)], applicant: judge.party, at: { number: 0, time: 0 } };
  const steps = [{ step: encodeStep({ ...about, ...by }) }];
  await anybody.order("land", { order, approvals: [await judge.sign(orderHash(order))], steps });
  await server.close();
  edit(data, `DELETE FROM applications WHERE number = ${lost.application} OR (record = '3' AND state = 'waiting')`);
  edit(data, "DELETE FROM objections");

  const names = [lost, objected].map(({ application }) => `land/${application}`);
  const partly = await repairAll({ data, writeOff: { names: names.slice(1), reason: "in no backup" } });
  assert.deepEqual([partly.writtenOff, partly.canWriteOff], [[], names]);
  const ordered = `land/${objected.application + 1}`;
  const whole = await repairAll({ data, writeOff: { names: [...names, ordered], reason: "in no backup" } });
  assert.deepEqual([whole.writtenOff, whole.canWriteOff], [names, []]);
  const left = ["the applications on record 3", `application ${objected.application + 1}`];
  assert.deepEqual(
    whole.needsBackup,
    left.map((what) => `${what} of the register "land"`),
  );
  assert.equal(whole.findings.length, 2, String(whole.findings.map(({ message }) => message)));

  const again = await startTestServer(t, { data, publicUrl });
  const client = createRegisterClient({ url: again.url, token: again.token });
  assert.equal((await client.application("land", behind.application)).state, "registered");
  await assert.rejects(client.approve("land", objected.application, await officer.sign(hashOf(objected))), /no applic/);
  assert.equal((await client.record("land", "2")).holders[0]?.party, owner.party);
  await assert.rejects(client.record("land", "3"), mismatch);
  const actions = await again.fetch("/v1/actions", { headers: { authorization: `Bearer ${again.token}` } });
  assert.equal((await actions.text()).match(/casework-written-off/g)?.length, 2);
});

test("an edited unsigned application is refused, and deleting applications does not free their numbers", async (t) => {
  const { server, anybody, apply, approve, ownTitle } = await startRegister(t);
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  const signed = await apply(sale("1", owner, buyer), owner);
  const unsigned = await apply(sale("1", owner, createPerson()));
  edit(server.data, `UPDATE applications SET time = time - 60 WHERE number = ${unsigned.application}`);
  await assert.rejects(approve(unsigned, owner), mismatch);
  edit(server.data, `DELETE FROM applications WHERE number >= ${signed.application}`);
  await ownTitle("2", owner);
  assert.ok(((await anybody.record("land", "2")).steps[0]?.application ?? 0) > signed.application);
});

test("with an older registers.db the seller cannot sell again, and the other records continue", async (t) => {
  const { server, apply, ownTitle, officer } = await startRegister(t);
  const { data } = server;
  const [owner, buyer] = [createPerson(), createPerson()];
  for (const number of ["1", "2"]) await ownTitle(number, owner);
  const older = copyOf(t, data);
  await apply(sale("1", owner, buyer), owner, buyer, officer);
  const newer = copyOf(t, data);
  await server.close();
  for (const name of ["registers.db-wal", "registers.db-shm", "map.db"]) rmSync(join(data, name), { force: true });
  cpSync(older, data, { recursive: true });

  const again = await startTestServer(t, { data });
  const client = createRegisterClient({ url: again.url });
  const status = await (await fetch(`${again.url}/v1/status`)).json();
  assert.match(JSON.stringify(status), /"repairNeeded":true/, "before anybody has asked for the record");
  await assert.rejects(client.record("land", "1"), mismatch);
  const about = {
    register: "land",
    rules: (await client.rules("land")).hash,
    version: 2,
    instruments: ["1".repeat(64)],
  };
  const lodge = (record: string) =>
    client.apply(
      "land",
      encodeStep({
        ...about,
        ...sale(record, owner, createPerson()),
        applicant: owner.party,
        at: { number: 0, time: 0 },
      }),
      [],
    );
  await assert.rejects(lodge("1"), mismatch);
  assert.equal((await lodge("2")).application, 6, "the lost sale was number 5");
  await again.close();
  assert.notDeepEqual((await repair(data)).needsBackup, []);
  assert.deepEqual([(await repair(data, newer)).needsBackup, await auditOf(data)], [[], []]);
});

test("names, parcels and extracts: deletions are detected, and erased data does not return", async (t) => {
  const { server, registrar, apply, ownTitle, officer, senior, conveyancer } = await startRegister(t);
  const { data } = server;
  const title = (number: string, name: string, parcel = `P${number}`) => ({
    number,
    holders: [{ name, share: [1, 1] as const }],
    parcels: [{ number: parcel }],
    fields: { place: `${number} Elm Road` },
  });
  await registrar.importRecords("land", {
    records: [title("1", "Ana Roe"), title("2", "Ben Diaz"), title("3", "Eva Lund")],
  });
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("4", owner);
  const { pdf } = await registrar.extract("land", "4");
  const backup = copyOf(t, data);
  const [ana = "", ben = "", eva = ""] = await Promise.all(
    ["1", "2", "3"].map(async (number) => (await registrar.record("land", number)).holders[0]?.party),
  );

  await createRegisterDataClient({ url: server.url, token: server.token }).erase("land", "2", {
    order: "3".repeat(64),
    reason: "by order",
    holders: ["Ben Diaz"],
  });
  edit(
    data,
    `ATTACH '${join(backup, "registers.db")}' AS old; INSERT OR IGNORE INTO secrets SELECT * FROM old.secrets`,
  );
  assert.equal((await registrar.record("land", "2")).holders[0]?.name, undefined);
  edit(
    data,
    `UPDATE secrets SET look_up = (SELECT look_up FROM secrets WHERE digest = x'${ben}') WHERE digest = x'${eva}'`,
  );
  assert.deepEqual(await registrar.find("land", { holder: "Ben Diaz" }), []);
  edit(data, `UPDATE secrets SET sealed = zeroblob(60) WHERE digest = x'${ana}'`);
  const guessed = await createRegisterClient({ url: server.url }).search("land", "Ana Roe");
  assert.deepEqual(guessed, [], "an error would tell a stranger that somebody has this name");
  await assert.rejects(registrar.find("land", { holder: "Ana Roe" }), mismatch);
  const onTheRoad = (await registrar.search("land", "Elm")).map(({ number }) => number);
  assert.deepEqual(onTheRoad, ["2", "3"], "a damaged name hides no other record");
  edit(data, `DELETE FROM secrets WHERE digest = x'${ana}'`);
  await assert.rejects(registrar.extract("land", "1"), mismatch);
  const identify = { ...sale("1", { ...owner, party: ana }, buyer), name: "identify", version: 1 };
  await assert.rejects(
    apply(identify, buyer, conveyancer, officer, senior),
    mismatch,
    "the title would lose the name for good",
  );
  const exporter = createRegisterDataClient({ url: server.url, token: server.token });
  const { records, damaged } = await exporter.exportRecords("land", undefined, { skipDamaged: true });
  assert.deepEqual([records.length, damaged], [3, ["1"]]);
  edit(data, "DELETE FROM found_by WHERE key = 'parcel:P3'; DELETE FROM places");
  await assert.rejects(registrar.importRecords("land", { records: [title("5", "A thief", "P3")] }), mismatch);
  edit(data, "DELETE FROM extracts");
  await assert.rejects(
    apply(sale("4", owner, buyer), owner, buyer, officer),
    mismatch,
    "its extract would stay current",
  );
  await server.close();

  assert.notDeepEqual(await auditOf(data), []);
  assert.deepEqual((await repair(data)).needsBackup, ['a name or value of record 1 of the register "land"']);
  assert.deepEqual([(await repair(data, backup)).needsBackup, await auditOf(data)], [[], []]);
  const again = await startTestServer(t, { data });
  const client = createRegisterClient({ url: again.url, token: again.token });
  const names = await Promise.all(
    ["1", "2"].map(async (number) => (await client.record("land", number)).holders[0]?.name),
  );
  assert.deepEqual([names, await client.find("land", { holder: "Eva Lund" })], [["Ana Roe", undefined], ["3"]]);
  assert.equal((await client.extractStatus(encodeHex(sha256(pdf)))).standing, "current");
});

test("an earlier name of a party with a key cannot be put back", async (t) => {
  const { server, registrar, apply, officer, senior, conveyancer } = await startRegister(t);
  const { data } = server;
  const owner = createPerson();
  const identify = async (number: string, name: string) => {
    await registrar.importRecords("land", { records: [{ number, holders: [{ name, share: [1, 1] }] }] });
    const party = (await registrar.record("land", number)).holders[0]?.party ?? "";
    await apply(
      { ...sale(number, { ...owner, party }, owner), name: "identify", version: 1 },
      owner,
      conveyancer,
      officer,
      senior,
    );
  };
  const nameOn = async (number: string) => (await registrar.record("land", number)).holders[0]?.name;
  await identify("1", "Ana Roe");
  await identify("2", "A. Roe");
  assert.deepEqual([await nameOn("1"), await nameOn("2")], ["Ana Roe", "Ana Roe"]);
  const earlier = copyOf(t, data);
  const erasure = { order: "3".repeat(64), reason: "by order", holders: ["Ana Roe"] };
  await createRegisterDataClient({ url: server.url, token: server.token }).erase("land", "1", erasure);
  await identify("3", "Ana Lund");
  assert.equal(await nameOn("3"), "Ana Lund");
  const later = copyOf(t, data);

  const row = `SELECT * FROM old.secrets WHERE digest = x'${owner.party}'`;
  edit(data, `ATTACH '${join(earlier, "registers.db")}' AS old; INSERT OR REPLACE INTO secrets ${row}`);
  await assert.rejects(nameOn("3"), mismatch);
  await server.close();
  assert.notDeepEqual(await auditOf(data), []);
  assert.notDeepEqual((await repair(data, earlier)).needsBackup, []);
  assert.deepEqual([(await repair(data, later)).needsBackup, await auditOf(data)], [[], []]);
});

test("an upgrade does not legitimize an edit that was made before it", async (t) => {
  const data = unpackReleased(2, temporaryFolder(t));
  edit(data, "UPDATE records SET state = json_set(state, '$.entries', json('[]')) WHERE record = '4712'");
  {
    using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
    const stored = database.prepare("SELECT step FROM applications WHERE register = 'land' AND number = 7").get();
    const step = parseStep(stored?.["step"] as Uint8Array);
    const forged = encodeStep({ ...step, change: step.change.map((one) => ({ ...one, party: createPerson().party })) });
    database.prepare("UPDATE applications SET step = ? WHERE register = 'land' AND number = 7").run(forged);
  }
  const server = await startTestServer(t, { data, publicUrl: "http://localhost:18737" });
  const client = createRegisterClient({ url: server.url, token: server.token });
  await assert.rejects(client.record("land", "4712"), mismatch);
  assert.equal((await client.record("land", "4711")).holders[0]?.name, "B. Diaz");
  const { state, message } = await client.application("land", 7);
  assert.deepEqual([state, /changed in the database/.test(message)], ["refused", true]);
  await server.close();
  assert.deepEqual([(await repair(data)).needsBackup, await auditOf(data)], [[], []]);
});
