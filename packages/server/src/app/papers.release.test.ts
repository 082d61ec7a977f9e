// Every paper that the agency issues, in both languages, as its reader sees it. ATTESTRY_TEST_SCREENSHOTS=1 saves them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { openSealedPdf, parseProofFile } from "@attestry/core";
import PDFDocument from "pdfkit";
import { finishDocument } from "../../../notary/src/pdf/pdf-document.ts";
import { createLongScan } from "../../../notary/test-kit/long-scan.ts";
import { checkTags, noTagReader, readTags } from "../../../notary/test-kit/pdf-tags.ts";
import { noScanner, scan } from "../../../notary/test-kit/scan.ts";
import { loadTemplates } from "../../../registers/src/store/state/templates.ts";
import { officeAt, paper, secretArea, startInstruments, textOf } from "../../../registers/test-kit/counter.ts";
import { countyAt, createPeople, populate } from "../../../registers/test-kit/county.ts";
import { extractOf } from "../../test-kit/names.ts";
import { startTestServer } from "../../test-kit/notary.ts";
import { listServerSources, repositoryRoot } from "../../test-kit/server-sources.ts";

const agency = { name: "Kent County", seal: extractOf([]).agency?.seal as { type: string; bytes: Buffer } };
const corners = [
  [-101.895, 44.7985],
  [-101.895, 44.7981],
  [-101.8946, 44.7982],
  [-101.8945, 44.7985],
  [-101.895, 44.7985],
];
const outline = JSON.stringify({ type: "Polygon", coordinates: [corners] });
const machineText =
  /[{}]|[0-9a-f]{16}|\b(register|urn|ni):\S|USD|UTC|\b(notary|log|issuer|checkpoint|hash|sha-256|ledger|attestry|bitácora|emisor)\b/i;

const spanishText = /\b(el|la|del|que|Página|Documento)\b/;

const pagesOf = (pdf: Uint8Array): string[] =>
  textOf(pdf)
    .split("\f")
    .slice(0, -1)
    .map((text) => text.replaceAll(/\s+/g, " "));
const sizesOf = (pdf: Uint8Array): string[] =>
  String(execFileSync("pdfinfo", ["-l", "9", "-"], { input: pdf })).match(/\d+ x \d+/g) ?? [];

function save(name: string, pdf: Uint8Array): void {
  if (!process.env["ATTESTRY_TEST_SCREENSHOTS"]) return;
  mkdirSync(".tmp/screenshots", { recursive: true });
  writeFileSync(`.tmp/screenshots/${name.replaceAll(" ", "-")}.pdf`, pdf);
}

test("only the frame lays out a paper", () => {
  const callersOf = (name: string): string[] =>
    listServerSources()
      .filter((path) =>
        new RegExp(`(?<!function )\\b${name}[(,]`).test(readFileSync(join(repositoryRoot, path), "utf8")),
      )
      .filter((path) => !path.includes("/entry-points/"));
  assert.deepEqual(callersOf("createPdfDocument"), ["packages/notary/src/pdf/paper.ts"]);
  // A new one belongs among the papers below.
  assert.deepEqual(callersOf("createPaper"), [
    "packages/notary/src/pdf/certificate.ts",
    "packages/notary/src/pdf/extract.ts",
    "packages/notary/src/pdf/record-certificate.ts",
    "packages/notary/src/pdf/worker.ts", // the audit's report, which `audit-report.release.test.ts` checks
    "packages/registers/src/counter/worker.ts",
  ]);
});

test("papers", { skip: noScanner || noTagReader }, async (t) => {
  const server = await startTestServer(t, { agency, timeZone: "America/Chicago" });
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const holders = [{ name: "Sam Okafor", key: people.owner.party, share: [1, 1] as const }];
  const parcels = [{ number: "P-1089", area: 1081 }];
  const title = { number: "1089", holders, parcels, fields: { place: "303 River Street", outline } };
  await county.admin.importRecords("land", { records: [title] });
  await county.apply({ about: ["births", "B1", "certify"] }, people.mother, people.clerk);
  const { clerk, stranger, record } = officeAt(server.url, await startInstruments(server));
  const { number: deed } = await record(await paper("DEED", "", 2), "deed", "WREN, OTTO", "LARK, IDA");
  const { number: redacted } = await record(createLongScan(2), "lien", "WREN", "LARK", { hidden: [secretArea] });
  const { number: rejected } = await clerk.reject({ request: "paper 1", reason: "It is not signed" });
  const stamped = await clerk.paper(deed, "stamped-copy");
  const entry = parseProofFile(openSealedPdf(stamped)?.proof ?? assert.fail()).receipts[0]?.index;

  type Language = "en" | "es";
  const certificateOf = (index: unknown) => async (language: Language) =>
    (await server.fetch(`/v1/entries/${index}/certificate.pdf?lang=${language}`)).bytes();
  const specimenOf = (template: string) => (language: Language) => {
    const { rules = "", profile = "" } = loadTemplates().get(template) ?? {};
    return county.admin.previewCertificate({ rules, profile, language });
  };
  const nobody = /without an officer’s review|sin revisión ni firma/;
  const cleo = /(Issued by|Expedido por) Cleo Clerk/;
  const signed = /(Signed electronically by|Firmado electrónicamente por) /;
  const papers: Record<string, [(language: Language) => Promise<Uint8Array>, officer: RegExp, address?: string]> = {
    extract: [
      async (language) => (await county.admin.extract("land", "1089", language)).pdf,
      nobody,
      "/registers/land/extracts/1089?",
    ],
    "birth certificate": [
      (language) => county.admin.certificate("births", "B1", language),
      signed,
      "/registers/births/extracts/B1?",
    ],
    "marriage specimen": [
      specimenOf("marriages"),
      /nobody has signed it|nadie lo ha firmado/,
      "/registers/marriages/extracts/",
    ],
    "certificate of a copy": [certificateOf(entry), nobody, `/entry/${entry}`],
    "certificate of the first entry": [certificateOf(0), nobody, "/entry/0"],
    "copy by a clerk": [
      (language) => clerk.paper(deed, "certified-copy", language),
      cleo,
      `/registers/instruments/copies/${deed}?version=1&pages=2&issued=`,
    ],
    "copy for a visitor": [
      (language) => stranger.paper(redacted, "certified-copy", language),
      nobody,
      `/registers/instruments/copies/${redacted}?`,
    ],
    receipt: [(language) => clerk.paper(deed, "receipt", language), cleo, `/registers/instruments/records/${deed}`],
    rejection: [(language) => clerk.paper(rejected, "receipt", language), cleo],
  };
  for (const [name, [issue, officer, address]] of Object.entries(papers))
    for (const language of ["en", "es"] as const)
      await t.test(
        `${name} (${language}): the first page is the agency's, in an office's words and language`,
        async () => {
          const pdf = await issue(language);
          save(`${name} ${language}`, pdf);
          assert.match(checkTags(pdf), /^Document .*Kent County.* H1 /);
          const pages = pagesOf(pdf);
          const [firstPage = ""] = pages;
          assert.match(firstPage, /^ ?Kent County .*Kent County (certifies|has ).*\d:\d\d:\d\d [AP]M C[SD]T/);
          assert.doesNotMatch(firstPage, spanishText);
          const translation = pages.find((text) => spanishText.test(text));
          if (language === "en") assert.equal(translation, undefined);
          else
            assert.match(
              translation ?? "",
              /^ ?Kent County .*Traducción.*Kent County (certifica|(no )?inscribió).*\d:\d\d:\d\d .{2,5} C[SD]T/,
            );
          for (const page of [firstPage, translation ?? firstPage]) {
            assert.match(page, officer);
            assert.doesNotMatch(page, machineText);
          }
          if (address !== undefined) assert.ok(scan(pdf).startsWith(server.url + address), scan(pdf));
        },
      );

  for (const kind of ["stamped-copy", "certified-copy"] as const)
    await t.test(`the recorded pages of a ${kind} are the same, whatever language is asked for`, async () => {
      const recordedPages = async (language: Language) => pagesOf(await clerk.paper(deed, kind, language)).slice(-2);
      const inEnglish = await recordedPages("en");
      assert.match(inEnglish[0] ?? "", /Instrument \S+ Recorded /);
      assert.deepEqual(await recordedPages("es"), inEnglish);
    });

  await t.test("a receipt names the parties, but only those that the public index shows", async () => {
    assert.match(pagesOf(await clerk.paper(deed, "receipt"))[0] ?? "", /Grantor WREN, OTTO Grantee LARK, IDA/);
    const { number } = await record(await paper("DD-214", "", 1), "military-discharge", "FINCH, AL", "ARMY");
    assert.doesNotMatch(textOf(await clerk.paper(number, "receipt")), /FINCH/);
  });

  await t.test("a parcel is drawn, and its area is estimated in acres", async () => {
    const { pdf } = await county.admin.extract("land", "1089");
    assert.match(pagesOf(pdf)[0] ?? "", /1,081 m² \(about 0\.27 acres\) 50 ft North is up/);
    assert.match(Buffer.from(pdf).toString("latin1"), /\/Alt \(The boundary: about 130 ft from west to east/);
  });

  await t.test("a stamp's text can be searched", () => {
    save("stamped", stamped);
    assert.match(
      pagesOf(stamped)[0] ?? "",
      new RegExp(`Instrument ${deed} Recorded .* [AP]M C[SD]T Deed · .* \\$18\\.50`),
    );
  });

  await t.test("a stamped copy is tagged", () => {
    assert.match(
      checkTags(stamped),
      /^Document P .*Kent County Instrument .* P \(block\) "DEED" P \(block\) "DEED, continued"/,
    );
  });

  await t.test("a certified copy is read in its order: certificate, stamp, pages", async () => {
    const scanCopy = await stranger.paper(redacted, "certified-copy");
    assert.match(checkTags(scanCopy), /Certified Copy.* Figure .*Recorded .* Figure .* Figure/);
    assert.match(readTags(scanCopy).figures.join("|"), /QR code .*\|Page 1 of 2 .* a picture.*\|Page 2 of 2 /);
    const { number } = await record(await clerk.paper(rejected, "receipt"), "deed", "OAK", "BIRCH");
    const copy = await stranger.paper(number, "certified-copy");
    save("copy of a tagged document", copy);
    assert.match(checkTags(copy), /^Document .*Certified Copy.*Recorded .* Document .* H1 .*It is not signed/);
    assert.ok(!execFileSync("pdfinfo", ["-meta", "-"], { input: copy }).includes("pdfuaid"), "it claims no PDF/UA");
  });

  await t.test("a certified copy has a line on each page, and keeps the size of each", async () => {
    const doc = new PDFDocument({ size: "LEGAL" }).text("PLAT").addPage({ size: "LETTER", layout: "landscape" });
    Object.assign(doc.text("MAP").addPage({ size: "LETTER" }).text("TURNED").page.dictionary.data, { Rotate: 90 });
    const { number } = await record(await finishDocument(doc), "deed", "OAK", "BIRCH");
    const copy = await stranger.paper(number, "certified-copy");
    save("copy of three sizes", copy);
    assert.deepEqual(sizesOf(copy), ["612 x 1008", "612 x 1008", "792 x 612", "612 x 792"]);
    assert.deepEqual(
      pagesOf(copy).map((text) => /Certified copy of \S+ issued .* (Page \d of 3)/.exec(text)?.[1]),
      [undefined, "Page 1 of 3", "Page 2 of 3", "Page 3 of 3"],
    );
  });

  await t.test(
    "a page with a comment, which would not shrink along, is copied as a picture with its words",
    async () => {
      const doc = new PDFDocument().text("LEASE").note(72, 172, 20, 20, "A comment");
      const { number } = await record(await finishDocument(doc), "lease", "OAK", "BIRCH");
      const copy = await stranger.paper(number, "certified-copy");
      assert.match(checkTags(copy), /LEASE/);
      assert.ok(!Buffer.from(copy).includes("A comment"));
    },
  );

  await t.test("a visitor cannot choose the site that a sealed copy leads to", async () => {
    const url = `${server.url}/v1/registers/instruments/records/${deed}/certified-copy`;
    const headers = { host: "elsewhere.example", "content-type": "application/json" };
    const copy = await new Promise<Buffer>((resolve, reject) =>
      request(url, { method: "POST", headers }, (response) => resolve(buffer(response)))
        .on("error", reject)
        .end("{}"),
    );
    assert.match(pagesOf(copy)[0] ?? "", /^(?!.*(elsewhere|scan the code)).*Certified Copy/);
  });

  await t.test("the agency words the sentence, but cannot make an officer sign for a visitor", async () => {
    const profile = JSON.parse((await county.anybody.profile("instruments")).text);
    const propose = (copy: string) =>
      county.admin.proposeProfile(
        "instruments",
        JSON.stringify({ ...profile, papers: { copy, custodian: "Jo Roe, Recorder" } }),
      );
    await assert.rejects(propose("A copy of {grantor}."), /papers: "grantor" is not one of agency, number/);
    await propose("State of Michigan. {agency} attests {number}.");
    const [cover = ""] = pagesOf(await stranger.paper(deed, "certified-copy"));
    assert.match(
      cover,
      new RegExp(`Michigan. Kent County attests ${deed}. Custodian of the records: Jo Roe, Recorder`),
    );
    assert.match(cover, nobody);
  });
});
