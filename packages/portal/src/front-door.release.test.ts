/**
 * The first things that a new user sees: the start page's tasks, empty pages, help, the manual, and the header on a
 * phone.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { look, openBrowser, openPage, startPortal, widths } from "../test-kit/browser.ts";
import { sessionOf } from "../test-kit/staff.ts";

const heading = (page: Page, name: string | RegExp) => page.getByRole("heading", { level: 1, name }).waitFor();
const follow = (page: Page, name: string) => page.getByRole("link", { name, exact: true }).last().click();

test("the start page leads to each task, help is on every page, and empty pages offer the first step", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const page = await openPage(t, server.url, await sessionOf(server, "R. Diaz", "custodian"));
  assert.ok(page);
  const top = async (selector: string): Promise<number> =>
    (await page.locator(selector).first().boundingBox())?.y ?? -1;
  assert.ok((await top(".file-drop")) < (await top(".tasks")), "the drop zone is first");
  const edges = new Set<number | undefined>();
  const tasks = [
    ["Land and other public records", "Registers"],
    ["Find a record", "Find a record"],
    ["See what awaits your approval", /passkey/],
    ["Home", "Welcome, R. Diaz"],
    ["Accessibility", "Accessibility"],
    ["Privacy", "Privacy"],
    ["How to apply", "Help"],
  ] as const;
  for (const [link, title] of tasks) {
    await page.locator('.site-header__nav [href="/"]').click();
    await follow(page, link);
    await heading(page, title);
    edges.add((await page.locator("h1").boundingBox())?.x);
  }
  await page.waitForFunction(
    () => Math.abs(document.querySelector("#apply")?.getBoundingClientRect().top ?? 999) < 200,
  );
  await look(page, "help");
  assert.deepEqual([...edges], [(await page.locator(".site-header__name").boundingBox())?.x], "pages have one width");

  for (const path of ["/registers", "/search", "/status"]) {
    await page.goto(server.url + path);
    await page.locator(".first-step a").click();
    await heading(page, path === "/registers" ? /regist/i : "Certify a file");
  }
  await page.getByRole("button", { name: "Copy for the administrator" }).waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /[\w-]{40}/, "no key is in view");
  await look(page, "notarize-waiting");
  const [code] = /[0-9a-f]{4} [0-9a-f]{4}/.exec(await page.getByText("Their page must show").innerText()) ?? [];
  const link = (await page.locator(".hand-over__link").textContent()) ?? "";
  const administrator = await openPage(t, link, { signInLink: server.makePortalLink(), width: "phone" });
  assert.ok(administrator);
  await administrator.locator(".ask", { hasText: "R. Diaz" }).getByText(`shows ${code}.`).waitFor();
  await look(administrator, "admin-enroll-by-link-phone");
  await administrator.getByRole("button", { name: "Enroll", exact: true }).click();
  await administrator.getByText("Done, and in the").waitFor();
  await page.getByRole("button", { name: "Check again" }).click();
  await page.getByRole("heading", { name: "Have your key enrolled" }).waitFor({ state: "detached" });

  await page.setViewportSize(widths.phone);
  assert.ok(((await page.locator("header").boundingBox())?.height ?? 999) <= 64, "the header is one row");
  await page.getByRole("button", { name: "Menu" }).click();
  await page.locator("header").getByRole("link", { name: "Help" }).click();
  await heading(page, "Help");
  assert.equal(await page.locator(".site-header__nav").isVisible(), false);
});

test("the manual is loaded when asked for, and its search, links, anchors and pictures work", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  assert.ok(page);
  const loaded = (): Promise<string[]> =>
    page.evaluate(() =>
      performance.getEntriesByType("resource").flatMap(({ name }) => (/manual/.test(name) ? name : [])),
    );
  assert.deepEqual(await loaded(), []);
  await follow(page, "Manual");
  await page.locator("article h1").waitFor();
  await page.getByLabel("Search the manual").fill("no_proxy ranges");
  await page.keyboard.press("Enter");
  await page
    .getByRole("link", { name: /› Reach the internet through a proxy$/ })
    .first()
    .click();
  await page.locator("h2#reach-the-internet-through-a-proxy:focus").waitFor();
  assert.equal(page.url(), `${server.url}/manual/deploy#reach-the-internet-through-a-proxy`);
  await look(page, "manual");
  assert.equal((await page.goto(`${server.url}/manual/deploy?lang=es#behind-a-proxy`))?.status(), 200);
  await page.locator("h2#behind-a-proxy:focus").waitFor();
  await page.getByText("El manual solo está disponible en inglés.").waitFor();
  await page.locator("article").getByRole("link", { name: "nginx", exact: true }).first().click();
  await page.locator("pre", { hasText: "proxy_pass" }).waitFor();
  await page.setViewportSize(widths.phone);
  await page.goto(`${server.url}/manual/registers?lang=en`);
  await page
    .locator("article img")
    .first()
    .evaluate((image: HTMLImageElement) => image.decode());
  await look(page, "manual-phone");
  await page.goto(`${server.url}/manual/nothing`);
  await heading(page, "The manual has no such page");
});
