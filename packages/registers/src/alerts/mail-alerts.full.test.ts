// Alerts by mail, through a real mail server. A subscriber gets them only after confirming the address, only about what
// concerns them, and only until they unsubscribe.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import type { RegisterClient } from "@attestry/core/client";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { type Mail, startMailServer } from "../../../notary/test-kit/mail.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, populate } from "../../test-kit/county.ts";
import { clientOf, hashOf } from "../../test-kit/register.ts";
import { daysAgo } from "../../test-kit/vital.ts";
import { createStrangerQuota } from "../store/state/stranger-quota.ts";

const tokenIn = ({ body }: Mail): string => /#(?:confirm|stop)=(\S+)/.exec(body)?.[1] ?? "";

test("one network causes at most 100 requests for confirmation a day", () => {
  const { admitMail } = createStrangerQuota(() => 0);
  const admitted = Array.from({ length: 101 }, (_, at) => admitMail(`2001:db8:1:${at}::1`));
  assert.deepEqual([admitted.indexOf(false), admitMail("192.0.2.1")], [100, true]);
});

test("alerts by mail", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  let ahead = 0;
  const server = await startTestServer(t, { data, clock: () => Date.now() + ahead });
  const [county, people] = [countyAt(server), createPeople()];
  const { anybody } = county;
  const { owner, buyer, officer, mother, clerk, stranger } = people;
  await populate(county, people);
  const sql = (text: string): Record<string, unknown>[] => {
    using db = new DatabaseSync(join(data, "registers.db"));
    db.exec("PRAGMA busy_timeout = 10000");
    return db.prepare(text).all();
  };
  const ask = async (client: RegisterClient, name: string, record?: string, language?: "es"): Promise<string> => {
    await client.followByMail("land", `${name}@example.org`, language, record);
    return tokenIn(smtp.received.findLast(({ to }) => to.includes(`${name}@example.org`)) as Mail);
  };
  let seen = 0;
  /** Waits until the queue is empty, then returns the first sentence of each new mail, by recipient. */
  const news = async (): Promise<Record<string, string[]>> => {
    await eventually(
      async () => sql("SELECT id FROM deliveries WHERE sent_at = 0"),
      (rows) => rows.length === 0,
    );
    const mails = smtp.received.slice(seen).filter(({ body }) => body.includes("#stop="));
    seen = smtp.received.length;
    const byName = Map.groupBy(mails, ({ to }) => String(to).split("@")[0] ?? "");
    return Object.fromEntries(
      [...byName].map(([name, own]) => [name, own.map(({ body }) => body.split(".")[0] ?? "")]),
    );
  };
  const [needed, lodged] = ["An application awaits your approval", "Someone has applied for a change"];
  const registered = "The change that was applied for is now in the register";

  await t.test("a bad request is refused with a reason, and a good one stores nothing until confirmed", async () => {
    const refused = (code: string, ...request: Parameters<RegisterClient["followByMail"]>): Promise<void> =>
      assert.rejects(anybody.followByMail(...request), { code });
    await refused("MALFORMED_REQUEST", "land", "a@example.org\r\nBcc: b@example.org", "en", "1");
    await refused("POLICY_UNAUTHORISED", "land", "a@example.org");
    await refused("NOT_FOUND", "land", "a@example.org", "en", "9");
    await refused("POLICY_FORBIDDEN", "births", "a@example.org", "en", "B1");
    const token = await ask(anybody, "victim", "1");
    for (let left = 4; left > 0; left--) await ask(anybody, "Victim", "1");
    const again = {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: '{"address":"vic.tim+6@example.org","record":"1"}',
    };
    assert.equal((await server.fetch("/v1/registers/land/mail-alerts", again)).status, 429);
    await clientOf(server, owner).followByMail("land", "victim@example.org");
    await assert.rejects(anybody.confirmMail(token.slice(0, -2)), { code: "NOT_FOUND" });
    ahead += 25 * 3_600_000;
    await assert.rejects(anybody.confirmMail(token), { code: "NOT_FOUND" });
    assert.deepEqual(sql("SELECT * FROM follows"), []);
  });

  await t.test("each person is told what concerns them, and a buyer follows the title from then on", async () => {
    for (const [name, who] of Object.entries({ owner, buyer, officer, mother, stranger }))
      await anybody.confirmMail(await ask(clientOf(server, who), name));
    for (const _twice of [1, 2]) await anybody.confirmMail(await ask(anybody, "bank", "1", "es"));
    const move = { verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] } as const;
    const sale = await county.apply({ about: ["land", "1", "transfer"], change: [move] }, owner);
    const spanish = ["Alguien solicitó un cambio"];
    assert.deepEqual(await news(), { buyer: [needed], officer: [needed], bank: spanish });
    const request = await smtp.mailTo("buyer@example.org", /awaits/);
    assert.ok(request.headers.some((header) => /^Subject: \[.+\] Your approval is needed$/.test(header)));
    assert.match(
      request.body,
      new RegExp(`on record 1:\\s+http://localhost:\\d+/registers/land/applications/${sale.application}\\?`),
    );

    for (const { sign } of [buyer, officer]) await anybody.approve("land", sale.application, await sign(hashOf(sale)));
    assert.deepEqual(await news(), {
      owner: [registered],
      buyer: [registered],
      bank: ["El cambio solicitado ya consta en el registro"],
    });
    await county.apply(
      { about: ["land", "1", "notify"], change: [{ verb: "add", kind: "notice", party: clerk.party }] },
      clerk,
    );
    assert.deepEqual(await news(), { buyer: [lodged], officer: [needed], bank: spanish });
  });

  await t.test("a person is shown their own confirmed subscriptions, and nobody else's", async () => {
    const hints = async (client: RegisterClient): Promise<string[]> =>
      (await client.mailSubscriptions("land")).subscriptions.map(({ hint }) => hint);
    assert.deepEqual(await hints(clientOf(server, buyer)), ["b***@example.org"], "not the title's other follower");
    await ask(clientOf(server, people.neighbour), "unconfirmed");
    assert.deepEqual(await hints(clientOf(server, people.neighbour)), []);
    for (const client of [anybody, county.admin]) await assert.rejects(hints(client), { code: "POLICY_UNAUTHORISED" });
  });

  await t.test("a mail about a birth names no record, and is retried if the mail server is down", async () => {
    smtp.isDown = true;
    await Promise.all([smtp.refusal(), county.apply({ about: ["births", "B1", "certify"] }, mother, clerk)]);
    const untried = "SELECT follow FROM deliveries WHERE sent_at = 0 GROUP BY follow HAVING max(attempts) = 0";
    await eventually(
      async () => sql(untried),
      (rows) => rows.length === 0,
    );
    smtp.isDown = false;
    ahead += 60_000;
    await anybody.confirmMail(await ask(anybody, "late", "1")); // any change wakes the queue
    // Compared as sets, because a mail that was being sent when the clock jumped is sent twice.
    assert.deepEqual(
      new Set((await news())["mother"]),
      new Set(["The agency has approved the document that was ordered"]),
    );
    assert.doesNotMatch((await smtp.mailTo("mother@example.org", /Application/)).body, /\bB1\b|certify/);
  });

  await t.test("a parent is told of each request for more, of the acceptance, and of the registration", async () => {
    const change = [opening, { verb: "add", kind: "entitled", party: mother.party }] as const;
    const set = { name: "Ana Diaz", "date-of-birth": daysAgo(30) };
    const { application } = await county.apply({ about: ["births", "B9", "declare"], change, set }, mother);
    const toMother = async () => (await news())["mother"];
    assert.equal(await toMother(), undefined);
    for (const text of ["the hospital's confirmation", "a better photo"]) {
      await clientOf(server, clerk).ask("births", application, text);
      assert.deepEqual(await news(), { mother: ["The agency has asked for more information before it decides"] });
    }
    const declaration = await clientOf(server, clerk).application("births", application);
    await anybody.approve("births", application, await clerk.sign(hashOf(declaration)));
    assert.deepEqual(await toMother(), ["The agency has accepted it, and a registrar must still confirm it"]);
    const registration = await county.apply({ about: ["births", "B9", "register"] }, clerk);
    assert.equal(await toMother(), undefined);
    const [own, paper] = [clientOf(server, mother), new TextEncoder().encode("acknowledged")];
    const answer = () => own.addDocument("births", registration.application, paper, "father.txt");
    await assert.rejects(answer(), { code: "POLICY_FORBIDDEN" });
    await clientOf(server, officer).ask("births", registration.application, "the father's acknowledgement");
    assert.deepEqual(await toMother(), ["The agency has asked for more information before it decides"]);
    const [asked] = (await own.applications("births", { own: true })).applications;
    assert.equal(asked?.requests?.[0]?.text, "the father's acknowledgement");
    await answer();
    await anybody.approve("births", registration.application, await officer.sign(hashOf(registration)));
    assert.deepEqual(await toMother(), [registered]);
    await county.apply({ about: ["births", "B9", "certify-on-paper"] }, clerk, officer);
    assert.deepEqual(await toMother(), [registered]);
    const mail = smtp.received.findLast(({ to }) => to.includes("mother@example.org"));
    assert.match(mail?.body ?? "", /\/registers\/mine\?/, "she may not open the clerk's application");
    await county.apply({ about: ["births", "B9", "correct"], set: { name: "Ann Diaz" } }, clerk, officer);
    assert.equal(await toMother(), undefined, "corrections are hidden from a birth's parties");
    const events = (await county.admin.news("births", { record: "B9" })).map(({ type }) => type);
    assert.deepEqual(new Set(events), new Set(["lodged", "registered"]));
  });

  await t.test("the unsubscribe link works for all registers, and no file contains a mail address", async () => {
    const before = sql("SELECT id FROM follows").length;
    const mail = await smtp.mailTo("buyer@example.org", /#stop=/);
    assert.ok(mail.headers.some((line) => /^List-Unsubscribe:\s*<http/.test(line)));
    await anybody.stopMail(tokenIn(mail));
    await assert.rejects(anybody.stopMail(tokenIn(mail)), { code: "NOT_FOUND" });
    assert.equal(sql("SELECT id FROM follows").length, before - 3);
    await server.close();
    for (const file of readdirSync(data, { recursive: true, withFileTypes: true }).filter((one) => one.isFile()))
      assert.ok(!readFileSync(join(file.parentPath, file.name)).includes("@example.org"), file.name);
  });

  await t.test("the audit accounts for these subscriptions, and names a deleted alert or subscription", async () => {
    assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
    sql("DELETE FROM deliveries WHERE news IN (SELECT id FROM news WHERE state = 'asked 1')");
    assert.match(JSON.stringify(await Array.fromAsync(auditData({ data }))), /neither queued nor sent/);
    sql(`DELETE FROM followed WHERE record = 'key:${owner.party}' AND register = 'land'`);
    assert.match(JSON.stringify(await Array.fromAsync(auditData({ data }))), /subscription/);
  });
});

test("an official is asked once to approve a whole import's corrections, and an owner for each title", async (t) => {
  const [smtp, data] = [await startMailServer(t), temporaryFolder(t)];
  smtp.configure(data, { alerts: true });
  const server = await startTestServer(t, { data });
  const [{ admin, anybody }, { officer, senior, owner }] = [countyAt(server), createPeople()];
  await admin.proposeOfficials("land", { officer: [officer.party], senior: [senior.party] });
  const records = ["1", "2", "3"].map((number) => ({
    number,
    holders: [{ key: owner.party, share: [1, 1] as const }],
  }));
  await admin.importRecords("land", { records, source: "a".repeat(64) });
  for (const [name, person] of Object.entries({ officer, owner })) {
    await clientOf(server, person).followByMail("land", `${name}@example.org`);
    await anybody.confirmMail(tokenIn(await smtp.mailTo(`${name}@example.org`, /#confirm=/)));
  }

  await admin.cancelImport("land", "1", { reason: "The wrong county." });
  using db = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  await eventually(
    async () => db.prepare("SELECT id FROM deliveries WHERE sent_at = 0").all(),
    (rows) => rows.length === 0,
  );
  const asked = smtp.received.filter(({ body }) => body.includes("awaits your approval")).map(({ to }) => String(to));
  assert.deepEqual(asked.toSorted(), ["officer@example.org", ...records.map(() => "owner@example.org")]);
});

test("an address that the mail server refuses for good is not tried again", async (t) => {
  let isRefusing = false;
  const refusal = Object.assign(new Error("5.1.1 No such user"), { responseCode: 550 });
  const smtp = await startMailServer(t, { onRcptTo: (_to, _session, done) => done(isRefusing ? refusal : undefined) });
  const data = temporaryFolder(t);
  smtp.configure(data, { alerts: true });
  const [county, people] = [countyAt(await startTestServer(t, { data })), createPeople()];
  await populate(county, people);
  const follow = () => county.anybody.followByMail("land", "bank@example.org", "en", "1");
  await follow();
  await county.anybody.confirmMail(tokenIn(await smtp.mailTo("bank@example.org", /#confirm=/)));

  isRefusing = true;
  await assert.rejects(follow(), { code: "MALFORMED_REQUEST", message: /refused/ });
  const { clerk } = people;
  await county.apply(
    { about: ["land", "1", "notify"], change: [{ verb: "add", kind: "notice", party: clerk.party }] },
    clerk,
  );
  using db = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  await eventually(
    async () => db.prepare("SELECT sent_at FROM deliveries").all(),
    (rows) => rows.length > 0 && rows.every(({ sent_at }) => sent_at !== 0),
  );
});
