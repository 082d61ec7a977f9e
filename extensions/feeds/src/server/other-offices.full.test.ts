// Three nights each of a recorder with ACRIS's layout, a birth register, a court and a land register.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient, createRegisterClient, type FeedAlarm } from "@attestry/core/client";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { encodeStep } from "@attestry/core/register";
import type { FeedMapping } from "@attestry/intake/feed";
import { testPdf } from "../../../../packages/core/test-kit/pdf.ts";
import { createPerson, hashOf } from "../../../../packages/registers/test-kit/register.ts";
import { auditData } from "../../../../packages/server/src/app/audit/audit-data.ts";
import { countsOf, startFeedOffice, tiffOf } from "../../test-kit/server/feeds.ts";

const kindsOf = (alarms: readonly FeedAlarm[]) => Object.fromEntries(alarms.map(({ number, kind }) => [number, kind]));

const acrisMapping: FeedMapping = {
  scope: "changes",
  tables: [
    {
      file: "master.csv",
      id: "{DOCUMENT ID}",
      number: { from: "{CRFN|nonzero}", or: "{DOCUMENT ID}" },
      correction: { from: "{RECORD TYPE}", codes: { C: "yes" }, otherwise: "" },
      deleted: { from: "{RECORD TYPE}", codes: { X: "yes" }, otherwise: "" },
      fields: {
        kind: { from: "{DOC. TYPE}", codes: { DEED: "deed", MTGE: "mortgage", SAT: "release" } },
        recorded: "{RECORDED / FILED|date}",
      },
      files: ["pages\\{DOCUMENT ID}_*.tif"],
    },
    {
      file: "parties.csv",
      id: "{DOCUMENT ID}",
      entries: [{ kind: { from: "{PARTY TYPE}", codes: { 1: "grantor", 2: "grantee" } }, name: "{NAME}" }],
    },
    {
      file: "legals.csv",
      isOptional: true,
      id: "{DOCUMENT ID}",
      entries: [{ kind: "parcel", name: "{BOROUGH}-{BLOCK}-{LOT}" }],
    },
    { file: "references.csv", isOptional: true, id: "{DOCUMENT ID}", refers: ["{REFERENCE BY CRFN|nonzero}"] },
  ],
};

function acrisExport(master: readonly string[], parties: readonly string[]) {
  return {
    "master.csv": ["DOCUMENT ID,RECORD TYPE,CRFN,DOC. TYPE,RECORDED / FILED", ...master].join("\n"),
    "parties.csv": ["DOCUMENT ID,PARTY TYPE,NAME", ...parties].join("\n"),
  };
}

const birthMapping: FeedMapping = {
  scope: "full",
  tables: [
    {
      file: "births.tsv",
      separator: "\t",
      number: "{born|year}-{no|pad6}",
      correction: "{amended}",
      fields: { name: "{first} {last}", "date-of-birth": "{born|date}", sex: "{sex}", father: "{father}" },
    },
  ],
};
const birthExport = (...rows: string[]) => ({
  "births.tsv": ["no,born,first,last,sex,father,amended", ...rows].join("\n").replaceAll(",", "\t"),
});

const courtMapping: FeedMapping = {
  scope: "full",
  tables: [
    {
      file: "orders.txt",
      separator: ";",
      hasHeader: false,
      width: 6,
      number: "{1}-{2}",
      state: { from: "{3}", codes: { A: "in force", S: "stayed" } },
      correction: "{6}",
      fields: {
        court: "Heron County Court",
        judge: "A. Lamb",
        "case-number": "{2}",
        petitioner: "{4}",
        confidential: "{5}",
      },
      files: ["{2}.pdf"],
    },
  ],
};

test("other offices' nights", async (t) => {
  const office = await startFeedOffice(t, { registers: ["instruments", "births", "court-orders", "land"] });
  const { server, admin, registrar, staff, anybody, deliver } = office;
  const valuesOf = async (register: string, number: string) =>
    Object.fromEntries((await staff.record(register, number)).fields.map(({ name, value }) => [name, value]));
  const listOpen = (register: string) => registrar.listAlarms(register, { state: "open" });
  async function acceptAll(register: string): Promise<void> {
    for (const { id } of await listOpen(register))
      await registrar.decide(register, id, "accepted", "The office confirms it");
  }

  await t.test("ACRIS: only changes, four tables, and one TIFF for each page", async () => {
    const register = "instruments";
    const pages = Object.fromEntries(
      ["A_1", "A_2", "A_10", "B_1", "C_1"].map((page) => [`Pages/${page}.TIF`, tiffOf(page)]),
    );
    await office.setUp(register, acrisMapping);
    const first = await deliver(register, {
      ...acrisExport(
        ["A,A,2026001,MTGE,01/05/2026", "B,A,0,DEED,01/05/2026", "C,A,2026003,DEED,01/05/2026"],
        ['A,1,"OAK, BEN"', "B,1,ELM LLC", "C,1,FIR INC"],
      ),
      "legals.csv": "DOCUMENT ID,BOROUGH,BLOCK,LOT\nA,3,120,7",
      ...pages,
    });
    assert.deepEqual(countsOf(first), { added: 3 });
    assert.equal((await valuesOf(register, "2026001"))["pages"], "3");
    assert.equal((await office.findSteps(tiffOf("A_10")))[0]?.record, "2026001");
    assert.ok((await createCounterClient(register, { url: server.url }).paper("2026001", "certified-copy")).length > 0);

    const second = await deliver(register, {
      ...acrisExport(
        ["B,C,0,DEED,01/06/2026", "C,X,2026003,,", "D,A,2026004,SAT,01/06/2026", "E,A,2026005,WHAT,01/06/2026"],
        ["B,1,ELM LLC", "D,1,HERON BANK"],
      ),
      "references.csv": "DOCUMENT ID,REFERENCE BY CRFN \nD,2026001",
      "pages/D_1.tif": tiffOf("D_1"),
    });
    assert.deepEqual(countsOf(second), { added: 1, refused: 1, alarming: 2 });
    // Another day could hide the deed from a search by days, so its mark is not enough.
    const redated = (await listOpen(register)).find(({ number }) => number === "B") ?? assert.fail();
    await office.registrar.decide(register, redated.id, "accepted", "The stamp has that day");
    assert.equal((await valuesOf(register, "B"))["recorded"], "2026-01-06");
    assert.deepEqual((await anybody.record(register, "2026004")).links, [{ kind: "refers", record: "2026001" }]);

    const swapped = { ...acrisExport(["B,C,0,DEED,01/06/2026"], ["B,1,ELM LLC"]), "pages/B_1.tif": tiffOf("forged") };
    assert.deepEqual(countsOf(await deliver(register, swapped)), { alarming: 1 });
    assert.deepEqual(kindsOf(await listOpen(register)), { 2026003: "vanished", B: "file" });
  });

  await t.test("births: the officers approve, and the feed leaves alone what they have signed", async () => {
    const register = "births";
    const officer = createPerson();
    const senior = createPerson();
    const applicant = createPerson();
    const administrator = createRegisterClient({ url: server.url, token: server.token });
    await administrator.proposeOfficials(register, { officer: [officer.party], senior: [senior.party] });
    await staff.importRecords(register, {
      records: [{ number: "2020-000009", holders: [], fields: { name: "Old Book" } }],
    });
    await office.setUp(register, birthMapping);
    const proposal = (await admin.get(register)).proposed?.proposal ?? assert.fail();
    await anybody.approveRules(register, proposal, await officer.sign(proposal));
    await assert.rejects(admin.takeNow(register), { code: "POLICY_FORBIDDEN" });
    await anybody.approveRules(register, proposal, await senior.sign(proposal));
    const rows = [
      "1,12/30/2025,Al,Ash,M,Ed Ash,",
      "1,1/2/2026,Bo,Birch,F,,",
      "2,1/2/2026,Cy,Cedar,F,,",
      "3,1/3/2026,Di,Doe,F,,",
    ];
    assert.deepEqual(countsOf(await deliver(register, birthExport(...rows))), { added: 4 });
    await assert.rejects(anybody.record(register, "2025-000001"));

    const draft = createChangeDraft();
    const change = [draft.setField("name", "Cyd Cedar")];
    const step = {
      register,
      rules: (await anybody.rules(register)).hash,
      record: "2026-000002",
      version: 1,
      name: "correct",
      change,
    };
    const bytes = encodeStep({
      ...step,
      instruments: ["1".repeat(64)],
      applicant: applicant.party,
      at: { number: 0, time: 0 },
    });
    const lodged = await staff.apply(register, bytes, draft.values);
    for (const { sign } of [officer, applicant])
      await staff.approve(register, lodged.application, await sign(hashOf(lodged)));
    assert.deepEqual(countsOf(await deliver(register, birthExport(...rows))), { unchanged: 4 });

    const second = await deliver(
      register,
      birthExport(
        "1,12/30/2025,Al,Ash,M,,Y",
        "1,1/2/2026,Bo,Forged,F,,",
        "2,1/2/2026,Cyril,Cedar,F,,Y",
        "4,1/3/2026,Ed,Elm,Q,,",
        "9,1/1/2020,New,Name,F,,Y",
      ),
    );
    assert.deepEqual(countsOf(second), { corrected: 1, refused: 1, alarming: 4 });
    assert.deepEqual(second.lines?.flatMap(({ refusal }) => refusal?.code ?? []).sort(), ["value"]);
    const fatherless = (await listOpen(register)).find(({ number }) => number === "2025-000001") ?? assert.fail();
    await registrar.decide(register, fatherless.id, "accepted", "Entered in error");
    assert.equal((await valuesOf(register, "2025-000001"))["father"], "—");
    const signed = (await listOpen(register)).find(({ number }) => number === "2026-000002") ?? assert.fail();
    assert.deepEqual(signed.differences, [{ part: "record" }]);
    await assert.rejects(registrar.decide(register, signed.id, "accepted", "Why not"), /Somebody has signed/);
    assert.equal((await valuesOf(register, "2026-000002"))["name"], "Cyd Cedar");

    const moved = await admin.propose(register, {
      target: "register",
      publishes: "records",
      folder: "elsewhere",
      mapping: birthMapping,
    });
    assert.equal(moved.settings?.folder, register);
    assert.equal(moved.proposed?.settings.folder, "elsewhere");
  });

  await t.test("a court: orders with their PDFs, states, and what is confidential", async () => {
    const register = "court-orders";
    const pdfs = Object.fromEntries([1, 2, 3, 4].map((number) => [`${number}.pdf`, testPdf(`Order ${number}`)]));
    await office.setUp(register, courtMapping);
    const first = {
      "orders.txt": "2026;1;A;Al;no;\n2026;2;A;Bo;existence;\n2026;3;A;Cy;no;\n2026;4;A;Di;no;",
      ...pdfs,
    };
    assert.deepEqual(countsOf(await deliver(register, first)), { added: 4 });
    assert.equal((await office.findSteps(testPdf("Order 1")))[0]?.record, "2026-1");
    assert.deepEqual(await office.findSteps(testPdf("Order 2")), []);

    const second = {
      "orders.txt": "2026;1;S;Al;no;C\n2026;2;A;Bo;no;C\n2026;3;A;Cy;no;\n2026;5;Z;Ed;no;",
      ...pdfs,
      "3.pdf": testPdf("Forged"),
    };
    assert.deepEqual(countsOf(await deliver(register, second)), { corrected: 1, refused: 1, alarming: 3 });
    assert.equal((await anybody.record(register, "2026-1")).state, "stayed");
    await assert.rejects(anybody.record(register, "2026-2"), { code: "NOT_FOUND" });
    assert.deepEqual(kindsOf(await listOpen(register)), {
      "2026-2": "changed",
      "2026-3": "file",
      "2026-4": "vanished",
    });
    await acceptAll(register);
    assert.equal((await office.findSteps(testPdf("Order 4")))[0]?.ended?.reason, "revoked");
    assert.ok((await office.findSteps(testPdf("Order 3")))[0]?.order?.amendedOn);

    const third = { ...second, "orders.txt": `${second["orders.txt"]}\n2026;4;A;Di;no;C` };
    assert.deepEqual(countsOf(await deliver(register, third)), { unchanged: 3, refused: 1, alarming: 1 });
    await acceptAll(register);
    assert.equal((await anybody.record(register, "2026-4")).state, "in force");
  });

  await t.test("land: a row for each holder", async () => {
    const register = "land";
    const table = {
      file: "roll.csv",
      number: "{title}",
      correction: "{fix}",
      holders: [{ name: "{owner}", share: "{share}" }],
      parcels: ["{parcel}"],
    };
    const roll = (...rows: string[]) => ({ "roll.csv": ["title,parcel,owner,share,fix", ...rows].join("\n") });
    await office.setUp(register, { scope: "full", tables: [table] });
    assert.deepEqual(countsOf(await deliver(register, roll("1,P1,Al Ash,,", "1,P1,Bo Ash,,", "2,P2,Cy,1/2,"))), {
      added: 1,
      refused: 1,
    });
    assert.deepEqual(countsOf(await deliver(register, roll("1,P1,Al Ash,1/4,C", "1,P1,Di Doe,3/4,C"))), {
      corrected: 1,
    });
    const { holders } = await anybody.record(register, "1");
    assert.deepEqual((await staff.record(register, "1")).holders.map(({ name, share }) => `${name} ${share}`).sort(), [
      "Al Ash 1/4",
      "Di Doe 3/4",
    ]);
    assert.equal(holders.length, 2);
  });

  await t.test("the audit finds nothing", async () => {
    await server.close();
    assert.deepEqual(await Array.fromAsync(auditData({ data: server.data })), []);
  });
});
