// Today's command works with a server of 0.7.0, and refuses an older one before it changes anything.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { findSamples } from "../../../core/test-kit/samples.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { installProgram } from "../../test-kit/released-program.ts";
import { withYes } from "../../test-kit/with-yes.ts";
import { notarize } from "../library/index.ts";

const releases = findSamples("released");
const { skip } = releases;

async function startRelease(t: TestContext, archive: string) {
  const home = temporaryHome(t);
  const program = installProgram(releases.path(archive), home);
  const { url, data } = await startNotary(t, home, ["--no-ledger"], {}, program);
  const where = ["--server", url, "--data", data];

  async function attestry(line: string, options: { readonly program?: string } = {}) {
    const { code, stdout, stderr } = await run(withYes([...line.split(" "), ...where]), { home, ...options });
    return { code, text: (stdout + stderr).replace(/\s+/g, " ") };
  }
  async function succeed(line: string, options?: { readonly program?: string }): Promise<string> {
    const { code, text } = await attestry(line, options);
    assert.equal(code, 0, `${line}: ${text}`);
    return text;
  }

  for (const name of ["deed.txt", "map.txt", "new.txt"]) writeFileSync(join(home, name), name);
  return { home, url, data, program, attestry, succeed };
}

test("a server of 0.7.0 holds and verifies files and keeps registers, but gets no new files", { skip }, async (t) => {
  const { home, program, attestry, succeed } = await startRelease(t, "b0885a96/attestry-0.7.0.tgz");

  await succeed("notarize --store deed.txt map.txt", { program });
  await succeed("vault case CV-1");
  assert.match(await succeed("vault hold --case CV-1 --order O1 --purpose appeal"), /Case CV-1 is held/);
  await succeed("revoke map.txt --reason error", { program });
  for (const line of ["notarize map.txt --force", "notarize --store new.txt", "watch . --once --settle 1"])
    assert.match((await attestry(line)).text, /runs Attestry 0\.7\.0, which is too old\. .* to 0\.8\.0 or later/, line);
  assert.match(await succeed("verify deed.txt"), /deed\.txt: verified/);
  assert.equal((await attestry("verify map.txt")).code, 1);

  await run("key new --no-passphrase --out judge.pem".split(" "), { home });
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n1,Moreau,1\n2,Diaz,1\n");
  await succeed("register appoint land court=judge.pem");
  await succeed("register import land titles.csv");
  for (const order of ["O1 --freeze 1", "O2 --release 1 --freeze 2"])
    await succeed(`register order land ${order} --instrument titles.csv --key judge.pem`);
  assert.match(await succeed("register order land O2 --end appeal --key judge.pem"), /Order O2 on 2, 1: ended/);
  assert.match(await succeed("register show land 1"), /Moreau/);
  await succeed("register export land --out land.csv");
});

test("a server of 0.7.0 gets no file from a recorder or a token, but still gets live recordings", {
  skip,
}, async (t) => {
  const { home, url, data, program, attestry, succeed } = await startRelease(t, "b0885a96/attestry-0.7.0.tgz");
  await succeed("notarize map.txt", { program });
  await succeed("revoke map.txt --reason error", { program });

  await t.test("a token", async () => {
    const { token } = JSON.parse(await succeed("token add Permits --role issuer --json", { program }));
    for (const store of [false, true])
      await assert.rejects(notarize(Buffer.from("bill"), { server: url, token, store }), {
        code: "UNSUPPORTED_SERVER",
      });
  });

  await t.test("a recorder", async () => {
    const record = (source: string) => [
      "record",
      source,
      "--name",
      "van",
      "--out",
      "proofs",
      "--server",
      url,
      "--data",
      data,
    ];
    const refused = await run([...record("map.txt"), "--store"], { home });
    assert.deepEqual([refused.code, /0\.7\.0, which is too old/.test(refused.stderr)], [3, true]);

    const live = await run(record("-"), { home, input: "a live recording" });
    assert.match(live.stdout, /✓ .*van-\d{8}T/);
    writeFileSync(join(home, "copy.txt"), "map.txt");
    assert.match((await attestry("verify copy.txt")).text, /revoked/);
    assert.doesNotMatch((await attestry("find copy.txt")).text, /van/);
  });
});

test("a server of 0.6.0 is refused once, with the cause and the remedy", { skip }, async (t) => {
  const { home, url, data, program, attestry, succeed } = await startRelease(t, "bc6c9c83/attestry-0.6.0.tgz");
  await succeed("notarize deed.txt map.txt", { program });
  const readTreeSize = async (): Promise<number> => (await (await fetch(`${url}/v1/status`)).json()).treeSize;
  const treeSize = await readTreeSize();

  const refusal = "runs Attestry 0.6.0, which is too old. Ask its operator to upgrade it to 0.7.0 or later.";
  for (const line of [
    "verify deed.txt",
    "verify deed.txt map.txt",
    "verify deed.txt --genuine",
    "verify new.txt",
    "proof refresh deed.txt map.txt",
    "notarize new.txt map.txt",
    "revoke deed.txt --reason error",
    "vault hold --case CV-1 --order O1 --purpose appeal",
    "register show land 1",
    "devices add van-1",
    "status",
  ]) {
    const { code, text } = await attestry(line);
    assert.deepEqual([code, text.split(refusal).length - 1], [3, 1], `${line}: ${text}`);
  }
  const token = readFileSync(join(data, "admin.token"), "utf8").trim();
  await assert.rejects(notarize(join(home, "new.txt"), { server: url, data, token }), { code: "UNSUPPORTED_SERVER" });

  assert.equal(await readTreeSize(), treeSize);
});
