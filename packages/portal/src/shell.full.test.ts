/** The shell around every page: languages, keyboard, addresses, headers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
  startPortal,
  tabTo,
} from "../test-kit/browser.ts";
import { sessionOf } from "../test-kit/staff.ts";

test("the chosen language is in the address, is remembered, and is set as the document's language", async (t) => {
  const { url } = await startPortal(t);
  const page = await openPage(t, url);
  if (page === undefined) return;
  assert.equal(await page.locator("html").getAttribute("lang"), "en");
  await page.getByRole("button", { name: "Español" }).click();
  await page.getByRole("link", { name: "Comprobar un documento" }).waitFor();
  assert.equal(await page.locator("html").getAttribute("lang"), "es");
  assert.equal(new URL(page.url()).search, "?lang=es");
  await page.goto(url);
  await page.getByRole("link", { name: "Comprobar un documento" }).waitFor();
});

test("pages open by keyboard, without reloading the document, with the focus at their start", async (t) => {
  const { url } = await startPortal(t);
  const page = await openPage(t, url);
  if (page === undefined) return;
  await page.evaluate(() => Object.assign(globalThis, { sameDocument: true }));
  await tabTo(page, 'a[href="/status"]');
  await page.keyboard.press("Enter");
  await page.waitForURL(`${url}/status`);
  await page.locator("main:focus h1", { hasText: "Status" }).waitFor();
  await page.goBack();
  await page.locator("main:focus h1", { hasText: "Check a document" }).waitFor();
  assert.equal(await page.evaluate(() => "sameDocument" in globalThis), true);
});

test("every page names the signed-in user, and one key press signs them out, at the provider too", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const session = await sessionOf(server, "<b>R. Diaz</b> of the Office of Records and Very Long Names", "custodian");
  const page = await openPage(t, `${server.url}/?lang=es`, { ...session, width: "phone" });
  assert.ok(page);
  await page.getByRole("button", { name: "Menú" }).click();
  await page.getByText("<b>R. Diaz</b>").waitFor();
  await page.getByRole("link", { name: "Archivos guardados" }).waitFor();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "signed-in-phone-es");
  await page.route("**/auth/logout", (route) => route.abort());
  await page.getByRole("button", { name: "Cerrar sesión" }).click();
  await page.getByText("No se pudo cerrar la sesión.").waitFor();
  await page.unroute("**/auth/logout");
  await page.route("**/auth/logout", async (route) => {
    const response = await route.fetch();
    assert.deepEqual(await response.json(), { next: "/" });
    await route.fulfill({ response, json: { next: "/status?provider" } });
  });
  await tabTo(page, ".site-header__person button");
  await page.keyboard.press("Enter");
  await page.waitForURL("**/status?provider");
  await page.locator("h1").waitFor();
  const answer = await page.evaluate(async () => (await fetch("/v1/session")).json());
  assert.equal(answer.signedIn, false);
  assert.equal(await page.locator(".site-header__person").count(), 0);
  assert.equal((await page.context().cookies()).length, 0);
});

test("a page needs few scripts, and asks once who is signed in", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const page = await openPage(t, `${server.url}/registers`, await sessionOf(server, "R. Diaz", "registrar"));
  assert.ok(page);
  await page.getByText("R. Diaz").waitFor();
  const asked: string[] = [];
  page.on("request", (request) => asked.push(new URL(request.url()).pathname));
  await page.reload();
  await page.getByText("R. Diaz").waitFor();
  assert.equal(asked.filter((path) => path === "/v1/session").length, 1);
  assert.ok(asked.filter((path) => path.endsWith(".js")).length <= 15, asked.join(" "));
});
