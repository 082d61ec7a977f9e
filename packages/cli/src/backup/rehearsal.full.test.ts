// A rehearsal has the office's settings and keys, so the office would accept what a command signs with its folder.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { openNotary } from "@attestry/server";
import { backUp, restore } from "@attestry/server/backup";
import { findPort } from "../../../network/src/free-ports.ts";
import { openBackupStore } from "../../../server/src/app/backup/repository/open-backup-store.ts";
import { createHeartbeatWriter } from "../../../server/src/app/backup/writer/heartbeats.ts";
import { makeCertificate } from "../../test-kit/certificate.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("commands and links for a rehearsal's folder never lead to the office's address", async (t) => {
  const home = temporaryHome(t);
  const [office, location, data] = [join(home, "office"), join(home, "backup"), join(home, "notary")];
  await (await openNotary({ data: office })).close();
  makeCertificate(home, "30", "DNS:localhost"); // the copy listens on 127.0.0.1
  const publicUrl = `https://localhost:${await findPort()}`;
  const settings = { publicUrl, tlsCert: join(home, "cert.pem"), tlsKey: join(home, "key.pem") };
  writeFileSync(join(office, "settings.yaml"), JSON.stringify(settings));
  await backUp({ data: office, location });
  const restored = await run(["restore", "--from", location, "--data", data, "--rehearsal"], { home });
  assert.match(restored.stdout, /This copy is a rehearsal/);

  const copy = await startNotary(t, home, ["--no-ledger"]);
  const link = await run(["token", "link", "--data", data], { home, ownProcess: true });
  assert.ok(link.stdout.startsWith(`${copy.url}/auth/local`), link.stdout + link.stderr);
  await copy.stop();
  assert.match((await run(["status", "--data", data], { home })).stderr, /rehearsal .* is not running/);
});

test("a copy that cannot tell whether the office runs does not reopen under the office's name", async (t) => {
  const home = temporaryHome(t);
  const [office, location, data] = [join(home, "office"), join(home, "backup"), join(home, "notary")];
  await (await openNotary({ data: office })).close();
  const { origin } = (await backUp({ data: office, location })).snapshot;
  await createHeartbeatWriter(await openBackupStore(location, {}), join(home, "original"), origin).write(0, false);
  await restore({ location, data });
  await startNotary(t, home, ["--no-ledger"]);
  const review = JSON.parse((await run(["reopen", "--confirm", "all", "--data", data, "--json"], { home })).stdout);
  assert.equal(review.takeover, "unknown");
  assert.notEqual(
    JSON.parse((await run(["status", "--data", data, "--json"], { home })).stdout).origin ?? origin,
    origin,
  );
});
