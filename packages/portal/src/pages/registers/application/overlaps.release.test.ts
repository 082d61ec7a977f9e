// Applications that overlap, in the browser: a tax lien behind a paper sale, and three changes to one protective order.
import assert from "node:assert/strict";
import { test } from "node:test";
import { countyAt, createPeople } from "../../../../../registers/test-kit/county.ts";
import { openCourt } from "../../../../../registers/test-kit/court.ts";
import { passOf } from "../../../../../registers/test-kit/register.ts";
import { look, openBrowser, startPortal } from "../../../../test-kit/browser.ts";
import { approve, attach, fill, follow, heading, press, sees } from "../../../../test-kit/office/day.ts";
import { applicationOn, openDevice } from "../../../../test-kit/office/device.ts";
import { type PasskeyHolder, passkeyHolder } from "../../../../test-kit/passkeys.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";

const [clerk, registrar, senior, judge] = [passkeyHolder(), passkeyHolder(), passkeyHolder(), passkeyHolder()];
const changed = "What has changed since it was approved";

test("pending applications outlast the change that comes first", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { timeZone: "UTC" });
  const site = server.url.replace("127.0.0.1", "localhost");
  const { admin, apply } = countyAt(server);
  const session = await sessionOf({ ...server, url: site }, "Carmen Vega", "registrar");
  const desk = await openDevice(t, site, { width: "desktop", ...session });
  const { page } = desk;

  const open = async (who: PasskeyHolder, address: string): Promise<void> =>
    desk.open(who, address, await passOf(server, who));

  /** The clerk fills in the form and signs. Returns the address of the application. */
  async function lodge(register: string, record: string, step: string, values: object = {}): Promise<string> {
    await open(clerk, `/registers/${register}/apply?record=${record}&step=${step}`);
    if (step === "dealing-on-paper") await page.locator("#from").selectOption({ index: 1 });
    for (const [id, value] of Object.entries(values)) await fill(page, id, value);
    if (step !== "serve") await attach(page);
    await press(page, "Apply");
    await page.waitForURL(/applications/);
    await Promise.all([page.waitForResponse(/\/approvals$/), press(page, "Approve with your passkey")]);
    return `/registers/${register}/applications/${applicationOn(page)}`;
  }

  async function approveAs(who: PasskeyHolder, address: string, result?: string): Promise<void> {
    await open(who, address);
    await approve(page, result);
  }

  await t.test("a tax lien and a second sale behind a paper sale", async () => {
    const offices = { clerk: [clerk.party], officer: [registrar.party], senior: [senior.party] };
    await admin.proposeOfficials("land", offices);
    const holders = [{ name: "Ana Moreau", share: [1, 1] as const }];
    await admin.importRecords("land", { records: [{ number: "4711", holders }] });
    const sale = await lodge("land", "4711", "dealing-on-paper", { "to-name": "Cleo Okafor" });
    const secondSale = await lodge("land", "4711", "dealing-on-paper", { "to-name": "Ben Brook" });
    const lien = await lodge("land", "4711", "file-lien", {
      "whose-name": "State Tax Board",
      amount: "4,200",
      currency: "USD",
    });
    await approveAs(senior, lien);
    await approveAs(registrar, lien);
    await sees(page, "this one may have to be approved again");

    await approveAs(senior, sale);
    await open(registrar, sale);
    await heading(page, "Other applications are pending on this record");
    await sees(page, "or may no longer be possible");
    await look(page, "overlap-sale-before");
    await approve(page, "Registered");

    await open(registrar, "/registers/land/work");
    await sees(page, "it must be approved again");
    await look(page, "overlap-queue");
    await open(clerk, secondSale);
    await heading(page, "Cannot be registered");
    await look(page, "overlap-second-sale");
    assert.equal(await page.getByRole("button", { name: /^Approve/ }).count(), 0);

    await open(clerk, lien);
    await heading(page, changed);
    await sees(page, "from Ana Moreau to Cleo Okafor");
    await look(page, "overlap-lien");
    await approve(page);
    await approveAs(senior, lien);
    await approveAs(registrar, lien, "Registered");
    const { entries } = await admin.record("land", "4711");
    assert.deepEqual(
      entries.map(({ name, amount }) => [name, amount]),
      [["State Tax Board", 420_000]],
    );
  });

  await t.test("the registrar is the buyer", async () => {
    const { owner } = createPeople();
    await admin.importRecords("land", { records: [{ number: "2", holders: [{ key: owner.party, share: [1, 1] }] }] });
    const change = [
      { verb: "move", from: { party: owner.party }, to: { party: registrar.party }, share: [1, 1] },
    ] as const;
    const { application } = await apply({ about: ["land", "2", "transfer"], change }, owner);
    await open(registrar, `/registers/land/applications/${application}`);
    await approve(page, "Another official must approve");
    await sees(page, "If no one else holds your position, an administrator must appoint someone.");
    await look(page, "overlap-own-purchase");
  });

  await t.test("an extension, service and a request to seal", async () => {
    const register = "court-orders";
    await admin.proposeOfficials(register, { judge: [judge.party], clerk: [clerk.party] });
    await (await openCourt(server, { judge, clerk })).enter("PO-1", { "last-day": "2090-01-01" });
    const extension = await lodge(register, "PO-1", "extend", { "set-last-day": "2091-01-01" });
    const service = await lodge(register, "PO-1", "serve", { "set-served-on": new Date().toISOString().slice(0, 10) });
    const sealing = await lodge(register, "PO-1", "seal-record");

    await open(judge, extension);
    await heading(page, "Other applications are pending on this record");
    await look(page, "overlap-extension");
    await approve(page, "Registered");

    await open(judge, `/registers/${register}/work?mine`);
    await follow(page, "Seal");
    await heading(page, changed);
    await look(page, "overlap-seal");
    await approve(page);
    await approveAs(clerk, sealing, "Registered");

    await open(clerk, service);
    await heading(page, changed);
    await look(page, "overlap-service");
    await approve(page, "Registered");
  });
});
