/** Rule files and logged actions about a recovery, without a notary. Each name stands for a key. */
import { readFileSync } from "node:fs";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { type RecoveryStatement, recoveryStatementHash } from "@attestry/core/internal/recovery";
import { parseRules, type Rules, signApproval, type WrittenApproval, writeApproval } from "@attestry/core/register";
import { names, party, signer } from "../../core/test-kit/register-people.ts";
import type { ActionName, RecordedAction } from "../../notary/src/access/action-event.ts";
import { type Stub, stub } from "../../server/test-kit/cases.ts";
import { describeKeyReplacement } from "../src/records/recovery/judge-recovery.ts";
import { actionByStatementKind } from "../src/records/recovery/recovery-history.ts";
import type { RegisterContext, WriteLock } from "../src/store/state/register-context.ts";

export const daySeconds = 86_400;

const land = JSON.parse(readFileSync(new URL("../../core/src/register/rules/land.json", import.meta.url), "utf8"));

/** A change needs one of the officers and one of the seniors. Both are lists such as "Ana, Bo". */
export function ruleTextOf(officers: string, seniors: string, changes: object = {}): string {
  const officials = {
    ...land.officials,
    keeper: [party("notary")],
    officer: names(officers).map(party),
    senior: names(seniors).map(party),
  };
  return JSON.stringify({ ...land, version: 1, amend: ["officer", "senior"], officials, ...changes });
}

export const rulesOf = (...args: Parameters<typeof ruleTextOf>): Rules => parseRules(ruleTextOf(...args));

export const actionOf = (action: ActionName, facts: RecordedAction["facts"] = {}): RecordedAction => ({
  ...stub<RecordedAction>({ action, time: 0, event: encodeUtf8(action) }),
  facts: { register: "land", ...facts },
  details: {},
});

/** Gives the actions the entries 10, 20, and so on. */
export const inLog = (actions: readonly RecordedAction[]): RecordedAction[] =>
  actions.map((action, index) => ({ ...action, entryIndex: 10 * (index + 1) }));

export const approve = async (name: string, hash: string): Promise<WrittenApproval> =>
  writeApproval(await signApproval(hash, signer(name)));

export async function signed(
  name: string,
  kind: RecoveryStatement["kind"],
  about: string,
  previousKey?: string,
): Promise<RecordedAction> {
  const signature = await approve(name, recoveryStatementHash({ register: "land", kind, about, previousKey }));
  return { ...actionOf(actionByStatementKind[kind]), details: { about, signature: JSON.stringify(signature) } };
}

/** Ana and Eva make "sheet" the recovery key. */
export const signSheet = (): Promise<RecordedAction[]> =>
  Promise.all(["Ana", "Eva"].map((name) => signed(name, "key", party("sheet"))));

/** At time 0: Ida and Joe are to succeed Ana and Eva. */
export const announced: RecordedAction = actionOf("recovery-announced", {
  changes: describeKeyReplacement(rulesOf("Ana", "Eva"), rulesOf("Ida", "Joe")),
});
export const announcementId: string = encodeHex(sha256(announced.event));
export const completed: RecordedAction = actionOf("office-recovered", {
  announcement: announcementId,
  proposal: rulesOf("Ida", "Joe").draft,
});

/** A register that has always had these rules. */
export function createContext(
  rules: Rules,
  actions: readonly RecordedAction[],
  members: Stub<WriteLock> = {},
): RegisterContext {
  const lock = stub<WriteLock>({
    ruleBook: { current: () => ({ rules }), history: () => [{ rules, entryIndex: 0 }] },
    listActions: async () => inLog(actions),
    now: () => 0,
    ...members,
  });
  return Object.assign(stub<RegisterContext>({ transact: (change) => change(lock) }), lock);
}
