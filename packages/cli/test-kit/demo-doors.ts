/** Takes each of the demo's doors to the end of its task, with the mouse alone. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { Page } from "playwright-core";
import { look, openPage, screenshot, widths } from "../../portal/test-kit/browser.ts";
import type { TestDemo } from "./demo.ts";

export async function takeDoors(t: TestContext, demo: TestDemo): Promise<void> {
  const page = await openPage(t, demo.tour);
  if (page === undefined) return;
  await beClerk(page, "desktop");
  await beCitizen(page, "desktop");
  await beDeputy(page, "desktop");
  await beCustodian(page, "desktop");
  await beAuditor(page, "desktop", /^No inconsistencies$/);

  // The second time, after the insider has edited a row and the tour has stopped the server.
  await page.setViewportSize(widths.phone);
  await demo.ask("chapters/insider/edit", "POST");
  await demo.ask("notary/stop", "POST");
  await beCitizen(page, "phone");
  await beClerk(page, "phone");
  await beDeputy(page, "phone");
  await beCustodian(page, "phone");
  await beAuditor(page, "phone", /^\d+ inconsistenc/);
  await demo.ask("chapters/insider/repair", "POST");
}

async function beCitizen(page: Page, width: string): Promise<void> {
  await enter(page, "citizen", "Maria Alvarez", []);
  await approve(page, `door-citizen-${width}`);
  await leave(page);
}

async function beClerk(page: Page, width: string): Promise<void> {
  await enter(page, "clerk", "Ruth Chen", ["in births", "in instruments", "in land"]);
  await approve(page, `door-clerk-${width}`);
  await page.getByRole("button", { name: "Take a sample scan" }).click();
  await page.waitForFunction(() => document.querySelector<HTMLInputElement>("#price")?.value);
  await page.waitForFunction(() => document.querySelector<HTMLImageElement>(".counter__work img")?.naturalWidth);
  await screenshot(page, `door-counter-${width}`, { fullPage: false });
  await page.locator('.counter__work button[type="submit"]').click();
  await page.getByRole("heading", { name: /^Recorded as/ }).waitFor();
  await leave(page);
}

async function beDeputy(page: Page, width: string): Promise<void> {
  await enter(page, "deputy clerk", "Nora Kessler", ["in annex", "in births", "in instruments", "in land"]);
  await page.getByRole("heading", { name: /Another image or file$/ }).waitFor();
  await page.getByText("Corrected (1)").waitFor();
  await page.waitForFunction(
    () =>
      [...document.querySelectorAll<HTMLImageElement>(".feeds__scans img")].filter((image) => image.naturalWidth > 0)
        .length === 2,
  );
  await look(page, `door-deputy-${width}`);
  await page.locator(".feeds__alarm").getByRole("textbox").fill("The image names another buyer.");
  await page.getByRole("button", { name: "Reject" }).click();
  await page.getByText("No alarm is open.").waitFor();
  await leave(page);
}

async function beCustodian(page: Page, width: string): Promise<void> {
  await enter(page, "evidence custodian", "Denise Harmon", ["custodian"]);
  const video = page.getByRole("checkbox", { name: /second-camera|after the crash/ });
  await video.waitFor();
  await look(page, `door-custodian-${width}`);
  await video.click();
  await page.getByRole("button", { name: "Disclose…" }).click();
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await page.getByText("The link was sent to nadia.brooks@defender.example.gov").waitFor();
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await page.getByRole("link", { name: "Outbox" }).click();
  // After the insider's edit, an alarm's mail may be newer.
  const newestMail = page.locator(".mail", { hasText: "To nadia.brooks@defender.example.gov" }).first();
  await newestMail.waitFor();
  await look(page, `mail-${width}`);
  const link = await newestMail.locator('a[href*="/receive"]').getAttribute("href");
  await page.goto(link ?? "");
  await page.getByRole("button", { name: "Send me a code" }).click();
  await page.getByLabel("Code", { exact: true }).waitFor();
  await leave(page);
}

async function beAuditor(page: Page, width: string, verdict: RegExp): Promise<void> {
  await enter(page, "auditor", "Priya Raman", ["auditor"]);
  const endOfLastAudit = page.locator("h3 ~ * time").first();
  // A repair, as in the insider's chapter, removes the report that led to it.
  await endOfLastAudit.or(page.getByText(/^No audit has finished/)).waitFor();
  const earlierEnd = (await endOfLastAudit.count()) === 0 ? "" : await endOfLastAudit.getAttribute("datetime");
  await page.getByRole("button", { name: "Run an audit" }).click();
  await endOfLastAudit.and(page.locator(`:not([datetime="${earlierEnd}"])`)).waitFor();
  await page.getByRole("heading", { name: verdict }).waitFor();
  await look(page, `door-auditor-${width}`);
  await leave(page);
}

/** Opens the door, and checks that the notary knows exactly that person. Somebody without a role is not signed in. */
async function enter(page: Page, door: string, name: string, roles: readonly string[]): Promise<void> {
  await page.getByRole("button", { name: `Be the ${door} ${name}` }).click();
  await page.getByText(`You are ${name}, ${door}.`).waitFor();
  const session = await page.evaluate(async () => (await fetch("/v1/session")).json());
  const limitedRoles = (session.registers ?? []).map(({ register }: { register: string }) => `in ${register}`).sort();
  assert.deepEqual([session.name, [...session.roles, ...limitedRoles]], [roles.length > 0 ? name : undefined, roles]);
  const hasPass = await page.evaluate(() => sessionStorage.getItem("attestry.pass") !== null);
  assert.equal(hasPass, roles.length === 0, "no pass of an earlier person is left");
}

async function approve(page: Page, pictureName: string): Promise<void> {
  const button = page.getByRole("button", { name: "Approve with your passkey" });
  await button.waitFor();
  await look(page, pictureName);
  await button.scrollIntoViewIfNeeded();
  assert.equal((await page.locator(".demo-banner").boundingBox())?.y, 0, "the task stays in sight");
  await button.click();
  await page.getByRole("heading", { name: /^Registered/ }).waitFor();
  await screenshot(page, `${pictureName}-done`, { fullPage: false });
}

async function leave(page: Page): Promise<void> {
  await page.getByRole("link", { name: "Back to the tour" }).click();
  await page.waitForURL("**/tour#more");
}
