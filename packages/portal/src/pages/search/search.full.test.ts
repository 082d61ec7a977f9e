import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { encodeHex, leafHash, parseStatement, sha256 } from "@attestry/core";
import type { TestServer } from "../../../../server/test-kit/notary.ts";
import {
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
  startPortal,
  tabTo,
} from "../../../test-kit/browser.ts";

const content = new TextEncoder().encode("The deed of lot 17\n");

/** Starts a notary with thirty entries. Entry 10 registers `content`, and the second to last revokes it. */
async function startFilled(t: TestContext): Promise<TestServer> {
  const server = await startPortal(t);
  const statements: Uint8Array[] = [];
  for (let at = 0; at < 28; at++) {
    const digest = at === 10 ? { digest: sha256(content), contentType: "text/plain" } : {};
    statements.push(await server.issuer.statement({ subject: `Deed 2026-${1000 + at}`, ...digest }));
  }
  const target = leafHash(parseStatement(statements[10] ?? new Uint8Array()).entry);
  const relation = { kind: "revokes", target, reason: "entered twice" } as const;
  statements.push(await server.issuer.statement({ subject: "Deed 2026-1010", digest: sha256(content), relation }));
  statements.push(await server.issuer.statement({ subject: "ni:///sha-256;AAAA" }));
  await server.batch(statements);
  return server;
}

test("entries are found by record number, issuer and day, page by page, and each search has a URL", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startFilled(t);
  const page = await openPage(t, `${server.url}/search`);
  assert.ok(page);
  await page.getByText("20 documents on this page").waitFor();
  await page.getByText("No record number").waitFor();
  await page.getByText("Revokes an earlier registration").waitFor();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "search-desktop");
  await page.getByRole("link", { name: "Older documents" }).click();
  await page.getByText("10 documents on this page").waitFor();
  assert.equal(await page.getByRole("link", { name: "Older documents" }).count(), 0);
  const older = page.url();
  await page.goto(older);
  await page.getByText("Deed 2026-1000").waitFor();
  await page.getByRole("link", { name: "Newest", exact: true }).click();
  await page.getByText("20 documents on this page").waitFor();
  await page.getByRole("searchbox").fill(" Deed 2026-1010 ");
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByText("2 documents on this page").waitFor();
  assert.match(page.url(), /\/search\?typed=[\w-]+$/);
  await page.reload();
  await page.getByText("2 documents on this page").waitFor();
  await page.getByRole("searchbox").fill("");
  await page.getByText("More ways to search").click();
  await page.getByLabel("Signed by").fill(server.issuer.name);
  await page.getByLabel("Certified until").fill("2020-01-01");
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByText("Nothing was found.").waitFor();
  await page.getByLabel("Certified until").fill(new Date().toISOString().slice(0, 10));
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByText("20 documents on this page").waitFor();
});

test("a search by file hashes the file in the browser, and finds the entries with that hash", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startFilled(t);
  const page = await openPage(t, `${server.url}/search`);
  assert.ok(page);
  await page.getByText("More ways to search").click();
  await page.getByLabel("Digital fingerprint of the file").fill("12ab");
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByText("has 64 digits").first().waitFor();
  await page.locator("#hash:focus").waitFor();
  assert.equal(new URL(page.url()).search, "");
  await page.setInputFiles("input[type=file]", {
    name: "deed.txt",
    mimeType: "text/plain",
    buffer: Buffer.from(content),
  });
  await page.waitForFunction(
    (hash) => document.querySelector<HTMLInputElement>("#hash")?.value === hash,
    encodeHex(sha256(content)),
  );
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByText("2 documents on this page").waitFor();
  await page.getByText("Registration 10 · Text document · Revoked since").waitFor();
  await page.getByRole("link", { name: "Deed 2026-1010" }).last().click();
  await page.waitForURL("**/entry/10");
});

test("the search works in Spanish, on a phone, by keyboard alone, and reports an unreachable notary", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startFilled(t);
  const page = await openPage(t, `${server.url}/search?lang=es`, { width: "phone" });
  assert.ok(page);
  await tabTo(page, "#q");
  await page.keyboard.type("Deed 2026-1003");
  await page.keyboard.press("Enter");
  await page.getByText("1 documento en esta página").waitFor();
  await tabTo(page, ".results a");
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "search-phone-es");
  await page.route("**/v1/search?**", (route) => route.abort());
  await page.goto(`${server.url}/search?lang=es&q=x`);
  await page.getByText("No se puede conectar con el sistema.").waitFor();
  await checkAccessibility(page);
});
