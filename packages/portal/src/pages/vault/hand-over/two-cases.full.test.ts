// A custodian hands over an exhibit that is in two cases, and sees beforehand what the package reveals.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { startDiscloser, wishFor } from "../../../../../evidence/test-kit/disclosure.ts";
import { builtPortal, look, openBrowser, openPage } from "../../../../test-kit/browser.ts";
import { checkFolder, openFromDisk, unzip } from "../../../../test-kit/disclosure.ts";
import { sessionAt } from "../../../../test-kit/staff.ts";
import { words } from "../../../words/en/hand-over.ts";

test("the sender chooses the case, and decides on what may be of another", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startDiscloser(t, { portal: await builtPortal() });
  const vault = createVaultClient({ url: server.url, token: server.token });
  const { id } = await server.store(randomBytes(20), { subject: "unit-1/A.MP4" });
  for (const number of ["2026-100", "2026-200"]) await vault.addCase(id, number);
  await server.sender.disclose({
    ...wishFor([id]),
    case: "2026-200",
    recipient: "Kim Lawyer",
    purpose: "Juvenile K.L.",
  });
  for (const purpose of ["Quality+check", "Juvenile+hearing"])
    await (await server.ask("GET", `/v1/objects/${id}/content?purpose=${purpose}`)).arrayBuffer();

  const session = await sessionAt(Math.floor(Date.now() / 1000), server, "R. Diaz", ["custodian"]);
  const page = (await openPage(t, `${server.url}/vault/${id}`, session)) ?? assert.fail();
  await page.getByRole("button", { name: `${words.export}…` }).click();
  const dialog = page.getByRole("dialog");
  const makePackage = () => dialog.getByRole("button", { name: words.createPackage }).click();
  await dialog.getByLabel(words.purpose).fill("State v. Doe");
  await makePackage();
  await dialog.getByText(words.invalid.case).waitFor();
  await dialog.getByRole("combobox").selectOption("2026-100");
  await dialog.getByLabel("Quality check").check();
  await dialog.getByText(words.preview.counts(3, 4)).waitFor();
  assert.ok(await dialog.getByLabel("Kim Lawyer").first().isDisabled());
  await dialog.getByText(`unit-1/A.MP4 ${words.preview.files.renamed("001-unit-1-A.mp4")}`).waitFor();
  await look(page, "hand-over-preview");
  await makePackage();
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    dialog.getByText("Download the package (").click(),
  ]);

  const zip = readFileSync(await saved.path());
  assert.deepEqual(
    ["Quality check", "Juvenile", "Kim Lawyer"].map((text) => zip.includes(text)),
    [true, false, false],
  );
  const folder = unzip(t, zip);
  assert.deepEqual(await checkFolder(await openFromDisk(t, folder), folder), ["whole"]);
});
