/** A day at a records office, against the real program: a clerk on a laptop, a citizen, an evidence officer. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { createNotaryClient, type NotaryClient } from "@attestry/core/client";
import type { Locator, Page } from "playwright-core";
import { decode, film, withoutFfmpeg } from "../../agent/test-kit/videos.ts";
import { firstLine, run, start, temporaryHome } from "../../cli/test-kit/program.ts";
import { issue } from "../../core/test-kit/certificates.ts";
import { buildIfNeeded } from "../build.ts";
import { checkAccessibility, look, openBrowser, openPage, screenshot, widths } from "../test-kit/browser.ts";
import { deedPdf, seal } from "../test-kit/documents.ts";
import { dropPaths } from "../test-kit/drag.ts";
import { encodeVideo } from "../test-kit/media.ts";
import { testFile } from "../test-kit/records.ts";
import { readZip } from "../test-kit/zip.ts";

const agency = {
  name: "Kent County Deeds & Records",
  phone: "(616) 555-0100 ext. 4",
  email: "deeds@kent.example.gov",
};
const issuer = "https://deeds.kent.example.gov";
const laptop = { width: 1366, height: 650 };
const deed = testFile("2026-004711.pdf", await deedPdf("2026-004711"));
const corrected = testFile("2026-004711.pdf", await deedPdf("2026-004711", "$25,000"));

interface Office {
  readonly home: string;
  readonly url: string;
  readonly notary: NotaryClient;
  readonly clerk: Page;
  readonly citizen: Page;
}

test("a day at the office", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const office = await openOffice(t);
  await t.test("fifty scans: progress and proofs are visible, and system files are skipped", () => fiftyScans(office));
  await t.test("the page asks about a missing record number and about duplicates", () => questions(office));
  await t.test("a citizen sees signer, record, date and the file, also in print", (t) => result(t, office));
  await t.test("the QR code's page names record and agency; a bad URL shows an error page", (t) => qrCode(t, office));
  await t.test("the signer replaces and revokes, with a reason", () => amend(office));
  await t.test("two recordings of one case can be distinguished", () => recordings(office));
  await t.test("an exported package verifies", () => exportPackage(office));
  await t.test("an officer files a recording and exports a clip", { skip: withoutFfmpeg }, () => exportClip(office));
  await t.test("a root certificate is enrolled as Windows exports it", () => enrolRoot(office));
});

async function openOffice(t: TestContext): Promise<Office> {
  await buildIfNeeded();
  let stop = (): boolean => false;
  t.after(() => stop()); // registered first, so that the notary stops before its folder is removed
  const home = temporaryHome(t);
  write(join(home, "data/agency.json"), JSON.stringify({ ...agency, seal: "seal.svg" }));
  write(join(home, "data/seal.svg"), seal);
  const child = start(["up", "--data", "data", "--port", "0", "--json", "--no-ledger"], { home });
  stop = () => child.kill("SIGKILL");
  const { portalLink } = JSON.parse(await firstLine(child));
  const url = new URL(portalLink).origin;
  const [clerk, citizen] = [await openPage(t, portalLink, { viewport: laptop }), await openPage(t, url)];
  assert.ok(clerk && citizen);
  await clerk.getByRole("link", { name: "Certify a file" }).click();
  await clerk.getByLabel("Name in your statements").fill(issuer);
  await press(clerk, "Enroll this key");
  return { home, url, notary: createNotaryClient({ url }), clerk, citizen };
}

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeFileSync(path, content);
}

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const verdict = (page: Page, outcome: string) => page.locator(`.verdict[data-outcome=${outcome}]`);
const chooser = (page: Page) => page.locator(".file-drop:visible input").first();
const entriesOf = async ({ notary }: Office, content: Uint8Array) =>
  (await notary.find({ digest: sha256(content) })).entries;

async function inSight(locator: Locator): Promise<void> {
  await locator.page().waitForFunction(
    (element) => {
      const box = element?.getBoundingClientRect();
      return box !== undefined && box.top >= 0 && box.bottom <= innerHeight;
    },
    await locator.elementHandle(),
  );
}

/**
 * Scripts cannot look into the browser's PDF viewer. A screenshot of it has only a few hundred bytes until a page is
 * drawn.
 */
async function showsPdf(t: TestContext, page: Page, picture: string): Promise<void> {
  await page.locator(".preview :is(iframe, p)").waitFor();
  const skip = !(await page.evaluate(() => navigator.pdfViewerEnabled)) && "this browser has no PDF viewer";
  await t.test("the preview draws the PDF", { skip }, async () => {
    const deadline = AbortSignal.timeout(60_000);
    while ((await page.locator(".preview iframe").screenshot()).length < 5000) deadline.throwIfAborted();
    await screenshot(page, picture, { fullPage: false }); // the viewer goes blank while the screen is resized
    const readHeight = (): Promise<number> => page.locator(".preview iframe").evaluate((frame) => frame.clientHeight);
    const height = await readHeight();
    const top = await page.evaluate(() => scrollY);
    await press(page, "Enlarge");
    assert.ok((await readHeight()) > height);
    await press(page, "Reduce");
    await page.evaluate((to) => scrollTo(0, to), top);
  });
}

async function download(page: Page, button: string): Promise<ReturnType<typeof readZip>> {
  const [saved] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return readZip(readFileSync(await saved.path()));
}

async function fiftyScans({ clerk, home }: Office): Promise<void> {
  const scans = Array.from({ length: 48 }, (_, at) => `2026-00${4600 + at}.tif`);
  for (const name of [...scans, "brochure.proof", "Thumbs.db", "~$deed.docx", ".git/HEAD"])
    write(join(home, "scans", name), name);
  write(join(home, "scans", deed.name), deed.buffer);
  await clerk.getByText("Each file’s own name").click();
  await dropPaths(clerk.locator(".file-drop"), [join(home, "scans")]);
  for (const text of ["50 of 50 registered", "skipped: Thumbs.db, ~$deed.docx", "Download all proofs"])
    await inSight(clerk.getByText(text));
  await screenshot(clerk, "office-scans", { fullPage: false });
  await clerk.locator(".items__one").last().scrollIntoViewIfNeeded();
  await inSight(clerk.getByText("Download all proofs"));
  assert.equal((await download(clerk, "Download all proofs (ZIP)")).length, 50);
  await press(clerk, "Clear the list");
}

async function questions(office: Office): Promise<void> {
  const { clerk } = office;
  const scan = testFile("again.tif", Buffer.from("2026-004600.tif"));
  const annex = testFile("annex.txt", Buffer.from("annex"));
  const numbers = async ({ buffer }: typeof scan) => (await entriesOf(office, buffer)).map(({ subject }) => subject);
  await clerk.getByText("The same for all:").click();
  await chooser(clerk).setInputFiles([deed, scan, annex]);
  await clerk.getByText("the record number is missing").waitFor();
  await screenshot(clerk, "office-no-number", { fullPage: false });
  await clerk.locator("#record-number:focus").fill("2026\u2011004711\u00a0");
  await press(clerk, "Register 3 files");
  await press(clerk, `Add as another page (${annex.name})`);
  await clerk.getByText("1 of 3 registered").waitFor();
  await inSight(clerk.getByText("2 files are already registered."));
  await clerk.reload();
  await clerk.getByText("2 files are already registered.").waitFor();
  await look(clerk, "office-twice");
  assert.deepEqual([await numbers(deed), await numbers(annex)], [["2026-004711"], ["2026-004711"]]);
  await press(clerk, `Register again (${deed.name})`);
  await clerk.getByText("2 of 3 registered").waitFor();
  await press(clerk, "No, use the existing registration");
  await clerk.getByText("3 of 3 registered").waitFor();
  assert.deepEqual([await numbers(deed), await numbers(scan)], [["2026-004711", "2026-004711"], ["2026-004600"]]);

  await clerk.getByText("Each file’s own name").click();
  await chooser(clerk).setInputFiles(["A.txt", "B.txt"].map((name) => testFile(name, Buffer.from("saved twice"))));
  await clerk.locator(".items__one", { hasText: "B.txt" }).getByText("Already registered: A").waitFor();
}

async function result(t: TestContext, { citizen }: Office): Promise<void> {
  await chooser(citizen).setInputFiles(deed);
  await verdict(citizen, "verified").waitFor();
  assert.match(
    await citizen.locator(".summary dl").innerText(),
    /deeds\.kent.*2026-004711.*Existed by\s+\w+ \d+, \d{4}/s,
  );
  await showsPdf(t, citizen, "office-verified");
  await inSight(citizen.getByRole("link", { name: "Certificate to print" }));
  assert.doesNotMatch(await citizen.locator("main").innerText(), /SHA-256|Every check|is based on/);
  await checkAccessibility(citizen);
  await citizen.emulateMedia({ media: "print" });
  const printed = await citizen.locator("body").innerText();
  assert.match(printed, new RegExp(`Kent County.*Verified.*Checked on.*${sha256(deed.buffer).toHex()}`, "s"));
  assert.doesNotMatch(printed, /Start over|Español/);
  const ink = await citizen.locator(".verdict__symbol").evaluate((symbol) => getComputedStyle(symbol).color);
  assert.equal(ink, "rgb(0, 0, 0)");
  await screenshot(citizen, "office-printed");
  await citizen.emulateMedia({ media: "screen" });

  await chooser(citizen).setInputFiles(testFile("photo.png", await citizen.locator("h1").screenshot()));
  await citizen.locator(".preview img").evaluate((image: HTMLImageElement) => image.decode());
  await chooser(citizen).setInputFiles({ ...testFile("seal.svg", Buffer.from(seal)), mimeType: "image/svg+xml" });
  await citizen.locator(".preview pre", { hasText: "<svg" }).waitFor();
}

async function qrCode(t: TestContext, office: Office): Promise<void> {
  const { citizen, url } = office;
  const index = (await entriesOf(office, deed.buffer)).at(-1)?.index;
  await citizen.setViewportSize(widths.phone);
  await citizen.goto(`${url}/entry/${index}`);
  await citizen.getByRole("heading", { name: "2026-004711" }).waitFor();
  await citizen.getByText(`${agency.name}, registration ${index}`).waitFor();
  await citizen.waitForFunction((title) => document.title === title, `2026-004711 | ${agency.name}`);
  await citizen.getByRole("region", { name: "Only have a paper copy?" }).locator('a[href="tel:6165550100"]').waitFor();
  await citizen.locator("header img").evaluate((image: HTMLImageElement) => image.decode());
  await look(citizen, "office-qr-phone");
  assert.equal(await citizen.getByText("Replace or revoke").count(), 0);
  await citizen.setViewportSize(widths.desktop);
  await chooser(citizen).setInputFiles(corrected);
  await verdict(citizen, "altered").waitFor();
  assert.equal(await citizen.getByText("Certificate to print").count(), 0, "it would be taken for this file's");
  await showsPdf(t, citizen, "office-altered");
  await checkAccessibility(citizen);

  for (const path of ["/entri/5", "/v1/entries/99999/certificate.pdf"]) {
    assert.equal((await citizen.goto(url + path))?.status(), 404);
    await citizen.getByRole("heading", { name: "Page not found" }).waitFor();
    assert.equal((await (await fetch(url + path)).json()).code, "NOT_FOUND");
  }
  await look(citizen, "office-missing");
}

async function amend(office: Office): Promise<void> {
  const { clerk, citizen, url } = office;
  await clerk.goto(`${url}/search?subject=2026-4711&issuer=Kent`);
  await clerk.getByText("3 documents on this page").waitFor();
  await clerk.locator(".results a").first().click(); // the deed's second registration
  await clerk.getByRole("heading", { name: "Replace or revoke" }).click();
  await press(clerk, "Replace");
  await clerk.getByText("Enter the reason.").waitFor();
  await clerk.locator(".amend input[type=file]").setInputFiles(deed);
  await clerk.getByText("This is the file that is registered.").waitFor();
  await clerk.locator(".amend input[type=file]").setInputFiles(corrected);
  await clerk.getByText(`New version: ${corrected.name}`).waitFor();
  await clerk.getByLabel("Reason").fill("price corrected");
  await look(clerk, "office-replace");
  clerk.on("dialog", (dialog) => void dialog.accept());
  await press(clerk, "Replace");
  await verdict(clerk, "superseded").locator("..").getByText("price corrected").waitFor();
  await citizen.goto(url);
  await chooser(citizen).setInputFiles(deed);
  await verdict(citizen, "superseded").waitFor();
  await chooser(citizen).setInputFiles(corrected);
  await verdict(citizen, "verified").waitFor();

  await clerk.getByRole("link", { name: "Show that record" }).click();
  await clerk.getByRole("heading", { name: "Replace or revoke" }).click();
  await clerk.getByLabel("What do you want to do?").selectOption("revoke");
  await clerk.getByLabel("Reason").fill("wrong county");
  await press(clerk, "Revoke");
  await verdict(clerk, "revoked").waitFor();
  await chooser(citizen).setInputFiles(corrected);
  await verdict(citizen, "revoked").locator("..").getByText("wrong county").waitFor();
}

async function recordings({ clerk, home, url }: Office): Promise<void> {
  await clerk.goto(`${url}/notarize`);
  await clerk.locator("#record-number").fill("Case 26-0047");
  await clerk.getByLabel("Also store the files").check();
  await chooser(clerk).setInputFiles({
    ...testFile("Front door.webm", await encodeVideo(clerk, 3, 10)),
    mimeType: "video/webm",
  });
  await clerk.getByText("1 of 1 stored").waitFor();
  write(join(home, "Yard.webm"), await encodeVideo(clerk, 5, 10));
  utimesSync(join(home, "Yard.webm"), new Date(), new Date("2026-05-03T10:15:00Z"));
  const stored = await run(
    ["notarize", "Yard.webm", "--store", "--subject", "Case 26-0047", "--server", url, "--data", "data"],
    { home },
  );
  assert.equal(stored.code, 0, stored.stderr);

  await clerk.goto(`${url}/vault?subject=case+26-47`);
  const row = (name: string) => clerk.locator("tbody tr", { hasText: name });
  await row("Front door.webm").getByText("Length 0:03").waitFor();
  await row("Front door.webm")
    .locator("img")
    .evaluate((image: HTMLImageElement) => image.decode());
  await row("Yard.webm")
    .getByText(/May 3, 2026.*10:15/)
    .waitFor();
  await row("Yard.webm").getByRole("button", { name: "Create a preview" }).click();
  await row("Yard.webm").getByText("Length 0:05").waitFor();
  await clerk.setViewportSize(widths.phone);
  await look(clerk, "office-vault-phone");
  await clerk.setViewportSize(laptop);
  await screenshot(clerk, "office-vault");

  await clerk.goto(`${url}/search?q=case+26-47`);
  await clerk.getByText("2 documents on this page").waitFor();
  await clerk.getByText("More ways to search").click();
  await clerk.getByLabel("Also show custody events").check();
  await press(clerk, "Search");
  await clerk.getByText("5 documents on this page").waitFor();
  await clerk.locator(".results__one", { hasText: "local user" }).getByRole("link").click();
  await clerk.getByRole("heading", { name: "Replace or revoke" }).click();
  await clerk.getByText("Only its signer, local user").waitFor();
}

async function exportPackage({ clerk, citizen, home, url }: Office): Promise<void> {
  await clerk.goto(`${url}/vault`);
  await clerk.getByRole("link", { name: "Yard.webm" }).click();
  await press(clerk, "Export a package…");
  await clerk.getByLabel("What it is for").fill("order <b>12</b>");
  await press(clerk, "Create the package");
  const link = clerk.getByRole("link", { name: "Download the package" });
  const [saved] = await Promise.all([clerk.waitForEvent("download"), link.click()]);
  const files = readZip(readFileSync(await saved.path()));
  for (const { name, content } of files) write(join(home, name), content);
  const folder = saved.suggestedFilename().replace(".zip", "");
  const read = (path: string): string => readFileSync(join(home, folder, path), "utf8");
  assert.match(read("exhibit-001/certificate.pdf"), /^%PDF/);
  assert.equal(files.filter(({ name }) => name.includes("/custody/")).length, 6);
  assert.ok(
    !files.some(({ content }) => Buffer.from(content).includes("Yard")),
    "the private name stays in the agency",
  );
  await citizen.goto("about:blank");
  await citizen.setContent(read("exhibit-001/custody-report.html"));
  assert.match(await citizen.locator("main").innerText(), /Stored.*Viewed.*Exported.*order <b>12<\/b>/s);
  await look(citizen, "office-report");
  const { code, stdout, stderr } = await run(["verify", folder, "--manifest", "--server", url], { home });
  assert.equal(code, 0, stdout + stderr);
}

async function exportClip({ clerk, citizen, home, url }: Office): Promise<void> {
  const camera = {
    container: "mp4",
    codec: "h264",
    keys: 2,
    hasBFrames: true,
    isVariable: false,
    sound: "aac",
  } as const;
  film(join(home, "A.MP4"), camera, 12);
  const where = ["--server", url, "--data", "data"];
  const recorded = await run(["record", "A.MP4", "--name", "unit-12", "--out", "proofs", "--store", ...where], {
    home,
  });
  assert.equal(recorded.code, 0, recorded.stderr);

  await clerk.goto(`${url}/vault?device=unit-12`);
  await clerk.getByRole("link", { name: "unit-12/A.MP4" }).click();
  await clerk.getByLabel("Case number").fill("Roe 26-1147");
  await press(clerk, "File under this case");
  await clerk.getByRole("link", { name: "Roe 26-1147" }).waitFor();
  await clerk.getByLabel("What do you need it for?").fill("request 88");
  await press(clerk, "Play here");
  await clerk.getByRole("slider", { name: "Start of the clip" }).fill("5");
  await clerk.getByLabel("To", { exact: true }).fill("0:04");
  await press(clerk, "Export the clip (ZIP)");
  await clerk.getByText("The clip must end after it starts.").waitFor();
  await clerk.getByLabel("To", { exact: true }).fill("0:08");
  const files = await download(clerk, "Export the clip (ZIP)");
  await clerk
    .getByText(/The clip covers 0:04 to 0:08(\.\d)?, exactly as signed\. That differs from your choice/)
    .waitFor();
  await look(clerk, "office-clip");

  for (const { name, content } of files) write(join(home, "clip", name), content);
  const [clip = assert.fail()] = files;
  const pictures = (path: string): string[] => decode(join(home, path)).map(({ hash }) => hash);
  assert.deepEqual(pictures(join("clip", clip.name)), pictures("A.MP4").slice(40, 80));
  await citizen.setContent(readFileSync(join(home, "clip/custody-report.html"), "utf8"));
  const report = await citizen.locator("main").innerText();
  assert.match(report, new RegExp(`Exported.*request 88 \\[clip 0:04-.*${encodeHex(sha256(clip.content))}]`, "s"));
  assert.ok(!files.some(({ content }) => Buffer.from(content).includes("26-1147")), "the case stays in the agency");
  await look(citizen, "office-clip-report");
  const [, verb = "", name = "", , ...rest] = (await citizen.locator("code").innerText()).split(" ");
  const { code, stdout, stderr } = await run([verb, join("clip", name), "clip/custody", ...rest], { home });
  assert.equal(code, 0, stdout + stderr);

  await clerk.locator(".site-header__languages [lang=es]").click();
  await clerk.getByRole("heading", { name: "Casos" }).waitFor();
  await clerk.setViewportSize(widths.phone);
  await look(clerk, "office-clip-es-phone");
  await clerk.setViewportSize(laptop);
  await clerk.locator(".site-header__languages [lang=en]").click();
}

async function enrolRoot({ clerk, notary, url }: Office): Promise<void> {
  const { der } = await issue({ subject: "CN=Kent County Root", ca: {} });
  await clerk.goto(`${url}/admin/issuers`);
  await clerk.getByText("Enroll an issuer").click();
  await chooser(clerk).setInputFiles(testFile("root.cer", der));
  await clerk.waitForFunction(() => document.querySelector("textarea")?.value.includes("BEGIN CERTIFICATE"));
  await press(clerk, "Enroll");
  await clerk.getByText("Done, and in the").waitFor();
  assert.ok((await notary.listIssuers()).some(({ kind }) => kind === "root"));
}
