import assert from "node:assert/strict";
import { chmodSync, chownSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { describeRootOwned } from "@attestry/files/internal/owner";
import { run, temporaryHome } from "../../test-kit/program.ts";

const skip = process.getuid?.() !== 0 && "only root can become another account";

test("root's command writes as the folder's account, names what is root's, and keeps a personal key", {
  skip,
}, async (t) => {
  const home = temporaryHome(t);
  const data = join(home, "data");
  mkdirSync(data);
  chownSync(data, 4711, 4711);
  writeFileSync(join(data, "left"), "", { mode: 0o600 });
  const newKey = ["key", "new", "--no-passphrase", "--data", data];
  assert.match((await run(newKey, { home })).stderr, /data\/left belongs to root.* chown -R --from=root 4711:4711 /);
  await run([...newKey, "--out", "mine.pem"], { home });
  await run(["ledger", "account", "--data", data, "--key", "account.key"], { home });
  const owners = ["data/keys/issuer.pem", "mine.pem", "account.key"].map((path) => statSync(join(home, path)).uid);
  assert.deepEqual(owners, [4711, 0, 4711]);
});

test("only those of root's files are named that the account cannot use", { skip }, (t) => {
  const data = temporaryHome(t);
  mkdirSync(join(data, "lost+found"), { mode: 0o700 });
  mkdirSync(join(data, "open"));
  writeFileSync(join(data, "open/notes"), "");
  chmodSync(join(data, "open/notes"), 0o644);
  assert.equal(describeRootOwned(data), undefined, "root's own folder");
  chownSync(data, 4711, 4711);
  assert.match(String(describeRootOwned(data)), /open belongs to root/);
  chmodSync(join(data, "open"), 0o777);
  assert.equal(describeRootOwned(data, [data, "s3://bucket"]), undefined);
});
