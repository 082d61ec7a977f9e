import { stub, testCases } from "../../../test-kit/cases.ts";
import { active, birch, cedar, ended, signHead, stateOf } from "../../../test-kit/pairing-stubs.ts";
import { findLastCosigned } from "./last-cosigned.ts";
import type { Pairing } from "./pairing-store.ts";
import type { WitnessMemory } from "./witness-memory.ts";

/** Each number is a checkpoint's size. The end of the pairing `former` has logged one of size 5. */
interface Case {
  readonly pairings: readonly Pairing[];
  readonly row?: number;
  readonly earlierRow?: number;
}

const former = { ...ended, keysId: "earlier" };
const outdated = { ...active, id: "new", keysId: "earlier" };
const formerRecords = new Map([[former.id, { cosigned: (await signHead()).note }]]);
const readRow = (size?: number) => async () => (size === undefined ? undefined : { head: { size } });

testCases(
  "the last cosigned checkpoint",
  async ({ pairings, row, earlierRow }: Case) => {
    const memory = stub<WitnessMemory>({ read: readRow(row), readEarlier: readRow(earlierRow) });
    return (await findLastCosigned(birch.origin, stateOf(pairings, { formerRecords }), memory))?.head?.size;
  },
  {
    "is the row's": [{ pairings: [former], row: 6 }, 6],
    "is the log's if the row was set back": [{ pairings: [former], row: 4 }, 5],
    "or is lost": [{ pairings: [former, outdated] }, 5],
    "is not another office's": [{ pairings: [{ ...former, partner: cedar }] }, undefined],
    "may have a replaced key's seal": [{ pairings: [former, outdated], earlierRow: 6 }, 6],
    "not once the end is logged": [{ pairings: [former], earlierRow: 6 }, 5],
    "not after pairing again": [{ pairings: [former, { ...active, id: "new" }], earlierRow: 6 }, 5],
  },
);
