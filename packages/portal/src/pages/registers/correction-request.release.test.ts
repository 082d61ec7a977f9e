// A parent asks for a correction and the office answers it; and a certificate's printed address is typed in.
import assert from "node:assert/strict";
import { test } from "node:test";
import { noPdfText, textOf } from "../../../../registers/test-kit/counter.ts";
import { createPeople } from "../../../../registers/test-kit/county.ts";
import { passOf } from "../../../../registers/test-kit/register.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../../../registers/test-kit/vital.ts";
import { look, openBrowser, startPortal } from "../../../test-kit/browser.ts";
import { approve, attach, fill, follow, press, sees } from "../../../test-kit/office/day.ts";
import { applicationOn, openDevice } from "../../../test-kit/office/device.ts";
import { passkeyHolder } from "../../../test-kit/passkeys.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

const [mother, clerk] = [passkeyHolder(), passkeyHolder()] as const;
const people = { ...createPeople(), mother, clerk };

test("a request for a correction reaches the office, and its answer the parent", { skip: noPdfText }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { registers: ["births"] });
  const site = server.url.replace("127.0.0.1", "localhost");
  const office = vitalOfficeAt(server, people);
  await appointVitalOfficials(office, people);
  await office.registerBirth("B1", { name: "Zelda Qiust", "date-of-birth": daysAgo(20), mother: "Yara Quist" });
  const certificate = textOf(await office.certify("B1"));
  const [printed = ""] = /\/registers\/births\/extracts\/B1\?version=3&code=[0-9a-f]{12}/.exec(certificate) ?? [];
  assert.ok(printed, certificate);

  const phone = await openDevice(t, site);
  const { page } = phone;
  const openAsMother = async (path: string) => phone.open(mother, path, await passOf(server, mother));
  async function standingAt(address: string): Promise<string | null> {
    await phone.open(undefined, address);
    return page.locator("[data-standing]").first().getAttribute("data-standing");
  }
  assert.equal(await standingAt(printed), "in_force");
  await look(page, "request-printed-address");
  assert.equal(await standingAt(printed.replace(/&code.*/, "")), "unknown");
  assert.equal(await standingAt(printed.replace(/code=.*/, "code=0123456789ab")), "unknown");

  await openAsMother("/registers/births/apply?record=B1&step=ask-correction");
  await attach(page);
  await press(page, "Apply");
  await page.locator("#entry-text[aria-invalid=true]").waitFor();
  await fill(page, "entry-text", "Her last name is misspelled.\nIt is Quist.");
  await look(page, "request-form");
  await press(page, "Apply");
  await approve(page, "Accepted");
  await look(page, "request-sent");
  await openAsMother("/registers/mine");
  await sees(page, "The agency has your request.");
  await look(page, "request-open");
  assert.equal(await standingAt(printed), "in_force", "a request replaces no certificate");

  const session = await sessionOf({ ...server, url: site }, "Carl", "registrar");
  const desk = await openDevice(t, site, { width: "desktop", ...session });
  await desk.open(clerk, "/staff");
  await desk.page.getByRole("row", { name: /^Register of births 1\b/ }).waitFor();
  await look(desk.page, "request-home");
  await follow(desk.page, "Work queue");
  await sees(desk.page, "Her last name is misspelled.");
  await look(desk.page, "request-queue");
  await follow(desk.page, "Correction refused");
  await sees(desk.page, "Her last name is misspelled.");
  await look(desk.page, "request-answer");
  await press(desk.page, "Apply");
  await approve(desk.page);
  await office.approve("births", applicationOn(desk.page), people.officer);

  await openAsMother("/registers/mine");
  await sees(page, /The agency answered your request on .*: Correction refused/);
  await look(page, "request-refused");
  await openAsMother("/registers/births/records/B1");
  await page.getByRole("heading", { name: "Correction refused" }).waitFor();
  await look(page, "request-history");

  await office.take({ about: ["births", "B1", "correct"], set: { name: "Zelda Quist" } }, clerk, people.officer);
  assert.equal(await standingAt(printed), "ended");
});
