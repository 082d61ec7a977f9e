/**
 * Forged steps that an attacker with the notary's and the officers' keys could send straight to a ledger, bypassing the
 * rules engine. Every kind of ledger must refuse each forgery, with the reason in its `refused`.
 */
import {
  decide,
  encodeStep,
  type LedgerChange,
  type LedgerEntry,
  type LedgerHolder,
  type LedgerReason,
  type LedgerRecord,
  ledgerChangeHash,
  ledgerRecord,
  nobody,
  type Rules,
  type Step,
  signApproval,
  stepHash,
} from "../src/register/index.ts";
import { logName, type PlayedLedger, type PlayedStep } from "./register-ledger.ts";
import { names, party, signer } from "./register-people.ts";
import { firstDay } from "./register-stage.ts";

export interface Forgery {
  /** The rule that the step claims to follow. */
  readonly step: string;
  /** The signers other than the log's key. The applicant is always the thief. */
  readonly by: string;
  /** Whether a court has frozen the title before the forged step. */
  readonly freeze?: boolean;
  readonly later?: (record: LedgerRecord) => Partial<LedgerRecord>;
  readonly change?: () => Partial<LedgerChange>;
  readonly dropsMortgage?: boolean;
  readonly withoutLog?: boolean;
  /** The step claims that the title does not exist yet. */
  readonly anew?: boolean;
}

const toThief = (): Partial<LedgerRecord> => ({ holders: [{ party: party("thief"), parts: 1n }] });
const replaceA = (): Partial<LedgerChange> => ({ replaced: party("A") });

export const forgeries: readonly (Forgery & { readonly title: string; readonly refused: LedgerReason })[] = [
  {
    title: "the officers and the notary transfer a title without its owner's signature",
    step: "transfer",
    by: "thief, officer, senior, keeper",
    later: toThief,
    refused: "APPROVALS",
  },
  {
    title: "a notice step also changes the owner",
    step: "notify",
    by: "thief, officer",
    later: toThief,
    refused: "CHANGE",
  },
  {
    title: "a step that leaves a joint holding takes somebody else's share",
    step: "leave-joint",
    by: "thief, officer",
    later: toThief,
    refused: "JOINT",
  },
  {
    title: "an owner with a key is replaced as if known by name alone",
    step: "identify",
    by: "thief, officer, senior",
    later: toThief,
    change: replaceA,
    refused: "PARTY",
  },
  {
    title: "a lost key is replaced before anybody could object",
    step: "replace-key",
    by: "thief, officer, senior",
    later: toThief,
    change: replaceA,
    refused: "NOTICE",
  },
  {
    title: "the owner removes a mortgage without the lender's signature",
    step: "transfer",
    by: "A, thief, officer",
    later: () => ({ ...toThief(), rights: [] }),
    dropsMortgage: true,
    refused: "APPROVALS",
  },
  {
    title: "the owners' shares add up to more than the whole",
    step: "transfer",
    by: "A, thief, officer",
    later: ({ holders }) => ({
      holders: sorted([...holders, { party: party("thief"), parts: 1n }]),
    }),
    refused: "SHARES",
  },
  {
    title: "a frozen title is sold without the court's signature",
    step: "transfer",
    by: "A, thief, officer, senior",
    freeze: true,
    later: toThief,
    refused: "RESTRICTED",
  },
  {
    title: "a sale lacks the log's signature",
    step: "transfer",
    by: "A, thief, officer",
    withoutLog: true,
    later: toThief,
    refused: "LOG",
  },
  {
    title: "a step follows rules that are not in force",
    step: "transfer",
    by: "A, thief, officer",
    later: toThief,
    change: () => ({ rules: "5".repeat(64) }),
    refused: "RULES",
  },
  {
    title: "the notary opens a title that already exists, as its next version",
    step: "take-over",
    by: "thief, keeper",
    anew: true,
    later: ({ version }) => ({ ...toThief(), version }),
    refused: "NUMBER",
  },
  {
    title: "a notice step removes all owners, and sets the total of shares to zero",
    step: "notify",
    by: "thief, officer",
    later: () => ({ holders: [], whole: 0n }),
    refused: "SHARES",
  },
  {
    title: "a notice step adds an owner with a zero share, whose approval would then be needed",
    step: "notify",
    by: "thief, officer",
    later: ({ holders }) => ({ holders: sorted([...holders, { party: party("thief"), parts: 0n }]) }),
    refused: "SHARES",
  },
  {
    title: "a notice step adds a mortgage with the id of an existing one",
    step: "notify",
    by: "thief, officer",
    later: ({ rights }) => ({ rights: rights.flatMap((one) => [one, { ...one, party: party("thief"), rank: 2 }]) }),
    refused: "CHANGE",
  },
  {
    title: "a second mortgage has the rank of the first, whose holder is not asked",
    step: "charge",
    by: "A, thief, officer",
    later: withEntry({ rank: 1 }),
    refused: "CHANGE",
  },
  {
    title: "a sale adds an entry of a kind that the rules do not know",
    step: "transfer",
    by: "A, thief, officer",
    later: withEntry({ kind: 16 }),
    refused: "CHANGE",
  },
  {
    title: "a mortgage's amount is so large that sums would overflow",
    step: "charge",
    by: "A, thief, officer",
    later: withEntry({ amount: 2n ** 256n - 1n }),
    refused: "CHANGE",
  },
  {
    title: "a mortgage is put in the list of blocking entries (`stops`)",
    step: "charge",
    by: "A, thief, officer",
    later: (record) => ({ stops: withEntry({})(record).rights?.slice(1) ?? [] }),
    refused: "CHANGE",
  },
  {
    title: "a title is closed by a step that claims to change only blocking entries",
    step: "split",
    by: "A, thief, officer, surveyor",
    later: () => ({ state: 2 }),
    change: () => ({ keeps: true }),
    refused: "CHANGE",
  },
];

function sorted(holders: readonly LedgerHolder[]): LedgerHolder[] {
  return [...holders].sort((a, b) => (a.party < b.party ? -1 : 1));
}

/** The thief's mortgage, ranked after the existing one. */
function withEntry(said: Partial<LedgerEntry>): (record: LedgerRecord) => Partial<LedgerRecord> {
  const entry = { id: 65_537n, kind: 0, rank: 2, amount: 1n, until: 0, ...said };
  return ({ rights }) => ({ rights: [...rights, { party: party("thief"), ...entry }] });
}

/** Why the ledger refuses the forgery; undefined if it accepts it. */
export async function tryForgery(
  ledger: PlayedLedger,
  rules: Rules,
  forgery: Forgery,
  now: number = firstDay,
): Promise<LedgerReason | undefined> {
  const record = openTitle(rules, forgery.freeze === true, now);
  await ledger.adopt(rules, record);
  return ledger.take(await forge(rules, record, forgery, now));
}

/** @param record the title, as the ledger has it */
export async function forge(
  rules: Rules,
  record: LedgerRecord,
  forgery: Forgery,
  now: number = firstDay,
): Promise<PlayedStep> {
  const after = { ...record, version: 0, stops: [], ...forgery.later?.(record) };
  const change: LedgerChange = {
    rules: rules.terms,
    step: Object.keys(rules.steps).indexOf(forgery.step),
    applicant: party("thief"),
    replaced: nobody,
    keeps: false,
    notice: now,
    lapse: now + 86_400,
    ended: [],
    after: [after],
    ...forgery.change?.(),
  };
  const step: Step = {
    ...draft(rules, forgery.step, now),
    version: 1,
    ...(rules.ledger && { ledger: { ...rules.ledger, change: ledgerChangeHash(change) } }),
  };
  const signers = [...names(forgery.by), ...(forgery.withoutLog ? [] : [logName])];
  const officers = new Map(
    names(forgery.by).flatMap((name): [string, number][] => {
      const need = rules.steps[forgery.step]?.needs.findIndex((words) => words.includes(name)) ?? -1;
      return need < 0 ? [] : [[party(name), need]];
    }),
  );
  return {
    rules,
    before: forgery.anew === true ? [] : [record],
    change,
    dropped: forgery.dropsMortgage ? record.rights.map(({ id }) => id) : [],
    officers,
    step: encodeStep(step),
    approvals: await Promise.all(signers.map((name) => signApproval(stepHash(step), signer(name)))),
    now,
  };
}

function draft(rules: Rules, name: string, time: number): Step {
  const about = { register: rules.register, rules: rules.hash, record: "T1", version: 0, name };
  return { ...about, change: [], instruments: [nobody], applicant: party("thief"), at: { number: 1, time } };
}

/** A title held by "A", with a mortgage in favour of "X". */
export function openTitle(rules: Rules, isFrozen: boolean, now: number): LedgerRecord {
  const step: Step = {
    ...draft(rules, "take-over", now),
    applicant: party("keeper"),
    change: [
      { verb: "open", holders: [{ party: party("A"), share: [1, 1] }] },
      { verb: "add", kind: "mortgage", party: party("X"), amount: 100 },
      ...(isFrozen ? [{ verb: "add", kind: "freeze", party: party("court") } as const] : []),
    ],
  };
  const decision = decide({ rules, record: undefined, step, approvals: [party("keeper")], now });
  if (decision.decision !== "register") throw new Error(decision.message);
  return ledgerRecord(rules, decision.record);
}
