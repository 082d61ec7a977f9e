import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeBase64Url, keyThumbprint, parseProofFile, publicKey, sha256, verify } from "@attestry/core";
import type { FileChooser, Locator, Page } from "playwright-core";
import { testMail, testZip } from "../../../../core/test-kit/containers.ts";
import { skipUnlessRelease } from "../../../../core/test-kit/runs.ts";
import {
  bytesOf,
  createIssuer,
  type TestServer,
  temporaryFolder,
  trustIn,
} from "../../../../server/test-kit/notary.ts";
import {
  checkAccessibility,
  checkFocusShows,
  checkNoSideways,
  type OpenOptions,
  openBrowser,
  openPage,
  screenshot,
  startPortal,
  tabTo,
} from "../../../test-kit/browser.ts";
import { deedPdf } from "../../../test-kit/documents.ts";
import { evictDatabases } from "../../../test-kit/draft-files.ts";
import { dropPaths } from "../../../test-kit/drag.ts";
import { onDisk } from "../../../test-kit/on-disk.ts";
import { type TestFile, testFile } from "../../../test-kit/records.ts";

interface Workplace {
  readonly server: TestServer;
  readonly page: Page;
}

/** A page signed in through the link that the notary prints at its start. */
async function enter(t: TestContext, options: OpenOptions = {}, query = ""): Promise<Workplace> {
  const server = await startPortal(t);
  const page = await openPage(t, `${server.url}/notarize${query}`, { ...options, signInLink: server.makePortalLink() });
  assert.ok(page);
  await page.locator("h2").first().waitFor();
  return { server, page };
}

const office = "https://deeds.kent.example.gov";

async function enrol(page: Page): Promise<void> {
  await page.getByLabel("Name in your statements").fill(office);
  await page.getByRole("button", { name: "Enroll this key" }).click();
  await page.locator(".file-drop").waitFor();
}

async function drop(page: Page, ...files: TestFile[] | string[]): Promise<void> {
  await page.locator(".file-drop input").setInputFiles(files);
}

const state = (page: Page, name: string) => page.locator(".items__one", { hasText: name });

test("a clerk's first day: the key is created and enrolled, files are dropped, and their proofs verify", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  await page.getByText("Have your key enrolled").waitFor();
  await checkAccessibility(page);
  await screenshot(page, "notarize-enrolment");
  await enrol(page);
  await page.getByText("Each file’s own name, without its extension").click();
  const files = [
    testFile("Deed 2026-1.pdf", randomBytes(6_000_000)),
    testFile("Deed 2026-2.pdf", randomBytes(10)),
    testFile("Deed 2026-2.pdf", randomBytes(11)),
  ];
  await drop(page, ...onDisk(t, ...files));
  await page.getByText("3 of 3 registered").waitFor();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "notarize-desktop");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    state(page, "Deed 2026-1.pdf").getByRole("button", { name: "Proof of" }).click(),
  ]);
  assert.equal(download.suggestedFilename(), "Deed 2026-1.pdf.proof");
  const proof = new Uint8Array(readFileSync(await download.path()));
  const { verdict, statement, notBefore } = await verify({
    proof,
    digest: sha256(files[0]?.buffer ?? Buffer.of()),
    trust: trustIn(server.notary),
  });
  assert.deepEqual([verdict, statement?.issuer, statement?.subject], ["verified", office, "Deed 2026-1"]);
  assert.deepEqual(notBefore?.names, [server.notary.origin], "it quotes the log's checkpoint");
  const [zip] = await Promise.all([page.waitForEvent("download"), page.getByText("Download all proofs").click()]);
  const archive = readFileSync(await zip.path()).toString("latin1");
  assert.ok(archive.includes("Deed 2026-1.pdf.proof") && archive.includes("Deed 2026-2 (2).pdf.proof"));
  await state(page, "Deed 2026-1.pdf")
    .getByRole("link", { name: /^Registration \d+$/ })
    .click();
  await page.locator(".verdict[data-outcome=registered]").waitFor();
});

test("a dropped folder adds its files, those of subfolders too", { skip: skipUnlessRelease() }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { page } = await enter(t);
  await enrol(page);
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, "deeds", "annexes"), { recursive: true });
  const names = Array.from({ length: 120 }, (_, at) => `annex ${at}.txt`); // more than a browser lists at once
  for (const name of names) writeFileSync(join(folder, "deeds", "annexes", name), name);
  writeFileSync(join(folder, "deeds", "deed.txt"), "lot 12");
  writeFileSync(join(folder, "letter.txt"), "enclosed");
  await dropPaths(page.locator(".file-drop"), [join(folder, "letter.txt"), join(folder, "deeds")]);
  await page.getByText("122 of 122 registered").waitFor();
  for (const name of ["letter.txt", "deed.txt", "annex 119.txt"]) assert.equal(await state(page, name).count(), 1);
});

test("proof files among the chosen files are skipped and counted", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  await enrol(page);
  const size = server.notary.status.head.size;
  const said = (text: string) => page.locator("[role=status]", { hasText: text });
  await drop(page, testFile("deed.txt.proof", Buffer.of(0xd2, 0x84, 0x58)));
  await said("One proof file was skipped").waitFor();
  const folder = join(temporaryFolder(t), "deeds");
  mkdirSync(folder);
  for (const name of ["deed.txt", "deed.txt.proof", "deed.txt.proof.1", "bullet.proof.txt"]) {
    writeFileSync(join(folder, name), name);
  }
  await dropPaths(page.locator(".file-drop"), [folder]);
  await said("2 proof files were skipped").waitFor();
  await page.getByText("2 of 2 registered").waitFor();
  assert.deepEqual(await page.locator(".items__name").allTextContents(), ["deed.txt", "bullet.proof.txt"]);
  assert.equal(server.notary.status.head.size, size + 2);
  await checkAccessibility(page);
  await screenshot(page, "notarize-passed-over");
  await drop(page, testFile("letter.txt", Buffer.from("letter")));
  await page.getByText("3 of 3 registered").waitFor();
  assert.equal(await said("skipped").count(), 0);
});

test("no script can read the key, it survives a reload, and it signs only for its owner", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  const shown = await page.locator(".key").first().textContent();
  await enrol(page);
  const kept = await page.evaluate(async () => {
    const opening = indexedDB.open("attestry-notarize");
    const db = await new Promise<IDBDatabase>((resolve) => {
      opening.onsuccess = () => resolve(opening.result);
    });
    const reading = db.transaction("keys").objectStore("keys").getAll();
    const { privateKey } = await new Promise<{ privateKey: CryptoKey }>((resolve) => {
      reading.onsuccess = () => resolve(reading.result[0]);
    });
    const exported = await Promise.all(
      ["pkcs8", "jwk"].map((format) =>
        crypto.subtle.exportKey(format as "jwk", privateKey).then(
          () => "exported",
          () => "refused",
        ),
      ),
    );
    return { extractable: privateKey.extractable, exported };
  });
  assert.deepEqual(kept, { extractable: false, exported: ["refused", "refused"] });
  await page.reload();
  await page.getByText(office).waitFor();
  assert.ok(server.notary.issuers.list().some(({ id }) => shown?.endsWith(id)));

  /** Files the key under another owner, or as version 0.5.0 did, and removes every other key. */
  async function refileKey(id: string): Promise<void> {
    await page.evaluate(async (newId) => {
      const opening = indexedDB.open("attestry-notarize");
      await new Promise((resolve) => opening.addEventListener("success", resolve));
      const store = opening.result.transaction("keys", "readwrite").objectStore("keys");
      const reading = store.getAll();
      reading.onsuccess = () => {
        store.clear();
        store.put({ ...reading.result.at(-1), id: newId });
      };
      await new Promise((resolve) => store.transaction.addEventListener("complete", resolve));
      opening.result.close();
    }, id);
    await page.reload();
    await page.getByText("Have your key enrolled").waitFor();
  }
  await refileKey("certificate of somebody else");
  await refileKey("own");
  await screenshot(page, "notarize-unclaimed-key");
  await page.getByRole("button", { name: "That key is mine" }).click();
  await page.locator(".file-drop").waitFor();
  await page.getByText(office).waitFor();
});

test("a key that is already in the browser's database is found, and signs", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  const ownerId = await page.evaluate(async () => {
    const opening = indexedDB.open("attestry-notarize");
    await new Promise((resolve) => opening.addEventListener("success", resolve));
    const reading = opening.result.transaction("keys").objectStore("keys").getAllKeys();
    await new Promise((resolve) => reading.addEventListener("success", resolve));
    return String(reading.result[0]);
  });
  await page.goto(`${server.url}/icon.svg`); // opens no database
  await evictDatabases(page);

  // The layout is spelled out, since browsers have it on their disks.
  const storedKey = await page.evaluate(async (id) => {
    const { privateKey, publicKey } = await crypto.subtle.generateKey({ name: "ECDSA", namedCurve: "P-256" }, false, [
      "sign",
      "verify",
    ]);
    const point = new Uint8Array(await crypto.subtle.exportKey("raw", publicKey));
    const opening = indexedDB.open("attestry-notarize", 1);
    opening.onupgradeneeded = () => {
      opening.result.createObjectStore("journal", { keyPath: "id" });
      opening.result.createObjectStore("keys", { keyPath: "id" }).put({ id, privateKey, publicKey: point });
    };
    await new Promise((resolve) => opening.addEventListener("success", resolve));
    opening.result.close();
    return point.toHex();
  }, ownerId);

  await page.goto(`${server.url}/notarize`);
  const shown = await page.locator(".key").first().textContent();
  await enrol(page);
  await drop(page, testFile("letter.txt", Buffer.from("letter")));
  await page.getByText("1 of 1 registered").waitFor();

  const thumbprint = keyThumbprint(publicKey("ES256", Uint8Array.fromHex(storedKey)));
  assert.ok(shown?.endsWith(encodeBase64Url(thumbprint)), `${shown}`);
});

test("closing the tab midway loses nothing: signed statements are registered exactly once when it is reopened", {
  skip: skipUnlessRelease(),
}, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  await enrol(page);
  let isAway = true;
  const answered = new Promise<void>((resolve) => {
    void page.route("**/v1/entries", async (route) => {
      if (isAway) return route.abort();
      await route.fetch();
      await route.abort();
      resolve();
    });
  });
  await drop(page, testFile("one.txt", Buffer.from("1")), testFile("two.txt", Buffer.from("2")));
  await page.getByText("The system cannot be reached.").waitFor();
  await page.locator(".items__one[data-state=signed]").nth(1).waitFor();
  await checkAccessibility(page);
  // The answer to the first request is lost with the tab: the notary has the entries, but the page does not know.
  isAway = false;
  await answered;
  const registered = server.notary.status.head.size;
  await page.unroute("**/v1/entries");
  await page.goto("about:blank");
  await page.goto(`${server.url}/notarize`);
  await page.getByText("2 of 2 registered").waitFor();
  assert.equal(server.notary.status.head.size, registered, "nothing was entered twice");
  assert.ok(await state(page, "one.txt").getByText("Was already registered").isVisible());
  await page.getByRole("button", { name: "Clear the list" }).click();
  assert.equal(await page.locator(".items__one").count(), 0);
  await page.reload();
  await page.locator(".file-drop").waitFor();
  assert.equal(await page.locator(".items__one").count(), 0);
});

test("an open page reports changed log keys, keeps signed statements, and continues once the keys are trusted", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  const enrolment = page.waitForRequest((request) => request.method() === "POST");
  await enrol(page);
  await drop(page, testFile("before.txt", Buffer.from("1")));
  await page.getByText("1 of 1 registered").waitFor();
  const other = await startPortal(t, { origin: server.notary.origin });
  const headers = { "content-type": "application/json", authorization: `Bearer ${other.token}` };
  await other.fetch("/v1/issuers", { method: "POST", headers, body: (await enrolment).postData() ?? "" });
  for (const path of ["**/v1/**", "**/log/**", "**/.well-known/**"]) {
    await page.route(path, async (route) => {
      const { pathname, search } = new URL(route.request().url());
      await (pathname === "/v1/session"
        ? route.continue()
        : route.fulfill({ response: await route.fetch({ url: other.url + pathname + search }) }));
    });
  }
  const noted = await page.evaluate(() => localStorage.getItem("attestry.known-logs"));
  await drop(page, testFile("after.txt", Buffer.from("2")));
  await page.getByText("The keys of this site are not the ones that this browser knows.").waitFor();
  await state(page, "after.txt").getByText("Signed, being registered").waitFor();
  await checkAccessibility(page);
  await screenshot(page, "notarize-other-keys");
  assert.equal(await page.evaluate(() => localStorage.getItem("attestry.known-logs")), noted);
  const { size } = other.notary.status.head;
  await page.reload();
  await page.getByText("The keys of this site are not the ones that this browser knows.").waitFor();
  assert.equal(other.notary.status.head.size, size, "nothing is sent to a notary with other keys");
  await page.evaluate(() => localStorage.removeItem("attestry.known-logs"));
  await page.reload();
  await page.getByText("2 of 2 registered").waitFor();
  await state(page, "after.txt").getByText("Was already registered").waitFor();
});

test("fifty scans with a reload half way: the page names the missing files, and the same folder completes them", {
  skip: skipUnlessRelease(),
}, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  await enrol(page);
  const { size } = server.notary.status.head;
  const folder = join(temporaryFolder(t), "scans");
  mkdirSync(folder);
  const paths = Array.from({ length: 50 }, (_, at) => join(folder, `scan ${at}.tif`));
  // All of the same size.
  for (const path of paths) writeFileSync(path, Buffer.concat([Buffer.alloc(30_000), randomBytes(40_000)]));
  await page.getByText("Each file’s own name, without its extension").click();
  await dropPaths(page.locator(".file-drop"), paths.slice(0, 7));
  await page.getByText("7 of 7 registered").waitFor();
  let isHeld = true;
  // Statements quote the checkpoint, so nothing is signed while this request is unanswered.
  await page.route("**/log/checkpoint", (route) => (isHeld ? undefined : route.continue()));
  await dropPaths(page.locator(".file-drop"), paths.slice(7));
  await page.locator(".items__one[data-state=reading]").waitFor();
  const other = await page.context().newPage();
  await other.goto(`${server.url}/notarize`);
  await other.getByText("7 of 7 registered").waitFor(); // the other files are not missing: the first tab has them
  await other.close();
  isHeld = false; // for the next page; the earlier request is never answered
  await page.reload();
  await page.getByText("7 of 50 registered").waitFor();
  await page.getByText("43 files are not finished. Drop them here again").waitFor();
  assert.equal(await page.getByText("Not registered yet: drop the file again.").count(), 43);
  assert.equal(await state(page, "scan 49.tif").count(), 1);
  await checkAccessibility(page);
  await screenshot(page, "notarize-unfinished");
  await dropPaths(page.locator(".file-drop"), [folder]);
  await page.getByText("50 of 50 registered").waitFor();
  await page.getByText("7 files were already in the list").waitFor();
  assert.equal(server.notary.status.head.size, size + 50);
  const { statement } = parseProofFile(await bytesOf(await server.fetch(`/v1/entries/${size + 49}/proof`)));
  assert.match(statement.subject, /^scan \d+$/, "the record number that was chosen at first");
});

test("a file already in the list gets no second entry; a discarded file stays gone after a reload", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  await enrol(page);
  const { size } = server.notary.status.head;
  const [deed, empty] = [testFile("deed.txt", Buffer.from("deed")), testFile("empty.txt", Buffer.of())];
  await drop(page, deed, empty, testFile("copy of deed.txt", deed.buffer));
  await page.getByText("One file was already in the list, with the same content: copy of deed.txt").waitFor();
  await page.getByText("2 of 2 registered").waitFor();
  await drop(page, deed, empty);
  await page.getByText("2 files were already in the list").waitFor();
  await page.getByText("2 of 2 registered").waitFor();
  await page.getByText("The same for all:").click();
  await page.locator(".record .usa-input").fill("2026-17");
  await drop(page, deed);
  await page.getByRole("button", { name: "Yes, register again" }).click();
  await page.getByText("3 of 3 registered").waitFor();
  assert.equal(server.notary.status.head.size, size + 3, "another record of the same content is another entry");
  await page.locator(".record .usa-input").fill("2026\u202e17");
  await drop(page, testFile("odd.txt", Buffer.from("odd")));
  await state(page, "odd.txt").getByText("The file could not be signed.").waitFor();
  const asked = new Promise<string>((resolve) =>
    page.once("dialog", (dialog) => void dialog.accept().then(() => resolve(dialog.message()))),
  );
  await page.getByRole("button", { name: "Discard unfinished files" }).click();
  assert.match(await asked, /^One file is not finished\. Discard it\?/);
  await page.getByText("3 of 3 registered").waitFor();
  await page.reload();
  await page.getByText("3 of 3 registered").waitFor();
});

test("pages that are dropped together share a number; a later file, or a revoked one, needs the clerk's answer", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  await enrol(page);
  const file = (name: string): TestFile => testFile(name, Buffer.from(name));
  const press = (name: string) => page.getByRole("button", { name }).click();
  await page.getByText("The same for all:").click();
  await page.locator(".record .usa-input").fill("2026-17");
  await drop(page, file("page 1.txt"), file("page 2.txt"), file("page 3.txt"));
  await page.getByText("3 of 3 registered").waitFor();

  const { size } = server.notary.status.head;
  await drop(page, file("page 4.txt"), file("other bill.txt"));
  await page.getByText("2 files have a record number under which you already have another file.").waitFor();
  await page.reload();
  await state(page, "page 4.txt").getByText("you already have another file under this record number").waitFor();
  await screenshot(page, "notarize-number-taken");
  assert.equal((await server.notary.find({ subject: "2026-17", limit: 10 })).entries.length, 3);
  await press("Do not register (other bill.txt)");
  await press("Add as another page (page 4.txt)");
  await page.getByText("4 of 5 registered").waitFor();
  await state(page, "other bill.txt").getByText("Not registered: its record number has another file.").waitFor();

  // Another device signs under the same name, and revokes page 4.
  const { signer, statement } = createIssuer();
  await server.notary.issuers.addKey(signer.publicKey, office);
  const digest = sha256(Buffer.from("page 4.txt"));
  const [entry] = (await server.notary.find({ digest, limit: 1 })).entries;
  assert.ok(entry && entry.index >= size);
  const relation = { kind: "revokes", target: entry.leafHash, reason: "fraud" } as const;
  await server.batch([await statement({ issuer: office, digest, relation })]);
  await press("Clear the list");
  await drop(page, file("page 4.txt"));
  await state(page, "page 4.txt").getByText("you revoked or replaced this file earlier").waitFor();
  await press("Put it back in force (page 4.txt)");
  await page.getByText("1 of 1 registered").waitFor();
});

test("a file that is dropped while the page loads is not lost", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { page } = await enter(t);
  await enrol(page);
  await page.addInitScript(() => {
    const dropAtOnce: MutationCallback = (_changes, observer) => {
      const input = document.querySelector<HTMLInputElement>(".file-drop input");
      if (input === null) return;
      observer.disconnect();
      const files = new DataTransfer();
      files.items.add(new File(["soon"], "soon.txt"));
      input.files = files.files;
      input.dispatchEvent(new Event("change", { bubbles: true }));
    };
    new MutationObserver(dropAtOnce).observe(document, { childList: true, subtree: true });
  });
  await page.reload();
  await page.getByText("1 of 1 registered").waitFor();
});

test("in Spanish, on a phone, by keyboard alone", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { page } = await enter(t, { width: "phone" }, "?lang=es");
  // The listener is added early, because the browser is slow to start reporting file choosers.
  const chooser = new Promise<FileChooser>((resolve) => page.once("filechooser", resolve));
  await tabTo(page, "#issuer-name");
  await checkFocusShows(page);
  await page.keyboard.type(office);
  await page.keyboard.press("Enter");
  await page.locator(".file-drop").waitFor();
  await page.locator(":focus", { hasText: /^Archivos$/ }).waitFor();
  await tabTo(page, "input[type=radio]", 1);
  await page.keyboard.press("ArrowDown");
  await tabTo(page, ".record .usa-input");
  await page.keyboard.type("Acta 17");
  await tabTo(page, ".file-drop input");
  await page.locator(".file-drop:focus-within").waitFor();
  await page.keyboard.press("Enter");
  await (await chooser).setFiles(testFile("acta.pdf", Buffer.from("acta")));
  await page.getByText("1 de 1 registrados").waitFor();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "notarize-phone-es");
  await tabTo(page, ".items__links button");
  const [download] = await Promise.all([page.waitForEvent("download"), page.keyboard.press("Enter")]);
  assert.equal(parseProofFile(new Uint8Array(readFileSync(await download.path()))).statement.subject, "Acta 17");
});

test("without a sign-in or enrollment the page says what to do", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const page = await openPage(t, `${server.url}/notarize`);
  assert.ok(page);
  await page.getByText("Sign in first").waitFor();
  await checkAccessibility(page);
  await page.goto(server.makePortalLink());
  await page.route("**/v1/session", async (route) => {
    const session = await (await route.fetch()).json();
    await route.fulfill({ json: { ...session, permissions: [] } });
  });
  await page.goto(`${server.url}/notarize`);
  await page.getByText("Not enrolled yet.").waitFor();
  assert.equal(await page.getByRole("button", { name: "Enroll this key" }).count(), 0);
  const command = await page.getByText(/^attestry issuer add --key [\w-]{40,}$/).textContent();
  await server.fetch("/v1/issuers", {
    method: "POST",
    headers: { "content-type": "application/json", authorization: `Bearer ${server.token}` },
    body: JSON.stringify({ key: command?.split(" ").at(-1), issuer: office }),
  });
  await page.getByRole("button", { name: "Check again" }).click();
  await page.getByText(office).waitFor();
  const issuer = server.notary.issuers.list().find((one) => one.issuer === office);
  await server.notary.issuers.revoke(issuer?.id ?? "", "has left the office");
  await drop(page, testFile("late.txt", Buffer.from("late")));
  await page.getByText("Refused: your key was revoked.").waitFor();
  await page.reload();
  await page.getByText("has left the office").waitFor();
  assert.equal(await page.locator(".file-drop").count(), 0);
  await checkAccessibility(page);
});

test("a device whose clock is a day slow registers nothing", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  await enrol(page);
  const { size } = server.notary.status.head;
  await page.clock.setFixedTime(Date.now() - 86_400_000);
  await drop(page, testFile("late.pdf", randomBytes(10)));
  await state(page, "late.pdf").getByText("clock is wrong").waitFor();
  assert.equal(server.notary.status.head.size, size);
});

test("a clerk downloads a sealed PDF, which verifies alone and in a mail, but not after something is appended", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t);
  await enrol(page);
  const deed = await deedPdf("2026-4711");
  await drop(page, testFile("deed.pdf", deed), testFile("cut.pdf", deed.subarray(0, 500)));
  await page.getByText("2 of 2 registered").waitFor();
  const saved = async (button: Locator): Promise<Buffer> => {
    const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
    return readFileSync(await download.path());
  };
  const sealed = await saved(state(page, "deed.pdf").getByRole("button", { name: "PDF with proof" }));
  assert.ok((await saved(page.getByText("Download all PDFs with proof"))).includes(sealed));
  await page
    .getByRole("alert")
    .getByText("The proof could not be put into cut.pdf: it is damaged or incomplete.")
    .waitFor();
  await screenshot(page, "notarize-sealed");

  await page.goto(server.url);
  const input = page.locator(":is(.verify, .next) > .file-drop input");
  await input.setInputFiles(testFile("sealed.pdf", sealed));
  await page.locator(".verdict[data-outcome=verified]").waitFor();
  await input.setInputFiles(testFile("longer.pdf", Buffer.concat([sealed, Buffer.from("% Price: $1\n")])));
  await page.locator(".verdict", { hasText: /^Altered.*Something was added/ }).waitFor();
  await screenshot(page, "verify-added");
  assert.deepEqual(await saved(page.getByRole("button", { name: "Download the registered version" })), sealed);

  const mail = testMail([
    ["deeds.zip", testZip([["deed.pdf", sealed]])],
    ["other.pdf", await deedPdf("2026-4712")],
  ]);
  await input.setInputFiles(testFile("mail.eml", mail));
  await page.getByRole("heading", { name: "Documents verified: 1 of 2" }).waitFor();
  await checkAccessibility(page);
  await screenshot(page, "verify-mail");
  await page.getByRole("button", { name: "(deeds.zip/deed.pdf)" }).click();
  await page.locator(".verdict[data-outcome=verified]").waitFor();
});
