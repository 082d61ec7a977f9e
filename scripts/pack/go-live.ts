/**
 * The story of docs/set-up/go-live.md, with an installed command and a real browser. No file is edited, and three commands come
 * before the browser: `init`, the notary's start, and Caddy. It needs no test runner.
 */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { findPort } from "../../packages/network/src/free-ports.ts";
import { deedPdf } from "../../packages/portal/test-kit/documents.ts";
import {
  createPasskey,
  goTo,
  invite,
  markAsLeft,
  signInWithPasskey,
} from "../../packages/portal/test-kit/staff-pages.ts";
import { startCaddy } from "./caddy.ts";

/** The machine of the office. */
export interface OfficeMachine {
  /** An empty folder, as this process sees it. Commands run in it. */
  readonly folder: string;
  /** Runs the command, and returns what it printed. @throws unless it ends with exit code 0 */
  runAttestry(...args: string[]): Promise<string>;
  /** Starts the notary of a data folder in `folder`, with no other option. Resolves when it listens. */
  startNotary(data: string): Promise<AsyncDisposable>;
  /** Further options of `init`. */
  readonly initOptions?: readonly string[];
}

export async function goLive(
  browser: Browser,
  { folder, runAttestry, startNotary, initOptions = [] }: OfficeMachine,
): Promise<void> {
  await using resources = new AsyncDisposableStack();
  const address = `https://localhost:${await findPort()}`;
  const initOutput = await runAttestry(
    ...["init", "--data", "data", "--name", "Kent County", "--public-url", address, "--port", String(await findPort())],
    ...["--time-zone", "America/Los_Angeles", "--registers", "land", "--backup-to", "backups", "--yes", ...initOptions],
    ...["--backup-every", "off"], // a scheduled backup could be running when the story makes its own
  );
  const findInOutput = (pattern: RegExp): string => pattern.exec(initOutput)?.[1] ?? assert.fail(initOutput);
  await using firstNotary = new AsyncDisposableStack();
  firstNotary.use(await startNotary("data"));
  resources.use(await startCaddy(join(folder, "data", "Caddyfile"), address));

  async function openOnNewDevice(url: string): Promise<Page> {
    // The browser does not know Caddy's authority; `startCaddy` has checked the certificate.
    const device = await browser.newContext({
      ignoreHTTPSErrors: true,
      serviceWorkers: "block",
      reducedMotion: "reduce",
    });
    resources.defer(() => device.close());
    device.setDefaultTimeout(120_000);
    const page = await device.newPage();
    await page.goto(url);
    return page;
  }
  const administrator = await openOnNewDevice(findInOutput(/^ +(https:\S+#\S+)/m));
  await createPasskey(administrator, "Ana Ito");
  const olga = await openOnNewDevice(await invite(administrator, "Olga Reyes", ["Registrar"]));
  await createPasskey(olga);
  const ben = await openOnNewDevice(await invite(administrator, "Ben Okafor", ["Creator", "Administrator"]));
  await createPasskey(ben);

  const sealedPdf = await sealDeed(ben);
  await verify(await openOnNewDevice(address), sealedPdf);
  await markAsLeft(administrator, "Ben Okafor");
  await checkHasLeft(ben);
  await runAttestry("backup", "--data", "data");
  await runAttestry("restore", "--trial", "--data", "data");

  // The machine is lost. What is left are the backup and the sheet.
  await firstNotary.disposeAsync();
  writeFileSync(join(folder, "typed"), findInOutput(/^ +passphrase +(\S+)/m));
  await runAttestry("restore", "--from", "backups", "--data", "restored", "--passphrase-file", "typed");
  resources.use(await startNotary("restored"));
  await verify(await openOnNewDevice(address), sealedPdf);
  await runAttestry("reopen", "--data", "restored", "--confirm", "all");
  await checkHasLeft(ben);
  await olga.context().clearCookies();
  await signInWithPasskey(olga);
  await olga.getByRole("heading", { name: "Welcome, Olga Reyes" }).waitFor();
}

async function sealDeed(clerk: Page): Promise<Buffer> {
  await goTo(clerk, "/notarize");
  await clerk.getByRole("button", { name: "Enroll this key" }).click();
  const input = clerk.locator(".file-drop input");
  await input.setInputFiles({ name: "deed.pdf", mimeType: "application/pdf", buffer: await deedPdf("2026-4711") });
  const download = clerk.waitForEvent("download");
  await clerk.getByRole("button", { name: "PDF with proof" }).click();
  return readFileSync(await (await download).path());
}

async function verify(citizen: Page, buffer: Buffer): Promise<void> {
  await citizen
    .locator(".file-drop input")
    .first()
    .setInputFiles({ name: "deed.pdf", mimeType: "application/pdf", buffer });
  assert.equal(await citizen.locator(".verdict[data-outcome]").getAttribute("data-outcome"), "verified");
}

/** Neither their session nor their passkey lets them in. */
async function checkHasLeft(person: Page): Promise<void> {
  await signInWithPasskey(person);
  await person.getByText("does not belong to a staff member").waitFor();
}
