/** A clerk replaces a stored file in the portal, and then downloads the earlier version. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { sha256 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { builtPortal, checkAccessibility, openBrowser, openPage, screenshot } from "../../../test-kit/browser.ts";
import { testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

const first = testFile("permit.txt", Buffer.from("Permit 500, for two floors"));
const corrected = testFile("permit, corrected.txt", Buffer.from("Permit 500, for three floors"));

test("Replace stores the new version like the earlier one, whose download then says that it has ended", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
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
  await checkAccessibility(page);
  await screenshot(page, "replace-stored");
  page.on("dialog", (dialog) => void dialog.accept());
  await page.getByRole("button", { name: "Replace", exact: true }).click();
  await page.locator(".amend").waitFor({ state: "detached" });

  const { id, subject, recordClass, cases } = await findObject(corrected);
  assert.deepEqual([subject, recordClass, cases], [earlier.subject, "permits", [{ number: "26-47", isOpen: true }]]);
  assert.equal((await vault.label(id)).file?.name, corrected.name);

  async function exportCopy(objectId: string): Promise<void> {
    assert.ok(page);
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
