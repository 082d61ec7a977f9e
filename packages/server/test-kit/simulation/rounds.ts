/** One round of the simulation: clients work at all notaries at once, one of which may fail; then they ask about it. */
import { isAttestryError } from "@attestry/core";
import { createDice, type Dice } from "./dice.ts";
import type { Fault } from "./link.ts";
import type { Contact, Item, Kind } from "./model.ts";
import type { Member, Site } from "./site.ts";

export interface World extends Site {
  readonly seed: string;
  readonly kinds: Readonly<Record<string, Kind>>;
  readonly items: Item[];
  /** Moves the clock by that many seconds. */
  readonly advance: (seconds: number) => void;
  /** What has happened so far, a line for each event. */
  readonly trace: string[];
  /** Whether an insider's edit is in place. */
  isEdited: boolean;
}

interface Task {
  readonly item: Item;
  readonly verb: string;
  readonly run: (at: Contact) => Promise<unknown>;
}

/** Longer than a status proof may be old, so that each answer must know the acts before it. */
export const pause = 11;

export async function playRound(world: World, round: number): Promise<void> {
  const { members, trace } = world;
  // Each round has dice of its own, so that a race which ends differently in a replay changes no later fault.
  const dice = createDice(`${world.seed} ${round}`);
  const victim = members[dice.below(3)] as Member;
  const mishap = dice.pick(["none", "break", "break", "outage", "crash"] as const);
  const when = dice.below(2) === 0 ? "before" : "after";
  const fault: Fault = { write: 1 + dice.below(2 + dice.below(5)), when, isLasting: mishap !== "break" };
  trace.push(`round ${round}`);
  world.advance(dice.below(12) === 0 ? 13 * 3600 : pause);
  const tasks: Task[] = [];
  for (const _ of members) tasks.push(chooseTask(world, dice, tasks));

  if (mishap !== "none") victim.link.arm(fault);
  const outcomes = await Promise.allSettled(members.map((member, at) => perform(world, member, tasks[at] as Task)));
  if (mishap === "crash") victim.link.cut(); // so the database sees nothing of the orderly stop
  if (mishap === "crash") await victim.stop();
  const failed = victim.link.mend()?.replace(/\s+/g, " ").slice(0, 70);
  if (failed !== undefined) trace.push(`  ${victim.name} fails: ${mishap} ${when} write ${fault.write}, ${failed}`);
  for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
  if (mishap === "crash") trace.push(`  ${victim.name} restarts: ${await tolerate(world, victim.start)}`);

  world.advance(pause);
  for (const item of new Set([...tasks.map((task) => task.item), dice.pick(world.items) as Item])) {
    const run = (at: Contact): Promise<void> => item.check(at, world.isEdited);
    await perform(world, members[dice.below(3)] as Member, { item, verb: "ask about", run });
  }
}

/** Makes a new item, goes on with an earlier one, or competes with a task of this round for its item. */
function chooseTask({ kinds, items }: World, dice: Dice, chosen: readonly Task[]): Task {
  const open = (item: Item): Task[] =>
    Object.entries(item.actions())
      .flatMap(([verb, run]) => (run === false ? [] : [{ item, verb, run }]))
      .filter(({ verb }) => !chosen.some((task) => task.item === item && task.verb === verb));
  const [kind, make] = dice.pick(Object.entries(kinds)) as [string, Kind];
  const rivals = dice.below(2) === 0 ? chosen.flatMap(({ item }) => open(item)) : [];
  const earlier = items.filter(({ name }) => name.startsWith(kind)).flatMap(open);
  const task = dice.pick(rivals) ?? earlier.toReversed()[dice.below(5)];
  if (task !== undefined) return task;
  const item = make(`${kind} ${items.length + 1}`, dice);
  items.push(item);
  return open(item)[0] as Task;
}

async function perform(world: World, { name, contact }: Member, { item, verb, run }: Task): Promise<void> {
  const line = world.trace.push(`  ${name}: ${verb} ${item.name}`) - 1;
  const outcome = contact === undefined ? "stopped" : await tolerate(world, () => run(contact));
  world.trace[line] += `: ${outcome}`;
}

/**
 * A notary may refuse to serve, but only an edit may make it say that data is damaged.
 * @returns "done", or the code of the refusal
 */
async function tolerate({ isEdited }: World, act: () => Promise<unknown>): Promise<string> {
  try {
    await act();
    return "done";
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const isDamage = error.code === "UNAVAILABLE_MISMATCH" || error.code === "FATAL_CORRUPT";
    if (isDamage ? isEdited : error.code.startsWith("UNAVAILABLE_")) return error.code;
    throw error;
  }
}
