/** Holding a whole case in a real browser, and the copies that an erasure leaves. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { randomContent, startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { builtPortal, checkAccessibility, openBrowser, openPage, screenshot } from "../../../test-kit/browser.ts";
import { carryOut, openCase } from "../../../test-kit/cases.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

test("a custodian finds a partly held case, holds and releases it, and is told of an erased file's twin", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startVaultServer(t, { portal: await builtPortal() });
  const vault = createVaultClient({ url: server.url, token: server.token });
  const content = randomContent(10);
  const first = await server.store(randomContent(10), { subject: "unit-1/A.MP4" });
  const later = await server.store(content, { subject: "unit-1/mon/B.MP4" });
  await server.store(content, { subject: "unit-1/tue/B.MP4" });
  await vault.addCase(first.id, "42");
  await vault.hold(first.id, "order 7", "suit");
  await vault.setCase("42", { isOpen: false });
  const page = await openPage(t, `${server.url}/vault/disposal`, await sessionOf(server, "R. Diaz", "custodian"));
  assert.ok(page);

  await page.getByRole("link", { name: "held only in part" }).click();
  await page.getByRole("link", { name: "42", exact: true }).click();
  const warning = page.getByText("These orders hold single exhibits of case 42, but not the whole case: order 7");
  await warning.waitFor();
  await checkAccessibility(page);
  await screenshot(page, "vault-case-partly-held");
  await carryOut(page, "holdCase", { Order: "order 7", Purpose: "suit" });
  await page.getByText("even if the case is closed. Held by: order 7").waitFor();

  await vault.addCase(later.id, "42");
  await page.goto(`${server.url}/vault/${later.id}`);
  await page.getByText("Placed on its case, and lifted on the case’s page: order 7").waitFor();
  await page.locator("[data-act=hold]").waitFor();
  assert.equal(await page.locator("[data-act=release]").count(), 0);
  await openCase(page, "42");
  await carryOut(page, "releaseCase", { Purpose: "settled" });
  await warning.waitFor();

  await page.getByRole("checkbox", { name: /B\.MP4/ }).check();
  await page.locator(".selection").locator(warning).waitFor();

  await page.goto(`${server.url}/vault/${later.id}`);
  await warning.waitFor();
  const panel = page.locator("[data-act=erase]");
  await panel.locator("summary").click();
  await panel.getByLabel("Order").fill("order 9");
  await panel.getByLabel("Purpose").fill("sealed");
  await panel.locator("button[type=submit]").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText("unit-1/tue/B.MP4 (the same content)").waitFor();
  await screenshot(page, "vault-erase-copies");
  await dialog.getByText("I have read the order").click();
  await dialog.getByRole("button", { name: "Erase permanently" }).click();
  await page.locator(".banner[data-retention=erased]").waitFor();
  await page.getByText("unit-1/tue/B.MP4 (the same content)").waitFor();
  await checkAccessibility(page);
});
