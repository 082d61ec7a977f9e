// The page `admin`: each section end to end, in a real browser against a real notary.

import assert from "node:assert/strict";
import { KeyObject } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { encodeBase64Url, encodeCoseKey, sha256, signStatement } from "@attestry/core";
import { createAccessClient, createVaultClient } from "@attestry/core/client";
import { anvilAccountKey, startAnvil } from "@attestry/ledger";
import { createAccount, deployContract } from "@attestry/ledger/evm";
import type { Locator, Page } from "playwright-core";
import { issue, pem } from "../../../../core/test-kit/certificates.ts";
import { skipUnlessRelease } from "../../../../core/test-kit/runs.ts";
import { evmLedger } from "../../../../notary/src/notary/anchoring/evm/evm-ledger.ts";
import { startWitness } from "../../../../notary/src/notary/witness/start-witness.ts";
import type { ServerOptions } from "../../../../server/src/app/server.ts";
import {
  claimsOf,
  createIssuer,
  now,
  signerOf,
  type TestServer,
  temporaryFolder,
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

interface AdminContext {
  readonly server: TestServer;
  readonly page: Page;
}

interface Wanted extends OpenOptions {
  readonly server?: Partial<ServerOptions>;
  /** The part of the path after `/admin`. */
  readonly at: string;
}

/** A page signed in through the link that the notary prints at its start. */
async function enter(t: TestContext, { server: options, at, ...rest }: Wanted): Promise<AdminContext> {
  const server = await startPortal(t, options);
  const page = await openPage(t, `${server.url}/admin${at}`, { ...rest, signInLink: server.makePortalLink() });
  assert.ok(page);
  await page.locator("h2").first().waitFor();
  return { server, page };
}

const row = (page: Page, text: string): Locator => page.locator(".listed__one", { hasText: text });
const clientOf = (server: TestServer) => createAccessClient({ url: server.url, token: server.token });
/** A name that would run as a script and reverse the following text, if it were not treated as plain text. */
const hostile = "<img src=x onerror=alert(1)> \u202egnp.exe";

async function look(page: Page, name: string): Promise<void> {
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, name);
}

/** The names of the notary's newest administrative actions. */
async function actions(server: TestServer, count: number): Promise<string[]> {
  return (await clientOf(server).listActions(count)).map(({ action }) => action);
}

test("an administrator enrolls a clerk's key and revokes it; each action links to its entry", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t, { at: "/issuers" });
  await page.getByRole("link", { name: "Signers" }).and(page.locator("[aria-current=page]")).waitFor();
  await page.getByText("Enroll an issuer").click();
  await page.getByLabel("Key or certificate").fill("no key at all");
  await page.getByRole("button", { name: "Enroll", exact: true }).click();
  await page.getByText("This is neither a key").waitFor();
  await page.locator("#issuer-what:focus").waitFor();
  const key = encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey));
  await page.getByLabel("Key or certificate").fill(`  ${key}\n`);
  await page.getByLabel("Name in the statements").fill(hostile);
  await look(page, "admin-issuers-form");
  await page.getByRole("button", { name: "Enroll", exact: true }).click();
  await row(page, "<img src=x").waitFor();
  assert.equal(await page.locator(".name", { hasText: "<img src=x" }).first().textContent(), hostile);
  assert.match((await page.locator(".done").textContent()) ?? "", /Done, and in the record of actions/);
  assert.deepEqual(await actions(server, 1), ["issuer-added"]);
  // the same key again under another name
  await page.getByText("Enroll an issuer").click();
  await page.getByLabel("Key or certificate").fill(key);
  await page.getByLabel("Name in the statements").fill("https://other.example");
  await page.getByRole("button", { name: "Enroll", exact: true }).click();
  await page.getByText("This name, key or certificate already exists.").waitFor();
  const notary = row(page, "The server’s own key");
  await notary.waitFor();
  assert.equal(await notary.getByRole("button").count(), 0, "nobody can withdraw it");
  await row(page, "<img src=x").getByRole("button", { name: "Revoke" }).click();
  assert.ok(await row(page, "<img src=x").locator(".ask button[type=submit]").isDisabled(), "it asks for the reason");
  await page.getByLabel("Reason").fill("has left the context");
  await look(page, "admin-issuers");
  await page.locator(".ask button[type=submit]").click();
  await page.getByText("Revoked (1)").click();
  await page.getByText("has left the context").waitFor();
  const [ended] = server.notary.issuers.list().filter(({ revoked }) => revoked !== undefined);
  assert.deepEqual([ended?.issuer, ended?.revoked?.reason], [hostile, "has left the context"]);
  await page.getByRole("link", { name: "record of actions" }).first().click();
  await row(page, "Issuer revoked: <img").waitFor();
  await row(page, "Issuer revoked").getByText("Details").click();
  await look(page, "admin-actions");
  await row(page, "Issuer revoked").getByRole("link").click();
  await page.locator(".verdict[data-outcome=registered]").waitFor();
});

test("a token's secret is shown once, can be copied, works, and stops working when revoked", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t, { at: "/tokens", permissions: ["clipboard-read", "clipboard-write"] });
  await page.getByText("There are no tokens or certificates yet.").waitFor();
  await page.getByText("Create a token or enroll a certificate").click();
  await page.getByLabel("Last day").fill("2001-01-01");
  await page.getByRole("button", { name: "Create the token" }).click();
  for (const text of ["Enter a name of 1 to 64", "Choose at least one role.", "Choose a day that is not in the past."])
    await page.getByText(text).waitFor();
  await page.locator("#token-name:focus").waitFor();
  await page.getByLabel("Name", { exact: true }).fill("case system");
  await page.getByLabel("Auditor").check();
  await page.getByLabel("Last day").fill("");
  await look(page, "admin-tokens-form");
  await page.getByRole("button", { name: "Create the token" }).click();
  await page.getByText("Copy the token now").waitFor();
  await page.locator(":focus", { hasText: /^Copy the token now/ }).waitFor();
  const token = (await page.locator(".secret .key").textContent()) ?? "";
  assert.match(token, /^atk_[\w-]{43}$/);
  await page.getByRole("button", { name: "Copy", exact: true }).click();
  await page.getByText("Copied.").waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), token);
  await checkAccessibility(page);
  // Hide the secret, since the screenshot is saved.
  await page.locator(".secret .key").evaluate((key) => key.replaceChildren("atk_…"));
  await screenshot(page, "admin-token-secret");
  const ask = () => fetch(`${server.url}/v1/actions`, { headers: { authorization: `Bearer ${token}` } });
  assert.equal((await ask()).status, 200);
  const kept = await page.evaluate(async () => {
    const databases = (await indexedDB.databases()).map(({ name }) => name);
    const cached = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return JSON.stringify([
      location.href,
      { ...localStorage },
      { ...sessionStorage },
      history.state,
      databases,
      cached,
    ]);
  });
  assert.ok(!kept.includes("atk_"), kept);
  await page.getByRole("button", { name: "I have it" }).click();
  await page.reload();
  await row(page, "case system").waitFor();
  assert.ok(!(await page.content()).includes("atk_"));
  await page.getByText("Create a token or enroll a certificate").click();
  await page.getByLabel("Client certificate").check();
  await page.getByLabel("Name", { exact: true }).fill("gateway");
  await page.getByLabel("Name in the certificate").fill(`CN=${hostile}`);
  await page.getByLabel("Creator").check();
  await page.getByRole("button", { name: "Enroll the certificate" }).click();
  // The name is refused because it reverses the text direction.
  await page.getByText("The server refused this.").waitFor();
  await page.getByLabel("Name in the certificate").fill("CN=<b>gateway</b>,O=Kent");
  await page.getByRole("button", { name: "Enroll the certificate" }).click();
  await row(page, "CN=<b>gateway</b>,O=Kent").waitFor();
  assert.equal(await page.locator(".secret").count(), 0, "a certificate has no secret to show");
  await row(page, "case system").getByRole("button", { name: "Revoke" }).click();
  await look(page, "admin-tokens");
  await page.locator(".ask button[type=submit]").click();
  await page.getByText("Revoked or expired (1)").waitFor();
  assert.equal((await ask()).status, 401);
  assert.deepEqual(await actions(server, 3), ["token-revoked", "token-added", "token-added"]);
});

test("an administrator sees who is signed in and signs somebody out", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t, { at: "/sessions" });
  await page.locator(".listed__one").waitFor(); // Playwright also requires exactly one match
  const other = await openPage(t, server.makePortalLink());
  assert.ok(other);
  await page.reload();
  await page.locator(".listed__one").nth(1).waitFor();
  assert.equal(await page.getByText("You", { exact: true }).count(), 1);
  await page.locator(".listed__one").first().getByRole("button").click(); // the newest
  await look(page, "admin-sessions");
  await page.locator(".ask button[type=submit]").click();
  await page.locator(".done", { hasText: "Done" }).waitFor();
  await page.locator(".listed__one").nth(1).waitFor({ state: "detached" });
  assert.deepEqual(await actions(server, 1), ["session-ended"]);
  await other.goto(`${server.url}/admin/sessions`);
  await other.getByText("Sign in first").waitFor();
  await page.locator(".listed__one .role", { hasText: "You" }).waitFor();
  // a session that ended by itself while the page was open
  const [own] = await clientOf(server).listSessions();
  await clientOf(server).endSession(own?.id ?? "");
  await page.getByRole("button", { name: "Sign out" }).last().click();
  await page.locator(".ask button[type=submit]").click();
  await page.getByRole("alertdialog", { name: "Your session has ended" }).waitFor();
  await checkAccessibility(page);
});

test("an issuer is enrolled by its root certificate, and holders of its certificates may register", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t, { at: "/issuers" });
  const validity = { notBefore: now() - 3600, notAfter: now() + 3600 };
  const root = await issue({ subject: "CN=State Root", ca: {}, ...validity });
  const names = [{ type: "url", value: "https://deeds.kent.example.gov" } as const];
  const leaf = await issue({ subject: "CN=Registrar", by: root, names, ...validity });
  const signer = signerOf(KeyObject.from(leaf.keys.privateKey));
  const register = async (): Promise<unknown> => {
    const claims = claimsOf("https://deeds.kent.example.gov");
    const { entries } = await server.batch([await signStatement(claims, signer, { chain: [leaf.der] })]);
    return entries[0]?.get("index");
  };
  assert.equal(await register(), undefined);
  await page.getByText("Enroll an issuer").click();
  await page.getByLabel("Key or certificate").fill(pem(root.der).replace("\nMII", "\nMIJ"));
  await page.getByRole("button", { name: "Enroll", exact: true }).click();
  await page.getByText("The server cannot read this certificate.").waitFor();
  await page.getByLabel("Key or certificate").fill(pem(root.der));
  await page.getByLabel("Name in the statements").fill("https://deeds.kent.example.gov");
  await page.getByRole("button", { name: "Enroll", exact: true }).click();
  const enrolled = row(page, "https://deeds.kent.example.gov");
  await enrolled.getByText("Root certificate").waitFor();
  await page.locator(".done:focus").waitFor();
  await look(page, "admin-issuers-root");
  assert.deepEqual(await actions(server, 1), ["issuer-added"]);
  assert.equal(typeof (await register()), "number");
});

test("a witness and a ledger are shown as working, and as failing once they are stopped", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const chain = await startAnvil();
  t.after(() => chain.close());
  const account = createAccount(anvilAccountKey);
  const { contract } = await deployContract({ url: chain.url, chainId: chain.chainId, account });
  const data = temporaryFolder(t);
  const first = await startPortal(t, { data }); // the witness must know the log's keys, and the log the witness's
  const logs = first.notary.verifierKeys;
  await first.close();
  const university = await startWitness({ data: temporaryFolder(t), logs, port: 0, name: "university.example.edu" });
  t.after(() => university.close());
  const verifierKeys = university.witness.verifierKeys.map(({ text }) => text);
  const server = { data, witnesses: [{ url: university.url, verifierKeys }] };
  const anchoring = [evmLedger({ url: chain.url, contract, account, everyMs: 100, finality: 0 })];
  const { server: notary, page } = await enter(t, { at: "/places", server: { ...server, anchoring } });
  await notary.batch([await notary.issuer.statement()]);
  const witness = row(page, "university.example.edu");
  await witness.getByText("Working").waitFor();
  await witness.getByText(/^Cosigned 1 of 1 entries/).waitFor();
  const ledger = row(page, "Covers 1 of 1 entries");
  await ledger.getByText("Working").waitFor();
  await row(page, "Final for the first registration").waitFor();
  await look(page, "admin-places-working");
  await university.close();
  await chain.close();
  await notary.batch([await notary.issuer.statement()]);
  await witness.getByText("Has a problem").waitFor();
  await witness.getByText(/^Cosigned 1 of 2 entries/).waitFor();
  const lost = row(page, "Covers 1 of 2 entries");
  await lost.getByText("Has a problem").waitFor();
  await look(page, "admin-places-trouble");
});

test("a silent witness is shown as failing, and a log without ledgers says so", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const gone = await startWitness({ data: temporaryFolder(t), logs: [], port: 0, name: "university.example.edu" });
  await gone.close();
  const verifierKeys = gone.witness.verifierKeys.map(({ text }) => text);
  const { server, page } = await enter(t, { at: "/places", server: { witnesses: [{ url: gone.url, verifierKeys }] } });
  await server.batch([await server.issuer.statement()]);
  await row(page, "university.example.edu").getByText("Has a problem").waitFor();
  await page.getByText("Cosigned 0 of 1 entries").waitFor();
  await page.getByText("The log is not anchored.").waitFor();
  await look(page, "admin-places");
});

test("record classes are listed, added and changed; key rotation shows its progress, a clean-up its result", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const data = temporaryFolder(t);
  const recordClasses = { deeds: "forever", bodycam: 30, permits: 730 };
  writeFileSync(join(data, "vault.json"), JSON.stringify({ recordClasses }));
  const { server, page } = await enter(t, { at: "/vault", server: { data } });
  const kept = async (name: string) => page.locator("tr", { hasText: name }).locator("td").textContent();
  await page.locator("tr", { hasText: "bodycam" }).waitFor();
  assert.deepEqual(
    [await kept("general"), await kept("deeds"), await kept("bodycam"), await kept("permits")],
    ["No minimum", "Forever", "30 days", "2 years"],
  );
  await page.getByText("Add or change a record class").click();
  await page.getByRole("button", { name: "Save the class" }).click();
  await page.locator("#class-name:focus").waitFor();
  await page.getByText("Enter a whole number from 1").waitFor();
  await page.getByLabel("Name of the new class").fill("deeds");
  await page.getByText("Enter a new name").waitFor();
  await page.getByLabel("Name of the new class").fill("drone-video");
  await page.getByRole("button", { name: "Save the class" }).click();
  await page.locator("#class-amount:focus").waitFor();
  await look(page, "admin-class-form");
  await page.getByLabel("Its records are kept at least").selectOption("A number of years (of 365 days)");
  await page.getByLabel("Years").fill("5");
  await page.getByRole("button", { name: "Save the class" }).click();
  await page.locator(".done:focus").waitFor();
  await page.locator("tr", { hasText: "drone-video" }).getByText("5 years").waitFor();
  await page.getByText("Add or change a record class").click();
  await page.locator("#class-which").selectOption("bodycam");
  await page.getByLabel("Its records are kept at least").selectOption("Forever");
  await page.getByRole("button", { name: "Save the class" }).click();
  await page.locator("tr", { hasText: "bodycam" }).getByText("Forever").waitFor();
  await page.getByText("A longer period also applies to stored records").waitFor();
  assert.deepEqual(
    (await clientOf(server).listActions(2)).map(({ action, facts }) => [action, facts]),
    [
      ["class-changed", { name: "bodycam", retention: "forever", before: 30 * 86_400 }],
      ["class-added", { name: "drone-video", retention: 5 * 365 * 86_400 }],
    ],
  );
  const before = await page.locator(".key").textContent();
  await page.getByRole("button", { name: "Rotate" }).click();
  await page.getByLabel("Delete the old keys").check();
  await look(page, "admin-vault");
  await page.locator(".ask button[type=submit]").click();
  await page.locator(".rows__one", { hasText: "Last rotation" }).getByText("Done").waitFor();
  assert.notEqual(await page.locator(".key").textContent(), before);
  await page.getByRole("button", { name: "Sweep now" }).click();
  await page.locator(".ask button[type=submit]").click();
  await page.getByText("Uploads removed: 0; unused segments removed: 0.").waitFor();
  assert.deepEqual(await actions(server, 2), ["vault-swept", "keys-rotated"]);
  const [, rotated] = await clientOf(server).listActions(2);
  assert.deepEqual(rotated?.facts, { forget: true });
});

/** Registers a statement about content, and keeps the content in the vault. */
async function store(server: TestServer, subject: string): Promise<void> {
  const content = Buffer.from(subject.repeat(100));
  const vault = createVaultClient({ url: server.url, token: server.token });
  const id = await vault.beginUpload({ size: content.length, contentType: "application/pdf" });
  await vault.append(id, 0, content);
  await vault.commit(id, await server.issuer.statement({ subject, digest: sha256(content) }), "filing");
}

test("an audit started from the page passes, and a later one reports tampering with log and vault", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t, { at: "/audit", server: { auditEvery: 86_400 } });
  const subject = "deed <b>4711</b>";
  await store(server, subject);
  await page.getByText("No audit has finished yet").waitFor();
  const first = await page.getByText("The next scheduled audit starts on").locator("time").getAttribute("datetime");
  // A busy machine is slow to tell its state while it audits. The page shows at once that the audit has begun.
  let stateAnswer = Promise.withResolvers<void>();
  await page.route("**/v1/audit", async (route) => {
    if (route.request().method() === "GET") await stateAnswer.promise;
    await route.fallback();
  });
  await page.getByRole("button", { name: "Run an audit" }).click();
  await page.locator(".running progress").waitFor();
  stateAnswer.resolve();
  await checkAccessibility(page);
  await page.getByText("No inconsistencies").waitFor();
  const next = await page.getByText("The next scheduled audit starts on").locator("time").getAttribute("datetime");
  assert.ok(Date.parse(next ?? "") - Date.parse(first ?? "") > 80_000_000, "a day after the end of this one");
  await look(page, "admin-audit-holds");
  const log = new DatabaseSync(join(server.data, "log.db"), { timeout: 10_000 });
  log.exec("DELETE FROM seen WHERE idx = 0");
  log.close();
  const vault = new DatabaseSync(join(server.data, "vault.db"), { timeout: 10_000 });
  vault.exec("UPDATE vault_object SET record_class = 'other'");
  vault.close();
  const issuers = new DatabaseSync(join(server.data, "issuers.db"), { timeout: 10_000 });
  issuers.exec(
    "INSERT INTO issuers (id, kind, issuer, material, added_at) VALUES ('AAAA', 'root', 'https://fraud.example', x'00', 1)",
  );
  issuers.close();
  stateAnswer = Promise.withResolvers<void>();
  await page.getByRole("button", { name: "Run an audit" }).click();
  await page.locator(".running progress").waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /No inconsistencies|Save the report/);
  stateAnswer.resolve();
  await page.getByRole("heading", { name: "3 inconsistencies" }).waitFor();
  const added = row(page, "https://fraud.example");
  await added.getByText("This access was set up outside Attestry. No administrator granted it.").waitFor();
  await added.getByText("Details for IT staff").click();
  assert.match(await added.innerText(), /no administrator enrolled it.*attestry repair/);
  await page.getByRole("heading", { name: "Not checked" }).waitFor();
  await page.getByText("Witnesses: none was asked").waitFor();
  const edited = row(page, subject);
  await edited.getByText("This was changed outside Attestry.").waitFor();
  await edited.getByText("According to the audit trail").waitFor();
  assert.match(await edited.innerText(), /recordClass\s+According to the audit trail\s+general\s+Stored now\s+other/);
  await row(page, "Entry 0").getByText("Entry 0 was removed from an index").waitFor();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the report (PDF)" }).click();
  assert.match((await download).suggestedFilename(), /^audit-report-\d{4}-\d\d-\d\d\.pdf$/);
  await checkAccessibility(page);
  await look(page, "admin-audit-fails");
  await row(page, "Entry 0").getByRole("link", { name: "Entry 0" }).click();
  await page.locator(".verdict").waitFor();
  writeFileSync(join(server.data, "vault.json"), "{");
  await page.goto(`${server.url}/admin/audit?lang=es`);
  const limits = page.locator('h3:text-is("Lo que no se revisó") + ul');
  assert.match(await limits.innerText(), /Testigos: no se consultó a ninguno/);
  assert.equal(await limits.locator('[lang="en"]').count(), 0);
  await page.getByText("Esto se modificó fuera de Attestry.").waitFor();
  await look(page, "admin-audit-spanish");
  await page.getByRole("button", { name: "Hacer una auditoría" }).click();
  await page.getByText("La auditoría no llegó a su fin").waitFor();
  assert.ok(!(await page.locator("main").innerText()).includes(server.data), "no path leaves the machine");
  await look(page, "admin-audit-stopped-es");
});

test("in Spanish, on a phone, by keyboard alone: moving between sections, creating a token, signing somebody out and running an audit", {
  skip: skipUnlessRelease(),
}, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, page } = await enter(t, { at: "/issuers?lang=es", width: "phone" });
  await page.locator(".listed__one").first().waitFor();
  await look(page, "admin-issuers-phone-es");
  await tabTo(page, "a[href='/admin/tokens']");
  await page.keyboard.press("Enter");
  await page.getByText("Todavía no hay claves de acceso ni certificados.").waitFor();
  await tabTo(page, ".maker summary");
  await page.keyboard.press("Enter");
  await tabTo(page, "#token-name");
  await page.keyboard.type("archivo");
  await tabTo(page, ".choices input[type=checkbox]");
  await page.keyboard.press("Space");
  await page.keyboard.press("Enter");
  await page.getByText("Copie ahora la clave de acceso").waitFor();
  await page.locator(".secret .key").evaluate((key) => key.replaceChildren(`atk_${"x".repeat(43)}`));
  await look(page, "admin-secret-phone-es");
  await tabTo(page, ".secret button.usa-button--outline");
  await page.keyboard.press("Enter");
  await tabTo(page, ".act__open");
  await page.keyboard.press("Enter");
  await page.locator(".ask:focus").waitFor();
  await tabTo(page, ".ask button[type=button]");
  await page.keyboard.press("Enter");
  await page.locator(".act__open:focus").waitFor();
  await page.keyboard.press("Enter");
  await page.locator(".ask:focus").waitFor();
  await tabTo(page, ".ask button[type=submit]", 3);
  await page.keyboard.press("Enter");
  await page.getByText("Revocados o vencidos (1)").waitFor();
  await page.locator(".done:focus").waitFor();
  assert.deepEqual(await actions(server, 2), ["token-revoked", "token-added"]);
  await page.keyboard.press("Shift+Tab");
  await tabTo(page, "a[href='/admin/actions']");
  await page.keyboard.press("Enter");
  await row(page, "Clave de acceso o certificado revocado: archivo").waitFor();
  await look(page, "admin-actions-phone-es");
  await page.goto(`${server.url}/admin/issuers?lang=es`);
  await tabTo(page, ".maker summary");
  await checkFocusShows(page);
  await page.keyboard.press("Enter");
  await tabTo(page, "#issuer-what", 1);
  await checkFocusShows(page);
  await page.keyboard.type("nada");
  await tabTo(page, ".maker input[type=file]", 1);
  await tabTo(page, ".maker button[type=submit]", 2);
  await checkFocusShows(page);
  await page.keyboard.press("Enter");
  await page.locator("#issuer-what:focus[aria-invalid=true]").waitFor();
  await page.locator("#issuer-what-error[role=alert]", { hasText: /./ }).waitFor();
  await page.goto(`${server.url}/admin/vault?lang=es`);
  await tabTo(page, ".maker summary");
  await page.keyboard.press("Enter");
  await tabTo(page, "#class-which", 1);
  await checkFocusShows(page);
  await tabTo(page, "#class-name", 1);
  await page.keyboard.press("Enter");
  await page.locator("#class-name:focus[aria-invalid=true]").waitFor();
  await page.locator("#class-name-error[role=alert]", { hasText: /./ }).waitFor();
  await look(page, "admin-class-form-phone-es");
  await page.keyboard.type("planos");
  await tabTo(page, "#class-keep", 1);
  await page.keyboard.press("ArrowDown");
  await tabTo(page, "#class-amount", 1);
  await page.keyboard.type("2");
  await page.keyboard.press("Enter");
  await page.locator(".done:focus").waitFor();
  await page.locator("tr", { hasText: "planos" }).getByText("2 años").waitFor();
  await tabTo(page, ".act__open");
  await page.keyboard.press("Enter");
  await page.locator(".ask:focus").waitFor();
  await tabTo(page, ".ask input[type=checkbox]", 1);
  await checkFocusShows(page);
  const other = await openPage(t, server.makePortalLink());
  assert.ok(other);
  await page.goto(`${server.url}/admin/sessions?lang=es`);
  await page.locator(".listed__one").nth(1).waitFor();
  await tabTo(page, ".listed__one:first-child .act__open"); // the newest
  await checkFocusShows(page);
  await page.keyboard.press("Enter");
  await page.locator(".ask:focus").waitFor();
  await look(page, "admin-sign-out-phone-es");
  await tabTo(page, ".ask button[type=submit]", 1);
  await checkFocusShows(page);
  await page.keyboard.press("Enter");
  await page.locator(".done:focus").waitFor();
  await page.locator(".listed__one").nth(1).waitFor({ state: "detached" });
  await page.locator(".listed__one .role", { hasText: "Usted" }).waitFor();
  assert.deepEqual(await actions(server, 1), ["session-ended"]);
  await other.goto(`${server.url}/admin/sessions`);
  await other.getByText("Sign in first").waitFor();
  for (const section of ["vault", "places", "sessions", "audit"]) {
    await page.goto(`${server.url}/admin/${section}?lang=es`);
    await page.locator(".admin__room p:visible").first().waitFor();
    await look(page, `admin-${section}-phone-es`);
  }
  await tabTo(page, ".admin__room > button");
  await page.keyboard.press("Enter");
  await page.getByText("No hay discrepancias").waitFor();
  await look(page, "admin-audit-done-phone-es");
});

test("the list of actions is paginated", { skip: skipUnlessRelease() }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const access = clientOf(server);
  for (let at = 0; at < 52; at++) await access.addToken({ name: `camera ${at}`, roles: ["creator"] });
  const page = await openPage(t, server.makePortalLink());
  assert.ok(page);
  await page.goto(`${server.url}/admin/actions`);
  await page.getByRole("button", { name: "Show older ones" }).click();
  await row(page, "camera 0").waitFor();
  assert.equal(await page.locator(".listed__one").count(), 52);
  assert.equal(await page.getByRole("button", { name: "Show older ones" }).count(), 0);
});

test("without a sign-in or the role the page says so and shows nothing else", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  await server.batch([await server.issuer.statement()]);
  const page = await openPage(t, `${server.url}/admin/tokens`);
  assert.ok(page);
  await page.getByText("Sign in first").waitFor();
  assert.equal(await page.locator("header a[href='/admin']").count(), 0);
  await checkAccessibility(page);
  await page.goto(server.makePortalLink());
  let permissions: readonly string[] = ["object:read", "object:store", "class:read"];
  await page.route("**/v1/session", async (route) => {
    const session = await (await route.fetch()).json();
    await route.fulfill({ json: { ...session, permissions } });
  });
  await page.goto(`${server.url}/admin/tokens`);
  await page.getByText("Your role does not permit this").waitFor();
  await look(page, "admin-forbidden");
  permissions = ["custody:read", "class:read", "action:read", "audit:run"];
  await page.goto(`${server.url}/admin/tokens`);
  await page.getByText("Your role does not permit this").waitFor();
  const shown = await page.locator(".admin__nav a").allTextContents();
  assert.deepEqual(shown, ["Signers", "Witnesses and ledgers", "Retention and keys", "Audit", "Record of actions"]);
  for (const name of ["Signers", "Retention and keys"]) {
    await page.getByRole("link", { name }).click();
    await page.locator("#room", { hasText: name }).waitFor();
    await page.locator(".listed__one, tbody tr").first().waitFor();
    assert.equal(await page.locator(".admin__room button, .maker").count(), 0, "an auditor changes nothing");
    await checkAccessibility(page);
  }
  await page.route("**/v1/issuers", (route) => route.abort());
  await page.goto(`${server.url}/admin/issuers`);
  await page.getByText("The system cannot be reached.").waitFor();
});
