/** Fees on a trial chain are tiny, but accounts still need funds to pay them. */
import { AttestryError } from "@attestry/core";
import type { EvmAccount } from "@attestry/ledger/evm";
import { openRpc } from "@attestry/ledger/rpc";

const amount = 10n ** 24n;

/** Gives an empty account enough funds to last indefinitely. @throws UNAVAILABLE_LEDGER */
export async function fund({ url, account }: { url: string; account: EvmAccount }, to: string): Promise<void> {
  const rpc = openRpc(url);
  if (BigInt((await rpc.call("eth_getBalance", [to, "latest"])) as string) > 0n) return;
  const [chainId, nonce, gasPrice] = await Promise.all([
    rpc.call("eth_chainId", []),
    rpc.call("eth_getTransactionCount", [account.address, "pending"]),
    rpc.call("eth_gasPrice", []),
  ]);
  const signed = await account.signTransaction({
    type: "legacy",
    chainId: Number(chainId),
    nonce: Number(nonce),
    gasPrice: 2n * BigInt(gasPrice as string),
    gas: 21_000n,
    to: to as `0x${string}`,
    value: amount,
  });
  const hash = await rpc.call("eth_sendRawTransaction", [signed]);
  if (typeof hash !== "string") throw new AttestryError("UNAVAILABLE_LEDGER", "The node did not accept the payment.");
}
