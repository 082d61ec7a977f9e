/**
 * Tests the driver against a fake bridge that serves an anchor from a real network. The tests with real nodes are in
 * `network/src/corda/corda-kind.test.ts`.
 */
import assert from "node:assert/strict";
import { verify } from "node:crypto";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { after, before, beforeEach, describe, test } from "node:test";
import { encodeBase64 } from "@attestry/core";
import { notarisedSample } from "../../../core/test-kit/corda.ts";
import notarised from "../../../core/test-kit/corda-notarised.json" with { type: "json" };
import { createLogSigner, rootOf } from "../../test-kit/chain.ts";
import type { Ledger, Submission } from "../ledger.ts";
import { createCordaLedger } from "./corda-ledger.ts";

describe("the Corda driver over a bridge", () => {
  const { checkpoint: target, id } = notarisedSample();
  const begun: unknown[] = [];
  let problem: string | undefined;
  const server = createServer(async (request, response) => {
    const answer = (status: number, body: unknown): unknown =>
      response.writeHead(status).end(typeof body === "string" ? body : JSON.stringify(body));
    if (request.headers.authorization === "Bearer page") return answer(200, "<html>");
    if (request.headers.authorization !== "Bearer good") return answer(401, {});
    if (request.method === "POST") {
      begun.push(await json(request));
      return answer(200, {});
    }
    if (request.url === "/network") {
      const [notary, ...members] = ["notary", "county", "court"].map((name) => ({ name, key: `${name}'s key` }));
      return answer(200, { notary, members, quorum: 2, time: 1 });
    }
    const size = new URL(request.url ?? "", "http://bridge").searchParams.get("size");
    const newest = { size: target.size, root: encodeBase64(target.rootHash) };
    return answer(200, { transactions: size === String(target.size) ? [asAnswered()] : [], newest, problem });
  });
  const open = (token = "good"): Ledger =>
    createCordaLedger({ name: "Corda", url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token });
  const submission: Submission = { signForLedger: createLogSigner(), save: async () => {} };
  before(() => new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve)));
  beforeEach(() => {
    begun.length = 0;
    problem = undefined;
  });
  after(() => server.close());

  test("an anchor that is notarised is final, is proven, and is not sent again", async () => {
    const position = await open().readAnchor(target);
    assert.ok(position.state === "final");
    assert.deepEqual([position.place.id, position.place.block], [id, 0]);
    assert.deepEqual((await open().collectProof(target, position.place)).place, position.place);
    await open().submitAnchor(target, submission);
    assert.deepEqual(begun, []);
  });

  test("an anchor that can never succeed is reported as such", async () => {
    const refused = [
      [{ ...target, rootHash: rootOf(1) }, "other-root"],
      [{ ...target, size: target.size - 1 }, "superseded"],
    ] as const;
    for (const [other, reason] of refused) {
      await assert.rejects(open().readAnchor(other), { code: "CONFLICT_ANCHOR", data: { reason } });
    }
  });

  test("an anchor is sent after the journal is stored, and the last attempt's failure is reported", async () => {
    const next = { ...target, size: target.size + 1 };
    const full = new Error("disk full");
    await assert.rejects(open().submitAnchor(next, { ...submission, save: () => Promise.reject(full) }), full);
    assert.deepEqual(begun, []);
    await open().submitAnchor(next, submission);
    problem = "1 of 3 members answer; 2 must sign an anchor.";
    await assert.rejects(open().submitAnchor(next, submission), { code: "UNAVAILABLE_LEDGER", message: /1 of 3/ });
    const asked = { origin: next.origin, size: next.size, root: encodeBase64(next.rootHash) };
    assert.equal(begun.length, 2);
    for (const { key = "", signature = "", ...rest } of begun as Record<string, string>[]) {
      assert.deepEqual(rest, asked);
      const message = `attestry/corda-anchor/v1\nnotary's key\ncounty's key\n${Object.values(asked).join("\n")}\n`;
      const spki = { key: Buffer.from(key, "base64"), format: "der", type: "spki" } as const;
      assert.equal(spki.key.subarray(-65).toHex(), submission.signForLedger.publicKey.bytes.toHex());
      assert.ok(verify("sha256", Buffer.from(message), spki, Buffer.from(signature, "base64")));
    }
  });

  test("a refused token and an address that is not a bridge give different errors", async () => {
    await assert.rejects(open("guessed").readAnchor(target), { code: "POLICY_LEDGER", data: { reason: "token" } });
    await assert.rejects(open("page").readAnchor(target), { code: "UNAVAILABLE_LEDGER", message: /is not the bridge/ });
  });
});

/** The sample as the bridge writes transactions: bytes in base64. */
function asAnswered(): object {
  const { transaction } = notarised;
  const base64 = (hex: string): string => encodeBase64(Uint8Array.fromHex(hex));
  return {
    privacySalt: base64(transaction.privacySalt),
    groups: transaction.groups.map((group) => ({
      index: group.index,
      components: group.components.map(base64),
    })),
    signatures: transaction.signatures.map((one) => ({
      key: base64(one.by),
      signature: base64(one.signature),
      signed: base64(one.signed),
      ...(one.batch !== null && { path: [] }), // a batch of one
    })),
  };
}
