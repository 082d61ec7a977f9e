import { testCases } from "../../../test-kit/cases.ts";
import { birch } from "../../../test-kit/pairing-stubs.ts";
import type { Pairing } from "./pairing-store.ts";
import { listAwaitingRenewal } from "./renewed-pairings.ts";

/** Only the first was ever active. */
function listIds(rows: readonly Partial<Pairing>[]): string {
  const common = { state: "confirmed", since: 0, asksToCosign: true, keysId: "", partner: birch } as const;
  const pairings = rows.map((row, index): Pairing => ({ ...common, id: String(index), ...row }));
  return listAwaitingRenewal({ pairings, confirmedIds: pairings.map(({ id }) => id), activatedIds: ["0"] })
    .map(({ id }) => id)
    .join();
}

const renewed = { state: "ended", endedBy: "renewal" } as const;
const ended = { state: "ended", endedBy: "us" } as const;

testCases("an earlier pairing's cosignature stays required", listIds, {
  "while its renewal waits": [[renewed, {}], "0"],
  "also after a second attempt": [[renewed, renewed, {}], "0"],
  "not once the renewal is active": [[renewed, { state: "active" }], ""],
  "not if the renewal asks for none": [[renewed, { asksToCosign: false }], ""],
  "not if it asked for none": [[{ ...renewed, asksToCosign: false }, {}], ""],
  "not if it is no longer trusted": [[{ ...renewed, state: "withdrawn" }, {}], ""],
  "not if a person has ended the pairing in between": [[renewed, ended, {}], ""],
  "not for another office's sake": [[renewed, ended, { partner: { ...birch, url: "https://elm.example" } }], ""],
});
