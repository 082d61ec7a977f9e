import { hash } from "node:crypto";
import { encodeUtf8 } from "@attestry/core";
import { stub, testCases } from "../../../../test-kit/cases.ts";
import { type Increment, incrementIdOf, incrementName } from "../repository/increment.ts";
import type { BackupRepository } from "../repository/repository.ts";
import { type Snapshot, snapshotName, stateIdOf } from "../repository/snapshot.ts";
import { chooseSnapshot, findLongestState, listFallbacks } from "./read-backup.ts";

/** Each state is known by the size of its log. It has erased one file and one value of that number. */
interface Case {
  /** Each snapshot, followed by its increments. */
  readonly states?: readonly (readonly [number, ...number[]])[];
  readonly missing?: number;
  readonly damaged?: number;
  readonly lacksPart?: number;
  /** An increment that builds on its snapshot again. */
  readonly restart?: number;
  readonly firstSnapshot?: Partial<Snapshot>;
  /** The number of the snapshot that the operator names. */
  readonly named?: number;
}

function createBackup({
  states = [
    [10, 11],
    [20, 21, 22, 23],
  ],
  ...given
}: Case): BackupRepository {
  const files = new Map<string, Uint8Array | undefined>([["part", new Uint8Array()]]);
  const repository = stub<BackupRepository>({
    list: async (folder) => [...files.keys()].filter((name) => name.startsWith(folder)),
    read: async (name) => files.get(name),
    contentIdOf: (content) => hash("sha256", content),
  });
  function put(name: string, state: Snapshot | Increment): void {
    if (state.treeSize !== given.missing)
      files.set(name, state.treeSize === given.damaged ? undefined : encodeUtf8(JSON.stringify(state)));
  }
  const stateOf = (treeSize: number) => {
    const erased = { objects: [String(treeSize)], values: [{ entry: treeSize, body: "" }] };
    return {
      format: 1,
      time: "",
      treeSize,
      rootHash: String(treeSize),
      lastCheckpoint: "",
      files: [],
      erased,
    } as const;
  };
  for (const [index, [size, ...sizes]] of states.entries()) {
    const facts = { number: index + 1, version: "", origin: "log", isFinal: false, records: 0, problems: [] };
    const snapshot = { ...stateOf(size), ...facts, ...(index === 0 && given.firstSnapshot) };
    put(snapshotName(snapshot.number), snapshot);
    let baseId = "";
    for (const [position, treeSize] of sizes.entries()) {
      if (position === 0 || treeSize === given.restart) baseId = stateIdOf(repository, snapshot);
      const increment = { ...stateOf(treeSize), baseId, parts: [treeSize === given.lacksPart ? "lost" : "part"] };
      put(incrementName(snapshot.number, position + 1), increment);
      baseId = incrementIdOf(repository, increment);
    }
  }
  return repository;
}

const choose = (given: Case) => chooseSnapshot(createBackup(given), { location: "backup", snapshot: given.named });
const overtaken: Case = {
  states: [
    [10, 25],
    [20, 21],
  ],
};
const otherLog: Case = { firstSnapshot: { origin: "other" } };
const otherWriter: Case = { firstSnapshot: { writer: { term: 1, host: "", firstOrigin: "log" } } };

testCases(
  "a restore",
  async (given: Case) => {
    const { snapshot, increments, unreadableSnapshots } = await choose(given);
    const warnings = unreadableSnapshots.map((text) => text.split(/:| after/)[0]);
    return [`${snapshot.treeSize} by [${increments.map(({ treeSize }) => treeSize)}]`, ...warnings].join("; ");
  },
  {
    "takes the newest state": [{}, "23 by [21,22,23]"],
    "stops before a missing increment": [{ missing: 22 }, "21 by [21]; Increment 2 of 3"],
    "stops before a damaged first one": [{ damaged: 21 }, "20 by []; Increment 1 of 3"],
    "stops before one that lacks a part": [{ lacksPart: 23 }, "22 by [21,22]; Increment 3 of 3"],
    "needs none from before a restart": [{ damaged: 22, restart: 23 }, "23 by [23]"],
    "tells of a damaged newest snapshot": [{ damaged: 20 }, "11 by [11]; Snapshot 2 is damaged"],
    "tells of a deleted one": [{ missing: 20 }, "11 by [11]; Snapshot 2 is missing"],
    "takes a named snapshot as it was made": [{ named: 1 }, "10 by []"],
    "also the newest": [{ named: 2 }, "20 by []"],
    "but adds increments if all later ones are damaged": [
      { named: 1, damaged: 20 },
      "11 by [11]; Snapshot 2 is damaged",
    ],
    "prefers earlier increments that reach further": [overtaken, "25 by [25]"],
    "not those that reach as far": [{ states: [[10, 20], [20]] }, "20 by []"],
    "not those of another log": [{ ...overtaken, ...otherLog }, "21 by [21]"],
    "not those of another writer": [{ ...overtaken, ...otherWriter }, "21 by [21]"],
    "refuses an empty location": [{ states: [] }, "USAGE_FILE"],
    "refuses an unknown snapshot": [{ named: 3 }, "USAGE"],
    "refuses a damaged one": [{ named: 1, damaged: 10 }, "FATAL_CORRUPT"],
  },
);

const erasuresOf = (...sizes: number[]) => ({
  objects: sizes.map(String),
  values: sizes.map((entry) => ({ entry, body: "" })),
});
testCases("a restore knows the erasures", async (given: Case) => (await choose(given)).newestSnapshot.erased, {
  "of the snapshot and of each increment": [{}, erasuresOf(20, 21, 22, 23)],
  "of states after the named one": [{ named: 1 }, erasuresOf(20, 21, 22, 23)],
  "of increments that it cannot apply": [{ damaged: 21, lacksPart: 22 }, erasuresOf(20, 22, 23)],
});

testCases(
  "a restore falls back",
  async (given: Case) =>
    Array.fromAsync(listFallbacks(createBackup(given), await choose(given)), ({ snapshot }) => snapshot.treeSize),
  {
    "on an earlier snapshot with its increments": [{}, [11]],
    "not on a damaged one": [{ damaged: 10 }, []],
    "not on another log's": [otherLog, []],
    "not on another writer's": [otherWriter, []],
  },
);

testCases(
  "a writer's log must extend",
  async (given: Case) =>
    (await findLongestState(createBackup(given), (await choose({ ...given, named: 2 })).snapshot)).treeSize,
  { "the last increment": [{}, 23], "an earlier one that reaches further": [overtaken, 25] },
);
