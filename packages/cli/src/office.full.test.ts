/** Tests a clerk's daily tasks: input from typical office folders and lists, and output for a case file. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { parseTrustFile, verify as verifyProof } from "@attestry/core";
import { createNotaryClient, reachNotaryForMany } from "@attestry/core/client";
import { fetchNotaryEntryStatus } from "../../core/src/client/record-status.ts";
import { readVaultConfig } from "../../vault/src/vault-config.ts";
import { serve } from "../test-kit/http.ts";
import { enrol } from "../test-kit/issuers.ts";
import { type Json, run, runJson, startSuite } from "../test-kit/program.ts";
import { readProof } from "./files/read-proof.ts";
import { readFileList } from "./notarize/read-file-list.ts";
import { readTokenFile } from "./settings/administrator-token.ts";
import { parseTime } from "./settings/parse-time.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const treeSize = async (): Promise<number> => (await createNotaryClient(notary).status()).treeSize;

/** Creates a folder of files. The content of each file is its path. */
function folder(name: string, files: readonly string[]): { home: string } {
  for (const path of files.map((file) => join(home, name, file))) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, path);
  }
  return { home: join(home, name) };
}

test("nothing is registered if its proof cannot be written, or if the clock is too far behind", async () => {
  const long = "x".repeat(252);
  const here = folder("first", ["deed", "taken", long]);
  const before = await treeSize();
  for (const args of [
    ["deed", "--out", "taken/proofs"],
    ["deed", "--store", "--out", "taken"],
    ["-", "--out", "taken"],
    [long],
  ]) {
    const { code, stderr } = await run(["notarize", ...args, ...notaryArgs], here);
    assert.match(stderr, /\.proof cannot be written/);
    assert.equal(code, 2);
  }
  const env = { NODE_OPTIONS: `--import=${import.meta.resolve("../test-kit/clock.ts")}`, CLOCK_AHEAD: "-86400" };
  const slow = await run(["notarize", "deed", ...notaryArgs], { ...here, env });
  assert.match(slow.stderr, /This computer's clock says .* Nothing was registered\. Set the date/);
  assert.deepEqual([slow.code, await treeSize()], [2, before]);
});

test("in a folder, .git and exclusions are skipped and listed, and the output can go into a case file", async () => {
  const here = folder("case", ["s/a", "s/in/b", "s/.git/HEAD", "s/in/.c.TMP", "s/drafts/d"]);
  const exclude = ["--exclude", "*.tmp", "--exclude", "s/drafts/"];
  const made = await runJson(["notarize", "s", ...exclude, ...notaryArgs], here);
  assert.deepEqual(
    made.values.map(({ file }) => file),
    ["s/a", "s/in/b"],
  );
  const { code, stdout, stderr } = await run(["verify", "s", "--offline", "--data", notary.data, ...exclude], here);
  assert.equal(code, 0, stdout);
  assert.equal(stderr.match(/ is skipped: /g)?.length, 3);
  const sum = hash("sha256", join(here.home, "s/a"));
  assert.ok(stdout.includes(sum));
  assert.match(
    stdout,
    /\nChecked at 2.* UTC\.\nFor 2 .* keys are those pinned at first contact.*\nFor 2 .* revoked since\.\n2 files: 2 verified\.\n$/,
  );
  const lost = await run(["verify", "s/a", "--offline", "--proof", "s/drafts", "--verbose"], here);
  assert.match(lost.stdout, new RegExp(`no proof at s/drafts/a\\.proof.*\n  SHA-256 +${sum}\n  checked at +2.* UTC\n`));
  const refreshed = await runJson(["proof", "refresh", "s", ...notaryArgs], here);
  assert.deepEqual([refreshed.code, refreshed.values.map(({ proof }) => proof)], [0, ["s/a.proof", "s/in/b.proof"]]);
  const watched = await runJson(["watch", "s", "--once", "--settle", "1", ...exclude, ...notaryArgs], here);
  assert.deepEqual([watched.code, watched.values.filter(({ status }) => status === "notarized")], [0, []]);
});

test("an exclusion may be a full path, and one that skips nothing is reported", async () => {
  const here = folder("full [1]", ["fin/a", "fin/temporary/t", "fin/old/b.tmp", "fin/in/temporary/kept", "c"]);
  const link = join(here.home, "link");
  symlinkSync(here.home, link);
  const patterns = [`${link}/fin/temporary/`, join(here.home, "fin/old/*.tmp"), join(here.home, "a"), "*.bak"];
  const exclude = patterns.flatMap((pattern) => ["--exclude", pattern]);
  const made = await runJson(["notarize", "fin", "fin/temporary/t", ...exclude, ...notaryArgs], here);
  assert.deepEqual(
    made.values.map(({ file }) => file),
    ["fin/a", "fin/in/temporary/kept"],
  );
  const reported = (text: string): string[] => text.match(/(?<=--exclude ").*(?=" matches nothing)/g) ?? [];
  assert.deepEqual([made.code, reported(made.stderr)], [0, patterns.slice(2)]);
  const relative = ["--exclude", "./fin/temporary", "--exclude", "fin/old", "--exclude", "*.bak"];
  const checked = await run(["verify", join(here.home, "fin"), "--offline", "--data", notary.data, ...relative], here);
  assert.deepEqual([checked.code, reported(checked.stderr)], [0, ["*.bak"]]);
});

test("a value in single quotes, as cmd passes it on, is refused before anything is registered", async () => {
  const here = folder("quotes", ["s/a", "s/draft.tmp"]);
  const before = await treeSize();
  for (const [args, hint] of [
    [["notarize", "s", "--exclude", "'*.tmp'"], '"*.tmp"'],
    [["notarize", "s/a", "--subject='2026-17'"], '"2026-17"'],
    [["notarize", "s/a", "'s/my", "own", "file'"], '"s/my own file"'],
    [["register", "apply", "births", "new", "declare", "--set", "name='Ana", "O'Neil'"], `"Ana O'Neil"`],
  ] as const) {
    const { code, stderr } = await run([...args, ...notaryArgs], here);
    assert.deepEqual([code, stderr.endsWith(`Use double quotes: ${hint}\n`)], [2, true], stderr);
  }
  assert.equal(await treeSize(), before);
  assert.equal((await run(["notarize", "s/a", "--subject", "'t Hooft's 'a'", ...notaryArgs], here)).code, 0);
});

test("--list gives each file its record number, from a table as a spreadsheet saves it", async () => {
  const names = Array.from({ length: 20 }, (_, at) => `M\u00fcller ${at}`); // enough for the hashing threads
  const here = folder("list", [...names.map((name) => `s/in/${name.normalize("NFD")}`), "stored"]);
  const rows = names.map((name, at) => `00${at}\u00a0;in\\${name};\r\n`).join("");
  writeFileSync(join(here.home, "s/index.csv"), `Monday's scans;;\r\nRecord no.;File name;\r\n${rows};;\r\n`, "latin1");
  const made = await runJson(["notarize", "--list", "s/index.csv", ...notaryArgs], here);
  const subjectOf = (path: string): string => readProof(join(here.home, path)).statement.subject;
  assert.equal(made.code, 0, made.stdout);
  for (const [at, name] of names.entries()) assert.equal(subjectOf(`s/in/${name.normalize("NFD")}`), `00${at}`);
  writeFileSync(join(here.home, "own.csv"), "Scan,Case\nstored,\xc826-1\n", "latin1");
  await run(
    [
      "notarize",
      "--list",
      "own.csv",
      "--columns",
      "Scan,Case",
      "--encoding",
      "windows-1250",
      "--store",
      "--out",
      "p",
      ...notaryArgs,
    ],
    here,
  );
  assert.equal(subjectOf("p/stored.proof"), "Č26-1");
});

test("a list with an ambiguous row is refused as a whole", async () => {
  const list = join(folder("rows", ["a", "b"]).home, "index.csv");
  for (const [text, expected] of [
    ["file,record\na,1\nc,2\nb,", /Row 3: There is no file .*c\. Row 4: It has no record number/],
    ["file,record\na,1\n./a,2", /Row 3: An earlier row gives/],
    ["file;record\na;2,026E+11", /Row 2: A spreadsheet replaced/],
    ["file,record\na,1,5", /Row 2: It has more cells/],
    ["a,1\nb,2", /needs one column "file"/],
    ["file,record,subject\na,1,Smith's will", /needs one column/],
    ["file,record\n", /lists no file/],
  ] as const) {
    writeFileSync(list, text);
    await assert.rejects(readFileList(list, {}), expected);
  }
});

test("a record number that may be misread in a code page is refused, and --encoding never garbles UTF-8", async () => {
  const list = join(folder("letters", ["a"]).home, "index.csv");
  const read = async (number: string, savedAs: BufferEncoding, encoding?: string): Promise<string | undefined> => {
    writeFileSync(list, `file;record;clerk\na;${number};Peña`, savedAs);
    return (await readFileList(list, { ...(encoding && { encoding }) }))[0]?.subject;
  };
  assert.equal(await read("26-1", "latin1"), "26-1");
  for (const number of ["AÑO-1", "?-1", "B\xa0n-1"])
    await assert.rejects(read(number, "latin1"), /Row 2: .* misread .* --encoding windows-1252/);
  assert.equal(await read("AÑO\x961", "latin1", "windows-1252"), "AÑO–1");
  assert.equal(await read("AÑO-1", "utf8", "windows-1252"), "AÑO-1");
  await assert.rejects(read("AÑO-1", "latin1", "utf-8"), /damaged character/);
});

test("a trust file and vault.json are read in Windows-1252", async () => {
  const here = folder("western", ["trust.json"]);
  const issuers = [{ issuer: "Doña Ana", keys: [`urn:ietf:params:oauth:ckt:sha-256:${"A".repeat(43)}`] }];
  writeFileSync(join(here.home, "trust.json"), JSON.stringify({ logs: [], issuers }), "latin1");
  assert.match((await run(["trust", "show", "trust.json"], here)).stdout, /Doña Ana/);
  const keys = { kind: "pkcs11", library: "hsm.dll", token: "Bóveda", pinFile: "pin" };
  writeFileSync(join(here.home, "vault.json"), JSON.stringify({ keys }), "latin1");
  assert.deepEqual(readVaultConfig(join(here.home, "vault.json")).keys, keys);
});

test("the program accepts its own output as input: a saved token, and a time as it is shown", async () => {
  const tokenFile = join(home, "token");
  for (const json of [[], ["--json"]]) {
    const { stdout } = await run(["token", "add", `saved${json.length}`, "--role", "reader", ...json, ...notaryArgs], {
      home,
    });
    writeFileSync(tokenFile, `\ufeff${stdout.replaceAll("\n", "\r\n")}`, "utf16le"); // as PowerShell's > saves it
    const headers = { authorization: `Bearer ${readTokenFile(tokenFile, "")}` };
    assert.equal((await fetch(`${notary.url}/v1/objects`, { headers })).status, 200);
  }
  assert.equal((await run(["find", "--from", "2020-11-22 10:41:03 UTC", "--server", notary.url], { home })).code, 0);
  assert.equal(parseTime("2026-11-22 10:41:03 UTC", "").toISOString(), "2026-11-22T10:41:03.000Z");
  for (const text of ["2026-02-30", "2026-11-22 10:41", "01/02/2026"])
    assert.throws(() => parseTime(text, "--to"), /--to takes/);
});

test("a passphrase file in a Windows code page opens a key that was made with the same passphrase", async () => {
  const here = folder("code-page", ["word"]);
  writeFileSync(join(here.home, "word"), "Gr\u00fc\u00dfe\r\n", "latin1");
  await run(["key", "new", "--out", "k"], { ...here, env: { ATTESTRY_PASSPHRASE: "Gru\u0308\u00dfe" } });
  const opened = await run(
    ["key", "import", "k", "--open-with-file", "word", "--no-passphrase", "--out", "open"],
    here,
  );
  assert.equal(opened.code, 0, opened.stderr);
  const closed = await run(["key", "import", "k", "--no-passphrase", "--out", "closed"], here);
  assert.match(closed.stderr, /--open-with-file/);
});

test("many files are checked in one request, with the same reports as one by one", async (t) => {
  const here = folder(
    "many",
    Array.from({ length: 150 }, (_, at) => `s/${at}`),
  );
  await run(["notarize", "s", ...notaryArgs], here);
  const clerk = await enrol(notary, "https://clerk.example.gov");
  const { proof, leaf, index } = await clerk.enter(readFileSync(join(here.home, "s/7"), "utf8"));
  writeFileSync(join(here.home, "s/7.proof"), proof);
  await clerk.enter("", { relation: { kind: "revokes", target: leaf, reason: "in error" } });
  let asked: string[] = [];
  let states = async (answer: Response): Promise<Response> => answer;
  let refusals = 0;
  const url = await serve(t, async (path, _body, headers) => {
    asked.push(path);
    if (path.endsWith(`/${index}/proof`) && refusals-- > 0) return new Response("", { status: 429 });
    const answer = await fetch(notary.url + path, { headers: headers as Record<string, string> });
    return path.startsWith("/v1/entry-states") ? states(answer) : answer;
  });
  const verify = async (...paths: string[]): Promise<Json[]> => {
    asked = [];
    return (await runJson(["verify", ...paths, "--server", url, "--data", notary.data], here)).values;
  };
  const proofsAsked = (): number => asked.filter((path) => path.endsWith("/proof")).length;

  const batched = await verify("s");
  assert.deepEqual(
    batched.flatMap(({ file, verdict }) => (verdict === "verified" ? [] : [file, verdict])),
    ["s/7", "revoked"],
  );
  assert.equal(proofsAsked(), 1);
  assert.ok(asked.length < 75, `${asked.length} requests`);
  const two = batched.filter(({ file }) => file === "s/6" || file === "s/7");

  states = async () => new Response("", { status: 404 }); // a proxy that lacks the path, with a rate limit
  refusals = 1;
  assert.deepEqual(await verify("s/6", "s/7"), two);

  states = async () => Response.json({ entries: [{ index, leafHash: "00", hasLater: false }] }); // about another entry
  // The notary did not sign that answer, so a status proof is asked for too.
  const [good, revoked] = await verify("s/6", "s/7");
  assert.deepEqual([good.verdict, typeof good.currentAsOf, revoked.verdict], ["verified", "string", "revoked"]);

  const ask = (indexes: string): Promise<Response> => fetch(`${notary.url}/v1/entry-states?indexes=${indexes}`);
  assert.deepEqual(await (await ask("999999")).json(), { entries: [] });
  for (const wrong of ["", "-1", `${"1,".repeat(128)}1`]) assert.equal((await ask(wrong)).status, 400);
});

test("a notary with stolen keys is not trusted to say that nothing was revoked, even in a batch", async () => {
  const here = folder("stolen", ["deed"]);
  await run(["notarize", "deed", ...notaryArgs], here);
  await run(["trust", "new", "--out", "trust.json", ...notaryArgs], here);
  const path = join(here.home, "deed.proof");
  const [proof, trust] = [readProof(path), parseTrustFile(readFileSync(join(here.home, "trust.json"), "utf8"))];
  const report = await verifyProof({ proof: readFileSync(path), digest: proof.statement.digest, trust });
  const connection = await reachNotaryForMany({ url: notary.url });
  assert.ok("status" in connection);
  const stolen = { ...trust, logs: trust.logs.map((log) => ({ ...log, stolenSince: 1 })) };
  assert.equal((await fetchNotaryEntryStatus({ proof, report, trust }, connection, true)).contact, "reached");
  assert.equal(
    (await fetchNotaryEntryStatus({ proof, report, trust: stolen }, connection, true)).contact,
    "other_keys",
  );
});
