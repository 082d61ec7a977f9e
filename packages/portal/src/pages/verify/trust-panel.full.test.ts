/** When what the browser has stored cannot be used, the verify page gives no verdict, and leads to the cure. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { look, openPage, startPortal } from "../../../test-kit/browser.ts";
import { register, testFile } from "../../../test-kit/records.ts";

test("the verify page says why it cannot use its saved keys or trust file", async (t) => {
  const server = await startPortal(t);
  const { file } = await register(server);
  const openWith = async (name: string, value: object, path = "/") => {
    const storageState = {
      cookies: [],
      origins: [{ origin: server.url, localStorage: [{ name, value: JSON.stringify(value) }] }],
    };
    const page = await openPage(t, server.url + path, { storageState });
    await page?.locator(".verify > .file-drop input").setInputFiles(file);
    return page;
  };

  for (const [language, problem, remedy] of [
    ["en", "Nothing was verified, because keys that this browser saved are damaged", "Remove the damaged keys"],
    ["es", "No se verificó nada, porque hay claves dañadas", "Quitar las claves dañadas"],
  ] as const) {
    const page = await openWith("attestry.known-logs", [{ origin: server.notary.origin }], `/?lang=${language}`);
    if (page === undefined) return;
    await page.getByText(problem).waitFor();
    assert.equal(await page.locator(".verdict").count(), 0);
    await look(page, `verify-damaged-pin-${language}`);
    await page.getByRole("button", { name: remedy }).click(); // without opening the panel first
    await page.getByText(problem).waitFor({ state: "detached" });
    await page.locator(".verify > .file-drop input").setInputFiles(file);
    await page.locator('.verdict[data-outcome="verified"]').waitFor();
  }

  const text = JSON.stringify({ version: 2, logs: [] });
  const page = await openWith("attestry.trust-file", { name: "trust.json", text, logs: [server.notary.origin] });
  if (page === undefined) return;
  await page.getByText("The installed trust file is too new for this page").waitFor();
  await page.getByRole("button", { name: "Remove the trust file" }).click();
  await page.locator(".trust input").setInputFiles(testFile("trust.json", Buffer.from(text)));
  await page.getByText("This trust file is too new for this page. Reload this page.").waitFor();
  await look(page, "verify-too-new-trust-file");
});
