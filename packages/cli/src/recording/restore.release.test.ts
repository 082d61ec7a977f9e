/** A recorder and `notarize --store` through their notary's restores, with the real command on both sides. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { waitFor } from "@attestry/core/internal/every";
import { noise } from "../../../core/test-kit/recording.ts";
import { skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { findPort } from "../../../network/src/free-ports.ts";
import { type Json, run, runJson, start, startNotary, temporaryHome } from "../../test-kit/program.ts";

/** A notary with an enrolled device. Its backup is made by `backUp`, so the test knows what a restore loses. */
async function startOffice(t: TestContext) {
  const home = temporaryHome(t);
  const data = join(home, "notary");
  const out = join(home, "recordings");
  const startAt = (port: number) => startNotary(t, home, ["--no-ledger", "--port", String(port)]);
  let port = await findPort();
  let notary = await startAt(port);
  const admin = (): string[] => ["--server", notary.url, "--data", data];
  const device = (): string[] => ["--server", notary.url, "--data", join(home, "device")];
  async function succeed(args: readonly string[], input?: Uint8Array): Promise<Json[]> {
    const { code, stdout, stderr, values } = await runJson(args, { home, ...(input && { input }) });
    assert.equal(code, 0, stdout + stderr);
    return values;
  }
  const [{ code }] = await succeed(["devices", "add", "cam", ...admin()]);
  await succeed(["devices", "enroll", code, ...device()]);
  const recordArgs = (...more: string[]): string[] => ["record", ...more, "--name", "cam", "--out", out, ...device()];
  return {
    home,
    out,
    admin,
    device,
    succeed,
    recordArgs,
    record: async (seed: number, ...more: string[]): Promise<string> =>
      (await succeed(recordArgs("-", ...more), noise(5000, seed)))[0].recording,
    backUp: () => succeed(["backup", "--data", data, "--to", join(home, "backup")]),
    async restore({ isRenamed = true, isMoved = false } = {}): Promise<void> {
      await notary.kill();
      rmSync(data, { recursive: true });
      await succeed(["restore", "--from", join(home, "backup"), "--data", data, "--allow-unprotected"]);
      if (isMoved) port = await findPort();
      notary = await startAt(port);
      if (isMoved) writeFileSync(join(home, "device", "device.server"), notary.url);
      await succeed(["reopen", ...(isRenamed ? ["--decide"] : []), "--confirm", "all", ...admin()]);
    },
    async replaceWithStranger(): Promise<void> {
      await notary.kill();
      rmSync(data, { recursive: true });
      notary = await startAt(port);
    },
    /** The states of the stored copies of a recording and of its proof. */
    async statesOf(path: string): Promise<string[]> {
      const name = path.slice(out.length + 1);
      const objects = await succeed(["vault", "list", ...admin()]);
      return objects.filter(({ subject }) => [name, `${name}.proof`].includes(subject)).map(({ state }) => state);
    },
    isRegistered: async (path: string): Promise<boolean> =>
      (await run(["find", path, ...admin()], { home })).code === 0,
    verdictOf: async (path: string): Promise<string> => (await succeed(["verify", path, ...device()]))[0].verdict,
  };
}

const whole = ["whole", "whole"];

test("a running recorder follows two restores, and sends again what they lost", async (t) => {
  const office = await startOffice(t);
  await office.backUp(); // without any stored file
  const earlier = await office.record(1, "--store");
  const recorder = start(office.recordArgs("-", "--store", "--segment", "1k", "--register-every", "1s"), office);
  t.after(() => void recorder.kill("SIGKILL"));
  let said = "";
  recorder.stderr?.on("data", (text) => {
    said += text;
  });
  const ended = once(recorder, "exit");
  const until = async (isDone: () => boolean): Promise<void> => {
    assert.ok(await waitFor(async () => isDone(), 90_000, 50), said);
  };
  recorder.stdin?.write(noise(20_000, 2));
  await until(() => existsSync(join(office.out, ".cam+checked.spool")));
  for (const count of [1, 2]) {
    await office.restore();
    recorder.stdin?.write(noise(20_000, 2 + count));
    await until(() => said.split(`${earlier} is stored on the server.`).length > count);
    assert.deepEqual(await office.statesOf(earlier), whole);
  }
  recorder.stdin?.end();
  assert.deepEqual(await ended, [0, null], said);
  const files = readdirSync(office.out).filter((name) => /^cam-[^.]+$/.test(name));
  assert.equal(files.length, 2);
  for (const path of files.map((name) => join(office.out, name))) {
    assert.deepEqual(await office.statesOf(path), whole);
    assert.equal(await office.verdictOf(path), "verified");
  }
  assert.doesNotMatch(said, /impersonating|Internal error/);
});

test("after a restore under the old name and at another address, the next run sends only what was lost", {
  skip: skipUnlessRelease(),
}, async (t) => {
  const office = await startOffice(t);
  const erased = await office.record(1, "--store");
  await office.succeed(["vault", "erase", erased, "--yes", "--order", "1", "--purpose", "test", ...office.admin()]);
  await office.backUp();
  const lost = await office.record(2, "--store");
  const unstored = await office.record(3);
  await office.restore({ isRenamed: false, isMoved: true });
  assert.equal(await office.isRegistered(unstored), false);

  await office.succeed(office.recordArgs("--store"));
  assert.deepEqual(await office.statesOf(lost), whole);
  assert.equal(await office.isRegistered(unstored), true);
  const newest = await office.record(4, "--store", "--keep", "1k");
  assert.deepEqual(await office.statesOf(erased), ["erased", "erased"]);
  assert.deepEqual(await office.statesOf(unstored), []);
  assert.deepEqual([erased, lost, unstored, newest].filter(existsSync), [unstored]);
});

test("a recording that was stored and erased after the backup does not come back", {
  skip: skipUnlessRelease(),
}, async (t) => {
  const office = await startOffice(t);
  await office.backUp();
  const erased = await office.record(1, "--store");
  await office.succeed(office.recordArgs("--store")); // confirms it, and so does not ask about it again
  await office.succeed(["vault", "erase", erased, "--yes", "--order", "1", "--purpose", "test", ...office.admin()]);
  const lost = await office.record(2, "--store");
  await office.restore({ isMoved: true });
  await office.succeed(office.recordArgs("--store"));
  assert.deepEqual(await office.statesOf(lost), whole);
  assert.deepEqual(await office.statesOf(erased), []);
});

test("a file that was stored from elsewhere is stored again, and a stranger's log gets nothing", {
  skip: skipUnlessRelease(),
}, async (t) => {
  const office = await startOffice(t);
  const { home } = office;
  await office.backUp();
  mkdirSync(join(home, "card"));
  for (const name of ["deed.txt", "card/flight.bin"]) writeFileSync(join(home, name), name);
  const tokenArgs = ["--token-file", join(home, "device", "device.token")];
  const store = async (): Promise<string> =>
    (await office.succeed(["notarize", "--store", "deed.txt", ...tokenArgs, ...office.device()]))[0].status;
  await store();
  await office.succeed(office.recordArgs("card/flight.bin", "--store"));
  await office.restore();
  assert.equal(await store(), "notarized");
  assert.equal(await store(), "already");
  await office.succeed(office.recordArgs("--store"));
  assert.equal((await office.succeed(["vault", "list", ...office.admin()])).length, 3);

  const kept = await office.record(1, "--store");
  await office.replaceWithStranger();
  const refused = await run(office.recordArgs("-", "--store", "--keep", "1k"), { home, input: "new" });
  assert.equal(refused.code, 3);
  assert.match(refused.stderr, /which is not a successor of .* Recording continues/);
  assert.match(refused.stdout, /not registered yet/);
  assert.match(refused.stderr, /does not get this device's status: .* not a successor/);
  assert.ok(existsSync(kept));
});
