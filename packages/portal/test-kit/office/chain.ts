/**
 * The office's ledger: a consortium's contract on a node that the notary does not run. The notary's own local chain
 * would write its whole state to disk after each of the day's steps.
 */
import type { TestContext } from "node:test";
import { anvilAccountKey, startAnvil } from "@attestry/ledger";
import { createAccount, deployContract } from "@attestry/ledger/evm";
import { evmLedger } from "../../../notary/src/notary/anchoring/evm/evm-ledger.ts";
import type { LedgerConfig } from "../../../notary/src/notary/anchoring/ledger-config.ts";

export interface Chain {
  readonly ledger: LedgerConfig;
  /** Moves the chain's clock forward, and makes a block. */
  passTime(seconds: number): Promise<void>;
}

export async function startChain(t: TestContext): Promise<Chain> {
  const { url, chainId, close } = await startAnvil();
  t.after(() => close());
  const account = createAccount(anvilAccountKey);
  const { contract } = await deployContract({ url, chainId, account });
  return {
    ledger: evmLedger({ url, contract, account, finality: 0, everyMs: 30_000 }),
    async passTime(seconds) {
      for (const [method, ...params] of [["evm_increaseTime", seconds], ["evm_mine"]]) {
        const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
        await fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body });
      }
    },
  };
}
