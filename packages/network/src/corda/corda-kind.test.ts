/** Runs the ledger contract tests against real nodes on this machine, and tests what happens when a member is down. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { after, before, describe, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { checkAnchor, cordaContract, decodeBase64, type TrustedLedger } from "@attestry/core";
import type { AnchorTarget } from "@attestry/ledger";
import { type Bridge, createCordaLedger, openBridge } from "@attestry/ledger/corda";
import { formatLogKey, signAnchor } from "../../../ledger/src/corda/log-signature.ts";
import { awaitFinality } from "../../../ledger/src/testing/await-finality.ts";
import { createLogSigner, eventually, rootOf } from "../../../ledger/test-kit/chain.ts";
import { openDeadEnd } from "../../../ledger/test-kit/dead-end.ts";
import { type LedgerFixture, testLedger } from "../../../ledger/test-kit/ledger.contract.ts";
import { networkPathsOf } from "../network-folder.ts";
import { createNetwork, startNetwork, stopNetwork } from "../network-operations.ts";
import { readStatus } from "../network-status.ts";
import { findRunningProcess } from "../node-process.ts";
import { createPlan } from "../read-plan.ts";
import { readBridgeToken } from "./bridge-process.ts";
import { findCordaPrograms } from "./corda-programs.ts";

const skip = await findCordaPrograms().then(
  () => false as const,
  (error: Error) => error.message,
);

describe("a Corda network of three members", { skip, timeout: 1_800_000 }, () => {
  const path = join(mkdtempSync(join(tmpdir(), "attestry-corda-")), "network");
  const origin = "log.example.gov";
  const signer = createLogSigner();
  const key = formatLogKey(signer.publicKey);
  let access: { readonly url: string; readonly token: string };
  let bridge: Bridge;
  before(async () => {
    const plan = createPlan({ kind: "corda", members: ["county", "court", "police"] });
    await createNetwork(path, plan);
    await startNetwork(path);
    const { url } = (await findRunningProcess(networkPathsOf(path).nodeFolder("county-1-bridge"))) ?? { url: "" };
    access = { url, token: await readBridgeToken({ path, plan }, "county") };
    bridge = openBridge(access);
  });
  after(async () => {
    await stopNetwork(path);
    rmSync(join(path, ".."), { recursive: true, force: true });
  });

  testLedger("Corda", async (): Promise<LedgerFixture> => {
    const gate = await openGate(access);
    const release = async (): Promise<void> => {
      for (const body of gate.held.splice(0)) {
        const { size } = JSON.parse(body) as { size: number };
        while (((await bridge.findAnchors(origin, undefined, key)).newest?.size ?? 0) < size) {
          await fetch(new URL("/anchors", access.url), { method: "POST", headers: gate.headers, body });
          await sleep(200); // bounded by the test's timeout
        }
      }
    };
    return {
      ledger: createCordaLedger({ name: "Corda", url: gate.url, token: access.token }),
      origin,
      signForLedger: signer,
      unreachable: createCordaLedger({ name: "Corda", url: `http://${await openDeadEnd()}`, token: access.token }),
      isFinalAtOnce: true,
      hasBlocks: false,
      include: release,
      finalise: release,
      countAnchors: async ({ size }) => (await bridge.findAnchors(origin, size, key)).transactions.length,
      async check(proof, target) {
        const { finality, signers } = await checkAnchor(proof, target, [await trustOf(bridge)]);
        assert.equal(finality, "sealed");
        assert.ok((signers?.["members"]?.length ?? 0) >= 2); // the third member may be slow, and is not waited for
        assert.ok(proof.length < 3000, `${proof.length} bytes`);
      },
      close: async () => void gate.server.close(),
    };
  });

  test("a wrong token is refused, and the error gives the token as the reason", async () => {
    const stranger = createCordaLedger({ name: "Corda", url: access.url, token: "guessed" });
    await assert.rejects(stranger.health(), { code: "POLICY_LEDGER", data: { reason: "token" } });
  });

  test("no anchor is made without the log's signature for this size, this sender and this network", async () => {
    const network = await bridge.readNetwork();
    const [, other = network.notary] = network.members;
    const signers: Record<string, (target: AnchorTarget) => ReturnType<typeof signAnchor>> = {
      key: (target) => signAnchor(createLogSigner("another"), network, target),
      size: (target) => signAnchor(signer, network, { ...target, size: 1 }),
      sender: (target) => signAnchor(signer, { ...network, members: [other] }, target),
      network: (target) => signAnchor(signer, { ...network, notary: other }, target),
    };
    for (const [name, sign] of Object.entries(signers)) {
      const target = { origin: `${name}.example.gov`, size: 1_000_000, rootHash: rootOf(1) };
      await assert.rejects(bridge.beginAnchor(target), /needs its log's key and signature/);
      await bridge.beginAnchor(target, { ...(await sign(target)), key });
      const found = await eventually(
        () => bridge.findAnchors(target.origin, undefined, key),
        ({ newest, problem }) => (newest ?? problem) !== undefined,
      );
      assert.match(String(found.problem), /The signature is not the log's/, name);
      assert.equal(found.newest, undefined);
    }
  });

  test("a larger checkpoint anchored under the log's name with another key does not block the log", async () => {
    for (const [signForLedger, size] of [
      [createLogSigner("another"), 1_000_000],
      [signer, 1],
    ] as const) {
      const ledger = createCordaLedger({ name: "Corda", ...access, logKey: signForLedger.publicKey });
      const target = { origin: "contested.example.gov", size, rootHash: rootOf(size) };
      assert.equal(await ledger.readNewest?.(target.origin), undefined);
      await ledger.submitAnchor(target, { signForLedger, save: async () => {} });
      await awaitFinality(ledger, target, { pollMs: 200, signal: AbortSignal.timeout(300_000) });
    }
  });

  test("the others can anchor while one member is down", async () => {
    const police = await findRunningProcess(networkPathsOf(path).nodeFolder("police-1"));
    process.kill(police?.pid ?? 0, "SIGKILL");
    await eventually(
      () => readStatus(path),
      (nodes) => nodes[2]?.healthy === false,
    );
    const ledger = createCordaLedger({ name: "Corda", ...access });
    const target = { origin: "other.example.gov", size: 1, rootHash: rootOf(1) };
    await ledger.submitAnchor(target, { signForLedger: createLogSigner(), save: async () => {} });
    const place = await awaitFinality(ledger, target, { pollMs: 200, signal: AbortSignal.timeout(300_000) });
    const { proof } = await ledger.collectProof(target, place);
    const { signers } = await checkAnchor(proof, target, [await trustOf(bridge)]);
    assert.equal(signers?.["members"]?.length, 2);
    assert.deepEqual(
      (await readStatus(path)).map(({ healthy }) => healthy),
      [true, true, false],
    );
  });
});

async function trustOf(bridge: Bridge): Promise<TrustedLedger> {
  const { notary, members, quorum } = await bridge.readNetwork();
  const [first, ...others] = [notary, ...members].map(({ name, key }) => ({ name, key: decodeBase64(key) }));
  assert.ok(first);
  return {
    kind: "corda",
    name: "trial",
    notary: first,
    members: others,
    quorum,
    contract: cordaContract,
    basis: "the test",
  };
}

interface Gate {
  readonly server: Server;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Requests for anchors that the bridge has not seen yet. */
  readonly held: string[];
}

/** A proxy between driver and bridge that holds back requests for anchors, and lets everything else through. */
async function openGate({ url, token }: { readonly url: string; readonly token: string }): Promise<Gate> {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const held: string[] = [];
  const server = createServer(async (request, response) => {
    if (request.method === "POST") {
      const body = await text(request);
      if (!held.includes(body)) held.push(body);
      return response.end("{}");
    }
    const answer = await fetch(new URL(request.url ?? "", url), { headers });
    return response.writeHead(answer.status).end(await answer.text());
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, headers, held };
}
