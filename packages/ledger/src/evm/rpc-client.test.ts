import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { readEventPages } from "./event-pages.ts";
import { createRpcClient, parseRpcResponse, type Rpc } from "./rpc-client.ts";
import type { SentTransaction } from "./send-transaction.ts";
import { readReceipt } from "./transact.ts";

test("an answer is read in each form that nodes give it", () => {
  const failure = { code: 3, message: "reverted" };
  const forms = [
    [{ result: null }, { result: null }],
    [{ result: "0x1", error: null }, { result: "0x1" }],
    [{ result: null, error: failure }, { error: failure }],
    [{ error: { ...failure, data: "0xab" } }, { error: { ...failure, revert: "0xab" } }],
    [{ error: { ...failure, data: { data: { data: "0xab" } } } }, { error: { ...failure, revert: "0xab" } }],
    [{ error: { ...failure, data: "out of gas" } }, { error: failure }],
    [{ error: { ...failure, data: null } }, { error: failure }],
    [{ error: { code: "3", message: "a\nb" } }, { error: { code: 0, message: "a b" } }],
    [{ error: {} }, { error: { code: 0, message: "no reason given" } }],
  ];
  for (const [given, expected] of forms)
    assert.deepEqual(parseRpcResponse(JSON.stringify({ jsonrpc: "2.0", id: 1, ...given })), expected);
  for (const text of ["", "<html>", "[]", "{}", '{"error":"no"}'])
    assert.throws(() => parseRpcResponse(text), /no JSON-RPC/);
});

test("a malformed result is the node's fault, and never an empty one", async () => {
  const nodeWith = (result: unknown): Rpc => ({
    node: "test",
    ask: async () => ({ result }),
    call: async (method) => (method === "eth_blockNumber" ? "0x1" : result),
  });
  const readEvents = (result: unknown) =>
    Array.fromAsync(readEventPages(nodeWith(result), { address: "0x", topics: [], anchorsContract: "0x" }));
  assert.deepEqual(await readEvents(null), [[]]);
  await assert.rejects(readEvents("<html>"), { code: "UNAVAILABLE_LEDGER" });
  const receipt = { status: "0x1", blockNumber: "0x1", gasUsed: "0x1", logs: [{}] };
  await assert.rejects(readReceipt(nodeWith(receipt), { hashes: ["0x00"] } as unknown as SentTransaction), {
    code: "UNAVAILABLE_LEDGER",
    message: /logs\[0\]\.topics: it is missing/,
  });
});

test("a rate limit is named as one, in each of its forms, and never passes for the node's judgment", async (t) => {
  let answer = { status: 200, body: "" };
  const server = createServer((_request, response) => response.writeHead(answer.status).end(answer.body));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  const rpc = createRpcClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const errorOf = (error: object) => ({ status: 200, body: JSON.stringify({ error }) });
  for (answer of [
    { status: 429, body: "slow down" },
    errorOf({ code: 429, message: "over capacity" }),
    errorOf({ code: -32005, message: "daily request count exceeded, request rate limited" }),
    errorOf({ code: -32007, message: "100/second request limit reached" }),
  ])
    await assert.rejects(rpc.ask("eth_call", []), { code: "UNAVAILABLE_LEDGER", message: /its rate limit is reached/ });
  for (answer of [
    errorOf({ code: -32005, message: "query returned more than 10000 results" }),
    errorOf({ code: 3, message: "execution reverted: rate limit", data: "0xab" }),
  ])
    assert.ok("error" in (await rpc.ask("eth_call", [])));
});
