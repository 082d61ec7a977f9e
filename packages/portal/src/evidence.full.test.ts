// Evidence from the dock to the defense and to its disposal, each person with their least role.
import assert from "node:assert/strict";
import { once } from "node:events";
import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { createDeviceClient } from "@attestry/core/client";
import type { Page } from "playwright-core";
import { withoutFfmpeg } from "../../agent/test-kit/videos.ts";
import { run, start, temporaryHome } from "../../cli/test-kit/program.ts";
import { codeAfter, linkMailedTo, startDiscloser } from "../../evidence/test-kit/disclosure.ts";
import { startMailServer } from "../../notary/test-kit/mail.ts";
import { waitUntil } from "../../platform/test-kit/postgres/until.ts";
import { temporaryFolder } from "../../server/test-kit/notary.ts";
import { builtPortal, look, openBrowser, openPage } from "../test-kit/browser.ts";
import { approveDue, closeCase, listDestroyed, makeCase, openCase } from "../test-kit/cases.ts";
import { checkFolder, disclose, openFromDisk, unzip } from "../test-kit/disclosure.ts";
import { coverMovingFace, filmMovingFace, showsFace } from "../test-kit/redact.ts";
import { sessionAt } from "../test-kit/staff.ts";

const [day, number, address] = [86_400_000, "CR 26-1147", "counsel@defense.example"];
const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();

test("dock, file, redact, disclose, receive, verify offline, withdraw, dispose", { skip: withoutFfmpeg }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const [data, home, mail] = [temporaryFolder(t), temporaryHome(t), await startMailServer(t)];
  mail.configure(data);
  let ahead = 0;
  const clock = (): number => Date.now() + ahead;
  const server = await startDiscloser(t, { data, clock, portal: await builtPortal() });
  const enter = async (name: string, role: "custodian" | "reader"): Promise<Page> =>
    (await openPage(t, `${server.url}/vault`, await sessionAt(Math.floor(clock() / 1000), server, name, [role]))) ??
    assert.fail();
  const stored = async (): Promise<
    { readonly id: string; readonly subject: string; readonly privateName?: string }[]
  > => (await (await server.ask("GET", "/v1/objects?state=whole")).json()).objects;

  // An administrator sets up the dock, which then has only a device's token.
  const token = await server.tokenFor("it", "administrator");
  await server.ask("POST", "/v1/record-classes", { token, body: { name: "patrol", retention: 86_400 } });
  const { code } = await createDeviceClient({ url: server.url, token }).invite("unit-12", "patrol");
  const where = ["--server", server.url, "--data", "device"];
  assert.equal((await run(["devices", "enroll", code, ...where], { home })).code, 0);
  mkdirSync(join(home, "card"));
  filmMovingFace(join(home, "card/A.MP4"));
  writeFileSync(join(home, "card/A.SRT"), "1\n00:00:00,000 --> 00:00:04,000\nThe minor lives at 12 Elm Street\n");
  assert.ok(showsFace(join(home, "card/A.MP4")));
  const dock = start(["record", "card", "--name", "unit-12", "--out", "proofs", "--store", ...where], { home });
  const stopped = once(dock, "exit");
  t.after(() => dock.kill("SIGKILL"));
  const isDocked = async (): Promise<boolean> =>
    (await stored()).filter(({ subject }) => /\.(MP4|MP4\.proof|SRT)$/.test(subject)).length === 3;
  await waitUntil(async () => dock.exitCode !== null || (await setTimeout(200, undefined).then(isDocked)));
  dock.kill("SIGTERM");
  await stopped;
  const original = (await stored()).find(({ privateName }) => privateName === "unit-12/A.MP4") ?? assert.fail();

  let custodian = await enter("R. Diaz", "custodian");
  await makeCase(custodian, number, "device=unit-12");
  await custodian.goto(`${server.url}/vault/${original.id}`);
  const release = await coverMovingFace(custodian);
  await openCase(custodian, number);
  await custodian.getByRole("checkbox", { name: /redacted/ }).check();
  await disclose(custodian, {
    "Recipient’s name": "D. Counsel",
    "mail address": address,
    "What it is for": "Discovery",
  });
  await custodian.getByText(`The link was sent to ${address}.`).waitFor();
  await press(custodian, "Close");
  await custodian.locator("[data-disclosure=delivered]").waitFor();

  // The defense has no account.
  const counsel = (await openPage(t, await linkMailedTo(mail, address))) ?? assert.fail();
  const mailed = await codeAfter(mail, () => press(counsel, "Send me a code"));
  await counsel.getByLabel("Code").fill("1234");
  await press(counsel, "Open");
  await counsel.getByText("That code or passkey does not open this link.").waitFor();
  await look(counsel, "receive-code");
  const custody = await server.custody(release);
  await counsel.getByLabel("Code").fill(mailed);
  await press(counsel, "Open");
  await press(counsel, "Verify in this browser");
  await counsel.getByRole("heading", { name: "Complete and unchanged" }).waitFor();
  const verdict = await counsel.locator("[data-verdict]").innerText();
  assert.equal(await counsel.locator(".receive__list > li").count(), 1);
  await look(counsel, "receive-verified");
  const [saved] = await Promise.all([
    counsel.waitForEvent("download"),
    counsel.getByText("Download the package (").click(),
  ]);
  const zip = readFileSync(await saved.path());
  assert.deepEqual(await server.custody(release), custody, "looking leaves no trace");
  await press(counsel, "Confirm receipt");
  await counsel.getByText("You confirmed the receipt on").waitFor();

  // The court has no network.
  const folder = unzip(t, zip);
  const court = await openFromDisk(t, folder);
  assert.deepEqual(await checkFolder(court, folder), ["whole"]);
  assert.equal(await court.locator("[data-verdict]").innerText(), verdict);
  assert.match(verdict, /a redacted copy.*R\. Diaz.*unit-12\/file-\w{16}\.MP4.*a minor/s);
  await look(court, "package-release");
  const videos = globSync(join(folder, "**/*.mp4"));
  assert.deepEqual(videos.map(showsFace), [false]);
  assert.ok(!zip.includes("Elm Street"), "the original's sidecar stays in the agency");

  // The prosecutor reads the exhibit, and cannot send it or see the defense at work.
  const prosecutor = await enter("P. Vance", "reader");
  await prosecutor.goto(`${server.url}/vault/${release}`);
  await prosecutor.getByRole("button", { name: "Play here" }).waitFor();
  assert.equal(await prosecutor.getByText(/Disclose…|D\. Counsel/).count(), 0);

  ahead += 2 * day;
  custodian = await enter("R. Diaz", "custodian");
  await closeCase(custodian, number);
  // Neither what is disclosed is due, nor its original.
  await custodian.goto(`${server.url}/vault/disposal`);
  await custodian.getByText("Nothing is due.").waitFor();
  await custodian.goto(`${server.url}/vault/${original.id}`);
  await custodian.getByText("This original cannot be erased while a redacted copy").waitFor();
  await look(custodian, "original-kept");
  await openCase(custodian, number);
  await custodian.locator("[data-disclosure=received]").waitFor();
  await look(custodian, "case-disclosed");
  await press(custodian, "Revoke");
  await press(custodian, "Revoke now");
  await custodian.locator("[data-disclosure=withdrawn]").waitFor();
  await counsel.reload();
  await counsel.getByText("has expired, or was revoked").waitFor();

  await approveDue(custodian, "schedule 4");
  ahead += 8 * day;
  await server.ask("POST", "/v1/vault/sweep", { token, body: {} });
  assert.equal((await listDestroyed(await enter("A. Okafor", "custodian"))).length, 2);
  assert.deepEqual(
    (await stored()).filter(({ subject }) => subject.startsWith("unit-12/")),
    [],
  );
  const steps = (await server.custody(release)).filter((line) => /^(disclosed|delivered|received|closed)/.test(line));
  assert.deepEqual(steps, [
    "disclosed by R. Diaz",
    "delivered by R. Diaz",
    "received by D. Counsel",
    "closed by R. Diaz",
  ]);
  assert.deepEqual(await checkFolder(court, folder), ["whole"], "the package outlasts the vault's copy");
});
