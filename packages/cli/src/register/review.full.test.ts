// Each command that signs is read with --dry-run, and then run by the line that it printed.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { partyOf } from "@attestry/core/register";
import { signerOf, startTestServer } from "../../../server/test-kit/notary.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";
import { approveStep, loadKey, readApplication } from "../library/index.ts";
import { checkSameStep } from "./approve.ts";

test("a signer reads first, and signs only that", async (t) => {
  const home = temporaryHome(t);
  const { url, token } = await startTestServer(t);
  const registrar = createRegisterClient({ url, token });
  const createKey = (name: string): string[] => {
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    writeFileSync(join(home, name), privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
    return [partyOf(signerOf(privateKey).publicKey)];
  };
  for (const name of ["owner", "buyer"]) createKey(name);
  writeFileSync(join(home, "deed"), "a deed");
  await registrar.proposeOfficials("land", {
    officer: createKey("officer"),
    senior: createKey("senior"),
    court: createKey("judge"),
  });
  await registrar.importRecords("land", {
    records: ["1", "2"].map((number) => ({ number, holders: [{ name: "Moreau", share: [1, 1] }] })),
  });
  const options = { home, env: { ATTESTRY_TOKEN: token } };
  const register = (line: string, ...rest: string[]) => {
    const [name = "", ...words] = line.split(" ");
    return run(["register", name, "--server", url, ...words, ...rest], options);
  };
  const readAll = async () =>
    JSON.stringify(
      await Promise.all((["received", "waiting"] as const).map((state) => registrar.applications("land", { state }))),
    );

  /** Returns what was shown, and what the signing run printed. Neither the dry run nor another hash changes anything. */
  async function readAndSign(line: string, ...rest: string[]): Promise<string> {
    const before = await readAll();
    const { stdout, stderr } = await register(`${line} --dry-run`, ...rest);
    const [, command = assert.fail(stdout + stderr)] = /run:\n {2}attestry (.*)\n$/.exec(stdout) ?? [];
    const words = execFileSync("sh", ["-c", `printf '%s\\n' ${command}`], { encoding: "utf8" })
      .trimEnd()
      .split("\n");
    const refused = await run(words.with(words.indexOf("--expect") + 1, "0".repeat(64)), options);
    assert.match(`${refused.code} ${refused.stderr}`, /^1 .*not what the dry run showed/);
    assert.equal(await readAll(), before);
    const signed = await run(words, options);
    assert.deepEqual([signed.code, signed.stderr], [0, ""], signed.stdout);
    assert.match(signed.stdout, /^You (?!would)/m);
    return stdout + signed.stdout;
  }

  await t.test("an identification of several titles", async () => {
    assert.match(
      await readAndSign("identify land Moreau --to owner --instrument deed --key officer"),
      /land 1\n.*land 2\n.*3 --all --key KEY.pem --dry-run/s,
    );
    await register("approve land 3 --all --key owner");
    assert.match(await readAndSign("approve land 3 --all --key senior"), /Application 4 on 2: registered/);
  });

  await t.test("a finished application is shown too", async () => {
    assert.match(
      (await register("approve land 3 --key senior")).stdout,
      /^You approve application 3: identify of land 1\n {2}moves/,
    );
  });

  const sale = "apply land 1 transfer --to buyer --instrument deed --key buyer";
  await t.test("a sale, with the holder's name apart from what is signed", async () => {
    const { expect, shown } = JSON.parse((await register(`${sale} --name Eve --dry-run --json`)).stdout);
    assert.equal(shown[0].title, "transfer of land 1");
    assert.match((await register(`${sale} --name Eva --expect ${expect}`)).stderr, /not what the dry run showed/);
    await readAndSign(sale, "--name", "B. O'Diaz $HOME");
    const [signed = "", notes = ""] = (await readAndSign("approve land 5 --key owner")).split("which is not signed");
    assert.match(signed, /moves 1\/1 from \w{64} to "B. O'Diaz \$HOME" \(\w{64}\).*document: SHA-256 \w{64}/s);
    assert.match(notes, /is the holder "Moreau"/);
  });

  await t.test("the library signs no step under another name, and takes no report on another step", async () => {
    const access = { server: url, data: join(home, "library"), key: await loadKey(join(home, "officer")) };
    const application = await readApplication("land", 5, access);
    await assert.rejects(approveStep({ ...application, name: "charge" }, access), { data: { member: "name" } });
    const { step } = await registrar.application("land", 3);
    assert.throws(() => checkSameStep(application, { ...application, step }), { data: { member: "step" } });
  });

  await t.test("objections, withdrawals and refusals", async () => {
    assert.match(await readAndSign("object land 5 --key owner", "--reason", "--dry-run"), /your reason: "--dry-run"/);
    await readAndSign("withdraw land 5 --key owner --reason settled");
    assert.match((await register("refuse land 5 --reason no --dry-run")).stderr, /need --key/);
    assert.match((await register("approve land 5 --key officer --expect", "")).stderr, /all 64 digits/);
    assert.match(await readAndSign("refuse land 5 --key officer --reason no"), /Application 5 on 1: refused/);
  });

  await t.test("orders, whose bytes only the court gets", async () => {
    assert.match(
      await readAndSign("order --freeze 1 2 --instrument deed --key judge", "--", "land", "-O1"),
      /order -O1 on land 1, 2\n.*adds a freeze/,
    );
    await register("order land O2 --release 1 --instrument deed --key judge");
    assert.equal((await registrar.readOrder("land", "O2")).order, undefined);
    assert.match((await register("order land O2 --end appeal --key officer")).stderr, /in the position "court"/);
    assert.match(
      await readAndSign("order land O2 --end appeal --key judge"),
      /would end: order O2.*Order O2 on 1: ended/s,
    );
  });

  await t.test("a pass goes to a new address of a pinned log with one warning", async () => {
    const show = `show land 1 --key owner --json --server ${url.replace("127.0.0.1", "localhost")}`;
    assert.match((await register(show)).stderr, /WARNING: http:..localhost:\d+ is a new URL/);
    assert.equal((await register(show)).stderr, "");
  });
});
