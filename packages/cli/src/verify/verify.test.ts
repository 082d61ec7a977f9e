import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { describe, test } from "node:test";
import { encodeProofFile, parseProofFile, withTreeEvidence } from "@attestry/core";
import { type RunningNotary, run, runJson, startNotary, startSuite } from "../../test-kit/program.ts";

const firstDay = new Date().toISOString().slice(0, 10); // midnight may pass while the tests run

// One notary serves all of these tests; each has a folder of its own below `home`.
const { suite, home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
/** The server's folder has its keys pinned, as after an earlier contact. */
const offline = ["--offline", "--data", notary.data];

/** A folder with one notarized file. */
async function notarized(name: string): Promise<{ home: string; file: string; proof: string }> {
  const folder = join(home, name);
  mkdirSync(folder);
  const file = join(folder, "deed.pdf");
  writeFileSync(file, `the deed of ${name}`);
  const { code, stderr } = await run(["notarize", file, ...notaryArgs], { home: folder });
  assert.equal(code, 0, stderr);
  return { home: folder, file, proof: `${file}.proof` };
}

describe("verify", { concurrency: 2 }, () => {
  test("a file verifies by its proof alone, and its log's keys are pinned only at a contact with the notary", async () => {
    const { home, file, proof } = await notarized("alone");
    const { code, values } = await runJson(["verify", file, "--offline"], { home });
    assert.equal(code, 3, "no one vouches for it yet");
    assert.equal(values.length, 1);
    const [report] = values;
    assert.equal(report.verdict, "verified");
    assert.equal(report.file, file);
    assert.equal(report.proof, proof);
    assert.equal(report.entry.origin, notary.origin);
    assert.match(report.statement.hash, /^[0-9a-f]{64}$/);
    assert.ok(Date.parse(report.notAfter.time) > 0);
    for (const { name, status, detail, trust } of report.checks) {
      assert.ok(["pass", "fail", "unknown"].includes(status), name);
      assert.ok(detail.length > 0 && trust.length > 0, name);
    }
    const log = report.checks.find(({ name }: { name: string }) => name === "log");
    assert.match(
      (await run(["verify", file, "--offline"], { home })).stdout,
      /: verified, NOT KNOWN TO BE IN FORCE\. NOBODY VOUCHES FOR IT\.\n/,
    );
    assert.match(log.trust, /^no one: .* the proof file itself$/);
    await run(["verify", file, "--server", notary.url], { home });
    const again = await runJson(["verify", file, "--offline"], { home });
    assert.equal(again.code, 0);
    const pinned = again.values[0].checks.find(({ name }: { name: string }) => name === "log");
    assert.match(pinned.trust, /pinned at first contact on \d{4}-\d\d-\d\d/);
  });

  test("the notary is asked for later statements, and a revocation is shown with its reason", async () => {
    const { home, file } = await notarized("revoked");
    const before = await runJson(["verify", file, ...notaryArgs], { home });
    assert.equal(before.values[0].checks.at(-1).status, "pass");
    const revoked = await run(["revoke", file, "--reason", "issued in error", ...notaryArgs], { home });
    assert.equal(revoked.code, 0, revoked.stderr);
    const { code, values } = await runJson(["verify", file, ...notaryArgs], { home });
    assert.deepEqual({ code, verdict: values[0].verdict }, { code: 1, verdict: "revoked" });
    assert.equal(values[0].later[0].reason, "issued in error");
    assert.match((await run(["verify", file, ...notaryArgs], { home })).stdout, /REVOKED\. .*issued in error/);
    const saved = join(home, "revocation.proof");
    const { index } = values[0].later[0];
    const answer = await fetch(`${notary.url}/v1/entries/${index}/proof`);
    writeFileSync(saved, await answer.bytes());
    const { statement } = (await runJson(["inspect", saved], { home })).values[0];
    assert.equal(statement.signedAfter.log, notary.origin, "a revocation is dated from below as well");
  });

  test("revoke covers all the issuer's entries of a file; if subjects differ it needs --all or --only", async () => {
    const { home, file, proof } = await notarized("document");
    assert.equal((await run(["notarize", file, "--force", ...notaryArgs], { home })).code, 0);
    const revoked = await runJson(["revoke", file, "--reason", "issued in error", ...notaryArgs], { home });
    assert.deepEqual([revoked.code, revoked.values[0].also.length], [0, 1], revoked.stdout);
    for (const one of [proof, `${proof}.1`]) {
      const { values } = await runJson(["verify", file, "--proof", one, ...notaryArgs], { home });
      assert.equal(values[0].verdict, "revoked", one);
    }
    const other = await notarized("two-records");
    assert.equal((await run(["notarize", other.file, "--force", "--subject", "17", ...notaryArgs], other)).code, 0);
    const revoke = ["revoke", `${other.proof}.1`, "--reason", "wrong number", ...notaryArgs];
    const refused = await run(revoke, other);
    assert.equal(refused.code, 2);
    assert.match(
      refused.stderr,
      /Nothing was revoked.*entry \d+ \(the same document, record 17\)\. Add --all .*--only/,
    );
    assert.equal((await run([...revoke, "--only"], other)).code, 0);
    const verdictOf = async (path: string): Promise<string> =>
      (await runJson(["verify", other.file, "--proof", path, ...notaryArgs], other)).values[0].verdict;
    assert.deepEqual([await verdictOf(`${other.proof}.1`), await verdictOf(other.proof)], ["revoked", "verified"]);
  });

  test("a file that replaces an earlier one makes the earlier one superseded", async () => {
    const { home, file, proof } = await notarized("superseded");
    const second = join(home, "deed-2.pdf");
    writeFileSync(second, "a better deed");
    const args = ["notarize", second, "--supersedes", proof, "--reason", "boundary corrected"];
    assert.equal((await run([...args, ...notaryArgs], { home })).code, 0);
    const { code, values } = await runJson(["verify", file, second, ...notaryArgs], { home });
    assert.equal(code, 1);
    assert.deepEqual(
      values.map(({ verdict }) => verdict),
      ["superseded", "verified"],
    );
  });

  test("a negative verdict is no longer than a positive one, and --verbose has the rest", async () => {
    const { home, file } = await notarized("short");
    const verify = async (...args: string[]): Promise<string> =>
      (await run(["verify", file, ...notaryArgs, ...args], { home })).stdout;
    const positive = await verify();
    writeFileSync(file, "another deed");

    const negative = await verify();
    assert.match(negative, /^✗ \S+ ALTERED\. .*\n {2}failed check {2}content: .*\n {2}what to do {4}Do not rely .*\n$/);
    assert.ok(negative.split(/\s+/).length <= 1.1 * positive.split(/\s+/).length, negative);
    assert.match(await verify("--verbose"), /^ {2}✗ content .*\n {2}· issuer_key /m);
  });

  test("a run that does not exit with 0 prints no check mark, whatever fails and whenever", async () => {
    const { home, file } = await notarized("marks");
    const verify = async (...args: string[]): Promise<string> => {
      const { code, stdout } = await run(["verify", ...args, "--offline", "--data", notary.data], { home });
      return `${code} ${stdout.match(/^[✓·✗?]/gm)?.join("")}`;
    };
    assert.equal(await verify(home), "0 ✓");
    assert.equal(await verify(file, "--in-force"), "3 ?");
    assert.equal(await verify(file, "missing.pdf"), "2 ·");
    assert.equal(await verify(file, "--original", "missing.pdf"), "2 ·");
    assert.equal(await verify(home, "--manifest"), "1 ·✗");
  });

  test("a changed file is altered; a changed proof is invalid; neither depends on the network", async () => {
    const { home, file, proof } = await notarized("altered");
    writeFileSync(file, "another deed");
    for (const where of [["--offline"], notaryArgs]) {
      const { code, values } = await runJson(["verify", file, ...where], { home });
      assert.deepEqual({ code, verdict: values[0].verdict }, { code: 1, verdict: "altered" });
    }
    const bytes = readFileSync(proof);
    for (const damage of [
      bytes.subarray(0, bytes.length / 2),
      Buffer.from("garbage"),
      Buffer.alloc(0),
      Buffer.alloc(5_000_000),
    ]) {
      writeFileSync(proof, damage);
      const { code, values } = await runJson(["verify", file, "--offline"], { home });
      if (damage.length === 5_000_000) assert.equal(values[0].error.code, "MALFORMED_PROOF_FILE");
      else assert.equal(values[0].verdict, "invalid");
      assert.equal(code, 1);
    }
  });

  test("without a proof file the notary is asked for one; without a notary the verdict is incomplete", async () => {
    const { home, file, proof } = await notarized("without");
    renameSync(proof, join(home, "aside"));
    const found = await runJson(["verify", file, ...notaryArgs], { home });
    assert.deepEqual([found.code, found.values[0].verdict], [0, "verified"]);
    assert.equal(found.values[0].proof, `the notary at ${notary.url}`);
    const offline = await runJson(["verify", file, "--offline"], { home });
    assert.deepEqual([offline.code, offline.values[0].verdict], [3, "incomplete"]);
    const unreachable = await runJson(["verify", file, "--server", "http://127.0.0.1:9"], { home });
    assert.deepEqual([unreachable.code, unreachable.values[0].verdict], [3, "incomplete"]);
    assert.match(unreachable.values[0].summary, /cannot be reached.* This says nothing about the file\.$/);
    const status = await run(["status", "--server", "http://127.0.0.1:9"], { home });
    assert.deepEqual(
      [status.code, /9 cannot be reached\. (?!.*\bfile\b)/.test(status.stderr)],
      [3, true],
      status.stderr,
    );
    writeFileSync(file, "never seen");
    const unknown = await runJson(["verify", file, ...notaryArgs], { home });
    assert.deepEqual([unknown.code, unknown.values[0].verdict], [1, "not_found"]);
    const named = await runJson(["verify", file, "--offline", "--proof", join(home, "nowhere")], { home });
    assert.deepEqual([named.code, named.values[0].error.code], [2, "USAGE_FILE"]);
  });

  test("without its notary, a genuine file does not pass, and the report says what could not be asked", async () => {
    const { home, file } = await notarized("unreachable");
    const { code, values } = await runJson(["verify", file, "--server", "http://127.0.0.1:9"], { home });
    assert.deepEqual([code, values[0].verdict], [3, "verified"]);
    const later = values[0].checks.at(-1);
    assert.equal(later.status, "unknown");
    assert.match(later.detail, /cannot be reached/);
  });

  test("with a trust file only its logs and issuers are trusted", async () => {
    const { home, file } = await notarized("trust");
    const { values } = await runJson(["inspect", file], { home });
    const [receipt] = values[0].receipts;
    const log = { origin: notary.origin, verifierKeys: notary.verifierKeys, receiptKeys: [receipt.receiptKey] };
    const trust = join(home, "trust.json");
    const verdictUnder = async (content: object): Promise<unknown> => {
      writeFileSync(trust, JSON.stringify(content));
      const { code, values } = await runJson(["verify", file, "--offline", "--trust", trust], { home });
      return [code, values[0].verdict];
    };
    assert.deepEqual(await verdictUnder({ logs: [log] }), [0, "verified"]);
    assert.deepEqual(await verdictUnder({ logs: [] }), [1, "untrusted"]);
    assert.deepEqual(await verdictUnder({ logs: [{ ...log, receiptKeys: [values[0].key] }] }), [1, "untrusted"]);
    const { issuer } = values[0].statement;
    assert.deepEqual(await verdictUnder({ logs: [log], issuers: [{ issuer, keys: [values[0].key] }] }), [
      0,
      "verified",
    ]);
    assert.deepEqual(await verdictUnder({ logs: [log], issuers: [{ issuer, keys: [receipt.receiptKey] }] }), [
      1,
      "untrusted",
    ]);
    assert.deepEqual(readdirSync(home).sort(), ["deed.pdf", "deed.pdf.proof", "trust.json"], "nothing is pinned");
    writeFileSync(trust, '{"log":[]}');
    const broken = await runJson(["verify", file, "--offline", "--trust", trust], { home });
    assert.deepEqual([broken.code, broken.values[0].error.code], [2, "USAGE"]); // a usage error, not a verdict
    assert.ok(broken.values[0].error.message.startsWith(`--trust ${trust}: The trust file cannot be used`));
  });

  test("a log with changed keys fails with a warning, and its pin stays", async () => {
    const { home, file } = await notarized("pins");
    await run(["verify", file, "--server", notary.url], { home });
    const path = join(home, ".attestry", "known-logs.json");
    const pins = JSON.parse(readFileSync(path, "utf8"));
    mkdirSync(join(home, "other"));
    const other = await startNotary(suite, join(home, "other"), ["--no-ledger", "--origin", notary.origin]);
    const status = await (await fetch(`${other.url}/v1/status`)).json();
    pins.logs[0].verifierKeys = other.verifierKeys;
    pins.logs[0].receiptKey = (status as { receiptKey: string }).receiptKey;
    writeFileSync(path, JSON.stringify(pins));
    const text = readFileSync(path, "utf8");
    const { code, values } = await runJson(["verify", file, "--offline"], { home });
    assert.equal(code, 1);
    assert.ok(["invalid", "untrusted"].includes(values[0].verdict), values[0].verdict);
    assert.match(values[0].warnings[0], /keys of the log .* are not the ones pinned/);
    assert.match((await run(["verify", file, "--offline"], { home })).stderr, /WARNING: the keys of the log/);
    assert.equal(readFileSync(path, "utf8"), text);
    const refused = await runJson(["notarize", file, "--server", notary.url], { home });
    assert.deepEqual([refused.code, refused.values.at(-1).error.code], [1, "VERIFY_UNTRUSTED"]);
    await other.kill();
  });

  test("an entry that the notary has lost or replaced is reported as a rewritten log", async () => {
    const root = join(home, "rewritten");
    mkdirSync(join(root, "copy"), { recursive: true });
    const files = ["a", "b", "c"].map((name) => join(root, `${name}.pdf`));
    for (const file of files) writeFileSync(file, `rewritten ${file}`);
    const [a = "", b = "", c = ""] = files;
    const honest = await startNotary(suite, root, ["--no-ledger"]);
    const at = (notary: RunningNotary): string[] => ["--server", notary.url, "--data", notary.data];
    await run(["notarize", a, ...at(honest)], { home: root });
    await honest.stop();
    cpSync(honest.data, join(root, "copy/notary"), { recursive: true });
    const longer = await startNotary(suite, root, ["--no-ledger"]);
    await run(["notarize", b, ...at(longer)], { home: root });
    await longer.stop();
    const forked = await startNotary(suite, join(root, "copy"), ["--no-ledger"]);
    const lost = await runJson(["verify", b, ...at(forked)], { home: root });
    await run(["notarize", c, ...at(forked)], { home: root });
    const replaced = await runJson(["verify", b, ...at(forked)], { home: root });
    const kept = await runJson(["verify", a, ...at(forked)], { home: root });
    await forked.stop();
    for (const { code, values } of [lost, replaced]) {
      assert.deepEqual([code, values[0].verdict], [3, "verified"]);
      assert.match(
        values[0].warnings[0],
        /^WARNING: entry 1 of this log is proven, but the notary at .* was rewritten/,
      );
    }
    assert.deepEqual(kept.values[0].warnings, []);
  });

  test("with several files, each gets a JSON object, and the exit code is the worst of them", async () => {
    const { home, file } = await notarized("several");
    const bad = join(home, "bad.pdf");
    writeFileSync(bad, "another");
    writeFileSync(`${bad}.proof`, readFileSync(`${file}.proof`));
    const { code, values } = await runJson(["verify", file, bad, join(home, "missing.pdf"), ...offline], { home });
    assert.equal(code, 1);
    const byFile = Object.fromEntries(values.map((value) => [value.file, value.verdict ?? value.error.code]));
    assert.deepEqual(byFile, { [file]: "verified", [bad]: "altered", [join(home, "missing.pdf")]: "USAGE_FILE" });
    assert.equal((await run(["verify", `${home}/*.pdf`, ...offline], { home })).code, 1);
    rmSync(bad);
    assert.equal((await run(["verify", `${home}/*.pdf`, ...offline], { home })).code, 0);
    const text = await run(["verify", file, join(home, "missing.pdf"), ...offline], { home });
    assert.equal(text.code, 2);
    assert.match(text.stdout, /2 files: 1 verified, 1 that could not be read\.\n$/);
  });

  test("proofs are found in a separate folder that has the same subfolders as the files", async () => {
    const folder = join(home, "elsewhere");
    mkdirSync(join(folder, "in/a"), { recursive: true });
    writeFileSync(join(folder, "in/a/deed.pdf"), "deed elsewhere");
    const options = { home: folder };
    assert.equal((await run(["notarize", "in", "--out", "proofs", ...notaryArgs], options)).code, 0);
    assert.deepEqual(readdirSync(join(folder, "proofs/a")), ["deed.pdf.proof"]);
    assert.equal((await run(["verify", "in", "--proof", "proofs", ...offline], options)).code, 0);
    const one = await run(["verify", "in", "--proof", "proofs/a/deed.pdf.proof", ...offline], options);
    assert.match(one.stderr, /--proof names a single file's proof/);
    assert.equal(one.code, 2);
  });

  test("a record whose file is missing is reported; a renamed file is not", async () => {
    const folder = join(home, "missing");
    mkdirSync(join(folder, "in"), { recursive: true });
    for (const name of ["a", "b", "c"]) writeFileSync(join(folder, "in", `${name}.txt`), `missing ${name}`);
    const options = { home: folder };
    assert.equal((await run(["notarize", "in", ...notaryArgs], options)).code, 0);
    assert.equal((await run(["notarize", "in", "--out", "proofs", ...notaryArgs], options)).code, 0);
    renameSync(join(folder, "in/a.txt"), join(folder, "in/renamed.txt"));
    assert.equal((await run(["verify", "in", ...notaryArgs], options)).code, 0);
    rmSync(join(folder, "in/b.txt"));
    const { code, values } = await runJson(["verify", "in", ...notaryArgs], options);
    assert.equal(code, 1);
    assert.deepEqual(
      values.filter(({ verdict }) => verdict !== "verified").map(({ file, verdict }) => [file, verdict]),
      [["in/b.txt", "not_found"]],
    );
    rmSync(join(folder, "in/b.txt.proof"));
    // a folder of proofs may also hold proofs of files that were not named
    const apart = await runJson(["verify", "in", "--proof", "proofs", ...notaryArgs], options);
    assert.deepEqual(
      [apart.code, apart.values.at(-1).file, apart.values.at(-1).verdict],
      [3, "proofs/b.txt", "incomplete"],
    );
  });

  test("files with the same name from two folders have separate proofs in a proofs folder", async () => {
    const folder = join(home, "days");
    for (const day of ["monday", "tuesday"]) {
      mkdirSync(join(folder, day), { recursive: true });
      writeFileSync(join(folder, day, "0001.txt"), `scan of ${day}`);
    }
    const options = { home: folder };
    assert.equal((await run(["notarize", "monday", "tuesday", "--out", "p", ...notaryArgs], options)).code, 0);
    assert.deepEqual(readdirSync(join(folder, "p")).sort(), ["0001.txt.proof", "0001.txt@tuesday.proof"]);
    for (const days of [
      ["monday", "tuesday"],
      ["tuesday", "monday"],
    ]) {
      const { code, values } = await runJson(["verify", ...days, "--proof", "p", ...offline], options);
      assert.deepEqual([code, values.map(({ verdict }) => verdict)], [0, ["verified", "verified"]]);
    }
    const again = await runJson(["notarize", "tuesday", "monday", "--out", "p", ...notaryArgs], options);
    assert.deepEqual(
      again.values.map(({ status }) => status),
      ["already", "already"],
    );
  });

  test("a file whose proof name is taken in a proofs folder is not reported as altered", async () => {
    const folder = join(home, "weeks");
    for (const week of ["first", "second"]) {
      mkdirSync(join(folder, week), { recursive: true });
      writeFileSync(join(folder, week, "0001.txt"), `scan of the ${week} week`);
    }
    const options = { home: folder };
    assert.equal((await run(["notarize", "first", "--out", "p", ...notaryArgs], options)).code, 0);
    const refused = await run(["notarize", "second", "--out", "p", ...notaryArgs], options);
    assert.equal(refused.code, 1);
    assert.match(
      refused.stderr,
      /p\/0001\.txt\.proof is a proof of other content than .*second\/0001\.txt.*another folder.*another --out/,
    );
    assert.equal((await run(["notarize", "second", "--out", "p", "--force", ...notaryArgs], options)).code, 0);
    const { code, stdout } = await run(["verify", "first", "--proof", "p", ...offline], options);
    assert.equal(code, 1);
    assert.match(stdout, /^✗ first\/0001\.txt: HAS ANOTHER PROOF\./);
    const next = /attestry (verify .*0001\.txt\.proof\.1)$/m.exec(stdout)?.[1] ?? stdout;
    assert.equal((await run([...next.split(" "), ...offline], options)).code, 0);
    rmSync(join(folder, "p/0001.txt.proof.1"));
    const asked = await run(["verify", "first", "--proof", "p", ...notaryArgs], options);
    assert.match(asked.stdout, /HAS ANOTHER PROOF\..*its own entry.*attestry find first\/0001\.txt --save FILE/);
  });

  test("standard input is notarized and verified like a file", async () => {
    const folder = join(home, "input");
    mkdirSync(folder);
    const input = Buffer.alloc(3_000_000, "piped");
    const made = await run(["notarize", "-", "--out", ".", ...notaryArgs], { home: folder, input });
    assert.equal(made.code, 0, made.stderr);
    const good = await runJson(["verify", "-", "--proof", "standard-input.proof", ...offline], {
      home: folder,
      input,
    });
    assert.deepEqual([good.code, good.values[0].verdict, good.values[0].file], [0, "verified", "-"]);
    const looked = await runJson(["verify", "-", ...notaryArgs], { home: folder, input });
    assert.equal(looked.values[0].verdict, "verified");
    const bad = await runJson(["verify", "-", "--proof", "standard-input.proof", ...offline], {
      home: folder,
      input: "x",
    });
    assert.deepEqual([bad.code, bad.values[0].verdict], [1, "altered"]);
    const piped = await run(["notarize", "-", ...notaryArgs], { home: folder, input: "to standard output" });
    assert.equal(piped.code, 0);
    assert.equal(piped.stderr, "");
  });

  test("naming the proof instead of the file has its own error", async () => {
    const { home, proof, file } = await notarized("instead");
    const { code, stderr } = await run(["verify", proof, "--offline"], { home });
    assert.equal(code, 2);
    assert.equal(stderr, `attestry: ${proof} is a proof. Name its file: attestry verify ${file}\n`);
  });

  test("find searches by hash, file, record and time, restores a lost proof, and ends with 1 if nothing is found", async () => {
    const { home, file, proof } = await notarized("find");
    const server = ["--server", notary.url];
    const byFile = await runJson(["find", file, ...server], { home });
    const [entry] = byFile.values[0].entries;
    assert.equal(byFile.code, 0);
    for (const args of [
      [entry.hash],
      [`sha256:${entry.hash.toUpperCase()}`],
      ["--subject", entry.subject],
      [file, "--issuer", entry.issuer],
    ]) {
      const { values } = await runJson(["find", ...args, ...server], { home });
      assert.deepEqual(values[0], { entries: [entry], more: false }, args.join(" "));
    }
    const day = entry.registeredAt.slice(0, 10);
    const today = await runJson(["find", "--from", firstDay, "--to", day, "--limit", "2", ...server], { home });
    assert.equal(today.values[0].entries.length, 2);
    assert.equal(today.values[0].more, true);
    for (const args of [
      ["--to", "2000-01-01"],
      ["--from", "2999-01-01T00:00:00Z"],
      ["--subject", "nobody"],
      ["0".repeat(64)],
    ]) {
      const { code, values } = await runJson(["find", ...args, ...server], { home });
      assert.deepEqual([code, values[0].entries], [1, []], args.join(" "));
    }
    rmSync(proof);
    assert.equal((await run(["find", file, "--save", proof, ...server], { home })).code, 0);
    assert.equal((await run(["verify", file, "--offline"], { home })).code, 0);
  });

  test("the command that verify suggests for a damaged proof restores it, not another issuer's proof", async () => {
    const { home, file, proof } = await notarized("copied");
    const entryOf = () => parseProofFile(readFileSync(proof)).statement.entry;
    const own = entryOf();
    await run(["key", "new", "--data", "other", "--no-passphrase"], { home });
    await run(["issuer", "add", "--key", "other/keys/issuer.pem", ...notaryArgs], { home });
    const copy = await run(["notarize", file, "--force", "--server", notary.url, "--data", "other"], { home });
    assert.equal(copy.code, 0, copy.stderr);
    assert.notDeepEqual(entryOf(), own);
    writeFileSync(proof, readFileSync(proof).subarray(0, 200));
    const { summary } = (await runJson(["verify", file, "--offline"], { home })).values[0];
    assert.ok(summary.endsWith(`attestry find ${file} --save ${proof}`), summary);
    await run(["find", file, "--save", proof, "--server", notary.url], { home });
    assert.deepEqual(entryOf(), own);
  });

  test("find saves the valid proof, after a revocation too, and overwrites nothing", async () => {
    const { home, file, proof } = await notarized("save");
    assert.equal((await run(["revoke", file, "--reason", "entered twice", ...notaryArgs], { home })).code, 0);
    const other = join(home, "notes.txt");
    writeFileSync(other, "notes that nobody else has");
    const { code, values } = await runJson(["find", file, "--save", other, "--server", notary.url], { home });
    assert.deepEqual([code, values.length, values[0].entries.length], [0, 1, 2]);
    assert.equal(readFileSync(`${other}.1`, "utf8"), "notes that nobody else has");
    const entryOf = (path: string) => parseProofFile(readFileSync(path)).statement.entry;
    assert.deepEqual(entryOf(other), entryOf(proof));
    const folder = await runJson(["find", file, "--save", home, "--server", notary.url], { home });
    assert.deepEqual([folder.code, folder.values.length, folder.values[0].error.code], [2, 1, "USAGE_FILE"]);
  });

  test("an altered file never gets exit code 0, even if standard output is closed or full", async (t) => {
    const { home, file } = await notarized("unread");
    writeFileSync(file, "another deed");
    const attestry = join(import.meta.dirname, "../../bin/attestry");
    const sh = (script: string) =>
      spawnSync("sh", ["-c", script, attestry, file], { env: { ...process.env, HOME: home } });
    assert.match(String(sh(`{ "$0" verify "$1" --offline; echo "code $?" >&2; } | true`).stderr), /code 1$/m);
    if (!existsSync("/dev/full")) return t.skip("the system has no /dev/full: writing to a full disk was not tried");
    for (const form of ["", "--json"]) {
      const { status, stderr } = sh(`"$0" verify "$1" --offline ${form} >/dev/full`);
      assert.equal(status, 3);
      assert.match(String(stderr), /^attestry: standard output cannot be written: the disk is full\.$/m);
      assert.doesNotMatch(String(stderr), /\.ts:\d/);
    }
  });

  test("a server that is not a notary is reported as such, and gives no verdict", async (t) => {
    const { home, file } = await notarized("no-notary");
    const server = createServer(({ url = "" }, response) =>
      response.writeHead(url.startsWith("/any/") ? 200 : 404).end("<html>nothing here"),
    ).listen(0, "127.0.0.1");
    t.after(() => server.close());
    await once(server, "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    for (const args of [["find", file], ["status"], ["notarize", file, "--force"], ["proof", "refresh", file]]) {
      for (const address of [url, `${url}/any`]) {
        const { code, values } = await runJson([...args, "--server", address], { home });
        const { error } = values[0];
        assert.deepEqual([code, error.code], [3, "UNAVAILABLE_SERVER"], args.join(" "));
        assert.match(
          error.message,
          /^No Attestry server answers at this URL.* Check the URL\.$| Check the server's URL\.$/,
          args.join(" "),
        );
      }
    }
  });

  test("an audit of a folder without a log is a usage error, not a finding", async () => {
    const { code, values } = await runJson(["audit", "--data", join(home, "no-such")], { home });
    assert.deepEqual([code, values[0].error.code], [2, "USAGE_FILE"]);
  });

  test("a signature is dated after the checkpoint that its statement quotes, and before its entry", async () => {
    await notarized("interval-before"); // so that the log is not empty
    const { home, file, proof } = await notarized("interval");
    const second = join(home, "map.pdf");
    writeFileSync(second, "the map of interval");
    const forced = await run(["notarize", file, second, "--force", ...notaryArgs], { home });
    assert.equal(forced.code, 0, forced.stderr);
    const inspected = await runJson(["inspect", file], { home });
    const { signedAfter } = inspected.values[0].statement;
    assert.equal(signedAfter.log, notary.origin);
    assert.equal(inspected.values[0].checkpointAfter.text[1], String(signedAfter.treeSize));
    const ofSecond = await runJson(["inspect", second], { home });
    assert.deepEqual(ofSecond.values[0].statement.signedAfter, signedAfter);

    const brief = await run(["verify", file, "--offline", "--data", notary.data], { home });
    assert.match(brief.stdout, /: verified\. No one was asked whether it is still in force\.$/m);
    assert.doesNotMatch(brief.stdout, /^ {2}(✓|SHA-256)/m);
    const words = await run(["verify", file, "--offline", "--verbose"], { home });
    assert.match(words.stdout, /^ {2}existed by {4}\d{4}-.* UTC, by /m);
    const because = `because it quotes tree size ${signedAfter.treeSize} of the log ${notary.origin}`;
    assert.match(words.stdout, new RegExp(`^ {2}signed after {2}\\d{4}-.* UTC, ${because}`, "m"));
    const { values } = await runJson(["verify", file, "--offline"], { home });
    const { notBefore, notAfter, statement } = values[0];
    assert.ok(Date.parse(notBefore.time) <= Date.parse(notAfter.time));
    assert.deepEqual([notBefore.source, notBefore.independent], ["log", false]);
    assert.equal(statement.after.rootHash, signedAfter.rootHash);

    const bare = parseProofFile(readFileSync(proof));
    const { checkpointAfter, ...evidence } = bare.evidence;
    assert.ok(checkpointAfter !== undefined);
    const receipts = bare.receipts.map((receipt) => withTreeEvidence(receipt, {}));
    writeFileSync(proof, encodeProofFile({ ...bare, evidence, receipts }));
    const open = await runJson(["verify", file, "--offline"], { home });
    assert.deepEqual([open.values[0].verdict, open.values[0].notBefore], ["verified", undefined]);
    const refreshed = await runJson(["proof", "refresh", proof, ...notaryArgs], { home });
    assert.equal(refreshed.values[0].changed, true);
    assert.ok((await runJson(["verify", file, "--offline"], { home })).values[0].notBefore !== undefined);
  });

  test("inspect shows a proof as text and JSON, with control characters escaped", async () => {
    const { home, file, proof } = await notarized("inspect");
    const words = await run(["inspect", proof], { home });
    assert.equal(words.code, 0);
    for (const text of [notary.origin, "ES256", "leaf hash", "later statements"])
      assert.ok(words.stdout.includes(text), text);
    const { values } = await runJson(["inspect", file], { home });
    assert.equal(
      values[0].statement.subject,
      `ni:///sha-256;${Buffer.from(values[0].statement.hash.slice(7), "hex").toString("base64url")}`,
    );
    assert.equal(values[0].receipts[0].log, notary.origin);
    writeFileSync(proof, "\x1b[31mgarbage");
    const garbage = await run(["inspect", proof], { home });
    assert.equal(garbage.code, 1);
    assert.match(garbage.stderr, /^attestry: .*deed\.pdf\.proof is not a proof file: [^\x1b]*\n$/);
    for (const name of ["plain.txt", "the clerk's.txt"]) writeFileSync(join(home, name), "never notarized");
    const again = new RegExp(`Get the proof again: attestry find ${file} --save ${proof}\n$`);
    const none = /^attestry: plain\.txt is not a proof file, and there is no plain\.txt\.proof beside it\. Notarize it/;
    for (const [name, words] of [
      [file, again],
      [proof, again],
      ["plain.txt", none],
      ["the clerk's.txt", /attestry find 'the clerk'\\''s\.txt' --save 'the clerk'\\''s\.txt\.proof'\n$/],
    ] as const) {
      for (const args of [
        ["inspect"],
        ["revoke", "--reason", "x", ...notaryArgs],
        ["proof", "refresh", ...notaryArgs],
      ]) {
        const { code, stderr } = await run([...args, name], { home });
        assert.deepEqual([code, words.test(stderr), /CBOR/.test(stderr)], [1, true, false], stderr);
      }
    }
  });
});
