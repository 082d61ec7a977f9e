// A title's followers learn of an application while it can still be stopped: through a feed, and through a webhook.

import assert from "node:assert/strict";
import { createHmac, randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { createRegisterClient, type NewInstrument, type RegisterNews } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import type { Mismatch } from "../../../notary/src/log/map/mismatches.ts";
import { describeStoredItem } from "../../../notary/src/log/map/stored-item.ts";
import type { CopyCondition } from "../../../notary/src/notary/task-gate.ts";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { createTestGate } from "../../../notary/test-kit/task-gate.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { isPublicAddress } from "../../../platform/src/http/public-address.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { repair } from "../../../server/src/app/repair/repair.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { eventually } from "../../../server/test-kit/bare-features.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { edit } from "../../../server/test-kit/tampering.ts";
import { officeAt, startInstruments, textOf } from "../../test-kit/counter.ts";
import { countyAt, createPeople, populate } from "../../test-kit/county.ts";
import { clientOf, createPerson, hashOf, startRegister } from "../../test-kit/register.ts";
import { blindingSubject } from "../store/state/blinding.ts";
import { stateContentType } from "../store/state/register-facts.ts";
import { defaultStrangerLimits } from "../store/state/stranger-quota.ts";
import { alertNeeds } from "./alert-webhooks.ts";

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
  const [owner, thief] = [createPerson(), createPerson()];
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
  assert.equal(message, `${id}.${application}.lodged`, "a restore repeats events' ids, but no application's number");

  const feed = await (await server.fetch("/v1/registers/land/records/1/feed.atom")).text();
  assert.match(feed, /<title>Land register: 1<\/title>/);
  assert.match(feed, /<title>Someone has applied for a change\. Transfer \(change of owner\): record 1</);
  assert.doesNotMatch(feed, /Moreau/);
  assert.ok(!feed.includes(`applications/${application - 1}"`), "the other title has a feed of its own");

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

test("following a house covers the recorder's documents, by mail, feed and webhook", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  const server = await startVaultServer(t, { data, alertNetworks: ["127.0.0.1"] });
  const [county, people] = [countyAt(server), createPeople()];
  const { admin, anybody } = county;
  await populate(county, people);
  const houses = { H1: ["P-1003", "303 River St"], H2: ["P-77", "5 Mill Lane"] };
  const holders = [{ name: "Maria Ortega", share: [1, 1] as const }];
  const records = Object.entries(houses).map(([number, [parcel = "", place = ""]]) => ({
    number,
    holders,
    parcels: [{ number: parcel }],
    fields: { place },
  }));
  await admin.importRecords("land", { records });

  const hook = await listen(t, { status: 200 });
  await anybody.follow("land", hook.url, "H1");
  await anybody.followByMail("land", "maria@example.org", "es", "H1");
  await anybody.confirmMail(
    /#confirm=(\S+)/.exec((await smtp.mailTo("maria@example.org", /#confirm=/)).body)?.[1] ?? "",
  );
  const office = officeAt(server.url, await startInstruments(server));

  let count = 0;
  async function record(kind: string, parcel?: string, more: Partial<NewInstrument> = {}): Promise<string> {
    const lines = [{ role: "grantor", name: "WREN, OTTO" }, ...(parcel ? [{ role: "parcel", name: parcel }] : [])];
    return (
      await office.record(testPdf(`Paper ${++count}`), kind, "", "", {
        lines,
        publicNames: ["1003", "P-1003"],
        ...more,
      })
    ).number;
  }
  const readFeed = async (query = "") => (await server.fetch(`/v1/registers/land/records/H1/feed.atom${query}`)).text();
  let mailCount = smtp.received.length;
  /** Alerts arrive in order, so this also shows that nothing was sent since the last call. */
  async function assertNextAlert(en: string, es: string, path: string): Promise<[RegisterNews, string]> {
    const { body } = await hook.next();
    const news = JSON.parse(body) as RegisterNews;
    assert.deepEqual([news.record, news.place, news.label], ["H1", "303 River St", { en, es }]);
    assert.ok(news.link.endsWith(path), news.link);

    const { body: mail } = await smtp.mail(++mailCount);
    assert.ok(mail.includes(`${es}: 303 River St`) && mail.includes(`${path}?lang=es`), mail);

    const feed = await readFeed();
    assert.ok(feed.includes(`${en}: 303 River St`) && feed.includes(`${path}"`), feed);
    assert.ok((await readFeed("?lang=es")).includes(`${es}: 303 River St`));
    assert.doesNotMatch(body + mail + feed, /WREN|Ortega|Fox/);
    return [news, mail];
  }

  await t.test("an address without a whole domain is refused", async () => {
    for (const address of ["maria@example", "maria@example.", "maria@example..org", "maria@example.o"])
      await assert.rejects(anybody.followByMail("land", address, "en", "H1"), { code: "MALFORMED_REQUEST" }, address);
  });

  await t.test("a lien whose parcel is written in another way, and its release, which names no parcel", async () => {
    const lien = await record("lien", "1003");
    const [{ type, document }] = await assertNextAlert("Lien", "Gravamen", `/instruments/records/${lien}`);
    assert.deepEqual([type, document], ["recorded", { register: "instruments", number: lien }]);
    const release = await record("release", undefined, { refers: [lien] });
    await assertNextAlert("Release", "Cancelación", `/instruments/records/${release}`);
  });

  await t.test("of an imported index, only a recent public document is news", async () => {
    const today = new Date().toISOString().slice(0, 10);
    const rows = [
      ["OLD", "deed", "1996-01-02"],
      ["DD214", "military-discharge", today],
      ["NEW", "deed", today],
    ] as const;
    const entries = [
      { kind: "grantor", name: "WREN, OTTO" },
      { kind: "parcel", name: "P-1003" },
    ];
    const records = rows.map(([number, kind, recorded]) => ({
      number,
      holders: [],
      entries,
      fields: { kind, recorded },
    }));
    assert.equal((await admin.importRecords("instruments", { records })).imported, 3);
    await assertNextAlert("Deed", "Escritura", "/instruments/records/NEW");
    assert.equal((await anybody.record("instruments", "NEW")).entries[0]?.name, "WREN, OTTO");

    // A deed on land that nobody follows must look the same to a stranger.
    const { fields } = records.find(({ number }) => number === "NEW") ?? assert.fail();
    const unfollowed = { number: "OTHER", holders: [], entries: [{ kind: "parcel", name: "P-9999" }], fields };
    await admin.importRecords("instruments", { records: [unfollowed] });
    for (const number of ["NEW", "OTHER"]) {
      const [step] = (await admin.record("instruments", number)).steps;
      assert.equal((await anybody.application("instruments", step?.application ?? 0)).record, number);
    }
  });

  await t.test(
    "a withheld kind, a shielded parcel and other land are silent, and a corrected parcel is not",
    async () => {
      const lien = await record("lien", "P-1003");
      await assertNextAlert("Lien", "Gravamen", `/instruments/records/${lien}`);
      const shieldedLines = [{ role: "parcel", name: "P-1003", isProtected: true }];
      const misread = await record("lien", "P-77");
      const hidden = [
        await record("military-discharge", "P-1003"),
        await record("lien", undefined, { lines: shieldedLines }),
        await record("release", undefined, { lines: shieldedLines, refers: [lien] }),
        lien,
      ];
      await office.clerk.shield(lien, { version: 1, names: ["P-1003"] });

      const lines = [{ role: "parcel", name: "P-1003" }];
      await office.clerk.correct(misread, { version: 1, note: "Misread", lines, publicNames: ["P-1003"] });
      await assertNextAlert(
        "Lien (Correction of the index)",
        "Gravamen (Corrección del índice)",
        `/instruments/records/${misread}`,
      );
      const listed = (await readFeed()) + JSON.stringify(await anybody.news("land", { record: "H1" }));
      for (const number of hidden) assert.ok(!listed.includes(number), number);
    },
  );

  await t.test("a release that is struck or canceled is news, unless its parcel is shielded", async () => {
    const [lien, order] = [await record("lien", "P-1003"), await record("court-order")];
    await assertNextAlert("Lien", "Gravamen", `/instruments/records/${lien}`);
    const [struck, canceled] = [
      await record("release", undefined, { refers: [lien] }),
      await record("release", undefined, { refers: [lien] }),
    ];
    for (const number of [struck, canceled])
      await assertNextAlert("Release", "Cancelación", `/instruments/records/${number}`);
    const lines = [{ role: "parcel", name: "P-1003", isProtected: true }];
    const shielded = await record("release", undefined, { lines, refers: [lien] });

    for (const number of [shielded, struck])
      await office.clerk.correct(number, { version: 1, note: "Forged", voidedBy: order });
    await assertNextAlert(
      "Release (Correction of the index)",
      "Cancelación (Corrección del índice)",
      `/instruments/records/${struck}`,
    );

    const { officer, senior } = people;
    await admin.proposeOfficials("instruments", { recorder: [officer.party, senior.party] });
    const application = (await anybody.record("instruments", canceled)).steps[0]?.application ?? 0;
    const filed = await office.staff.correctMistake("instruments", canceled, {
      application,
      reason: "Twice.",
      cancel: true,
    });
    for (const { sign } of [officer, senior])
      await anybody.approve("instruments", filed.application, await sign(hashOf(filed)));
    await assertNextAlert(
      "Release (Recorded in error)",
      "Cancelación (Inscrito por error)",
      `/instruments/records/${canceled}`,
    );
    assert.ok(!(await readFeed()).includes(shielded));
  });

  await t.test("a change that takes the title says so, with the last day to object", async () => {
    const title = await admin.record("land", "H1");
    const change: Change[] = [
      {
        verb: "move",
        from: { party: title.holders[0]?.party ?? "" },
        to: { party: people.buyer.party },
        share: [1, 1],
      },
    ];
    const request = { about: ["land", "H1", "inherit"], change, instrument: "ab".repeat(32) } as const;
    const {
      application,
      until = "",
      reason,
      message,
    } = await county.apply(request, people.buyer, people.officer, people.senior);
    assert.equal(reason, "NOTICE", message);

    const [news, mail] = await assertNextAlert(
      "Inheritance (change of owner)",
      "Herencia (cambio de titular)",
      `/land/applications/${application}`,
    );
    assert.equal(news.objectUntil, until);
    const day = new Date(until).getUTCDate();
    assert.match(mail, new RegExp(`último día para oponerse es el ${day} de `));
    assert.match(await readFeed(), new RegExp(`last day to object is \\w+ ${day}, `));

    const extract = textOf((await admin.extract("land", "H1")).pdf).replaceAll(/\s+/g, " ");
    assert.match(extract, /A holder may lose a right/i);
    assert.match(extract, new RegExp(`a holder who has not signed\\. Anybody may object until \\w+ ${day}, `));
  });

  await t.test("an owner who follows by passkey hears of a document on their own land", async () => {
    await clientOf(server, people.owner).followByMail("land", "owner@example.org");
    const { body } = await smtp.mailTo("owner@example.org", /#confirm=/);
    await anybody.confirmMail(/#confirm=(\S+)/.exec(body)?.[1] ?? "");
    await record("lien", "P1", { publicNames: ["P1"] });
    assert.match((await smtp.mailTo("owner@example.org", /#stop=/)).body, /Lien: Mill Lane 3/);
  });

  await t.test("the audit accepts these alerts, and misses one that was deleted", async () => {
    await server.close();
    assert.deepEqual(await findingsOf({ data }), []);
    edit(
      join(data, "registers.db"),
      "DELETE FROM deliveries WHERE news IN (SELECT id FROM news WHERE register = 'instruments')",
    );
    assert.match(String(await findingsOf({ data })), /neither queued nor sent/);
  });
});

test("an alert waits while the copy is isolated, or its registers are closed", async (t) => {
  const { url, next, heard } = await listen(t, { status: 200 });
  const { server, anybody, apply, ownTitle } = await startRegister(t, { alertNetworks: ["127.0.0.1"] });
  const [owner, thief] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  await anybody.follow("land", url, "1");
  const conditions: CopyCondition[] = ["isolated"];
  const asked = t.mock.method(server.notary.gate, "confirmMayRun", createTestGate(conditions).confirmMayRun);
  const countLooks = (): number => asked.mock.calls.filter(({ arguments: [needs] }) => needs === alertNeeds).length;

  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: thief.party }, share: [1, 1] }];
  await apply({ record: "1", name: "transfer", change }, thief);
  for (const condition of ["isolated", "acts-to-repeat"] as const) {
    conditions[0] = condition;
    const enough = countLooks() + 2;
    await eventually("the sender has looked twice", () => countLooks() >= enough || heard.length > 0);
    assert.deepEqual(heard, [], condition);
  }

  conditions.pop();
  assert.match((await next()).body, /"lodged"/);
});

test("a follower is notified even if an earlier follower unsubscribes at that moment", {
  timeout: 60_000,
}, async (t) => {
  const { promise: after, resolve: answer } = Promise.withResolvers<void>();
  const [slow, other] = [await listen(t, { status: 200, after }), await listen(t, { status: 200 })];
  const { server, anybody, apply, ownTitle } = await startRegister(t, { alertNetworks: ["127.0.0.1"] });
  const [owner, buyer] = [createPerson(), createPerson()];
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

/** The owner's title "1" has followers at these addresses, and a thief has applied for its transfer. */
async function startFraud(t: TestContext, urls: readonly string[]) {
  const clock = { now: Date.now() };
  const options = { alertNetworks: ["127.0.0.1"], clock: () => clock.now };
  const stage = await startRegister(t, options);
  const [owner, thief] = [createPerson(), createPerson()];
  await stage.ownTitle("1", owner);
  const follows = [];
  for (const url of urls) follows.push(await stage.anybody.follow("land", url, "1"));
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: thief.party }, share: [1, 1] }];
  const { data } = stage.server;
  return {
    stage,
    clock,
    follows,
    data,
    database: join(data, "registers.db"),
    apply: () => stage.apply({ record: "1", name: "transfer", change }, thief),
    restart: () => startTestServer(t, { data, ...options }),
  };
}

test("a subscription that was inserted or redirected gets nothing, also after a restart", async (t) => {
  const [answers, insider] = [{ status: 503 }, await listen(t, { status: 200 })];
  const own = await listen(t, answers);
  const { stage, follows, data, database, apply, restart } = await startFraud(t, [`${own.url}/redirected`, own.url]);
  await apply();
  await stage.server.close();
  edit(
    database,
    `UPDATE follows SET url = '${insider.url}/1' WHERE id = '${follows[0]?.id}';
    INSERT INTO follows VALUES ('planted', '${insider.url}/2', 1);
    INSERT INTO followed (register, record, follow) VALUES ('land', '', 'planted');
    DELETE FROM deliveries;
    INSERT INTO deliveries SELECT rowid, id, (SELECT max(id) FROM news), 0, 0, 0, '' FROM follows`,
  );
  own.heard.length = 0;
  const again = await restart();
  await own.next();
  await createRegisterClient({ url: again.url }).follow("land", `${insider.url}/2`); // the inserted row does not count as an existing subscription
  await again.close(); // waits for all deliveries, which began together
  assert.deepEqual(insider.heard, []);
  const found = (await Array.fromAsync(auditData({ data }))).map(({ at }) => at["table"] ?? at["subscription"]);
  assert.deepEqual(found.filter(Boolean), [follows[0]?.id, "follows", "followed"]);
});

test("a deleted subscription raises an alarm at the next application, and can be written off", async (t) => {
  const own = await listen(t, { status: 200 });
  const { stage, follows, data, database, apply } = await startFraud(t, [`${own.url}/lost`, own.url]);
  const id = follows[0]?.id;
  edit(database, `DELETE FROM follows WHERE id = '${id}'; DELETE FROM followed WHERE follow = '${id}'`);
  const alarm = new Promise<Mismatch>((resolve) => stage.server.notary.state.mismatches.watch(resolve));
  await apply();
  assert.equal(describeStoredItem(await alarm), 'the subscriptions to record 1 of the register "land"');
  await own.next();
  await stage.server.close();
  const { ok, canWriteOff } = await repair({ data });
  assert.deepEqual([ok, canWriteOff], [false, ["land/subscriptions"]]);
  assert.ok((await repair({ data, writeOff: { names: canWriteOff, reason: "in no backup" } })).ok);
});

test("an alert that was deleted from the queue or marked as sent is named by the audit, and sent anyway", async (t) => {
  const answers = { status: 503 };
  const own = await listen(t, answers);
  const { stage, clock, follows, data, database, apply, restart } = await startFraud(t, [`${own.url}/1`, own.url]);
  const { application } = await apply();
  await stage.server.close();
  edit(
    database,
    `DELETE FROM deliveries WHERE follow = '${follows[0]?.id}'; UPDATE deliveries SET sent_at = 1, seal = 'AAAA'`,
  );
  assert.match(String(await findingsOf({ data })), new RegExp(`alert about application ${application} .* neither`));
  [own.heard.length, answers.status] = [0, 200];
  const again = await restart();
  clock.now += 60_000;
  await createRegisterClient({ url: again.url }).follow("land", `${own.url}/wake`); // any change wakes the sender
  const told = [await own.next(), await own.next()].map(({ headers }) => String(headers["webhook-id"]).split(".")[0]);
  assert.deepEqual(new Set(told), new Set(follows.map(({ id }) => id)));
  assert.equal(again.notary.state.mismatches.list()[0]?.kind, "alerts");
});

test("the follower of a merged title follows its successor, until it answers 410", async (t) => {
  const answers = { status: 200 };
  const { url, next } = await listen(t, answers);
  const { server, anybody, registrar, apply, officer, surveyor } = await startRegister(t, {
    alertNetworks: ["127.0.0.1"],
  });
  const [owner, thief] = [createPerson(), createPerson()];
  const holders = [{ key: owner.party, share: [1, 1] as const }];
  const records = ["1", "2"].map((number) => ({ number, holders, parcels: [{ number: `P${number}` }] }));
  await registrar.importRecords("land", { records });
  const follow = await anybody.follow("land", url, "2");
  const merge: Change[] = [
    { verb: "close" },
    { verb: "close", record: "2", version: 1 },
    { verb: "open", record: "3", holders: [{ party: owner.party, share: [1, 1] }], parcels: [{ number: "P3" }] },
  ];
  const merged = await apply({ record: "1", name: "merge", change: merge }, owner, surveyor, officer);
  assert.equal(merged.state, "registered", merged.message);
  await next();
  assert.match((await next()).body, /"registered"/);
  const { promise: after, resolve: answer } = Promise.withResolvers<void>();
  Object.assign(answers, { status: 410, after });
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: thief.party }, share: [1, 1] }];
  await apply({ record: "3", name: "transfer", change }, thief);
  assert.match((await next()).body, /"record":"3"/);
  const { promise: logged, resolve: onEntry } = Promise.withResolvers<void>();
  const { register } = server.notary;
  t.mock.method(server.notary, "register", (statements: readonly Uint8Array[]) =>
    register(statements).finally(onEntry),
  );
  answer();
  await logged;
  await assert.rejects(anybody.unfollow("land", follow), { code: "NOT_FOUND" });
  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("the log's entries reveal nothing about a subscription, and strangers have a daily limit", async (t) => {
  const { url } = await listen(t, { status: 200 });
  const limits = { ...defaultStrangerLimits, dailyListedBytes: 2 * defaultStrangerLimits.bytesPerChange };
  const { server, anybody, registrar } = await startRegister(t, {
    alertNetworks: ["127.0.0.1"],
    strangerLimits: limits,
  });
  await registrar.importRecords("land", {
    records: [{ number: "4711", holders: [{ name: "A. Moreau", share: [1, 1] }], parcels: [{ number: "P1" }] }],
  });
  const before = server.notary.status.head.size;
  const first = await anybody.follow("land", `${url}/1`, "4711");
  await anybody.follow("land", `${url}/2`, "4711");
  await anybody.unfollow("land", first);
  await assert.rejects(anybody.follow("land", `${url}/3`, "4711"), { code: "POLICY_TOO_LARGE" });
  await registrar.follow("land", `${url}/3`, "4711");
  assert.equal(server.notary.status.head.size, before + 4);
  for (let index = before; index < before + 4; index++) {
    const { subject, also, facts } = (await server.notary.state.readEntry(index)).statement;
    assert.deepEqual([subject, also, facts?.length], ["register:*", undefined, 16]);
  }
});

test("the first start puts an earlier version's subscriptions in the log, and no later start does", async (t) => {
  const { url } = await listen(t, { status: 200 });
  const options = { alertNetworks: ["127.0.0.1"] };
  const server = await startTestServer(t, options);
  // Imitates an earlier version, whose statement about the registers' secret had no "further subjects" claim.
  const [folder, secret] = [dataFolder(server.data), randomBytes(32)];
  const now = (): number => Math.floor(Date.now() / 1000);
  const issuer = await loadNotaryIssuer({ notary: server.notary, path: folder.custodyKey, now });
  writeFileSync(folder.registersBlinding, secret.toString("hex"), { mode: 0o600 });
  await issuer.register(secret, { contentType: stateContentType, subject: blindingSubject });
  const client = createRegisterClient({ url: server.url, token: server.token });
  await client.proposeOfficials("land", { officer: [createPerson().party] });
  await server.close();
  edit(join(server.data, "registers.db"), "INSERT INTO blinding VALUES (?)", secret);
  const findingsAfter = async (edits: string): Promise<number> => {
    edit(join(server.data, "registers.db"), edits);
    await (await startTestServer(t, { data: server.data, ...options })).close();
    return (await findingsOf({ data: server.data })).length;
  };
  const plainRows = (id: string): string =>
    `INSERT INTO follows VALUES ('${id}', '${url}', 1); INSERT INTO followed VALUES ('land', '', '${id}', '', 0)`;
  assert.equal(await findingsAfter(plainRows("earlier")), 0);
  assert.equal(await findingsAfter("DELETE FROM follows; DELETE FROM followed"), 1, "the log has it now");
  assert.equal(await findingsAfter(plainRows("earlier")), 0);
  assert.equal(await findingsAfter(plainRows("planted")), 3);
});

test("the audit accepts a subscription to a register that has no step yet", async (t) => {
  const { url } = await listen(t, { status: 200 });
  const server = await startTestServer(t, { alertNetworks: ["127.0.0.1"] });
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  await registrar.importRecords("births", { records: [{ number: "B1", holders: [] }] });
  await registrar.follow("land", url);
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("followers who do not answer do not delay the others", async (t) => {
  const { promise: after, resolve: answer } = Promise.withResolvers<void>();
  t.after(() => answer());
  const [silent, other] = [await listen(t, { status: 200, after }), await listen(t, { status: 200 })];
  const { anybody, apply, ownTitle } = await startRegister(t, { alertNetworks: ["127.0.0.1"] });
  const [owner, buyer] = [createPerson(), createPerson()];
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
