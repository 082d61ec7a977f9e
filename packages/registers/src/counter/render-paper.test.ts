// What the counter's papers say and hide. A stand-in for the thread keeps what it is asked to print.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openSealedPdf, parseProofFile, parseStatement, sealPdf, sha256 } from "@attestry/core";
import type { HiddenArea } from "@attestry/core/client";
import { parseProfile, type StampLayout } from "@attestry/core/internal/register";
import { closedSubject, parseRules, recordSubject } from "@attestry/core/register";
import type { EventKind } from "@attestry/notary/internal/access";
import { capacityOf, sourcesOf } from "../../../core/src/statement/capacity.ts";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import type { CopyCertificate } from "../../../notary/src/pdf/pades/certified-copy.ts";
import type { Endorsement } from "../../../notary/src/pdf/pades/endorsement.ts";
import type { IssuedPaper, Paper } from "../../../notary/src/pdf/paper.ts";
import { openCounter } from "../../test-kit/open-counter.ts";
import { loadTemplates } from "../store/state/templates.ts";
import { type PaperKind, type PaperRequest, renderPaper, renderSpecimen } from "./render-paper.ts";

type Values = PaperRequest["fieldValues"];

const template = loadTemplates().get("instruments") ?? assert.fail();
const [rules, profile] = [parseRules(template.rules), parseProfile(template.profile)];
const areas = [1, 2].map((page) => ({ page, left: 0.1, top: 0.2, width: 0.3, height: 0.4 }));
const feeLines = [
  { label: { en: "First page" }, count: 1, amount: 1000 },
  { label: { en: "Further pages" }, count: 2, amount: 1700 },
];
const recorded = { recorded: "2031-03-04T10:00:00+00:00", clerk: "Cleo" };
const instrument: Values = {
  ...recorded,
  kind: "deed",
  pages: "2",
  copy: "redacted",
  protected: "ZORN, AL",
  "counter-scan": "5".repeat(64),
  "counter-hidden": JSON.stringify(areas),
  "counter-bill": JSON.stringify({ currency: "USD", lines: feeLines, total: 2700, stampFormat: 2 }),
};
const plain = (text: string): string => text.replaceAll(/\s/g, " ");

test("papers", async (t) => {
  const { access, notary } = await openCounter(t);
  const signed = testPdf("Signed");

  function createOrder(fieldValues: Values, change: Partial<PaperRequest> = {}) {
    const stamps: {
      readonly pages: string[][];
      readonly hidden: readonly HiddenArea[];
      readonly footers: readonly string[];
    }[] = [];
    const slips: Paper[] = [];
    const readers: string[] = [];
    let hidden: readonly HiddenArea[] = [];
    async function run(job: string, input: unknown, endorsement: Endorsement, certificate?: CopyCertificate) {
      const footers = certificate?.footersByPage ?? [];
      if (job === "paper") slips.push((input as IssuedPaper).original);
      else stamps.push({ pages: endorsement.linesByPage.map((lines) => lines.map(plain)), hidden, footers });
      return testPdf(job);
    }
    async function redraw(_key: string, _scan: unknown, areas: readonly HiddenArea[]) {
      hidden = areas;
      return testPdf("Pictures");
    }
    async function load(_register: string, _id: string, who: string) {
      readers.push(who);
      return { pdf: testPdf("Scan"), pages: 2 };
    }
    const order = {
      rules,
      profile,
      fieldValues,
      register: "instruments",
      number: "7",
      language: "en",
      clerk: "Ben",
      versions: [],
      listPublicParties: async () => [],
      recordedValues: fieldValues,
      context: { issuer: access.notaryIssuer, now: () => Date.parse("2031-05-06T10:00:00Z") / 1000, timeZone: "UTC" },
      notary: { origin: "notary.example", proofFile: notary.proofFile, signPdf: async () => signed },
      pdfWorker: { run },
      scans: { load },
      redrawnScans: { redraw, rebuild: async () => ({ pdf: testPdf("Shown") }) },
      ...change,
    } as unknown as PaperRequest;
    return { order, stamps, slips, readers };
  }

  async function print(kind: PaperKind, values: Values, change?: Partial<PaperRequest>) {
    const { order, stamps, slips, readers } = createOrder(values, change);
    const pdf = await renderPaper(order, kind);
    return { pdf, stamp: stamps[0], slip: slips[0], readers };
  }

  const refusals: Record<string, [PaperKind, Values, code: string]> = {
    "a certified copy that is withheld": ["certified", { copy: "withheld" }, "POLICY_FORBIDDEN"],
    "a certified copy after the erasure of `copy`": ["certified", { copy: undefined }, "POLICY_FORBIDDEN"],
    "a certified copy after the erasure of its areas": [
      "certified",
      { "counter-hidden": undefined },
      "POLICY_FORBIDDEN",
    ],
    "a certified copy whose areas cannot be read": ["certified", { "counter-hidden": '[{"page":1}]' }, "FATAL_CORRUPT"],
    "a certified copy without a scan": ["certified", { "counter-scan": undefined }, "NOT_FOUND"],
    "a stamped copy without a scan": ["stamped", { "counter-scan": undefined }, "NOT_FOUND"],
    "a receipt without a bill": ["receipt", { "counter-bill": undefined }, "NOT_FOUND"],
  };
  for (const [name, [kind, values, code]] of Object.entries(refusals))
    await t.test(`${name} is refused, and nothing is read or printed`, async () => {
      const { order, stamps, slips, readers } = createOrder({ ...instrument, ...values });
      await assert.rejects(renderPaper(order, kind), { code });
      assert.deepEqual([stamps, slips, readers], [[], [], []]);
    });

  const copies: Record<string, [PaperKind, Values, hidden: HiddenArea[], notes: string[]]> = {
    "a certified copy blacks out every area, and says so": ["certified", {}, areas, ["Certified", "Parts"]],
    "a certified copy says so for one area too": [
      "certified",
      { "counter-hidden": JSON.stringify(areas.slice(1)) },
      areas.slice(1),
      ["Certified", "Parts"],
    ],
    "a certified copy of a public instrument is whole": ["certified", { copy: "whole" }, [], ["Certified"]],
    "a stamped copy is whole, and not certified": ["stamped", {}, [], []],
    "a stamped copy is not withheld": ["stamped", { copy: "withheld" }, [], []],
  };
  for (const [name, [kind, values, hidden, notes]] of Object.entries(copies))
    await t.test(name, async () => {
      const { stamp } = await print(kind, { ...instrument, ...values });
      assert.deepEqual(stamp?.hidden, hidden);
      assert.deepEqual(
        [0, 1].map((page) => stamp?.footers[page]?.match(/Certified|Parts/g) ?? []),
        [notes, notes],
      );
    });

  await t.test("the first page gets the whole stamp, and a later page one line", async () => {
    const [first = [], second] = (await print("stamped", instrument)).stamp?.pages ?? [];
    assert.match(
      first.join("|"),
      /^notary.example\|Instrument 7\|Recorded March 4, 2031.*\|Deed · Pages: 2 · .*27\.00$/,
    );
    assert.deepEqual(second, ["Instrument 7, page 2 of 2"]);
  });

  await t.test("a stamp keeps the forms of time and money with which it was first printed", async () => {
    const earlierBill = JSON.stringify({ currency: "USD", lines: feeLines, total: 2700 });
    const [today, earlier] = await Array.fromAsync([instrument["counter-bill"], earlierBill], async (bill) =>
      (await print("stamped", { ...instrument, "counter-bill": bill })).stamp?.pages[0]?.join("|"),
    );
    assert.match(today ?? "", /10:00:00 AM UTC.*\$27\.00$/);
    assert.match(earlier ?? "", /10:00:00 UTC.*USD 27\.00$/);
  });

  await t.test("a stamp shows no field that is not public, and no field stands in for its own facts", async () => {
    const lines = ["{protected}", "{clerk}", "{kind}", "{pages}"].map((en) => ({ en }));
    const stamp: StampLayout = { ...(profile.stamp as StampLayout), lines };
    const printed = await print("stamped", { ...instrument, pages: "9" }, { profile: { ...profile, stamp } });
    assert.deepEqual(printed.stamp?.pages[0], ["Deed", "2"]);
  });

  await t.test("a rehearsal's stamp says on each page that it is one", async () => {
    const agency = { name: "Kent County", isRehearsal: true };
    const rehearsal = { agency, origin: "notary.example", proofFile: notary.proofFile, signPdf: async () => signed };
    const { stamp } = await print("stamped", instrument, { notary: rehearsal });
    assert.deepEqual(
      stamp?.pages.map((lines) => lines.at(-1)),
      ["REHEARSAL: NOT VALID", "REHEARSAL: NOT VALID"],
    );
  });

  await t.test("a copy is read under its requester's name, signed, and logged under its record", async () => {
    const { pdf, readers } = await print("certified", instrument);
    const { original, proof } = openSealedPdf(pdf) ?? assert.fail();
    assert.deepEqual([readers, Buffer.from(original)], [["Ben"], Buffer.from(signed)]);
    assert.equal(parseProofFile(proof).statement.subject, recordSubject("instruments", "7"));
  });

  await t.test("the log does not name the record of a copy from a closed register", async () => {
    const closed = { ...rules, visibility: { ...rules.visibility, public: [] } };
    const { proof } = openSealedPdf((await print("stamped", instrument, { rules: closed })).pdf) ?? assert.fail();
    assert.equal(parseProofFile(proof).statement.subject, closedSubject);
  });

  await t.test("only the copy's own proof names the sealed document that a closed register has copied", async () => {
    const pages = testPdf("Sealed");
    const { index } = await access.notaryIssuer.register(pages, { contentType: "application/pdf", subject: "Deed 4" });
    const sealed = sealPdf(pages, await notary.proofFile(index));
    const { order } = createOrder(instrument);
    // The copy is only signed, since the server's registers do not have this secret.
    let signedStatement: Uint8Array = new Uint8Array();
    async function register(file: Uint8Array, claims: EventKind) {
      signedStatement = await access.notaryIssuer.sign(file, claims);
      return { index: 0, leafHash: new Uint8Array(32) };
    }
    const issuer = { ...access.notaryIssuer, register };
    const { pdf } = await print("certified", instrument, {
      rules: { ...rules, visibility: { ...rules.visibility, public: [] } },
      context: { ...order.context, issuer, readBlindingSecret: async () => new Uint8Array(32) },
      notary: { ...order.notary, origin: notary.origin, proofFile: async () => signedStatement },
      scans: { ...order.scans, load: async (...query) => ({ ...(await order.scans.load(...query)), pdf: sealed }) },
    });
    const { statement } = parseProofFile(openSealedPdf(pdf)?.proof ?? assert.fail());
    assert.deepEqual(sourcesOf(statement), [{ index, digest: sha256(pages), sealedDigest: sha256(sealed) }]);
    const logged = parseStatement(statement.entry);
    assert.deepEqual([capacityOf(logged), sourcesOf(logged)], ["copy", ["elsewhere"]]);
  });

  const linesOf = ({ title, subtitle, sections = [] }: Paper): string[] => [
    `${title}: ${subtitle}`,
    ...sections.flatMap(({ heading, rows = [] }) => [
      heading,
      ...rows.map((row) => plain(Object.values(row).join(": "))),
    ]),
  ];

  await t.test("a receipt lists the fees, and no protected name", async () => {
    const { slip = assert.fail() } = await print("receipt", { ...instrument, recorded: undefined });
    assert.deepEqual(linesOf(slip), [
      ...["Receipt: Recorded instruments · Number 7", "Document", "Kind: Deed", "Pages: 2", "Clerk: Cleo", "Fees"],
      ...["First page: $10.00: line", "Further pages: $17.00: 2 × $8.50: line", "Total: $27.00: total"],
    ]);
  });

  await t.test("the receipt of a rejected paper is a notice with the reason", async () => {
    const { slip = assert.fail() } = await print("receipt", { ...recorded, reason: "Not signed" });
    assert.match(
      linesOf(slip).join("|"),
      /^Notice of Rejection: .* 7\|Document\|Received: March 4, 2031[^|]*\|Reason: Not signed\|Clerk: Cleo$/,
    );
  });

  await t.test("a specimen is marked as one, and is not logged", async () => {
    const [{ order, stamps }, { size }] = [createOrder({}), notary.status.head];
    await renderSpecimen(order, { kind: "deed" });
    assert.deepEqual([stamps[0]?.pages[0]?.at(-1), notary.status.head.size], ["SPECIMEN", size]);
  });
});
