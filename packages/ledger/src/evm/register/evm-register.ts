/** Implements `RegisterLedger` for Ethereum-family chains, by calling an `AttestryRegister` contract through a node. */

import { AttestryError, decodeHex, type Signer } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import type { LedgerReason, LedgerRecord, Rules } from "@attestry/core/register";
import { decodeErrorResult, encodeDeployData, encodeFunctionData, hexToString } from "viem";
import artifact from "../../../contracts/AttestryRegister.json" with { type: "json" };
import { ledgerRefusalError } from "../../ledger-errors.ts";
import { type ApprovedStep, admissionTtlSeconds, type RegisterLedger } from "../../register-ledger.ts";
import { readBlockPosition } from "../anchor-position.ts";
import { createAnchorProver } from "../anchor-prover.ts";
import type { Hex } from "../anchors-contract.ts";
import { connectToContract, parseAddress } from "../connect-contract.ts";
import { readEventPages } from "../event-pages.ts";
import type { EvmAccount } from "../evm-account.ts";
import { type EvmConnection, type Finality, findFinality, readFinalBlock } from "../finality.ts";
import { findStall } from "../find-stall.ts";
import { readFollowingHeaders } from "../later-headers.ts";
import { createChainClient, type Nodes, toQuantity } from "../rpc-client.ts";
import { callRpc, checkRpcResult, countSchema, hexSchema } from "../rpc-results.ts";
import { sendVote } from "../send-vote.ts";
import { transact } from "../transact.ts";
import { createBatchSender } from "./batch-sender.ts";
import { canCheckApproval, encodeBackfillCall, encodeTakeCall } from "./encode-calls.ts";
import { createHeadReader } from "./head-reader.ts";
import { createTakenEventFilter, parseTakenEvents, readAcceptedSteps } from "./read-accepted-steps.ts";
import { abi } from "./register-abi.ts";
import { readRuleApprovals } from "./rule-approvals.ts";
import { encodeRuleTable, hashOfRules, type RuleTable } from "./rule-table.ts";

export interface EvmRegisterOptions {
  readonly url: Nodes;
  readonly chainId: number;
  /**
   * Pays for transactions. Rules need the approval of more than half of the anchor contract's members; this account
   * supplies one of those approvals.
   */
  readonly account: EvmAccount;
  /** As `EvmLedgerOptions.finality`. */
  readonly finality?: Finality | undefined;
}

/**
 * Deploys a contract for one register; it accepts nothing until it has rules.
 * @param consortium the anchors' contract
 * @throws POLICY_LEDGER, UNAVAILABLE_LEDGER
 */
export async function deployRegister(
  { url, chainId, account }: EvmRegisterOptions,
  consortium: string,
): Promise<string> {
  const args = [parseAddress(consortium)] as const;
  const data = encodeDeployData({ abi, bytecode: artifact.bytecode as Hex, args });
  const { createdContract } = await transact(
    { rpc: createChainClient(url, { chainId }), chainId, account, getCallData: async () => data },
    50,
  );
  if (createdContract === undefined) throw ledgerRefusalError("refused", "The node created no contract.");
  return createdContract.toLowerCase();
}

/** Milliseconds between polls of a transaction. */
const pollIntervalMs = 20;
/** Records imported per batch: about 60,000 gas each. */
const backfillBatchSize = 100;
/** Steps prepared per batch: about as many as fit in a transaction. */
const stepBatchSize = 35;
/** Milliseconds to wait for new rules to become final before the caller has to retry. */
const finalityTimeoutMs = 10_000;

/**
 * @param contract 0x and 40 digits
 * @param log the party whose key admits steps
 * @throws as `connect`
 */
export async function openRegisterLedger(
  options: EvmRegisterOptions,
  contract: string,
  log: string,
): Promise<RegisterLedger> {
  const { url, chainId, account } = options;
  const code = artifact.runtimeBytecode as Hex;
  const contractRef = await connectToContract({ url, chainId, contract }, "AttestryRegister", code);
  const finality = options.finality ?? (await findFinality(contractRef.rpc));
  const connection: EvmConnection = { ...contractRef, finality };
  const { rpc } = contractRef;
  const to = contractRef.contract;
  const address = { chainId, contract: contract.slice(2).toLowerCase() };
  const ruleTablesByVersion = new Map<number, RuleTable>(); // by the rules' versions
  const ruleTableOf = (rules: Rules): RuleTable => {
    const table = ruleTablesByVersion.get(rules.version) ?? encodeRuleTable(rules, log);
    ruleTablesByVersion.set(rules.version, table);
    return table;
  };
  const sender = { rpc, chainId, account, to };
  const send = async (data: Hex): Promise<void> =>
    void (await transact({ ...sender, getCallData: async () => data }, pollIntervalMs));
  const headReader = createHeadReader(connection);
  const sendBatched = createBatchSender(sender);

  /** Encodes all calls, with log signatures that are valid for a limited time. */
  async function encodeTakeCalls(rules: Rules, steps: readonly ApprovedStep[], logSigner: Signer): Promise<Hex[]> {
    const { time } = await readBlockPosition(rpc, "latest");
    const expiresAtSeconds = Math.max(time, Math.floor(Date.now() / 1000)) + admissionTtlSeconds;
    return Promise.all(
      steps.map((step) => encodeTakeCall(rules, ruleTableOf(rules), step, logSigner, expiresAtSeconds)),
    );
  }

  async function simulateCall(data: Hex, block = "latest"): Promise<{ result: Hex } | { revert: string | undefined }> {
    const response = await rpc.ask("eth_call", [{ from: account.address, to, data }, block]);
    if ("result" in response) return { result: checkRpcResult(response.result, hexSchema, "eth_call") };
    if (response.error.revert !== undefined) return { revert: response.error.revert };
    throw ledgerRefusalError("refused", `The node at ${rpc.node} cannot execute the call: ${response.error.message}`);
  }

  async function readRulesHash(block = "latest"): Promise<Hex> {
    const data = encodeFunctionData({ abi, functionName: "rulesHash" });
    return callRpc(rpc, hexSchema, "eth_call", { to, data }, block);
  }

  async function readRulesVersion(): Promise<number> {
    const data = encodeFunctionData({ abi, functionName: "rulesVersion" });
    return callRpc(rpc, countSchema, "eth_call", { to, data }, "latest");
  }

  /**
   * Waits until the rules with this hash are in a final block.
   * @throws UNAVAILABLE_LEDGER after `finalityTimeoutMs`
   */
  async function awaitFinal(hash: Hex): Promise<void> {
    async function isFinal(): Promise<boolean> {
      const finalBlock = await readFinalBlock(rpc, finality);
      return finalBlock !== undefined && (await readRulesHash(toQuantity(finalBlock))) === hash;
    }
    if (await waitFor(isFinal, finalityTimeoutMs, pollIntervalMs)) return;
    const message = "The register's new rules are on the ledger, in a block that is not final yet.";
    throw new AttestryError("UNAVAILABLE_LEDGER", message, { data: { node: rpc.node } });
  }

  /** Resolves if the rules are in force afterwards, whoever's vote has decided. @throws as `RegisterLedger.follow` */
  async function voteForRules(table: RuleTable, hash: Hex): Promise<void> {
    const isCarried = async (): Promise<boolean> => (await readRulesHash()) === hash;
    const data = encodeFunctionData({ abi, functionName: "approveRules", args: [table] });
    const trialResult = await simulateCall(data);
    if ("revert" in trialResult) {
      if (await isCarried()) return; // the contract refuses a vote for the rules that it has just adopted
      throw rulesRefusedError(trialResult.revert, account.address, await readRulesVersion());
    }

    // This is repeated until the others have approved, and each transaction would be paid for.
    const { missingMembers, needed } = await readRuleApprovals(contractRef, hash);
    if (missingMembers.includes(account.address) || needed <= 0) await sendVote(() => send(data), isCarried);
    if (await isCarried()) return;
    const message = "More than half of the contract's members must approve the register's rules.";
    throw ledgerRefusalError("rules-unapproved", message);
  }

  /** The records at version 1 that are not on the ledger yet. */
  async function findMissingRecords(records: readonly LedgerRecord[]): Promise<LedgerRecord[]> {
    const firstVersions = new Map(
      records.filter(({ version }) => version === 1).map((record) => [record.name, record]),
    );
    const storedHeads = await headReader.readLatest(
      [...firstVersions.keys()].map((record) => ({ record, version: 1 })),
    );
    return [...firstVersions.values()].filter((_, index) => storedHeads[index] === undefined);
  }

  async function backfillRecords(rules: Rules, records: readonly LedgerRecord[], signer: Signer): Promise<void> {
    const missingRecords = await findMissingRecords(records);
    for (let offset = 0; offset < missingRecords.length; offset += backfillBatchSize)
      await send(
        await encodeBackfillCall(
          address,
          ruleTableOf(rules),
          missingRecords.slice(offset, offset + backfillBatchSize),
          signer,
        ),
      );
  }

  return {
    address,
    async follow(rules) {
      const table = ruleTableOf(rules);
      const hash = hashOfRules(table);
      if ((await readRulesHash()) !== hash) await voteForRules(table, hash);
      await awaitFinal(hash);
    },
    async readMissingApprovals(rules) {
      if ((await readRulesVersion()) >= rules.version) return undefined;
      const { missingMembers, needed } = await readRuleApprovals(contractRef, hashOfRules(encodeRuleTable(rules, log)));
      const members = missingMembers.filter((member) => member !== account.address); // `follow` gives that approval
      const neededOfOthers = needed - (missingMembers.length - members.length);
      return neededOfOthers > 0 ? { members, needed: neededOfOthers } : undefined;
    },
    readHealth: async (rules) => ({
      nodeProblems: (await rpc.listNodeProblems?.()) ?? [],
      hasRules: (await readRulesHash()) === hashOfRules(encodeRuleTable(rules, log)),
      rulesVersion: await readRulesVersion(),
      stall: await findStall(connection, account.address),
    }),
    async send(rules, steps, signer) {
      await backfillRecords(
        rules,
        steps.flatMap(({ before }) => before),
        signer,
      );
      // The next batch is prepared while the node executes this one.
      const inFlight: Promise<void>[] = [];
      for (let offset = 0; offset < steps.length; offset += stepBatchSize) {
        const calls = await encodeTakeCalls(rules, steps.slice(offset, offset + stepBatchSize), signer);
        const batchPromise = sendBatched(calls);
        batchPromise.catch(() => {}); // harmless: awaited elsewhere; reported below
        inFlight.push(batchPromise);
        if (inFlight.length > 2) await inFlight.shift();
      }
      await Promise.all(inFlight);
    },
    adopt: backfillRecords,
    announce: (record, step) =>
      send(encodeFunctionData({ abi, functionName: "announce", args: [`0x${record}`, `0x${step}`] })),
    async ask(rules: Rules, step: ApprovedStep, signer: Signer): Promise<LedgerReason | undefined> {
      const [data] = (await encodeTakeCalls(rules, [step], signer)) as [Hex];
      const result = await simulateCall(data);
      return "revert" in result ? (revertReasonOf(result.revert) as LedgerReason) : undefined;
    },
    canCheck: canCheckApproval,
    read: headReader.read,
    readBack: (rules) => readAcceptedSteps(rpc, address, rules),
    async blockOf(record, version) {
      const versionWord = version.toString(16).padStart(64, "0");
      for await (const page of readEventPages(rpc, await createTakenEventFilter(rpc, to, `0x${record}`))) {
        const event = parseTakenEvents(page).find(({ data }) => data.slice(2, 66) === versionWord);
        if (event !== undefined) return event.blockNumber;
      }
      return undefined;
    },
    async prove(subject, version, head) {
      const finalBlock = await readFinalBlock(rpc, finality);
      const position = await readBlockPosition(rpc, finalBlock === undefined ? "latest" : toQuantity(finalBlock));
      const target = { origin: subject, size: version, rootHash: decodeHex(head) };
      const proven = await createAnchorProver(`chain ${chainId}`).collect(connection, target, position);
      return { ...proven, laterHeaders: await readFollowingHeaders(connection, proven.proof) };
    },
  };
}

/** @param version the version of the rules that the ledger uses */
function rulesRefusedError(revert: string | undefined, account: string, version: number): AttestryError {
  const reason = revertReasonOf(revert);
  if (reason === "RulesNotNewer")
    return ledgerRefusalError("other-rules", `The ledger uses version ${version} of the register's rules.`, {
      version,
    });
  if (reason === "RulesAltered")
    return ledgerRefusalError(
      "altered-rules",
      "The ledger knows these rules with their steps or entries in another order.",
    );
  const message = `The account ${account} is not a member of the contract, whose members decide about the register's rules.`;
  return ledgerRefusalError("not-a-member", `${message} (${reason})`);
}

function revertReasonOf(revert: string | undefined): string {
  try {
    const { errorName, args } = decodeErrorResult({ abi, data: revert as Hex });
    return errorName === "Refused" ? hexToString(args[0], { size: 32 }) : errorName;
  } catch {
    return "no reason given"; // harmless: probe
  }
}
