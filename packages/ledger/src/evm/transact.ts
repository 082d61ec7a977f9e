/** Sends a transaction and waits until it is included: used for deployments, votes and register calls. */

import { isAttestryError } from "@attestry/core";
import { poll } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { looseObject, v } from "@attestry/core/internal/schema";
import { pause } from "@attestry/core/retry";
import { ledgerRefusalError } from "../ledger-errors.ts";
import type { Address, Hex } from "./anchors-contract.ts";
import { createRpcClient, type Rpc } from "./rpc-client.ts";
import { callRpc, countSchema, eventListSchema, hexSchema } from "./rpc-results.ts";
import { type SentTransaction, sendTransaction, type TransactionRequest } from "./send-transaction.ts";

export interface TransactionReceipt {
  readonly block: number;
  readonly gasUsed: number;
  readonly createdContract: Address | undefined;
  /** The topics of each event. */
  readonly topics: readonly (readonly Hex[])[];
}

const receiptSchema = looseObject({
  status: v.nullish(hexSchema),
  blockNumber: countSchema,
  gasUsed: countSchema,
  contractAddress: v.nullish(hexSchema),
  logs: eventListSchema(looseObject({ topics: v.array(hexSchema) })),
});

/** The result of a transaction; undefined while it is pending. @throws POLICY_LEDGER when it was executed and failed */
export async function readReceipt(rpc: Rpc, sent: SentTransaction): Promise<TransactionReceipt | undefined> {
  for (const hash of sent.hashes) {
    const receipt = await callRpc(rpc, v.nullable(receiptSchema), "eth_getTransactionReceipt", hash);
    if (receipt === null) continue;
    const { status, blockNumber: block, gasUsed, contractAddress, logs } = receipt;
    if (status !== "0x1")
      throw ledgerRefusalError("refused", `The transaction ${hash} was executed, but the contract refused it.`, {
        failedTransaction: hash,
      });
    return { block, gasUsed, createdContract: contractAddress ?? undefined, topics: logs.map(({ topics }) => topics) };
  }
  return undefined;
}

/** How long `transact` waits for an unreachable or busy node after sending. */
const maxOutageMs = 60_000;
/** The pause between polls while fees are above the ceiling, which may last for hours. */
const ceilingPollMs = 2000;

/**
 * Sends a transaction without waiting. To wait for it, pass the result to `transact` as `previousTransaction`.
 * That call also sends the transaction again if the node did not take it, as when a notary has just used the same nonce.
 * @throws as `sendTransaction`
 */
export async function sendWithoutWaiting(
  request: Omit<TransactionRequest, "previousTransaction" | "save">,
): Promise<SentTransaction> {
  let signed: SentTransaction | undefined;
  const save = async (sent: SentTransaction): Promise<void> => {
    signed = sent;
  };
  try {
    return await sendTransaction({ ...request, save });
  } catch (error) {
    if (signed === undefined || !hasCode("UNAVAILABLE_LEDGER")(error)) throw error;
    return signed;
  }
}

/** Sends a transaction to other nodes, which would otherwise receive it late or never. Their failures are ignored. */
export async function broadcast(urls: readonly string[], { raw }: SentTransaction): Promise<void> {
  // harmless: tried again
  await Promise.allSettled(urls.map((url) => createRpcClient(url, 1000).ask("eth_sendRawTransaction", [raw])));
}

/** Sends a transaction and waits until it is included. @throws as `sendTransaction` and `readReceipt` */
export async function transact(request: Omit<TransactionRequest, "save">, pollMs = 500): Promise<TransactionReceipt> {
  let { previousTransaction } = request;
  let lastResponseAt = Date.now();
  const save = async (sent: SentTransaction) => {
    previousTransaction = sent;
  };
  // A sent transaction is included once fees fall. After an error the caller would send, and pay for, a second one.
  async function keepWaitingAtCeiling(error: unknown): Promise<SentTransaction> {
    if (previousTransaction === undefined || !isAttestryError(error) || error.data["reason"] !== "fee-ceiling")
      throw error;
    request.account.onFeeWait?.(error);
    await pause(ceilingPollMs);
    return previousTransaction;
  }
  async function pollReceipt(): Promise<TransactionReceipt | undefined> {
    const sent = await sendTransaction({ ...request, previousTransaction, save }).catch(keepWaitingAtCeiling);
    const latestReceipt = await readReceipt(request.rpc, sent);
    lastResponseAt = Date.now();
    return latestReceipt;
  }
  // A sent transaction will probably be executed, so a short outage of the node is waited out. An error would make the
  // user send it a second time.
  const isShortOutage = (error: unknown): boolean =>
    previousTransaction !== undefined &&
    hasCode("UNAVAILABLE_LEDGER")(error) &&
    Date.now() - lastResponseAt <= maxOutageMs;
  return (await poll(
    () => pollReceipt().catch(fallbackIf(isShortOutage, undefined)),
    Boolean,
    pollMs,
  )) as TransactionReceipt;
}
