/** Decides whether this copy of the server may run a background task. Tasks declare their needs, as routes do. */

export interface TaskNeeds {
  /** The copy was not started with `--serve-only`, and its data folder is not retired. */
  readonly activeCopy?: boolean;
  /** As `activeCopy`, and nothing suggests that the log has entries that this copy lacks. */
  readonly completeLog?: boolean;
  /** As `completeLog`, and staff, tokens, issuers and links were confirmed after any restore. */
  readonly confirmedAccess?: boolean;
  /** As `confirmedAccess`, and the registers are open to the public. */
  readonly openOffice?: boolean;
  /** No restore awaits the decision on how its log goes on. */
  readonly decidedRestore?: boolean;
  /** The copy is not isolated, so it may send or delete things outside its data folder and database. */
  readonly outsideAccess?: boolean;
  /** No other copy has taken over this one's backup. */
  readonly notReplaced?: boolean;
  /** Among the notaries of a database, this one has the duty. A notary on embedded storage has every duty. */
  readonly duty?: string;
}

/** The needs that each condition of a copy leaves unmet. */
const unmetNeedsByCondition = {
  "serve-only": ["activeCopy", "completeLog", "confirmedAccess", "openOffice"],
  retired: ["activeCopy", "completeLog", "confirmedAccess", "openOffice"],
  behind: ["completeLog", "confirmedAccess", "openOffice"],
  restored: ["confirmedAccess", "openOffice"],
  "acts-to-repeat": ["openOffice"],
  undecided: ["decidedRestore"],
  isolated: ["outsideAccess"],
  replaced: ["notReplaced"],
} as const;

export type CopyCondition = keyof typeof unmetNeedsByCondition;

export interface TaskGate {
  /** As far as is known without waiting. */
  mayRun(needs: TaskNeeds): boolean;
  /** As `mayRun`, but first waits for the ledgers' first answers and updates the copy's state. Never rejects. */
  confirmMayRun(needs: TaskNeeds): Promise<boolean>;
}

interface TaskGateDeps {
  listConditions(): readonly (CopyCondition | false | undefined)[];
  hasDuty(duty: string): boolean;
  refresh(needs: TaskNeeds): Promise<unknown>;
}

export function createTaskGate({ listConditions, hasDuty, refresh }: TaskGateDeps): TaskGate {
  function mayRun(needs: TaskNeeds): boolean {
    const unmetNeeds = listConditions().flatMap((condition) => (condition ? unmetNeedsByCondition[condition] : []));
    return !unmetNeeds.some((need) => needs[need]) && (needs.duty === undefined || hasDuty(needs.duty));
  }

  return { mayRun, confirmMayRun: (needs) => refresh(needs).then(() => mayRun(needs)) };
}
