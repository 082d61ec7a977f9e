/** What each picture of the manual shows, and how to get there from the demo's first screen. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import type { TestDemo } from "../../packages/cli/test-kit/demo.ts";
import { renderPaper } from "../../packages/demo/src/county/county-papers.ts";
import { mariasHouse } from "../../packages/demo/src/county/fill-land.ts";
import { capture, enterDoor } from "./browser.ts";

/** Returns a PNG. */
type Scene = (page: Page, demo: TestDemo) => Promise<Uint8Array>;

/** These pictures are narrow, and have the shape of a letter-size page. */
const rowSize = { width: 748, height: 968 };

export const scenes: Readonly<Record<string, Scene>> = {
  async tour(page) {
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.locator('#deed [data-step="verify"] button[aria-disabled="false"]').click();
    await page.locator('#deed [data-link="anchors"][data-status="pass"]').waitFor();
    await page.addStyleTag({ content: ".header, .hero, .county { display: none }" });
    return capture(page, page.locator("#deed .scene").last());
  },

  async counter(page) {
    await takeScan(page);
    await page.setViewportSize(rowSize);
    return capture(page);
  },

  async "certified-copy"(page) {
    const args = ["-png", "-singlefile", "-scale-to", String(rowSize.height), "-"];
    return execFileSync("pdftoppm", args, { input: await getCertifiedCopy(page) });
  },

  async verified(page) {
    const buffer = await getCertifiedCopy(page);
    await page.context().clearCookies();
    await page.setViewportSize(rowSize);
    await page.goto("/");
    await dropFiles(page, [{ name: "certified-copy.pdf", mimeType: "application/pdf", buffer }]);
    await page.getByRole("heading", { name: /^Verified/ }).waitFor();
    await page.waitForLoadState("networkidle");
    return capture(page);
  },

  async altered(page, { data }) {
    const deed = readFileSync(join(data, "files/deed.txt"), "utf8").replace("$285,000", "$85,000");
    const proof = readFileSync(join(data, "files/deed.txt.proof"));
    await page.goto("/");
    await dropFiles(page, [
      { name: "deed.txt", mimeType: "text/plain", buffer: Buffer.from(deed) },
      { name: "deed.txt.proof", mimeType: "application/octet-stream", buffer: proof },
    ]);
    await page.getByRole("heading", { name: "Altered" }).waitFor();
    return capture(page, page.locator(".file-drop", { hasText: "Check another file" }));
  },

  async register(page) {
    await enterDoor(page, "clerk");
    await page.goto(`/registers/land/records/${mariasHouse.number}`, { waitUntil: "networkidle" });
    return capture(page, page.getByRole("heading", { name: "Follow this record" }));
  },

  async vault(page) {
    await enterDoor(page, "evidence custodian");
    await page.getByRole("link", { name: "camera-12/body-camera.mp4" }).click();
    await page.getByLabel("What do you need it for?").fill("Review for the prosecutor");
    await page.getByRole("button", { name: "Play here" }).click();
    await page.waitForFunction('document.querySelector("video")?.readyState === 4');
    await page.evaluate(`new Promise((resolve) => {
      const video = document.querySelector("video");
      video.pause();
      video.onseeked = resolve;
      video.currentTime = 9.8;
    })`);
    await page.waitForLoadState("networkidle");
    return capture(page, page.getByText("Export a clip", { exact: true }));
  },

  async audit(page) {
    await enterDoor(page, "auditor");
    await page.getByRole("heading", { name: "No inconsistencies" }).waitFor();
    return capture(page, page.locator("main dt").nth(3));
  },

  async status(page) {
    await page.goto("/status", { waitUntil: "networkidle" });
    return capture(page, page.locator("main h2").nth(1));
  },

  async notarize(page) {
    await page.getByRole("button", { name: "Certify a file" }).click(); // as the administrator, who may enroll a key
    await page.getByLabel("Name in your statements").fill("Larkspur County Clerk");
    await page.getByRole("button", { name: "Enroll this key" }).click();
    await page.locator(".file-drop").waitFor();
    await page.getByText("Each file’s own name, without its extension").click();
    await dropFiles(page, await Promise.all(["report-1190", "report-1191"].map(createReport)));
    await page.getByText("2 of 2 registered").waitFor();
    return capture(page, page.getByRole("contentinfo"));
  },
};

interface DroppedFile {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

function dropFiles(page: Page, files: readonly DroppedFile[]): Promise<void> {
  return page.locator(".file-drop input").first().setInputFiles(files);
}

async function createReport(number: string): Promise<DroppedFile> {
  const paper = { letterhead: "Larkspur County Sheriff", title: number, paragraphs: [], signer: "Deputy Owen Pratt" };
  return { name: `${number}.pdf`, mimeType: "application/pdf", buffer: Buffer.from(await renderPaper(paper)) };
}

/** Ends at the clerk's counter, with a deed that is indexed but not yet recorded. */
async function takeScan(page: Page): Promise<void> {
  await enterDoor(page, "clerk");
  await page.getByRole("button", { name: "Take a sample scan" }).click();
  await page.waitForFunction('document.querySelector("#price")?.value');
  await page.waitForFunction('document.querySelector(".counter__work img")?.naturalWidth');
  await page.waitForLoadState("networkidle");
}

let certifiedCopy: Buffer | undefined;

/** The verdict is about the same copy that is pictured beside it. */
async function getCertifiedCopy(page: Page): Promise<Buffer> {
  certifiedCopy ??= await issueCertifiedCopy(page);
  return certifiedCopy;
}

async function issueCertifiedCopy(page: Page): Promise<Buffer> {
  await takeScan(page);
  await page.locator('.counter__work button[type="submit"]').click();
  await page.getByRole("link", { name: /^Open .* in the index$/ }).click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Save a certified copy" }).click(),
  ]);
  return readFileSync(await download.path());
}
