// A county's paper is saved again, merged, scanned or photographed, and the page still leads to the office's version.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import PDFDocument from "pdfkit";
import { encode } from "uqr";
import { officeAt, paper, startInstruments } from "../../../../registers/test-kit/counter.ts";
import { startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { builtPortal, look, openPage } from "../../../test-kit/browser.ts";

const missingTool = ["qpdf", "pdftoppm"].find((tool) => spawnSync(tool, ["--help"]).error !== undefined);

function pdfWithCodes(texts: readonly string[]): Promise<Buffer> {
  const pdf = new PDFDocument();
  for (const [index, text] of texts.entries())
    for (const [y, row] of encode(text).data.entries())
      for (const [x, isBlack] of row.entries()) if (isBlack) pdf.rect(72 + 3 * x, 72 + 200 * index + 3 * y, 3, 3);
  pdf.fill("black").end();
  return buffer(pdf);
}

test("a copy leads to the office's version", { skip: missingTool && `needs ${missingTool}` }, async (t) => {
  const server = await startVaultServer(t, { portal: await builtPortal(), agency: { name: "Kent County" } });
  const office = officeAt(server.url, await startInstruments(server));
  const { number } = await office.record(await paper("Warranty Deed"), "deed", "WREN", "LARK");
  const copy = await office.clerk.paper(number, "certified-copy");
  const folder = temporaryFolder(t);
  const save = (name: string, bytes: Uint8Array): void => writeFileSync(join(folder, name), bytes);
  const runTool = (tool: string, args: string): void => void execFileSync(tool, args.split(" "), { cwd: folder });
  save("copy.pdf", copy);
  save("letter.pdf", await paper("Closing letter"));
  runTool("qpdf", "--object-streams=generate copy.pdf saved.pdf");
  runTool("pdftoppm", "-r 150 -jpeg -singlefile copy.pdf photo");
  const scan = new PDFDocument();
  scan
    .rotate(2)
    .image(readFileSync(join(folder, "photo.jpg")), 20, 0, { width: 580 })
    .end();
  save("scan.pdf", await buffer(scan));
  runTool("qpdf", "--empty --pages letter.pdf scan.pdf -- closing.pdf");

  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const leads = page.locator(".leads");
  async function drop(name: string, state = "complete"): Promise<void> {
    await page?.goto(server.url);
    await page?.locator(".verify > .file-drop input").setInputFiles(join(folder, name));
    await page?.locator(`.leads[data-search=${state}]`).waitFor();
    assert.equal(await page?.locator(".verdict").getAttribute("data-outcome"), "not_found");
  }

  for (const name of ["saved.pdf", "closing.pdf", "photo.jpg"])
    await t.test(`${name} is not verified, and has one link to its record`, async () => {
      await drop(name);
      assert.deepEqual(await leads.getByRole("link").allInnerTexts(), [`Open record ${number}`]);
      assert.equal(await page.locator(".verdict--caution h2").innerText(), "Compare with the agency’s record");
    });

  await t.test("the link opens the office's version to compare", async () => {
    await look(page, "verify-copy-leads");
    await leads.getByRole("link").click();
    await page.getByText("LARK").waitFor();
    assert.match(page.url(), new RegExp(`^${server.url}/registers/instruments/copies/${number}\\?version=`));
  });

  await t.test("a code of another site, or of another page here, is only text", async () => {
    const texts = [`https://kent.example/registers/instruments/copies/${number}`, `${server.url}/auth/local?code=1`];
    save("foreign.pdf", await pdfWithCodes(texts));
    await drop("foreign.pdf");
    assert.match(await page.locator(".verdict h2").innerText(), /^Not found/);
    assert.deepEqual((await page.locator(".leads__foreign").allInnerTexts()).toSorted(), texts.toSorted());
    assert.equal(await leads.getByRole("link").count(), 0);
    assert.doesNotMatch(await leads.innerText(), /Scan the QR code/);
    await look(page, "verify-foreign-code");
  });

  await t.test(
    "a picture that cannot be read is not said to have no code, and its number finds the record",
    async () => {
      save("damaged.png", Buffer.from("no picture"));
      await drop("damaged.png", "partial");
      assert.doesNotMatch(await leads.innerText(), /No QR code/);
      await leads.getByRole("searchbox").fill(number);
      await leads.getByRole("button").click();
      await page.locator(`a[href*="/records/${number}"]`).first().waitFor();
    },
  );

  await t.test("a download that broke off is called so", async () => {
    save("cut.pdf", copy.subarray(0, -500));
    await page.goto(server.url);
    await page.locator(".verify > .file-drop input").setInputFiles(join(folder, "cut.pdf"));
    await page.locator(".verdict", { hasText: "This file is incomplete" }).waitFor();
    assert.equal(await page.locator(".verdict").getAttribute("data-outcome"), "altered");
  });
});
