/** The page's verdicts with a notary that answers, is unreachable or is an impostor, tested without a browser. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { isAttestryError, sha256 } from "@attestry/core";
import { encodeTlogProof, toTlogProof } from "@attestry/core/tlog";
import { createIssuer, startTestServer, type TestServer } from "../../../server/test-kit/notary.ts";
import { flipByte, register, relationTo } from "../../test-kit/records.ts";
import { beginsLikeProof } from "../parts/file-kinds.ts";
import { verifyInput } from "./verify-input.ts";
import type { Pin, VerifyInput, VerifyResult } from "./verify-messages.ts";

function pinOf({ notary }: TestServer, more: Partial<Pin> = {}): Pin {
  const { origin, verifierKeys, receiptKeyUri } = notary;
  return { origin, verifierKeys, receiptKey: receiptKeyUri, firstSeen: "2026-11-22T10:00:00.000Z", ...more };
}

function question({ url }: TestServer, more: Partial<VerifyInput>): VerifyInput {
  return { notary: url, trust: { pins: [] }, ...more };
}

const hashOf = (bytes: Uint8Array): string => sha256(bytes).toHex();
const away: typeof fetch = () => Promise.reject(new TypeError("no network"));

/** A `fetch` that passes requests to the notary, except for one path. */
function except(path: RegExp, answer: () => Response): typeof fetch {
  return async (input, init) => (path.test(String(input)) ? answer() : fetch(input, init));
}

async function setUp(t: TestContext) {
  const server = await startTestServer(t);
  const record = await register(server);
  return { server, record, hash: hashOf(record.file.buffer) };
}

test("at first contact the notary's keys are returned for pinning, and the verdict rests on them", async (t) => {
  const { server, hash } = await setUp(t);
  const first = await verifyInput(question(server, { hash }));
  assert.deepEqual([first.outcome, first.basis, first.keysToPin?.origin], ["verified", "noted", server.notary.origin]);
  const again = await verifyInput(question(server, { hash, trust: { pins: [pinOf(server)] } }));
  assert.deepEqual([again.outcome, again.keysToPin], ["verified", undefined]);
  assert.equal(again.pinnedAt, "2026-11-22T10:00:00.000Z");
});

test("a notary whose keys differ from the pinned ones is not queried, and its keys verify nothing", async (t) => {
  const { server, record, hash } = await setUp(t);
  const other = await startTestServer(t);
  const pins = [pinOf(server, { verifierKeys: other.notary.verifierKeys, receiptKey: other.notary.receiptKeyUri })];
  const answer = await verifyInput(question(server, { hash, proof: record.proof.buffer, trust: { pins } }));
  assert.notEqual(answer.outcome, "verified");
  assert.deepEqual([answer.contact, answer.keysToPin, answer.warnings], ["other_keys", undefined, ["keys_changed"]]);
});

test("an untrusted quoted checkpoint does not prevent a verdict", async (t) => {
  const server = await startTestServer(t);
  const after = { origin: "another.example/log", size: 3, rootHash: new Uint8Array(32) };
  const { file, proof } = await register(server, { claims: { after } });
  const { outcome, report } = await verifyInput(question(server, { proof: proof.buffer }));
  assert.equal(outcome, "registered");
  assert.equal(report?.checks.find(({ name }) => name === "not_before")?.status, "unknown");
  assert.equal((await verifyInput(question(server, { hash: hashOf(file.buffer) }))).outcome, "verified");
});

test("with an unreachable notary a proof still verifies, and a file without one has no verdict", async (t) => {
  const { server, record, hash } = await setUp(t);
  const trust = { pins: [pinOf(server)] };
  const proof = record.proof.buffer;
  const whole = await verifyInput(question(server, { hash, proof, trust }), away);
  assert.deepEqual([whole.outcome, whole.contact], ["verified", "unreachable"]);
  assert.equal((await verifyInput(question(server, { hash, trust }), away)).outcome, "unreachable");
  assert.equal((await verifyInput(question(server, { link: { index: 0 }, trust }), away)).outcome, "unreachable");
  // Keys that come with the proof alone vouch for nothing: anyone can make both.
  assert.equal((await verifyInput(question(server, { hash, proof }), away)).outcome, "untrusted");
});

test("a notary that fails half way leaves checks open, and nothing looks forged", async (t) => {
  const { server, record, hash } = await setUp(t);
  const broken = except(/\/proof$/, () => new Response("busy", { status: 503 }));
  const alone = await verifyInput(question(server, { hash }), broken);
  assert.equal(alone.outcome, "unreachable");
  const whole = await verifyInput(question(server, { hash, proof: record.proof.buffer }), broken);
  assert.deepEqual([whole.outcome, whole.contact], ["verified", "unreachable"]);
});

test("a proven entry that the notary no longer has is reported as a rewritten log", async (t) => {
  const { server, record, hash } = await setUp(t);
  const other = (await register(server)).proof.buffer;
  const headers = { "content-type": "application/problem+json" };
  const gone = (): Response => new Response('{"code":"NOT_FOUND"}', { status: 404, headers });
  const ask = (respond: () => Response): Promise<VerifyResult> =>
    verifyInput(question(server, { hash, proof: record.proof.buffer }), except(/\/entries\/0\/proof$/, respond));
  for (const respond of [gone, () => new Response(Uint8Array.from(other))]) {
    const answer = await ask(respond);
    assert.deepEqual([answer.outcome, answer.warnings], ["verified", ["entry_lost"]]);
  }
  for (const gateways of [null, "{}", '{"message":"no Route matched"}']) {
    const answer = await ask(() => new Response(gateways, { status: 404 }));
    assert.deepEqual([answer.outcome, answer.contact, answer.warnings], ["verified", "unreachable", []]);
  }
});

test("a proof from another log is not trusted merely because this notary is", async (t) => {
  const { server } = await setUp(t);
  const other = await setUp(t);
  const { file, proof } = other.record;
  const answer = await verifyInput(question(server, { hash: hashOf(file.buffer), proof: proof.buffer }));
  assert.deepEqual([answer.outcome, answer.contact, answer.basis], ["untrusted", "another_log", "nothing"]);
});

test("a link to an entry or hash shows the record, and with the file a verdict", async (t) => {
  const { server, record, hash } = await setUp(t);
  for (const link of [{ index: 0 }, { hash }]) {
    assert.equal((await verifyInput(question(server, { link }))).outcome, "registered");
    assert.equal((await verifyInput(question(server, { link, hash }))).outcome, "verified");
    const altered = hashOf(flipByte(record.file, 5).buffer);
    assert.equal((await verifyInput(question(server, { link, hash: altered }))).outcome, "altered");
  }
  assert.equal((await verifyInput(question(server, { link: { index: 17 } }))).outcome, "not_found");
  assert.equal((await verifyInput(question(server, { link: { hash: "00".repeat(32) } }))).outcome, "not_found");
});

test("an unusable trust file is an error, never a fallback to weaker trust", async (t) => {
  const { server, hash } = await setUp(t);
  const trust = { pins: [pinOf(server)], file: '{"log": []}' };
  await assert.rejects(verifyInput(question(server, { hash, trust })), (error) => {
    return isAttestryError(error) && error.code === "MALFORMED_TRUST_FILE";
  });
});

test("a revoked record stays revoked when another issuer has one of the same content", async (t) => {
  const { server, record, hash } = await setUp(t);
  const other = createIssuer();
  await server.notary.issuers.addKey(other.signer.publicKey);
  const content = record.file.buffer;
  await register(server, { content, claims: { relation: relationTo(record, "revokes", "forged") } });
  await register(server, { content, issuer: other });
  for (const more of [{ hash }, { link: { hash } }]) {
    const { outcome, report, others } = await verifyInput(question(server, more));
    assert.deepEqual([outcome, report?.entry?.index, others], ["revoked", record.index, [other.name]]);
  }
  const own = await register(server, { content, claims: { subject: "deed 4712" } });
  const { outcome, report } = await verifyInput(question(server, { hash }));
  assert.deepEqual([outcome, report?.entry?.index], ["verified", own.index]);
});

test("each trusted revoker's statements are requested by name; if that fails, the check stays open", async (t) => {
  const { server, record, hash } = await setUp(t);
  const { origin, verifierKeys, receiptKeyUri } = server.notary;
  const [court, other] = [createIssuer(), createIssuer()];
  for (const { signer } of [court, other]) await server.notary.issuers.addKey(signer.publicKey);
  const logs = [{ origin, verifierKeys, receiptKeys: [receiptKeyUri] }];
  const trust = { pins: [], file: JSON.stringify({ logs, revokers: [court.name] }) };
  await register(server, { issuer: court, claims: { relation: relationTo(record, "revokes", "judgment 26-1") } });
  for (let at = 0; at < 16; at++)
    await register(server, { issuer: other, claims: { relation: relationTo(record, "revokes", "spam") } });
  const asked = question(server, { hash, proof: record.proof.buffer, trust });
  const { outcome, report } = await verifyInput(asked);
  assert.deepEqual([outcome, report?.later[0]?.reason], ["revoked", "judgment 26-1"]);
  const kept = await verifyInput(
    asked,
    except(/relatesTo/, () => new Response(null, { status: 404 })),
  );
  assert.deepEqual([kept.outcome, kept.report?.checks.at(-1)?.status, kept.warnings], ["verified", "unknown", []]);
});

test("a proof verifies as a mail program leaves it, and as it is exported for other tools", async (t) => {
  const { server, record, hash } = await setUp(t);
  const { buffer } = record.proof;
  const lines = buffer.toString("base64").replace(/.{76}/g, "$&\r\n");
  const attachment = `Content-Type: application/cose\r\nContent-Transfer-Encoding: BASE64\r\n\r\n${lines}\r\n--part--\r\n`;
  for (const text of [buffer.toString("base64"), attachment, encodeTlogProof(toTlogProof(buffer))]) {
    assert.ok(await beginsLikeProof(new File([text], "ATT00001.txt")));
    assert.equal((await verifyInput(question(server, { hash, proof: Buffer.from(text) }))).outcome, "verified");
  }
});
