/** The recorder's counter. Its clerk applies and decides at once, so each step is registered or clearly refused. */
import assert from "node:assert/strict";
import { type CounterClient, createCounterClient } from "@attestry/core/client";
import { readDayBook } from "@attestry/core/internal/day-book";
import { anyOne, defineEvent, oneIn, pick, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { paper } from "../counter.ts";
import { judgeAsOfficer } from "../court.ts";
import { tell } from "./application-events.ts";
import { correct } from "./correction-events.ts";
import type { TrueRecord } from "./model.ts";
import type { Office } from "./office.ts";
import type { Template } from "./template.ts";
import { newText, noteNewRecord, unlessRefused, type World } from "./world.ts";

export const instruments: Template = {
  register: "instruments",
  inForce: "recorded",
  parties: [],
  startingRecords: () => [{ fields: { kind: "deed" } }],
  steps: {},
  awaitsOffice: [],
  columns: [["kind", "Kind", "deed"]],
};

const counterOf = ({ office }: World): CounterClient => createCounterClient(office.register, office.connection());

const scanNewPaper = (pages = 1): Promise<Uint8Array> => paper(`Deed ${newText()}`, "", pages);

/** @param name of the grantor */
async function recordDeed(world: World, file: Uint8Array, name: string): Promise<TrueRecord> {
  const counter = counterOf(world);
  const { scan, pages, number: holder } = await counter.storeScan(file);
  assert.ok(holder === undefined, `a file that is not on record is "already recorded as ${holder}"`);

  const lines = [{ role: "grantor", name }];
  const deed = { scan, values: { kind: "deed" }, lines, price: 100_000 };
  const { number } = await counter.record(deed);
  assert.ok(!world.records.has(number), `a new deed has got the number ${number} again`);
  assert.deepEqual(await counter.record(deed), { number, isRepeated: true });

  world.looseFiles.delete(file);
  const entries = [{ kind: "grantor", party: { name, party: "" } }];
  const record = await noteNewRecord(
    world,
    number,
    { fields: { kind: "deed", pages: String(pages) }, entries },
    "record",
  );
  return Object.assign(record, { scan: file, bill: { pages, price: deed.price } });
}

/** Resolves to what it has changed. */
type ChangingStep = (counter: CounterClient, record: TrueRecord, version: number) => Promise<Partial<TrueRecord>>;

const changingSteps: Record<string, ChangingStep> = {
  async "correct-index"(counter, { number, fields }, version) {
    const values = { book: newText() };
    await counter.correct(number, { version, note: "Misread", values });
    return { fields: { ...fields, ...values } };
  },
  async shield(counter, { number }, version) {
    const hidden = [{ page: 1, left: 0.1, top: version / 100, width: 0.5, height: 0.1 }];
    await counter.shield(number, { version, hidden });
    return {};
  },
  async rescan(counter, { number, fields, bill }, version) {
    const file = await scanNewPaper(version + 1);
    const { scan } = await counter.storeScan(file);
    await counter.rescan(number, { version, note: "It was the next customer's", scan });
    return {
      fields: { ...fields, pages: String(version + 1) },
      scan: file,
      bill: bill && { ...bill, pages: version + 1 },
    };
  },
  async "correct-fee"(counter, { number, bill }, version) {
    const price = 100_000 * (version + 1);
    await counter.correctFee(number, { version, note: "Misread", price });
    return { bill: bill && { ...bill, price } };
  },
};

/** Updates the model. A file that the change displaces belongs to no instrument. */
function noteChange({ looseFiles }: World, record: TrueRecord, change: Partial<TrueRecord>): void {
  if (record.scan && "scan" in change) looseFiles.add(record.scan);
  Object.assign(record, change);
}

async function cancelRecording(world: World, record: TrueRecord): Promise<void> {
  const { register, staff } = world.office;
  await correct(world, record, { application: record.steps[0]?.application ?? 0, cancel: true });
  noteChange(world, record, { state: "rejected", scan: undefined, bill: undefined });

  const { records } = await staff().lookUp(register, record.number);
  const isShown = records.some(({ number, isCanceled }) => number === record.number && isCanceled);
  assert.ok(isShown, `${record.number} does not read "recorded in error"`);
}

/** An imported instrument has no scan and no bill. */
function hasEffect(step: string, { state, history, scan }: TrueRecord): boolean {
  if (state !== "recorded") return false;
  if (step === "correct-fee") return history.includes("record");
  return step !== "shield" || scan !== undefined;
}

async function takeStep(world: World, record: TrueRecord, name: string, isPageOutdated = false): Promise<string> {
  const isOrdinary = hasEffect(name, record) && !isPageOutdated;
  const take = changingSteps[name] as ChangingStep;
  const taking = take(counterOf(world), record, record.history.length - (isPageOutdated ? 1 : 0));
  const change = await (isOrdinary ? taking : unlessRefused(taking));

  world.touched.add(record.number);
  if (change === undefined || !isOrdinary) return `${name} ${record.number}: nothing changes`;
  const hasOtherPages = (change.bill ?? record.bill)?.pages !== record.bill?.pages;
  noteChange(world, record, change);
  record.history.push(name, ...(hasOtherPages ? ["correct-fee"] : []));
  return `${name} ${record.number}`;
}

/** The template charges nothing on a price, so no price could be corrected. */
export async function addTransferTax({ register, staff }: Office): Promise<void> {
  const profile = JSON.parse((await staff().profile(register)).text);
  const rate = { unit: 50_000, rounding: "up", brackets: [{ amount: 50 }] };
  profile.fees.items.push({ label: { en: "Transfer tax" }, for: ["record"], amount: 0, rate });
  await staff().proposeProfile(register, JSON.stringify(profile));
}

export const counterSteps: readonly string[] = ["record", "reject", ...Object.keys(changingSteps)];

export const counterEvents: readonly StoryEvent<World>[] = [
  defineEvent(5, { isWrongScan: oneIn(2), file: anyOne }, (world: World, choices) => {
    const displaced = pick(world.looseFiles, choices.file);
    return tell(`a customer brings ${displaced ? "a displaced file" : "a deed"}`, async (lines) => {
      const record = await recordDeed(world, displaced ?? (await scanNewPaper()), `OAK ${newText()}, BEN`);
      lines.push(`record ${record.number}`);
      if (choices.isWrongScan) lines.push(await takeStep(world, record, "rescan"));
    });
  }),

  defineEvent(1, {}, async (world: World) => {
    const fields = { reason: "It is not signed." };
    const { number } = await counterOf(world).reject({ ...fields, request: newText() });
    await noteNewRecord(world, number, { state: ["rejected", "rejected"], fields }, "reject");
    return `reject a paper: ${number}`;
  }),

  defineEvent(2, { record: anyOne, isTwice: oneIn(2) }, async (world: World, choices) => {
    const name = `OAK ${newText()}, BEN`;
    for (const _ of choices.isTwice ? [1, 2] : []) await recordDeed(world, await scanNewPaper(), name);

    const record = pick(world.records.values(), choices.isTwice ? 0 : choices.record) as TrueRecord;
    if (record.state !== "recorded") return undefined;
    const line = `the office cancels ${record.number}${choices.isTwice ? ", a deed that it has recorded twice" : ""}`;
    return tell(line, () => cancelRecording(world, record));
  }),

  ...Object.keys(changingSteps).map((name) =>
    defineEvent(2, { record: anyOne, isPageOutdated: oneIn(5) }, (world: World, choices) => {
      const record = pick(world.records.values(), choices.record) as TrueRecord;
      return takeStep(world, record, name, choices.isPageOutdated && record.history.length > 1);
    }),
  ),
];

/** Promise 2: the day's fees are those of the instruments that stand. Promise 3: a displaced file is not green. */
export async function checkCounter({ office, records, looseFiles }: World): Promise<void> {
  const { lines } = await readDayBook(office.staff(), office.register, {});
  for (const { number, bill } of records.values()) {
    const fee = bill ? 1000 + 850 * (bill.pages - 1) + bill.price / 1000 : 0;
    const amounts = lines.flatMap(({ record, bill, previousBill }) =>
      record === number ? (bill?.total ?? 0) - (previousBill?.total ?? 0) : [],
    );
    assert.ok(
      amounts.reduce((sum, amount) => sum + amount, 0) === fee,
      `${number} costs ${fee}, not ${amounts.join(" + ")}`,
    );
  }

  for (const file of looseFiles) {
    const { standing } = await judgeAsOfficer(office.connection(), file);
    assert.ok(standing.state !== "in_force", "a displaced file is green");
  }
}
