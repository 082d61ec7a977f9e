// A recorder's day: a clerk works by keyboard, and a member of the public searches, gets a copy and is alerted.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { eventually } from "../../../../../ledger/test-kit/chain.ts";
import { createDeed, deedsByHidingPlace } from "../../../../../notary/test-kit/hiding-places.ts";
import { startMailServer } from "../../../../../notary/test-kit/mail.ts";
import { noPdfText, paper, startInstruments, textOf } from "../../../../../registers/test-kit/counter.ts";
import { clockFrom } from "../../../../../server/test-kit/clock.ts";
import { temporaryFolder } from "../../../../../server/test-kit/notary.ts";
import { look, openBrowser, openPage, startPortal, tabTo } from "../../../../test-kit/browser.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
import { words } from "../../../words/en/register-counter.ts";
import { mappingWords } from "../../../words/en/register-mapping.ts";

const tiff = readFileSync(new URL("../../../../../notary/test-kit/tiff/group4.tif", import.meta.url));
const timeZone = "America/Los_Angeles";
const [mortgage, deed, rejected, release] = ["2026-000001", "2026-000002", "2026-000003", "2026-000004"];

test("a recorder's day", { skip: noPdfText }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const [data, smtp] = [temporaryFolder(t), await startMailServer(t)];
  smtp.configure(data, { alerts: true });
  const clock = clockFrom("2026-06-01T09:00:00-07:00");
  const server = await startPortal(t, { data, agency: { name: "Larkspur County" }, timeZone, clock });
  await startInstruments(server);
  const at = `${server.url}/registers/instruments`;
  const clerk = await openPage(t, at, await sessionOf(server, "Rita", "registrar"));
  const citizen = await openPage(t, at, { width: "phone" });
  assert.ok(clerk && citizen);
  type Page = typeof clerk;
  const follow = (page: Page, name: string): Promise<void> =>
    page.getByRole("link", { name, exact: true }).first().click();
  const press = (page: Page, name: string): Promise<void> =>
    page.getByRole("button", { name, exact: true }).press("Enter");
  const shows = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
  const saved = async (page: Page, name: string): Promise<Buffer> => {
    const [download] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
    return readFileSync(await download.path());
  };
  const drop = (name: string, content: Uint8Array, nth = 0): Promise<void> =>
    clerk.locator("input[type=file]").nth(nth).setInputFiles(testFile(name, content));
  /** Types the kind, the grantors, grantees and parcels, and the reference, with Tab between them. */
  async function index(file: Uint8Array, ...typed: string[]): Promise<void> {
    await drop("scan", file);
    await clerk?.locator("#field-kind:focus").waitFor();
    for (const text of typed) await clerk?.keyboard.type(text).then(() => clerk.keyboard.press("Tab"));
  }
  const record = (number: string): Promise<void> =>
    clerk.keyboard
      .press("Control+Enter")
      .then(() => clerk.locator("h2:focus", { hasText: words.recordedAs(number) }).waitFor());

  await t.test("a citizen asks for alerts under her name", async () => {
    await citizen.getByRole("link", { name: words.links["name-alerts"] }).waitFor();
    const listed = citizen.getByRole("listitem").filter({ hasText: "Recorded instruments" });
    assert.doesNotMatch(await listed.innerText(), /Not accepting applications/);
    await follow(citizen, words.links["name-alerts"]);
    await citizen.getByLabel(words.alerts.name).fill("Eva Birch");
    await citizen.getByLabel(words.alerts.address).fill("eva@example.org");
    await press(citizen, words.alerts.submit);
    await shows(citizen, words.alerts.sent);
    await shows(citizen, words.names.preview.none);
    await look(citizen, "counter-alerts");
    await citizen.goto(`${server.url}/registers/alerts${/#confirm=\S+/.exec(smtp.received[0]?.body ?? "")?.[0]}`);
    await Promise.all([citizen.waitForResponse(/confirmation/), citizen.locator("main").getByRole("button").click()]);
  });

  await t.test("a TIFF is recorded, and comes back stamped, with a receipt", async () => {
    await follow(clerk, words.links.counter);
    await drop("letter.txt", Buffer.from("Dear recorder"));
    await shows(clerk, words.faults.not_scan);
    await drop("form.pdf", createDeed({ catalog: "/NeedsRendering true" }));
    await shows(clerk, words.faults.dynamic_form);
    await drop("deed.pdf", deedsByHidingPlace["an attachment"] as Buffer);
    await shows(clerk, words.unseenContent);
    await look(clerk, "counter-unseen-content");
    // The refusal of a wrong file that arrives after the right one was dropped is not about the right one.
    const held = Promise.withResolvers<() => Promise<void>>();
    await clerk.route(/\/scans$/, (route) => held.resolve(() => route.continue()), { times: 1 });
    await drop("cut.pdf", Buffer.from("%PDF-1.7 and no more"));
    const letThrough = await held.promise;
    await index(tiff, "M", "BIRCH, EVA\nBIRCH, AL", "FIRST BANK", "02-022-005");
    await Promise.all([clerk.waitForResponse(/\/scans$/), letThrough()]);
    await clerk.locator(".counter__bill tfoot").getByText("$27.00").waitFor();
    await clerk.locator('.counter__sheet[aria-busy="false"]').waitFor();
    await look(clerk, "counter-form");
    await record(mortgage);
    await look(clerk, "counter-done");
    assert.equal(await clerk.getByText(words.faults.damaged).count(), 0);
    assert.match(
      textOf(await saved(clerk, words.papers.receipt)),
      /Received\s.* P[SD]T.*Mortgage.*Rita.*Total\s+\$27\.00/s,
    );
    const stamped = await saved(clerk, words.papers["stamped-copy"]);
    await drop("again.tif", tiff);
    await shows(clerk, words.alreadyRecorded(mortgage));
    await citizen.goto(server.url);
    await citizen.locator("input[type=file]").first().setInputFiles(testFile("stamped.pdf", stamped));
    await citizen.getByRole("heading", { name: /^Verified/ }).waitFor();
    const mails = await eventually(
      async () => smtp.received,
      ({ length }) => length > 1,
    );
    assert.match(mails[1]?.body ?? "", new RegExp(`under the name.*records/${mortgage}`, "s"));
  });

  await t.test("a protected person's deed, a rejection and a release follow", async () => {
    await index(await paper("DEED", "Judge Inez Quill"), "D", "OAK, BEN", "QUILL, INEZ");
    await tabTo(clerk, "summary");
    await clerk.keyboard.press("Enter");
    await clerk.getByLabel("QUILL, INEZ", { exact: true }).press("Space");
    await shows(clerk, words.willWithhold);
    await press(clerk, words.scan.add);
    await clerk.locator(".counter__area:focus").waitFor();
    for (const [key, times] of [
      ["ArrowLeft", 20],
      ["ArrowDown", 4],
      ["Shift+ArrowDown", 1],
    ] as const)
      for (let count = 0; count < times; count++) await clerk.keyboard.press(key);
    await clerk.locator('.counter__sheet[aria-busy="false"]').waitFor();
    await look(clerk, "counter-redact");
    await clerk.getByRole("button", { name: words.record, exact: true }).focus();
    await record(deed);
    await shows(clerk, words.awaitsRelease);
    await clerk.getByText(words.reject).press("Enter");
    await press(clerk, words.submitRejection);
    await shows(clerk, words.faults.reason);
    await clerk.getByLabel(words.reason).fill("It is not signed");
    await press(clerk, words.submitRejection);
    await shows(clerk, words.rejectedAs(rejected));
    assert.match(textOf(await saved(clerk, words.papers.notice)), /Notice of Rejection.*It is not signed/s);
    await index(await paper("RELEASE"), "R", "FIRST BANK", "BURCH, EVA", "", "2026-1");
    await shows(clerk, "Mortgage · BIRCH, EVA");
    await clerk.getByLabel(words.refersTo).fill(deed);
    await press(clerk, words.record);
    await shows(clerk, words.faults.unrelated);
    await clerk.getByLabel(words.refersUnrelated).waitFor({ state: "attached" });
    await clerk.getByLabel(words.refersTo).fill("2026-1");
    await record(release);
  });

  await t.test("a correction keeps the wrong line, and a name is shielded afterwards", async () => {
    await follow(clerk, words.openInIndex(release));
    await clerk.getByText(words.correct).press("Enter");
    await clerk.getByLabel("Grantee: BURCH, EVA").press("Space");
    await clerk.getByLabel("Grantee", { exact: true }).fill("BIRCH, EVA");
    await clerk.getByLabel(words.correctionReason).fill("Misread");
    await press(clerk, words.submitCorrection);
    await clerk.locator("del", { hasText: "BURCH, EVA" }).waitFor();
    await look(clerk, "counter-correct");
    await clerk.getByLabel(`${words.refersTo}: ${mortgage}`).press("Space");
    await clerk.getByLabel(words.correctionReason).fill("Another mortgage");
    await press(clerk, words.submitCorrection);
    await clerk.locator("del", { hasText: `Mortgage ${mortgage}` }).waitFor();
    await citizen.goto(`${at}/applications/5`);
    await shows(citizen, "Ends: Grantee");
    assert.doesNotMatch(await citizen.locator("main").innerText(), /BURCH/);
    await follow(clerk, `Mortgage ${mortgage}`);
    await clerk.locator("del", { hasText: `Release ${release}` }).waitFor();
    await clerk.getByText(words.shield).press("Enter");
    await clerk.getByLabel("BIRCH, AL", { exact: true }).press("Space");
    await clerk.getByText(words.others.searched("BIRCH, AL")).waitFor();
    await press(clerk, words.submitShield);
    await shows(clerk, words.noCopy);
  });

  await t.test("the counter warns of a protected name, and a clerk releases an image in a separate act", async () => {
    await clerk.goto(`${at}/records/${deed}`);
    await clerk.getByText(words.correct).press("Enter");
    await clerk.getByLabel("Grantor", { exact: true }).fill("Al Birch");
    await clerk.getByLabel(words.correctionReason).fill("Missed");
    await press(clerk, words.submitCorrection);
    await shows(clerk, words.faults.protected_name);
    await clerk.getByLabel(words.mayBePublic("Al Birch")).waitFor();
    await clerk.locator("summary", { hasText: words.shield }).press("Enter");
    await clerk.locator('.counter__sheet[aria-busy="false"]').waitFor();
    await look(clerk, "counter-release");
    await press(clerk, words.release);
    await shows(clerk, words.released);
  });

  await t.test("the day book explains the gap, and adds up the fees", async () => {
    await follow(clerk, words.links["day-book"]);
    const balance = clerk.getByRole("region", { name: words.balance.title });
    assert.match(
      await balance.innerText(),
      new RegExp(`${mortgage} – ${release}.*3.*${rejected} was rejected\\sIt is not signed.*\\$47\\.00`, "s"),
    );
    assert.doesNotMatch(await clerk.locator("main").innerText(), /[0-9a-f]{32}|[{[]|\d{4}-\d\d-\d\d/);
    await shows(clerk, "Further pages: $17.00 · 2 × $8.50");
    await look(clerk, "counter-day-book");
  });

  await t.test("an old index is imported", async () => {
    await clerk.goto(`${at}/old-index`);
    await drop(
      "master.csv",
      Buffer.from(
        "DOCUMENT ID,CRFN,DOC. TYPE,RECORDED / FILED,REEL NBR,REEL PAGE\nA,1998000017,MTGE,05/26/1998,44,9\nB,1999000003,SAT,01/02/1999,0,0",
      ),
    );
    await shows(clerk, words.oldIndex.rows(2));
    await drop("parties.csv", Buffer.from('DOCUMENT ID,PARTY TYPE,NAME\nA,1,"OAK, BEN"\nB,1,OLD BANK\nC,1,NOBODY'), 1);
    await drop("references.csv", Buffer.from("DOCUMENT ID,REFERENCE BY CRFN \nB,1998000017"), 3);
    await shows(clerk, words.oldIndex.rows(1));
    await clerk.getByLabel(mappingWords.codeMeans("MTGE")).selectOption("mortgage");
    await clerk.getByLabel(mappingWords.codeMeans("SAT")).selectOption("release");
    await clerk.getByLabel(mappingWords.codeMeans("1")).selectOption("grantor");
    await shows(clerk, mappingWords.refusals.no_document);
    for (const imported of [2, 0])
      await press(clerk, words.oldIndex.submit).then(() =>
        shows(clerk, words.oldIndex.done(imported, 2 - imported, 0)),
      );
    const wholeImport = { reason: "The wrong index.", dryRun: true };
    const staff = createRegisterClient({ url: server.url, token: server.token });
    assert.equal((await staff.cancelImport("instruments", "1998000017", wholeImport)).filed, 2);

    // A later year, as a spreadsheet saved it, which cites a page of the first import.
    const later = "Documents of 2001\n\nDOCUMENT ID;CRFN;DOC. TYPE;RECORDED / FILED\nD;2.001000005E+09;SAT;01/22/2001";
    await drop("master.csv", Buffer.from(later));
    await drop("parties.csv", Buffer.from("DOCUMENT ID,PARTY TYPE,NAME\nD,1,PEÑA BANK\nD,1,", "latin1"), 1);
    await press(clerk, words.oldIndex.encoding.confirm);
    await drop("references.csv", Buffer.from("DOCUMENT ID,REFERENCE BY REEL NBR,REFERENCE BY REEL PAGE\nD,044,9"), 3);
    await clerk.getByLabel(words.oldIndex.numbers.question("Documents", "CRFN")).selectOption("restore");
    await clerk.locator(".feeds__record", { hasText: /number2001000005\D.*PEÑA BANK.*1998000017$/ }).waitFor();
    await look(clerk, "counter-old-index");
  });

  await t.test("anybody searches the index, and gets a certified copy of what is public", async () => {
    await citizen.goto(`${server.url}/registers?in=instruments&q=ben+oak`);
    await follow(citizen, "1998000017");
    // The search results show the same date and release, so wait until the record's page has replaced them.
    await citizen.locator("#results").waitFor({ state: "detached" });
    await shows(citizen, "May 26, 1998");
    await shows(citizen, "Release 1999000003");
    await citizen.goBack();
    await citizen.getByRole("link", { name: deed }).waitFor();
    await shows(citizen, words.names.matchedBy.exact);
    await citizen.getByText(words.names.alphabet.heading, { exact: true }).click();
    await citizen.getByRole("link", { name: "BIRCH, EVA", exact: true }).waitFor();
    assert.doesNotMatch(await citizen.locator("main").innerText(), /quill/i);
    await look(citizen, "counter-search");
    await follow(citizen, deed);
    await citizen.locator("#results").waitFor({ state: "detached" });
    await shows(citizen, words.withheld);
    const copyText = textOf(await saved(citizen, words.papers["certified-copy"]));
    assert.match(copyText, /Certified Copy.*Parts are blacked out.*Page 1 of/s);
    assert.doesNotMatch(copyText, /quill|\d{3}-\d\d-\d{4}/i);
    assert.doesNotMatch(await citizen.locator("main").innerText(), /quill/i);
    await look(citizen, "counter-instrument");

    await citizen.goto(`${at}/name-alerts`);
    await citizen.getByLabel(words.alerts.name).fill("Ben Arthur Oak");
    await press(citizen, words.names.preview.show);
    await citizen.getByRole("link", { name: deed }).waitFor();
    await shows(citizen, words.names.matchedBy.initials);
    await look(citizen, "counter-alerts-preview");
  });

  await t.test("an index outlasts a wrong file, and ends with its own paper though the answer is lost", async () => {
    const grantors = clerk.locator(".counter__work textarea").first();
    const betterScan = await paper("Better");
    await clerk.goto(`${at}/counter`);
    await index(await paper("Blurred"), "M", "ZWICKY, WANDA", "FIRST BANK");
    await drop("older.tif", tiff);
    await shows(clerk, words.alreadyRecorded(mortgage));
    await index(betterScan);
    assert.equal(await grantors.inputValue(), "ZWICKY, WANDA");
    await clerk.route(/\/instruments$/, (route) => route.fetch().then(() => route.abort()));
    await press(clerk, words.record);
    await clerk.locator(".counter__work .usa-alert").waitFor();
    await drop("better.pdf", betterScan);
    await shows(clerk, words.alreadyRecorded(""));
    await index(await paper("Next"));
    assert.equal(await grantors.inputValue(), "");
  });
});
