/**
 * Performs the moves of a walk (see `walks.ts`) in the portal's forms. The approvers use the applicant's phone one
 * after another, each with their own passkey. The controls are operated by script, on a page that is not drawn: that
 * halves the cost of some fifty forms.
 */
import type { Page } from "playwright-core";
import { paper } from "../../../registers/test-kit/counter.ts";
import { passOf } from "../../../registers/test-kit/register.ts";
import { words } from "../../src/words/en/register-application.ts";
import { words as counter } from "../../src/words/en/register-counter.ts";
import { words as importing } from "../../src/words/en/register-import.ts";
import { testFile } from "../records.ts";
import { applicationOn, type Device } from "./device.ts";
import type { Office } from "./office.ts";
import type { Task, Way } from "./walker.ts";

/** Waits for the element, with that text if one is given. Then types into it, ticks it, drops a file on it, or clicks. */
interface Action {
  readonly on: string;
  readonly text?: string;
  readonly value?: string | boolean;
  readonly does?: "click" | "drop";
}

function operate(page: Page, all: readonly Action[]): Promise<void> {
  return page.evaluate(async (actions) => {
    for (const { on, text = "", value, does } of actions) {
      const element = await new Promise<HTMLInputElement>((resolve, reject) => {
        const timer = setTimeout(
          () => reject(new Error(`No ${on} ${text} in: ${document.querySelector("main")?.textContent}`)),
          60_000,
        );
        const observer = new MutationObserver(() => find());
        const find = (): void => {
          const found = [...document.querySelectorAll<HTMLInputElement>(on)].find(
            (one) => !one.disabled && one.textContent.includes(text),
          );
          if (found === undefined) return;
          clearTimeout(timer);
          observer.disconnect();
          resolve(found);
        };
        observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
        find();
      });
      if (typeof value === "string") element.value = value;
      if (does === "drop") {
        const transfer = new DataTransfer();
        transfer.items.add(new File(["signed and sealed"], "paper.txt"));
        element.files = transfer.files;
      }
      if (does === "click" || value === !element.checked) element.click();
      else if (does === "drop" || typeof value === "string")
        for (const type of ["input", "change"]) element.dispatchEvent(new Event(type, { bubbles: true }));
      await new Promise((rendered) => setTimeout(rendered));
    }
  }, all);
}

function actionsOf(task: Task, { people }: Office): Action[] {
  const { record, rule, to, add: [kind, whose] = [], set = {}, into = {}, numbered } = task;
  const type = (fields: Readonly<Record<string, string | undefined>>): Action[] =>
    Object.entries(fields).flatMap(([id, value]) => (value === undefined ? [] : { on: `[id="${id}"]`, value }));
  const when = (is: unknown, ...actions: Action[]): Action[] => (is ? actions : []);
  const { succession } = words.apply;
  const documents = "section[aria-labelledby=documents]";
  const isRequest = task.step === "ask-correction";
  return [
    ...type({
      number: record === undefined && !task.isOwn ? numbered(task.on) : undefined,
      // The form of a correction may expect a share to move.
      from: task.giver === undefined && rule.change.includes("move") ? "" : undefined,
      [record === undefined ? "holder-0-code" : "to-code"]: to && people[to].party,
      "new-parcel-0": record === undefined && to ? numbered(task.on) : undefined,
      kind: task.isOwn || isRequest ? undefined : kind,
      "whose-code": whose && whose !== task.by[0] ? people[whose].party : undefined,
      "whose-name": task.isOwn ? "Olive Owner" : task.forName,
      "entry-text": isRequest ? "The name is misspelled." : undefined,
      links: task.successor && numbered(task.successor),
      ...Object.fromEntries(Object.entries(set).map(([field, value]) => [`set-${field}`, value])),
    }),
    ...when(
      task.with,
      ...type({ join: numbered(task.with ?? "") }),
      { on: "button", text: succession.add, does: "click" },
      { on: "form.apply", text: succession.areas("600", "600") },
    ),
    ...Object.entries(into).flatMap(([part, area], at) =>
      type({
        [`part-${at}`]: numbered(part),
        ...(!task.with && { [`part-${at}-parcel-0`]: numbered(part), [`part-${at}-area-0`]: String(area) }),
      }),
    ),
    ...when(task.end, { on: "fieldset.choices input", value: true }),
    ...when(task.swapsRanks, { on: ".ranks button", does: "click" }),
    ...when(
      rule.instrument,
      { on: `${documents} input[type=file]`, does: "drop" },
      { on: `${documents} .choices input`, value: false },
    ),
    { on: ".outlook .approvals" },
  ];
}

/**
 * @param desk a device with a registrar's session
 * @param lookAt returns a check to run on a task's filled-in form, if any. Only forms with a check are drawn
 */
export function inBrowser(
  office: Office,
  phone: Device,
  desk: Device,
  lookAt: (task: Task) => (() => Promise<void>) | undefined,
): Way {
  const { people, server } = office;
  const { page } = phone;
  const draw = (isDrawn: boolean): Promise<void> =>
    page.evaluate((display) => document.body.style.setProperty("display", display), isDrawn ? "" : "none");
  return {
    prefix: "B",
    async importTable(register, csv) {
      await desk.open(people.officer, `/registers/${register}/import`);
      await desk.page
        .locator("input[type=file]")
        .first()
        .setInputFiles(testFile("table.csv", new TextEncoder().encode(csv)));
      const count = new Set(csv.split("\n").map((row) => row.split(",")[0])).size - 1;
      await operate(desk.page, [
        { on: "button", text: importing.submit(count), does: "click" },
        { on: "h2", text: importing.imported(count) },
      ]);
    },
    async take(task) {
      const { register, record, step, giver, by } = task;
      const applicant = people[by[0]];
      const query = new URLSearchParams({
        ...(record && { record: record.number }),
        step,
        ...(giver && { from: giver }),
      });
      await draw(false);
      await phone.open(applicant, `/registers/${register}/apply?${query}`, await passOf(server, applicant));
      await operate(page, actionsOf(task, office));
      const look = lookAt(task);
      if (look !== undefined) await draw(true).then(look);
      await operate(page, [
        { on: "form.apply button[type=submit]", does: "click" },
        { on: "[aria-labelledby=sign] button" },
      ]);
      for (const who of by) {
        await phone.lend(people[who]);
        await Promise.all([
          page.waitForResponse(/\/approvals$/),
          operate(page, [{ on: "[aria-labelledby=sign] button", does: "click" }]),
        ]);
      }
      await operate(page, [
        task.rule.notice > 0 ? { on: ".next", text: words.terms.waits.NOTICE } : { on: ".verdict--good" },
      ]);
      return applicationOn(page);
    },
    async serve(register, scan) {
      const press = (text: string, on = "button"): Action => ({ on, text, does: "click" });
      const { versions } = counter;
      await desk.open(people.officer, `/registers/${register}/counter`);
      await operate(desk.page, [
        { on: "#reason", value: "It is not signed" },
        press(counter.submitRejection),
        { on: ".counter__done" },
      ]);
      await desk.page.locator("input[type=file]").setInputFiles(testFile("scan.pdf", scan));
      await operate(desk.page, [
        { on: "#field-kind", value: "deed" },
        { on: "#role-0", value: "FENN, ODILE" },
        { on: "#price", value: "100,000" },
        press(counter.record, ".counter__work button"),
        press("", ".counter__done a"),
        { on: "#note", value: "Misread" },
        { on: "#field-kind", value: "lease" },
        press(counter.submitCorrection),
        { on: "[role=status]", text: counter.corrected },
        press(versions.correctFee, "summary"),
        { on: "#price", value: "10,000" },
        { on: "#fee-note", value: "A zero too many" },
        press(versions.submitFee),
        { on: "[role=status]", text: versions.feeCorrected },
        press(versions.rescan, "summary"),
      ]);
      await desk.page.locator("input[type=file]").setInputFiles(testFile("again.pdf", await paper("Scanned again")));
      await operate(desk.page, [
        { on: "#rescan-note", value: "Skewed" },
        press(versions.submitRescan),
        { on: "[role=status]", text: versions.rescanned },
        { on: "details:not(:has(#note)) .counter__tick input", value: true },
        { on: ".counter__others [aria-busy=false]" },
        press(counter.submitShield),
        { on: "[role=status]", text: counter.shielded },
      ]);
    },
    rest: () => draw(true),
  };
}
