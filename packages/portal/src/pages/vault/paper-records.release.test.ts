/** A register's papers in Stored files, in a real browser. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { ownedPapersRegisters, storeOwnedPapers } from "../../../../vault/test-kit/owned-papers.ts";
import { builtPortal, checkAccessibility, openBrowser, openPage, screenshot } from "../../../test-kit/browser.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

test("staff see whose a paper is, and end what keeps one that they may not read", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startDiscloser(t, { portal: await builtPortal(), registers: ownedPapersRegisters });
  const vault = createVaultClient({ url: server.url, token: server.token });
  const { ids, court } = await storeOwnedPapers(server, async () => {});
  await vault.addCase(ids.order, "7");
  await server.sender.disclose(wishFor([ids.order]));
  await court.take("PO-1", "set-aside");
  await court.take("PO-1", "expunge", { change: [{ verb: "add", kind: "expungement" }] }, court.judge, court.clerk);
  const session = await sessionOf(server, "Dana", "custodian", "registrar");
  const page = (await openPage(t, `${server.url}/vault`, session)) ?? assert.fail();

  await page.getByRole("link", { name: "Document of PO-2" }).first().waitFor();
  await screenshot(page, "papers-list");
  await page.goto(`${server.url}/vault/${ids.unrecorded}`);
  await page.getByText("no record has it").waitFor();
  await screenshot(page, "papers-unrecorded");

  await page.goto(`${server.url}/vault?subject=${ids.order}`);
  await page.getByRole("link", { name: "Document of an application" }).click();
  await page.getByText("do not let you see this document").waitFor();
  await page.locator("[data-disclosure=stopped]").waitFor();
  assert.equal(await page.getByRole("button", { name: /Download|Export a/ }).count(), 0);
  await checkAccessibility(page);
  await screenshot(page, "papers-withheld");
  const removal = page.locator(".cases").getByRole("button");
  await removal.click();
  await removal.waitFor({ state: "detached" });
  for (const _ of ["ask", "confirm"]) await page.locator("[data-disclosure]").getByRole("button").click();
  await page.locator("[data-disclosure=withdrawn]").waitFor();
  await server.ask("GET", "/v1/checks");
  assert.equal((await vault.object(ids.order)).state, "erased");
});
