import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { encodeHex, parseEvmAnchor } from "@attestry/core";
import { fromRlp, keccak256 } from "viem";
import { testLedger, validatorKey, withCliqueBlocks } from "../../../../core/test-kit/ledger.ts";
import artifact from "../../../contracts/AttestryRegister.json" with { type: "json" };
import { accountOf } from "../../../test-kit/chain.ts";
import { toHex } from "../anchors-contract.ts";
import { openRegisterLedger } from "./evm-register.ts";

const fieldNames = `parentHash sha3Uncles miner stateRoot transactionsRoot receiptsRoot logsBloom difficulty number
  gasLimit gasUsed timestamp extraData mixHash nonce baseFeePerGas`.split(/\s+/);

function blockOf(header: Uint8Array): object {
  const fields = [fromRlp(header)].flat().map((value, at) => [fieldNames[at], value === "0x" ? "0x0" : value]);
  return { ...Object.fromEntries(fields), hash: keccak256(header) };
}

test("on a Clique chain a record's proof keeps its later headers apart", async (t) => {
  const version = { origin: "land/4711", size: 1, rootHash: new Uint8Array(32).fill(1) };
  const anchor = withCliqueBlocks(await testLedger().anchor(version), [0, 1, 0].map(validatorKey));
  const { chainId, contract, header, laterHeaders = [], accountProof, storageProof } = anchor;
  const blocks = [header, ...laterHeaders].map(blockOf);
  const server = createServer(async (request, response) => {
    const { id, method, params } = (await json(request)) as { id: number; method: string; params: string[] };
    const results: Record<string, unknown> = {
      eth_chainId: `0x${chainId.toString(16)}`,
      eth_getCode: artifact.runtimeBytecode,
      eth_blockNumber: `0x${(4713).toString(16)}`,
      eth_getBlockByNumber: blocks[Number(params[0]) - 4711],
      eth_getProof: { accountProof: accountProof.map(toHex), storageProof: [{ proof: storageProof.map(toHex) }] },
    };
    response.end(JSON.stringify({ jsonrpc: "2.0", id, result: results[method] }));
  }).listen(0, "127.0.0.1");
  t.after(() => server.close().closeAllConnections());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const options = { url, chainId, account: accountOf("notary"), finality: 2 };
  const ledger = await openRegisterLedger(options, toHex(contract), "the log");
  const record = await ledger.prove(version.origin, version.size, encodeHex(version.rootHash));
  assert.deepEqual(record.laterHeaders?.map(encodeHex), laterHeaders.map(encodeHex));
  const proven = parseEvmAnchor(record.proof);
  assert.deepEqual([encodeHex(proven.header), proven.laterHeaders], [encodeHex(header), undefined]);
});
