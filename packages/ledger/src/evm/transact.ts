/** Sends a transaction and waits until it is included: used for deployments, votes and register calls. */
import { setTimeout as sleep } from "node:timers/promises";
import { isAttestryError } from "@attestry/core";
import type { Address, Hex } from "./contract.ts";
import { refuse } from "./refusal.ts";
import { asRecord, openRpc, parseQuantity, type Rpc } from "./rpc.ts";
import { type Sending, type SentTransaction, sendTransaction } from "./send.ts";

export interface Receipt {
  readonly block: number;
  readonly gasUsed: number;
  readonly created: Address | undefined;
  /** The topics of each event. */
  readonly topics: readonly (readonly Hex[])[];
}

/** The result of a transaction; undefined while it is pending. @throws POLICY_LEDGER when it was executed and failed */
export async function readReceipt(rpc: Rpc, sent: SentTransaction): Promise<Receipt | undefined> {
  for (const hash of sent.hashes) {
    const answer = await rpc.call("eth_getTransactionReceipt", [hash]);
    if (answer === null) continue;
    const { status, blockNumber, gasUsed, contractAddress, logs } = asRecord(answer, "the receipt");
    if (status !== "0x1") throw refuse("refused", `The transaction ${hash} was executed, but the contract refused it.`);
    return {
      block: Number(parseQuantity(blockNumber, "the receipt's block")),
      gasUsed: Number(parseQuantity(gasUsed, "the gas used")),
      created: (contractAddress ?? undefined) as Address | undefined,
      topics: (logs as { topics: Hex[] }[]).map((log) => log.topics),
    };
  }
  return undefined;
}

/** How long `transact` waits for an unreachable or busy node after sending, in milliseconds. */
const longestAbsence = 60_000;

/**
 * Sends a transaction without waiting. To wait for it, pass the result to `transact` as `previous`.
 * @throws as `sendTransaction`
 */
export function sendAhead(sending: Omit<Sending, "previous" | "save">): Promise<SentTransaction> {
  return sendTransaction({ ...sending, save: async () => {} });
}

/** Sends a transaction to other nodes, which would otherwise receive it late or never. Their failures are ignored. */
export async function broadcast(urls: readonly string[], { raw }: SentTransaction): Promise<void> {
  // harmless: tried again
  await Promise.allSettled(urls.map((url) => openRpc(url, 1000).ask("eth_sendRawTransaction", [raw])));
}

/** Sends a transaction and waits until it is included. @throws as `sendTransaction` and `readReceipt` */
export async function transact(sending: Omit<Sending, "save">, pollMs = 500): Promise<Receipt> {
  let { previous } = sending;
  let heard = Date.now();
  const save = async (sent: SentTransaction) => {
    previous = sent;
  };
  for (;;) {
    try {
      const sent = await sendTransaction({ ...sending, previous, save });
      const receipt = await readReceipt(sending.rpc, sent);
      if (receipt !== undefined) return receipt;
      heard = Date.now();
    } catch (error) {
      // A sent transaction will probably be executed, so a short outage of the node is waited out. An error would make
      // the user send it a second time.
      const isAway = isAttestryError(error) && error.code === "UNAVAILABLE_LEDGER";
      if (previous === undefined || !isAway || Date.now() - heard > longestAbsence) throw error;
    }
    await sleep(pollMs);
  }
}
