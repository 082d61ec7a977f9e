/** Tests that a transaction becomes final as an anchor would. A real anchor needs a log that the contract knows. */

import { encodeFunctionData } from "viem";
import { abi } from "./abi.ts";
import type { EvmAccount } from "./account.ts";
import { type Connection, readFinalBlock } from "./finality.ts";
import { type SentTransaction, sendTransaction } from "./send.ts";
import { readReceipt } from "./transact.ts";

/**
 * Returns a function that sends the contract a transaction that changes nothing, keeps it pending as an anchor is kept,
 * and tells whether it is final. Call it until it is.
 * @throws UNAVAILABLE_LEDGER, POLICY_LEDGER from that function
 */
export function createTrialCall(connection: Connection, account: EvmAccount): () => Promise<boolean> {
  const { rpc, contract: to, finality } = connection;
  const data = async () => encodeFunctionData({ abi, functionName: "getMembers" });
  let previous: SentTransaction | undefined;
  const save = async (sent: SentTransaction): Promise<void> => {
    previous = sent;
  };
  return async () => {
    const receipt = await readReceipt(rpc, await sendTransaction({ ...connection, account, to, data, previous, save }));
    return receipt !== undefined && receipt.block <= ((await readFinalBlock(rpc, finality)) ?? -1);
  };
}
