/** Sends many calls of a register's contract with few transactions; what becomes of each, the contract's state tells. */
import { isAttestryError } from "@attestry/core";
import { encodeFunctionData } from "viem";
import type { Hex } from "../contract.ts";
import { parseQuantity } from "../rpc.ts";
import type { Sending } from "../send.ts";
import { transact } from "../transact.ts";
import { abi } from "./abi.ts";

type Sender = Pick<Sending, "rpc" | "chainId" | "account" | "to">;

/** Gas of one transaction: none may ask for more than 2^24 (EIP-7825). */
const mostGas = 16_600_000;
/** Bytes of one transaction: geth passes on none that is longer than 128 KiB. */
const mostBytes = 120_000;
/** Milliseconds between two looks at a transaction. */
const pollInterval = 20;

/** Resolves when they are in blocks, whatever became of each. @throws as `transact` */
export type SendTogether = (calls: readonly Hex[]) => Promise<void>;

/**
 * The gas of many cannot be estimated: a call that has too little looks like one that is refused. So there is room for each byte to take twice
 * as much as those of the first call that would be taken. Where that was too little, or the node does not take them together, they go one by
 * one.
 */
export function createSender(sender: Sender): SendTogether {
  let gasPerByte: number | undefined;

  async function sendBatch(calls: readonly Hex[]): Promise<void> {
    const data = encodeFunctionData({ abi, functionName: "takeAll", args: [calls] });
    if (await isSent(sender, data, 100_000 + Math.ceil(lengthOf(calls) * (gasPerByte ?? 0)))) return;
    gasPerByte = undefined; // these steps take more than those before
    for (const call of calls) {
      const own = await estimate(sender, call);
      if (own !== undefined) await isSent(sender, call, Math.ceil(1.2 * own));
    }
  }

  return async (calls) => {
    for (const call of calls) {
      if (gasPerByte !== undefined) break;
      const gas = await estimate(sender, call);
      gasPerByte = gas && (2 * gas) / lengthOf([call]);
    }
    if (gasPerByte === undefined) return; // the contract refuses them all
    await Promise.all(split(calls, Math.min(mostBytes, mostGas / gasPerByte)).map(sendBatch));
  };
}

/** @param most bytes together; what is longer goes alone */
function split(calls: readonly Hex[], most: number): Hex[][] {
  const batches: Hex[][] = [];
  let room = 0;
  for (const call of calls) {
    const length = lengthOf([call]);
    if (length <= room) batches.at(-1)?.push(call);
    else batches.push([call]);
    room = (length <= room ? room : most) - length;
  }
  return batches;
}

function lengthOf(calls: readonly Hex[]): number {
  return calls.reduce((sum, call) => sum + call.length / 2, 0);
}

/** False when node or contract refuse it: one step that cannot be sent must not keep the others back. */
async function isSent(sender: Sender, data: Hex, gas: number): Promise<boolean> {
  try {
    await transact({ ...sender, data: async () => data, gas }, pollInterval);
    return true;
  } catch (error) {
    if (isAttestryError(error) && error.code === "POLICY_LEDGER" && error.data["reason"] === "refused") return false;
    throw error;
  }
}

/**
 * Gas that the call takes; undefined when the contract refuses it. A step may be newer than the newest block, as of whose
 * time it is refused, so the next block is asked too. Not every node estimates for that one.
 */
async function estimate({ rpc, account, to }: Sender, data: Hex): Promise<number | undefined> {
  for (const block of ["latest", "pending"]) {
    const answer = await rpc.ask("eth_estimateGas", [{ from: account.address, to, data }, block]);
    if ("result" in answer) return Number(parseQuantity(answer.result, "the gas estimate"));
  }
  return undefined;
}
