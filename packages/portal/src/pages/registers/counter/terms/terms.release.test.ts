// A recorder enters five real offices' fees and tries them; a clerk then charges by them, and withholds and strikes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import type { Fee, FeeSchedule, FeeTable } from "@attestry/core/internal/register";
import { feeTables, type WorkedExample } from "../../../../../../core/test-kit/fee-tables.ts";
import { noPdfText, officeAt, paper, startInstruments, textOf } from "../../../../../../registers/test-kit/counter.ts";
import { clockFrom } from "../../../../../../server/test-kit/clock.ts";
import { look, openBrowser, openPage, screenshot, startPortal } from "../../../../../test-kit/browser.ts";
import { testFile } from "../../../../../test-kit/records.ts";
import { sessionAt, sessionOf } from "../../../../../test-kit/staff.ts";
import { words } from "../../../../words/en/counter-terms.ts";
import { words as counter } from "../../../../words/en/register-counter.ts";

type Page = NonNullable<Awaited<ReturnType<typeof openPage>>>;
type Part = Pick<Page, "getByLabel" | "getByRole">;

const dollars = (amount: number): string => formatAmount({ amount, currency: "USD" }, "en");
const field = (part: Part, label: string) => part.getByLabel(label, { exact: true });
const press = (part: Part, name: string): Promise<void> =>
  part.getByRole("button", { name, exact: true }).press("Enter");
const check = (part: Part, name: string): Promise<void> =>
  part.getByRole("checkbox", { name: new RegExp(`^${name}$`, "i") }).press("Space");
const showsTotal = (page: Page, total: number): Promise<void> =>
  page.locator(".counter__bill tfoot").getByText(dollars(total), { exact: true }).waitFor();

async function enterFee(page: Page, fee: Fee, { exemptions = {} }: FeeTable): Promise<void> {
  const { rate, per = "once", ifTaxed, waivedBy = [] } = fee;
  const labels = words.fee;
  const count = await page.locator("details").count();
  await press(page, words.table.addFee);
  const form = page.locator("details").nth(count);
  await field(form, labels.label).fill(fee.label.en);
  if (rate === undefined) {
    await field(form, labels.basis).selectOption(per);
    await field(form, labels.amount).fill(dollars(fee.amount));
    if (per !== "once") await field(form, labels.after[per]).fill(String(fee.after));
    if (ifTaxed !== undefined) await field(form, labels.taxCondition).selectOption(ifTaxed ? "taxed" : "untaxed");
  } else {
    const basis = rate.unit === undefined ? "percent" : "unit";
    await field(form, labels.basis).selectOption(basis);
    if (rate.unit !== undefined) await field(form, labels.unit).fill(dollars(rate.unit));
    for (const _ of rate.brackets.slice(1)) await press(form, labels.addBracket);
    for (const [index, { upTo, amount, percent }] of rate.brackets.entries()) {
      const label = rate.brackets.length === 1 ? labels.rate[basis] : labels.inBracket(labels.rate[basis], index + 1);
      await field(form, label).fill(amount === undefined ? `${percent}%` : dollars(amount));
      if (upTo !== undefined) await field(form, labels.limit(index + 1)).fill(dollars(upTo));
    }
    if (rate.marginal) await check(form, labels.marginal);
  }
  const kinds = fee.when["kind"] ?? fee.unless?.["kind"] ?? [];
  if (kinds.length > 0) await field(form, labels.scope).selectOption(fee.unless ? "except" : "only");
  for (const name of [...kinds, ...waivedBy.map((waiver) => exemptions[waiver]?.en ?? "")]) await check(form, name);
}

/** Replaces the fees of the table that is shown. */
async function enterTable(page: Page, table: FeeTable): Promise<void> {
  for (let count = await page.locator("details").count(); count > 0; count--) {
    const form = page.locator("details").nth(count - 1);
    if ((await form.getAttribute("open")) === null) await form.locator("summary").press("Enter");
    await press(form, words.fee.remove);
    await form.waitFor({ state: "detached" });
  }
  for (const { en } of Object.values(table.exemptions ?? {})) {
    await field(page, words.exemptions.label).fill(en);
    await page.getByRole("button", { name: words.exemptions.add }).click();
  }
  for (const fee of table.items) await enterFee(page, fee, table);
}

async function enterSchedule(page: Page, fees: FeeSchedule): Promise<void> {
  await enterTable(page, fees);
  for (const table of fees.later ?? []) {
    await field(page, words.table.firstDay).fill(table.from);
    await page.getByRole("button", { name: words.table.add }).click();
    await page.getByRole("button", { name: words.table.remove }).waitFor();
    await enterTable(page, table);
  }
}

async function tryExample(
  page: Page,
  { kind, day, pages, names, price, exemption, total }: WorkedExample,
): Promise<void> {
  const example = page.getByRole("region", { name: words.example.heading });
  await field(example, words.example.kind).selectOption(kind);
  await field(example, words.example.day).fill(day);
  await field(example, words.example.pages).fill(String(pages));
  await field(example, words.example.names).fill(String(names));
  if (price !== undefined) await field(example, words.charge.price).fill(dollars(price));
  if (exemption !== undefined) {
    await check(example, exemption.replaceAll("-", " "));
    await example.getByLabel(/^Reason for/).fill("As declared");
  }
  await showsTotal(page, total);
}

test("fees and withholding", { skip: noPdfText }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const clock = clockFrom("2026-06-01T09:00:00-07:00");
  const server = await startPortal(t, { agency: { name: "Larkspur County" }, timeZone: "America/Los_Angeles", clock });
  const office = officeAt(server.url, await startInstruments(server));
  const at = `${server.url}/registers/instruments`;
  const now = Math.floor(clock() / 1000);
  const recorder = await openPage(t, `${at}/fees`, await sessionAt(now, server, "Ada", ["administrator"]));
  const clerk = await openPage(t, `${at}/counter`, await sessionAt(now, server, "Rita", ["registrar"]));
  const citizen = await openPage(t, at, { width: "phone" });
  assert.ok(recorder && clerk && citizen);
  const shows = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
  await shows(clerk, counter.drop.action);

  const { "Storey County": storey, ...others } = feeTables;
  for (const [name, table] of Object.entries({ ...others, "Storey County": storey }))
    await t.test(`the fees of ${name} give their worked totals`, async () => {
      const { fees, examples } = table ?? assert.fail();
      await recorder.reload();
      // The table before this one was typed and not saved, so it is kept.
      if (name !== Object.keys(others)[0])
        await recorder.getByRole("button", { name: "Discard it and start over" }).click();
      await shows(recorder, "Further pages");
      await enterSchedule(recorder, fees);
      for (const example of examples) await tryExample(recorder, example);
      if (name === "King County") await look(recorder, "counter-fees-brackets");
    });

  await t.test("a fee that cannot be read is marked, and the others are saved when it is gone", async () => {
    await press(recorder, words.table.addFee);
    await press(recorder, words.save);
    await shows(recorder, words.fee.problems.amount);
    await press(recorder.locator("details").last(), words.fee.remove);
    await field(recorder.getByRole("region", { name: words.access.heading }), "Lease").selectOption("image-withheld");
    await press(recorder, words.save);
    await shows(recorder, words.saved);
    await recorder.reload();
    await shows(recorder, "$3.90 per $1,000.00 · only: Deed");
    await look(recorder, "counter-fees");
  });

  async function startForm(file: Uint8Array, kind: string, grantor: string): Promise<void> {
    await clerk?.locator("input[type=file]").setInputFiles(testFile("scan.pdf", file));
    await clerk?.locator("#field-kind").selectOption(kind);
    await clerk?.getByLabel("Grantor", { exact: true }).fill(grantor);
  }
  const record = async (number: string): Promise<void> => {
    await clerk.keyboard.press("Control+Enter");
    await shows(clerk, counter.recordedAs(number));
  };
  const saved = async (page: Page, name: string): Promise<string> => {
    const [download] = await Promise.all([page.waitForEvent("download"), press(page, name)]);
    return textOf(readFileSync(await download.path()));
  };

  await t.test("the fee counts the pages that stay, and a page with old fees records nothing", async () => {
    await startForm(await paper("DEED", "", 3), "deed", "OAK, BEN");
    await showsTotal(clerk, 2700);
    await press(clerk, counter.pages.turn);
    await press(clerk, counter.scan.next);
    await press(clerk, counter.pages.remove);
    await showsTotal(clerk, 1850);
    await press(clerk, counter.record);
    await shows(clerk, counter.chargeFaults.price);
    await field(clerk, words.charge.price).fill("300,000");
    await showsTotal(clerk, 120_500);
    await press(clerk, counter.scan.previous);
    await press(clerk, counter.pages.enlarge);
    await clerk.locator('.counter__sheet[aria-busy="false"]').waitFor();
    await look(clerk, "counter-tax");
    await field(clerk, words.charge.price).focus();
    await record("2026-000001");
    assert.match(
      await saved(clerk, counter.papers.receipt),
      /Pages\s+2.*Transfer tax\s+\$1,170\.00.*On \$300,000\.00.*Total\s+\$1,205\.00/s,
    );
  });

  await t.test("an exemption needs its reason, and Ctrl+Enter need not wait for a reference's preview", async () => {
    await startForm(await paper("GIFT"), "deed", "OAK, BEN");
    await check(clerk, "Parent to child");
    await press(clerk, counter.record);
    await shows(clerk, words.charge.needsReason);
    await clerk.getByLabel(/^Reason for/).fill("To his daughter");
    const previews = Promise.withResolvers<void>();
    await clerk.route(/\/search\?/, (route) => previews.promise.then(() => route.continue()), { times: 1 });
    await field(clerk, counter.refersTo).fill("2026-1");
    await clerk.keyboard.press("Control+Enter");
    previews.resolve();
    await shows(clerk, counter.recordedAs("2026-000002"));
    assert.equal((await office.anybody.record("instruments", "2026-000002")).links?.[0]?.record, "2026-000001");
    assert.match(
      await saved(clerk, counter.papers.receipt),
      /Exempt: Parent to child \(To his daughter\).*Total\s+\$35\.00/s,
    );
  });

  await t.test("a military discharge is for entitled persons", async () => {
    await startForm(await paper("DD 214"), "military-discharge", "ZORN, VIC");
    await shows(clerk, counter.access.notices.entitled);
    await record("2026-000003");
    await citizen.goto(`${at}/records/2026-000003`);
    await shows(citizen, counter.access.notices.entitled);
    assert.doesNotMatch(
      await citizen.locator("main").innerText(),
      new RegExp(`ZORN|${counter.papers["certified-copy"]}`),
    );
  });

  await t.test("a struck lien is void on its page, in the search and on its copy", async () => {
    const { number } = await office.record(await paper("LIEN"), "lien", "PINE, JO", "ACME");
    const { number: order } = await office.record(await paper("ORDER"), "court-order", "COURT", "PINE, JO");
    await clerk.goto(`${at}/records/${number}`);
    await clerk.getByText(counter.voiding.title).press("Enter");
    await field(clerk, counter.voiding.order).fill(order);
    await press(clerk, counter.voiding.submit);
    await shows(clerk, counter.voiding.text);
    await citizen.goto(`${server.url}/registers?in=instruments&q=Acme`);
    await shows(citizen, new RegExp(`Void.*${order}`));
    await citizen.goto(`${at}/records/${number}`);
    assert.match(await saved(citizen, counter.papers["certified-copy"]), new RegExp(`VOID[^]*${order}`));
    await look(citizen, "counter-void");
    assert.equal(await citizen.getByRole("button", { name: "Issue an extract" }).count(), 0);
    await press(clerk, "Issue an extract");
    await clerk.getByRole("link", { name: "Extract (PDF)" }).waitFor();
    await look(clerk, "counter-extract");
  });

  await t.test("the day book sums each fee, and the sums make the total", async () => {
    await clerk.goto(`${at}/day-book`);
    const balance = await clerk.getByRole("region", { name: counter.balance.title }).innerText();
    assert.match(balance, /Recording\s+\$175\.00\s+Transfer tax\s+\$1,170\.00\s+Exempt documents: 1.*\$1,345\.00/s);
    await look(clerk, "counter-day-fees");
  });
});

test("a recorder's entries outlast what others save meanwhile", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { timeZone: "America/Detroit" });
  const office = officeAt(server.url, await startInstruments(server));
  const open = async (name: string): Promise<Page> =>
    (await openPage(t, `${server.url}/registers/instruments/fees`, await sessionOf(server, name, "administrator"))) ??
    assert.fail();
  const [ada, ben] = [await open("Ada"), await open("Ben")];
  const leaseOf = (page: Page) => field(page.getByRole("region", { name: words.access.heading }), "Lease");
  async function addFee(page: Page, label: string): Promise<void> {
    await press(page, words.table.addFee);
    await field(page.locator("details").last(), words.fee.label).fill(label);
    await field(page.locator("details").last(), words.fee.amount).fill("3");
  }
  const save = (page: Page, outcome = words.saved): Promise<void> =>
    press(page, words.save).then(() => page.getByText(outcome).waitFor());
  const readSaved = async (): Promise<string> =>
    (await createRegisterClient({ url: server.url }).profile("instruments")).text;

  await t.test("changes of different things are both kept", async () => {
    await addFee(ada, "Archive fund");
    await leaseOf(ben).selectOption("entitled");
    await save(ben);
    await save(ada);
    assert.match(await readSaved(), /Archive fund.*"lease":"entitled"/);
    assert.equal(await leaseOf(ada).inputValue(), "entitled");
    await leaseOf(ben).selectOption("image-withheld");
    await save(ben);
    assert.match(await readSaved(), /Archive fund.*"lease":"image-withheld"/);
    await ben.locator("summary", { hasText: "Archive fund" }).waitFor();
  });

  await t.test("another's fees are replaced only after a warning", async () => {
    await addFee(ada, "Survey fund");
    await addFee(ben, "Housing fund");
    await save(ben);
    await save(ada, words.errors.CONFLICT_EXISTS);
    assert.match(await readSaved(), /Housing fund/);
    await save(ada);
    assert.match(await readSaved(), /Survey fund.*"lease":"image-withheld"/);
  });

  await t.test("the home page leads to the certifying sentences", async () => {
    await ada.goto(`${server.url}/staff`);
    await ada.getByRole("link", { name: "Recorded instruments: certifying sentences" }).click();
    await field(ada, "Sentence on a certified copy").waitFor();
    await screenshot(ada, "certifying-sentences", { fullPage: false });
  });

  await t.test("a corrected field keeps its wrong value, struck through, for the register's staff only", async () => {
    const values = { kind: "deed", book: "12/7" };
    const { number } = await office.record(await paper("DEED"), "deed", "OAK, BEN", "ASH, CY", { values });
    await office.clerk.correct(number, { version: 1, note: "Misread", values: { ...values, book: "12/1" } });
    async function readStruck(name: string, role: "registrar" | "administrator"): Promise<string[]> {
      const url = `${server.url}/registers/instruments/records/${number}`;
      const page = (await openPage(t, url, await sessionOf(server, name, role))) ?? assert.fail();
      await page.getByRole("definition").getByText("12/1", { exact: true }).waitFor();
      return page.locator("del").allInnerTexts();
    }
    assert.deepEqual(await readStruck("Rita", "registrar"), ["12/7"]);
    assert.deepEqual(await readStruck("Cy", "administrator"), []);
  });

  await t.test("the daily report names the time zone as people do", async () => {
    await ben.goto(`${server.url}/registers/instruments/day-book`);
    assert.match(await ben.getByText(/^Everything/).innerText(), /Eastern Time/);
    assert.doesNotMatch(await ben.locator("body").innerText(), /Detroit/);
  });
});
