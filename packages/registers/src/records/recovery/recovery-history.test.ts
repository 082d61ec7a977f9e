import assert from "node:assert/strict";
import { test } from "node:test";
import type { Rules } from "@attestry/core/register";
import { names, party } from "../../../../core/test-kit/register-people.ts";
import type { RecordedAction } from "../../../../notary/src/access/action-event.ts";
import { testCases } from "../../../../server/test-kit/cases.ts";
import {
  actionOf,
  announced,
  announcementId,
  completed,
  daySeconds,
  inLog,
  rulesOf,
  signed,
  signSheet,
} from "../../../test-kit/recovery-log.ts";
import { readRecoveryHistory } from "./recovery-history.ts";

const read = (actions: RecordedAction[], rules = rulesOf("Ana", "Eva"), entryIndex = 0) =>
  readRecoveryHistory("land", [{ rules, entryIndex }], inLog(actions));
const joined = (name: string): RecordedAction => actionOf("staff-joined", { id: name, name, passkey: party(name) });
const onlyAna = rulesOf("Ana", "", { amend: ["officer"] });
const sheet = await signSheet();

testCases(
  "a recovery key counts",
  async ({ by, rules }: { by: string; rules?: Rules }) => {
    const signatures = await Promise.all(names(by).map((name) => signed(name, "key", party("sheet"))));
    return (await read([joined("clerk"), ...signatures], rules)).keys.length > 0;
  },
  {
    "with a holder of each office": [{ by: "Ana, Eva" }, true],
    "not with two holders of one office": [{ by: "Ana, Bo", rules: rulesOf("Ana, Bo", "Eva") }, false],
    "not while an office is vacant": [{ by: "Ana, Bo", rules: rulesOf("Ana, Bo", "") }, false],
    "if staff second the only approver": [{ by: "Ana, clerk", rules: onlyAna }, true],
    "not if she seconds herself": [{ by: "Ana, Ana", rules: onlyAna }, false],
    "not if a stranger seconds her": [{ by: "Ana, Mal", rules: onlyAna }, false],
    "not if staff have made it": [{ by: "clerk, Ana", rules: onlyAna }, false],
    "not if staff stand in for a fellow approver": [
      { by: "Ana, clerk", rules: rulesOf("Ana, Bo", "", { amend: ["officer"] }) },
      false,
    ],
  },
);

test("old signatures do not bring a replaced key back", async () => {
  const newSheet = await Promise.all(["Ana", "Eva"].map((name) => signed(name, "key", party("new"), party("sheet"))));
  assert.equal((await read([...sheet, ...newSheet, ...sheet])).keys.at(-1)?.party, party("new"));
});

test("a new key ends the other proposals", async () =>
  assert.equal((await read([await signed("Ana", "key", party("other")), ...sheet])).proposedKeys.size, 0));

test("only the recovery key approves as such", async () =>
  assert.deepEqual((await read([...sheet, await signed("Ana", "approval", announcementId)])).keyApprovals, []));

const address = await signed("Ana", "address", "ana@example.org");
testCases("an address counts", async (action: RecordedAction) => (await read([action])).addresses.size > 0, {
  "from a holder": [address, true],
  "not from a stranger": [await signed("Mal", "address", "mal@example.org"), false],
  "not from the notary": [await signed("notary", "address", "it@example.org"), false],
  "not with the signature of another": [
    { ...address, details: { ...address.details, about: "mal@example.org" } },
    false,
  ],
  "not for another register": [{ ...address, facts: { register: "births" } }, false],
});

test("a statement from before its signer's appointment does not count", async () =>
  assert.equal((await read([address], undefined, 15)).addresses.size, 0));

const objection = await signed("Ana", "objection", announcementId);
testCases(
  "the objection's entry",
  async (actions: RecordedAction[]) => (await read(actions)).announcements[0]?.objection?.entryIndex,
  {
    "is that of a holder's first": [[announced, objection, objection], 20],
    "none by a successor": [[announced, await signed("Ida", "objection", announcementId)], undefined],
    "none before the announcement": [[objection, announced], undefined],
    "none about another announcement": [[announced, await signed("Ana", "objection", "0".repeat(64))], undefined],
    "none after the recovery": [[announced, completed, objection], undefined],
    "one after another recovery": [[announced, actionOf("office-recovered"), objection], 30],
  },
);

const longAgo = (action: RecordedAction, seconds = 90 * daySeconds): RecordedAction => ({ ...action, time: -seconds });
const invited = (role: string): RecordedAction => actionOf("staff-invited", { id: "clerk", roles: [role] });
const clerk = longAgo(joined("clerk"));
testCases(
  "a recovery is acknowledged",
  async (given: { by?: string; before?: RecordedAction[]; after?: RecordedAction[]; appointedEntry?: number }) => {
    const { by = "clerk", before = [], after = [completed], appointedEntry = 1 } = given;
    const actions = [...before, announced, ...after, await signed(by, "acknowledgment", announcementId)];
    const files = [
      { rules: rulesOf("", ""), entryIndex: 0 },
      { rules: rulesOf("Ana", "Eva"), entryIndex: appointedEntry },
    ];
    return (await readRecoveryHistory("land", files, inLog(actions))).announcements[0]?.acknowledgment !== undefined;
  },
  {
    "by a former holder": [{ by: "Ana" }, true],
    "not in advance": [{ by: "Ana", after: [] }, false],
    "by staff of 90 days": [{ before: [invited("registrar"), clerk] }, true],
    "not by newer staff": [{ before: [longAgo(clerk, 90 * daySeconds - 1)] }, false],
    "by staff from before the first officers": [{ before: [joined("clerk")], appointedEntry: 15 }, true],
    "not by somebody who was an administrator": [{ before: [invited("administrator"), clerk] }, false],
    "by somebody who became one later": [
      { before: [clerk], after: [completed, { ...invited("administrator"), time: 1 }] },
      true,
    ],
    "by staff whose id an administrator's token has too": [
      { before: [{ ...invited("administrator"), action: "token-added" }, clerk] },
      true,
    ],
    "not by a passkey that never joined": [{ before: [{ ...clerk, action: "staff-passkey-reset" }] }, false],
    "not by a successor": [{ by: "Ida", before: [longAgo(joined("Ida"))] }, false],
  },
);
