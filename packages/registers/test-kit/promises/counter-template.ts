/** The recorder's counter. Its clerk applies and decides at once, so each step is registered or clearly refused. */
import assert from "node:assert/strict";
import { type CounterClient, createCounterClient } from "@attestry/core/client";
import { anyOne, defineEvent, oneIn, pick, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { paper } from "../counter.ts";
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

const grantor = { role: "grantor", name: "OAK, BEN" };

type Fields = TrueRecord["fields"];

const counterOf = ({ office }: World): CounterClient => createCounterClient(office.register, office.connection());

const scanNewPaper = async (counter: CounterClient, pages: number): Promise<string> =>
  (await counter.storeScan(await paper(`Deed ${newText()}`, "", pages))).scan;

const openingSteps: Record<
  string,
  (counter: CounterClient) => Promise<{ number: string; state: string; fields: Fields }>
> = {
  async record(counter) {
    const instrument = {
      scan: await scanNewPaper(counter, 1),
      values: { kind: "deed" },
      lines: [grantor],
      price: 100_000,
    };
    const { number } = await counter.record(instrument);
    assert.deepEqual(await counter.record(instrument), { number, isRepeated: true });
    return { number, state: "recorded", fields: { kind: "deed", pages: "1" } };
  },
  async reject(counter) {
    const { number } = await counter.reject({ reason: "It is not signed.", request: newText() });
    return { number, state: "rejected", fields: { reason: "It is not signed." } };
  },
};

/** Each resolves to the fields that it has changed. */
const changingSteps: Record<string, (counter: CounterClient, record: TrueRecord, version: number) => Promise<Fields>> =
  {
    async "correct-index"(counter, { number }, version) {
      const values = { book: newText() };
      await counter.correct(number, { version, note: "Misread", values });
      return values;
    },
    async shield(counter, { number }, version) {
      const hidden = [{ page: 1, left: 0.1, top: version / 100, width: 0.5, height: 0.1 }];
      await counter.shield(number, { version, hidden });
      return {};
    },
    async rescan(counter, { number }, version) {
      await counter.rescan(number, {
        version,
        note: "A page was missing",
        scan: await scanNewPaper(counter, version + 1),
      });
      return { pages: String(version + 1) };
    },
    async "correct-fee"(counter, { number }, version) {
      await counter.correctFee(number, { version, note: "Misread", price: 100_000 * (version + 1) });
      return {};
    },
  };

/** An imported instrument has no scan and no bill. */
function hasEffect(step: string, { state, history }: TrueRecord): boolean {
  if (step === "correct-fee") return history.includes("record");
  if (step === "shield") return history.includes("record") || history.includes("rescan");
  return state === "recorded";
}

/** The template charges nothing on a price, so no price could be corrected. */
export async function addTransferTax({ register, staff }: Office): Promise<void> {
  const profile = JSON.parse((await staff().profile(register)).text);
  const rate = { unit: 50_000, rounding: "up", brackets: [{ amount: 50 }] };
  profile.fees.items.push({ label: { en: "Transfer tax" }, for: ["record"], amount: 0, rate });
  await staff().proposeProfile(register, JSON.stringify(profile));
}

export const counterSteps: readonly string[] = Object.keys({ ...openingSteps, ...changingSteps });

export const counterEvents: readonly StoryEvent<World>[] = [
  ...Object.entries(openingSteps).map(([name, take]) =>
    defineEvent(2, {}, async (world: World) => {
      const { number, state, fields } = await take(counterOf(world));
      const entries = state === "recorded" ? [{ kind: grantor.role, party: { name: grantor.name, party: "" } }] : [];
      await noteNewRecord(world, number, { state: [state, state], fields, entries }, name);
      return `${name} a paper: ${number}`;
    }),
  ),

  ...Object.entries(changingSteps).map(([name, take]) =>
    defineEvent(2, { record: anyOne, isPageOutdated: oneIn(5) }, async (world: World, choices) => {
      const record = pick(world.records.values(), choices.record) as TrueRecord;
      const isOutdated = choices.isPageOutdated && record.history.length > 1;
      const isOrdinary = hasEffect(name, record) && !isOutdated;
      const taking = take(counterOf(world), record, record.history.length - (isOutdated ? 1 : 0));
      const fields = await (isOrdinary ? taking : unlessRefused(taking));

      world.touched.add(record.number);
      if (fields === undefined || !isOrdinary) return `${name} ${record.number}: nothing changes`;
      record.fields = { ...record.fields, ...fields };
      record.history.push(name);
      return `${name} ${record.number}`;
    }),
  ),
];
