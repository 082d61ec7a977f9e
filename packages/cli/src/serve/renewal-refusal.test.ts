import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pino } from "pino";
import { noOpenssl } from "../../../core/test-kit/openssl.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { makeCertificate } from "../../test-kit/certificate.ts";
import { reloadTlsOnChange } from "./reload-tls.ts";
import { saveRenewalRefusal } from "./renewal-refusal.ts";

test("the server hears of a renewal that root refused, and of files that it cannot read", {
  skip: noOpenssl,
}, async (t) => {
  const folder = temporaryFolder(t);
  makeCertificate(folder, "30");
  const files = { tlsCert: join(folder, "cert.pem"), tlsKey: join(folder, "key.pem") };
  await saveRenewalRefusal(folder, "Another key.");
  const events: string[] = [];
  let nextEvent = Promise.withResolvers<void>();
  function note(event: string): void {
    events.push(event);
    nextEvent.resolve();
  }
  const server = { replaceTls: () => note("replaced"), noteTlsRefusal: note };
  await using resources = new AsyncDisposableStack();
  const keepAlive = setInterval(() => {}, 1000); // the watcher's timer does not keep the process running
  resources.defer(() => clearInterval(keepAlive));
  await reloadTlsOnChange(Promise.resolve(server), files, pino({ level: "silent" }), resources);
  assert.deepEqual(events, ["Another key."]);

  nextEvent = Promise.withResolvers();
  await saveRenewalRefusal(folder, undefined);
  await nextEvent.promise;
  assert.deepEqual(events, ["Another key.", "replaced"]);

  nextEvent = Promise.withResolvers();
  rmSync(files.tlsKey);
  await nextEvent.promise;
  assert.match(events.at(-1) ?? "", /key\.pem/);
});
