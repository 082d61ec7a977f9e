/** Fees on a trial chain are tiny, but accounts still need funds to pay them. */

import { AttestryError } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import type { EvmAccount } from "@attestry/ledger/evm";
import { callRpc, countSchema, hexSchema, quantitySchema } from "@attestry/ledger/internal/answers";
import { createRpcClient } from "@attestry/ledger/rpc";
import { evmSettingsOf } from "../evm/evm-network.ts";
import type { EvmAccess } from "../evm/open-chain-access.ts";

const maxFundingWei = 10n ** 24n;
/** A member that has joined later has only what it was given, and must still be able to fund others. */
const balanceDivisor = 100n;

/** Gives an empty account enough funds to last indefinitely. @throws UNAVAILABLE_LEDGER */
export async function fundAccount({ url, account }: { url: string; account: EvmAccount }, to: string): Promise<void> {
  const rpc = createRpcClient(url);
  if ((await callRpc(rpc, quantitySchema, "eth_getBalance", to, "latest")) > 0n) return;
  const [chainId, nonce, gasPrice, balance] = await Promise.all([
    callRpc(rpc, countSchema, "eth_chainId"),
    callRpc(rpc, countSchema, "eth_getTransactionCount", account.address, "pending"),
    callRpc(rpc, quantitySchema, "eth_gasPrice"),
    callRpc(rpc, quantitySchema, "eth_getBalance", account.address, "latest"),
  ]);
  const share = balance / balanceDivisor;
  const signedTransaction = await account.signTransaction({
    type: "legacy",
    chainId,
    nonce,
    gasPrice: 2n * gasPrice,
    gas: 21_000n,
    to: to as `0x${string}`,
    value: share < maxFundingWei ? share : maxFundingWei,
  });
  await callRpc(rpc, hexSchema, "eth_sendRawTransaction", signedTransaction);
}

/** As `fundAccount`, and resolves once the account can spend the funds. @throws UNAVAILABLE_LEDGER */
export async function fundProgram(access: EvmAccess, to: string): Promise<undefined> {
  await fundAccount(access, to);
  const rpc = createRpcClient(access.url);
  const hasFunds = async (): Promise<boolean> =>
    (await callRpc(rpc, quantitySchema, "eth_getBalance", to, "latest")) > 0n;
  if (await waitFor(hasFunds, 60_000 + 5000 * evmSettingsOf(access.network.plan).blockPeriod, 200)) return;
  const message = `No block has funded the account yet. See attestry network status ${access.network.path}, and run this again.`;
  throw new AttestryError("UNAVAILABLE_LEDGER", message);
}
