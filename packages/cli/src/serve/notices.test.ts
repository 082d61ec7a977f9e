import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("an operator tests the mail; after a failed audit the status says so, and a backup removes nothing", async (t) => {
  const home = temporaryHome(t);
  const { url, data, stop } = await startNotary(t, home, ["--no-ledger"]);
  const ask = (...args: string[]) => run([...args, "--server", url, "--data", data], { home });
  assert.match((await ask("notices", "test")).stderr, /No one is notified/);
  const smtp = await startMailServer(t);
  smtp.configure(data, { from: "nobody" });
  assert.match((await ask("notices", "test")).stderr, /mail\.from: it is not an address/);
  smtp.configure(data);
  assert.equal((await ask("notices", "test")).code, 0);
  assert.match((await smtp.mail(1)).body, /Requested by administrator/);
  assert.match((await ask("notices", "test", "--to", "me+1@example.org")).stdout, /for me\+1@example\.org \(250\)/);
  assert.match((await ask("notices", "test", "--to", "me")).stderr, /not an email address/);
  smtp.isDown = true;
  assert.equal((await ask("notices", "test")).code, 1);

  const backUp = () => run(["backup", "--data", data, "--to", join(home, "backup"), "--keep", "1"], { home });
  assert.equal((await ask("token", "add", "clerk", "--role", "reader")).code, 0);
  assert.equal((await backUp()).code, 0);
  using log = new DatabaseSync(join(data, "log.db"), { timeout: 10_000 });
  log.exec("DELETE FROM seen WHERE idx = 0");
  assert.equal((await run(["audit", "--data", data], { home })).code, 1);
  const { code, stdout } = await backUp();
  assert.deepEqual([code, /An audit failed.*No earlier snapshot was removed/s.test(stdout)], [1, true]);
  assert.match((await ask("status")).stdout, /needs repair.*the audit found inconsistencies/s);
  const stranger = await run(["status", "--server", url], { home });
  assert.match(stranger.stdout, /needs repair.*\n {2}Administrators and auditors can see the details[^\n]*\n$/);
  await stop();
});
