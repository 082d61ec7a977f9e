import assert from "node:assert/strict";
import { test } from "node:test";
import { accountOf, startChain } from "../../test-kit/chain.ts";
import { connectToContract, parseAddress } from "./connect-contract.ts";

const address = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"; // from EIP-55

test("an address in lower case, in upper case or with its checksum is accepted", () => {
  for (const text of [address, address.toLowerCase(), `0x${address.slice(2).toUpperCase()}`])
    assert.equal(parseAddress(text), address);
});

test("a mistyped address in mixed case is refused", () => {
  assert.throws(() => parseAddress(address.replace("6053", "6035")), { code: "POLICY_LEDGER", message: /mistyped/ });
});

test("of two chains with one id, the one with the contract is used", async (t) => {
  const [otherChain, chain] = await Promise.all([startChain(["--timestamp", "1000"]), startChain()]);
  t.after(() => Promise.all([otherChain.close(), chain.close()]));
  const contract = accountOf("a contract").address;
  await chain.control("anvil_setCode", contract, "0x00");
  const options = { url: [otherChain.url, chain.url], chainId: chain.chainId, contract };
  const { rpc } = await connectToContract(options, "Empty", "0x00");
  assert.equal(rpc.node, new URL(chain.url).origin);
});
