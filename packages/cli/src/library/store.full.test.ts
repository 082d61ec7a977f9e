// Tests storing, downloading and waiting for the anchor, with a token and with a key.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { createReadStream, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parseProofFile, sha256 } from "@attestry/core";
import { createNotaryClient, createVaultClient } from "@attestry/core/client";
import { timeStampAuthority } from "../../../notary/src/notary/anchoring/time-stamps.ts";
import { serveAnswers, testAuthority } from "../../../notary/test-kit/tsa.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { runJson, startSuite } from "../../test-kit/program.ts";
import { partSize } from "./content.ts";
import { download, loadKey, notarize, revoke, waitForAnchor } from "./index.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const user = { server: notary.url, data: join(home, "user") };
const addToken = async (name: string, ...roles: string[]): Promise<string> =>
  (await runJson(["token", "add", name, "--role", ...roles, ...notaryArgs], { home })).values[0].token;
const key = await loadKey(undefined, { data: notary.data });
const signers = {
  token: { ...user, token: await addToken("Permits", "issuer") },
  key: { ...user, key, token: await addToken("Clerk", "creator", "reader") },
};
const vault = createVaultClient({ url: notary.url, token: await addToken("Keeper", "custodian") });
const reason = "issued in error";

function file(name: string, content: Uint8Array | string): string {
  writeFileSync(join(home, name), content);
  return join(home, name);
}

async function count(content: Uint8Array): Promise<number[]> {
  const { entries } = await createNotaryClient({ url: notary.url }).find({ digest: sha256(content) });
  return [entries.length, (await vault.find({ hash: sha256(content) })).objects.length];
}

for (const [name, signer] of Object.entries(signers)) {
  test(`with a ${name}, a path, bytes, a Blob and a stream of one file are one entry and one object`, async () => {
    for (const size of [100, partSize, partSize + 1]) {
      const bytes = randomBytes(size);
      const path = file(`${name}-${size}.bin`, bytes);
      const options = { ...signer, subject: `${name}-${size}`, store: true };
      const first = await notarize(path, options);
      for (const content of [bytes, new Blob([bytes]), createReadStream(path)])
        assert.partialDeepStrictEqual(await notarize(content, options), { index: first.index, object: first.object });
      assert.partialDeepStrictEqual(await notarize(path, options), { status: "already", object: first.object });
      assert.deepEqual(await count(bytes), [1, 1]);

      const downloaded = await download(first, signer);
      assert.deepEqual([downloaded.isReliable, bytes.equals(downloaded.bytes)], [true, true]);
    }
  });

  test(`with a ${name}, a result or an entry number names the version to replace, revoke or download`, async () => {
    const options = { ...signer, store: true };
    const path = file(`${name}-deed.txt`, `${name} 1`);
    const first = await notarize(path, { ...options, subject: `${name}-deed` });
    writeFileSync(path, `${name} 2`);
    const second = await notarize(path, { ...options, supersedes: { proof: first, reason } });
    const supersedes = { proof: second.index ?? assert.fail(), reason };
    const third = await notarize(new Blob([`${name} 3`]), { ...options, supersedes });
    assert.equal(parseProofFile(third.proof).statement.subject, `${name}-deed`);

    const out = join(home, `${name}-copy.txt`);
    assert.partialDeepStrictEqual(await download(first, { ...signer, out }), {
      isReliable: false,
      verdict: "superseded",
    });
    assert.equal(readFileSync(out, "utf8"), `${name} 1`);
    await assert.rejects(download(third, { ...signer, out }), { code: "CONFLICT_EXISTS" });
    await revoke(third.index, { ...signer, reason });
    assert.partialDeepStrictEqual((await download(third, signer)).standing, { state: "ended", reason: "revoked" });
  });

  test(`with a ${name}, only revive puts a revoked file back in force, and its number stays`, async () => {
    for (const store of [false, true]) {
      const subject = `${name}-revoked-${store}`;
      const path = file(`${subject}.txt`, subject);
      await revoke(await notarize(path, { ...signer, subject, store }), { ...signer, reason });
      await assert.rejects(notarize(path, { ...signer, store, force: true }), { code: "POLICY_WITHDRAWN" });
      await assert.rejects(notarize(readFileSync(path), { ...signer, store }), { code: "POLICY_WITHDRAWN" });
      await notarize(path, { ...signer, store, revive: true });
      const { proof } = await notarize(path, { ...signer, store, force: true });
      assert.equal(parseProofFile(readFileSync(proof)).statement.subject, subject);
    }
  });

  test(`with a ${name}, an upload outlasts a lost answer, and a broken stream leaves nothing`, async (t) => {
    const options = { ...signer, store: true };
    const bytes = randomBytes(partSize + 10);
    async function* breakOff(): AsyncGenerator<Uint8Array> {
      yield bytes;
      throw new Error("unplugged");
    }
    await assert.rejects(notarize(breakOff(), options), { code: "USAGE_FILE", message: /unplugged/ });
    await assert.rejects(notarize(createReadStream(join(home, "missing")), options), { code: "USAGE_FILE" });
    await assert.rejects(notarize(bytes, { ...options, recordClass: "unknown" }), { code: "MALFORMED_REQUEST" });
    assert.deepEqual(await count(bytes), [0, 0]);

    const send = fetch;
    const lost = new Set<string>();
    t.mock.method(globalThis, "fetch", async (url: URL, init: RequestInit) => {
      const response = await send(url, init);
      const step = init.method === "PATCH" ? "part" : /\/(notarize|commit)\?/.exec(String(url))?.[1];
      if (step === undefined || lost.has(step)) return response;
      lost.add(step);
      throw new TypeError("fetch failed");
    });
    const stream = new Blob([bytes]).stream();
    await notarize(stream, options);
    assert.deepEqual([lost.size, await count(bytes)], [2, [1, 1]]);
    await assert.rejects(notarize(stream, options), { code: "USAGE", message: /read before/ });
  });
}

test("a download of other content is refused, and writes no file", async (t) => {
  const stored = await notarize(Buffer.from("price 100"), { ...signers.token, store: true });
  const send = fetch;
  t.mock.method(globalThis, "fetch", (url: URL, init: RequestInit) =>
    /v1\/files\//.test(String(url))
      ? new Response("price 999", { headers: { "content-length": "9" } })
      : send(url, init),
  );
  const out = join(home, "forged.txt");
  await assert.rejects(download(stored, { ...signers.token, out }), { code: "VERIFY_DIGEST" });
  assert.equal(existsSync(out), false);
});

test("waiting ends with the anchor, with the time limit, or at once if nothing anchors the log", async (t) => {
  const { authority, certificates } = await testAuthority();
  const { promise: mayAnswer, resolve: answer } = Promise.withResolvers<void>();
  const url = await serveAnswers(t, (asked) => mayAnswer.then(() => authority.respond(asked)));
  const stamping = timeStampAuthority({ url, roots: [certificates.root], everyMs: 100 });
  const server = await startVaultServer(t, { anchoring: [stamping] });
  const options = { ...user, server: server.url, token: await server.tokenFor("Permits", "issuer") };
  const notarized = await notarize(file("awaited.txt", "awaited"), options);
  await assert.rejects(waitForAnchor(notarized, { ...options, timeout: 50 }), { code: "UNAVAILABLE_TIMEOUT" });

  answer();
  const { proof } = await waitForAnchor(notarized, options);
  for (const bytes of [proof, readFileSync(notarized.proof)])
    assert.ok(parseProofFile(bytes).receipts.some(({ evidence }) => evidence.timeStamps?.length));

  const bare = await startVaultServer(t);
  await bare.batch([await bare.issuer.statement()]);
  await assert.rejects(waitForAnchor(0, { ...user, server: bare.url }), { code: "USAGE" });
});

test("the result of a repeated call with a token still names its version after the file is replaced in place", async () => {
  const options = { ...signers.token, store: true };
  const path = file("repeated.txt", "repeated 1");
  await notarize(path, options);
  const repeated = await notarize(path, options);
  writeFileSync(path, "repeated 2");
  await notarize(path, { ...options, supersedes: { proof: repeated, reason } });
  assert.equal((await download(repeated, signers.token)).verdict, "superseded");
});

test("with a token, a file that came with another issuer's proof is stored with the caller's own entry", async () => {
  const path = file("received.txt", "received");
  await notarize(path, signers.key);
  const stored = await notarize(path, { ...signers.token, store: true });
  assert.equal(stored.status, "notarized");
  assert.equal((await download(stored, signers.token)).entry?.index, stored.index);
});
