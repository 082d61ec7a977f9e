// Whoever is meant to see one case is never given the whole vault by a slip.
import assert from "node:assert/strict";
import { test } from "node:test";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";

test("a typed case number is not dropped, and a role in a case replaces those that see every case", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const page = (await openPage(t, server.makePortalLink())) ?? assert.fail();
  await page.goto(`${server.url}/admin/people`);
  await page.getByRole("heading", { name: "Invite a person" }).click();
  await page.getByLabel("Name", { exact: true }).fill("P. Vance");
  await page.getByRole("checkbox", { name: /^Registrar .* For a clerk/ }).waitFor();
  await look(page, "people-roles");
  await page.getByRole("checkbox", { name: /^Custodian / }).check();
  await page.getByLabel("Only one case").fill("2026-1187");
  const create = page.getByRole("button", { name: "Create the link" });
  const link = page.getByRole("region", { name: /^Invitation: / });
  const refusal = page.getByRole("alert").filter({ hasText: "Choose what they may do in this case" });
  await create.click();
  await link.or(refusal).waitFor();
  assert.equal(await link.count(), 0);

  await page.getByRole("button", { name: "Let them read it" }).click();
  await refusal.waitFor({ state: "hidden" });
  const [sent] = await Promise.all([page.waitForRequest((request) => request.method() === "POST"), create.click()]);
  assert.deepEqual(sent.postDataJSON().roles, ["reader:2026-1187"]);
  await link.waitFor();
});
