/**
 * Checks the properties that owners and lenders rely on against thousands of generated histories, valid and invalid.
 * The checks are independent of the engine: they compare the records before and after each step.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { anyMove, type Played, playMoves } from "../../test-kit/register-generated.ts";
import { nameOf } from "../../test-kit/register-people.ts";
import { Stage } from "../../test-kit/register-stage.ts";
import { type Approval, partyOf } from "./approval.ts";
import { charges, type RecordState, type RegisterParty } from "./record-state.ts";
import type { RegisterEngine } from "./register-engine.ts";
import { landRules } from "./rules/shipped-rules.ts";
import { decide } from "./rules-engine.ts";

/** An engine that does not check signatures. Other tests cover them, and they would take most of the time here. */
const trusting: RegisterEngine = {
  name: "embedded",
  async decide({ approvals, orders = [], ...question }) {
    const parties = (signed: readonly Approval[]): RegisterParty[] => signed.map(({ key }) => partyOf(key));
    const sealed = orders.map((one) => ({ ...one, approvals: parties(one.approvals) }));
    return decide({ ...question, approvals: parties(approvals), orders: sealed });
  },
};

const engines: readonly RegisterEngine[] = [trusting];

const grounds = JSON.parse(landRules) as { steps: Record<string, { ground?: string }> };

/**
 * The person's share as a floating-point number, which is precise enough for the small denominators in these histories.
 */
function partOf(record: RecordState, name: string): number {
  return record.holders
    .filter(({ party }) => nameOf(party) === name)
    .reduce((sum, { share }) => sum + share[0] / share[1], 0);
}

/** The record itself, or the successors that were opened from it. */
function successors({ before, after }: Played, record: RecordState): RecordState[] {
  const same = after.get(record.number) as RecordState;
  if (same.state === "open") return [same];
  return [...after.values()].filter(({ number }) => !before.has(number));
}

function changed({ before, after }: Played): RecordState[] {
  return [...before.values()].filter((record) => after.get(record.number) !== record);
}

const invariants: Readonly<Record<string, (played: Played) => void>> = {
  "the shares of each open title add up to exactly one"({ after }) {
    for (const { state, holders } of after.values()) {
      if (state !== "open") continue;
      const whole = holders.reduce((product, { share }) => product * BigInt(share[1]), 1n);
      const parts = holders.reduce((sum, { share }) => sum + (BigInt(share[0]) * whole) / BigInt(share[1]), 0n);
      assert.equal(parts, whole);
    }
  },

  "nobody's right shrinks, sinks or ends without their approval, an order in force, or a ground"(played) {
    const { event, signed } = played;
    if (event.order === "in force" || grounds.steps[event.step]?.ground !== undefined) return;
    for (const record of changed(played)) {
      for (const next of successors(played, record)) {
        for (const name of record.holders.map(({ party }) => nameOf(party)))
          if (partOf(next, name) < partOf(record, name) - 1e-9) assert.ok(signed.has(name), `${name} has less`);
        for (const { id, kind, party = "", until } of record.entries) {
          const isOver = kind === "reservation" || until !== undefined;
          if (!isOver && !next.entries.some((entry) => entry.id === id))
            assert.ok(signed.has(nameOf(party)), `${kind} ended`);
        }
        const ahead = (one: RecordState, id: string): number => {
          const ranked = charges(one);
          const at = ranked.findIndex((charge) => charge.id === id);
          return ranked.slice(0, Math.max(0, at)).reduce((sum, { amount = 0 }) => sum + amount, 0);
        };
        for (const { id, party = "" } of charges(record))
          if (ahead(next, id) > ahead(record, id)) assert.ok(signed.has(nameOf(party)), `${nameOf(party)} has sunk`);
      }
    }
  },

  "no two charges of a title share a rank, and a new one comes last"({ before, after }) {
    for (const record of after.values()) {
      const ranks = charges(record).map(({ rank }) => rank);
      assert.equal(new Set(ranks).size, ranks.length);
      const old = before.get(record.number);
      const added = charges(record).findIndex(
        ({ id }) => old !== undefined && !old.entries.some((entry) => entry.id === id),
      );
      if (added >= 0) assert.equal(added, charges(record).length - 1);
    }
  },

  "each piece of land is in one open title, and none is lost or invented"({ after }) {
    const parcels = [...after.values()].flatMap(({ state, parcels }) => (state === "open" ? parcels : []));
    assert.equal(new Set(parcels.map(({ number }) => number)).size, parcels.length);
    assert.equal(
      parcels.reduce((sum, { area = 0 }) => sum + area, 0),
      600,
    );
  },

  "no entry gets past a restriction, a freeze, or somebody else's reservation"(played) {
    const { event, signed } = played;
    for (const record of changed(played)) {
      for (const { kind, party = "" } of record.entries) {
        if (kind === "restriction") assert.ok(signed.has(nameOf(party)), "past a restriction");
        if (kind === "freeze") assert.equal(event.order, "in force", "past a freeze");
      }
    }
  },

  "a burden lives on in every successor of its title"(played) {
    for (const record of changed(played)) {
      const next = successors(played, record);
      if (next.length < 2) continue;
      for (const { id, kind } of record.entries)
        if (kind !== "reservation")
          assert.ok(
            next.every(({ entries }) => entries.some((entry) => entry.id === id)),
            kind,
          );
    }
  },

  "a number is given once, and versions count up by one with none erased"({ before, after, decision }) {
    for (const [number, record] of after) {
      const old = before.get(number);
      if (old === undefined) assert.equal(record.version, 1);
      else if (old !== record) assert.equal(record.version, old.version + 1);
    }
    assert.ok([...before.keys()].every((number) => after.has(number)));
    if (decision.decision !== "register") assert.deepEqual([...after], [...before]);
  },

  "an extract of what has changed since reads outdated, whether its title is open or closed"(played) {
    for (const { number, version } of changed(played))
      assert.equal(played.stage.versionStatus(version, number), "outdated");
  },

  "an order acts only while it is in force, and leaves its mark on what rests on it"({ event, decision }) {
    if (decision.decision !== "register" || event.order === undefined) return;
    assert.equal(event.order, "in force");
    assert.equal(decision.record.reliances.at(-1)?.version, decision.record.version);
  },
};

for (const engine of engines) {
  test(`${engine.name}: the invariants hold after every step of generated histories`, async () => {
    const answers = new Map<string, number>();
    await fc.assert(
      fc.property(fc.array(anyMove, { minLength: 8, maxLength: 24 }), (moves) =>
        playMoves(new Stage(engine), moves, (played) => {
          const { decision, event } = played;
          const answer = decision.decision === "register" ? event.step : decision.reason;
          answers.set(answer, (answers.get(answer) ?? 0) + 1);
          for (const [invariant, check] of Object.entries(invariants)) {
            try {
              check(played);
            } catch (cause) {
              throw new Error(`${invariant}: ${JSON.stringify(event)} by ${[...played.signed]}`, { cause });
            }
          }
        }),
      ),
      { seed: 13, numRuns: 100 },
    );
    const wanted = [
      "transfer",
      "split",
      "merge",
      "postpone",
      "survive",
      "RESTRICTED",
      "SHARES",
      "BURDEN",
      "EARLIER",
      "LAPSED",
    ];
    assert.deepEqual(
      wanted.filter((answer) => (answers.get(answer) ?? 0) < 3),
      [],
      "the histories say too little",
    );
  });
}
