// A registry office works a whole day in the browser, each person with minimal rights. Then every step of every shipped
// rule file is completed from imported records. Two offices together cover both storages, registers on and off a ledger,
// and the steps by command and in the browser. ATTESTRY_TEST_ALL_OFFICES=1 runs every combination.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { postgresForTests } from "../../../../server/test-kit/postgres/server.ts";
import { look, openBrowser, screenshot } from "../../../test-kit/browser.ts";
import { declareBirth } from "../../../test-kit/office/birth-day.ts";
import { byCommand } from "../../../test-kit/office/by-command.ts";
import { type Day, press, sees } from "../../../test-kit/office/day.ts";
import { openDevice } from "../../../test-kit/office/device.ts";
import { inBrowser } from "../../../test-kit/office/in-browser.ts";
import { importCounty, inherit, losePhone, sell } from "../../../test-kit/office/land-day.ts";
import { openOffice } from "../../../test-kit/office/office.ts";
import { type Task, walk } from "../../../test-kit/office/walker.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

const postgres = postgresForTests();
const isAll = Boolean(process.env["ATTESTRY_TEST_ALL_OFFICES"]);
const offices = [
  { storage: "embedded", isOnLedger: true, language: "en" },
  { storage: "PostgreSQL", isOnLedger: false, language: "es" },
  { storage: "embedded", isOnLedger: false, language: "en" },
  { storage: "PostgreSQL", isOnLedger: true, language: "es" },
] as const;

for (const office of offices.slice(0, isAll ? undefined : 2)) {
  const { storage, isOnLedger } = office;
  const skip = storage === "PostgreSQL" && postgres.skip;
  test(`an office's day: ${storage}, ${isOnLedger ? "on" : "off"} a ledger`, { skip }, async (t) => {
    if ((await openBrowser(t)) === undefined) return;
    const database = storage === "PostgreSQL" ? await (await postgres.server()).createDatabase() : undefined;
    const opened = await openOffice(t, { database, isOnLedger });
    const { server, site } = opened;
    const session = await sessionOf({ ...server, url: site }, "Olga", "registrar");
    const [phone, desk] = [await openDevice(t, site), await openDevice(t, site, { width: "desktop", ...session })];
    // The pages are the same in every office, so each is checked once.
    const day: Day = {
      ...opened,
      phone,
      desk,
      isThorough: isAll || office === offices[0],
      look: (page, name) => (office === offices[0] || name.endsWith("-es") ? look(page, name) : Promise.resolve()),
    };
    await work(t, day, office);
  });
}

async function work(t: TestContext, day: Day, { isOnLedger, language }: (typeof offices)[number]): Promise<void> {
  const { phone, desk } = day;
  const later: (() => Promise<void>)[] = [];
  const chapter = (name: string, run: () => Promise<unknown>): Promise<void> =>
    t.test(name, async () => {
      await run().catch(async (error: unknown) => {
        await Promise.all([
          screenshot(phone.page, `failed-phone ${name}`),
          screenshot(desk.page, `failed-desk ${name}`),
        ]);
        throw error;
      });
    });
  await chapter("a county is imported from a workbook and a shapefile", () => importCounty(day));
  await chapter("a sale pays off the old loan and takes a new one", () => sell(day));
  await chapter("two heirs inherit in an office with one officer", () => inherit(day));
  await chapter("an heir has lost his phone", async () => later.push(await losePhone(day)));
  await chapter("a birth goes from declaration to certificate", () => declareBirth(day, language));

  const lookAt = ({ register, step }: Task) =>
    register === "births" && ["register", "correct", "revoke", "replace"].includes(step)
      ? () => day.look(phone.page, `births-${step}-form`)
      : undefined;
  const ways = {
    ...((isAll || !isOnLedger) && { "by command": byCommand(day) }),
    ...((isAll || isOnLedger) && { "in the browser": inBrowser(day, phone, desk, lookAt) }),
  };
  for (const [name, way] of Object.entries(ways))
    await chapter(`steps are taken ${name}`, async () => later.push(await walk(day, way)));
  const [{ prefix = "" } = {}] = Object.values(ways);
  await chapter("only registrars read a birth, and officials approve appointments", () =>
    administerBirths(day, prefix),
  );
  await chapter("the periods of notice end, and no step is left", async () => {
    assert.equal(later.length, 1 + Object.keys(ways).length);
    await day.passNotices();
    for (const finish of later) await finish();
  });
}

/** Uses the birth records created earlier in this test, whose numbers begin with `prefix`. */
async function administerBirths({ desk, people, anybody, administrator, look }: Day, prefix: string): Promise<void> {
  const { page } = desk;
  await desk.open(people.officer, `/registers/births/records/${prefix}1`);
  await sees(page, "Married in 2020");
  await look(page, "births-record");
  assert.equal(
    await page.getByRole("heading", { name: "Follow this record" }).count(),
    0,
    "the public is told nothing",
  );
  await desk.open(people.officer, `/registers/births/records/${prefix}2`);
  await page.getByRole("link", { name: `${prefix}3` }).waitFor();
  await assert.rejects(anybody.record("births", `${prefix}2`), { code: "NOT_FOUND" });
  await desk.open(people.officer, "/registers/births"); // a URL that a user has shortened by hand
  assert.equal(await page.locator("select").first().inputValue(), "births");

  await administrator.proposeOfficials("births", { clerk: [people.clerk.party, people.judge.party] });
  await desk.open(people.officer, "/registers/births/work");
  await sees(page, "this person is appointed");
  await look(page, "work-proposal");
  await press(page, "Approve with your passkey");
  await sees(page, "Still to approve: A second registrar");
}
