// HTTPS is green only if the certificate that clients meet was seen, and is for the public address.
import assert from "node:assert/strict";
import { KeyObject } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { issue, pem } from "../../../../core/test-kit/certificates.ts";
import { startTestServer, type TestServer } from "../../../test-kit/notary.ts";

async function certify(host: string): Promise<{ cert: string; key: string }> {
  const { der, keys } = await issue({ subject: "CN=Notary", names: [{ type: "dns", value: host }] });
  return { cert: pem(der), key: String(KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" })) };
}

async function listCodes({ checks }: TestServer): Promise<string[]> {
  return (await checks.list()).filter(({ check }) => /^(tls|https)/.test(check)).map(({ code }) => code);
}

const publicUrl = "https://localhost:1";
const [own, foreign] = [await certify("localhost"), await certify("other.example")];

test("another host's certificate fails the check, and a refused renewal shows until one succeeds", async (t) => {
  const server = await startTestServer(t, { registers: [], publicUrl, tls: foreign });
  assert.deepEqual(await listCodes(server), ["tls-misnamed", "https-unconfirmed"]);
  server.replaceTls(own);
  assert.deepEqual(await listCodes(server), ["tls-valid", "https-on"]);
  for (const [renewal, message] of [
    [foreign, /is for DNS:other.example, not for localhost/],
    [{ ...own, key: foreign.key }, /belong together/],
  ] as const) {
    assert.throws(() => server.replaceTls(renewal), { code: "USAGE", message });
    assert.deepEqual(await listCodes(server), ["tls-valid", "tls-renewal-refused", "https-unconfirmed"]);
    server.replaceTls(own);
    assert.deepEqual(await listCodes(server), ["tls-valid", "https-on"]);
  }
});

test("behind a proxy, the proxy's certificate counts, whatever the name of the notary's own", async (t) => {
  const proxy = createServer(foreign, (_, response) => response.end());
  await once(proxy.listen(0, "localhost"), "listening");
  t.after(() => proxy.close().closeAllConnections());
  const proxyUrl = `https://localhost:${(proxy.address() as AddressInfo).port}`;
  const server = await startTestServer(t, { registers: [], publicUrl: proxyUrl, trustProxy: true, tls: foreign });
  assert.deepEqual(await listCodes(server), ["tls-misnamed", "https-unconfirmed"]);
  proxy.setSecureContext(own);
  assert.deepEqual(await listCodes(server), ["tls-valid", "https-on"]);
});

test("an https address in the settings is not enough", async (t) => {
  assert.deepEqual(await listCodes(await startTestServer(t, { registers: [], publicUrl })), ["https-unconfirmed"]);
});
