/** Commands accept files as people's editors and mail programs save them, and text as people type or export it. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { createKeyFile } from "@attestry/server/keys";
import { run, runJson, startNotary, startSuite, temporaryHome } from "../test-kit/program.ts";

const cases = join(import.meta.dirname, "../test-kit/saved-files");
const at = (name: string): string => join(cases, name);

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

function folder(name: string, files: Record<string, string> = {}): { home: string } {
  mkdirSync(join(home, name));
  for (const [file, content] of Object.entries(files)) writeFileSync(join(home, name, file), content);
  return { home: join(home, name) };
}

describe("saved files", () => {
  test("a passphrase file equals the typed passphrase, without the editor's line end or byte order mark", async () => {
    const here = folder("passphrases");
    for (const name of ["passphrase", "passphrase-bom", "passphrase-utf16", "passphrase-blank-line"]) {
      const made = await run(["key", "new", "--out", name, "--passphrase-file", at(`keys/${name}.txt`)], here);
      assert.equal(made.code, 0, made.stderr);
      const typed = { ...here, env: { ATTESTRY_PASSPHRASE: "secret" } };
      const opened = await run(["key", "import", name, "--out", `${name}.open`, "--no-passphrase"], typed);
      assert.equal(opened.code, 0, `${name}: ${opened.stderr}`);
    }
    const other = at("keys/passphrase-windows-1252.txt");
    const made = await run(["key", "new", "--out", "other", "--passphrase-file", other], here);
    assert.match(made.stderr, /is read as Windows-1252\. Keep it until/);
    const open = ["key", "import", "other", "--out", "other.open", "--no-passphrase", "--open-with-file"];
    assert.match((await run([...open, at("keys/other-passphrase-that-opens-it.txt")], here)).stderr, /is wrong/);
    assert.equal((await run([...open, at("keys/passphrase-utf8.txt")], here)).code, 0);
  });

  test("keys of earlier versions, which used all of the passphrase file, still open", async () => {
    const here = folder("earlier", { "deed.txt": "a deed of earlier" });
    for (const name of ["bom", "utf16", "blank-line", "windows-1252"]) {
      const file = at(`keys/passphrase-${name}.txt`);
      const passphrase = readFileSync(file, "utf8").replace(/\r?\n$/, "");
      await createKeyFile(join(here.home, `${name}.pem`), { passphrase });
      const enrolled = await run(["issuer", "add", "--key", `${name}.pem`, ...notaryArgs], here);
      assert.equal(enrolled.code, 0, enrolled.stderr);
      const args = [
        "notarize",
        "deed.txt",
        "--force",
        "--key",
        `${name}.pem`,
        "--passphrase-file",
        file,
        ...notaryArgs,
      ];
      const signed = await run(args, here);
      assert.equal(signed.code, 0, `${name}: ${signed.stderr}`);
    }
  });

  test("attestry up opens its keys with the passphrase file they were created with", async (t) => {
    const own = temporaryHome(t);
    const file = at("keys/passphrase-bom.txt");
    const passphrase = readFileSync(file, "utf8").replace(/\r?\n$/, "");
    await createKeyFile(join(own, "notary/keys/log-es256.pem"), { passphrase });
    const wrong = [
      "up",
      "--data",
      "notary",
      "--port",
      "0",
      "--no-ledger",
      "--passphrase-file",
      at("keys/passphrase-utf8.txt"),
    ];
    assert.match((await run(wrong, { home: own })).stderr, /The passphrase is wrong/);
    const running = await startNotary(t, own, ["--no-ledger", "--passphrase-file", file]);
    assert.equal(await running.stop(), 0);
  });

  test("an encrypted key is imported with its existing passphrase", async () => {
    const here = folder("encrypted");
    const [key, right, wrong] = ["encrypted-pkcs8.pem", "passphrase.txt", "passphrase-utf8.txt"].map((name) =>
      at(`keys/${name}`),
    ) as [string, string, string];
    const imported = await run(["key", "import", key, "--passphrase-file", right, "--out", "a.pem"], here);
    assert.equal(imported.code, 0, imported.stderr);
    const refused = await run(["key", "import", key, "--passphrase-file", wrong, "--out", "b.pem"], here);
    assert.equal(refused.code, 2);
    assert.match(refused.stderr, /is wrong\. .* --open-with-file/);
    const both = ["--passphrase-file", wrong, "--open-with-file", right, "--out", "b.pem"];
    assert.equal((await run(["key", "import", key, ...both], here)).code, 0);
  });

  test("record numbers are found regardless of spaces and case", async () => {
    const here = folder("subjects");
    for (const name of ["nfd", "no-break-space", "trailing-space"]) {
      writeFileSync(join(here.home, name), `subject ${name}`);
      const made = await run(
        ["notarize", name, "--subject", readFileSync(at(`subjects/${name}`), "utf8"), "--add-page", ...notaryArgs],
        here,
      );
      assert.equal(made.code, 0, made.stderr);
    }
    const find = async (subject: string): Promise<number> =>
      (await runJson(["find", "--subject", subject, "--server", notary.url], here)).values[0].entries.length;
    assert.equal(await find("2026-004711"), 2);
    assert.equal(await find("M\u00fcller 12"), 1);
    assert.equal(await find("Mu\u0308ller\u00a012 "), 1);
  });

  test("trust files and pinned keys are read as Windows' editors save them", async () => {
    const here = folder("trust");
    cpSync(at("proofs"), here.home, { recursive: true });
    for (const name of ["bom", "utf16"]) {
      const args = ["verify", "deed.txt", "--offline", "--trust", at(`trust/${name}.trust.json`)];
      const { values } = await runJson(args, here);
      assert.notEqual(values[0].verdict, undefined, JSON.stringify(values[0])); // any verdict shows that the file was read
    }
    mkdirSync(join(here.home, "data"));
    cpSync(at("trust/bom.known-logs.json"), join(here.home, "data/known-logs.json"));
    const noted = await runJson(["verify", "deed.txt", "--offline", "--data", "data"], here);
    assert.deepEqual([noted.code, noted.values[0].verdict], [0, "verified"], noted.stdout);
  });

  test("a trust file with a revoker's name that is not UTF-8 is refused with the line and a remedy", async () => {
    const here = folder("code-page", { "deed.txt": "deed" });
    writeFileSync(join(here.home, "trust.json"), Buffer.from('{"logs": [],\n"revokers": ["M\u00fcller"]}', "latin1"));
    const { code, stderr } = await run(["verify", "deed.txt", "--offline", "--trust", "trust.json"], here);
    assert.equal(code, 2);
    assert.match(
      stderr,
      /trust\.json cannot be read: Line 2 has a character that is not in UTF-8\. Save the file again/,
    );
  });

  test("vault.json is read with a byte order mark", async (t) => {
    const own = temporaryHome(t);
    mkdirSync(join(own, "notary"), { mode: 0o700 });
    cpSync(at("trust/bom.vault.json"), join(own, "notary/vault.json"));
    const running = await startNotary(t, own, ["--no-ledger"]);
    assert.equal(await running.stop(), 0);
  });

  test("a base64-encoded proof verifies", async () => {
    const here = folder("mailed");
    cpSync(at("proofs"), here.home, { recursive: true });
    const { code, values } = await runJson(["verify", "deed.txt", "--offline"], here);
    assert.deepEqual([code, values[0].verdict, values[0].standing.cause], [3, "verified", "unvouched"]);
    assert.equal((await run(["inspect", "deed.txt.proof"], here)).code, 0);
  });
});

describe("ordinary folders", () => {
  test("an ordinary file may be called brochure.proof, and a proof is found however the name's accents are written", async () => {
    const composed = "contr\u00f4le.txt";
    const here = folder("names", {
      "brochure.proof": "not a proof file: colours of the brochure\n",
      [composed]: "one\n",
    });
    const made = await runJson(["notarize", ".", ...notaryArgs], here);
    assert.deepEqual([made.code, made.values.length], [0, 2], made.stdout);
    renameSync(join(here.home, composed), join(here.home, composed.normalize("NFD")));
    const { code, values } = await runJson(["verify", ".", "--offline", "--data", notary.data], here);
    assert.deepEqual([code, values.map(({ verdict }) => verdict)], [0, ["verified", "verified"]]);
  });

  test("system files in folders are skipped, unless given as arguments", async () => {
    const here = folder("litter", { ".DS_Store": "x", "deed.txt": "d\n" });
    const made = await run(["notarize", ".", ...notaryArgs], here);
    assert.match(made.stderr, /\.DS_Store is skipped/);
    assert.equal(existsSync(join(here.home, ".DS_Store.proof")), false);
    assert.equal((await run(["notarize", ".DS_Store", ...notaryArgs], here)).code, 0);
    writeFileSync(join(here.home, ".DS_Store"), "Finder was here");
    const { code, values } = await runJson(["verify", ".", ...notaryArgs], here);
    assert.deepEqual([code, values.length], [0, 1]);
  });
});

describe("certificate files", () => {
  test("a root is enrolled as DER, and as PEM with a byte order mark", async () => {
    const ids = await Promise.all(
      ["root.cer", "root-bom.pem"].map(async (name) => {
        const { code, values } = await runJson(["issuer", "add", "--root", at(`certs/${name}`), ...notaryArgs], {
          home,
        });
        assert.equal(code, 0, JSON.stringify(values));
        return values[0].id;
      }),
    );
    assert.equal(ids[0], ids[1]);
  });

  test("a chain is read from PKCS #7 and in any order; an expired certificate is reported as such", async () => {
    const here = folder("chains", { "deed.txt": "deed of chains" });
    const openssl = (args: string): Buffer =>
      execFileSync("openssl", args.split(" "), { cwd: here.home, stdio: "pipe" });
    const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";
    const ca = "-addext basicConstraints=critical,CA:TRUE -addext keyUsage=critical,keyCertSign";
    openssl(`req -x509 ${key} -keyout root.key -out root.pem -subj /CN=Chains -days 30 ${ca}`);
    openssl(`req ${key} -keyout clerk.key -out clerk.csr -subj /CN=Clerk`);
    writeFileSync(
      join(here.home, "clerk.ext"),
      "subjectAltName=URI:https://chains.agency.gov\nkeyUsage=critical,digitalSignature\n",
    );
    const issue = "x509 -req -in clerk.csr -CA root.pem -CAkey root.key -extfile clerk.ext";
    openssl(`${issue} -days 20 -out clerk.pem`);
    openssl(`${issue} -days -1 -out old.pem`);
    const rootFirst = ["root.pem", "clerk.pem"].map((name) => readFileSync(join(here.home, name), "utf8")).join("");
    writeFileSync(join(here.home, "root-first.pem"), rootFirst);
    openssl("crl2pkcs7 -nocrl -certfile root-first.pem -out chain.p7b");
    openssl("crl2pkcs7 -nocrl -certfile root-first.pem -outform DER -out chain-der.p7b");
    assert.equal((await run(["key", "import", "clerk.key", "--no-passphrase", "--out", "own.pem"], here)).code, 0);
    assert.equal((await run(["issuer", "add", "--root", "root.pem", ...notaryArgs], here)).code, 0);
    const notarize = (chain: string) =>
      run(["notarize", "deed.txt", "--force", "--key", "own.pem", "--chain", chain, "--server", notary.url], here);
    for (const chain of ["chain.p7b", "chain-der.p7b", "root-first.pem"]) {
      const { code, stderr } = await notarize(chain);
      assert.equal(code, 0, `${chain}: ${stderr}`);
    }
    const expired = await notarize("old.pem");
    assert.equal(expired.code, 2);
    assert.match(expired.stderr, /the certificate of CN=Clerk expired on [-\d]{10} [\d:]{8} UTC\. Get a new one/);
    assert.doesNotMatch(expired.stderr, /issuer add/);
  });
});
