/**
 * A registry office works a whole day in the browser, each person with minimal rights; and every step of every template
 * is completed from imported records. Two offices together cover both storages, registers on and off a ledger, and the
 * steps by command and in the browser. ATTESTRY_TEST_ALL_OFFICES=1 runs every combination.
 * ATTESTRY_TEST_REGISTERS=births,instruments takes only those registers' steps; the shipped steps need births.
 */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { shippedRules } from "@attestry/core/register";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { look, openBrowser, screenshot } from "../browser.ts";
import { sessionOf } from "../staff.ts";
import { declareBirth } from "./birth-day.ts";
import { byCommand } from "./by-command.ts";
import { type Day, press, sees } from "./day.ts";
import { openDevice } from "./device.ts";
import { inBrowser } from "./in-browser.ts";
import { importCounty, inherit, losePhone, sell } from "./land-day.ts";
import type { Walk } from "./moves.ts";
import { openOffice } from "./office.ts";
import { type Task, walk } from "./walker.ts";
import { walks } from "./walks.ts";

const isAll = Boolean(process.env["ATTESTRY_TEST_ALL_OFFICES"]);
const onlyRegisters = process.env["ATTESTRY_TEST_REGISTERS"]?.split(",");
const offices = [
  { storage: "embedded", isOnLedger: true, language: "en" },
  { storage: "PostgreSQL", isOnLedger: false, language: "es" },
  { storage: "embedded", isOnLedger: false, language: "en" },
  { storage: "PostgreSQL", isOnLedger: true, language: "es" },
] as const;

type Setting = (typeof offices)[number];

/** Runs some work as a subtest. The work may return what is left to do once the periods of notice have ended. */
type Chapter = (name: string, run: () => Promise<(() => Promise<void>) | undefined> | Promise<void>) => Promise<void>;

type Part = "a day's work" | "the shipped steps" | "the templates' steps";

const parts: Record<Part, (day: Day, chapter: Chapter, setting: Setting) => Promise<void>> = {
  "a day's work": workDay,
  "the shipped steps": takeShippedSteps,
  "the templates' steps": takeOtherSteps,
};

/** Declares a test for each office with that storage. */
export function testOffices(storage: Setting["storage"], ...names: Part[]): void {
  const postgres = storage === "PostgreSQL" ? postgresForTests() : undefined;
  for (const office of offices.slice(0, isAll ? undefined : 2).filter((one) => one.storage === storage)) {
    // Only the shipped registers go on a ledger.
    const isOnLedger = office.isOnLedger && names.some((name) => parts[name] !== takeOtherSteps);
    const title = `${names.join(" and ")}: ${storage}, ${isOnLedger ? "on" : "off"} a ledger`;
    test(title, { skip: postgres?.skip ?? false }, async (t) => {
      if ((await openBrowser(t)) === undefined) return;
      const database = await (await postgres?.server())?.createDatabase();
      const opened = await openOffice(t, { database, isOnLedger });
      const { server, site } = opened;
      const session = await sessionOf({ ...server, url: site }, "Olga", "registrar");
      const phone = await openDevice(t, site);
      const desk = await openDevice(t, site, { width: "desktop", ...session });
      // The pages are the same in every office, so each is checked once.
      const day: Day = {
        ...opened,
        phone,
        desk,
        isThorough: isAll || office === offices[0],
        look: (page, name) => (office === offices[0] || name.endsWith("-es") ? look(page, name) : Promise.resolve()),
      };
      const later: (() => Promise<void>)[] = [];
      const chapter = chaptersOf(t, day, later);
      for (const name of names) await parts[name](day, chapter, office);
      await chapter("the periods of notice end, and nothing is left", async () => {
        assert.ok(later.length >= names.length);
        await day.passNotices();
        for (const finish of later) await finish();
      });
    });
  }
}

function chaptersOf(t: TestContext, { phone, desk }: Day, later: (() => Promise<void>)[]): Chapter {
  return (name, run) =>
    t.test(name, async () => {
      const left = await run().catch(async (error: unknown) => {
        await Promise.all([
          screenshot(phone.page, `failed-phone ${name}`),
          screenshot(desk.page, `failed-desk ${name}`),
        ]);
        throw error;
      });
      if (left) later.push(left);
    });
}

async function workDay(day: Day, chapter: Chapter, { language }: Setting): Promise<void> {
  await chapter("a county is imported from a workbook and a shapefile", () => importCounty(day));
  await chapter("a sale pays off the old loan and takes a new one", () => sell(day));
  await chapter("two heirs inherit in an office with one officer", () => inherit(day));
  await chapter("an heir has lost his phone", () => losePhone(day));
  await chapter("a birth goes from declaration to certificate", () => declareBirth(day, language));
}

async function takeShippedSteps(day: Day, chapter: Chapter, setting: Setting): Promise<void> {
  const prefix = await takeSteps(
    day,
    chapter,
    setting,
    walks.filter(({ register }) => shippedRules.has(register)),
  );
  await chapter("only registrars read a birth, and officials approve appointments", () =>
    administerBirths(day, prefix),
  );
}

async function takeOtherSteps(day: Day, chapter: Chapter, setting: Setting): Promise<void> {
  await takeSteps(
    day,
    chapter,
    setting,
    walks.filter(({ register }) => !shippedRules.has(register)),
  );
}

/** Resolves to the prefix of the records' numbers. */
async function takeSteps(day: Day, chapter: Chapter, { isOnLedger }: Setting, all: readonly Walk[]): Promise<string> {
  const { phone, desk } = day;
  const some = all.filter(({ register }) => onlyRegisters?.includes(register) ?? true);
  const lookAt = ({ register, step }: Task) =>
    register === "births" && ["register", "correct", "revoke", "replace"].includes(step)
      ? () => day.look(phone.page, `births-${step}-form`)
      : undefined;
  const ways = {
    ...((isAll || !isOnLedger) && { "by command": byCommand(day) }),
    ...((isAll || isOnLedger) && { "in the browser": inBrowser(day, phone, desk, lookAt) }),
  };
  const registers = some.map(({ register }) => register).join(", ");
  for (const [name, way] of Object.entries(ways))
    await chapter(`the steps of ${registers} are taken ${name}`, () => walk(day, way, some));
  return Object.values(ways)[0]?.prefix ?? "";
}

/** Uses the birth records created earlier in this test, whose numbers begin with `prefix`. */
async function administerBirths(
  { desk, people, anybody, registrar, administrator, look }: Day,
  prefix: string,
): Promise<void> {
  const { page } = desk;
  await desk.open(people.officer, `/registers/births/records/${prefix}1`);
  await sees(page, "Married in 2020");
  await look(page, "births-record");
  assert.equal(
    await page.getByRole("heading", { name: "Follow this record" }).count(),
    0,
    "the public is told nothing",
  );
  for (const reader of [anybody, registrar])
    await assert.rejects(reader.record("births", `${prefix}2`), { code: "NOT_FOUND" }, "a replaced record is sealed");
  await desk.open(people.officer, "/registers/births"); // a URL that a user has shortened by hand
  assert.equal(await page.locator("select").first().inputValue(), "births");

  await administrator.proposeOfficials("births", { clerk: [people.clerk.party, people.judge.party] });
  await desk.open(people.officer, "/registers/births/work");
  await sees(page, "this person is appointed");
  await look(page, "work-proposal");
  await press(page, "Approve with your passkey");
  await sees(page, "Still to approve: A second registrar");
}
