// Tests a new user's first steps on a real installation: clone, install, start a notary, notarize files, verify them
// with and without the network, detect a forgery. Every step is a command from the README or the help text.
// `npm run e2e -- FOLDER` makes the clone there, and leaves it. With `--same-dependencies` the clone gets this
// repository's installed dependencies, and does not install them again.
import assert from "node:assert/strict";
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { resolve as absolute, join } from "node:path";
import { parseArgs } from "node:util";
import { findPort } from "../packages/network/src/free-ports.ts";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { "same-dependencies": { type: "boolean", default: false } },
});
const root = join(import.meta.dirname, "..");
const workFolder = mkdtempSync(join(tmpdir(), "attestry-e2e-"));
const cloneFolder = absolute(positionals[0] ?? join(workFolder, "clone"));
const dataFolder = join(workFolder, "data");
const deedsFolder = join(workFolder, "deeds");
const proofsFolder = join(workFolder, "proofs");
let notary: ChildProcess | undefined;

function log(line: string): void {
  console.log(`e2e: ${line}`);
}

/**
 * Copies this repository's dependencies, as hard links where the file system allows it. The links to the workspaces are
 * relative, so they lead into the clone.
 */
function copyDependencies(): void {
  const from = join(root, "node_modules");
  const to = join(cloneFolder, "node_modules");
  const names = readdirSync(from).filter((name) => name !== ".cache");
  mkdirSync(to);
  if (spawnSync("cp", ["-al", ...names, to], { cwd: from, stdio: "ignore" }).status === 0) return;
  execFileSync("cp", ["-af", ...names, to], { cwd: from });
}

/** Runs the installed command, which must succeed. */
function runOrFail(...args: string[]): void {
  const { code, out } = runAttestry(...args);
  assert.equal(code, 0, `attestry ${args.join(" ")}: ${out}`);
}

/** Runs the installed command; returns its exit code and output. */
function runAttestry(...args: string[]): { code: number; out: string } {
  try {
    const out = execFileSync(join(cloneFolder, "node_modules/.bin/attestry"), args, {
      encoding: "utf8",
      stdio: ["ignore", "pipe", "pipe"],
    });
    return { code: 0, out };
  } catch (error) {
    const { status, stdout, stderr } = error as { status: number; stdout: string; stderr: string };
    return { code: status, out: stdout || stderr };
  }
}

async function startNotary(port: number): Promise<void> {
  // The README's command for a notary. npm passes what follows `--` on.
  notary = spawn("npm", ["run", "--silent", "up", "--", "--data", dataFolder, "--port", String(port)], {
    cwd: cloneFolder,
    stdio: ["ignore", "pipe", "inherit"],
    detached: true,
  });
  const deadline = Date.now() + 600_000; // the command installs, builds and starts, and the network may be slow
  while (Date.now() < deadline) {
    assert.equal(notary.exitCode, null, "the notary ended before it was ready");
    const isReady = await fetch(`http://127.0.0.1:${port}/readyz`).then(
      (response) => response.ok,
      () => false,
    );
    if (isReady) return;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  assert.fail("the notary was not ready within ten minutes");
}

/** Ctrl-C, as sent by a terminal: to the whole process group. */
async function stopNotary(): Promise<void> {
  const child = notary;
  notary = undefined;
  if (child?.pid === undefined || child.exitCode !== null) return;
  const ended = new Promise((resolve) => child.once("exit", resolve));
  process.kill(-child.pid, "SIGINT");
  await ended;
}

/** Waits until the local ledger has an anchor that covers every entry. */
async function waitUntilAnchored(server: string): Promise<void> {
  for (const deadline = Date.now() + 60_000; Date.now() < deadline;) {
    const { treeSize } = (await (await fetch(`${server}/v1/status`)).json()) as { treeSize: number };
    const { anchors } = (await (await fetch(`${server}/v1/anchors`)).json()) as {
      anchors: { size: number; state: string }[];
    };
    if (anchors.some(({ size, state }) => state === "final" && size === treeSize))
      return log(`anchored, ${treeSize} entries`);
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  assert.fail("the log was not anchored within a minute");
}

/** Runs the commands of the README's second terminal as they are written, and compares what they print. */
function followReadme(): void {
  const readme = readFileSync(join(cloneFolder, "README.md"), "utf8");
  const [, commands, shown] = /^```sh\n(export PATH=.*?)^```\n\n```text\n(.*?)^```/ms.exec(readme) ?? [];
  assert.ok(commands && shown, "the README shows no commands with their output");
  const env = { ...process.env, ATTESTRY_DATA: dataFolder, ATTESTRY_SERVER: undefined, FORCE_COLOR: undefined };
  const printed = execFileSync("sh", ["-ec", commands], { cwd: cloneFolder, env, encoding: "utf8" });
  for (const name of ["deed.txt", "deed.txt.proof"]) rmSync(join(cloneFolder, name));
  const varying = /localhost\/\w+|127\.0\.0\.1:\d+|[\d-]+ [\d:]+ UTC|block \d+ of|no block yet on/g;
  assert.equal(printed.replace(varying, "…"), shown.replace(varying, "…"));
  log("the README's commands print what it shows");
}

interface VerifyOutput {
  readonly verdict: string;
  readonly checks: readonly { readonly name: string }[];
}

function verify(...args: string[]): VerifyOutput & { code: number } {
  const { code, out } = runAttestry("verify", ...args, "--data", dataFolder, "--json");
  return { ...(JSON.parse(out) as VerifyOutput), code };
}

function expectVerdict(actual: VerifyOutput & { code: number }, verdict: string, code: number, label: string): void {
  assert.deepEqual([actual.verdict, actual.code], [verdict, code], `${label}: ${JSON.stringify(actual)}`);
  assert.ok(actual.checks.length > 0, label);
  log(`${label}: ${verdict}`);
}

try {
  execFileSync("git", ["clone", "--quiet", root, cloneFolder]);
  // Includes uncommitted changes, so that the current tree is tested.
  for (const line of execFileSync("git", ["-C", root, "ls-files", "-mo", "--exclude-standard"], {
    encoding: "utf8",
  }).split("\n")) {
    if (line !== "" && existsSync(join(root, line))) cpSync(join(root, line), join(cloneFolder, line));
  }
  if (options["same-dependencies"]) copyDependencies();
  mkdirSync(deedsFolder);
  for (let i = 1; i <= 20; i++) writeFileSync(join(deedsFolder, `deed-${i}.pdf`), `%PDF-1.7 deed number ${i}\n`);

  const port = await findPort();
  const server = `http://127.0.0.1:${port}`;
  await startNotary(port);
  log(`a notary is running, ${server}`);
  assert.match(await (await fetch(server)).text(), /<script type="module"/, "the portal was not built");

  const status = (await (await fetch(`${server}/v1/status`)).json()) as {
    origin: string;
    verifierKeys: string[];
    treeSize: number;
  };
  assert.ok(status.origin.length > 0 && status.verifierKeys.length >= 2 && status.treeSize === 0);

  followReadme();

  const firstFile = join(deedsFolder, "deed-1.pdf");
  runOrFail("notarize", firstFile, "--server", server, "--data", dataFolder);
  expectVerdict(verify(firstFile, "--server", server), "verified", 0, "a file, with the network");
  expectVerdict(verify(firstFile, "--offline"), "verified", 0, "a file, offline");
  runOrFail("notarize", deedsFolder, "--server", server, "--data", dataFolder, "--out", proofsFolder);
  expectVerdict(
    verify(join(deedsFolder, "deed-20.pdf"), "--proof", join(proofsFolder, "deed-20.pdf.proof"), "--offline"),
    "verified",
    0,
    "a folder's file",
  );

  await waitUntilAnchored(server);
  runOrFail("proof", "refresh", firstFile, "--server", server, "--data", dataFolder);
  const refreshed = verify(firstFile, "--offline");
  expectVerdict(refreshed, "verified", 0, "a file whose proof carries an anchor, offline");
  assert.ok(
    refreshed.checks.some(({ name }) => name === "anchors"),
    "the refreshed proof carries no anchor",
  );

  writeFileSync(join(workFolder, "unknown.pdf"), "never notarized");
  expectVerdict(
    verify(join(workFolder, "unknown.pdf"), "--server", server),
    "not_found",
    1,
    "a file that was never notarized",
  );
  expectVerdict(
    verify(join(deedsFolder, "deed-2.pdf"), "--proof", `${firstFile}.proof`, "--offline"),
    "altered",
    1,
    "another file's proof",
  );

  await stopNotary();
  expectVerdict(verify(firstFile, "--server", server), "verified", 0, "the notary is away, the proof is not");
  expectVerdict(
    verify(join(workFolder, "unknown.pdf"), "--server", server),
    "incomplete",
    3,
    "the notary is away, and there is no proof",
  );

  await startNotary(port);
  expectVerdict(verify(firstFile, "--server", server), "verified", 0, "after a restart");
  await stopNotary();
  const audit = runAttestry("audit", "--data", dataFolder, "--json");
  assert.equal(audit.code, 0, audit.out);
  log("the audit holds");

  const lastDeed = { file: join(deedsFolder, "deed-20.pdf"), proof: join(proofsFolder, "deed-20.pdf.proof") };
  const proof = readFileSync(lastDeed.proof);
  proof[Math.floor(proof.length / 2)] = (proof[Math.floor(proof.length / 2)] ?? 0) ^ 1;
  writeFileSync(join(workFolder, "forged.proof"), proof);
  const forged = verify(lastDeed.file, "--proof", join(workFolder, "forged.proof"), "--offline");
  assert.ok(["invalid", "untrusted"].includes(forged.verdict) && forged.code === 1, JSON.stringify(forged));
  log(`a proof with one byte changed: ${forged.verdict}`);
  appendFileSync(firstFile, " ");
  expectVerdict(verify(firstFile, "--offline"), "altered", 1, "a file with one byte added");
  log("done");
} finally {
  await stopNotary();
  rmSync(workFolder, { recursive: true, force: true });
}
