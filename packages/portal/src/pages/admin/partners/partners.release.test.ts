// Two offices go live and pair in the browser. Then one rebuilds its log with its own keys, and backdates a deed.
import assert from "node:assert/strict";
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeUtf8, sha256 } from "@attestry/core";
import type { Page } from "playwright-core";
import { run } from "../../../../../cli/test-kit/program.ts";
import { startMailServer } from "../../../../../notary/test-kit/mail.ts";
import { startStandInAuthority } from "../../../../../notary/test-kit/tsa.ts";
import { waitUntil } from "../../../../../platform/test-kit/postgres/until.ts";
import { now, temporaryFolder } from "../../../../../server/test-kit/notary.ts";
import { type Office, startOffice } from "../../../../../server/test-kit/pairing.ts";
import { builtPortal, look, openBrowser, openPage } from "../../../../test-kit/browser.ts";
import { openTask } from "../../../../test-kit/checklist.ts";

/** Follows the checklist: turns on the time stamps, and opens the page for pairing. */
async function goLive(t: TestContext, office: Office): Promise<Page> {
  const page = await openPage(t, `${office.url}/admin`, { signInLink: office.makePortalLink() });
  assert.ok(page);
  await openTask(page, "time-stamps");
  await page.getByRole("button", { name: "Turn on public time stamps" }).click();
  await page.getByText("The server asks Stamps Inc. for time stamps.").waitFor();
  await page.locator('[data-check="witnesses"]').getByText("After step 3.").waitFor();
  await page.getByRole("link", { name: "Partner agencies" }).click();
  await page.getByText("works only on its own computer").waitFor();
  await page.getByText("Your agency is not paired with any other.").waitFor();
  return page;
}

/** Returns the deed's index once it has a time stamp. */
async function recordDeed(office: Office, text: string, daysAgo = 0): Promise<number> {
  const claims = { digest: sha256(encodeUtf8(text)), subject: text, issuedAt: now() - daysAgo * 86_400 };
  const { entries } = await office.batch([await office.issuer.statement(claims)]);
  const index = Number(entries[0]?.get("index"));
  await waitUntil(() => (office.notary.status.anchoring.places[0]?.newestFinal?.size ?? 0) > index);
  return index;
}

test("a paired office that rebuilds its log misleads neither a visitor nor a bank, and its partner raises an alarm", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const settings = { portal: await builtPortal(), publicAuthorities: [await startStandInAuthority(t, "Stamps Inc.")] };
  const [birchData, earlyCopy, bank] = [temporaryFolder(t), temporaryFolder(t), temporaryFolder(t)];
  const mail = await startMailServer(t);
  mail.configure(birchData);
  let alder = await startOffice(t, "Alder County", settings);
  const birch = await startOffice(t, "Birch County", { ...settings, data: birchData });
  const [alderPage, birchPage] = [await goLive(t, alder), await goLive(t, birch)];

  await alderPage.getByText("Invite an agency").click();
  await alderPage.getByRole("button", { name: "Create an invitation" }).click();
  const invitation = await alderPage.getByText(/^attestry-invitation:/).innerText();
  await look(alderPage, "partners-invitation");
  await birchPage.getByText("Accept an invitation").click();
  for (const text of [invitation.slice(0, -20), invitation]) {
    await birchPage.getByLabel("Invitation", { exact: true }).fill(text);
    await birchPage.getByRole("button", { name: "Accept the invitation" }).click();
    await birchPage.getByText(text === invitation ? alder.url : "This is not a complete invitation").waitFor();
  }
  const readCode = (page: Page): Promise<string> => page.getByText(/^\d{4} \d{4}$/).innerText();
  assert.equal(await readCode(alderPage), await readCode(birchPage));
  await look(birchPage, "partners-code");
  for (const page of [alderPage, birchPage]) await page.getByRole("button", { name: "The codes match" }).click();
  for (const page of [alderPage, birchPage]) await page.getByText("The pairing works.").waitFor();
  await look(alderPage, "partners-working");
  for (const page of [alderPage, birchPage]) await page.goto("about:blank");

  alder = await alder.restart({}, () => cpSync(alder.data, earlyCopy, { recursive: true }));
  writeFileSync(join(bank, "trust.json"), await (await alder.fetch("/trust.json")).text());
  async function askBank(text: string): Promise<{ code: number | null; output: string }> {
    writeFileSync(join(bank, "deed.txt"), text);
    const { code, stdout } = await run(["verify", "deed.txt", "--trust", "trust.json", "--server", alder.url], {
      home: bank,
    });
    return { code, output: stdout };
  }
  const visitor = await openPage(t, `${alder.url}/entry/${await recordDeed(alder, "Lot 7 to Ana Lee")}`);
  assert.ok(visitor);
  const witnessLink = (await visitor.getByRole("link", { name: /^Birch County/ }).getAttribute("href")) ?? "";
  await visitor.goto("about:blank");
  const witnessPage = await openPage(t, witnessLink);
  await witnessPage?.locator('[data-outcome="confirmed"]:not([hidden])').waitFor();
  const genuine = await askBank("Lot 7 to Ana Lee");
  assert.equal(genuine.code, 0, genuine.output);
  assert.match(genuine.output, /confirmed by Birch County/);
  assert.deepEqual(await birch.findings(), ["witness-cosigns", "partner-working"]);

  // Alder County goes back to its earlier copy. It cuts its notary off from the partner, which would stop it.
  alder = await alder.restart({ data: earlyCopy, alertNetworks: [], witnessWait: 1 });
  const backdated = await recordDeed(alder, "Lot 7 to a friend", 400);
  await alder.batch(await Array.fromAsync({ length: 5 }, () => alder.issuer.statement()));
  const newcomer = await openPage(t, `${alder.url}/entry/${backdated}`);
  assert.ok(newcomer);
  await newcomer.getByText(/^It is dated .*, but was first independently confirmed on/).waitFor();
  assert.doesNotMatch(await newcomer.locator(".verdict").innerText(), /confirmed by|Birch County/i);
  const forged = await askBank("Lot 7 to a friend");
  assert.equal(forged.code, 3, forged.output);
  assert.doesNotMatch(forged.output, /confirmed by Birch County/);

  assert.ok((await birch.findings()).includes("partner-rewritten"));
  await waitUntil(() => JSON.stringify(mail.received).includes("a partner agency has rewritten its log"));
  const [alarm] = (await birch.access.actions.list(undefined, 50)).filter(
    ({ action }) => action === "partner-log-rewritten",
  );
  assert.deepEqual(Object.keys(alarm?.details ?? {}).sort(), ["cosigned", "served", "write"]);
  await alder.close();
  const restarted = await birch.restart({ witnessWait: 1 });
  const phone = await openPage(t, `${restarted.url}/admin/partners?lang=es`, {
    width: "phone",
    signInLink: restarted.makePortalLink(),
  });
  assert.ok(phone);
  await phone.getByText(/^Alarma: la bitácora de ellos contradice/).waitFor();
  await look(phone, "partners-alarm-es");

  // A silent partner's raw error is shown only on request.
  await phone.route("**/v1/pairings", async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(
      '"condition":"rewritten"',
      '"condition":"silent","problem":"ECONNREFUSED"',
    );
    await route.fulfill({ response, body });
  });
  await phone.reload();
  await phone.getByText(/^El servicio de ellos no contesta/).waitFor();
  assert.equal(await phone.getByText("ECONNREFUSED").isVisible(), false);
  await phone.getByText("Motivo, para el personal de informática").click();
  await phone.getByText("ECONNREFUSED").waitFor();
});
