/** The promise "What leaves" for PDFs: a copy holds what the document's pages show, and nothing else. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { filledForm } from "../../../core/test-kit/pdf.ts";
import { sampleCases } from "../../../core/test-kit/runs.ts";
import {
  createDeed,
  deedsByHidingPlace,
  holdsMarker,
  marker,
  scannedPage,
  shownText,
  streamOf,
  textAt,
} from "../../../notary/test-kit/hiding-places.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { noPdfText, officeAt, startInstruments, textOf } from "../../test-kit/counter.ts";
import { opening } from "../../test-kit/county.ts";
import { caption, openCourt } from "../../test-kit/court.ts";

const countPictures = (pdf: Uint8Array): number =>
  String(execFileSync("pdfimages", ["-list", "-"], { input: pdf }))
    .trim()
    .split("\n").length - 2;

test("what leaves", { skip: noPdfText }, async (t) => {
  const server = await startTestServer(t);
  const { clerk, stranger, record } = officeAt(server.url, await startInstruments(server));
  const court = await openCourt(server);
  const recordDeed = async (pdf: Uint8Array) => (await record(pdf, "deed", "WREN", "LARK")).number;

  async function certifyOrder(document: Uint8Array): Promise<Uint8Array> {
    const number = `PO-${encodeHex(sha256(document)).slice(0, 8)}`;
    await court.take(number, "enter", { change: [opening], set: caption, document });
    return court.issueCopy(number);
  }

  for (const [place, deed] of sampleCases(Object.entries(deedsByHidingPlace), 16))
    await t.test(`no copy has what is in ${place}`, async () => {
      assert.ok(holdsMarker(deed), "the search finds the marker in the original");
      const number = await recordDeed(deed);
      const copies = {
        stamped: await clerk.paper(number, "stamped-copy"),
        certified: await stranger.paper(number, "certified-copy"),
      };

      for (const [kind, copy] of Object.entries(copies)) {
        assert.ok(!holdsMarker(copy), `the ${kind} copy has the marker`);
        assert.ok(textOf(copy).includes(shownText), `the ${kind} copy can be searched`);
      }
    });

  await t.test("the copy of a court's order is built in the same way", async () => {
    for (const place of ["an attachment", "an earlier revision", "the properties", "text under a black bar"]) {
      const copy = await certifyOrder(deedsByHidingPlace[place] as Buffer);
      assert.deepEqual([holdsMarker(copy), textOf(copy).includes(shownText)], [false, true], place);
    }
  });

  await t.test("the clerk hears of content outside the pages, and not of properties", async () => {
    const isNoticed = async (place: string) =>
      (await clerk.storeScan(deedsByHidingPlace[place] as Buffer)).hasUnseenContent;
    const places = ["an attachment", "an associated file", "the data of a form", "an earlier revision", "a note"];
    for (const place of [...places, "a hidden field", "a hidden layer", "text under a black bar", "a cropped picture"])
      assert.equal(await isNoticed(place), true, place);
    assert.equal(await isNoticed("the properties"), undefined);
  });

  await t.test("a font does not give away the letters of hidden text", async () => {
    const map = `1 begincodespacerange <00> <ff> endcodespacerange 1 beginbfchar <01> <${Buffer.from(marker, "utf16le").swap16().toString("hex")}> endbfchar`;
    const deed = createDeed({
      kids: "3 0 R 7 0 R",
      font: "/ToUnicode 6 0 R",
      content: `1 g ${textAt(72, 600, "hidden")}`,
      objects: [
        streamOf("", map),
        "<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents 8 0 R/Resources<</Font<</F1 5 0 R>>>>>>",
        streamOf("", textAt(72, 700, "Second page")),
      ],
    });
    assert.deepEqual([deed, await stranger.paper(await recordDeed(deed), "certified-copy")].map(holdsMarker), [
      true,
      false,
    ]);
  });

  await t.test("a page of text stays text, and a file of nothing but pages is stamped as it is", async () => {
    const deed = createDeed({ content: textAt(72, 600, "Lot 7") });
    const number = await recordDeed(deed);
    assert.equal(countPictures(await stranger.paper(number, "certified-copy")), 0);
    assert.ok(deed.equals((await clerk.paper(number, "stamped-copy")).subarray(0, deed.length)));
  });

  await t.test("a scan keeps its picture and its recognized text, whether that lies over or under it", async () => {
    const words = textAt(72, 500, "Recognized Muñoz".replace("ñ", "\\361"));
    const over = { ...scannedPage(`3 Tr ${words}`), font: "/Encoding/WinAnsiEncoding" };
    const under = { ...over, content: `${words} q 612 0 0 792 0 0 cm /P Do Q` };
    for (const parts of [over, under]) {
      const copy = await stranger.paper(await recordDeed(createDeed(parts)), "certified-copy");
      assert.match(textOf(copy), /Recognized\s+Muñoz/);
      assert.ok(Buffer.from(copy).includes("/Width 304"));
    }
  });

  await t.test("a scan in JPEG 2000 is not coded anew, which would make it several times as large", async () => {
    const copy = await certifyOrder(deedsByHidingPlace["a JPEG 2000 scan's metadata"] as Buffer);
    assert.ok(Buffer.from(copy).includes("/JPXDecode"));
  });

  await t.test("a filled field stays visible, and can be searched", async () => {
    const copy = await stranger.paper(await recordDeed(filledForm("Ida Lark")), "certified-copy");
    assert.match(textOf(copy), /Owner:\s+Ida\s+Lark/);
    const field = ["-f", "2", "-gray", "-r", "72", "-x", "200", "-y", "130", "-W", "100", "-H", "60", "-"];
    assert.ok(
      execFileSync("pdftoppm", field, { input: copy })
        .subarray(20)
        .some((gray) => gray < 64),
    );
  });

  const dynamic = streamOf("", "<config><dynamicRender>required</dynamicRender></config>");
  const refusals: Record<string, [fault: string, Buffer]> = {
    "a dynamic form": ["dynamic_form", createDeed({ catalog: "/NeedsRendering true" })],
    "an unmarked dynamic form": [
      "dynamic_form",
      createDeed({ catalog: "/AcroForm<</XFA 6 0 R>>", objects: [dynamic] }),
    ],
    "a portfolio": ["portfolio", createDeed({ catalog: "/Collection<<>>" })],
    "a lost page": ["damaged", createDeed({ kids: "3 0 R 9 0 R" })],
    "a page's lost content": ["damaged", createDeed({ page: "/Contents 9 0 R" })],
    "garbled content": [
      "damaged",
      createDeed({ page: "/Contents 6 0 R", objects: [streamOf("/Filter/FlateDecode", "x\x9c\xff\xff\xff")] }),
    ],
    "a lost picture": ["damaged", createDeed({ resources: "/XObject<</P 9 0 R>>", content: "/P Do" })],
  };
  for (const [name, [fault, pdf]] of Object.entries(refusals))
    await t.test(`${name} is refused at the desk, and is not certified as an order`, async () => {
      await assert.rejects(clerk.storeScan(pdf), { code: "MALFORMED_REQUEST", data: { fault, status: 400 } });
      await assert.rejects(certifyOrder(pdf), { code: "MALFORMED_REQUEST", data: { fault, status: 400 } });
    });
});
