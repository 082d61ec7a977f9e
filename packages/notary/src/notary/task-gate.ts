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

/** The needs that each condition of a copy leaves unmet. The first match is the reason for a refusal. */
const rules = [
  { condition: "serve-only", unmet: ["activeCopy", "completeLog", "confirmedAccess", "openOffice"] },
  { condition: "retired", unmet: ["activeCopy", "completeLog", "confirmedAccess", "openOffice"] },
  { condition: "behind", unmet: ["completeLog", "confirmedAccess", "openOffice"] },
  { condition: "restored", unmet: ["confirmedAccess", "openOffice"] },
  { condition: "acts-to-repeat", unmet: ["openOffice"] },
  { condition: "undecided", unmet: ["decidedRestore"] },
  { condition: "isolated", unmet: ["outsideAccess"] },
  { condition: "replaced", unmet: ["notReplaced"] },
] as const;

export type CopyCondition = (typeof rules)[number]["condition"];
type CopyConditions = readonly (CopyCondition | false | undefined)[];
type Refusal = CopyCondition | "no-duty";

export interface TaskGate {
  /** Why the task may not run, as far as is known without waiting. Undefined if it may run. */
  findRefusal(needs: TaskNeeds): Refusal | undefined;
  mayRun(needs: TaskNeeds): boolean;
  /** As `mayRun`, but first waits for the ledgers' first answers and updates the copy's state. Never rejects. */
  confirmMayRun(needs: TaskNeeds): Promise<boolean>;
}

interface TaskGateDeps {
  listConditions(): CopyConditions;
  hasDuty(duty: string): boolean;
  refresh(needs: TaskNeeds): Promise<unknown>;
}

function decideRefusal(needs: TaskNeeds, conditions: CopyConditions, hasDuty: boolean): Refusal | undefined {
  for (const { condition, unmet } of rules)
    if (conditions.includes(condition) && unmet.some((need) => needs[need])) return condition;

  return hasDuty ? undefined : "no-duty";
}

export function createTaskGate({ listConditions, hasDuty, refresh }: TaskGateDeps): TaskGate {
  const findRefusal: TaskGate["findRefusal"] = (needs) =>
    decideRefusal(needs, listConditions(), needs.duty === undefined || hasDuty(needs.duty));
  const mayRun: TaskGate["mayRun"] = (needs) => findRefusal(needs) === undefined;

  return { findRefusal, mayRun, confirmMayRun: (needs) => refresh(needs).then(() => mayRun(needs)) };
}
