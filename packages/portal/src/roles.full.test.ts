/** What each role finds: its home, the one search box, and the answers behind QR codes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createCounterClient } from "@attestry/core/client";
import type { Locator, Page } from "playwright-core";
import { look, openBrowser, screenshot, widths } from "../test-kit/browser.ts";
import { register, relationTo } from "../test-kit/records.ts";
import { goTo } from "../test-kit/staff-pages.ts";
import { startBusyCounty } from "../test-kit/walk/busy-county.ts";

async function search(page: Page, text: string): Promise<void> {
  await page.getByRole("searchbox").fill(text);
  const earlierAddress = page.url();
  await page.keyboard.press("Enter");
  await page.waitForURL((url) => url.href !== earlierAddress && url.searchParams.has("typed"));
}

const group = (page: Page, name: string): Locator => page.getByRole("region", { name, exact: true });

async function checkOnFirstScreen(element: Locator): Promise<void> {
  const { y, height } = (await element.boundingBox()) ?? assert.fail();
  assert.ok(y + height <= widths.phone.height, `“${await element.innerText()}” ends at ${y + height}`);
}

test("homes, the search box and QR codes", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const county = await startBusyCounty(t);
  const { server, instrument } = county;

  await t.test("a clerk's home leads to the counter, and counts what waits and what was done today", async () => {
    const page = await county.open("/staff", ["registrar"]);
    await page.getByRole("row", { name: /^Land register 1 Under a day$/ }).waitFor();
    await group(page, "Done today").getByText("1 Recorded instruments").waitFor();
    await look(page, "home-clerk");
    await page.getByRole("link", { name: "Review applications" }).click();
    await page.getByRole("link", { name: "Transfer 1" }).waitFor();
    await look(page, "work-queue");
    await page.getByRole("link", { name: "Record a document" }).click();
    await page.waitForURL("**/instruments/counter");
  });

  await t.test("somebody with several roles has the work of each, also on a phone", async () => {
    const page = await county.open("/staff", ["registrar", "custodian", "administrator"], "phone");
    await page.getByRole("row", { name: /^Open cases 1 / }).waitFor();
    await page.getByRole("row", { name: /^Due for disposition 0 / }).waitFor();
    await group(page, "Needs attention").getByRole("listitem").first().waitFor();
    assert.equal(await page.locator("main h2").first().innerText(), "Needs attention");
    await look(page, "home-several-phone");
    await page.setViewportSize(widths.desktop);
    await screenshot(page, "home-several");
    await page.route("**/v1/cases?**", (route) => route.abort());
    await page.reload();
    await page.getByRole("row", { name: /^Open cases Not available/ }).waitFor();
  });

  await t.test("the public finds a stamp's number, a name, an address and a parcel, but no case", async () => {
    const page = await county.open("/search", []);
    for (const [text, title] of [
      [instrument, "Recorded instruments"],
      ["Mill Lane 3", "Land register"],
      ["permit 4711", "Certified documents"],
      ["P1", "Land register"],
      ["ada abbott", "Recorded instruments"],
    ] as const) {
      await search(page, text);
      await group(page, title).getByRole("listitem").waitFor();
    }
    await look(page, "search-public");
    for (const text of ["26-47", "Child 1"]) {
      await search(page, text);
      await page.getByText("Nothing was found.").waitFor();
    }
  });

  await t.test(
    "a custodian also finds cases and files, and filters them; a failing source hides no other",
    async () => {
      const page = await county.open("/staff", ["custodian"]);
      await search(page, "Interview 26-47");
      await group(page, "Stored files").getByRole("link", { name: "Interview 26-47" }).waitFor();
      await search(page, "abbott");
      await group(page, "Recorded instruments").waitFor();
      await look(page, "search-staff");
      await page.getByRole("link", { name: "Cases (1)" }).click();
      await group(page, "Recorded instruments").waitFor({ state: "detached" });
      await page.route("**/v1/registers/land/search?**", (route) => route.abort());
      await search(page, "26-47");
      await group(page, "Land register").getByRole("alert").waitFor();
      await group(page, "Cases").getByRole("link", { name: "Case 26-47" }).waitFor();
    },
  );

  await t.test("each QR code opens its answer, and what to compare, on a phone's first screen", async () => {
    const page = await county.open("/search?subject=Permit+4711", [], "phone");
    const answers = (name: string | RegExp): Promise<void> =>
      checkOnFirstScreen(page.locator(".verdict").getByRole("heading", { name }));
    await answers("On record, and not revoked or replaced");
    await checkOnFirstScreen(page.locator(".summary time").first());
    await look(page, "qr-sealed");
    await goTo(page, `/entry/${county.permitIndex}`);
    await answers("On record, and not revoked or replaced");
    await createCounterClient("instruments", { url: new URL(page.url()).origin }).paper(instrument, "certified-copy");
    await goTo(page, `/registers/instruments/copies/${instrument}?version=1`);
    await answers("On record at Larkspur County");
    await checkOnFirstScreen(page.getByText("ABBOTT, ADA"));
    await look(page, "qr-copy");
    await goTo(page, "/registers/instruments/copies/2026-000099?version=1");
    await answers("Not confirmed by Larkspur County");
    await goTo(page, "/registers/land/extracts/1?version=1");
    await answers(/current/);
    await screenshot(page, "qr-extract");

    const withdrawn = await register(server, { claims: { subject: "Permit 9" } });
    const relation = relationTo(withdrawn, "revokes", "issued in error");
    await register(server, { content: withdrawn.file.buffer, claims: { subject: "Permit 9", relation } });
    await goTo(page, "/search?subject=Permit+9&lang=en");
    await page.locator(".verdict[data-outcome=revoked]").waitFor();
    await register(server, { claims: { subject: "Permit 9" } });
    await page.reload();
    await answers("Several documents have this number");
    await page.getByText("Revoked since").waitFor();
    await goTo(page, "/search?subject=Permit+04711");
    await answers("No certified document has this number");
    await page.getByRole("link", { name: "Permit 4711" }).waitFor();
  });

  await t.test("a form's error takes the focus: at its field, or else the refusal", async () => {
    const page = await county.open("/vault/cases", ["custodian"]);
    await page.getByRole("heading", { name: /new case/i }).click();
    const form = page.locator("form", { has: page.locator("#case") });
    for (const _attempt of [1, 2]) {
      await form.getByRole("button").click();
      await page.locator("#case[aria-invalid=true]:focus").waitFor();
    }
    await screenshot(page, "form-error");
    await page.route("**/v1/cases", (route) => route.fulfill({ status: 403, json: { code: "POLICY_FORBIDDEN" } }));
    await page.locator("#case").fill("26-48");
    await form.getByRole("button").click();
    await form.locator(".usa-alert:focus").waitFor();
  });
});
