/** The day of a land register: an import, a sale that pays off a loan, an inheritance, a freeze, and a lost phone. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { words as importing } from "../../src/words/en/register-import.ts";
import { makePasskey, type PasskeyHolder, passkeyHolder } from "../passkeys.ts";
import { type TestFile, testFile } from "../records.ts";
import {
  approve,
  approveAtDesk,
  approveAwaiting,
  attach,
  type Day,
  fill,
  follow,
  heading,
  linkIn,
  press,
  save,
  sees,
  sharedLinkOn,
  showAndApprove,
  verify,
} from "./day.ts";
import { applicationOn } from "./device.ts";
import { workbookOf } from "./workbook.ts";

const deed = testFile("deed.txt", new TextEncoder().encode("Ana Moreau sells her half of 4711 to Cleo Okafor\n"));
const title = "/registers/land/records/4711";

export async function importCounty({ desk, people, registrar, anybody }: Day): Promise<void> {
  const owners = await workbookOf([
    ["Title No", "APN", "Owner", "Share", "Mortgagee", "Amount"],
    ["4711", "02-022-001", "Ana Moreau", "1/2", "Old Savings Bank", "90000 EUR"],
    ["4711", "02-022-001", "José Müller", "1/2", "Old Savings Bank", "90000 EUR"],
    ["4712", "02-022-002", "Ben Brook", "1"],
  ]);
  const { page } = desk;
  await desk.open(people.officer, "/registers/land/work");
  await follow(page, importing.title);
  await page.locator("input[type=file]").first().setInputFiles(testFile("owners.xlsx", owners));
  await heading(page, importing.importable(2));
  await page
    .locator("input[type=file]")
    .nth(1)
    .setInputFiles(join(import.meta.dirname, "../../../intake/samples/shapefile.zip"));
  await page.getByLabel(importing.parts.state, { exact: true }).selectOption({ label: importing.noColumn });
  await page.getByLabel(importing.parts.rank, { exact: true }).selectOption({ label: importing.byRowOrder });
  await page.getByRole("button", { name: "Keep the remaining" }).click();
  await sees(page, "02-022-001, 1.234 acres");
  await page.getByLabel(importing.parts.address, { exact: true }).selectOption("ADDRESS");
  await page
    .locator("dt", { hasText: /^Address$/ })
    .first()
    .waitFor();
  await press(page, importing.submit(2));
  await heading(page, importing.imported(2));
  assert.deepEqual(
    (await anybody.search("land", "1 cañada")).map(({ number }) => number),
    ["4711"],
  );
  const { entries, outline } = await registrar.record("land", "4711");
  assert.deepEqual([entries.map(({ name }) => name), outline !== undefined], [["Old Savings Bank"], true]);
}

/** The officer's approval starts the notice period, and the clerk's approval ends it. */
async function confirmAsClerk(day: Day, step: string): Promise<void> {
  await approveAtDesk(day, "land", step, "You have approved");
  await sees(day.desk.page, "It takes effect sooner if one of these people confirms it");
  await approveAwaiting(day, day.people.clerk, step, "Registered");
}

/**
 * Identifies a person from the older register at the officer's desk, and returns them with their passkey.
 * @param known their existing passkey; without it, a new one is created
 */
async function identify(day: Day, name: string, known?: PasskeyHolder): Promise<PasskeyHolder> {
  const { desk, phone, people } = day;
  const { page } = phone;
  await desk.open(people.officer, title);
  const invitation = desk.page.locator("details", { hasText: `Add the passkey of ${name}` });
  await invitation.locator("summary").click();
  await phone.open(undefined, await invitation.locator(".hand-over__link").innerText());
  await page.getByLabel("What should it be called?").fill(name);
  if (known !== undefined) await phone.lend(known);
  await press(page, known === undefined ? "Create a passkey" : "Use an existing passkey");
  await attach(page);
  await press(page, "Apply");
  await approve(page);
  const who = known ?? (await phone.created());
  const address = await sharedLinkOn(page);
  // Only the applicant has signed so far, so the application is hidden. The senior officer has no account.
  await phone.open(people.senior, address);
  await press(page, "Show with your passkey");
  await approve(page);
  await confirmAsClerk(day, "Passkey of an owner");
  return who;
}

async function issueExtract({ desk, phone, people }: Day): Promise<TestFile[]> {
  const { page } = phone;
  await desk.open(people.officer, title);
  await press(desk.page, "Issue an extract");
  const extract = [
    await save(desk.page.getByRole("link", { name: "Extract (PDF)" })),
    await save(desk.page.getByRole("link", { name: "Proof file" })),
  ];
  await phone.open(undefined, "/registers/land/extracts/4711?version=4"); // the address in the QR code
  await heading(page, "This extract is still current");
  return extract;
}

export async function sell(day: Day): Promise<void> {
  const { desk, phone, people, smtp, look } = day;
  const { page } = phone;
  const ana = await identify(day, "Ana Moreau");
  const jose = await identify(day, "José Müller", passkeyHolder());
  const oldBank = await identify(day, "Old Savings Bank", people.bank);
  const extract = day.isThorough ? await issueExtract(day) : undefined;

  // The other owner wants to be told by mail.
  await phone.open(jose, "/registers");
  await follow(page, "My records");
  await press(page, "Show with your passkey");
  await sees(page, "Mortgage for Old Savings Bank");
  const own = await save(page.getByRole("button", { name: "Get an extract (PDF)" }));
  await page.getByLabel("Your email address").fill("jose@example.org");
  await press(page, "Send me alerts");
  await sees(page, "An email is on its way.");
  await look(page, "my-titles");
  const showOwn = async (who: typeof jose, text: string): Promise<void> => {
    await phone.open(who, "/registers/mine");
    await press(page, "Show with your passkey");
    await sees(page, text);
  };
  await showOwn(ana, "Send me alerts"); // the other owner, in the same browser
  await showOwn(jose, "You have asked for alerts.");
  await verify(day, [own], "verified");
  await phone.open(undefined, linkIn(await smtp.mailTo("jose@example.org", /#confirm=/), "#confirm="));
  await look(page, "mail-confirm");
  await press(page, "Confirm my address");
  await heading(page, "Your address is confirmed");
  await showOwn(jose, "You already get alerts for your titles at j***@example.org.");
  await look(page, "my-titles-subscribed");

  await phone.open(undefined, "/registers/passkey");
  await heading(page, "Create one");
  await look(page, "passkey-new");
  const code = await makePasskey(page, "Cleo");
  const cleo = await phone.created();
  await phone.open(ana, title);
  await sees(page, "Send me alerts");
  await sees(page, "Mortgage for Current lender");
  await look(page, "record-phone");
  await press(page, "Show with your passkey");
  await sees(page, "Mortgage for Old Savings Bank");
  await follow(page, "Apply for a change");
  await page.getByRole("link", { name: "Transfer" }).waitFor();
  await look(page, "apply-choose-phone");
  await follow(page, "Transfer");
  const typed = {
    "to-code": code,
    "to-name": "Cleo Okafor",
    kind: "mortgage",
    "whose-code": people.lender.party,
    "whose-name": "Kent Bank",
    amount: "€250.000",
  };
  for (const [id, value] of Object.entries(typed)) await fill(page, id, value);
  await sees(page, "That is EUR 250,000.00.");
  await page.getByRole("group", { name: "What ends" }).getByRole("checkbox").check();
  await sees(page, "The supporting document is missing.");
  await attach(page, deed);
  await look(page, "apply-transfer-phone");
  await press(page, "Apply");
  await approve(page);

  await phone.open(cleo, await sharedLinkOn(page));
  await heading(page, "Your approval is needed");
  await sees(page, "Kent Bank");
  await sees(page, "If you are one of them, show your passkey before you approve.");
  await page.locator("input[type=file]").first().setInputFiles(own);
  await sees(page, "No, this is another file.");
  await page.locator("input[type=file]").first().setInputFiles(deed);
  await sees(page, "Yes, this is the document.");
  await look(page, "approve-phone");
  await showAndApprove(page);
  const request = await smtp.mailTo("jose@example.org", /awaits your approval/); // the mortgage burdens his half as well
  await phone.open(jose, linkIn(request, "/applications/"));
  await showAndApprove(page);
  await phone.open(oldBank, "/registers/passkey");
  await follow(page, "Transfer");
  await showAndApprove(page);
  await desk.open(people.officer, "/registers/land/work?mine");
  await sees(desk.page, "Still to approve: The registrar.");
  await look(desk.page, "work-list");
  await follow(desk.page, "Transfer");
  await heading(desk.page, "Your approval is needed");
  await look(desk.page, "approve-desktop");
  await approve(desk.page, "Registered");
  const { holders, entries } = await day.registrar.record("land", "4711");
  assert.deepEqual(holders.map(({ name }) => name).sort(), ["Cleo Okafor", "José Müller"]);
  assert.deepEqual(
    entries.map(({ name, amount, rank }) => [name, amount, rank]),
    [["Kent Bank", 25_000_000, 1]],
  );

  await phone.open(undefined, linkIn(await smtp.mailTo("jose@example.org", /now in the register/), "#stop="));
  await press(page, "Stop the alerts");
  await heading(page, "The alerts have stopped");
  await look(page, "mail-stopped");
  if (extract !== undefined) await freeze(day, extract);
}

export async function inherit(day: Day): Promise<void> {
  const { desk, phone, people, look } = day;
  const first = people.heir;
  const second = people.mother;
  async function apply({ page }: Day["phone"]): Promise<void> {
    await fill(page, "share-of", "1/3");
    await (page === phone.page ? fill(page, "to-person", first.party) : fill(page, "to-code", first.party));
    await press(page, "Another recipient");
    await fill(page, "also-0-code", second.party);
    await fill(page, "also-0-share", "2/3");
    await attach(page);
  }
  // The office has one officer, who learns that she cannot also be the applicant.
  const form = "/registers/land/apply?record=4712&step=inherit";
  await desk.open(people.officer, form);
  await apply(desk);
  await sees(desk.page, "You cannot approve as an official if you applied for the change");
  await sees(desk.page, "No one can give this approval: The registrar.");
  await look(desk.page, "one-officer-form");
  await press(desk.page, "Apply");
  await approve(desk.page, "Another official must approve");
  await desk.page.locator(".next", { hasText: "a party must apply instead" }).waitFor();
  await look(desk.page, "one-officer");
  await desk.page.locator("summary", { hasText: "Withdraw the application" }).click();
  await desk.page.getByLabel("Reason").fill("the heirs will apply");
  await press(desk.page, "Withdraw with your passkey");
  await heading(desk.page, "Refused");
  await sees(desk.page, "the heirs will apply");
  await look(desk.page, "application-withdrawn");

  await phone.open(first, "/registers/land/apply?record=4712");
  await phone.page.locator("h2:text('For those who own') + ul").getByRole("link", { name: "Inheritance" }).click();
  await apply(phone);
  await press(phone.page, "Apply");
  await approve(phone.page);
  await sees(phone.page, "Still to approve: The registrar; A second registrar.");
  await approveAwaiting(day, people.senior, "Inheritance");
  await confirmAsClerk(day, "Inheritance");
  const { holders } = await day.registrar.record("land", "4712");
  assert.deepEqual(
    holders.map(({ party, share }) => [party, share]),
    [
      [first.party, "1/3"],
      [second.party, "2/3"],
    ],
  );
}

/** A court freezes the title that was sold, and the holder of the old extract learns that it is outdated. */
async function freeze(day: Day, extract: readonly TestFile[]): Promise<void> {
  const { phone, people, look } = day;
  const { page } = phone;
  await phone.open(people.judge, "/registers/land/apply?record=4711&step=freeze");
  await attach(page);
  await press(page, "Apply");
  await approve(page, "Registered"); // the freeze takes effect at once
  await phone.open(undefined, title);
  await sees(page, "A court has frozen this record.");
  await look(page, "record-frozen-phone");

  await phone.open(undefined, "/registers/land/extracts/4711?version=4");
  await heading(page, "Replaced by a later version");
  await sees(page, "Transfer");
  assert.doesNotMatch(await page.locator("main").innerText(), /Moreau|Müller|Okafor/);
  await page.locator("input[type=file]").setInputFiles(deed);
  await sees(page, "has issued no such file.");
  await page.locator("input[type=file]").setInputFiles(extract.slice(0, 1));
  await sees(page, "Genuine.");
  await look(page, "extract-phone");
  await verify(day, extract, "superseded");
  assert.equal(await page.locator(".verdict h2").innerText(), "Replaced by a later version");
  assert.match(await page.locator(".summary").innerText(), /4711 \(Land register\), version 4/);
}

/** An heir loses his phone. The returned function continues the scenario once the notice period is over. */
export async function losePhone(day: Day): Promise<() => Promise<void>> {
  const { phone, people } = day;
  const { page } = phone;
  await phone.open(undefined, "/registers/land/records/4712");
  await follow(page, "Apply for a change");
  await follow(page, "New passkey for a lost one");
  await page.locator("#from").selectOption({ index: 1 });
  await press(page, "Create a passkey");
  await attach(page);
  await press(page, "Apply");
  await approve(page);
  const renewed = await phone.created();
  const application = applicationOn(page);
  await approveAwaiting(day, people.senior, "New passkey for a lost one");
  await approveAtDesk(day, "land", "New passkey for a lost one", "You have approved");
  await sees(day.desk.page, "Anyone may still object.");
  await phone.open(renewed, "/registers/mine");
  await press(page, "Show with your passkey");
  await sees(page, "If no one objects, it is registered after");
  await day.look(page, "mine-during-notice");
  return async () => {
    assert.equal((await day.reconsider("land", application, renewed)).state, "registered");
    await phone.open(renewed, "/registers/mine");
    await press(page, "Show with your passkey");
    await page.locator(".own-record", { hasText: "Record 4712" }).waitFor();
    const { holders } = await day.registrar.record("land", "4712");
    assert.deepEqual(holders.map(({ party }) => party).sort(), [renewed.party, people.mother.party].sort());
  };
}
