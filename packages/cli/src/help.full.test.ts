import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, runEach, temporaryHome } from "../test-kit/program.ts";
import { commands } from "./program.ts";

/** Whether a command's help, or that of each command below it, shows how it is used. */
async function hasExamples(command: string[], help: string, home: string): Promise<boolean> {
  const isListShortened = /for all \d+ commands/.test(help);
  const list = isListShortened ? (await run([...command, "--help", "--all"], { home })).stdout : help;
  const below = [...(/\nCommands:\n((?: .*\n)+)/.exec(list)?.[1] ?? "").matchAll(/^ {2}(\w[\w-]*)/gm)].map(
    ([, name]) => name ?? "",
  );
  for (const name of below.filter((one) => one !== "help")) {
    const words = [...command, name];
    assert.ok(await hasExamples(words, (await run([...words, "--help"], { home })).stdout, home), words.join(" "));
  }
  return below.length > 0 || new RegExp(`\\nExamples:\\n  .*attestry ${command.join(" ")}\\b`).test(help);
}

test("the full help names every command, and every command's help has examples", async (t) => {
  const home = temporaryHome(t);
  const tour = await run(["--help", "--all"], { home });
  assert.equal(tour.code, 0);
  assert.equal(tour.stderr, "");
  for (const same of ["help", "-h"]) assert.deepEqual(await run([same, "--all"], { home }), tour);
  for (const { name, summary } of commands) assert.ok(tour.stdout.includes(`  ${name.padEnd(10)} ${summary}\n`), name);
  const listed = /\nCommands:\n((?: .*\n)+)/.exec(tour.stdout)?.[1]?.match(/(?<=^ {2})\S+/gm);
  assert.deepEqual(listed?.toSorted(), commands.map(({ name }) => name).toSorted());
  // A new process for each command, so that none can rely on modules that an earlier command has loaded.
  const helps = await runEach(
    commands.map(({ name }) => [name, "--help"]),
    { home, ownProcess: true },
  );
  for (const [at, { code, stdout, stderr }] of helps.entries()) {
    const { name } = commands[at] ?? { name: "" };
    assert.equal(code, 0, name);
    assert.equal(stderr, "");
    assert.ok(await hasExamples([name], stdout, home), name);
  }
});

test("notarize and notarise are the same command", async (t) => {
  const home = temporaryHome(t);
  const [american, british] = await Promise.all(
    ["notarize", "notarise"].map((name) => run([name, "--help"], { home })),
  );
  assert.deepEqual(british, american);
});

test("a mistyped command ends with exit code 2 and a suggestion on standard error", async (t) => {
  const home = temporaryHome(t);
  const wrong: [string[], RegExp][] = [
    [["verfy", "a"], /^attestry: unknown command 'verfy'\n\(Did you mean verify\?\)\n/],
    [["verify"], /^attestry: missing required argument 'path'\n/],
    [["verify", "a", "--ofline"], /^attestry: unknown option '--ofline'\n\(Did you mean --offline\?\)\n/],
    [["verify", "a", "--offline", "--server", "http://x"], /^attestry: --offline uses no network/],
    [["notarize", "a", "--server", "ftp://x"], /^attestry: "ftp:\/\/x" is not a server URL\./],
    [["notarize", "a", "--reason", "x"], /^attestry: --supersedes and --reason require each other\.\n$/],
    [["up", "--port", "70000"], /^attestry: --port takes a whole number from 0 to 65535, not "70000"\.\n$/],
    [["up", "--witness", "http://x"], /^attestry: --witness takes VKEY=URL/],
    [["find"], /^attestry: Specify what to search for/],
    [["key", "new"], /^attestry: A passphrase is required\..* --no-passphrase/],
    [["help", "verfy"], /^attestry: unknown command 'verfy'\n\(Did you mean verify\?\)\n/],
    [["frob", "--help"], /^attestry: unknown command 'frob'\n$/],
    [["help", "vault", "frob"], /^attestry: unknown command 'frob'\n\(attestry vault --help shows/],
    [["vault", "get", "x"], /^attestry: required option '--out <file>' .*\n\(attestry vault get --help shows/],
    [["watch", "nowhere"], /^attestry: nowhere cannot be watched: the file does not exist\.\n$/],
  ];
  const ran = await runEach(
    wrong.map(([args]) => args),
    { home },
  );
  for (const [at, [args, expected]] of wrong.entries()) {
    const { code, stdout, stderr } = ran[at] ?? { code: null, stdout: "", stderr: "" };
    assert.match(stderr, expected);
    assert.deepEqual({ code, stdout }, { code: 2, stdout: "" }, args.join(" "));
  }
});

test("an invalid value is refused before any request, with its option, the accepted values and the given one", async (t) => {
  const home = temporaryHome(t);
  const long = "x".repeat(600);
  writeFileSync(join(home, "deed.txt"), "a deed");
  const act = ["--purpose", "p"];
  const wrong: [string[], RegExp][] = [
    [["vault", "set-class", "Bad Name", "--keep", "1"], /<name> takes 1 to 64 lower-case letters, .*, not "Bad Name"/],
    [
      ["vault", "reclassify", "deed.txt", "--class", "X", ...act],
      /--class takes 1 to 64 lower-case letters, .*, not "X"/,
    ],
    [["vault", "list", "--record-class", "X"], /--record-class takes 1 to 64 lower-case letters, .*, not "X"/],
    [["vault", "list", "--subject", ""], /of --subject must have 1 to 512 characters, .* given text: ""/],
    [
      ["vault", "get", "deed.txt", "--out", "o", "--purpose", ""],
      /of --purpose must have 1 to 512 characters, .* given text: ""/,
    ],
    [["vault", "hold", "deed.txt", "--order", long, ...act], /of --order must have 1 to 512 .* 600 characters/],
    [["token", "add", "", "--role", "reader"], /<name> takes 1 to 64 letters, .*, not ""/],
    [
      ["token", "add", "x", "--role", "reader", "--certificate", "y"],
      /--certificate takes a certificate's .*, not "y"/,
    ],
    [["token", "revoke", "nope"], /<id> takes the id that the list of tokens shows: 16 .*, not "nope"/],
    [
      ["issuer", "revoke", "nope", "--reason", "r"],
      /<id> takes the id that the list of issuers shows: 43 .*, not "nope"/,
    ],
    [
      ["issuer", "revoke", "A".repeat(43), "--reason", ""],
      /of --reason must have 1 to 512 characters, .* given text: ""/,
    ],
    [["issuer", "add", "--root", "deed.txt"], /--root deed\.txt: There is no certificate in the file\./],
    [
      ["issuer", "add", "--key", "deed.txt"],
      /--key: deed\.txt has no public key of P-256, P-384 or Ed25519, or of RSA from 2,048 bits\./,
    ],
    [["issuer", "add", "--key", "y"], /y is neither an existing file nor a public key/],
    [["key", "import", "deed.txt", "--no-passphrase"], /deed\.txt: The text has no PKCS#8 private key/],
    [["revoke", "deed.txt", "--reason", ""], /of --reason must have 1 to 512 characters, .* given text: ""/],
    [["notarize", "deed.txt", "--subject", long], /of --subject must have 1 to 512 characters, .* 600 characters/],
    [["notarize", "deed.txt", "--type", "garbage"], /--type takes a media type like application\/pdf, not "garbage"/],
    [["notarize", "deed.txt", "--type", "a/b c"], /--type takes a media type like application\/pdf, not "a\/b c"/],
    [["find", "--issuer", ""], /of --issuer must have 1 to 512 characters, .* given text: ""/],
    [["find", "00"], /"00" is neither an existing file nor a SHA-256 hash/],
    [["vault", "list", "00"], /"00" is neither a file, .*\(64 hexadecimal digits\) .* id \(26 letters and digits\)/],
  ];
  // Nothing listens at this address, so a command that sent a request would exit with 3.
  const env = { ATTESTRY_SERVER: "http://127.0.0.1:1", ATTESTRY_TOKEN: "t" };
  const ran = await runEach(
    wrong.map(([args]) => args),
    { home, env },
  );
  for (const [at, [args, expected]] of wrong.entries()) {
    const { code, stdout, stderr } = ran[at] ?? { code: null, stdout: "", stderr: "" };
    assert.match(stderr, expected);
    assert.deepEqual({ code, stdout }, { code: 2, stdout: "" }, args.join(" "));
  }
});

test("with --json an error is one JSON object on standard output", async (t) => {
  const home = temporaryHome(t);
  for (const args of [["verify"], ["find"], ["up", "--port", "x"], ["inspect", "nowhere"]]) {
    const { code, stdout, stderr } = await run([...args, "--json"], { home });
    const { error } = JSON.parse(stdout);
    assert.match(error.code, /^USAGE/);
    assert.ok(error.message.length > 10);
    assert.deepEqual({ code, stderr }, { code: 2, stderr: "" }, args.join(" "));
  }
});
