// tus 1.0.0 with raw HTTP requests: creation, offsets, versions, termination, lost connections, restarts, expiry.
import assert from "node:assert/strict";
import { once } from "node:events";
import { globSync } from "node:fs";
import { connect } from "node:net";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import {
  codeOf,
  offsetType,
  randomContent,
  startVaultServer,
  tus,
  type VaultServer,
} from "../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";

async function offsetOf(server: VaultServer, path: string): Promise<number> {
  const response = await server.ask("HEAD", path, { headers: tus });
  assert.equal(response.status, 200);
  assert.equal(response.headers.get("cache-control"), "no-store");
  return Number(response.headers.get("upload-offset"));
}

const base64 = (text: string): string => Buffer.from(text).toString("base64");

test("the server names its version of tus, and answers 412 to others", async (t) => {
  const server = await startVaultServer(t);
  const options = await server.ask("OPTIONS", "/v1/uploads");
  assert.equal(options.status, 204);
  assert.equal(options.headers.get("tus-version"), "1.0.0");
  assert.equal(options.headers.get("tus-extension"), "creation,creation-defer-length,expiration,termination");
  const path = await server.begin({ "upload-length": "3" });
  for (const headers of [{}, { "tus-resumable": "0.2.2" }]) {
    for (const [method, where] of [
      ["POST", "/v1/uploads"],
      ["HEAD", path],
      ["PATCH", path],
      ["DELETE", path],
    ] as const) {
      const isPatch = method === "PATCH";
      const response = await server.ask(method, where, {
        headers: { ...headers, "upload-length": "3", ...(isPatch && { "content-type": offsetType }) },
        ...(isPatch && { body: new Uint8Array(3) }),
      });
      assert.equal(response.status, 412, method);
      assert.equal(response.headers.get("tus-version"), "1.0.0");
    }
  }
  assert.equal(await offsetOf(server, path), 0);
});

test("content is sent in parts, and the upload shows its offset and metadata", async (t) => {
  const server = await startVaultServer(t);
  const content = randomContent(2_500_000);
  const metadata = `filename ${base64("deed.pdf")},filetype ${base64("application/pdf")},isConfidential`;
  const path = await server.begin({ "upload-length": String(content.length), "upload-metadata": metadata });
  const head = await server.ask("HEAD", path, { headers: tus });
  assert.equal(head.headers.get("upload-length"), String(content.length));
  assert.equal(head.headers.get("upload-metadata"), metadata);
  assert.equal(head.headers.get("tus-resumable"), "1.0.0");
  for (const [from, to] of [
    [0, 1],
    [1, 1_048_577],
    [1_048_577, 2_499_999],
  ] as const) {
    const response = await server.patch(path, from, content.subarray(from, to));
    assert.equal(response.status, 204, await response.text());
    assert.equal(response.headers.get("upload-offset"), String(to));
    assert.equal(response.headers.get("attestry-content-hash"), null);
    assert.equal(await offsetOf(server, path), to);
  }
  const last = await server.patch(path, 2_499_999, content.subarray(2_499_999));
  assert.equal(last.headers.get("attestry-content-hash"), encodeHex(sha256(content)));
  const state = (await (await server.ask("GET", path)).json()) as { offset: number; hash: string };
  assert.deepEqual([state.offset, state.hash], [content.length, encodeHex(sha256(content))]);
  const committed = await server.commit(path, await server.statementOf(content));
  const object = (await committed.json()) as { contentType?: string; state: string };
  assert.deepEqual([object.contentType, object.state], ["application/pdf", "whole"]);
  assert.equal((await server.ask("HEAD", path, { headers: tus })).status, 404);
});

test("content at a wrong offset is refused with 409, and changes nothing", async (t) => {
  const server = await startVaultServer(t);
  const path = await server.begin({ "upload-length": "10" });
  await server.patch(path, 0, new Uint8Array(4));
  for (const offset of [0, 3, 5, 10, 999]) {
    const response = await server.patch(path, offset, new Uint8Array(6));
    assert.deepEqual([response.status, await codeOf(response)], [409, "CONFLICT_UPLOAD"]);
  }
  assert.equal(await offsetOf(server, path), 4);
  const long = await server.patch(path, 4, new Uint8Array(7));
  assert.deepEqual([long.status, await codeOf(long)], [413, "POLICY_TOO_LARGE"]);
  for (const offset of ["-1", "x", "1.5", "01", "9".repeat(30)]) {
    const response = await server.patch(path, 0, new Uint8Array(1), { headers: { "upload-offset": offset } });
    assert.deepEqual([response.status, await codeOf(response)], [400, "MALFORMED_REQUEST"], offset);
  }
  const typed = await server.patch(path, 4, new Uint8Array(6), { headers: { "content-type": "text/plain" } });
  assert.equal(typed.status, 415);
});

test("the length may come with the last part, or with the statement", async (t) => {
  const server = await startVaultServer(t);
  const content = randomContent(3000);
  const deferred = { "upload-defer-length": "1" };
  const told = await server.begin(deferred);
  const head = await server.ask("HEAD", told, { headers: tus });
  assert.deepEqual([head.headers.get("upload-defer-length"), head.headers.get("upload-length")], ["1", null]);
  await server.patch(told, 0, content.subarray(0, 1000));
  const last = await server.patch(told, 1000, content.subarray(1000), { headers: { "upload-length": "3000" } });
  assert.equal(last.headers.get("attestry-content-hash"), encodeHex(sha256(content)));
  assert.equal(last.headers.get("upload-length"), "3000");
  const untold = await server.begin(deferred);
  await server.patch(untold, 0, content);
  assert.equal((await server.commit(untold, await server.statementOf(content))).status, 200);
  for (const headers of [{}, { "upload-length": "5", ...deferred }, { "upload-length": "-5" }]) {
    const response = await server.ask("POST", "/v1/uploads", { headers: { ...tus, ...headers } });
    assert.deepEqual([response.status, await codeOf(response)], [400, "MALFORMED_REQUEST"]);
  }
});

test("empty content can be uploaded", async (t) => {
  const server = await startVaultServer(t);
  const object = await server.store(new Uint8Array());
  assert.equal(object.size, 0);
  const response = await server.ask("GET", `/v1/objects/${object.id}/content`);
  assert.deepEqual([response.status, (await response.arrayBuffer()).byteLength], [200, 0]);
});

test("a cancelled upload is removed; cancelling a missing one is 404", async (t) => {
  const server = await startVaultServer(t);
  const path = await server.begin({ "upload-length": "10" });
  await server.patch(path, 0, new Uint8Array(4));
  assert.equal((await server.ask("DELETE", path, { headers: tus })).status, 204);
  for (const method of ["HEAD", "DELETE", "GET"])
    assert.equal((await server.ask(method, path, { headers: tus })).status, 404, method);
  assert.equal((await server.patch(path, 4, new Uint8Array(1))).status, 404);
});

test("an upload is visible only to its owner", async (t) => {
  const server = await startVaultServer(t);
  const owner = await server.tokenFor("camera 7", "creator");
  const other = await server.tokenFor("camera 8", "creator");
  const content = randomContent(100);
  const path = await server.begin({ "upload-length": "100" }, owner);
  const statement = await server.statementOf(content);
  const attempts = async (token: string): Promise<number[]> => [
    (await server.ask("HEAD", path, { token, headers: tus })).status,
    (await server.ask("GET", path, { token })).status,
    (await server.patch(path, 0, content, { token })).status,
    (await server.commit(path, statement, token)).status,
    (await server.ask("DELETE", path, { token, headers: tus })).status,
  ];
  assert.deepEqual(await attempts(other), [404, 404, 404, 404, 404]);
  assert.equal((await server.patch(path, 0, content, { token: owner })).status, 204);
  assert.equal((await server.commit(path, statement, other)).status, 404, "complete, and still another's");
  assert.equal((await server.commit(path, statement, owner)).status, 200);
});

test("the statement must match the content; a repeated request returns the same object", async (t) => {
  const server = await startVaultServer(t);
  const content = randomContent(5000);
  const path = await server.begin({ "upload-length": "5000" });
  const statement = await server.statementOf(content);
  const early = await server.commit(path, statement);
  assert.deepEqual([early.status, await codeOf(early)], [409, "CONFLICT_UPLOAD"]);
  await server.patch(path, 0, content);
  const wrong = await server.commit(path, await server.statementOf(randomContent(5000)));
  assert.deepEqual([wrong.status, await codeOf(wrong)], [422, "VERIFY_DIGEST"]);
  assert.equal((await server.ask("GET", "/v1/objects")).status, 200);
  const size = server.notary.status.head.size;
  const first = await (await server.commit(path, statement)).json();
  assert.deepEqual(await (await server.commit(path, statement)).json(), first);
  assert.equal(server.notary.status.head.size, size + 2, "the statement and the custody event, once each");
});

test("an upload resumes after a lost connection, from the last received byte", { timeout: 60_000 }, async (t) => {
  const server = await startVaultServer(t);
  const content = randomContent(3_000_000);
  const path = await server.begin({ "upload-length": String(content.length) });
  const { hostname, port } = new URL(server.url);
  const socket = connect(Number(port), hostname);
  socket.on("error", () => {});
  await once(socket, "connect");
  socket.write(
    `PATCH ${path} HTTP/1.1\r\nhost: x\r\nauthorization: Bearer ${server.token}\r\ntus-resumable: 1.0.0\r\n` +
      `content-type: ${offsetType}\r\nupload-offset: 0\r\ncontent-length: ${content.length}\r\n\r\n`,
  );
  await new Promise((resolve) => socket.write(content.subarray(0, 2_000_000), resolve));
  const head = (): Promise<Response> => server.ask("HEAD", path, { headers: tus });
  // Once the first segment is being stored, the request has the upload's lock.
  await waitUntil(() => globSync("objects/*/*.part", { cwd: server.data }).length > 0);
  // The upload stays locked until the server has noticed that the connection ended.
  let answer = await head();
  assert.equal(answer.status, 409);
  socket.end();
  for (; answer.status === 409; answer = await head());
  const offset = Number(answer.headers.get("upload-offset"));
  assert.ok(offset > 0 && offset <= 2_000_000, String(offset));
  const rest = await server.patch(path, offset, content.subarray(offset));
  assert.equal(rest.headers.get("attestry-content-hash"), encodeHex(sha256(content)));
});

test("an upload resumes after a restart of the server", async (t) => {
  const data = temporaryFolder(t);
  const before = await startVaultServer(t, { data });
  const content = randomContent(2_200_000);
  const path = await before.begin({ "upload-length": String(content.length) });
  await before.patch(path, 0, content.subarray(0, 1_500_000));
  await before.close();
  const after = await startVaultServer(t, { data });
  assert.equal(await offsetOf(after, path), 1_500_000);
  const rest = await after.patch(path, 1_500_000, content.subarray(1_500_000));
  assert.equal(rest.headers.get("attestry-content-hash"), encodeHex(sha256(content)));
});

test("an upload shows its expiry, and is removed after it", async (t) => {
  let now = Date.now();
  const server = await startVaultServer(t, { clock: () => now });
  const expiryOf = ({ headers }: Response): number => Date.parse(headers.get("upload-expires") ?? "");
  const sweep = async (): Promise<unknown> => (await server.ask("POST", "/v1/vault/sweep", { body: {} })).json();
  const headers = { ...tus, "upload-length": "10" };
  const begun = await server.ask("POST", "/v1/uploads", { headers });
  const path = begun.headers.get("location") ?? "";
  const week = 7 * 86_400_000;
  assert.equal(expiryOf(begun), Math.floor((now + week) / 1000) * 1000);
  now += 86_400_000;
  const patched = await server.patch(path, 0, new Uint8Array(4));
  assert.equal(expiryOf(patched), Math.floor((now + week) / 1000) * 1000);
  now = expiryOf(patched);
  assert.deepEqual(await sweep(), { uploads: 0, orphans: 0 });
  now += 1000;
  assert.deepEqual(await sweep(), { uploads: 1, orphans: 0 });
  assert.equal((await server.ask("HEAD", path, { headers: tus })).status, 404);
});

test("only uploads are exempt from the time limit", async (t) => {
  const server = await startVaultServer(t, { requestTimeout: 1000 });
  const content = randomContent(4);
  const slowly = (): ReadableStream =>
    new ReadableStream({
      async pull(controller) {
        for (const byte of content) {
          controller.enqueue(Uint8Array.of(byte));
          // In total longer than the limit plus the timer's interval.
          await new Promise((resolve) => setTimeout(resolve, 400));
        }
        controller.close();
      },
    });
  const path = await server.begin({ "upload-length": "4" });
  const patched = await server.ask("PATCH", path, {
    headers: { ...tus, "content-type": offsetType, "upload-offset": "0" },
    body: slowly(),
  });
  assert.equal(patched.status, 204);
  const token = await server.tokenFor("Permits", "issuer");
  const posted = await server.ask("POST", "/v1/files", { token, body: slowly() });
  assert.equal(posted.status, 200, await posted.text());
  const headers = { "content-type": "application/cose" };
  const endless = new ReadableStream({ start: (controller) => controller.enqueue(content) });
  const slow = await server.ask("POST", `${path}/commit`, { headers, body: endless }).then(
    ({ status }) => status,
    () => 408, // the connection may be gone before the answer is read
  );
  assert.equal(slow, 408);
});

test("invalid metadata and unknown record classes are refused", async (t) => {
  const server = await startVaultServer(t);
  for (const metadata of ["a b c", "key ===", ",", "é x", "k ".repeat(4000), `recordClass ${base64("nowhere")}`]) {
    const headers = { ...tus, "upload-length": "1", "upload-metadata": Buffer.from(metadata).toString("latin1") };
    const response = await server.ask("POST", "/v1/uploads", { headers });
    assert.deepEqual([response.status, await codeOf(response)], [400, "MALFORMED_REQUEST"], metadata.slice(0, 20));
  }
});
