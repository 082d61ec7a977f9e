// Statements as other vendors' tools write them: each is registered, found, proven, printed and audited.
import assert from "node:assert/strict";
import { KeyObject } from "node:crypto";
import { test } from "node:test";
import {
  type CborValue,
  concatBytes,
  decodeCbor,
  encodeBase64Url,
  encodeCbor,
  encodeCoseKey,
  keyThumbprint,
  parseSign1,
  type Signer,
  sha256,
  sigStructure,
  verify,
} from "@attestry/core";
import { fromTlogProof, toTlogProof } from "../../../../core/src/tlog/convert-tlog-proof.ts";
import { issue, pem } from "../../../../core/test-kit/certificates.ts";
import { auditData } from "../../../../server/src/app/audit/audit-data.ts";
import {
  bytesOf,
  createIssuer,
  now,
  postJson,
  randomDigest,
  signerOf,
  startTestServer,
  trustIn,
} from "../../../../server/test-kit/notary.ts";

/** A value, or its raw encoding if our encoder would write it differently. */
type Item = CborValue | { readonly hex: string };
type Pairs = readonly (readonly [label: number | string, item: Item | undefined])[];

/** A map in the order given, of indefinite length. Later pairs replace earlier ones. */
function mapOf(pairs: Pairs): Uint8Array {
  const encode = (item: Item) =>
    item instanceof Object && "hex" in item ? Uint8Array.fromHex(item.hex) : encodeCbor(item);
  const items = [...new Map(pairs)].flatMap(([label, item]) =>
    item === undefined ? [] : [encode(label), encode(item)],
  );
  return concatBytes(Uint8Array.of(0xbf), ...items, Uint8Array.of(0xff));
}

function envelope(
  signed: Uint8Array,
  unprotected: Pairs,
  payload: Uint8Array | null,
  signature: Uint8Array,
): Uint8Array {
  return concatBytes(
    Uint8Array.of(0xd2, 0x84),
    encodeCbor(signed),
    mapOf(unprotected),
    encodeCbor(payload),
    encodeCbor(signature),
  );
}

interface Form {
  readonly by?: { readonly name: string; readonly signer: Signer };
  readonly header?: Pairs;
  readonly claims?: Pairs;
}

test("statements of other tools", async (t) => {
  const server = await startTestServer(t);
  const trust = trustIn(server.notary);
  const digest = randomDigest();

  async function sign({ by = server.issuer, header = [], claims = [] }: Form): Promise<Uint8Array> {
    const cwt = { hex: mapOf([[6, 1_700_000_000], [2, "deed 7"], [1, by.name], ...claims]).toHex() };
    const signed = mapOf([[258, -16], [15, cwt], [4, keyThumbprint(by.signer.publicKey)], [1, -7], ...header]);
    return envelope(
      signed,
      [
        [99, 1],
        [98, 2],
      ],
      digest,
      await by.signer.sign(sigStructure(signed, digest)),
    );
  }

  async function prove(form: Form) {
    const headers = { "content-type": "application/scitt-statement+cose" };
    const answer = await server.fetch("/entries", { method: "POST", headers, body: (await sign(form)) as BodyInit });
    assert.equal(answer.status, 201, await answer.text());
    const path = `/v1${new URL(answer.headers.get("location") ?? "").pathname}`;
    const proof = await bytesOf(await server.fetch(`${path}/proof`));
    const report = await verify({ proof, digest, trust });
    assert.equal(report.verdict, "verified", report.summary);
    assert.deepEqual(fromTlogProof(toTlogProof(proof)), proof);
    return { path, proof, report, entry: (await (await server.fetch(path)).json()) as Record<string, unknown> };
  }

  async function refusalOf(form: Form): Promise<unknown> {
    const error = (await server.batch([await sign(form)])).entries[0]?.get("error");
    return error instanceof Map ? error.get("code") : "registered";
  }

  async function enrol(body: object): Promise<void> {
    const answer = await server.fetch("/v1/issuers", postJson(body, server.token));
    assert.equal(answer.status, 200, await answer.text());
  }

  await t.test("a proof that another library re-encoded verifies, and is the same entry", async () => {
    const { proof, entry } = await prove({});
    const { protectedBytes, unprotected, payload, signature } = parseSign1(proof);
    const turned = envelope(protectedBytes, [...unprotected].reverse(), payload, signature);
    assert.throws(() => decodeCbor(turned, { lengths: "any" }), /not in order/);
    assert.equal((await verify({ proof: turned, digest, trust })).verdict, "verified");
    assert.equal((await server.batch([turned])).entries[0]?.get("index"), entry["index"]);
  });

  await t.test("certificates in the protected header, with or without x5t", async () => {
    const valid = { notBefore: now() - 3600, notAfter: now() + 3600 };
    const root = await issue({ subject: "CN=Root", ca: {}, ...valid });
    const office = await issue({ subject: "CN=Office", ca: {}, by: root, ...valid });
    const leaf = await issue({ subject: "CN=Clerk", by: office, ...valid });
    await enrol({ certificateRoot: pem(root.der) });
    const by = { name: "Clerk", signer: signerOf(KeyObject.from(leaf.keys.privateKey as never)) };
    const form = (...more: Pairs): Form => ({ by, header: [[4, undefined], [33, [leaf.der, office.der]], ...more] });
    const x5t = [-16, sha256(leaf.der)];
    for (const one of [form(), form([34, x5t]), form([4, Uint8Array.of(7)], [2, [33]])]) {
      const { proof } = await prove(one);
      const report = await verify({
        proof,
        digest,
        trust: { ...trust, issuerRoots: [root.der], acceptEnrolled: false },
      });
      assert.equal(report.verdict, "verified", report.summary);
    }
    // These are refused although the notary now has the valid chain stored: no proof of them would verify.
    assert.equal(await refusalOf(form([33, leaf.der])), "VERIFY_CERTIFICATE");
    assert.equal(await refusalOf(form([34, x5t], [33, "none"])), "VERIFY_CERTIFICATE");
    assert.equal(await refusalOf(form([34, x5t], [33, office.der])), "VERIFY_KEY_MISMATCH");
    assert.equal(await refusalOf({ ...form(), by: { ...by, signer: server.issuer.signer } }), "VERIFY_SIGNATURE");
  });

  await t.test("a statement without a time shows none, and fractions of a second are dropped", async () => {
    const { entry, report } = await prove({ claims: [[6, undefined]] });
    assert.deepEqual([entry["issuedAt"], report.statement?.issuedAt], [undefined, undefined]);
    // RFC 8949 Appendix A: 1363896240.5, 100000.0, 1.5; then NaN, Infinity, -4.0, 1.0e+300
    for (const [hex, time] of Object.entries({ fb41d452d9ec200000: 1_363_896_240, fa47c35000: 100_000, f93e00: 1 }))
      assert.equal((await prove({ claims: [[6, { hex }]] })).report.statement?.issuedAt, time);
    for (const hex of ["f97e00", "f97c00", "f9c400", "fb7e37e43c8800759c"])
      assert.equal(await refusalOf({ claims: [[6, { hex }]] }), "MALFORMED_STATEMENT", hex);
    const header: Pairs = [["attestry/relation", ["revokes", digest, "void"]]];
    assert.equal(await refusalOf({ claims: [[6, undefined]], header }), "MALFORMED_STATEMENT");
  });

  await t.test("a content type by number, and critical headers that are known", async () => {
    assert.equal(
      (
        await prove({
          header: [
            [259, 50],
            [2, [15, 258, 259]],
          ],
        })
      ).entry["contentType"],
      "application/json",
    );
    assert.equal((await prove({ header: [[259, 65_000]] })).entry["contentType"], undefined);
  });

  await t.test("fully specified algorithms, each with its own curve", async () => {
    const by = createIssuer("P-384");
    await server.notary.issuers.addKey(by.signer.publicKey);
    await prove({ header: [[1, -9]] });
    await prove({ by, header: [[1, -51]] });
    assert.equal(await refusalOf({ by, header: [[1, -9]] }), "VERIFY_ALGORITHM");
    assert.equal(await refusalOf({ header: [[1, { hex: "f9c700" }]] }), "VERIFY_ALGORITHM"); // -7.0
  });

  await t.test("an issuer of 8,192 characters is enrolled, found and printed", async () => {
    const by = { signer: createIssuer().signer, name: "did:example:".padEnd(8192, "x") };
    await enrol({ issuer: by.name, key: encodeBase64Url(encodeCoseKey(by.signer.publicKey)) });
    const { path, entry } = await prove({ by, claims: [[6, undefined]] });
    assert.deepEqual(await (await server.fetch(`/v1/entries?issuer=${by.name}`)).json(), { entries: [entry] });
    const certificate = await server.fetch(`${path}/certificate.pdf`);
    assert.match(await certificate.text(), /^%PDF/);
  });

  await t.test("the audit passes with all of these statements in the log", async () => {
    assert.deepEqual(await Array.fromAsync(auditData({ data: server.data })), []);
  });
});
