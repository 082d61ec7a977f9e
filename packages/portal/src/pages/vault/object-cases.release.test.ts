/** Casework in a real browser: selecting, filing, finding, a reader of one case, and disposal. */

import assert from "node:assert/strict";
import { hash, randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Role } from "../../../../notary/src/access/roles.ts";
import { startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { sampleSubtitles } from "../../../../vault/test-kit/sample-vault.ts";
import {
  builtPortal,
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
} from "../../../test-kit/browser.ts";
import { approveDue, carryOut, closeCase, listDestroyed, makeCase, selectAll } from "../../../test-kit/cases.ts";
import { dropPaths } from "../../../test-kit/drag.ts";
import { acceptInvitation } from "../../../test-kit/people.ts";
import { sessionAt } from "../../../test-kit/staff.ts";

const day = 86_400_000;

async function look(page: Page, name: string): Promise<void> {
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, name);
}

const contentOf = (name: string) =>
  name.endsWith(".SRT") ? Buffer.from(sampleSubtitles(name.length)) : randomBytes(20);
const fileOf = (name: string) => ({ name, mimeType: "application/octet-stream", buffer: contentOf(name) });

/** On the page of a case that has one exhibit. */
async function storeInCase(page: Page): Promise<void> {
  const row = (state: string) => page.locator(`[data-store=${state}]`);
  const { promise: mayStore, resolve: allowStoring } = Promise.withResolvers<void>();
  await page.route("**/v1/uploads/*/store", (route) => mayStore.then(() => route.continue()));
  await page.route("**/v1/objects/*/cases", (route) => route.abort());
  const isSent = page.waitForRequest("**/v1/uploads/*/store");
  await page.getByLabel("choose files to store").setInputFiles(["D.SRT", "D.MP4", "Thumbs.db"].map(fileOf));
  await isSent;
  await row("sending").getByRole("progressbar").waitFor();
  await page.getByText("Temporary files were left out: Thumbs.db").waitFor();
  assert.equal(await row("done").count(), 0, "no check mark before the notary has the file");
  const question = page.waitForEvent("dialog").then((dialog) => dialog.dismiss().then(() => dialog.message()));
  await page.getByRole("button", { name: "Sign out" }).click();
  assert.match(await question, /not certified or stored yet/);
  allowStoring();
  await row("failed").nth(1).getByText("Stored, but not yet in case still open").waitFor();
  await look(page, "vault-store-unfiled");
  await page.unroute("**/v1/objects/*/cases");
  await page.getByRole("button", { name: "Try again" }).click();
  await row("done").nth(1).getByText("Stored in case still open").waitFor();
  await page.getByText("2 on this page").waitFor(); // the subtitles are a part of their video
}

/** On the page of a case. */
async function storeCard(page: Page, card: string): Promise<void> {
  mkdirSync(join(card, "$RECYCLE.BIN"));
  writeFileSync(join(card, "$RECYCLE.BIN", "deleted.jpg"), randomBytes(20));
  await page.getByLabel("Keep new files as").selectOption("patrol");
  await dropPaths(page.locator(".store .file-drop"), [card]);
  await page.locator("[data-store=done]").getByRole("link", { name: "deleted.jpg" }).click();
  await page.locator("[data-verdict=verified]").waitFor({ state: "attached" });
  const { promise: mayList, resolve: allowListing } = Promise.withResolvers<void>();
  await page.route("**/v1/record-classes", (route) => mayList.then(() => route.continue()));
  await page.goBack();
  await page.locator(".store").waitFor();
  assert.equal(await page.locator(".store .file-drop").count(), 0, "no file is taken before its class is known");
  allowListing();
  assert.equal(await page.getByLabel("Keep new files as").inputValue(), "patrol");
}

test("a case from filing to disposal", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let ahead = 0;
  const clock = (): number => Date.now() + ahead;
  const server = await startVaultServer(t, { portal: await builtPortal(), clock });
  const enter = async (name: string, role: Role, path: string): Promise<Page> => {
    const session = await sessionAt(Math.floor(clock() / 1000), server, name, [role]);
    return (await openPage(t, server.url + path, session)) ?? assert.fail();
  };
  await server.ask("POST", "/v1/record-classes", { body: { name: "patrol", retention: 86_400 } });
  const store = (subject: string, type = "video/mp4") =>
    server.store(contentOf(subject), { subject, type, recordClass: "patrol" });
  const video = await store("unit-1/A.MP4");
  const proof = await store("unit-1/A.MP4.proof", "application/cose");
  for (const subject of ["unit-1/A.SRT", "unit-1/B.MP4"]) await store(subject);
  const other = await store("unit-2/C.MP4");

  let page = await enter("R. Diaz", "custodian", "/vault");
  await page.getByText("3 on this page").waitFor();
  await makeCase(page, "CR 26-1147", "device=unit-1");
  await page.getByText("2 on this page").waitFor();
  await carryOut(page, "notes", { Title: "State v. <b>Roe</b>" });
  await selectAll(page);
  await carryOut(page, "officer", { Officer: "Ofc. Muñoz" });
  await page.locator("tbody tr", { hasText: "Ofc. Muñoz" }).nth(1).waitFor();
  await page.getByRole("checkbox", { name: "Select unit-1/B.MP4" }).uncheck();
  await carryOut(page, "hold", { Order: "suit 7", Purpose: "discovery" });
  await page.locator(".state-tag--held").waitFor();
  await look(page, "vault-case-desktop");
  await selectAll(page);
  await page.locator("#selected", { hasText: "2 selected" }).waitFor();
  await page.locator("[data-act=reclassify] summary").click();
  await page.locator("#reclassify-purpose").fill("shorter");
  await page.getByRole("button", { name: "Change the class" }).click();
  await page.getByText("Done for 0 of 2.").waitFor();
  await page.goto(`${server.url}/vault/${proof.id}`);
  await page.locator(".banner[data-retention=held]").waitFor();
  await page.locator("[data-related=partOf]").getByRole("link", { name: "unit-1/A.MP4" }).click();
  await page.locator("[data-related=parts]").getByRole("link", { name: "unit-1/A.SRT" }).waitFor();
  await carryOut(page, "notes", { Title: "Stop on Elm", Notes: "Blue sedan\nat 0:40" });
  await carryOut(page, "release", { Purpose: "settled" });
  await page.locator(".banner[data-retention=inCase]").waitFor();
  await page.getByRole("heading", { name: "Filed in a case" }).waitFor();
  await screenshot(page, "vault-exhibit-desktop");
  await page.goto(`${server.url}/vault`);
  await page.getByLabel("Words").fill("sedan");
  await page.getByText("More ways to search").click();
  await page.getByLabel("Officer").fill("munoz");
  await page.getByRole("button", { name: "Find" }).click();
  await page.getByText("1 on this page").waitFor();
  await screenshot(page, "vault-words-desktop");
  await page.locator("main").getByRole("link", { name: "Cases", exact: true }).click();
  await page.getByText("State v. <b>Roe</b>").waitFor();
  await look(page, "vault-cases-desktop");

  const invited = await server.ask("POST", "/v1/staff", { body: { name: "P. Vance", roles: ["reader:cr 26/1147"] } });
  const { link } = (await invited.json()) as { link: string };
  const reader = await acceptInvitation(t, link);
  await reader.goto(new URL("/vault", link).href);
  await reader.getByText("2 on this page").waitFor();
  assert.equal(await reader.locator(".store").count(), 0);
  await reader.goto(new URL(`/vault/${other.id}`, link).href);
  await reader.getByText("There is no such stored file.").waitFor();

  await server.ask("POST", `/v1/objects/${other.id}/cases`, { body: { number: "still open" } });
  await page.goto(`${server.url}/vault/cases?number=still+open`);
  await storeInCase(page);
  await storeCard(page, temporaryFolder(t));
  const creator = await enter("T. Okafor", "creator", "/staff");
  await creator.getByRole("link", { name: "Store files" }).click();
  const photo = fileOf("scene.jpg");
  await creator.getByLabel("choose files to store").setInputFiles(photo);
  await creator.locator("[data-store=done]").waitFor();
  const photoPath = `/v1/objects/${hash("sha256", photo.buffer)}`;
  assert.deepEqual(Buffer.from(await (await server.ask("GET", `${photoPath}/content`)).arrayBuffer()), photo.buffer);
  await server.ask("POST", `${photoPath}/cases`, { body: { number: "still open" } });

  ahead += 2 * day;
  page = await enter("R. Diaz", "custodian", "/vault/disposal");
  await page.getByText("Nothing is due.").waitFor();
  await closeCase(page, "CR 26-1147");
  await approveDue(page, "schedule 4");
  await page.getByRole("link", { name: "Approved" }).click();
  await page.getByRole("checkbox", { name: "Select unit-1/B.MP4" }).check();
  await look(page, "vault-disposal-desktop");
  await carryOut(page, "takeBack", { Purpose: "appeal" });
  ahead += 8 * day;
  await server.ask("POST", "/v1/vault/sweep", { body: {} });
  page = await enter("A. Okafor", "custodian", "/vault");
  const destroyed = await listDestroyed(page);
  assert.equal(destroyed.length, 1);
  assert.match(destroyed.join(), /unit-1\/A\.MP4.*by decision of R\. Diaz: schedule 4/s);
  await page.setViewportSize({ width: 320, height: 700 });
  await look(page, "vault-destroyed-phone");
  for (const { id } of [video, proof]) assert.equal((await server.ask("GET", `/v1/objects/${id}/content`)).status, 410);
});
