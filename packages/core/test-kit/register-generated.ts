/**
 * Generates valid and invalid histories of a land register from a list of numbers. Each move reads the current state
 * and attempts a step that may or may not be allowed. The same numbers give the same history on every engine.
 */
import * as fc from "fast-check";
import { charges, type Decision, type RecordState } from "../src/register/index.ts";
import type { AgainStep, HistoryStep } from "./register-histories.ts";
import { nameOf } from "./register-people.ts";
import { missingOf, type Stage } from "./register-stage.ts";

/** One application: what is tried, by whom, and whether the required approvers sign. */
export interface Move {
  readonly what: number;
  readonly who: readonly [number, number, number];
  readonly share: readonly [number, number];
  readonly record: number;
  /**
   * 0: only the applicant signs. Otherwise the officials and all parties who are asked sign too, except that one party
   * refuses if the value is 1 or 5.
   */
  readonly signing: number;
  readonly days: number;
}

/** The state around one decision, for checking invariants. */
export interface Played {
  readonly event: HistoryStep;
  readonly decision: Decision;
  readonly signed: ReadonlySet<string>;
  readonly before: ReadonlyMap<string, RecordState>;
  readonly after: ReadonlyMap<string, RecordState>;
  readonly stage: Stage;
}

/** Random moves, reproducible from fast-check's seed. */
export const anyMove: fc.Arbitrary<Move> = fc.record({
  what: fc.nat(1000),
  who: fc.tuple(fc.nat(1000), fc.nat(1000), fc.nat(1000)),
  share: fc.tuple(fc.integer({ min: 1, max: 7 }), fc.integer({ min: 1, max: 7 })),
  record: fc.nat(1000),
  signing: fc.nat(7),
  days: fc.constantFrom(0, 0, 0, 1, 16, 31),
});

const people = ["A", "B", "C", "D", "X", "Y"] as const;
const officials = ["officer", "senior", "surveyor"];

type Idea = Pick<HistoryStep, "step" | "change" | "order" | "lifts">;

/** The steps that the move may ask for on this record. */
function ideas(record: RecordState, other: RecordState, { who, share }: Move, position: number): Idea[] {
  const [a, b, c] = who.map((one) => people[one % people.length]) as [string, string, string];
  const holders = record.holders.map(({ party }) => nameOf(party));
  const giver = holders[who[0] % Math.max(1, holders.length)] ?? a;
  const own = record.holders.find(({ party }) => nameOf(party) === giver)?.share.join("/") ?? "1/1";
  const part = `${Math.min(...share)}/${Math.max(...share)}`;
  const entries = record.entries.map(({ kind, party = "" }) => `${kind} ${nameOf(party)}`);
  const entry = entries[who[1] % Math.max(1, entries.length)] ?? `mortgage ${b}`;
  const ranked = charges(record).map(({ party = "" }) => nameOf(party));
  const land = record.parcels[0] ?? { number: "P0", area: 100 };
  const half = Math.floor((land.area ?? 0) / 2);
  const all = (list: readonly string[]): string => (list.length === 0 ? "" : ` with ${list.join(", ")}`);
  const same = record.holders.map(({ party, share }) => `${nameOf(party)} ${share.join("/")}`).join(", ");
  const sum = [...record.parcels, ...other.parcels].map(({ number, area }) => `${number} ${area}`).join(", ");
  const kept = who[2] % 3 === 0 ? entries.slice(1) : entries;
  const both = [...entries, ...other.entries.map(({ kind, party = "" }) => `${kind} ${nameOf(party)}`)];
  return [
    { step: "transfer", change: [`${giver} gives ${b} ${own}`] },
    { step: "transfer", change: [`${giver} gives ${b} ${part}`] },
    { step: "transfer", change: [`${giver} gives ${b} ${own}`, `add mortgage ${c} ${share[0]}`] },
    { step: "charge", change: [`add mortgage ${b} ${share[0] * 10}`] },
    { step: "charge", change: [`add easement ${b}`] },
    { step: "discharge", change: [`end ${entry}`] },
    { step: "postpone", change: [`rank ${(who[2] % 2 === 0 ? ranked.toReversed() : ranked.slice(1)).join(" ")}`] },
    { step: "restrict", change: [`add restriction ${b}`] },
    { step: "lift", change: [`end ${entry}`] },
    { step: "reserve", change: [`add reservation ${b}`] },
    { step: "survive", change: [`${giver} gives ${b} ${own} jointly`] },
    { step: "inherit", change: [`${giver} gives ${b} ${own}`] },
    { step: "leave-joint", change: [`${giver} gives ${giver} ${own}`] },
    { step: "freeze", change: ["add freeze court"], order: who[2] % 3 === 0 ? "stayed" : "in force" },
    { step: "unfreeze", change: ["end freeze court"], order: who[2] % 3 === 0 ? "ended" : "in force" },
    {
      step: "carry-out-order",
      change: [`${giver} gives ${b} ${own}`],
      order: who[2] % 3 === 0 ? "stayed" : "in force",
    },
    { step: "correct", change: [`${giver} gives ${b} ${part}`, `end ${entry}`] },
    {
      step: "split",
      change: [
        "close",
        `open ${position}a for ${same}${all(kept)}; P${position}a ${half}`,
        `open ${position}b for ${b} 1/1${all(entries)}; P${position}b ${(land.area ?? 0) - half - (who[2] % 5 === 0 ? 9 : 0)}`,
      ],
    },
    { step: "merge", change: ["close", `close ${other.number}`, `open ${position}m for ${same}${all(both)}; ${sum}`] },
  ];
}

/** An application, and who has signed it. */
interface Applied {
  readonly event: HistoryStep;
  readonly signed: Set<string>;
}

/** Plays the moves on three titles of an empty register, and calls `check` with every decision. */
export async function playMoves(stage: Stage, moves: readonly Move[], check: (played: Played) => void): Promise<void> {
  const opening = { step: "take-over", by: "keeper", answer: "registered" } as const;
  await stage.play({ ...opening, change: ["open jointly A, B, C; P1 400", "add mortgage X 100"] });
  await stage.play({ ...opening, on: "T2", change: ["open A 1/2, B 1/2; P2 100", "add mortgage Y 100"] });
  await stage.play({ ...opening, on: "T3", change: ["open A 1/2, B 1/2; P3 100", "add mortgage X 50"] });
  const applied = new Map<number, Applied>();
  const answer = async (next: HistoryStep | AgainStep, { event, signed }: Applied): Promise<Decision> => {
    const before = new Map(stage.records);
    const decision = await stage.play(next);
    check({ event, decision, signed, before, after: stage.records, stage });
    return decision;
  };
  let day = 0;
  for (const move of moves) {
    day += move.days;
    // Time has passed, so waiting applications are decided again in order of arrival.
    for (const again of move.days > 0 ? stage.waiting : []) {
      const application = applied.get(again) as Applied;
      await answer({ again, day, answer: "", ...orderOf(application.event) }, application);
    }
    const event = makeEvent(stage, move, day);
    const application: Applied = { event, signed: new Set(event.by.split(", ")) };
    applied.set(stage.position, application);
    await playOut(stage.position, application, move, answer);
  }
}

function heldBy({ holders }: RecordState): string {
  return JSON.stringify(holders);
}

function makeEvent(stage: Stage, move: Move, day: number): HistoryStep {
  // Closed titles are tried as well, now and then.
  const tried = [...stage.records.values()].filter(({ state }) => state === "open" || move.who[0] % 7 === 0);
  const record = tried[move.record % tried.length] as RecordState;
  // Prefer another title with the same holders, which is the most useful for a merge.
  const other = tried.find((one) => one !== record && heldBy(one) === heldBy(record)) ?? tried.at(-1) ?? record;
  const possible = ideas(record, other, move, stage.position);
  const idea = possible[move.what % possible.length] as Idea;
  const applicant = people[move.who[1] % people.length] as string;
  const by = move.signing === 0 ? [applicant] : [applicant, ...officials];
  return { ...idea, on: record.number, day, by: by.join(", "), answer: "" };
}

function orderOf({ order }: HistoryStep): Pick<HistoryStep, "order"> {
  return order === undefined ? {} : { order };
}

/** Submits the application, then has each required approver sign it. */
async function playOut(
  again: number,
  application: Applied,
  move: Move,
  answer: (next: HistoryStep | AgainStep, application: Applied) => Promise<Decision>,
): Promise<void> {
  const { event, signed } = application;
  let next: HistoryStep | AgainStep = event;
  for (let round = 0; round < 3; round++) {
    const asked: readonly string[] = missingOf(await answer(next, application)).split(", ");
    const others = asked.filter((name) => people.some((one) => one === name) && !signed.has(name));
    const willing = move.signing % 4 === 1 ? others.slice(1) : others;
    if (willing.length === 0) return;
    for (const name of willing) signed.add(name);
    next = { again, by: willing.join(", "), answer: "", ...orderOf(event) };
  }
}
