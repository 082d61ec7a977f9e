/**
 * Who may send transactions to a Besu chain, where gas is free: the plan's `maySend`, and Besu's local account
 * permissioning. A node applies its list to the transactions that it takes and to the blocks that it makes, but not to
 * other nodes' blocks (Besu's TransactionValidationParams). So members whose lists differ stay on one chain.
 */
import { v } from "@attestry/core/internal/schema";
import { callRpc } from "@attestry/ledger/internal/answers";
import type { EvmNetwork } from "../evm/evm-network.ts";
import { listLocalAddresses } from "../evm/node-addresses.ts";
import type { EvmAccess } from "../evm/open-chain-access.ts";
import { isLocalTrial, networkPathsOf, writePlan } from "../network-folder.ts";
import type { SettingSpec } from "../network-kind.ts";
import { createOperatorRpc } from "./operator-auth.ts";

/** A plan without the setting lets anyone send. */
export const maySendSetting: SettingSpec = {
  initialValue: () => "members",
  description: 'anyone, members, or members and further accounts, as in "members, 0x…, 0x…"',
  accepts: (value) =>
    value === undefined || (typeof value === "string" && /^(anyone|members(\s*,\s*0x[0-9a-fA-F]{40})*)$/.test(value)),
};

/** The accounts in lower case, without the duplicates that Besu refuses. Undefined if anyone may send. */
export function listAllowedSenders({ plan, cards }: Pick<EvmNetwork, "plan" | "cards">): string[] | undefined {
  const [rule, ...further] = String(plan.settings["maySend"] ?? "anyone").split(/\s*,\s*/);
  if (rule === "anyone") return undefined;
  return [...new Set([...cards.map(({ account }) => account), ...further].map((account) => account.toLowerCase()))];
}

/** Adds the account to the plan, and to a trial's running nodes. @returns what remains to be done on real machines */
export async function allowSender({ network }: EvmAccess, account: string): Promise<string | undefined> {
  const senders = listAllowedSenders(network);
  if (senders === undefined) return undefined;
  const { settings } = network.plan;
  const plan = senders.includes(account.toLowerCase())
    ? network.plan
    : { ...network.plan, settings: { ...settings, maySend: `${settings["maySend"]}, ${account}` } };
  await writePlan(network, plan);
  await updateTrialSenders({ ...network, plan });
  if (isLocalTrial(network)) return undefined;
  return (
    `The account is under maySend in ${networkPathsOf(network.path).planFile}. It can send once you have written your ` +
    "nodes' files again (attestry network files), and installed them. Its transactions wait for a block of your nodes, " +
    "unless the other members add it too."
  );
}

/**
 * Tells a trial's running nodes of new senders. Nodes on real machines are left alone: they read their list from their
 * files at each start, so an account that was only added here would lose its right at some later restart.
 */
export async function updateTrialSenders(network: EvmNetwork): Promise<void> {
  const senders = listAllowedSenders(network);
  if (senders === undefined || !isLocalTrial(network)) return;
  for (const node of await listLocalAddresses(network)) {
    const rpc = createOperatorRpc(network, node);
    const known = await callRpc(rpc, v.array(v.string()), "perm_getAccountsAllowlist");
    const missing = senders.filter((sender) => !known.includes(sender));
    if (missing.length > 0) await rpc.call("perm_addAccountsToAllowlist", [missing]);
  }
}
