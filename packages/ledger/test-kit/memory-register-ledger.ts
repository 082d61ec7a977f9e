/** An in-memory register ledger that decides as the contract does, for testing how a notary uses a ledger. */
import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import {
  entryNumber,
  type Hash,
  headOf,
  type LedgerReason,
  type LedgerRecord,
  liftedBy,
  liftsOf,
  NotTaken,
  partyOf,
  type Rules,
  takeStep,
} from "@attestry/core/register";
import type { AcceptedStep, ApprovedStep, RegisterLedger } from "../src/register-ledger.ts";

export interface MemoryRegisterLedger extends RegisterLedger {
  /** Replays every step that was ever sent, as anybody could. Returns how many steps the ledger accepted. */
  replay(): number;
}

/** A step that the log admitted, and for which rules. */
interface Admitted {
  readonly rules: Rules;
  readonly sent: ApprovedStep;
}

/** @param contract 40 hexadecimal digits */
export function createMemoryRegisterLedger(contract: string = "5a".repeat(20)): MemoryRegisterLedger {
  const heads = new Map<string, Hash>();
  const announced = new Map<string, number>();
  const admitted: Admitted[] = [];
  const taken: AcceptedStep[] = [];
  let inForce: Rules | undefined;
  const put = (record: LedgerRecord): void => void heads.set(`${record.name} ${record.version}`, headOf(record));
  const isInForce = (rules: Rules): boolean => tableOf(rules) === (inForce && tableOf(inForce));

  function take({ rules, sent }: Admitted): LedgerReason | undefined {
    const { before, change, dropped, approvals } = sent;
    const [own] = change.after as [LedgerRecord];
    const step = encodeHex(sha256(sent.step));
    const signed = approvals.map(({ key }) => partyOf(key));
    const log = signed.at(-1) as string; // the log signs last
    if (!isInForce(rules)) return "RULES";
    const isNewest = ({ name, version }: LedgerRecord): boolean => !heads.has(`${name} ${version + 1}`);
    if (!before.every((one) => heads.get(`${one.name} ${one.version}`) === headOf(one) && isNewest(one)))
      return "VERSION";
    try {
      const now = Math.floor(Date.now() / 1000);
      const lifts = liftedBy(liftsOf(approvals), rules).map(entryNumber);
      const about = { rules, log, before, change, dropped, lifts, step, signed, now };
      const after = takeStep({ ...about, announced: announced.get(`${own.name} ${step}`) });
      if (after.some(({ name, version }) => heads.has(`${name} ${version}`))) return "NUMBER";
      for (const record of after) put(record);
      taken.push({ step: sent.step, approvals: approvals.slice(0, -1) });
      return undefined;
    } catch (error) {
      if (error instanceof NotTaken) return error.reason;
      throw error;
    }
  }

  const ledger: MemoryRegisterLedger = {
    address: { chainId: 1, contract },
    async follow(rules) {
      if (isInForce(rules)) return;
      if (inForce !== undefined && inForce.version >= rules.version)
        throw new AttestryError("POLICY_LEDGER", "The ledger goes by newer rules.", {
          data: { reason: "other-rules", version: inForce.version },
        });
      inForce = rules;
    },
    readHealth: async (rules) => ({
      hasRules: isInForce(rules),
      rulesVersion: inForce?.version ?? 0,
      nodeProblems: [],
    }),
    async send(rules, steps) {
      await ledger.adopt(
        rules,
        steps.flatMap(({ before }) => before),
        undefined as never,
      );
      for (const sent of steps) {
        admitted.push({ rules, sent });
        take({ rules, sent });
      }
    },
    async adopt(_, records) {
      for (const one of records) if (one.version === 1 && !heads.has(`${one.name} 1`)) put(one);
    },
    announce: async (record, step) => void announced.set(`${record} ${step}`, Math.floor(Date.now() / 1000)),
    ask: async (rules, sent) => take({ rules, sent }),
    canCheck: () => true,
    async read(record, version) {
      const head = heads.get(`${record} ${version}`);
      return head === undefined ? undefined : { head, state: "final" };
    },
    async *readBack() {
      for (const step of taken.toReversed()) yield [step];
    },
    blockOf: async () => undefined,
    async prove() {
      throw new AttestryError("UNAVAILABLE_LEDGER", "This ledger proves nothing.");
    },
    replay: () => admitted.filter((one) => take(one) === undefined).length,
  };
  return ledger;
}

function tableOf({ version, terms, officials }: Rules): string {
  return JSON.stringify([version, terms, officials]);
}
