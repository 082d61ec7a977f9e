import assert from "node:assert/strict";
import { type ChildProcess, execFileSync, type SpawnSyncReturns, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { type AddressInfo, createServer } from "node:net";
import { delimiter, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { suite, test } from "node:test";
import { pathToFileURL } from "node:url";
import { build } from "rolldown";
import { checkCameraStory, readCameraCommand } from "../../packages/cli/test-kit/camera-example.ts";
import { followPages, tutorialData } from "../../packages/cli/test-kit/follow-page.ts";
import { checkRefusesOldNode } from "../../packages/cli/test-kit/old-node.ts";
import { testPdf } from "../../packages/core/test-kit/pdf.ts";
import { skipUnlessRelease } from "../../packages/core/test-kit/runs.ts";
import { openBrowser } from "../../packages/portal/test-kit/launch.ts";
import { goLive } from "./go-live.ts";
import { createLocalMachine } from "./local-machine.ts";
import { createEmptyProject, envWithoutNpm, findOfflineReason, packProgram, root, runNpm } from "./pack-and-install.ts";
import { findUnlisted } from "./sbom/find-unlisted.ts";

const offline = findOfflineReason();

suite("attestry, installed in an empty folder", { skip: offline ?? false }, () => {
  test("from a packed file: the command, a notary with its portal, the library with types", async (t) => {
    const folder = createEmptyProject(t);
    const printed = runNpm(folder, "install", packProgram(folder));
    assert.doesNotMatch(printed, /warn/);
    assert.deepEqual(readdirSync(join(folder, "node_modules")).sort(), [
      ".bin",
      ".package-lock.json",
      "@foundry-rs",
      "attestry",
    ]);
    await works(folder); // its notary is the first start, through the launcher for Node
    assert.match(readlinkSync(join(folder, "node_modules/.bin/attestry")), /dist\/attestry$/);
    assert.match(attestry(folder, ["--version"]).stdout, /^[\w.-]+\+[0-9a-f]{7}(\.dirty)?\n$/);
    assert.deepEqual(findUnlisted(root, join(folder, "node_modules/attestry")), []);
    checkTypes(folder);
    asksForAddOns(folder);
    checkRefusesOldNode(join(folder, "node_modules/attestry/dist/main.js"), folder);
    // The gate follows the tutorial and runs the camera from the clone.
    await t.test(
      "the examples run after the tutorial, and obey the proxy variables",
      { skip: skipUnlessRelease() },
      () => runExamples(folder),
    );
    await t.test("the example of a camera tells its story", { skip: skipUnlessRelease() }, (t) =>
      checkCameraStory(t, folder, readCameraCommand("node "), environment(folder)),
    );
    await t.test("the demo fills its county, and opens each door", { skip: skipUnlessRelease() }, () =>
      openDemoDoors(folder),
    );
    await t.test("a bundle for browsers has none of the commands' code", () => checkBrowserBundle(folder));
    const skipCaddy = skipUnlessRelease() || (spawnSync("caddy", ["version"]).status !== 0 && "needs caddy: .ci/tools");
    await t.test("an office goes live, through Caddy", { skip: skipCaddy }, async (t) => {
      const [browser, home] = [await openBrowser(t), createEmptyProject(t)];
      if (browser)
        await goLive(browser, createLocalMachine(join(folder, "node_modules/.bin/attestry"), home, environment(home)));
    });
  });

  test("from a Git URL", { skip: skipUnlessRelease() }, async (t) => {
    const folder = createEmptyProject(t);
    const source = join(createEmptyProject(t), "attestry.git"); // without history, since npm clones it six times
    execFileSync("git", ["clone", "--quiet", "--bare", "--depth=1", pathToFileURL(root).href, source]);
    runNpm(folder, "install", `git+${pathToFileURL(source)}`);
    await works(folder);
    const commit = execFileSync("git", ["rev-parse", "HEAD"], { cwd: source, encoding: "utf8" }).slice(0, 7);
    assert.match(attestry(folder, ["--version"]).stdout, new RegExp(`^[\\w.-]+\\+${commit}\n$`));
  });
});

function attestry(folder: string, args: string[], env = environment(folder)): SpawnSyncReturns<string> {
  const binary = join(folder, "node_modules/.bin/attestry");
  return spawnSync(binary, args, { cwd: folder, encoding: "utf8", env });
}

/**
 * An environment with a separate home folder. It shares the machine's cache, which has the pinned Node if the machine's
 * own Node is too old.
 */
function environment(folder: string): NodeJS.ProcessEnv {
  const cache = process.env["XDG_CACHE_HOME"] || join(process.env["HOME"] ?? folder, ".cache");
  return { ...envWithoutNpm(), HOME: folder, XDG_CACHE_HOME: cache, ATTESTRY_DATA: join(folder, "data") };
}

async function works(folder: string): Promise<void> {
  const env = environment(folder);
  await using running = new AsyncDisposableStack(); // the notary stops before its folder is removed
  const server = await startNotary(running, folder, env);
  const page = await (await fetch(server)).text();
  const [, script = ""] = /<script type="module" crossorigin src="([^"]+)"/.exec(page) ?? [];
  assert.equal((await fetch(`${server}${script}`)).status, 200);
  assert.match(
    await (await fetch(`${server}/manual/files/pages.json`)).text(),
    /"name":"install","title":"Install Attestry"/,
  );
  for (const name of ["docs/README.md", "docs/pictures/register.png", "docs/upgrade/0.6.md", "CHANGELOG.md"])
    assert.ok(existsSync(join(folder, "node_modules/attestry", name)), name);
  const { resolve } = createRequire(join(folder, "package.json"));
  for (const name of ["Attestry.sol", "library/LogEntries.sol", "AttestryRegister.sol", "AttestryAnchors.json"])
    assert.ok(existsSync(resolve(`attestry/contracts/${name}`)), name);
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
  runVendorExample(folder, server);
}

/** The program has nothing but a token with the role issuer. */
function runVendorExample(folder: string, server: string): void {
  const added = attestry(folder, ["token", "add", "Permits", "--role", "issuer", "--json", "--server", server]);
  const example = readFileSync(join(folder, "node_modules/attestry/examples/vendor.js"), "utf8");
  assert.ok(example.trimEnd().split("\n").length <= 10);
  writeFileSync(join(folder, "vendor.js"), example);
  for (const name of ["permit.pdf", "permit-2.pdf"]) writeFileSync(join(folder, name), testPdf(name));

  const env = { HOME: folder, ATTESTRY_SERVER: server, ATTESTRY_TOKEN: JSON.parse(added.stdout).token };
  assert.equal(
    execFileSync(process.execPath, ["vendor.js"], { cwd: folder, env, encoding: "utf8" }),
    "true\nrevoked\n",
  );
}

async function runExamples(folder: string): Promise<void> {
  await using running = new AsyncDisposableStack();
  const data = tutorialData(folder);
  const EXAMPLES = join(folder, "node_modules/attestry/examples");
  const PATH = [join(folder, "node_modules/.bin"), dirname(process.execPath), process.env["PATH"]].join(delimiter);
  const { XDG_CACHE_HOME } = environment(folder);
  const env = { HOME: folder, XDG_CACHE_HOME, PATH, EXAMPLES, ATTESTRY_DATA: data };
  const ATTESTRY_SERVER = await startNotary(running, folder, env);
  await followPages(["docs/start/tutorial.md", "examples/README.md"], { ...env, ATTESTRY_SERVER });

  let connections = 0;
  const proxy = running.use(createServer((socket) => socket.end(`HTTP/1.1 502 No ${++connections}\r\n\r\n`).resume()));
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const HTTP_PROXY = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const verify = spawn(process.execPath, [join(EXAMPLES, "verify.js"), "resale.txt"], {
    cwd: dirname(data),
    env: { ...env, ATTESTRY_SERVER, HTTP_PROXY, NODE_USE_ENV_PROXY: "1" },
    stdio: "ignore",
  });
  const [code] = await once(verify, "exit");
  assert.deepEqual([code, connections > 0], [1, true]);
}

/** The demo uses files and parts of libraries that nothing else does, so only running it shows that they were packed. */
async function openDemoDoors(folder: string): Promise<void> {
  await using running = new AsyncDisposableStack();
  const args = ["demo", "--data", join(folder, "county"), "--port", "0"];
  const origin = await startServer(running, folder, args, environment(folder), /(http:\S+)\/tour/);
  for (const door of ["citizen", "clerk", "deputy", "custodian", "auditor"]) {
    const request = { method: "POST", headers: { "content-type": "application/json" } };
    const response = await fetch(`${origin}/tour/api/doors/${door}`, request); // waits until the county is filled
    assert.equal(response.status, 200, await response.text());
  }
}

async function checkBrowserBundle(folder: string): Promise<void> {
  writeFileSync(join(folder, "page.js"), 'export { verify } from "attestry";');
  const { output } = await build({
    cwd: folder,
    input: "page.js",
    platform: "browser",
    external: /^node:/,
    write: false,
  });
  const modules = output.flatMap((file) => (file.type === "chunk" ? [...file.moduleIds, ...file.imports] : []));
  assert.ok(modules.some((name) => name.endsWith("attestry/dist/verifier.js")));
  assert.deepEqual(
    modules.filter((name) => /library\.js$|^node:fs/.test(name)),
    [],
  );
}

function startNotary(running: AsyncDisposableStack, folder: string, env: NodeJS.ProcessEnv): Promise<string> {
  return startServer(running, folder, ["up", "--port", "0"], env, /URL +(http:\S+)/);
}

/** Returns the first group of `addressPattern`, once a line of the command's output matches. */
async function startServer(
  running: AsyncDisposableStack,
  folder: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  addressPattern: RegExp,
): Promise<string> {
  const binary = join(folder, "node_modules/.bin/attestry");
  const notary: ChildProcess = spawn(binary, args, {
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  running.defer(async () => {
    notary.kill("SIGINT");
    if (notary.exitCode === null) await once(notary, "exit");
  });
  for await (const line of createInterface({ input: notary.stdout as NodeJS.ReadableStream })) {
    const [, address] = addressPattern.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  return assert.fail("the notary ended before it said its address");
}

function checkTypes(folder: string): void {
  const source =
    'import { type Report, verify } from "attestry"; import { createNotaryClient } from "attestry/client";\n';
  const use =
    "export const check = (options: Parameters<typeof verify>[0]): Promise<Report> => verify(options); createNotaryClient;\n";
  const sale = readFileSync(join(root, "examples/sale.js"), "utf8");
  const mistake = "// @ts-expect-error: a file is a path or bytes\nnotarize(4711, {});\n";
  writeFileSync(join(folder, "program.ts"), source + use + sale + mistake);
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

/** Checks that the PostgreSQL driver is missing, that the error names a command, and that this command installs it. */
function asksForAddOns(folder: string): void {
  const up = (): string =>
    attestry(folder, ["up", "--data", "other", "--database", "postgres://nobody@127.0.0.1:1/none"]).stderr;
  const [, name = ""] = /attestry install (\w+)/.exec(up()) ?? assert.fail("no command is named");
  assert.equal(existsSync(join(folder, "node_modules/pg")), false);
  const { status, stderr } = attestry(folder, ["install", name]);
  assert.equal(status, 0, stderr);
  assert.match(up(), /cannot be reached|refused/i); // the error is now about the database itself, which does not exist
}
