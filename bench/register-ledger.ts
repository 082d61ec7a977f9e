/** Times a land register on the local chain: its contract accepts sales with four approvals each. */
import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import type { Signer } from "@attestry/core";
import {
  appoint,
  commitStep,
  decide,
  encodeStep,
  landRules,
  ledgerStep,
  parseRules,
  partyOf,
  type RecordState,
  type Rules,
  type Step,
  signApproval,
  stepHash,
} from "@attestry/core/register";
import { type ApprovedStep, anvilAccountKey, anvilChainId, startAnvil } from "@attestry/ledger";
import { createAccount, deployContract, deployRegister, openRegisterLedger } from "@attestry/ledger/evm";
import { createIssuer } from "../packages/server/test-kit/notary.ts";
import { type Bench, measureTime } from "./figure.ts";
import { measureP256VerifyRate } from "./limits.ts";

export const benchRegisterLedger: Bench = async ({ quick }) => {
  const [ana, ben, officer, logSigner] = [0, 1, 2, 3].map(() => createIssuer().signer) as [
    Signer,
    Signer,
    Signer,
    Signer,
  ];
  const chain = await startAnvil();
  try {
    const options = { url: chain.url, chainId: anvilChainId, account: createAccount(anvilAccountKey), finality: 0 };
    const { contract: consortium } = await deployContract(options);
    const contract = await deployRegister(options, consortium);
    const ledger = await openRegisterLedger(options, contract, partyOf(logSigner.publicKey));
    const officials = { keeper: [partyOf(logSigner.publicKey)], officer: [partyOf(officer.publicKey)] };
    const rules = parseRules(appoint(landRules, officials, undefined, ledger.address));
    await ledger.follow(rules);
    const sales = await Promise.all(
      Array.from({ length: quick ? 300 : 1500 }, (_, index) =>
        createSale(rules, String(index), [ana, ben, officer, logSigner]),
      ),
    );
    await ledger.adopt(
      rules,
      sales.flatMap(({ before }) => before),
      logSigner,
    );
    await ledger.send(rules, sales.slice(0, 100), logSigner); // warm-up
    const rest = sales.slice(100);
    const chainStartSeconds = processorSecondsOf(chain.pid);
    const { wallSeconds, cpuSeconds } = await measureTime(() => ledger.send(rules, rest, logSigner));
    const chainTime = processorSecondsOf(chain.pid) - chainStartSeconds;
    for (const { before, change } of rest) {
      const ledgerRecord = await ledger.read(before[0]?.name ?? "", 2);
      if (ledgerRecord === undefined) throw new Error(`The contract did not take step ${change.step}.`);
    }
    return [
      {
        name: "registers on the local chain: sales with four approvals each, in blocks",
        value: rest.length / wallSeconds,
        unit: "steps/s",
        limit: {
          name: "their four P-256 checks, one core",
          value: (await measureP256VerifyRate()) / availableParallelism() / 4,
        },
        target: { of: "value", atLeast: 300 },
      },
      {
        name: "registers on the local chain: processor time of such a sale at the notary, which sends it",
        value: (cpuSeconds / rest.length) * 1e6,
        unit: "µs",
      },
      {
        name: "registers on the local chain: processor time of such a sale at the chain",
        value: (chainTime / rest.length) * 1e6,
        unit: "µs",
      },
    ];
  } finally {
    await chain.close();
  }
};

/** Processor seconds of another process; available only on Linux (proc_pid_stat(5)). */
function processorSecondsOf(pid = 0): number {
  try {
    const [, fields = ""] = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ");
    const [user = 0, system = 0] = fields.split(" ").slice(11, 13).map(Number);
    return (user + system) / 100;
  } catch {
    return Number.NaN;
  }
}

/** A sale of the whole title from the first signer to the second, with everybody's approval. */
async function createSale(
  rules: Rules,
  number: string,
  signers: readonly [Signer, Signer, ...Signer[]],
): Promise<ApprovedStep> {
  const [seller, buyer] = signers.map(({ publicKey }) => partyOf(publicKey)) as [string, string];
  const now = Math.floor(Date.now() / 1000);
  const stepFields = { register: "land", rules: rules.hash, record: number, instruments: ["1".repeat(64)] };
  const stamp = { number: 1, time: now };
  const opening: Step = {
    ...stepFields,
    version: 0,
    name: "take-over",
    change: [{ verb: "open", holders: [{ party: seller, share: [1, 1] }] }],
    applicant: rules.officials["keeper"]?.[0] ?? "",
    at: stamp,
  };
  const decision = decide({ rules, record: undefined, step: opening, approvals: [opening.applicant], now });
  const { record } = decision as { readonly record: RecordState };
  const draft: Step = {
    ...stepFields,
    version: 1,
    name: "transfer",
    change: [{ verb: "move", from: { party: seller }, to: { party: buyer }, share: [1, 1] }],
    applicant: buyer,
    at: stamp,
  };
  const step = commitStep({ rules, record, step: draft, now });
  const approvals = await Promise.all(signers.map((signer) => signApproval(stepHash(step), signer)));
  const parties = approvals.map(({ key }) => partyOf(key));
  return { ...ledgerStep({ rules, record, step, approvals: parties, now }), step: encodeStep(step), approvals };
}
