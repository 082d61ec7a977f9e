import assert from "node:assert/strict";
import { test } from "node:test";
import { keccak256 } from "viem";
import { createAccount } from "./evm-account.ts";
import { signTransaction } from "./sign-transaction.ts";

test("a transaction has the bytes that viem gives it", async () => {
  const account = createAccount(new Uint8Array(32).fill(7));
  const to = `0x${"5a".repeat(20)}` as const;
  for (const [nonce, target, data] of [
    [0, to, "0x"],
    [127, undefined, "0x00"],
    [128, to, `0x${"ab".repeat(3000)}`],
  ] as const)
    for (const chainId of [1, 31337])
      for (const tip of [undefined, 0n, 1_500_000_000n]) {
        const max = 3_000_000_000n;
        const about = { chainId, nonce, data, ...(target && { to: target }) };
        const fee = tip === undefined ? { max } : { max, tip };
        const expected = await account.signTransaction(
          tip === undefined
            ? { ...about, gas: 21_000n, type: "legacy", gasPrice: max }
            : { ...about, gas: 21_000n, type: "eip1559", maxFeePerGas: max, maxPriorityFeePerGas: tip },
        );
        assert.deepEqual(await signTransaction(account, { ...about, gas: 21_000, fee }), {
          raw: expected,
          hash: keccak256(expected),
        });
      }
});

test("nothing above the account's ceiling is signed", async () => {
  const account = { ...createAccount(new Uint8Array(32).fill(7)), maxGasPriceWei: 10n };
  const sign = (max: bigint) =>
    signTransaction(account, { chainId: 1, nonce: 0, gas: 21_000, data: "0x", fee: { max } });
  await sign(10n);
  await assert.rejects(sign(11n), { code: "POLICY_LEDGER", data: { reason: "fee-ceiling" } });
});
