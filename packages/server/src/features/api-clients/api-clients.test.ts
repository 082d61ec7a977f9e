// A vendor's program notarizes, verifies and revokes with JSON and a token.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBase64Url, encodeCoseKey, encodeHex, parseProofFile, sha256, verify } from "@attestry/core";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { addApiClient, type Json, randomHash, send } from "../../../test-kit/http/programs.ts";
import { createIssuer, startTestServer } from "../../../test-kit/notary.ts";

const bytesOf = (base64: string) => new Uint8Array(Buffer.from(base64, "base64"));
const base64Of = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");
const keyOf = ({ proof }: Json) => encodeHex(parseProofFile(bytesOf(proof)).statement.key.thumbprint);

test("programs with the role issuer", async (t) => {
  const server = await startTestServer(t, { agency: { name: "Kent County" } });
  const [permits, courts] = [await addApiClient(server, "Permit system"), await addApiClient(server, "Courts")];
  const verdictOn = async (body: object) => (await send(server, "verify", body)).verdict;
  const listed = async (hash: string) =>
    ((await (await server.fetch(`/v1/entries?hash=${hash}`)).json()) as Json).entries.map(
      ({ status, inForce }: Json) => `${status} ${inForce}`,
    );

  await t.test("the proof verifies offline, and says that the notary signed", async () => {
    const hash = randomHash();
    const made = await permits.post("notarize", { sha256: hash.toUpperCase(), subject: "2026-17", contentType: null });
    const trust = await server.notary.ownTrust();
    const report = await verify({ proof: bytesOf(made.proof), digest: Buffer.from(hash, "hex"), trust });
    assert.deepEqual([report.verdict, report.entry?.index], ["verified", made.entry]);
    assert.match(report.summary, /^Signed by the notary for "Permit system"\./);
    const asked = await send(server, "verify", { sha256: hash });
    assert.deepEqual([asked.statement.subject, asked.hash], ["2026-17", hash]);
    assert.ok(asked.summary.startsWith(`${report.summary} Only the hash was checked.`), asked.summary);
    assert.equal(await verdictOn({ sha256: randomHash(), proof: made.proof }), "altered");
    assert.equal(await verdictOn({ sha256: hash, proof: made.proof.slice(0, 200) }), "invalid");
    assert.equal(await verdictOn({ sha256: randomHash(), proof: null }), "not_found");
  });

  await t.test("the same key with another body is a conflict, on each route", async () => {
    const { entry } = await permits.post("notarize", { sha256: randomHash() });
    const bodies = {
      notarize: () => ({ sha256: randomHash() }),
      "notarize/batch": () => ({ files: [{ sha256: randomHash() }] }),
      seal: () => ({ pdf: base64Of(testPdf(randomHash())) }),
      supersede: () => ({ entry, reason: "newer", sha256: randomHash() }),
      revoke: () => ({ entry, reason: randomHash() }),
    };
    for (const [path, newBody] of Object.entries(bodies)) {
      const answers = await Promise.all([1, 2].map(() => permits.post(path, newBody(), path)));
      assert.deepEqual(answers.map(({ http }) => http).sort(), [200, 409], path);
    }
    assert.equal((await courts.post("notarize", bodies.notarize(), "notarize")).http, 200);
  });

  await t.test("a repeated request gives the same entry, even after that was revoked", async () => {
    const body = { sha256: randomHash(), subject: "2026-18" };
    const [one, same] = await Promise.all([1, 2].map(() => permits.post("notarize", body, "a")));
    assert.equal(one?.entry, same?.entry);
    const copy = await permits.post("notarize", body);
    assert.notEqual(copy.entry, one?.entry);
    const revoked = await permits.post("revoke", { entry: copy.entry, reason: "error" });
    assert.equal((await permits.post("revoke", { entry: copy.entry, reason: "again" })).entry, revoked.entry);
    const late = await permits.post("notarize", body, "a");
    assert.equal(late.entry, one?.entry);
    assert.equal(await verdictOn({ sha256: body.sha256, proof: one?.proof }), "revoked");
    assert.equal(await verdictOn({ sha256: body.sha256 }), "revoked");
    assert.deepEqual(await listed(body.sha256), [
      "revocation false",
      "revocation false",
      "revoked false",
      "revoked false",
    ]);
  });

  await t.test("a superseded file is marked in lists, and only its own program can end an entry", async () => {
    const [old, next] = [randomHash(), randomHash()];
    const { entry, proof } = await permits.post("notarize", { sha256: old, subject: "2026-19" });
    for (const [path, more] of Object.entries({ revoke: {}, supersede: { sha256: next } }))
      assert.equal((await courts.post(path, { entry, reason: "mine", ...more })).code, "POLICY_FORBIDDEN");
    const target = (await server.notary.entry(entry)).leafHash;
    await server.batch([await server.issuer.statement({ relation: { kind: "revokes", target, reason: "not mine" } })]);
    assert.deepEqual(await listed(old), ["in_force true"]);
    const made = await permits.post("supersede", { entry, sha256: next, reason: "corrected" });
    assert.equal((await permits.post("supersede", { entry, sha256: next, reason: "corrected" })).entry, made.entry);
    assert.equal((await permits.post("supersede", { entry, sha256: randomHash(), reason: "fork" })).http, 409);
    assert.deepEqual([await listed(old), await listed(next)], [["superseded false"], ["in_force true"]]);
    assert.equal(await verdictOn({ sha256: old, proof }), "superseded");
    assert.equal((await send(server, "verify", { sha256: next, proof: made.proof })).statement.subject, "2026-19");
  });

  await t.test("a batch refuses single files, such as those with the notary's own subjects", async () => {
    const files = ["a", "register:land/1", "guard:x", "b\u0000", "c"].map((subject) => ({
      sha256: randomHash(),
      subject,
    }));
    const { results } = await permits.post("notarize/batch", { files }, "b");
    assert.deepEqual(
      results.map(({ error }: Json) => error?.code),
      [undefined, "POLICY_AUTHORITY", "POLICY_AUTHORITY", "MALFORMED_STATEMENT", undefined],
    );
    assert.equal(await verdictOn({ sha256: files[4]?.sha256, proof: results[4].proof }), "verified");
    assert.equal((await permits.post("notarize/batch", { files }, "b")).results[4].entry, results[4].entry);
  });

  await t.test("a PDF is sealed and verified", async () => {
    const original = testPdf("Permit 20");
    const { pdf, entry } = await permits.post("seal", { pdf: base64Of(original).replace(/.{76}/g, "$&\r\n") });
    const verdictOnPdf = async (bytes: Uint8Array) =>
      (await send(server, "verify/pdf", { pdf: base64Of(bytes) })).verdict;
    assert.equal(await verdictOnPdf(bytesOf(pdf)), "verified");
    assert.equal(
      await verdictOnPdf(Buffer.from(Buffer.from(pdf, "base64").toString("latin1").replace("20", "21"), "latin1")),
      "altered",
    );
    assert.equal(await verdictOn({ sha256: encodeHex(sha256(original)) }), "verified");
    assert.match((await permits.post("seal", { pdf })).detail, /sealed already.*Send its original/);
    assert.match((await permits.post("seal", { pdf: btoa("text") })).detail, /not a PDF\. Notarize its hash/);
    await permits.post("revoke", { entry, reason: "error" });
    assert.equal(await verdictOnPdf(bytesOf(pdf)), "revoked");
  });

  await t.test("a sealed PDF that its program registered as a whole ends with that entry too", async () => {
    const { pdf } = await permits.post("seal", { pdf: base64Of(testPdf("Correction")) });
    const whole = { sha256: encodeHex(sha256(bytesOf(pdf))) };
    await permits.post("revoke", { entry: (await permits.post("notarize", whole)).entry, reason: "error" });
    assert.equal((await send(server, "verify/pdf", { pdf })).verdict, "revoked");
    const other = (await permits.post("seal", { pdf: base64Of(testPdf("Other")) })).pdf;
    const copy = await courts.post("notarize", { sha256: encodeHex(sha256(bytesOf(other))) });
    await courts.post("revoke", { entry: copy.entry, reason: "not theirs to end" });
    assert.equal((await send(server, "verify/pdf", { pdf: other })).verdict, "verified");
  });

  await t.test("neither a truth value nor another encoding is taken for what was meant", async () => {
    assert.match((await permits.post("revoke", { entry: true, reason: "error" })).detail, /"entry" does not take true/);
    const body = Buffer.from(`{"sha256": "Peña"}`, "latin1");
    const answer = await server.fetch("/v1/verify", {
      method: "POST",
      headers: { "content-type": "application/json" },
      body,
    });
    assert.match(((await answer.json()) as Json).detail, /not UTF-8/);
  });

  await t.test("a name keeps its key through a new token, unless that key was revoked", async () => {
    const first = await addApiClient(server, "Licences");
    const made = await first.post("notarize", { sha256: randomHash() });
    await send(server, `tokens/${first.id}/revoke`, {}, server.token);
    const refused = await first.post("notarize", { sha256: randomHash() });
    assert.deepEqual([refused.http, /revoked\. Ask an administrator/.test(refused.detail)], [401, true]);
    const second = await addApiClient(server, "Licences");
    assert.equal(keyOf(await second.post("notarize", { sha256: randomHash() })), keyOf(made));
    const keyId = Buffer.from(keyOf(made), "hex").toString("base64url");
    await send(server, `issuers/${keyId}/revoke`, { reason: "misused" }, server.token);
    assert.equal((await second.post("notarize", { sha256: randomHash() })).code, "POLICY_ISSUER_REVOKED");
    await send(server, `tokens/${second.id}/revoke`, {}, server.token);
    const third = await addApiClient(server, "Licences");
    assert.notEqual(keyOf(await third.post("revoke", { entry: made.entry, reason: "misused" })), keyOf(made));
  });

  await t.test("a program cannot take another's name, and nobody else can say that the notary signed", async () => {
    const key = encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey));
    await send(server, "issuers", { key, issuer: "Recorder" }, server.token);
    const add = async (name: string) => (await send(server, "tokens", { name, roles: ["issuer"] }, server.token)).code;
    assert.deepEqual([await add("Recorder"), await add("Kent County")], ["CONFLICT_EXISTS", "POLICY_AUTHORITY"]);
    const { outcomes } = await server.notary.register([await server.issuer.statement({ request: new Uint8Array(16) })]);
    assert.equal((outcomes[0] as Json).error.code, "POLICY_AUTHORITY");
    const { proof, entry } = await permits.post("notarize", { sha256: randomHash() });
    const again = await server.notary.register([parseProofFile(bytesOf(proof)).statement.entry]);
    assert.equal((again.outcomes[0] as Json).index, entry);
  });

  await t.test("each bad request gets a problem document with the cure, and registers nothing", async () => {
    const good = JSON.stringify({ sha256: randomHash() });
    const size = server.notary.status.head.size;
    const cases: [string, string, string, number, RegExp][] = [
      ["notarize", "{'sha256': 1}", "application/json", 400, /not valid JSON.*double quotes/],
      ["notarize", "", "application/json", 400, /not valid JSON/],
      ["notarize", '{"sha256": "abc"}', "application/json", 400, /"sha256".*64 hexadecimal digits/],
      ["notarize", '{"hash": "abc"}', "application/json", 400, /lacks "sha256"/],
      ["notarize", good, "text/plain", 415, /Content-Type: application\/json/],
      ["verify", good, "application/x-www-form-urlencoded", 415, /Content-Type: application\/json/],
      ["verify", good.replace("}", ',"proof":"data:;x"}'), "application/json", 400, /"proof".*base64/],
      ["revoke", '{"entry": null, "reason": "x"}', "application/json", 400, /lacks "entry"/],
      ["revoke", '{"entry": 99999, "reason": "x"}', "application/json", 404, /no entry 99999/],
    ];
    for (const [path, body, type, status, hint] of cases) {
      const headers = { "content-type": type, authorization: `Bearer ${permits.token}` };
      const response = await server.fetch(`/v1/${path}`, { method: "POST", headers, body });
      assert.match(response.headers.get("content-type") ?? "", /^application\/problem\+json/);
      assert.equal(response.status, status, body);
      assert.match(((await response.json()) as Json).detail, hint);
    }
    assert.match((await send(server, "notarize", JSON.parse(good), server.token)).detail, /token add .* --role issuer/);
    assert.equal(server.notary.status.head.size, size);
  });
});
