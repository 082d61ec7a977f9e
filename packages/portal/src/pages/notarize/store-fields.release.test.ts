/** Files that are notarized and also stored in the vault, with a closed tab, a lost response and an ended session. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { startVaultServer, type VaultServer } from "../../../../server/test-kit/http/vault.ts";
import { bytesOf, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import {
  builtPortal,
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
} from "../../../test-kit/browser.ts";
import { onDisk } from "../../../test-kit/on-disk.ts";
import { type TestFile, testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

interface Workplace {
  readonly server: VaultServer;
  readonly page: Page;
}

/** A clerk whose key is enrolled, with the files' record number and the vault chosen. */
async function enter(t: TestContext): Promise<Workplace | undefined> {
  if ((await openBrowser(t)) === undefined) return undefined;
  const data = temporaryFolder(t);
  writeFileSync(join(data, "vault.json"), JSON.stringify({ recordClasses: { bodycam: 0, deeds: 3650 } }));
  const server = await startVaultServer(t, { portal: await builtPortal(), data });
  const session = await sessionOf(server, "A. Clerk", "creator");
  const page = await openPage(t, `${server.url}/notarize`, session);
  assert.ok(page);
  const command = await page.getByText(/^attestry issuer add --key [\w-]{40,}$/).textContent();
  const enrolled = await server.ask("POST", "/v1/issuers", { body: { key: command?.split(" ").at(-1) } });
  assert.equal(enrolled.status, 200, await enrolled.clone().text());
  await page.getByRole("button", { name: "Check again" }).click();
  await chooseVault(page);
  return { server, page };
}

async function chooseVault(page: Page): Promise<void> {
  await page.getByText("Each file’s own name, without its extension").click();
  await page.getByLabel("Also store the files").check();
}

async function drop(page: Page, ...files: TestFile[] | string[]): Promise<void> {
  await page.locator(".file-drop input").setInputFiles(files);
}

const line = (page: Page, name: string) => page.locator(".items__one", { hasText: name });
const kept = (page: Page, name: string) => line(page, name).locator(".items__kept", { hasText: "Stored" });

interface Stored {
  readonly id: string;
  readonly subject: string;
  readonly recordClass: string;
}

async function objectsOf(server: VaultServer): Promise<readonly Stored[]> {
  return ((await (await server.ask("GET", "/v1/objects")).json()) as { objects: Stored[] }).objects;
}

async function contentOf(server: VaultServer, { id }: Stored): Promise<Buffer> {
  return Buffer.from(await bytesOf(await server.ask("GET", `/v1/objects/${id}/content?purpose=test`)));
}

test("files go into the vault as they are notarized, with their record number and class", async (t) => {
  const signedIn = await enter(t);
  if (signedIn === undefined) return;
  const { server, page } = signedIn;
  await page.getByLabel("Record class").selectOption("deeds");
  await checkAccessibility(page);
  const large = testFile("Deed 1.pdf", randomBytes(9_000_000));
  const empty = testFile("Deed 2.pdf", Buffer.of());
  await drop(page, ...onDisk(t, large, empty));
  await kept(page, "Deed 1.pdf").waitFor();
  await kept(page, "Deed 2.pdf").waitFor();
  assert.equal(await page.locator(".items__kept a").count(), 0, "the clerk may store, and not read");
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "notarize-kept");
  const objects = await objectsOf(server);
  assert.deepEqual(objects.map(({ subject, recordClass }) => [subject, recordClass]).sort(), [
    ["Deed 1", "deeds"],
    ["Deed 2", "deeds"],
  ]);
  for (const { name, buffer } of [large, empty]) {
    const object = objects.find(({ subject }) => `${subject}.pdf` === name);
    assert.ok(object && (await contentOf(server, object)).equals(buffer), name);
  }
});

test("after a tab was closed during an upload, the same file resumes it", async (t) => {
  const signedIn = await enter(t);
  if (signedIn === undefined) return;
  const { server, page } = signedIn;
  const file = testFile("Bodycam 7.mp4", randomBytes(9_000_000));
  const paths = onDisk(t, file);
  const offsets: number[] = [];
  let isCut = true;
  await page.route("**/v1/uploads/*", async (route) => {
    const { "upload-offset": offset = "" } = await route.request().allHeaders();
    if (route.request().method() === "PATCH") offsets.push(Number(offset));
    if (isCut && Number(offset) > 0) await route.abort();
    else await route.continue();
  });
  await drop(page, ...paths);
  await line(page, "Bodycam 7.mp4").getByText("The file cannot be stored right now.").waitFor();
  await checkAccessibility(page);
  await page.goto("about:blank");
  await page.goto(`${server.url}/notarize`);
  await line(page, "Bodycam 7.mp4").getByText("drop the file again").waitFor();
  await checkAccessibility(page);
  await screenshot(page, "notarize-kept-half");
  const { size } = server.notary.status.head;
  isCut = false;
  offsets.length = 0;
  await drop(page, ...paths);
  await kept(page, "Bodycam 7.mp4").waitFor();
  assert.deepEqual(offsets, [4 * 1024 * 1024, 8 * 1024 * 1024], "what was acknowledged is not sent again");
  assert.equal(await page.locator(".items__one").count(), 1, "it is the entry of before");
  assert.equal(server.notary.status.head.size, size + 1, "nothing is new but the custody of what was stored");
  const [object, ...others] = await objectsOf(server);
  assert.ok(object && others.length === 0 && (await contentOf(server, object)).equals(file.buffer));
});

test("an interrupted upload is listed as unfinished until it is resumed or cancelled", async (t) => {
  const signedIn = await enter(t);
  if (signedIn === undefined) return;
  const { server, page } = signedIn;
  const whole = testFile("Whole.txt", randomBytes(1000));
  await drop(page, whole);
  await kept(page, "Whole.txt").waitFor();
  await page.route("**/v1/uploads/*", (route) => route.abort());
  await drop(page, testFile("Cut.txt", randomBytes(1000)));
  await line(page, "Cut.txt").getByText("The file cannot be stored right now.").waitFor();
  await page.unroute("**/v1/uploads/*");
  await page.goto("about:blank");
  await page.goto(`${server.url}/notarize`);
  await page.getByText("1 of 2 stored").waitFor();
  await page.getByText("One file is not finished. Drop it here again").waitFor();
  assert.equal(await page.locator(".items__one--done", { hasText: "Whole.txt" }).count(), 1);
  assert.equal(await page.locator(".items__one--unfinished", { hasText: "Cut.txt" }).count(), 1);
  await checkAccessibility(page);
  await page.getByRole("button", { name: "Clear the list" }).click();
  await line(page, "Whole.txt").waitFor({ state: "detached" });
  await page.reload();
  await line(page, "Cut.txt").getByText("drop the file again").waitFor();
  page.once("dialog", (dialog) => void dialog.accept());
  await page.getByRole("button", { name: "Discard unfinished files" }).click();
  await page.locator(".items__one--done", { hasText: "Cut.txt" }).waitFor(); // the file is registered
  await page.reload();
  await page.getByText("1 of 1 registered").waitFor();
  assert.equal(await line(page, "Cut.txt").getByText("vault").count(), 0);
});

test("uploads resume after the session has ended and the person signs in again", async (t) => {
  const signedIn = await enter(t);
  if (signedIn === undefined) return;
  const { server, page } = signedIn;
  const cookies = await page.context().cookies();
  await page.context().clearCookies();
  const files = [1, 2, 3].map((at) => testFile(`${at}.txt`, randomBytes(1000)));
  await drop(page, ...files);
  await page.getByRole("alertdialog", { name: "Your session has ended" }).waitFor();
  await page.getByText("you are no longer signed in").nth(2).waitFor({ state: "attached" });
  await page.context().addCookies(cookies);
  await page.evaluate(() => dispatchEvent(new Event("focus"))); // as when the person comes back to the tab
  await page.getByText("3 of 3 stored").waitFor();
  assert.equal((await objectsOf(server)).length, 3);
});

test("a lost last response makes no second object; an ended session is shown, and the upload resumes after the next sign-in", async (t) => {
  const signedIn = await enter(t);
  if (signedIn === undefined) return;
  const { server, page } = signedIn;
  const unheard = testFile("Unheard.txt", randomBytes(1000));
  await page.route("**/commit?**", async (route) => {
    await route.fetch();
    await route.abort();
  });
  await drop(page, unheard);
  await line(page, "Unheard.txt").getByText("The file cannot be stored right now.").waitFor();
  await page.goto("about:blank");
  await page.unroute("**/commit?**");
  const late = testFile("Late.txt", randomBytes(1000));
  await page.goto(`${server.url}/notarize`);
  await line(page, "Unheard.txt").getByText("drop the file again").waitFor();
  await drop(page, unheard);
  await kept(page, "Unheard.txt").waitFor();
  assert.equal((await objectsOf(server)).length, 1);
  const cookies = await page.context().cookies();
  await page.context().clearCookies();
  await chooseVault(page);
  await drop(page, late);
  await page.getByText("you are no longer signed in").waitFor({ state: "attached" });
  await page.getByRole("alertdialog", { name: "Your session has ended" }).waitFor();
  await checkAccessibility(page);
  await page.context().addCookies(cookies);
  await page.evaluate(() => dispatchEvent(new Event("focus")));
  await kept(page, "Late.txt").waitFor();
  assert.equal((await objectsOf(server)).length, 2);
});

test("work continues while other pages of the portal are open, which link to it", async (t) => {
  const signedIn = await enter(t);
  if (signedIn === undefined) return;
  const { server, page } = signedIn;
  const held = Promise.withResolvers<void>();
  // Statements quote the checkpoint, so nothing is signed until it arrives.
  await page.route("**/log/checkpoint", async (route) => {
    await held.promise;
    await route.continue();
  });
  await drop(page, ...onDisk(t, testFile("one.txt", Buffer.from("1")), testFile("two.bin", randomBytes(5_000_000))));
  await page.locator(".items__one[data-state=reading]").waitFor();
  await page.getByRole("link", { name: "Find a record" }).click();
  const note = page.getByRole("link", { name: "2 files are still being certified" });
  await note.waitFor();
  await page.getByRole("status").getByText("Certifying continues while you look at this page.").waitFor();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "notarize-goes-on");
  await note.click();
  await line(page, "two.bin").getByText("Waiting").waitFor();
  assert.equal(await page.locator(".under-way a").count(), 0, "here the list says it");
  await page.getByRole("link", { name: "Find a record" }).click();
  await note.waitFor();
  const warned = new Promise<string>((resolve) =>
    page.once("dialog", (dialog) => void dialog.dismiss().then(() => resolve(dialog.type()))),
  );
  await page.evaluate(() => void setTimeout(() => location.reload()));
  assert.equal(await warned, "beforeunload", "closing the tab would still lose what is not signed");
  held.resolve();
  await page.locator(".under-way a").waitFor({ state: "detached" }); // both files are done
  await page.getByRole("link", { name: "Check a document" }).waitFor();
  assert.deepEqual((await objectsOf(server)).map(({ subject }) => subject).toSorted(), ["one", "two"]);
  await page.getByRole("link", { name: "Certify a file", exact: true }).click();
  await page.getByText("2 of 2 registered").waitFor();
  await kept(page, "two.bin").waitFor();
});
