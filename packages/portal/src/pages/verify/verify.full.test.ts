/** The verify page as a citizen uses it: each verdict in a real Chromium, against a real notary. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { encodeVerifierKey, publicKey, sealPdf, sha256, signatureType } from "@attestry/core";
import type { Page } from "playwright-core";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { isFullDepth } from "../../../../core/test-kit/runs.ts";
import { createIssuer, type TestServer } from "../../../../server/test-kit/notary.ts";
import {
  checkAccessibility,
  checkNoSideways,
  type OpenOptions,
  openPage,
  screenshot,
  startPortal,
  widths,
} from "../../../test-kit/browser.ts";
import { flipByte, register, relationTo, type TestFile, testFile } from "../../../test-kit/records.ts";
import type { JudgeOutcome } from "../../verify/verify-messages.ts";
import { verdicts as en } from "../../words/en/verdicts.ts";
import { verdicts as es } from "../../words/es/verdicts.ts";

/** Starts a notary and opens its page. If there is no browser, skips the test and returns undefined. */
async function visit(t: TestContext, path = "/", options: OpenOptions = {}): Promise<[Page, TestServer] | undefined> {
  const server = await startPortal(t);
  const page = await openPage(t, server.url + path, options);
  return page && [page, server];
}

async function drop(page: Page, ...files: TestFile[]): Promise<void> {
  await page.locator(":is(.verify, .next) > .file-drop input").setInputFiles(files as never);
}

/** Waits for the verdict, and returns its outcome, title and full text. */
async function verdict(page: Page): Promise<{ outcome: string | null; title: string; words: string }> {
  const panel = page.locator(".verdict");
  await panel.waitFor();
  const outcome = await panel.getAttribute("data-outcome");
  return {
    outcome,
    title: await panel.locator("h2").innerText(),
    words: await page.locator(".verdict-with-notes").innerText(),
  };
}

/** Installs a trust file that names this notary's log and any extra members, encoded as PowerShell saves it. */
async function installTrust(page: Page, { notary }: TestServer, more: object): Promise<void> {
  const { origin, verifierKeys, receiptKeyUri } = notary;
  const file = { logs: [{ origin, verifierKeys, receiptKeys: [receiptKeyUri] }], ...more };
  const input = page.locator(".trust input");
  await input.setInputFiles(
    testFile("agency.json", Buffer.from(`\ufeff${JSON.stringify(file)}\r\n`, "utf16le")) as never,
  );
}

const wordsOf = { en, es } as const;

/**
 * Takes screenshots for a person to review, in English on a desktop and in Spanish on a phone, and checks WCAG in those
 * two views. Below the tier for releases, only the phone's view is taken. Also checks that neither language scrolls
 * sideways at any width.
 */
async function examine(page: Page, name: string, isStandingUnknown = false): Promise<void> {
  const { outcome } = await verdict(page);
  for (const [language, own] of [
    ["es", "phone"],
    ["en", "desktop"],
  ] as const) {
    await page.locator(`.site-header__languages [lang=${language}]`).click();
    const { title } = isStandingUnknown
      ? wordsOf[language].standing.unknown
      : wordsOf[language].outcomes[outcome as JudgeOutcome];
    await page.locator(".verdict h2", { hasText: new RegExp(`^${title}$`) }).waitFor();
    for (const [width, size] of Object.entries(widths)) {
      await page.setViewportSize(size);
      await checkNoSideways(page);
      if (width !== own || (language === "en" && !isFullDepth())) continue;
      await checkAccessibility(page);
      await screenshot(page, `verify-${name}-${language}-${width}`);
    }
  }
}

/** Loads the other language's texts now, because the page cannot fetch them once the notary is stopped. */
async function loadBothLanguages(page: Page): Promise<void> {
  for (const language of ["es", "en"]) {
    await page.locator(`.site-header__languages [lang=${language}]`).click();
    await page.locator(`html[lang=${language}]`).waitFor();
  }
}

test("a registered file is verified from its content alone: who, when, where, and every check", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file } = await register(server);
  await drop(page, file);
  const { outcome, title, words } = await verdict(page);
  assert.deepEqual([outcome, title], ["verified", "Verified"]);
  assert.doesNotMatch(words, /cannot be reached/);
  await page.locator(".verdict", { hasText: "No one outside the agency confirms it." }).waitFor();
  await page.locator(".details > summary").click();
  const facts = await page.locator(".facts").innerText();
  assert.match(facts, /deed 4711/);
  assert.match(facts, /Existed by \w+ \d+, \d{4}/);
  assert.match(facts, /Registration 0 of the log/);
  await page.getByText(/^Every check \(\d+\)$/).waitFor();
  const check = page.locator('[data-check="signature"]');
  assert.match(await check.innerText(), /Passed/);
  await check.locator("summary").click();
  await page.getByText("The signature covers").waitFor();
  await page.getByText("What this verdict is based on").click();
  assert.match(await page.locator(".trust").innerText(), /as this browser saved them/);
  await examine(page, "verified");
});

test("a record that quotes a checkpoint shows its earliest time, and by whose clock", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  await register(server);
  const { origin, status } = server.notary;
  const { file } = await register(server, { claims: { after: { origin, ...status.head } } });
  await drop(page, file);
  assert.equal((await verdict(page)).outcome, "verified");
  await page.locator(".details > summary").click();
  const facts = await page.locator(".facts").innerText();
  assert.match(
    facts,
    /Signed after \w+ \d+, \d{4}.*, because it refers to tree size 1 of the log .*, by that log’s clock/,
  );
  await examine(page, "interval");
});

test("one changed byte makes a file altered", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file, proof } = await register(server);
  for (const at of [0, 1000, file.buffer.length - 1]) {
    await drop(page, flipByte(file, at), proof);
    await page.locator('.verdict[data-outcome="altered"]').waitFor();
    await page.getByRole("button", { name: "Start over" }).click();
  }
  await drop(page, flipByte(file, 7), proof);
  assert.equal((await verdict(page)).title, "Altered");
  await page.getByRole("heading", { name: "The record in the proof" }).waitFor();
  await examine(page, "altered");
});

test("a proof with one changed byte is never verified", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file, proof } = await register(server);
  const seen = new Set<string | null>();
  for (let at = 0; at < proof.buffer.length; at += Math.ceil(proof.buffer.length / 12)) {
    await drop(page, file, flipByte(proof, at));
    seen.add((await verdict(page)).outcome);
    await page.getByRole("button", { name: "Start over" }).click();
  }
  for (const outcome of seen)
    assert.ok(["invalid", "untrusted", "altered", "other_file"].includes(String(outcome)), String(outcome));
  await drop(page, file, flipByte(proof, proof.buffer.length - 200));
  assert.equal((await verdict(page)).title, "Invalid proof");
  await examine(page, "invalid");
});

test("a proof of another file is reported as such, with a link to the file's own record", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file } = await register(server);
  const other = await register(server, { name: "other.pdf" });
  await drop(page, file, other.proof);
  assert.deepEqual((await verdict(page)).outcome, "other_file");
  assert.equal(await page.locator(".verdict-with-notes a").getAttribute("href"), "/entry/0");
  await examine(page, "other-file");
});

for (const [kind, outcome, reason] of [
  ["revokes", "revoked", "issued in error"],
  ["supersedes", "superseded", "boundary corrected"],
] as const) {
  test(`a statement that was ${outcome} is shown as such, with who did it and why, even with an old proof`, async (t) => {
    const visited = await visit(t);
    if (visited === undefined) return;
    const [page, server] = visited;
    const record = await register(server);
    await server.batch([
      await server.issuer.statement({
        subject: "deed 4711",
        digest: kind === "revokes" ? sha256(record.file.buffer) : sha256(Buffer.from("the corrected deed")),
        relation: relationTo(record, kind, reason),
      }),
    ]);
    await drop(page, record.file);
    assert.equal((await verdict(page)).outcome, outcome);
    assert.match((await verdict(page)).words, new RegExp(`by the signer, .*${reason}`));
    await page.getByRole("button", { name: "Start over" }).click();
    await drop(page, record.file, record.proof);
    assert.equal((await verdict(page)).outcome, outcome);
    await examine(page, outcome);
  });
}

test("a file registered after its signer's key was lost gets a separate verdict, with the reason", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file } = await register(server);
  const [own] = server.notary.issuers.list().filter(({ issuer }) => issuer === server.issuer.name);
  assert.ok(own);
  await server.notary.issuers.revoke(own.id, "key lost with a laptop", Math.floor(Date.now() / 1000) - 3600);
  await drop(page, file);
  const { outcome, title, words } = await verdict(page);
  assert.deepEqual([outcome, title], ["issuer_revoked", "Ask before relying on it"]);
  assert.match(words, /not accepted this signer since .*key lost with a laptop/s);
  await examine(page, "issuer-revoked");
});

test("content that the notary does not have is not found, and a proof can be added", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { proof } = await register(server);
  await drop(page, testFile("letter.txt", Buffer.from("never registered")));
  assert.equal((await verdict(page)).outcome, "not_found");
  await examine(page, "not-found");
  await drop(page, proof);
  await page.locator('.verdict[data-outcome="altered"]').waitFor();
});

test("an unreachable notary: no verdict without a proof; with one the file is verified", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file, proof } = await register(server);
  await drop(page, file);
  await verdict(page); // the notary's keys are pinned, and the verifier is loaded
  await loadBothLanguages(page);
  await page.getByRole("button", { name: "Start over" }).click();
  await server.close();
  await drop(page, file);
  const alone = await verdict(page);
  assert.equal(alone.outcome, "unreachable");
  assert.match(alone.words, /says nothing about the file/);
  await examine(page, "unreachable");
  await drop(page, proof);
  await page.locator('.verdict[data-outcome="verified"]').waitFor();
  assert.match((await verdict(page)).words, /system cannot be reached/);
  assert.equal(await page.locator(".verdict--caution").count(), 1, "it is not green");
  await examine(page, "verified-offline", true);
  await page.getByRole("button", { name: "Start over" }).click();
  await drop(page, flipByte(file, 0), proof);
  assert.equal((await verdict(page)).outcome, "altered");
});

test("an open page verifies a sealed PDF without the network, even where no service worker runs", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file, proof } = await register(server, { content: testPdf("Deed") });
  await drop(page, testFile("other.txt", Buffer.from("other")));
  await verdict(page); // the notary's keys are pinned, and the verifier is loaded
  await page.getByRole("button", { name: "Start over" }).click();
  await server.close();
  await drop(page, testFile("deed.pdf", sealPdf(file.buffer, proof.buffer)));
  await page.locator(".verdict, .verify > .usa-alert--error").waitFor();
  assert.equal(await page.locator('.verdict[data-outcome="verified"]').count(), 1);
});

test("a proof without its file asks for the file; one that lacks what the trust file requires is incomplete", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file, proof } = await register(server);
  await drop(page, proof);
  assert.equal((await verdict(page)).outcome, "registered");
  await examine(page, "registered");
  await drop(page, file);
  await page.locator('.verdict[data-outcome="verified"]').waitFor();

  // The trust file names first a witness that has not cosigned, and then another issuer.
  await page.locator(".details > summary").click();
  await page.getByText("What this verdict is based on").click();
  const key = publicKey("EdDSA", createIssuer("ed25519").signer.publicKey.bytes);
  const witness = encodeVerifierKey("w.example/1", key, signatureType.ed25519Cosignature);
  await installTrust(page, server, { witnesses: [witness], quorum: 1 });
  await page.locator('.verdict[data-outcome="incomplete"]').waitFor();
  assert.match((await verdict(page)).words, /Not enough witnesses/);
  await examine(page, "incomplete");
  await installTrust(page, server, { issuers: [{ issuer: "https://other.example", keys: [server.issuer.name] }] });
  await page.locator('.verdict[data-outcome="untrusted"]').waitFor();
  await examine(page, "untrusted");
});

test("a certificate's link shows the record, and the file is compared with it", async (t) => {
  const server = await startPortal(t);
  const { file } = await register(server);
  const hash = sha256(file.buffer).toHex();
  const page = await openPage(t, `${server.url}/?hash=${hash}`);
  if (page === undefined) return;
  assert.equal((await verdict(page)).outcome, "registered");
  await drop(page, flipByte(file, 3));
  await page.locator('.verdict[data-outcome="altered"]').waitFor();
  await drop(page, file);
  await page.locator('.verdict[data-outcome="verified"]').waitFor();
  await page.goto(`${server.url}/?hash=12`);
  await page.getByText("The link does not identify a record").waitFor();
});

test("in Spanish, on a phone: the checks and the trust settings", async (t) => {
  const visited = await visit(t, "/?lang=es", { width: "phone" });
  if (visited === undefined) return;
  const [page, server] = visited;
  const { file } = await register(server);
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "verify-front-es-phone");
  await drop(page, file);
  assert.equal((await verdict(page)).title, "Verificado");
  await page.locator(".details > summary").click();
  await page.locator('[data-check="content"] summary').click();
  await page.getByText("En qué se apoya").first().click();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "verify-checks-es-phone");
});

test("a trust file that the browser cannot save is not reported as installed", async (t) => {
  const visited = await visit(t);
  if (visited === undefined) return;
  const [page, server] = visited;
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("The storage is full.", "QuotaExceededError");
    };
  });
  await installTrust(page, server, {});
  const notice = await page.locator(".trust__notice:not(:empty)").textContent();
  assert.match(notice ?? "", /^The trust file is not installed/);
});
