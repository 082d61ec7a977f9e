import assert from "node:assert/strict";
import { appendFileSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { issueAgencyCertificate } from "../../test-kit/agency-certificate.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

const tlsOf = (file: string): string[] => ["--tls-cert", file, "--tls-key", file];

test("a notary serves a certificate that was pasted on one line, and commands beside it trust that one", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "own.pem"), (await issueAgencyCertificate("a.example")).replaceAll("\n", ""));
  writeFileSync(join(home, "other.pem"), await issueAgencyCertificate("a.example"));
  const { url, data } = await startNotary(t, home, ["--no-ledger", "--host", "localhost", ...tlsOf("own.pem")]);
  const server = `https://localhost:${new URL(url).port}`;
  const status = (file: string) => run(["status", "--server", server], { home, env: { ATTESTRY_SERVER_CERT: file } });
  assert.match((await status("other.pem")).stderr, /certificate is not accepted/);
  assert.match((await status("missing.pem")).stderr, /missing\.pem/);
  assert.equal((await status("own.pem")).code, 0);

  appendFileSync(join(data, "settings.yaml"), `publicUrl: ${server}\ntlsCert: ${join(home, "own.pem")}\n`);
  const { code, stderr } = await run(["token", "list", "--data", data], { home, ownProcess: true });
  assert.equal(code, 0, stderr);
});

test("up --check names a certificate or setting that cannot be used, and writes nothing", async (t) => {
  const home = temporaryHome(t);
  const pem = await issueAgencyCertificate("a.example");
  writeFileSync(join(home, "own.pem"), pem);
  writeFileSync(join(home, "keyless.pem"), pem.replace(/-----BEGIN PRIVATE.*/s, ""));
  const check = (...args: string[]) => run(["up", "--check", "--data", "d", ...args], { home });
  assert.equal((await check(...tlsOf("own.pem"), "--public-url", "https://a.example")).code, 0);
  for (const [args, message] of [
    [tlsOf("keyless.pem"), /both must be PEM/],
    [[...tlsOf("own.pem"), "--public-url", "https://b.example"], /not for b\.example/],
    [["--time-zone", "Mars/Olympus"], /Mars/],
  ] as const) {
    const { code, stderr } = await check(...args);
    assert.deepEqual([code, message.test(stderr)], [2, true], stderr);
  }
  assert.equal(existsSync(join(home, "d")), false);
});
