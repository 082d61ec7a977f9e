// Each command that signs is read with --dry-run, and then run by the line that it printed.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { partyOf } from "@attestry/core/register";
import { signerOf, startTestServer } from "../../../server/test-kit/notary.ts";
import { environment, run, temporaryHome } from "../../test-kit/program.ts";
import { approveStep, loadKey, readApplication } from "../library/index.ts";
import { checkSameStep } from "./approve.ts";

const withoutTerminal = spawnSync("script", ["--version"]).status !== 0 && "no script of util-linux to make a terminal";

test("a signer reads first, and signs only that", async (t) => {
  const home = temporaryHome(t);
  const { url, token } = await startTestServer(t);
  const registrar = createRegisterClient({ url, token });
  const createKey = (name: string): string[] => {
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    writeFileSync(join(home, name), privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
    return [partyOf(signerOf(privateKey).publicKey)];
  };
  const [owner = ""] = createKey("owner");
  const [officer = ""] = createKey("officer");
  createKey("buyer");
  writeFileSync(join(home, "deed"), "a deed");
  await registrar.proposeOfficials(
    "land",
    { officer: [officer], senior: createKey("senior"), court: createKey("judge") },
    { [officer]: "Ruth Okafor" },
  );
  await registrar.importRecords("land", {
    records: [{ name: "Moreau", key: owner }, { name: "Varga" }, { name: "Varga" }].map((holder, at) => ({
      number: String(at + 1),
      holders: [{ ...holder, share: [1, 1] }],
    })),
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

  /** Returns what was shown, and what the signing run printed. Only the right hash changes anything. */
  async function readAndSign(line: string, ...rest: string[]): Promise<string> {
    const before = await readAll();
    const unasked = await register(line, ...rest);
    assert.match(`${unasked.code} ${unasked.stderr}`, /^2 .*Nothing was signed. A script needs --yes/);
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
      await readAndSign("identify land Varga --to owner --instrument deed --key officer"),
      /land 2\n.*land 3\n.*4 --all --key KEY.pem --dry-run/s,
    );
    await register("approve land 4 --all --key owner --yes");
    assert.match(
      await readAndSign("approve land 4 --all --key senior"),
      /You approve application 4.*You approve application 5.*Application 5 on 3: /s,
    );
  });

  await t.test("an application that was signed before is shown too", async () => {
    assert.match(
      (await register("approve land 4 --key senior --yes")).stdout,
      /^You approve application 4: identify of land 2\n {2}moves/,
    );
  });

  const sale = "apply land 1 transfer --to buyer --instrument deed --key buyer";
  await t.test("a sale, with the holder's name apart from what is signed", async () => {
    const { expect, shown } = JSON.parse((await register(`${sale} --name Eve --dry-run --json`)).stdout);
    assert.equal(shown[0].title, "transfer of land 1");
    assert.match((await register(`${sale} --name Eva --expect ${expect}`)).stderr, /not what the dry run showed/);
    await readAndSign(sale, "--name", "B. O'Diaz $HOME");
    const [signed = "", notes = ""] = (await readAndSign("approve land 6 --key owner")).split("which is not signed");
    assert.match(signed, /moves 1\/1 from \w{64} to "B. O'Diaz \$HOME" \(\w{64}\).*document: SHA-256 \w{64}/s);
    assert.match(notes, /is the holder "Moreau"/);
  });

  await t.test("the library signs no step under another name, and takes no report on another step", async () => {
    const access = { server: url, data: join(home, "library"), key: await loadKey(join(home, "officer")) };
    const application = await readApplication("land", 6, access);
    await assert.rejects(approveStep({ ...application, name: "charge" }, access), { data: { member: "name" } });
    const { step } = await registrar.application("land", 4);
    assert.throws(() => checkSameStep(application, { ...application, step }), { data: { member: "step" } });
  });

  await t.test("objections, withdrawals and refusals", async () => {
    assert.match(await readAndSign("object land 6 --key owner", "--reason", "--dry-run"), /your reason: "--dry-run"/);
    await readAndSign("withdraw land 6 --key owner --reason settled");
    assert.match((await register("refuse land 6 --reason no --dry-run")).stderr, /need --key/);
    assert.match((await register("approve land 6 --key officer --expect", "")).stderr, /all 64 digits/);
    assert.match(await readAndSign("refuse land 6 --key officer --reason no"), /Application 6 on 1: refused/);
  });

  await t.test("a terminal shows the change, and signs only after a yes", { skip: withoutTerminal }, async () => {
    const { application } = JSON.parse((await register(`${sale} --name Eve --yes --json`)).stdout);
    const awaitsOwner = async () =>
      (await registrar.application("land", application)).missing?.some(({ as }) => as === "losers");
    async function approveOnTerminal(answer: string): Promise<string> {
      const command = `"$PROGRAM" register approve land ${application} --key owner --server ${url}`;
      const env = environment({ home, env: { PROGRAM: join(import.meta.dirname, "../../bin/attestry") } });
      const terminal = spawn("script", ["-qec", command, "/dev/null"], { cwd: home, env });
      let screen = "";
      terminal.stdout.on("data", (chunk) => {
        screen += chunk;
        if (screen.endsWith("(yes or no) ")) terminal.stdin.write(answer);
      });
      await once(terminal, "close");
      return screen;
    }

    assert.match(
      await approveOnTerminal("no\n"),
      /would approve application.*moves 1\/1.*sign this\?.*Nothing was signed/s,
    );
    assert.equal(await awaitsOwner(), true);
    await approveOnTerminal("yes\n");
    assert.equal(await awaitsOwner(), false);
  });

  await t.test("approvers see old beside new values, and a party who has an official's name", async () => {
    const holders = [{ name: "Ruth Okaf", share: [1, 1] as const }];
    const title = { number: "9", holders, parcels: [{ number: "P9", area: 400 }], fields: { place: "Elm St" } };
    await registrar.importRecords("land", { records: [title] });
    const record = await registrar.record("land", "9");
    const mistake = { application: record.steps[0]?.application ?? 0, reason: "typo", documents: ["1".repeat(64)] };
    const read = async ({ application }: { readonly application: number }) =>
      (await register(`approve land ${application} --key senior --dry-run`)).stdout;

    const rightValues = { parcels: [{ number: "P99", area: 400 }], fields: { place: "Oak St" } };
    const correction = await registrar.correctMistake("land", "9", { ...mistake, ...rightValues });
    const corrected = await read(correction);
    assert.match(corrected, /parcels: today P9 of 400 m², afterwards P99 of 400 m²/);
    assert.match(corrected, /place: today "Elm St", afterwards "Oak St"/);
    assert.doesNotMatch(corrected, /an official of this register/);

    const taken = { ...title, number: "8", parcels: [{ number: "P8" }] };
    await registrar.importRecords("land", { records: [taken] });
    const refusal = await register(
      `correct land 8 ${(await registrar.record("land", "8")).steps[0]?.application} --cancel --reason typo`,
    );
    assert.match(refusal.stdout, /on 8: refused\. .*document/);

    const toOfficial = await register(`${sale} --yes --json --name`, "OKAFOR, Ruth A.");
    const { application } = JSON.parse(toOfficial.stdout);
    const asOwner = await register(`approve land ${application} --key owner --dry-run`);
    assert.match(asOwner.stdout, /Warning: A party has the name of Ruth Okafor, an official of this register/);
  });

  await t.test("orders, whose bytes only the court gets", async () => {
    assert.match(
      await readAndSign("order --freeze 1 2 --instrument deed --key judge", "--", "land", "-O1"),
      /order -O1 on land 1, 2\n.*adds a freeze/,
    );
    await register("order land O2 --release 1 --instrument deed --key judge --yes");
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
