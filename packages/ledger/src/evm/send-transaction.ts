/**
 * Sends an account's transactions, one at a time, and makes sure that each is included: dropped ones are sent again,
 * stuck ones replaced with a higher fee, gaps in the nonces filled. Each is passed to `save` before it is sent. No fee
 * passes the account's ceiling. A transaction keeps its nonce until a block has used that, since another node may still
 * have it, and it must not be executed twice.
 */

import { AttestryError } from "@attestry/core";
import { looseObject, v } from "@attestry/core/internal/schema";
import { createKeyedLock } from "@attestry/core/lock";
import { ledgerRefusalError } from "../ledger-errors.ts";
import type { Address, Hex } from "./anchors-contract.ts";
import { checkChain } from "./connect-contract.ts";
import { toContractError } from "./contract-errors.ts";
import type { EvmAccount } from "./evm-account.ts";
import { chooseFee, type GasFee, raiseFee, readFeeQuote } from "./fee.ts";
import { feeCeilingOf, stuckAtCeilingError } from "./fee-ceiling.ts";
import { type Rpc, toQuantity } from "./rpc-client.ts";
import { callRpc, checkRpcResult, countSchema, hexSchema, quantitySchema } from "./rpc-results.ts";
import { signTransaction } from "./sign-transaction.ts";

/** One lock per account: transactions that are signed at the same time would otherwise get the same nonce. */
const accountLocks = createKeyedLock();

/** A signed transaction that may or may not have reached a node. It can be stored as JSON. */
export interface SentTransaction {
  readonly nonce: number;
  /** The transaction's hash, and those of the transactions that it replaces: at most one of them is included. */
  readonly hashes: readonly Hex[];
  /** The encoded transaction. */
  readonly raw: Hex;
  readonly gas: number;
  /** Wei per unit of gas, in decimal; no tip on a chain without a base fee. */
  readonly fee: { readonly max: string; readonly tip?: string };
  /** The newest block when it was signed. */
  readonly block: number;
}

export interface TransactionRequest {
  readonly rpc: Rpc;
  readonly chainId: number;
  readonly account: EvmAccount;
  /** The recipient. If it is omitted, the transaction creates a contract. */
  readonly to?: Address;
  /** Returns the call data. It is called only when a transaction has to be signed. */
  getCallData(): Promise<Hex>;
  /** The gas limit; estimated by default. */
  readonly gas?: number | undefined;
  /** Set if a repeat of this call does no harm, as with an anchor. It then gets a new nonce whenever that is quicker. */
  readonly isIdempotent?: boolean;
  /** An earlier transaction for the same purpose. */
  readonly previousTransaction?: SentTransaction | undefined;
  /** Is awaited before the transaction is sent. A caller that resumes after a crash must store it durably here. */
  save(sent: SentTransaction): Promise<void>;
  /** A transaction that is still pending after this many blocks is replaced. Default 5. */
  readonly replaceAfterBlocks?: number;
}

const defaultReplaceAfterBlocks = 5;

/**
 * Sends, resends or replaces the transaction, or does nothing while it is pending; call it again until the transaction
 * has taken effect. It does not wait for a block.
 * @throws UNAVAILABLE_LEDGER, POLICY_LEDGER (`fee-ceiling` while fees are too high), and the contract's errors (`toContractError`)
 */
export function sendTransaction(request: TransactionRequest): Promise<SentTransaction> {
  return accountLocks.run([`${request.chainId} ${request.account.address}`], async () => {
    await checkChain(request.rpc, request.chainId);
    const { previousTransaction } = request;
    // Look up the transaction before reading the nonces. Otherwise, if the node dropped it between the two queries, its
    // nonce would still look used, and signing with the next one would leave a gap.
    const isKnown = previousTransaction !== undefined && (await isAnyKnown(request.rpc, previousTransaction));
    const nonces = await readNonces(request.rpc, request.account.address);
    const state =
      previousTransaction === undefined
        ? "gone"
        : await readTransactionState(request, previousTransaction, nonces, isKnown);
    if (previousTransaction === undefined || state === "gone") return signAndSend(request, nonces.pending);
    if (request.isIdempotent && (state === "contested" || state === "after-gap"))
      return signAndSend(request, nonces.pending);
    if (state === "after-gap") return fillGap(request, nonces.pending).then(() => previousTransaction);
    if (state === "done") return previousTransaction;
    if (state === "dropped") return resend(request, previousTransaction);
    const newestBlock = await readNewestBlock(request.rpc);
    if (newestBlock < previousTransaction.block + (request.replaceAfterBlocks ?? defaultReplaceAfterBlocks))
      return previousTransaction;
    return replaceWithHigherFee(request, previousTransaction);
  });
}

interface Nonces {
  /** The first nonce that is not used in any block. */
  readonly confirmed: number;
  /** The first nonce that is neither used in a block nor by a pending transaction. */
  readonly pending: number;
}

async function readNonces(rpc: Rpc, address: Address): Promise<Nonces> {
  const [confirmed, pending] = await Promise.all(
    ["latest", "pending"].map((block) => callRpc(rpc, countSchema, "eth_getTransactionCount", address, block)),
  );
  return { confirmed: confirmed ?? 0, pending: Math.max(pending ?? 0, confirmed ?? 0) };
}

/**
 * The state of a sent transaction.
 * - `done`: it succeeded in a block.
 * - `waiting`: a node has it as pending.
 * - `dropped`: no node has it, and its nonce is the next free one.
 * - `contested`: its nonce seems to be taken by another transaction, but in no block yet.
 * - `after-gap`: a lower nonce is unused.
 * - `gone`: it reverted, or a block has another transaction with its nonce. It is signed again with the next free nonce.
 */
type TransactionState = "done" | "waiting" | "dropped" | "contested" | "after-gap" | "gone";

async function readTransactionState(
  { rpc, account }: TransactionRequest,
  sent: SentTransaction,
  nonces: Nonces,
  isKnown: boolean,
): Promise<TransactionState> {
  const { nonce } = sent;
  if (nonce < nonces.confirmed) {
    if (await hasSucceeded(rpc, sent)) return "done";
    // The two answers may be from different nodes. Once a block's number was read, only nodes with that block answer.
    const block = toQuantity(await readNewestBlock(rpc));
    if ((await callRpc(rpc, countSchema, "eth_getTransactionCount", account.address, block)) <= nonce) return "waiting";
    return (await hasSucceeded(rpc, sent)) ? "done" : "gone";
  }
  if (nonce > nonces.pending) return "after-gap";
  if (isKnown) return "waiting";
  return nonce === nonces.pending ? "dropped" : "contested";
}

async function hasSucceeded(rpc: Rpc, { hashes }: SentTransaction): Promise<boolean> {
  const receiptSchema = v.nullable(looseObject({ status: v.nullish(hexSchema) }));
  const receipts = await Promise.all(
    hashes.map((hash) => callRpc(rpc, receiptSchema, "eth_getTransactionReceipt", hash)),
  );
  return receipts.some((receipt) => receipt?.status === "0x1");
}

/** Uses up a nonce, with an empty transaction to the account itself. */
function fillGap({ rpc, chainId, account }: TransactionRequest, nonce: number): Promise<SentTransaction> {
  return signAndSend(
    { rpc, chainId, account, to: account.address, getCallData: async () => "0x", save: async () => {} },
    nonce,
  );
}

async function isAnyKnown(rpc: Rpc, { hashes }: SentTransaction): Promise<boolean> {
  const transactions = await Promise.all(hashes.map((hash) => rpc.call("eth_getTransactionByHash", [hash])));
  return transactions.some((transaction) => transaction !== null);
}

async function signAndSend(request: TransactionRequest, nonce: number): Promise<SentTransaction> {
  const { rpc, account } = request;
  const data = await request.getCallData();
  const [gas, balance, newestBlock] = await Promise.all([
    estimateGas(request, data),
    readBalance(rpc, account.address),
    readNewestBlock(rpc),
  ]);
  const fee = chooseFee(await readFeeQuote(rpc, balance === 0n), feeCeilingOf(account));
  checkFunds(account.address, balance, BigInt(gas) * fee.max);
  return saveAndSend(request, await sign(request, { nonce, gas, data, fee, block: newestBlock, replacedHashes: [] }));
}

async function resend(request: TransactionRequest, previous: SentTransaction): Promise<SentTransaction> {
  const ceiling = feeCeilingOf(request.account);
  const previousFee = feeOf(previous);
  const fee = chooseFee(await readFeeQuote(request.rpc, previousFee.max === 0n), ceiling);
  // It may have been signed under a higher ceiling.
  const isStillRight = previousFee.max === 0n || (fee.max <= previousFee.max && previousFee.max <= ceiling);
  if (isStillRight) return sendRaw(request, previous);
  // Our node has dropped it, so it takes a replacement even without a higher fee.
  return replace(request, previous, raiseFee(previousFee, fee, ceiling) ?? fee);
}

async function replaceWithHigherFee(request: TransactionRequest, previous: SentTransaction): Promise<SentTransaction> {
  const ceiling = feeCeilingOf(request.account);
  const previousFee = feeOf(previous);
  if (previousFee.max === 0n) return sendRaw(request, previous); // this chain has no fees: there is nothing to raise
  const { minimum, suggested } = await readFeeQuote(request.rpc, false);
  const fee = minimum > ceiling ? undefined : raiseFee(previousFee, suggested, ceiling);
  if (fee === undefined) throw stuckAtCeilingError(ceiling);
  return replace(request, previous, fee);
}

async function replace(request: TransactionRequest, previous: SentTransaction, fee: GasFee): Promise<SentTransaction> {
  const { nonce, gas, hashes } = previous;
  const { address } = request.account;
  checkFunds(address, await readBalance(request.rpc, address), BigInt(gas) * fee.max);
  const data = await request.getCallData();
  const block = await readNewestBlock(request.rpc);
  return saveAndSend(request, await sign(request, { nonce, gas, data, fee, block, replacedHashes: hashes }));
}

function feeOf({ fee }: SentTransaction): GasFee {
  return { max: BigInt(fee.max), ...(fee.tip ? { tip: BigInt(fee.tip) } : {}) };
}

interface TransactionDraft {
  readonly nonce: number;
  readonly gas: number;
  readonly data: Hex;
  readonly fee: GasFee;
  readonly block: number;
  readonly replacedHashes: readonly Hex[];
}

async function sign({ account, chainId, to }: TransactionRequest, draft: TransactionDraft): Promise<SentTransaction> {
  const { nonce, gas, data, fee, block, replacedHashes } = draft;
  const { raw, hash } = await signTransaction(account, { chainId, nonce, gas, fee, to, data });
  const feeJson = { max: String(fee.max), ...(fee.tip === undefined ? {} : { tip: String(fee.tip) }) };
  return { nonce, gas, raw, block, fee: feeJson, hashes: [...replacedHashes, hash] };
}

async function saveAndSend(request: TransactionRequest, sent: SentTransaction): Promise<SentTransaction> {
  await request.save(sent);
  return sendRaw(request, sent);
}

async function sendRaw({ rpc, account }: TransactionRequest, sent: SentTransaction): Promise<SentTransaction> {
  const response = await rpc.ask("eth_sendRawTransaction", [sent.raw]);
  if ("result" in response) return sent;
  // Error messages differ between nodes, so the cause is found by querying: the node may already have the transaction,
  // or its nonce may have been used.
  const knownTransaction = await rpc.call("eth_getTransactionByHash", [sent.hashes.at(-1)]);
  if (knownTransaction !== null) return sent;
  const { confirmed, pending } = await readNonces(rpc, account.address);
  // Notaries that use the same database share the account, so another notary's transaction may be pending with this
  // nonce. When we replace our own transaction, a pending one is expected, so only confirmed ones count.
  if ((sent.hashes.length === 1 ? pending : confirmed) > sent.nonce) {
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      "The account's nonce was used meanwhile. The transaction will be sent again.",
    );
  }
  checkFunds(account.address, await readBalance(rpc, account.address), BigInt(sent.gas) * BigInt(sent.fee.max));
  throw ledgerRefusalError("refused", `The node at ${rpc.node} refuses the transaction: ${response.error.message}`);
}

async function estimateGas({ rpc, account, to, gas }: TransactionRequest, data: Hex): Promise<number> {
  if (gas !== undefined) return gas;
  const response = await rpc.ask("eth_estimateGas", [{ from: account.address, ...(to ? { to } : {}), data }, "latest"]);
  if ("result" in response) {
    const estimate = checkRpcResult(response.result, countSchema, "the gas estimate");
    return Math.ceil(estimate * 1.2); // the cost can differ slightly when it is executed
  }
  if (response.error.revert !== undefined) throw toContractError(response.error.revert, account.address);
  throw ledgerRefusalError("refused", `The node at ${rpc.node} cannot execute the call: ${response.error.message}`);
}

function checkFunds(account: Address, balance: bigint, neededWei: bigint): void {
  if (balance >= neededWei) return;
  const message = `The account ${account} has ${balance} wei, but up to ${neededWei} are needed. Fund it.`;
  throw ledgerRefusalError("unfunded", message, { account, balance: String(balance), needed: String(neededWei) });
}

function readBalance(rpc: Rpc, account: Address): Promise<bigint> {
  return callRpc(rpc, quantitySchema, "eth_getBalance", account, "latest");
}

function readNewestBlock(rpc: Rpc): Promise<number> {
  return callRpc(rpc, countSchema, "eth_blockNumber");
}
