// Staff see a guard's scans and alarms, a registrar acknowledges one, and anybody verifies a row without the network.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { maxRowProofLength, reasonCodes } from "@attestry/core/row";
import { maxClaimsTextBytes } from "../../../../packages/core/src/client/judge/read-content.ts";
import { verdicts } from "../../../../packages/portal/src/words/en/verdicts.ts";
import { look, openBrowser, openPage, startPortal, widths } from "../../../../packages/portal/test-kit/browser.ts";
import { sessionOf } from "../../../../packages/portal/test-kit/staff.ts";
import { changedOwner, inventGuard, inventRowProof } from "../../test-kit/server/guard.ts";
import { words } from "../words/en/guards.ts";

test("the page has a text for every reason that a guard reports, and the same size limit for proofs as core", () => {
  assert.deepEqual(Object.keys(words.reasons).sort(), reasonCodes.filter((code) => code !== "undelivered").sort());
  assert.equal(maxClaimsTextBytes, maxRowProofLength);
});

test("a registrar sees an alarm and acknowledges it; an auditor only sees it, and a visitor sees nothing", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let ahead = -2 * 86_400_000;
  const server = await startPortal(t, { clock: () => Date.now() + ahead });
  const county = inventGuard("county", server.issuer);
  const issuedAt = Math.floor((Date.now() + ahead) / 1000);
  const taxes = inventGuard("taxes", {
    ...server.issuer,
    statement: (claims) => server.issuer.statement({ ...claims, issuedAt }),
  });
  const notary = createNotaryClient({ url: server.url });
  await notary.reportScans([await taxes(server)]);
  ahead = 0;
  const dropped = { reason: "column-removed", table: "<b>deeds</b>", columns: ["price"], rows: 0 };
  for (const [at, changed] of [0, 4, 9, 2, 1, 6].entries()) {
    const alarms = at === 4 ? [changedOwner] : at === 5 ? [dropped] : [];
    await notary.reportScans([await county(server, { changed, alarms, every: 86_400 })]);
  }
  const uncovered = { reason: "uncovered", table: "deeds", columns: ["owner"], rows: 1 };
  const wills = inventGuard("wills", server.issuer);
  await notary.reportScans([await wills(server, { hasRules: false, notices: [uncovered] })]);

  const page = await openPage(t, `${server.url}/search`, await sessionOf(server, "Ruth Chen", "registrar"));
  assert.ok(page);
  await page.getByRole("link", { name: "A guard has raised an alarm." }).click();
  const first = page.locator(".guard").first();
  await first.getByText("2 open alarms").waitFor();
  const shown = await first.innerText();
  assert.match(shown, /^county.*Scan 6,.*1 day.*deeds: 5,000 rows.*Table deeds, 1 row\. Columns: owner/s);
  assert.match(shown, /guard changes county --from 5 --to 5.*Table <b>deeds<\/b>.*Changed: 22\./s);
  assert.match(
    await page.locator('[data-guard="taxes"]').innerText(),
    /It has no schedule.*after 36 hours without a scan/s,
  );
  assert.match(
    await page.locator('[data-guard="wills"]').innerText(),
    /It has reported no rule.*no rule covers.*Table deeds, 1 row\. Columns: owner/s,
  );
  const unscheduled = page.locator('[data-guard="taxes"]');
  await unscheduled.getByText("Retire this guard").click();
  await unscheduled.getByLabel("Why it is no longer needed").fill("The database was shut down");
  await look(page, "guards");
  await unscheduled.getByRole("button", { name: "Retire" }).click();
  await unscheduled.getByText("Retired by Ruth Chen").waitFor();
  await page.getByRole("button", { name: "Acknowledge" }).click();
  await page.locator("input:focus[aria-invalid=true]").fill("Dropped under order 88");
  await page.keyboard.press("Enter");
  await first.getByText("1 open alarm").waitFor();
  await first.getByText("Acknowledged alarms (1)").click();
  assert.match(await first.locator("details .alarm").innerText(), /price.*by Ruth Chen.*Dropped under order 88/s);

  const auditor = await openPage(t, `${server.url}/guards?lang=es`, {
    ...(await sessionOf(server, "Olga Reyes", "auditor")),
    width: "phone",
  });
  assert.ok(auditor);
  await auditor.getByText("Alarmas atendidas (1)").click();
  assert.equal(await auditor.locator("main form").count(), 0);
  await look(auditor, "guards-phone");

  await page.context().clearCookies();
  await page.reload();
  await page.getByText("Sign in first").waitFor();
  assert.doesNotMatch(await page.locator("body").innerText(), /county|deeds|raised an alarm/);

  ahead = 86_400_000;
  await notary.reportScans([await county(server, { changed: 3 })]);
  ahead = 0;
  await auditor.reload();
  await auditor.getByRole("img", { name: /^Cambios por día.*Cambiadas: 25/ }).waitFor();
});

test("a registrar acknowledges a batch, and the change that stands out of it stays open", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const group = { ...changedOwner, kind: "changed" as const };
  const alarms = [
    { ...group, columns: ["updated"], rows: 16_044 },
    { ...group, isOdd: true },
  ];
  const tables = [..."abcdef"].map((name) => ({ name, rows: 10, added: 0, changed: 0, removed: 0 }));
  const notices = [{ reason: "definition-added", table: "deeds", columns: [], rows: 0, detail: "policy <b>hide</b>" }];
  const report = await inventGuard("county", server.issuer)(server, { alarms, notices, tables, age: 86_400 });
  await createNotaryClient({ url: server.url }).reportScans([report]);
  const page = await openPage(t, `${server.url}/guards`, await sessionOf(server, "Ruth Chen", "registrar"));
  assert.ok(page);
  await page.getByLabel("Reason").fill("The nightly job");
  const open = page.locator('.alarm[data-open="true"] h3');
  assert.match((await open.allInnerTexts()).join(), /stands out.*16,044 similar changes$/);
  assert.match(await page.locator(".guard").innerText(), /rows are as of.*6 tables, 60 rows.*policy <b>hide<\/b>/s);
  await look(page, "guards-batch");
  await page.getByRole("button", { name: "Acknowledge" }).click();
  await page.getByText("1 open alarm").waitFor();
  assert.match(await open.innerText(), /stands out/);
});

test("a registrar acknowledges a migration, and the forged rows and those that were not checked stay open", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const alarms = [
    { reason: "column-retyped", table: "deeds", columns: ["signed"], rows: 0, detail: "datetime → date" },
    { ...changedOwner, kind: "changed" as const, rows: 6 },
    { reason: "not-checked", table: "deeds", columns: ["signed"], kind: "changed" as const, rows: 40 },
  ];
  const report = await inventGuard("county", server.issuer)(server, { alarms });
  await createNotaryClient({ url: server.url }).reportScans([report]);
  const page = await openPage(t, `${server.url}/guards`, await sessionOf(server, "Ruth Chen", "registrar"));
  assert.ok(page);
  await page.getByLabel("Reason").fill("Planned for release 12");
  await page.getByText("attestry guard accept county").waitFor();
  await look(page, "guards-migration");
  await page.getByRole("button", { name: "Acknowledge" }).click();
  await page.getByText("2 open alarms").waitFor();
  const titles = await page.locator('.alarm[data-open="true"] h3').allInnerTexts();
  assert.match(titles.join(), /a rule was broken,.*rows were not checked$/);
});

test("the proof of a row verifies without the notary, and shows its columns only if it is unaltered", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const text = await inventRowProof(server, { id: "42", owner: "<b>Ada</b> Moreau", lien: null });
  // A certificate links to the scan's entry page. That page must not offer to compare a row's proof with the scan.
  const page = await openPage(t, `${server.url}/entry/0`, { serviceWorker: true });
  assert.ok(page);
  await page.getByRole("heading", { name: "A database scan is registered" }).waitFor();
  assert.equal(await page.locator(".file-drop").count(), 0);
  await look(page, "entry-scan");
  await page.getByRole("link", { name: "Verify the proof of a row" }).click();
  async function verdictOn(content: string, title: string): Promise<void> {
    const file = { name: "row.json", mimeType: "application/json", buffer: Buffer.from(content) };
    await page?.locator(".file-drop input").first().setInputFiles(file);
    await page?.locator(".verdict").getByRole("heading", { name: title }).waitFor();
  }
  await verdictOn(text, "Verified");
  assert.match(await page.locator(".verdict").innerText(), /only what the row held when scanned/);
  assert.equal(await page.getByRole("link", { name: "Certificate to print" }).count(), 0);
  await page.getByRole("button", { name: "Start over" }).click();
  await verdictOn(text.replace("Ada", "Eve"), "Altered");
  assert.doesNotMatch(await page.locator("main").innerText(), /Eve/);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await server.close();
  await page.reload();
  await verdictOn(text, "Ask before relying on it");
  const row =
    /^Table deeds, at scan 1 of rows\s+id\s+“42”\s+owner\s+“<b>Ada<\/b> Moreau”\s+lien\s+no value\s+One column is/;
  assert.match(await page.locator(".shown-row").innerText(), row);
  await look(page, "verify-row");
  await page.setViewportSize(widths.phone);
  await page.getByRole("button", { name: "Español" }).click();
  await page.getByText("Una columna está oculta.").waitFor();
  await look(page, "verify-row-phone");
  await page.getByRole("button", { name: "English" }).click();
  await page.getByRole("button", { name: "Start over" }).click();
  await page.locator(".intro").waitFor();
  await verdictOn(text.replace('"guard"', '"note": "paid", "guard"'), verdicts.outcomes.invalid.title);
  assert.equal(await page.locator(".shown-row").count(), 0);
});
