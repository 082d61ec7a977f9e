import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { AttestryError } from "@attestry/core";
import { withFailover } from "./node-failover.ts";
import type { ExpectedChain } from "./node-survey.ts";
import { type Rpc, toQuantity } from "./rpc-client.ts";

const healthy = { chainId: 7, firstBlock: "0xaa", height: 100, code: "0x60", fault: "none", delayMs: 0 };
type NodeFacts = typeof healthy;
const timeoutMs = 10_000;

/** Nodes named a, b, c, on a clock that runs only while a request is awaited. */
function createNodes(t: TestContext, changes: readonly Partial<NodeFacts>[], expected: ExpectedChain = {}) {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  t.mock.method(performance, "now", () => Date.now());
  const facts = changes.map((change) => ({ ...healthy, ...change })) as [NodeFacts, NodeFacts];
  const nodes = facts.map((fact, index): Rpc => {
    const node = "abc".charAt(index);
    async function call(method: string): Promise<unknown> {
      const { fault, delayMs } = fact;
      if (delayMs > 0) await new Promise((resolve) => setTimeout(resolve, delayMs));
      if (method === "revert" || (fault === "no state" && method === "eth_call"))
        throw new AttestryError("UNAVAILABLE_LEDGER", `${node} answers with an error.`, { data: { rpc: 3 } });
      if (fault === "hang") await new Promise((resolve) => setTimeout(resolve, timeoutMs));
      if (["hang", "refuse", method].includes(fault)) throw new AttestryError("UNAVAILABLE_LEDGER", `${node} fails.`);
      return {
        eth_chainId: toQuantity(fact.chainId),
        eth_getBlockByNumber: { number: "0x0", hash: fact.firstBlock, timestamp: "0x0" },
        eth_blockNumber: toQuantity(fact.height),
        eth_getTransactionReceipt: { blockNumber: toQuantity(fact.height) },
        eth_getCode: fact.code,
        eth_call: node,
      }[method];
    }
    return { node, call, ask: async (method) => ({ result: await call(method) }) };
  });
  const rpc = withFailover(nodes as [Rpc], expected, timeoutMs);
  async function runClock(answer: Promise<unknown> | undefined): Promise<unknown> {
    for (let waitedMs = 0; (await Promise.race([answer, nextTurn()])) === undefined; waitedMs += 100) {
      assert.ok(waitedMs < 2 * timeoutMs, "the request ends in time");
      t.mock.timers.tick(100);
    }
    return answer;
  }
  return {
    a: facts[0],
    b: facts[1],
    /** By default it gives the name of the node that was believed. */
    call: (method = "eth_call") => runClock(rpc.call(method, [])),
    listProblems: () => runClock(rpc.listNodeProblems?.()),
  };
}

for (const fault of ["refuse", "hang", "eth_call", "no state"])
  test(`the next node takes over, the failed one delays no later request, and it returns (${fault})`, async (t) => {
    const { a, call } = createNodes(t, [{}, {}]);
    assert.equal(await call(), "a");
    a.fault = fault;
    assert.equal(await call(), "b");
    for (let round = 0; round < 5; round++) {
      t.mock.timers.tick(5000);
      const start = Date.now();
      assert.equal(await call(), "b");
      assert.equal(Date.now(), start);
    }
    a.fault = "none";
    for (let round = 0; round < 2; round++) {
      t.mock.timers.tick(30_000);
      await call();
    }
    t.mock.timers.tick(30_000);
    assert.equal(await call(), "a");
  });

test("while all nodes are down the error names each, and the first that returns is used at once", async (t) => {
  const { b, call } = createNodes(t, [{ fault: "refuse" }, { fault: "refuse" }]);
  await assert.rejects(call(), { code: "UNAVAILABLE_LEDGER", message: "a fails. b fails." });
  b.fault = "none";
  assert.equal(await call(), "b");
});

for (const method of ["eth_blockNumber", "eth_getTransactionReceipt"])
  test(`even the last node is not believed without a block that ${method} has shown`, async (t) => {
    const { a, b, call } = createNodes(t, [{}, {}]);
    await call();
    a.height = 101;
    await call(method);
    a.fault = "refuse";
    await assert.rejects(call(), /b lags: it is at block 100, and the chain has reached 101/);
    b.height = 101;
    assert.equal(await call(), "b");
  });

test("a request waits for a block that is on its way to the next node", async (t) => {
  const { a, b, call } = createNodes(t, [{ height: 101 }, {}]);
  await call();
  a.fault = "refuse";
  setTimeout(() => Object.assign(b, { height: 101 }), 3000);
  assert.equal(await call(), "b");
});

test("a node that answers, but gets no more blocks, is left and reported", async (t) => {
  const { b, call, listProblems } = createNodes(t, [{}, {}]);
  await call();
  b.height = 101;
  t.mock.timers.tick(3000);
  assert.equal(await call(), "a", "the block may be on its way");
  t.mock.timers.tick(3000);
  assert.equal(await call(), "b");
  assert.match(String(await listProblems()), /^The node at a lags/);
});

test("a node that gets a block a moment later is not reported", async (t) => {
  const { b, listProblems } = createNodes(t, [{ height: 101 }, {}]);
  setTimeout(() => Object.assign(b, { height: 101 }), 150);
  assert.deepEqual(await listProblems(), []);
});

test("a node that has lost its blocks is left at once", async (t) => {
  const { a, call } = createNodes(t, [{}, {}]);
  await call();
  a.height = 3;
  assert.equal(await call("eth_blockNumber"), toQuantity(100));
});

for (const otherChain of [{ chainId: 8 }, { firstBlock: "0xbb" }])
  test(`a node with another ${Object.keys(otherChain)} never takes over`, async (t) => {
    const { a, call } = createNodes(t, [{}, { ...otherChain, height: 900 }]);
    assert.equal(await call(), "a");
    a.fault = "refuse";
    await assert.rejects(call(), /b serves another chain/);
  });

const starts: Record<string, [Partial<NodeFacts>[], ExpectedChain?]> = {
  hangs: [[{ fault: "hang" }, {}]],
  lags: [[{ height: 99 }, {}]],
  "has another chain id than expected": [[{ chainId: 8 }, {}], { chainId: 7 }],
  "lacks the contract": [[{ firstBlock: "0xbb", code: "0x" }, {}], { contract: "0x01" }],
  "serves another chain than most": [[{ firstBlock: "0xbb" }, {}, {}]],
};
for (const [name, start] of Object.entries(starts))
  test(`the first request passes over a node that ${name}`, async (t) => {
    assert.equal(await createNodes(t, ...start).call(), "b");
  });

test("one of three nodes cannot draw the requests by claiming a height", async (t) => {
  assert.equal(await createNodes(t, [{}, {}, { height: 900 }]).call(), "a");
});

test("two nodes that are far behind the third are reported", async (t) => {
  const problems = await createNodes(t, [{}, {}, { height: 900 }]).listProblems();
  assert.match(String(problems), /a lags: it is at block 100, and the chain has reached 900.*b lags/);
});

test("the first request after all nodes have hung uses the one that is back", async (t) => {
  const { b, call } = createNodes(t, [{ fault: "hang" }, { fault: "hang" }]);
  await assert.rejects(call());
  t.mock.timers.tick(60_000);
  await nextTurn();
  Object.assign(b, { fault: "none", delayMs: 1 });
  assert.equal(await call(), "b");
});

for (const other of [{ fault: "hang" }, { height: 3 }])
  test(`an error in an answer waits only briefly for a node with ${JSON.stringify(other)}`, async (t) => {
    const { call } = createNodes(t, [{}, other]);
    await call();
    const start = Date.now();
    await assert.rejects(call("revert"), /a answers with an error/);
    assert.ok(Date.now() - start < 3000);
  });

test("an error in an answer demotes no node, unless another has the result", async (t) => {
  const { b, call } = createNodes(t, [{}, { fault: "refuse" }]);
  await assert.rejects(call("revert"));
  b.fault = "none";
  t.mock.timers.tick(3000);
  assert.equal(await call(), "a");
});

for (const delayMs of [2500, 7000])
  test(`nodes that take ${delayMs} ms for each answer are used, and not reported`, async (t) => {
    const { call, listProblems } = createNodes(t, [{ delayMs }, { delayMs }]);
    assert.equal(await call(), "a");
    assert.equal(await call(), "a");
    assert.deepEqual(await listProblems(), []);
  });

test("after a reorganization to a shorter chain, requests go on once it has its former length", async (t) => {
  const { a, b, call } = createNodes(t, [{}, {}]);
  await call();
  for (const node of [a, b]) Object.assign(node, { height: 98, delayMs: 1 });
  await assert.rejects(call("eth_blockNumber"), /lags/);
  for (const node of [a, b]) node.height = 100;
  assert.equal(await call("eth_blockNumber"), toQuantity(100));
});
