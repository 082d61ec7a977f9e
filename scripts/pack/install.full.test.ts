import assert from "node:assert/strict";
import { type ChildProcess, execFileSync, type SpawnSyncReturns, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { suite, test } from "node:test";
import { pathToFileURL } from "node:url";
import { emptyProject, npm, outsideNpm, pack, root, whyOffline } from "./installing.ts";

const offline = whyOffline();

suite("attestry, installed in an empty folder", { skip: offline ?? false }, () => {
  test("from a packed file: the command, a notary with its portal, the library with types", async (t) => {
    const folder = emptyProject(t);
    const printed = npm(folder, "install", pack(folder));
    assert.doesNotMatch(printed, /warn/);
    assert.deepEqual(readdirSync(join(folder, "node_modules")).sort(), [
      ".bin",
      ".package-lock.json",
      "@foundry-rs",
      "attestry",
    ]);
    await works(folder);
    checkTypes(folder);
    asksForAddOns(folder);
    const node24 = join(root, ".nodes/older/node_modules/node-24.15/bin");
    const skip = !existsSync(node24) && "Node 24 is not here: .ci/tools gets it";
    await t.test("on Node 24, without the pinned runtime", { skip }, async (t) => {
      const home = emptyProject(t);
      symlinkSync(join(folder, "node_modules"), join(home, "node_modules"));
      const PATH = `${node24}${delimiter}${process.env["PATH"]}`;
      await works(home, { ...environment(home), PATH, XDG_CACHE_HOME: join(home, "cache") });
      const downloaded = readdirSync(join(home, "cache/attestry")).filter((name) => name.startsWith("node-"));
      assert.deepEqual(downloaded, []);
    });
  });

  test("from a Git URL", async (t) => {
    const folder = emptyProject(t);
    npm(folder, "install", `git+${pathToFileURL(root)}`);
    await works(folder);
  });
});

function attestry(folder: string, args: string[], env = environment(folder)): SpawnSyncReturns<string> {
  const binary = join(folder, "node_modules/.bin/attestry");
  return spawnSync(binary, args, { cwd: folder, encoding: "utf8", env });
}

/** A separate home folder that shares the machine's cache, which has the pinned Node if this machine's is too old. */
function environment(folder: string): NodeJS.ProcessEnv {
  const cache = process.env["XDG_CACHE_HOME"] || join(process.env["HOME"] ?? folder, ".cache");
  return { ...outsideNpm(), HOME: folder, XDG_CACHE_HOME: cache, ATTESTRY_DATA: join(folder, "data") };
}

async function works(folder: string, env = environment(folder)): Promise<void> {
  await using running = new AsyncDisposableStack(); // the notary stops before its folder is removed
  const server = await startNotary(running, folder, env);
  const page = await (await fetch(server)).text();
  const [, script = ""] = /<script type="module" crossorigin src="([^"]+)"/.exec(page) ?? [];
  assert.equal((await fetch(`${server}${script}`)).status, 200);
  writeFileSync(join(folder, "deed.txt"), "deed 4711\n");
  const notarized = attestry(folder, ["notarize", "--store", "deed.txt", "--server", server], env);
  assert.equal(notarized.status, 0, notarized.stderr);
  const { stdout } = attestry(folder, ["verify", "deed.txt", "--offline", "--json"], env);
  assert.equal(JSON.parse(stdout).verdict, "verified");
  const certificate = await fetch(`${server}/v1/entries/0/certificate.pdf`); // rendered by a thread, with fonts
  assert.match(await certificate.text(), /^%PDF-/);
  writeFileSync(
    join(folder, "program.js"),
    'import { parseTrustFile, verify } from "attestry"; console.log(typeof verify, typeof parseTrustFile)',
  );
  assert.equal(
    execFileSync(process.execPath, ["program.js"], { cwd: folder, encoding: "utf8" }),
    "function function\n",
  );
}

async function startNotary(running: AsyncDisposableStack, folder: string, env: NodeJS.ProcessEnv): Promise<string> {
  const binary = join(folder, "node_modules/.bin/attestry");
  const notary: ChildProcess = spawn(binary, ["up", "--port", "0"], {
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  running.defer(async () => {
    notary.kill("SIGINT");
    if (notary.exitCode === null) await once(notary, "exit");
  });
  for await (const line of createInterface({ input: notary.stdout as NodeJS.ReadableStream })) {
    const [, address] = /address +(http:\S+)/.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  return assert.fail("the notary ended before it said its address");
}

function checkTypes(folder: string): void {
  const source =
    'import { type Report, verify } from "attestry"; import { createNotaryClient } from "attestry/client";\n';
  const use =
    "export const check = (options: Parameters<typeof verify>[0]): Promise<Report> => verify(options); createNotaryClient;\n";
  writeFileSync(join(folder, "program.ts"), source + use);
  const compilerOptions = {
    module: "nodenext",
    target: "esnext",
    lib: ["esnext", "dom"],
    strict: true,
    types: [],
    noEmit: true,
  };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions, files: ["program.ts"] }));
  const { status, stdout } = spawnSync(
    process.execPath,
    [join(root, "node_modules/typescript/bin/tsc"), "-p", folder],
    { encoding: "utf8" },
  );
  assert.equal(status, 0, stdout);
}

/** Checks that the driver is missing, that the error names a command, and that this command installs it. */
function asksForAddOns(folder: string): void {
  const up = (): string =>
    attestry(folder, ["up", "--data", "other", "--database", "postgres://nobody@127.0.0.1:1/none"]).stderr;
  const [, name = ""] = /attestry install (\w+)/.exec(up()) ?? assert.fail("no command is named");
  assert.equal(existsSync(join(folder, "node_modules/pg")), false);
  const { status, stderr } = attestry(folder, ["install", name]);
  assert.equal(status, 0, stderr);
  assert.match(up(), /cannot be reached|refused/i); // the database itself, which is not there
}
