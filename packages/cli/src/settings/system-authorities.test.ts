import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { makeCertificate } from "../../test-kit/certificate.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";
import { mainFile } from "./program-paths.ts";

test("the system's authorities are trusted, however the program is started; a refused certificate is named", async (t) => {
  const home = temporaryHome(t);
  makeCertificate(home, "2");
  const [cert, key] = ["cert.pem", "key.pem"].map((name) => readFileSync(join(home, name)));
  const server = createServer({ cert, key }, (_, response) => response.writeHead(418).end());
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const args = ["status", "--server", `https://127.0.0.1:${(server.address() as AddressInfo).port}`];
  assert.match((await run(args, { home })).stderr, /certificate is not accepted .* private CA/);
  const env = { SSL_CERT_FILE: join(home, "cert.pem") }; // where OpenSSL finds the system's authorities
  assert.match((await run(args, { home, env })).stderr, /status 418/);
  assert.match((await run([mainFile, ...args], { home, env, program: process.execPath })).stderr, /status 418/);
});
