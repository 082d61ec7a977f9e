import { test } from "node:test";
import { accountOf, eventually, fundedAccount, startChain } from "../../../ledger/test-kit/chain.ts";
import { fundAccount } from "./fund-account.ts";

test("a member that was funded when it joined can fund the next newcomer", async (t) => {
  const chain = await startChain();
  t.after(chain.close);
  const [founder, member, newcomer] = [await fundedAccount(chain, "founder"), accountOf("member"), accountOf("next")];
  await chain.control("anvil_setBalance", founder.address, `0x${"f".repeat(32)}`);
  for (const [account, { address }] of [
    [founder, member],
    [member, newcomer],
  ] as const) {
    await fundAccount({ url: chain.url, account }, address);
    await eventually(async () => Number(await chain.control("eth_getBalance", address, "latest")), Boolean);
  }
});
