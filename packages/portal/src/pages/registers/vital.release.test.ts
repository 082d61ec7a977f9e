// An adoption and a death in the browser, each person with only their office; and the offer of the new rules.
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { eventually } from "../../../../ledger/test-kit/chain.ts";
import { noScanner, scan } from "../../../../notary/test-kit/scan.ts";
import { noPdfText, textOf } from "../../../../registers/test-kit/counter.ts";
import { createPeople, opening } from "../../../../registers/test-kit/county.ts";
import { passOf } from "../../../../registers/test-kit/register.ts";
import { readReleasedTemplate } from "../../../../registers/test-kit/released-template.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../../../registers/test-kit/vital.ts";
import { look, openBrowser, startPortal } from "../../../test-kit/browser.ts";
import { attach, fill, follow, heading, press, sees } from "../../../test-kit/office/day.ts";
import { applicationOn, openDevice } from "../../../test-kit/office/device.ts";
import { type PasskeyHolder, passkeyHolder } from "../../../test-kit/passkeys.ts";
import { testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

const [officer, senior, clerk, judge] = [passkeyHolder(), passkeyHolder(), passkeyHolder(), passkeyHolder()] as const;
const people = { ...createPeople(), officer, senior, clerk, judge };
const skip = noPdfText || noScanner;

test("an adoption, a death and a late registration, from the form to the paper", { skip }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, {
    registers: ["births", "deaths"],
    agency: { name: "Kent County Vital Records" },
  });
  const site = server.url.replace("127.0.0.1", "localhost");
  const office = vitalOfficeAt(server, people);
  await appointVitalOfficials(office, people);
  const born = daysAgo(200);
  await office.registerBirth("B1", {
    name: "Zelda Quist",
    "date-of-birth": born,
    mother: "Yara Quist",
    father: "Xeno Quist",
  });
  const phone = await openDevice(t, site);
  const { page } = phone;
  const open = async (who: PasskeyHolder, path: string) =>
    phone.open(who, `/registers/births/${path}`, await passOf(server, who));

  async function approveAs(who: PasskeyHolder, application: number): Promise<void> {
    await open(who, `applications/${application}`);
    await Promise.all([page.waitForResponse(/\/approvals$/), press(page, "Approve with your passkey")]);
  }
  async function apply(): Promise<number> {
    await attach(page);
    await press(page, "Apply");
    await page.waitForURL(/applications/);
    await Promise.all([page.waitForResponse(/\/approvals$/), press(page, "Approve with your passkey")]);
    return applicationOn(page);
  }
  /** What a stranger is told of the paper, which must be the same by its code and by its file. */
  async function standingOf(paper: Uint8Array, name: string): Promise<string | null> {
    const readBanner = (): Promise<string | null> =>
      page.locator("[data-standing]").first().getAttribute("data-standing");
    const { pathname, search, hash } = new URL(scan(paper));
    await phone.open(undefined, pathname + search + hash);
    await page.locator(".paper-facts").waitFor();
    const byCode = await readBanner();
    assert.doesNotMatch(await page.locator("main").innerText(), /adopt|seal/i);
    await look(page, `vital-code-${name}`);
    await phone.open(undefined, "/?lang=en");
    await page.locator(".file-drop input").first().setInputFiles(testFile("paper.pdf", paper));
    await page.locator(".verdict[data-outcome]").waitFor();
    assert.equal(await readBanner(), byCode);
    if (process.env["ATTESTRY_TEST_SCREENSHOTS"]) {
      const folder = join(import.meta.dirname, "../../../../../.tmp/screenshots");
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, `vital-paper-${name}.pdf`), paper);
    }
    return byCode;
  }

  const original = await office.certify("B1");
  assert.equal(await standingOf(original, "original"), "in_force");
  await open(judge, "apply?record=B1");
  await follow(page, "Adoption");
  await fill(page, "set-name", "Ana Díaz");
  await fill(page, "set-mother", "Inés Díaz");
  await look(page, "vital-adoption-form");
  const adoption = await apply();
  await approveAs(officer, adoption);
  await approveAs(senior, adoption);
  await heading(page, "Accepted");
  await look(page, "vital-adoption-done");
  assert.equal(await standingOf(original, "replaced"), "ended");
  const adopted = await office.certify("B1");
  assert.doesNotMatch(textOf(adopted), /Quist|Father/);
  assert.equal(await standingOf(adopted, "adopted"), "in_force");

  await open(judge, "apply?record=B1&step=open-original");
  await apply();
  await page.getByRole("region", { name: "The sealed original" }).getByText("Xeno Quist").waitFor();
  await look(page, "vital-original-opened");

  await office.registerDeath("D1", { name: "Ana Diaz", "date-of-birth": born });
  await eventually(
    () => office.admin.applications("births", { state: "waiting" }),
    ({ applications }) => applications.length > 0,
  );
  const desk = await openDevice(t, site, {
    width: "desktop",
    ...(await sessionOf({ ...server, url: site }, "Olga", "registrar")),
  });
  await desk.open(officer, "/registers/births/work?mine");
  await sees(desk.page, "Mark as deceased");
  await look(desk.page, "vital-death-queue");
  await follow(desk.page, "Mark as deceased");
  await desk.page.getByRole("link", { name: /D1/ }).waitFor();
  await look(desk.page, "vital-death-proposal");
  await press(desk.page, "Approve with your passkey");
  await heading(desk.page, "Accepted");
  assert.equal(await standingOf(adopted, "before-death"), "ended");
  const deceased = await office.certify("B1");
  assert.match(textOf(deceased), /DECEASED/);
  assert.equal(await standingOf(deceased, "deceased"), "in_force");
  await desk.open(officer, "/registers/births/records/B1");
  await press(desk.page, "Issue an extract");
  await sees(desk.page, "Order a certificate instead.");
  await sees(desk.page, "Inés Díaz");
  assert.doesNotMatch(await desk.page.locator("main").innerText(), /Quist|Adoption/);
  await look(desk.page, "vital-record");

  const set = { name: "Leo Tardío", "date-of-birth": "1999-05-06", father: "Ben Tardío" };
  await office.take({ about: ["births", "B2", "declare-on-paper"], change: [opening], set }, clerk);
  await open(clerk, "apply?record=B2&step=register");
  await press(page, "Apply");
  await sees(page, /More than 365 days.*Late registration/);
  await open(clerk, "apply?record=B2&step=register-late");
  await page.getByText("Remove “Father’s full name” from the record").click();
  await look(page, "vital-late-form");
  const late = await apply();
  for (const who of [officer, senior]) await approveAs(who, late);
  const delayed = await office.certify("B2", "es");
  assert.match(textOf(delayed), /INSCRIPCIÓN TARDÍA/);
  assert.doesNotMatch(textOf(delayed), /Padre/);
  assert.equal(await standingOf(delayed, "delayed"), "in_force");
});

test("the portal offers the new rules, and the officers approve them", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { registers: [] });
  const site = server.url.replace("127.0.0.1", "localhost");
  const office = vitalOfficeAt(server, people);
  await office.admin.proposeRules("births", readReleasedTemplate("births", "0.4.0.rules.json"));
  await appointVitalOfficials(office, people);
  const session = await sessionOf({ ...server, url: site }, "Ada", "administrator");
  const desk = await openDevice(t, site, { width: "desktop", ...session });
  await desk.open(undefined, "/staff");
  await heading(desk.page, "Register of births: new rules are available");
  await look(desk.page, "rules-update-offer");
  await press(desk.page, "Propose the new rules");
  await desk.page.getByRole("button", { name: "Propose the new rules" }).waitFor({ state: "detached" });
  for (const who of [officer, senior]) {
    assert.ok(await office.anybody.rulesUpdate("births"));
    await desk.open(who, "/staff/approvals");
    await sees(desk.page, "An adoption gets its own step.");
    await look(desk.page, "rules-update-approval");
    await Promise.all([desk.page.waitForResponse(/\/approvals$/), press(desk.page, "Approve with your passkey")]);
  }
  assert.equal(await office.anybody.rulesUpdate("births"), undefined);
});
