/** Performs the moves of `walks.ts` by command or in the browser, and checks after each that the register shows it. */
import assert from "node:assert/strict";
import type { RegisterRecord } from "@attestry/core/client";
import { hasCounter, ordinaryStepsOf, parseProfile } from "@attestry/core/internal/register";
import { parseRules, type RegisterParty, type StepRule } from "@attestry/core/register";
import { loadTemplates } from "../../../registers/src/store/state/templates.ts";
import { paper } from "../../../registers/test-kit/counter.ts";
import type { Move, Walk } from "./moves.ts";
import type { Office } from "./office.ts";

/** A move, with its record and people looked up. */
export interface Task extends Move {
  readonly register: string;
  readonly rule: StepRule;
  /** Puts the walk's prefix before a record's number. */
  numbered(number: string): string;
  /** Undefined if the move opens the record. */
  readonly record: RegisterRecord | undefined;
  readonly giver: RegisterParty | undefined;
}

/** A way to perform moves: by command, or in the browser. */
export interface Way {
  /** The prefix of the walk's record numbers. */
  readonly prefix: string;
  importTable(register: string, csv: string): Promise<void>;
  /** Submits the application, and has everybody approve it. Resolves to its number. */
  take(task: Task): Promise<number>;
  /** Records a paper, corrects its index, its scan and its price, shields a name in it, and rejects another paper. */
  serve(register: string, scan: Uint8Array): Promise<void>;
  /** Called after a series of moves. */
  rest?(): Promise<void>;
}

/**
 * Performs the moves that are possible before any notice period ends. The returned function performs the rest, and
 * checks that every step of the rules was taken.
 */
export async function walk(office: Office, way: Way, walks: readonly Walk[]): Promise<() => Promise<void>> {
  const { registrar, people } = office;
  const assigned = new Map<string, string>();
  const numberIn = (register: string) => (number: string) =>
    assigned.get(`${register} ${number}`) ?? way.prefix + number;
  const noticed: (readonly [register: string, application: number, move: Move])[] = [];
  const done = new Set<string>();
  const since = { from: "2020-01-01" };
  const rulesOf = (register: string) => parseRules(loadTemplates().get(register)?.rules ?? "");

  async function take(register: string, move: Move): Promise<void> {
    const what = `${register} ${move.step}`;
    const numbered = numberIn(register);
    const rule = rulesOf(register).steps[move.step];
    assert.ok(rule, what);
    const record = await registrar.record(register, numbered(move.on)).catch(() => undefined);
    const named = [...(record?.holders ?? []), ...(record?.entries ?? [])].find(({ name }) => name === move.from);
    const giver = move.from && (Object.entries(people).find(([who]) => who === move.from)?.[1] ?? named)?.party;
    const application = await way.take({ ...move, register, rule, numbered, record, giver }).catch((cause: unknown) => {
      throw new Error(`${what} could not be completed`, { cause });
    });
    const { state, reason, message, record: number } = await office.settled(register, application);
    if (move.isOwn) assigned.set(`${register} ${move.on}`, number);
    assert.equal(reason ?? state, rule.notice > 0 ? "NOTICE" : "registered", `${what}: ${message}`);
    if (rule.notice > 0) noticed.push([register, application, move]);
    else done.add(what);
  }

  for (const { register, table, moves } of walks) {
    await way.importTable(register, table.replaceAll("#", way.prefix));
    for (const [, number] of table.matchAll(/^#(\w+),/gm))
      done.add(`${register} ${(await registrar.record(register, way.prefix + number)).steps[0]?.name}`);
    for (const move of moves) await take(register, move);
    if (!hasCounter(parseProfile(loadTemplates().get(register)?.profile ?? ""))) continue;
    const before = (await registrar.dayBook(register, since)).lines.length;
    await way.serve(register, await paper(way.prefix));
    for (const { name } of (await registrar.dayBook(register, since)).lines.slice(before))
      done.add(`${register} ${name}`);
  }
  await way.rest?.();
  return async () => {
    for (const [register, application, { step, by }] of noticed) {
      const { state, message } = await office.reconsider(register, application, people[by[0]]);
      assert.equal(state, "registered", `${register} ${step}: ${message}`);
      done.add(`${register} ${step}`);
    }
    for (const { register, later } of walks) for (const move of later) await take(register, move);
    await way.rest?.();
    const all = walks.flatMap(({ register }) =>
      ordinaryStepsOf(rulesOf(register)).map(([step]) => `${register} ${step}`),
    );
    assert.deepEqual(
      all.filter((step) => !done.has(step)),
      [],
      "steps without a move in walks.ts",
    );
  };
}
