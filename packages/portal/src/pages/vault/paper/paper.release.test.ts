// A custodian who has only one case releases its papers, and the court checks them without a network.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeUtf8 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { runJson, temporaryHome } from "../../../../../cli/test-kit/program.ts";
import { startDiscloser } from "../../../../../evidence/test-kit/disclosure.ts";
import { noPdfText, paper, secretArea, textOf } from "../../../../../registers/test-kit/counter.ts";
import { builtPortal, look, openBrowser, widths } from "../../../../test-kit/browser.ts";
import { openCase } from "../../../../test-kit/cases.ts";
import { checkFolder, openFromDisk, unzip } from "../../../../test-kit/disclosure.ts";
import { acceptInvitation } from "../../../../test-kit/people.ts";

test("a case's report is blacked out, and handed over with a note that was redacted elsewhere", {
  skip: noPdfText,
}, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startDiscloser(t, { portal: await builtPortal() });
  const vault = createVaultClient({ url: server.url, token: server.token });
  async function storeInCase(content: Uint8Array, subject: string, type: string): Promise<string> {
    const { id } = await server.store(content, { subject, type });
    await vault.addCase(id, "26-1");
    return id;
  }
  const report = await storeInCase(await paper("Report", "The victim is Jane_Roe.", 3), "report-7", "application/pdf");
  const note = await storeInCase(encodeUtf8("Jane_Roe called."), "note-8", "text/plain");
  await storeInCase(encodeUtf8("XXX called."), "Jane_Roe edited", "text/plain");
  const invited = await server.ask("POST", "/v1/staff", { body: { name: "R. Diaz", roles: ["custodian:26-1"] } });
  const { link } = await invited.json();
  const page = await acceptInvitation(t, link);
  await page.setViewportSize({ ...widths.desktop, height: 800 });
  await page.goto(new URL(`/vault/${report}`, link).href);
  const press = (name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();
  const sheet = page.locator('.counter__sheet[aria-busy="false"]');
  async function showPaper(): Promise<void> {
    await page.getByLabel("What do you need it for?").fill("hiding Jane_Roe");
    await press("Show here");
  }
  async function openEditor(): Promise<void> {
    await press("Redact");
    await sheet.waitFor();
  }

  await showPaper();
  // A tab with the bare picture would outlast the session, and have the purpose in its address.
  await page.getByText("Enlarge").waitFor();
  assert.equal(await page.locator('a[href*="purpose"]').count(), 0);
  await page.locator(".scan-viewer img").evaluate((image: HTMLImageElement) => image.decode());
  await press("Enlarge");
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction(() => document.querySelector(".scan-viewer :focus")?.scrollLeft);
  await look(page, "paper-enlarged");
  await openEditor();
  await sheet.evaluate((element) => element.scrollIntoView());
  const { x, y, width, height } = (await sheet.boundingBox()) ?? assert.fail();
  const shape = await sheet
    .locator("img")
    .evaluate((image: HTMLImageElement) => image.naturalHeight / image.naturalWidth);
  assert.ok(Math.abs(height / width - shape) < 0.01, "the page keeps its shape");
  // A drag that the browser cancels, as when a finger scrolls, hides nothing.
  await page.mouse.move(x + 0.2 * width, y + 0.1 * height);
  await page.mouse.down();
  await sheet.locator("img").dispatchEvent("pointercancel", { clientX: 0, clientY: 0 });
  await page.mouse.up();
  assert.equal(await page.locator("button.counter__area").count(), 0);
  await page.mouse.move(x + secretArea.left * width, y + secretArea.top * height);
  await page.mouse.down();
  await page.mouse.move(x + 0.6 * width, y + (secretArea.top + secretArea.height) * height);
  await page.mouse.up();
  await press("Next page");
  await press("Remove this page");
  await press("Create the redacted copy");
  await page.getByText("Give a reason").first().waitFor();
  await page.getByLabel("Reason for area 1, on page 1").fill("a victim’s name");
  await page.getByLabel("Reason for removing page 2").fill("medical records");
  await page.getByText("Your draft is saved.").waitFor();
  await page.reload();
  await showPaper();
  await openEditor();
  assert.equal(await page.getByLabel("Reason for removing page 2").inputValue(), "medical records");
  await press("Create the redacted copy");
  await page.locator(".redact__result").getByText("Page 1 of 2").waitFor();
  await page.locator(".redact__result img").evaluate((image: HTMLImageElement) => image.decode());
  await look(page, "paper-editor");

  await page.goto(new URL(`/vault/${note}`, link).href);
  await page.getByText("File a copy that was redacted elsewhere").click();
  await page.getByLabel("The redacted file").selectOption({ label: "Jane_Roe edited (11 B)" });
  await page.getByLabel("Why it was redacted").fill("a caller’s name");
  await page.getByLabel("What the copy is for").fill("discovery");
  await look(page, "paper-elsewhere");
  await press("File it as a redacted copy");
  await page.getByRole("link", { name: "Open the copy’s page" }).click();
  await page.getByRole("heading", { name: /^note-8\.redacted-/ }).waitFor();
  await page.getByLabel("What do you need it for?").fill("review");
  await Promise.all([page.waitForEvent("download"), press("Download to view")]);

  await openCase(page, "26-1");
  for (const name of [/report-7\.redacted/, /note-8\.redacted/]) await page.getByRole("checkbox", { name }).check();
  await press("Export a package…");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("What it is for").fill("Discovery");
  await dialog.locator(".confirm__names").getByText("medical records").waitFor();
  await look(page, "paper-preview");
  await dialog.locator("button[type=submit]").click();
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    dialog.getByText("Download the package (").click(),
  ]);
  const zip = readFileSync(await saved.path());
  assert.equal(zip.includes("Jane_Roe"), false);

  const folder = unzip(t, zip);
  const [pdf = assert.fail()] = globSync(join(folder, "*/*redacted*.pdf"));
  assert.equal(textOf(readFileSync(pdf)).trim(), "");
  const court = await openFromDisk(t, folder);
  assert.deepEqual(await checkFolder(court, folder), ["whole"]);
  const verdicts = (await court.locator("[data-verdict]").allInnerTexts()).join("\n");
  assert.match(verdicts, /R\. Diaz.*report-7.*blacked out on page 1 .*a victim’s name.*page 2 .*medical records/s);
  assert.match(verdicts, /002-redacted.*R\. Diaz.*note-8.*The signer says.*a caller’s name/s);
  await look(court, "paper-verdicts");

  const [text = assert.fail()] = globSync(join(folder, "*/*redacted*.txt"));
  const offline = ["--offline", "--trust", join(folder, "trust.json"), "--data", "data"];
  const { values } = await runJson(["verify", pdf, text, ...offline], { home: temporaryHome(t) });
  assert.deepEqual(
    values.map(({ verdict }) => verdict),
    ["verified", "verified"],
  );
  assert.match(values[0].summary, /Blacked out in parts of the original: page 1 \("a victim’s name"\)/);
  assert.match(values[1].summary, /only its maker's word ties it to the original\. Reason: "a caller’s name"/);
});
