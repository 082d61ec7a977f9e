// Registering one change leaves the record's other applications in the queue.

import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { type ApplicationState, createRegisterDataClient } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { type Action, openCorrectionOffice, people as signers } from "../../test-kit/correction-office.ts";
import { paper } from "../../test-kit/counter.ts";
import { countyAt, createPeople, populate } from "../../test-kit/county.ts";
import { openCourt } from "../../test-kit/court.ts";
import { answer, clientOf, hashOf, type Person } from "../../test-kit/register.ts";

const sale = (from: Person, to: Person): Change[] => [
  { verb: "move", from: { party: from.party }, to: { party: to.party }, share: [1, 1] },
];
const lien = ({ party }: Person): Change[] => [{ verb: "add", kind: "lien", party, amount: 100, currency: "USD" }];

test("applications that overlap", async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  const { admin, anybody, apply } = county;
  const { owner, buyer, lender, stranger, officer, senior, clerk, judge, mother } = people;
  await populate(county, people);
  const read = (register: string, { application }: ApplicationState) => admin.application(register, application);
  async function approve(register: string, lodged: ApplicationState, ...signers: Person[]) {
    for (const { sign } of signers)
      await anybody.approve(register, lodged.application, await sign(hashOf(await read(register, lodged))));
    return read(register, lodged);
  }

  await t.test("two liens behind a sale are approved again, and keep their order", async () => {
    const selling = await apply({ about: ["land", "1", "transfer"], change: sale(owner, buyer) }, owner, buyer);
    const rival = await apply({ about: ["land", "1", "transfer"], change: sale(owner, stranger) }, owner, stranger);
    const first = await apply({ about: ["land", "1", "file-lien"], change: lien(lender) }, lender, officer, senior);
    const second = await apply({ about: ["land", "1", "file-lien"], change: lien(mother) }, mother, officer, senior);
    const { affects = [] } = await read("land", selling);
    assert.deepEqual(
      affects.map(({ application }) => application),
      [rival, first, second].map(({ application }) => application),
    );

    const behindLiens = await apply({ about: ["land", "1", "file-lien"], change: lien(stranger) }, stranger);
    assert.equal((await read("land", behindLiens)).affects, undefined, "the others are decided before it");
    await anybody.withdraw(
      "land",
      behindLiens.application,
      await answer(stranger, "withdrawal", hashOf(behindLiens), "x"),
    );

    await approve("land", selling, officer);
    const overtaken = await read("land", first);
    assert.deepEqual(
      [overtaken.state, overtaken.lodgedAt, overtaken.reapproval?.signedVersion, overtaken.missing?.length],
      ["waiting", first.lodgedAt, 1, 3],
    );
    await assert.rejects(anybody.approve("land", first.application, await officer.sign(hashOf(first))), {
      message: /Read the application again/,
    });

    assert.equal((await approve("land", second, mother, officer, senior)).reason, "EARLIER");
    assert.equal((await approve("land", first, lender, officer, senior)).state, "registered");
    assert.equal((await approve("land", second, mother, officer, senior)).state, "registered");
    const { entries } = await admin.record("land", "1");
    assert.deepEqual(
      entries.map(({ party, rank }) => [party, rank]),
      [
        [lender.party, 1],
        [mother.party, 2],
      ],
    );

    // The second sale held up neither lien. It is in the officer's list until the officer refuses it.
    const { applications } = await anybody.applications("land", { party: officer.party });
    assert.deepEqual(
      applications.map(({ application, reason }) => [application, reason]),
      [[rival.application, "IMPOSSIBLE"]],
    );
    const { reason, approval } = await answer(officer, "refusal", hashOf(rival), "The title was sold.");
    assert.equal((await anybody.refuse("land", rival.application, reason, approval)).state, "refused");
  });

  await t.test("service and a request to seal outlast an extension, with their values and documents", async () => {
    const register = "court-orders";
    const court = await openCourt(server, { judge, clerk });
    await court.enter("7", { "last-day": "2090-01-01" });
    const motion = await paper("motion to seal");
    const extension = await apply({ about: [register, "7", "extend"], set: { "last-day": "2091-01-01" } }, clerk);
    const servedOn = new Date().toISOString().slice(0, 10);
    const service = await apply(
      { about: [register, "7", "serve"], change: [{ verb: "add", kind: "service" }], set: { "served-on": servedOn } },
      clerk,
    );
    const sealing = await apply(
      {
        about: [register, "7", "seal-record"],
        change: [{ verb: "add", kind: "seal" }],
        instrument: encodeHex(sha256(motion)),
      },
      clerk,
    );
    await clientOf(server, clerk).addDocument(register, sealing.application, motion, "motion.pdf");

    const affectedBySealing = (await read(register, sealing)).affects?.map(({ name }) => name);
    assert.deepEqual(affectedBySealing, ["extend", "serve"], "an urgent step goes first");

    await approve(register, extension, judge);
    assert.equal((await read(register, service)).values?.[0]?.value, servedOn);
    assert.equal((await approve(register, sealing, clerk, judge)).state, "registered");
    assert.equal((await clientOf(server, judge).documents(register, sealing.application)).length, 1);
    await assert.rejects(anybody.application(register, service.application), { code: "NOT_FOUND" });
    assert.equal((await approve(register, service, clerk)).state, "registered");
  });

  await t.test("a correction of the original record does not outlast an adoption", async () => {
    const { entries } = await admin.record("births", "B1");
    const ended = entries.map(({ id }): Change => ({ verb: "end", entry: id }));
    const adoption = await apply(
      { about: ["births", "B1", "adopt"], change: ended, set: { name: "New" } },
      judge,
      senior,
    );
    const correction = await apply({ about: ["births", "B1", "correct"], set: { name: "Original" } }, mother);
    assert.equal(correction.state, "waiting");

    await anybody.approve("births", adoption.application, await officer.sign(hashOf(adoption)));
    await assert.rejects(anybody.approve("births", correction.application, await mother.sign(hashOf(correction))), {
      code: /CONFLICT_EXISTS|NOT_FOUND/,
    });
    assert.deepEqual((await admin.record("births", "B1")).applications, []);
  });

  await t.test("an officer's signature as the buyer is not the officer's approval", async () => {
    await admin.importRecords("land", { records: [{ number: "2", holders: [{ key: owner.party, share: [1, 1] }] }] });
    const purchase = await apply({ about: ["land", "2", "transfer"], change: sale(owner, officer) }, owner, officer);
    assert.deepEqual([purchase.state, purchase.reason], ["waiting", "OWN_INTEREST"]);
  });

  await t.test("a judge may freeze a title in the court's name, but is told why not their own title", async () => {
    const titleOf = (number: string, { party }: Person) => ({
      number,
      holders: [{ key: party, share: [1, 1] as const }],
    });
    await admin.importRecords("land", { records: [titleOf("3", owner), titleOf("4", judge)] });
    const change: Change[] = [{ verb: "add", kind: "freeze", party: judge.party }];

    assert.equal((await apply({ about: ["land", "3", "freeze"], change }, judge)).state, "registered");
    assert.equal((await apply({ about: ["land", "4", "freeze"], change }, judge)).reason, "OWN_INTEREST");
  });

  await t.test("an officer cannot refuse a lien on their own land", async () => {
    await admin.importRecords("land", {
      records: [{ number: "13", holders: [{ key: officer.party, share: [1, 1] }] }],
    });
    const filed = await apply({ about: ["land", "13", "file-lien"], change: lien(lender) }, lender, senior);
    const { reason, approval } = await answer(officer, "refusal", hashOf(filed), "Not on my land.");
    await assert.rejects(anybody.refuse("land", filed.application, reason, approval), { code: "POLICY_FORBIDDEN" });
  });

  await t.test("the seller's pending mortgage does not pass to the buyer", async () => {
    await admin.importRecords("land", { records: [{ number: "14", holders: [{ key: owner.party, share: [1, 1] }] }] });
    const selling = await apply({ about: ["land", "14", "transfer"], change: sale(owner, buyer) }, owner, buyer);
    const change: Change[] = [{ verb: "add", kind: "mortgage", party: lender.party }];
    const loan = await apply({ about: ["land", "14", "charge"], change }, owner, officer);
    await approve("land", selling, officer);
    assert.equal((await read("land", loan)).reason, "IMPOSSIBLE");
  });

  await t.test("the seller can still release an easement", async () => {
    const holders = [{ key: owner.party, share: [1, 1] as const }];
    await admin.importRecords("land", {
      records: [{ number: "15", holders, entries: [{ kind: "easement", key: owner.party }] }],
    });
    const change = (await admin.record("land", "15")).entries.map(({ id }): Change => ({ verb: "end", entry: id }));
    const selling = await apply({ about: ["land", "15", "transfer"], change: sale(owner, buyer) }, owner, buyer);
    const release = await apply({ about: ["land", "15", "discharge"], change }, owner);
    await approve("land", selling, officer);
    assert.equal((await approve("land", release, owner, officer)).state, "registered");
  });

  await t.test("a lien cannot take a better rank under the cover of a name", async () => {
    const cover = { verb: "set", field: "name", digest: "1".repeat(64), ranks: ["1.0"] } as const;
    const filing = apply({ about: ["land", "1", "file-lien"], change: [...lien(stranger), cover] }, stranger);
    await assert.rejects(filing, { code: "MALFORMED_STEP", message: /order of the charges/ });
  });

  await t.test("the audit finds nothing", async () => {
    await server.close();
    assert.deepEqual(await Array.fromAsync(auditData({ data: server.data })), []);
  });
});

test("what the first application changes about a party does not stop the second", async (t) => {
  const office = await openCorrectionOffice(t, ["land"]);
  const { buyer, lender, clerk, officer, senior } = signers;
  const row = {
    holders: [{ name: "Pat Paper", share: [1, 1] as const }],
    entries: [{ kind: "mortgage", name: "Old" }],
  };

  /** Files both, registers the first, and has the second approved again. Resolves to the title. */
  async function registerBoth(first: Action, second: Action) {
    const title = await office.open("land", { step: "take-over", row });
    const [earlier, later] = [await title.lodge(first), await title.lodge(second)];
    await office.approve("land", earlier, clerk, officer, senior);

    const overtaken = await office.admin.application("land", later.application);
    assert.equal((await office.approve("land", overtaken, second.by ?? clerk, officer, senior)).state, "registered");
    return title.read();
  }

  await t.test("two liens each give their claimant's name", async () => {
    const entry = { kind: "lien", party: lender.party, amount: 5, currency: "USD" };
    const lienFor = (text: string, name: string): Action => ({
      step: "file-lien",
      by: lender,
      change: [(_, draft) => draft.addEntry(entry, { name, text }, false)],
    });
    const { number, entries } = await registerBoth(lienFor("roof", "Acme"), lienFor("walls", "Acme Inc."));
    assert.partialDeepStrictEqual(entries, [
      { name: "Acme", text: "roof" },
      { name: "Acme", text: "walls" },
    ]);

    const { url, token } = office.server;
    const erasure = { holders: ["Acme Inc."], order: "7".repeat(64), reason: "A court order." };
    assert.equal((await createRegisterDataClient({ url, token }).erase("land", number, erasure)).erased, 1);
  });

  await t.test("a mortgage is assigned on paper while the owner gets a key", async () => {
    const identify: Action = {
      step: "identify",
      by: buyer,
      change: [
        ({ holders }, draft) => draft.moveShare({ party: holders[0]?.party ?? "" }, buyer.party, [1, 1], undefined),
      ],
    };
    const assign: Action = {
      step: "assign-on-paper",
      change: [
        { verb: "add", kind: "mortgage", party: lender.party },
        ({ entries }) => ({ verb: "end", entry: entries[0]?.id ?? "" }),
      ],
    };
    assert.partialDeepStrictEqual((await registerBoth(identify, assign)).entries, [{ party: lender.party, rank: 1 }]);
  });

  await t.test("the audit finds nothing", () => office.audit());
});
