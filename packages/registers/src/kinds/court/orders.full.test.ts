// After each step, an order's code, its certified copy and the judge's own document give one standing.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { concatBytes, encodeHex, encodeUtf8, sealPdf, sha256 } from "@attestry/core";
import { createRegisterDataClient, createVaultClient, type Standing } from "@attestry/core/client";
import { appoint, type Change, courtOrderRules, orderHash } from "@attestry/core/register";
import { eventually } from "../../../../ledger/test-kit/chain.ts";
import { checkTags, noTagReader } from "../../../../notary/test-kit/pdf-tags.ts";
import { startTestServer, type TestServer } from "../../../../server/test-kit/notary.ts";
import { paper, textOf } from "../../../test-kit/counter.ts";
import { countyAt, opening } from "../../../test-kit/county.ts";
import { caption, codeAddressOf, judgeAsOfficer, openCourt, register } from "../../../test-kit/court.ts";
import { createPerson, hashOf } from "../../../test-kit/register.ts";

const add = (kind: string): { change: Change[] } => ({ change: [{ verb: "add", kind }] });

async function startCourt(t: TestContext) {
  // 8 p.m. in Los Angeles, when the day is over in UTC.
  const clock = { time: Date.parse("2026-03-02T04:00:00Z") };
  const options = { timeZone: "America/Los_Angeles", clock: () => clock.time };
  const server = await startTestServer(t, options);
  return { server, clock, options, ...countyAt(server) };
}

/** The standing that the judge's document, the certified copy and its code agree on. */
async function standingOf(server: TestServer, original: Uint8Array, copy: Uint8Array): Promise<Standing> {
  const { standing } = await judgeAsOfficer(server, codeAddressOf(copy));
  assert.deepEqual((await judgeAsOfficer(server, copy)).standing, standing, "the certified copy");
  assert.deepEqual((await judgeAsOfficer(server, original)).standing, standing, "the judge's document");
  return standing;
}

const wordOf = (standing: Standing): string => (standing.state === "ended" ? standing.reason : standing.state);

async function readLog(server: TestServer): Promise<string> {
  const indexes = Array.from({ length: server.notary.status.head.size }, (_, index) => index);
  const proofs = await Promise.all(indexes.map((index) => server.notary.proofFile(index)));
  return Buffer.concat(proofs).toString("latin1");
}

test("a court's orders", async (t) => {
  const { server, clock, admin, anybody, apply } = await startCourt(t);
  const court = await openCourt(server);
  const end = async (number: string, kind: string): Promise<{ change: Change[] }> => ({
    change: (await admin.record(register, number)).entries
      .filter((entry) => entry.kind === kind)
      .map(({ id }) => ({ verb: "end", entry: id })),
  });

  await t.test("a protective order is served, expires by the office's clock, and is extended and amended", async () => {
    const original = await court.enter("PO-1", { "entered-on": "2026-02-27", "last-day": "2026-03-01" });
    const copy = await court.issueCopy("PO-1");
    const standing = (): Promise<Standing> => standingOf(server, original, copy);
    const lastDay = "2026-03-01";
    assert.deepEqual(await standing(), { state: "in_force", lastDay, order: { service: "none", lastDay } });

    await court.take("PO-1", "serve", { ...add("service"), set: { "served-on": "2026-02-28" } }, court.clerk);
    const order = { service: "served", servedOn: "2026-02-28", lastDay } as const;
    clock.time = Date.parse("2026-03-02T07:59:59Z");
    assert.deepEqual(await standing(), { state: "in_force", lastDay, order });
    clock.time += 1000;
    assert.deepEqual(await standing(), { state: "ended", reason: "expired", lastDay, order });
    assert.equal((await anybody.record(register, "PO-1")).state, "expired");

    const extension = await court.take("PO-1", "extend", { set: { "last-day": "2027-03-01" } });
    const extended = { ...order, service: "served_before_change", lastDay: "2027-03-01" } as const;
    const inForce = { state: "in_force", lastDay: "2027-03-01" } as const;
    assert.deepEqual(await standing(), { ...inForce, order: { ...extended, extendedOn: "2026-03-02" } });
    assert.deepEqual(await standingOf(server, extension, await court.issueCopy("PO-1")), {
      ...inForce,
      order: extended,
    });

    await court.take("PO-1", "vary", { set: { petitioner: "Marisol Quenby, and for Tobias Quenby" } });
    const changes = { extendedOn: "2026-03-02", amendedOn: "2026-03-02" };
    assert.deepEqual(await standing(), { ...inForce, order: { ...extended, ...changes } });
    const { behindSteps } = await judgeAsOfficer(server, codeAddressOf(copy));
    const printed = Object.entries({ ...caption, "entered-on": "2026-02-27" }).map(([name, value]) => ({
      name,
      value,
    }));
    assert.deepEqual(behindSteps?.[0]?.caption, printed, "an earlier paper does not learn of a further person");

    const stay = await court.take("PO-1", "stay", add("stay"));
    const stayCopy = await admin.orderCopy(register, "PO-1", "en", encodeHex(sha256(stay)));
    assert.match(textOf(stayCopy), /not the order itself/i);
    assert.doesNotMatch(textOf(await court.issueCopy("PO-1")), /not the order itself/i);
    assert.equal(wordOf(await standingOf(server, stay, stayCopy)), "suspended");
    assert.equal((await judgeAsOfficer(server, stay)).behindSteps?.[0]?.isAncillary, true);
    assert.equal((await judgeAsOfficer(server, stayCopy)).recordStanding?.isAncillary, true);
    assert.equal((await judgeAsOfficer(server, copy)).recordStanding?.isAncillary, undefined);
    assert.equal(wordOf(await standing()), "suspended");
    await court.take("PO-1", "lift-stay", await end("PO-1", "stay"));
    assert.equal(wordOf(await standing()), "in_force");
  });

  await t.test(
    "only a certified copy's code shows names, and no public page gives away a document's hash",
    async () => {
      const original = await court.enter("PO-2");
      const hash = encodeHex(sha256(original));
      const paths = [`/v1/papers/${hash}`, `/v1/papers/${hash}?key=${"0".repeat(32)}`];
      for (const path of paths) assert.doesNotMatch(await (await server.fetch(path)).text(), /Quenby|26-PO/);
      assert.doesNotMatch(JSON.stringify(await anybody.record(register, "PO-2")), new RegExp(`Quenby|${hash}`));
      const guessed = new URL(`${server.url}/?order=${hash}.${"0".repeat(32)}`);
      assert.equal((await judgeAsOfficer(server, guessed)).verdict, "not_found");
      await assert.rejects(anybody.orderCopy(register, "PO-2"), { code: "POLICY_UNAUTHORISED" });
    },
  );

  await t.test(
    "a copy that is asked for in Spanish has its English certificate first, and English footers",
    async () => {
      const pages = textOf(await countyAt(server).admin.orderCopy(register, "PO-2", "es")).split("\f");
      assert.match(pages[0] ?? "", /Certified Copy/i);
      assert.match(pages[1] ?? "", /Copia certificada.*Traducción/is);
      assert.match(pages[2] ?? "", /Certified copy of order PO-2/);
    },
  );

  await t.test("a certified copy is tagged", { skip: noTagReader }, async () => {
    assert.match(checkTags(await court.issueCopy("PO-1")), /^Document Part .*H1 .* Figure .* P /);
  });

  await t.test("a copy of a vacated order cannot borrow the code of one in force", async () => {
    await court.enter("PO-3");
    const copy = await court.issueCopy("PO-3");
    await court.take("PO-3", "set-aside");
    const other = codeAddressOf(await court.issueCopy("PO-2"));
    const forged = concatBytes(copy, encodeUtf8(`\n% /AttestryAddress (${other.href})\n`));
    assert.notEqual((await judgeAsOfficer(server, forged)).standing.state, "in_force");
  });

  await t.test("an order is sealed and unsealed in every state, and its papers answer as before", async () => {
    const original = await court.take("PO-4", "make", { change: [opening], set: caption });
    const copy = await court.issueCopy("PO-4");
    const moves = [
      ["made", "unknown", async () => original],
      ["in force", "in_force", () => court.take("PO-4", "seal", { document: original }, court.clerk)],
      ["stayed", "suspended", () => court.take("PO-4", "stay", add("stay"))],
      ["ended", "vacated", () => court.take("PO-4", "set-aside")],
    ] as const;
    for (const [state, word, move] of moves) {
      await move();
      const before = await standingOf(server, original, copy);
      assert.equal(wordOf(before), word);
      const sealingOrder = await court.take("PO-4", "seal-record", add("seal"));
      await assert.rejects(anybody.record(register, "PO-4"), { code: "NOT_FOUND" });
      await assert.rejects(anybody.standing(register, "PO-4"), { code: "NOT_FOUND" });
      assert.deepEqual(await anybody.search(register, "PO-4"), []);
      await assert.rejects(admin.extract(register, "PO-4"), { code: "POLICY_FORBIDDEN" });
      assert.deepEqual(await standingOf(server, original, copy), before);
      assert.deepEqual((await judgeAsOfficer(server, sealingOrder)).standing, before);
      await court.take("PO-4", "unseal-record", await end("PO-4", "seal"));
      assert.equal((await anybody.record(register, "PO-4")).state, state);
    }
    assert.doesNotMatch(await readLog(server), /PO-4/);
  });

  await t.test(
    "a notarized document has its order's standing; once that is sealed, its public hash opens nothing",
    async () => {
      const notarize = async (file: Uint8Array): Promise<Uint8Array> => {
        const claims = { subject: "order", digest: sha256(file), issuedAt: Math.floor(clock.time / 1000) };
        const [outcome] = (
          await server.notary.register([await server.issuer.statement(claims)], { isSignedHere: true, addPage: true })
        ).outcomes;
        assert.ok(outcome !== undefined && "index" in outcome);
        return server.notary.proofFile(outcome.index);
      };
      const pages = await paper("A notarized order");
      const document = sealPdf(pages, await notarize(pages));
      await notarize(document);
      await court.take("PO-5", "enter", { change: [opening], set: caption, document });
      const copy = await court.issueCopy("PO-5");
      await court.take("PO-5", "set-aside");
      assert.equal(wordOf(await standingOf(server, document, copy)), "vacated");
      await court.take("PO-5", "seal-record", add("seal"));
      const answer = await server.fetch(`/v1/papers/${encodeHex(sha256(document))}`);
      assert.deepEqual(await answer.json(), { steps: [] });
      assert.equal(wordOf((await judgeAsOfficer(server, copy)).standing), "vacated");
    },
  );

  await t.test("expunging erases the values and the documents, and no paper is answered any more", async () => {
    const original = await court.enter("PO-6");
    const copy = await court.issueCopy("PO-6");
    const early = await apply({ about: [register, "PO-6", "expunge"], ...add("expungement") }, court.judge).catch(
      String,
    );
    assert.match(JSON.stringify(early), /in force/);
    await court.take("PO-6", "set-aside");
    await court.take("PO-6", "expunge", add("expungement"), court.judge, court.clerk);
    await assert.rejects(anybody.record(register, "PO-6"), { code: "NOT_FOUND" });
    for (const exhibit of [original, codeAddressOf(copy)])
      assert.equal((await judgeAsOfficer(server, exhibit)).verdict, "not_found");
    assert.equal((await judgeAsOfficer(server, copy)).standing.state, "unknown");
    const { steps } = await admin.record(register, "PO-6");
    for (const { application } of steps.slice(0, 2))
      await eventually(
        () => admin.documents(register, application),
        (documents) => documents.length === 1 && documents[0]?.state === "erased",
      );
    assert.doesNotMatch(JSON.stringify(await admin.record(register, "PO-6")), /Quenby|Thorvald|26-PO/);
    await assert.rejects(court.issueCopy("PO-6"), { code: "POLICY_ERASED" });
  });

  await t.test("a copy answers for its own order, although its document is filed in another too", async () => {
    const document = await paper("Two orders in one document");
    const enter = (number: string, petitioner: string, ...change: Change[]) =>
      court.take(number, "enter", { change: [opening, ...change], set: { ...caption, petitioner }, document });
    await enter("PO-8", "Ida Sealed", ...add("seal").change);
    await enter("PO-9", "Ola Open");
    const [sealedCopy, copy] = [await court.issueCopy("PO-8"), await court.issueCopy("PO-9")];
    const { behindSteps } = await judgeAsOfficer(server, codeAddressOf(copy));
    assert.doesNotMatch(JSON.stringify(behindSteps), /Ida Sealed|PO-8/);
    await court.take("PO-9", "set-aside");
    for (const exhibit of [copy, codeAddressOf(copy)])
      assert.equal(wordOf((await judgeAsOfficer(server, exhibit)).standing), "vacated");
    assert.equal(wordOf(await standingOf(server, document, sealedCopy)), "in_force");
  });

  await t.test("the freeze of a title does not answer for the document of a hidden order", async () => {
    const landJudge = createPerson();
    await admin.proposeOfficials("land", { court: [landJudge.party] });
    await admin.importRecords("land", { records: [{ number: "1", holders: [{ name: "Ida", share: [1, 1] }] }] });
    async function approveInLand(): Promise<void> {
      const [{ application } = assert.fail()] = (await admin.applications("land", { state: "waiting" })).applications;
      const approval = await landJudge.sign(hashOf(await admin.application("land", application)));
      assert.equal((await anybody.approve("land", application, approval)).state, "registered");
    }
    const change = [opening, { verb: "link", kind: "freeze", record: "land/1" } as const];
    const document = await court.take("CV-1", "enter", { change, set: caption });
    await approveInLand();
    const wordFor = async (file: Uint8Array) => wordOf((await judgeAsOfficer(server, file)).standing);
    await court.take("CV-1", "stay", add("stay"));
    assert.equal(await wordFor(document), "suspended");
    await court.take("CV-1", "seal-record", add("seal"));
    assert.equal(await wordFor(document), "unknown");
    const vacating = await court.take("CV-1", "set-aside");
    await approveInLand();
    await court.take("CV-1", "reinstate", await end("CV-1", "stay"));
    assert.equal(await wordFor(document), "unknown", "the title is released, and the order holds");
    await court.take("CV-1", "set-aside");
    await court.take("CV-1", "expunge", add("expungement"), court.judge, court.clerk);
    const { steps } = await admin.record(register, "CV-1");
    await eventually(
      () => admin.documents(register, steps[0]?.application ?? 0),
      (documents) => documents[0]?.state === "erased",
    );
    assert.deepEqual([await wordFor(document), await wordFor(vacating)], ["unknown", "unknown"]);
  });

  await t.test("an order whose last day was erased is not called expired, nor in force", async () => {
    const original = await court.enter("PO-7", { "last-day": "2030-01-01" });
    const erasure = { order: "5".repeat(64), reason: "in error", fields: ["last-day"] };
    await createRegisterDataClient({ url: server.url, token: server.token }).erase(register, "PO-7", erasure);
    assert.deepEqual((await judgeAsOfficer(server, original)).standing, { state: "unknown", cause: "register" });
  });

  await t.test("an imported order has its caption, last day and state, and gets its document later", async () => {
    const rows = [
      ["In Force", "2027-01-01", "in_force"],
      ["in force", "2025-01-01", "expired"],
      ["expired", "2025-01-01", "expired"],
      ["expired", "2027-01-01", "closed"],
      ["Stayed", "2027-01-01", "suspended"],
      ["vacated", "2025-01-01", "vacated"],
    ] as const;
    for (const [index, [state, lastDay, word]] of rows.entries()) {
      const number = `OLD-${index}`;
      const fields = { ...caption, "last-day": lastDay, "served-on": "2024-05-06" };
      await admin.importRecords(register, { records: [{ number, state, holders: [], fields }] });
      await assert.rejects(court.issueCopy(number), { code: "NOT_FOUND", message: /file-order/ });
      const { standing } = await judgeAsOfficer(server, await court.take(number, "file-order", {}, court.clerk));
      assert.equal(wordOf(standing), word, state);
      assert.deepEqual("order" in standing && standing.order?.servedOn, "2024-05-06");
    }
    const { refused } = await admin.importRecords(register, {
      records: [{ number: "X", state: "sealed", holders: [] }],
    });
    assert.match(JSON.stringify(refused), /in force or stayed or vacated or ended/);
  });
});

test("an order that has expired supports no change, and the clerk is asked to release the title that it froze", async (t) => {
  const { server, clock, options, admin, anybody } = await startCourt(t);
  const court = await openCourt(server);
  const { judge, clerk } = court;
  await admin.proposeOfficials("land", { court: [judge.party] });
  const titles = ["1", "2"].map((number) => ({ number, holders: [{ name: "Ida", share: [1, 1] as const }] }));
  await admin.importRecords("land", { records: titles });
  for (const { number } of titles) {
    const change = [opening, { verb: "link", kind: "freeze", record: `land/${number}` } as const];
    await court.take(`CV-${number}`, "enter", { change, set: { ...caption, "last-day": "2026-03-01" } });
  }
  await court.enter("PO-3", { "last-day": "2026-03-01" });
  const order = { number: "CV-1", register: "land", records: ["1"], changes: ["1".repeat(64)], lifts: [] };
  await anybody.order("land", { order, approvals: [await judge.sign(orderHash(order))], steps: [] });
  const listWaiting = async (client: typeof admin, name = register) =>
    (await client.applications(name, { state: "waiting" })).applications;
  assert.deepEqual(await listWaiting(admin), []);
  assert.equal((await anybody.readOrder("land", "CV-1")).state, "in force");

  clock.time += 86_400_000;
  assert.equal((await anybody.readOrder("land", "CV-1")).state, "ended");
  await server.close();
  const restarted = await startTestServer(t, { ...options, data: server.data });
  const next = countyAt(restarted);
  const proposals = await eventually(
    () => listWaiting(next.admin),
    (waiting) => waiting.length >= 2,
  );
  assert.deepEqual(proposals.map(({ record, name }) => `${name} ${record}`).sort(), ["expire CV-1", "expire CV-2"]);

  await next.apply({ about: [register, "CV-2", "extend"], set: { "last-day": "2027-03-01" } }, judge);
  const [proposal, ...others] = await listWaiting(next.admin);
  assert.deepEqual(others, [], "an extension ends the proposal");
  const approve = async (name: string, number: number, { sign }: typeof judge) =>
    next.anybody.approve(name, number, await sign(hashOf(await next.admin.application(name, number))));
  await approve(register, proposal?.application ?? 0, clerk);
  await approve("land", (await listWaiting(next.admin, "land"))[0]?.application ?? 0, judge);
  assert.deepEqual((await next.anybody.record("land", "1")).entries, []);
  assert.equal((await next.anybody.record("land", "2")).entries.length, 1);
});

test("a freeze or release that has lapsed is applied for again, unless it was refused or is no longer needed", async (t) => {
  const { server, clock, options, admin, anybody } = await startCourt(t);
  const court = await openCourt(server);
  const landJudge = createPerson();
  await admin.proposeOfficials("land", { court: [landJudge.party] });
  const titles = ["1", "2", "3", "4"].map((number) => ({ number, holders: [{ name: "Ida", share: [1, 1] as const }] }));
  await admin.importRecords("land", { records: titles });
  for (const { number } of titles) {
    const change = [opening, { verb: "link", kind: "freeze", record: `land/${number}` } as const];
    const set = { ...caption, "last-day": number === "1" ? "2026-03-10" : "2027-03-01" };
    await court.take(`CV-${number}`, "enter", { change, set });
  }
  const listWaiting = async (client: typeof admin) =>
    (await client.applications("land", { state: "waiting" })).applications;
  const waitingOn = async (number: string) =>
    (await listWaiting(admin)).find(({ record }) => record === number)?.application ?? 0;
  const approve = async (client: typeof admin, number: number) =>
    client.approve("land", number, await landJudge.sign(hashOf(await client.application("land", number))));
  await admin.refuse("land", await waitingOn("2"), "The order names the wrong title.");
  await approve(admin, await waitingOn("3"));
  await court.take("CV-3", "set-aside");
  assert.equal((await anybody.record("land", "3")).entries.length, 1);

  clock.time += 40 * 86_400_000;
  await server.close();
  const next = countyAt(await startTestServer(t, { ...options, data: server.data }));
  const renewed = await eventually(
    () => listWaiting(next.admin),
    (waiting) => waiting.some(({ record }) => record === "4"),
  );
  assert.deepEqual(renewed.map(({ record, name }) => `${name} ${record}`).sort(), ["freeze 4", "unfreeze 3"]);
  for (const { application } of renewed) await approve(next.admin, application);
  assert.deepEqual((await next.anybody.record("land", "3")).entries, []);
  assert.partialDeepStrictEqual((await next.anybody.record(register, "CV-4")).links, [{ frozen: true }]);
});

test("a legal hold keeps an expunged order's document, which is erased at the next start without the hold", async (t) => {
  const { server, options, admin } = await startCourt(t);
  const court = await openCourt(server);
  await court.enter("PO-1");
  await court.take("PO-1", "set-aside");
  const [entering, vacating] = (await admin.record(register, "PO-1")).steps.map(({ application }) => application);
  const readDocument = async (client: typeof admin, application = 0) =>
    (await client.documents(register, application))[0];
  const vault = createVaultClient({ url: server.url, token: server.token });
  const hold = [(await readDocument(admin, entering))?.object ?? "", "5".repeat(64), "an appeal"] as const;
  await vault.hold(...hold);
  await court.take("PO-1", "expunge", add("expungement"), court.judge, court.clerk);
  await eventually(
    () => readDocument(admin, vacating),
    (document) => document?.state === "erased",
  );
  assert.equal((await readDocument(admin, entering))?.state, "withheld");
  await vault.release(...hold);
  await server.close();
  const restarted = countyAt(await startTestServer(t, { ...options, data: server.data }));
  await eventually(
    () => readDocument(restarted.admin, entering),
    (document) => document?.state === "erased",
  );
});

test("a register with the rules of 0.4.0 works as before, and its orders go on under the new ones", async (t) => {
  const { server, admin, anybody, apply } = await startCourt(t);
  const [judge, clerk] = [createPerson(), createPerson()];
  const officials = { judge: [judge.party], clerk: [clerk.party] };
  const released = readFileSync(new URL("../../../test-kit/court-orders-0.4.0.json", import.meta.url), "utf8");
  await admin.proposeRules(register, appoint(released, officials));
  const court = await openCourt(server, { judge, clerk });
  const original = await court.take("C-1", "make", { change: [opening], set: { text: "Stay away." } });
  await court.take("C-1", "seal", { document: original }, clerk);
  await court.take("C-2", "make", { change: [opening], set: { confidential: "existence" } });
  assert.equal((await anybody.record(register, "C-1")).state, "in force");
  assert.equal((await apply({ about: [register, "C-1", "vary"], set: { text: "Go." } }, judge)).reason, "NOTICE");
  assert.equal((await judgeAsOfficer(server, original)).verdict, "incomplete");
  await assert.rejects(court.issueCopy("C-1"), { code: "POLICY_FORBIDDEN" });

  await admin.proposeRules(register, appoint(courtOrderRules, officials));
  for (const { id } of await anybody.proposals(register))
    for (const { sign } of [judge, clerk]) await anybody.approveRules(register, id, await sign(id));
  await assert.rejects(anybody.record(register, "C-2"), { code: "NOT_FOUND" });
  const copy = await court.issueCopy("C-1");
  assert.deepEqual(await standingOf(server, original, copy), { state: "in_force", order: { service: "none" } });
  await court.take("C-1", "vary", { set: { "last-day": "2026-02-01" } });
  assert.equal(wordOf(await standingOf(server, original, copy)), "expired");
  await court.take("C-1", "seal-record", add("seal"));
  await assert.rejects(anybody.record(register, "C-1"), { code: "NOT_FOUND" });
});
