import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import { run, temporaryHome } from "../../test-kit/program.ts";

/** What `attestry status` prints for a notary whose status has these members. */
async function printStatus(t: TestContext, members: object): Promise<string> {
  const status = { origin: "log.example", version: "0", verifierKeys: [], receiptKey: "", treeSize: 3, ...members };
  const server = createServer((_request, response) => {
    response.setHeader("content-type", "application/json").end(JSON.stringify({ ...status, rootHash: "0".repeat(64) }));
  }).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { code, stdout, stderr } = await run(["status", "--server", url], { home: temporaryHome(t) });
  assert.equal(code, 0, stderr);
  return stdout;
}

test("status ticks no ledger that the notary has yet to open", async (t) => {
  const ledger = { kind: "ledger", submitted: 0, included: 0, final: 0, lost: 0, finalSize: 0 };
  const places = [
    { ...ledger, name: "unopened", about: {} },
    { ...ledger, name: "opened", about: { chainId: 5 } },
  ];
  const stdout = await printStatus(t, { anchoring: { places } });
  assert.match(stdout, /! unopened: not connected yet$/m);
  assert.match(stdout, /✓ opened: nothing final yet/);
});

test("status distinguishes a witness that saw another history from an unreachable one", async (t) => {
  const witness = { url: "https://w.example", verifierKeys: [], lastSize: 2, healthy: false };
  const witnesses = [
    { ...witness, name: "w.example/1", code: "VERIFY_CONSISTENCY" },
    { ...witness, name: "w.example/2", code: "UNAVAILABLE_SERVER" },
  ];
  const stdout = await printStatus(t, { witnesses });
  assert.match(stdout, /w\.example\/1: cosigned 2 of them\. It has seen another history .*\(VERIFY_CONSISTENCY\)$/m);
  assert.match(stdout, /w\.example\/2: cosigned 2 of them\. Its last cosignature failed \(UNAVAILABLE_SERVER\)$/m);
});
