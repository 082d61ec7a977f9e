/** A clerk replaces a stored file in the portal, and then downloads the earlier version. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { sha256 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { builtPortal, checkAccessibility, openBrowser, openPage, screenshot } from "../../../test-kit/browser.ts";
import { testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

const first = testFile("permit.txt", Buffer.from("Permit 500, for two floors"));
const corrected = testFile("permit, corrected.txt", Buffer.from("Permit 500, for three floors"));

/** Stores the first version, and fills in the form that replaces it. */
async function prepareReplacement(t: TestContext) {
  if ((await openBrowser(t)) === undefined) return undefined;
  const data = temporaryFolder(t);
  writeFileSync(join(data, "vault.json"), JSON.stringify({ recordClasses: { permits: 3650 } }));
  const server = await startVaultServer(t, { portal: await builtPortal(), data });
  const vault = createVaultClient({ url: server.url, token: server.token });
  const findObject = async ({ buffer }: typeof first) =>
    (await vault.find({ hash: sha256(buffer) })).objects[0] ?? assert.fail("The file is not stored.");

  const page = await openPage(t, `${server.url}/notarize`, await sessionOf(server, "A. Clerk", "creator", "custodian"));
  assert.ok(page);
  const command = await page.getByText(/^attestry issuer add --key [\w-]{40,}$/).textContent();
  await server.ask("POST", "/v1/issuers", { body: { key: command?.split(" ").at(-1) } });
  await page.getByRole("button", { name: "Check again" }).click();
  await page.getByText("Each file’s own name, without its extension").click();
  await page.getByLabel("Also store the files").check();
  await page.getByLabel("Record class").selectOption("permits");
  await page.locator(".file-drop input").setInputFiles(first);
  await page.getByText("1 of 1 stored").waitFor();
  const earlier = await findObject(first);
  await vault.addCase(earlier.id, "26-47");

  await page.goto(`${server.url}/entry/${earlier.entryIndex}`);
  await page.getByRole("heading", { name: "Replace or revoke" }).click();
  await page.getByText("in the record class permits. It is filed under 26-47.").waitFor();
  assert.ok(await page.getByLabel("Also store the new version").isChecked());
  await page.locator(".amend input[type=file]").setInputFiles(corrected);
  await page.getByText(`New version: ${corrected.name}`).waitFor();
  await page.getByLabel("Reason").fill("a third floor");
  page.on("dialog", (dialog) => void dialog.accept());
  return { server, vault, page, earlier, findObject };
}

test("Replace stores the new version like the earlier one, whose download then says that it has ended", async (t) => {
  const prepared = await prepareReplacement(t);
  if (prepared === undefined) return;
  const { server, vault, page, earlier, findObject } = prepared;
  await checkAccessibility(page);
  await screenshot(page, "replace-stored");
  await page.getByRole("button", { name: "Replace", exact: true }).click();
  await page.locator(".amend").waitFor({ state: "detached" });

  const { id, subject, recordClass, cases } = await findObject(corrected);
  assert.deepEqual([subject, recordClass, cases], [earlier.subject, "permits", [{ number: "26-47", isOpen: true }]]);
  assert.equal((await vault.label(id)).file?.name, corrected.name);

  async function exportCopy(objectId: string): Promise<void> {
    await page.goto(`${server.url}/vault/${objectId}`);
    await page.locator("#purpose").fill("request 88");
    await page.getByRole("button", { name: "Export a copy" }).click();
  }
  await exportCopy(id);
  await page.locator(".copy__good .icon").waitFor();
  await exportCopy(earlier.id);
  await page.locator(".copy").getByText("This file is no longer in force.").waitFor();
  assert.equal(await page.locator(".copy__good").count(), 0);
  await screenshot(page, "download-replaced");
});

test("if storing fails after the replacement, the page says both, and can finish each step", async (t) => {
  const prepared = await prepareReplacement(t);
  if (prepared === undefined) return;
  const { page, findObject } = prepared;
  await page.route("**/commit?**", (route) => route.fulfill({ status: 503 }));
  await page.route("**/v1/objects/*/cases**", (route) => route.fulfill({ status: 503 }));
  await page.getByRole("button", { name: "Replace", exact: true }).click();

  await page
    .getByText("The registration is replaced, but the new version is not stored yet")
    .waitFor({ timeout: 40_000 });
  await page.locator(".amend").waitFor({ state: "detached" });
  assert.equal(await page.getByText("not revoked or replaced").count(), 0);
  await checkAccessibility(page);
  await screenshot(page, "replace-not-stored");

  await page.unroute("**/commit?**");
  await page.getByRole("button", { name: "Try again now" }).click();
  await page.getByText("The new version is stored, but is not filed under 26-47 yet").waitFor();

  await page.unroute("**/v1/objects/*/cases**");
  await page.getByRole("button", { name: "Try again now" }).click();
  await page.getByText("The new version is stored.", { exact: true }).waitFor();
  assert.partialDeepStrictEqual(await findObject(corrected), { recordClass: "permits", cases: [{ number: "26-47" }] });
});

test("a new version that is stored later gets the earlier version's class", async (t) => {
  const prepared = await prepareReplacement(t);
  if (prepared === undefined) return;
  const { server, page, findObject } = prepared;
  await page.getByLabel("Also store the new version").uncheck();
  await page.getByRole("button", { name: "Replace", exact: true }).click();
  await page.locator(".amend").waitFor({ state: "detached" });

  await page.goto(`${server.url}/notarize`);
  await page.getByText("Each file’s own name, without its extension").click();
  await page.getByLabel("Also store the files").check();
  assert.equal(await page.getByLabel("Record class").inputValue(), "");
  await page.locator(".file-drop input").setInputFiles(corrected);
  await page.getByRole("button", { name: "No, use the existing registration" }).click();
  await page.locator(".items__one", { hasText: corrected.name }).locator(".items__kept").waitFor();
  await screenshot(page, "store-later");
  assert.equal((await findObject(corrected)).recordClass, "permits");
});
