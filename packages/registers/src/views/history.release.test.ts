// What a register's history tells, and to whom: former names, links, the day book, and the papers behind steps.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeBase64Url, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { RegisterClient, RegisterValue, SearchFilter } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { type Change, encodeStep, hashOfValue, nameFieldOf, partyField } from "@attestry/core/register";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import type { ServerOptions } from "../../../server/src/app/server.ts";
import { clockFrom } from "../../../server/test-kit/clock.ts";
import { startTestServer, type TestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, populate } from "../../test-kit/county.ts";
import { clientOf, hashOf, type Person, passOf } from "../../test-kit/register.ts";
import { listSegmentFiles } from "../store/index/segment-list.ts";

const hashOfPaper = (text: string): string => encodeHex(sha256(encodeUtf8(text)));
const numbers = async (client: RegisterClient, register: string, text: string, filter?: SearchFilter) =>
  (await client.lookUp(register, text, filter)).records.map(({ number }) => number).join();

async function verify(server: TestServer, paper: string, headers: Record<string, string> = {}) {
  const response = await fetch(`${server.url}/v1/verify`, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: JSON.stringify({ sha256: hashOfPaper(paper) }),
  });
  return (await response.json()) as {
    verdict: string;
    summary: string;
    issuedBy?: object;
    registeredBy?: { role: string };
  };
}

function edit(data: string, sql: string): void {
  using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  database.exec(sql);
}

async function startCounty(t: TestContext, options: Partial<ServerOptions> = {}) {
  const [server, people] = [await startTestServer(t, { timeZone: "UTC", ...options }), createPeople()];
  const county = countyAt(server);
  await populate(county, people);
  let values: RegisterValue[] = [];
  /** The hash of a value, which is sent with the next step. */
  function value(field: string, text: string): string {
    const salt = randomBytes(16);
    values.push({ salt: encodeBase64Url(salt), field, value: text });
    return hashOfValue(salt, field, text);
  }
  async function take(
    [register, record, name]: [string, string, string],
    change: Change[],
    paper: string,
    ...signers: [Person, ...Person[]]
  ) {
    const { version } = await county.admin.record(register, record).catch(() => ({ version: 0 }));
    const about = { register, rules: (await county.anybody.rules(register)).hash, record, version, name, change };
    const by = { instruments: [hashOfPaper(paper)], applicant: signers[0].party, at: { number: 0, time: 0 } };
    let state = await county.anybody.apply(register, encodeStep({ ...about, ...by }), values);
    values = [];
    for (const { sign } of signers)
      if (state.state !== "refused")
        state = await county.anybody.approve(register, state.application, await sign(hashOf(state)));
    assert.equal(state.state, "registered", state.message);
    return state.application;
  }
  const set = (field: string, text: string): Change => ({ verb: "set", field, digest: value(field, text) });
  return { server, people, ...county, value, set, take };
}

/** A. Moreau sells title 1 to Ben Diaz, who borrows from Kent Bank, pays that off, and sells to Cy Roe. */
async function startSales(t: TestContext, options?: Partial<ServerOptions>) {
  const county = await startCounty(t, options);
  const { people, take, set, value } = county;
  const { owner, buyer, lender, officer, senior, conveyancer } = people;
  const move = (from: string, to: string): Change => ({
    verb: "move",
    from: { party: from },
    to: { party: to },
    share: [1, 1],
  });
  const named = ({ party }: Person, name: string): Change => set(nameFieldOf(party), name);
  await take(
    ["land", "1", "transfer"],
    [move(owner.party, buyer.party), named(buyer, "Ben Diaz"), set("price", "120,000")],
    "first deed",
    buyer,
    owner,
    officer,
  );
  const loan: Change = { verb: "add", kind: "mortgage", party: lender.party, amount: 8_000_000, currency: "USD" };
  const charged = await take(["land", "1", "charge"], [loan, named(lender, "Kent Bank")], "loan", buyer, officer);
  await take(["land", "1", "discharge"], [{ verb: "end", entry: `${charged}.0` }], "release", lender, officer);
  await take(
    ["land", "1", "dealing-on-paper"],
    [move(buyer.party, value(partyField, "Cy Roe"))],
    "second deed",
    conveyancer,
    buyer,
    officer,
    senior,
  );
  return county;
}

test("former holders and lenders are found and named, only for those who see names", async (t) => {
  const { admin, anybody } = await startSales(t);
  const today = formatLocalDay(Date.now() / 1000, "UTC");
  for (const [text, filter, found] of [
    ["Moreau", {}, "1"],
    ["Kent Bank", { role: "mortgage" }, "1"],
    ["Kent Bank", { role: "holder" }, ""],
    ["Diaz", { kind: "discharge", from: "2020-01-01", to: today }, "1"],
    ["Diaz", { kind: "split" }, ""],
    ["Diaz", { to: "2020-01-01" }, ""],
    ["", { role: "mortgage" }, "1"],
  ] as const) {
    assert.equal(await numbers(admin, "land", text, filter), found, `${text} ${JSON.stringify(filter)}`);
    assert.equal(await numbers(anybody, "land", text, filter), "");
  }
  assert.equal(await numbers(anybody, "land", "", { kind: "transfer" }), "1");
  assert.deepEqual((await admin.search("land", "diaz"))[0]?.matches, [
    { name: "Ben Diaz", role: "holder", isFormer: true },
  ]);
  for (const filter of [{ from: "2026-02-30" }, { from: "2026-02-02", to: "2026-02-01" }])
    await assert.rejects(admin.lookUp("land", "Diaz", filter), { code: "MALFORMED_REQUEST" });

  const loan = { role: "mortgage", amount: 8_000_000, currency: "USD" };
  const sale = { verb: "move", role: "holder", share: "1/1" };
  const changesFor = async (client: RegisterClient) =>
    (await client.record("land", "1")).steps.slice(1).map(({ changes }) => changes);
  assert.deepEqual(await changesFor(admin), [
    [
      { ...sale, from: "A. Moreau", to: "Ben Diaz" },
      { verb: "set", role: "price", text: "120,000" },
    ],
    [{ verb: "add", ...loan, to: "Kent Bank" }],
    [{ verb: "end", ...loan, from: "Kent Bank" }],
    [{ ...sale, from: "Ben Diaz", to: "Cy Roe" }],
  ]);
  assert.deepEqual(await changesFor(anybody), [[sale], [{ verb: "add", ...loan }], [{ verb: "end", ...loan }], [sale]]);
});

test("a paper behind a step is verified, with what ended its effect; of a closed record only for those who see it", async (t) => {
  const { server, people, take, set } = await startSales(t);
  const { mother, neighbour, clerk, judge } = people;
  const summaries = [
    [
      "second deed",
      /^Registered on land 1, on \d{4}-\d\d-\d\d, with the change "dealing-on-paper"\. That change is proven in entry \d+/,
    ],
    ["first deed", /"transfer"\. The change "dealing-on-paper" of [\d-]+ has ended its effect/],
    ["loan", /"charge"\. The change "discharge" of [\d-]+ has ended its effect/],
  ] as const;
  for (const [paper, summary] of summaries) {
    const answer = await verify(server, paper);
    assert.equal(answer.verdict, "verified", answer.summary);
    assert.match(answer.summary, summary);
    assert.equal(answer.issuedBy, undefined, "the agency has not issued it");
    assert.equal(answer.registeredBy?.role, "notary");
    assert.match(answer.summary, /It was registered by .+, which did not issue the file\. Only the hash/);
  }

  const entitled: Change = { verb: "add", kind: "entitled", party: mother.party };
  await take(
    ["births", "B9", "declare"],
    [opening, entitled, set("date-of-birth", "2026-03-01")],
    "declaration",
    clerk,
  );
  await take(["court-orders", "JV-1", "make"], [opening, set("confidential", "existence")], "secret order", judge);
  await take(["court-orders", "C-1", "make"], [opening], "open order", judge);
  const [bearer, asMother] = [
    { authorization: `Bearer ${server.token}` },
    { "x-attestry-pass": await passOf(server, mother) },
  ];
  for (const headers of [{}, { "x-attestry-pass": await passOf(server, neighbour) }])
    for (const paper of ["declaration", "secret order"])
      assert.deepEqual(
        { ...(await verify(server, paper, headers)), hash: "" },
        { ...(await verify(server, "unknown", headers)), hash: "" },
      );
  assert.equal((await verify(server, "unknown")).verdict, "not_found");
  for (const [paper, headers] of [
    ["declaration", asMother],
    ["declaration", bearer],
    ["secret order", bearer],
  ] as const)
    assert.equal((await verify(server, paper, headers)).verdict, "verified", paper);
  assert.equal((await verify(server, "open order")).verdict, "verified");
  await take(["court-orders", "C-1", "set-aside"], [], "vacating order", judge);
  const vacating = await verify(server, "vacating order");
  assert.equal(vacating.verdict, "verified");
  assert.match(vacating.summary, /This document is not the order itself/);
});

test("an assigned mortgage keeps its rank and its terms, and a lien needs no owner", async (t) => {
  const { server, admin, people, take, set, value } = await startCounty(t);
  const { owner, lender, buyer, stranger, officer, senior } = people;
  const entry = (kind: string, { party }: Person, amount?: number): Change => ({
    verb: "add",
    kind,
    party,
    ...(amount && { amount }),
  });
  const first = await take(
    ["land", "1", "charge"],
    [entry("mortgage", lender, 500), set(nameFieldOf(lender.party), "First Bank")],
    "loan",
    owner,
    officer,
  );
  const lien = { ...entry("lien", stranger, 70), digest: value("text", "Taxes of 2025") };
  await take(["land", "1", "file-lien"], [lien], "tax bill", stranger, officer, senior);
  const end: Change = { verb: "end", entry: `${first}.0` };
  const assign = (change: Change[], by: Person) => take(["land", "1", "assign"], change, "assignment", by, officer);
  await assert.rejects(assign([end, entry("mortgage", buyer, 900)], lender), /Leave its amount as it is/);
  await assert.rejects(assign([entry("mortgage", buyer)], lender), /ends one entry/);
  await assign([end, entry("mortgage", buyer), set(nameFieldOf(buyer.party), "Third Bank")], lender);
  const { entries, steps } = await admin.record("land", "1");
  assert.deepEqual(entries.map(({ rank, amount, name, text }) => [rank, amount, name ?? text]).sort(), [
    [1, 500, "Third Bank"],
    [2, 70, "Taxes of 2025"],
  ]);
  assert.deepEqual(steps.at(-1)?.changes, [
    { verb: "move", role: "mortgage", from: "First Bank", to: "Third Bank", amount: 500 },
  ]);
  assert.doesNotMatch((await verify(server, "loan")).summary, /ended/);
  const assigned = entries.find(({ rank }) => rank === 1)?.id ?? "";
  await assert.rejects(
    assign([{ verb: "end", entry: assigned }, entry("mortgage", stranger)], stranger),
    /whoever holds the entry/,
  );
});

test("a split on paper waits for an owner who has a key", async (t) => {
  const { admin, people, take } = await startCounty(t);
  const { owner, conveyancer, officer, senior } = people;
  const holders = [
    { name: "Old Owner", share: [1, 2] as const },
    { name: "A. Moreau", key: owner.party, share: [1, 2] as const },
  ];
  await admin.importRecords("land", { records: [{ number: "2", holders, parcels: [{ number: "P2" }] }] });
  const held = (await admin.record("land", "2")).holders.map(({ party }) => ({ party, share: [1, 2] as const }));
  const parts = ["2a", "2b"].map(
    (record): Change => ({ verb: "open", record, holders: held, parcels: [{ number: record }] }),
  );
  await assert.rejects(
    take(["land", "2", "split-on-paper"], [{ verb: "close" }, ...parts], "plat", conveyancer, officer, senior),
    /Still to approve: owner, surveyor/,
  );
});

test("the clerk reads the order that awaits the seal, and a party the deed that it signs", async (t) => {
  const { server, anybody, people, take, set, apply } = await startCounty(t);
  const { judge, clerk, owner, buyer, stranger } = people;
  const make = await take(["court-orders", "C-1", "make"], [opening, set("text", "Stop building")], "order", judge);
  await clientOf(server, judge).addDocument("court-orders", make, encodeUtf8("order"), "order.txt");
  const asClerk = clientOf(server, clerk);
  const read = async () => (await asClerk.application("court-orders", make)).values?.map(({ value }) => value);
  assert.deepEqual(await read(), ["Stop building"]);
  assert.deepEqual(await asClerk.readDocument("court-orders", make, hashOfPaper("order")), encodeUtf8("order"));
  await take(["court-orders", "C-1", "seal"], [], "order", clerk);
  assert.equal(await read(), undefined);

  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const { application } = await apply(
    { about: ["land", "1", "transfer"], change, instrument: hashOfPaper("deed") },
    owner,
  );
  for (const paper of ["deed", "passport"])
    await clientOf(server, owner).addDocument("land", application, encodeUtf8(paper), "paper.txt");
  const readAs = (client: RegisterClient, paper: string) =>
    client.readDocument("land", application, hashOfPaper(paper));
  assert.deepEqual(await readAs(clientOf(server, buyer), "deed"), encodeUtf8("deed"));
  await assert.rejects(readAs(clientOf(server, buyer), "passport"), { code: "POLICY_FORBIDDEN" });
  const { state, name } = (await clientOf(server, buyer).documents("land", application)).at(-1) ?? {};
  assert.deepEqual([state, name], ["withheld", undefined]);
  for (const client of [anybody, clientOf(server, stranger)])
    await assert.rejects(readAs(client, "deed"), { code: "NOT_FOUND" });
});

test("a record shows those that link to it, but no hidden one", async (t) => {
  const { admin, anybody, people, take, set } = await startCounty(t);
  const link: Change = { verb: "link", kind: "concerns", record: "land/1" };
  await take(["court-orders", "JV-1", "make"], [opening, link, set("confidential", "existence")], "a", people.judge);
  await take(["court-orders", "C-1", "make"], [opening, link], "b", people.judge);
  const linking = (record: string) => ({ register: "court-orders", record, kind: "concerns" });
  assert.deepEqual(await anybody.linkedFrom("land", "1"), { linkedFrom: [linking("C-1")] });
  assert.deepEqual(await admin.linkedFrom("land", "1"), { linkedFrom: [linking("JV-1"), linking("C-1")] });
  await assert.rejects(anybody.linkedFrom("births", "B1"), { code: "NOT_FOUND" });
});

test("the day book and the counts follow the agency's days, page by page", async (t) => {
  const [zone, day] = ["Pacific/Kiritimati", "2026-06-02"]; // in UTC it is still the day before
  const { admin, anybody, server, people } = await startSales(t, {
    timeZone: zone,
    clock: clockFrom("2026-06-01T12:00:00Z"),
  });
  const holders = [{ name: "Old Owner", share: [1, 1] as const }];
  await admin.importRecords("land", {
    records: Array.from({ length: 200 }, (_, at) => ({ number: `T${at}`, holders })),
  });
  const first = await admin.dayBook("land", { from: "2020-01-01" });
  const second = await admin.dayBook("land", { from: "2020-01-01", after: first.next ?? 0 });
  assert.deepEqual([first.lines.length, second.lines.length, second.next, first.timeZone], [200, 5, undefined, zone]);
  const [, sale] = first.lines;
  assert.deepEqual([sale?.kind, sale?.day, sale?.changes[0]?.to], ["transfer", day, "Ben Diaz"]);
  assert.doesNotMatch(
    JSON.stringify(await anybody.dayBook("land", { from: "2020-01-01" })),
    /Diaz|Moreau|Bank|120,000/,
  );
  const transfers = async (one: string) =>
    (await anybody.counts("land", { from: one, to: one })).counts.filter(({ kind }) => kind === "transfer");
  assert.deepEqual(await transfers(day), [{ period: day, kind: "transfer", count: 1 }]);
  assert.deepEqual(await transfers(sale?.registeredAt.slice(0, 10) ?? ""), []);
  const { counts } = await admin.counts("land", { from: "2020-01-01", per: "year" });
  assert.equal(
    counts.reduce((sum, { count }) => sum + count, 0),
    205,
  );
  for (const client of [anybody, clientOf(server, people.mother)])
    for (const register of ["births", "court-orders"])
      for (const ask of [client.dayBook, client.counts])
        await assert.rejects(ask(register), { code: "POLICY_FORBIDDEN" });
});

test("the index outlasts a start and an erasure, but not damage", async (t) => {
  const first = await startTestServer(t);
  const records = Array.from({ length: 2900 }, (_, at) => ({
    number: `B${at}`,
    holders: [],
    fields: { name: `Ana Child${"bcd"[at % 3]} ${at}`, ...(at === 50 && { kind: "foundling" }) },
  }));
  for (let at = 0; at < records.length; at += 500)
    await countyAt(first).admin.importRecords("births", { records: records.slice(at, at + 500) });
  const indexed = (server: TestServer) => clientOf(server, createPeople().mother).ownRecords("births"); // it waits for the index
  await indexed(first);
  await first.close();
  const folder = dataFolder(first.data).searchIndex;
  for (const path of listSegmentFiles(folder)) assert.doesNotMatch(readFileSync(path, "latin1"), /child|births/i);
  const before = new Map(listSegmentFiles(folder).map((path) => [path, readFileSync(path)]));

  const server = await startTestServer(t, { data: first.data });
  const { admin } = countyAt(server);
  const { records: found, ...rest } = await admin.lookUp("births", "Ana 2050");
  assert.deepEqual([found.map(({ number }) => number), rest], [["B2050"], {}]);
  const page = await admin.lookUp("births", "Childb", { most: 60 });
  assert.deepEqual([page.records.length, page.more], [60, true]);
  const kindsAt = async (one: TestServer) => {
    const { counts, incomplete } = await countyAt(one).admin.counts("births", { from: "2020-01-01", per: "year" });
    return [counts.map(({ kind, count }) => `${kind} ${count}`).join(), incomplete];
  };
  assert.deepEqual(await kindsAt(server), ["foundling 1,take-over 2899", undefined]);

  async function checkErased(one: TestServer): Promise<void> {
    assert.deepEqual(await countyAt(one).admin.lookUp("births", "Ana 50"), { records: [] });
    assert.deepEqual(await kindsAt(one), ["take-over 2900", undefined]);
    assert.equal(await numbers(countyAt(one).admin, "births", "Ana 7"), "B7");
    assert.equal((await verify(one, "unknown")).verdict, "not_found");
    await one.close();
    const [, oldest] = before.entries().find(([path]) => basename(path).startsWith("0-")) ?? assert.fail();
    const kept = listSegmentFiles(folder).filter((path) => oldest.equals(readFileSync(path)));
    assert.deepEqual(kept, [], "the file with the erased words is gone");
  }
  edit(first.data, "CREATE TABLE kept AS SELECT * FROM secrets");
  const erased = await fetch(`${server.url}/v1/registers/births/records/B50/erasures`, {
    method: "POST",
    headers: { authorization: `Bearer ${server.token}`, "content-type": "application/json" },
    body: JSON.stringify({ order: "1".repeat(64), reason: "order 7" }),
  });
  assert.equal(erased.status, 200);
  await checkErased(server);

  // The files as a crash would leave them, just after the erasure was logged. And somebody has put the values back.
  for (const path of listSegmentFiles(folder)) rmSync(path);
  for (const [path, bytes] of before) writeFileSync(path, bytes);
  edit(
    first.data,
    "DELETE FROM kept WHERE digest IN (SELECT digest FROM secrets); INSERT INTO secrets SELECT * FROM kept",
  );
  await checkErased(await startTestServer(t, { data: first.data }));
  edit(first.data, "DELETE FROM secrets WHERE digest IN (SELECT digest FROM kept); DROP TABLE kept");

  // Without the erasure's row, only the log tells of it.
  for (const path of listSegmentFiles(folder)) rmSync(path);
  for (const [path, bytes] of before) writeFileSync(path, bytes);
  edit(first.data, "CREATE TABLE taken AS SELECT * FROM erasures; DELETE FROM erasures");
  const robbed = await startTestServer(t, { data: first.data });
  await indexed(robbed);
  assert.deepEqual(await kindsAt(robbed), ["take-over 2900", undefined]);
  edit(first.data, "INSERT INTO erasures SELECT * FROM taken; DROP TABLE taken");
  await checkErased(robbed);

  for (const path of listSegmentFiles(folder)) {
    const bytes = readFileSync(path);
    writeFileSync(path, bytes.fill(0, 0, bytes.length - 4 - bytes.readUInt32BE(bytes.length - 4))); // all pages
  }
  const last = await startTestServer(t, { data: first.data });
  // Either the start or this search comes upon the damage.
  const { records: some, incomplete } = await countyAt(last)
    .admin.lookUp("births", "Ana 7")
    .catch(fallbackIf(hasCode("UNAVAILABLE_STORAGE"), { records: [], incomplete: true }));
  assert.ok(incomplete || some.length === 1);
  await indexed(last);
  assert.equal(await numbers(countyAt(last).admin, "births", "Ana 7"), "B7");
});

test("neither a verdict nor a count denies a step whose row was deleted or changed", async (t) => {
  const { server: first } = await startSales(t);
  const { data } = first;
  const second = "(SELECT number FROM steps WHERE register = 'land' ORDER BY entry LIMIT 1 OFFSET 1)";
  const isSale = `register = 'land' AND number = ${second}`;
  const putBack = "INSERT OR REPLACE INTO steps SELECT * FROM taken";
  const outcomeOf = (asked: Promise<unknown>) =>
    asked.then(
      () => "told",
      ({ code }: { code: string }) => code,
    );
  const answersOf = async (server: TestServer) => [
    (await verify(server, "first deed")).verdict,
    (await verify(server, "unknown")).verdict,
    await outcomeOf(countyAt(server).anybody.counts("land", { from: "2020-01-01" })),
    await outcomeOf(countyAt(server).anybody.dayBook("land", { from: "2020-01-01" })),
    await outcomeOf(countyAt(server).anybody.dayBook("land", { from: "2090-01-01" })),
  ];
  const [whole, unsure] = [
    ["verified", "not_found", "told", "told", "told"],
    ["incomplete", "incomplete", "UNAVAILABLE_MISMATCH", "UNAVAILABLE_MISMATCH", "told"],
  ];
  assert.deepEqual(await answersOf(first), whole);
  edit(data, `CREATE TABLE taken AS SELECT * FROM steps WHERE ${isSale}`);
  const other = "(SELECT step FROM steps WHERE register = 'births' LIMIT 1)";
  for (const sql of [`UPDATE steps SET step = ${other} WHERE ${isSale}`, `DELETE FROM steps WHERE ${isSale}`]) {
    edit(data, putBack);
    assert.deepEqual(await answersOf(first), whole);
    edit(data, sql);
    assert.deepEqual(await answersOf(first), unsure, sql);
  }
  await first.close();

  const server = await startTestServer(t, { data });
  assert.deepEqual(await answersOf(server), unsure);
  edit(data, putBack);
  assert.deepEqual(await answersOf(server), whole);
});

test("a damaged record gives a stranger the same verdict on its paper as on any other file", async (t) => {
  const { server, people, take } = await startCounty(t);
  await take(["court-orders", "C-1", "make"], [opening], "open order", people.judge);
  assert.equal((await verify(server, "unknown")).verdict, "not_found");
  edit(server.data, "DELETE FROM records WHERE record = 'C-1'");
  const answer = { ...(await verify(server, "open order")), hash: "" };
  assert.equal(answer.verdict, "incomplete");
  assert.deepEqual({ ...(await verify(server, "unknown")), hash: "" }, answer);
});

test("a count never shows the value of another field as a kind", async (t) => {
  const { admin, people, take, value } = await startCounty(t);
  const digest = value("price", "secret");
  const change: Change[] = [opening, { verb: "set", field: "kind", digest }, { verb: "set", field: "price", digest }];
  await take(["court-orders", "C-1", "make"], change, "order", people.judge);
  assert.doesNotMatch(JSON.stringify(await admin.counts("court-orders")), /secret/);
});
