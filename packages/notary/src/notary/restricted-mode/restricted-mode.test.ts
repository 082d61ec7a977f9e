import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createRestrictedModeWatch,
  isRestrictedModeError,
  type RestrictedModeReason,
  type RestrictedModeWatch,
} from "./restricted-mode.ts";

interface Case {
  /** For each pending restore, whether an administrator has confirmed who may use the notary. */
  readonly confirmations: readonly boolean[];
  readonly behindReason?: string;
  readonly reason: RestrictedModeReason | undefined;
  readonly admitsStaff: boolean;
}

function createWatch({ confirmations, behindReason }: Case): RestrictedModeWatch {
  const restores = confirmations.map((isAccessConfirmed, index) => ({
    id: `restore ${index}`,
    backupTime: "2030-01-01T00:00:00Z",
    erased: [],
    isAccessConfirmed,
  }));
  return createRestrictedModeWatch({
    freshness: { behindReason, checkBehind: async () => behindReason, isUnreachable: false },
    restores: { list: () => restores, refresh: async () => {}, prepareConfirmation: () => [] },
    awaitLedgersQueried: async () => {},
    now: () => 1_900_000_000,
    logger: { warn: () => assert.fail("nothing fails here") },
  });
}

const cases: Readonly<Record<string, Case>> = {
  "a copy that was not restored is open": { confirmations: [], reason: undefined, admitsStaff: true },
  "a restored copy is closed": { confirmations: [false], reason: "restored", admitsStaff: false },
  "a confirmation admits the staff": { confirmations: [true], reason: "acts-to-repeat", admitsStaff: true },
  "an earlier confirmation does not open a second restore": {
    confirmations: [true, false],
    reason: "restored",
    admitsStaff: false,
  },
  "no confirmation opens a copy that is behind": {
    confirmations: [true],
    behindReason: "A witness has seen more entries.",
    reason: "behind",
    admitsStaff: false,
  },
};

for (const [title, testCase] of Object.entries(cases))
  test(title, async () => {
    const watch = createWatch(testCase);
    assert.equal(watch.current()?.reason, testCase.reason);
    if (testCase.admitsStaff) await watch.checkAdmitted();
    else await assert.rejects(watch.checkAdmitted(), isRestrictedModeError);
  });
