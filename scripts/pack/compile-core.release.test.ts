import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { after, before, suite, type TestContext, test } from "node:test";
import { chromium } from "playwright-core";
import { build } from "vite";
import { cheapestChromiumPath } from "../../packages/portal/test-kit/chromium.ts";
import { createEmptyProject, envWithoutNpm, findOfflineReason, packCore, root, runNpm } from "./pack-and-install.ts";

const offline = findOfflineReason();
const allRight = /^(\d+) of \1 as published$/m;

function writeConsumer(folder: string, change: (source: string) => string): void {
  const source = readFileSync(join(import.meta.dirname, "consumer.ts"), "utf8").replace("../../vectors/", "./");
  writeFileSync(join(folder, "consumer.ts"), change(source));
}

suite("@attestry/core, packed and installed alone", { skip: offline ?? false }, () => {
  const project = { folder: "", packed: "" };
  const ends: (() => void)[] = [];
  before(() => {
    project.folder = createEmptyProject({ after: (end: () => void) => void ends.push(end) } as unknown as TestContext);
    project.packed = packCore(project.folder);
    runNpm(project.folder, "install", project.packed);
    writeConsumer(project.folder, (source) => source);
    copyFileSync(join(root, "vectors/proofs.json"), join(project.folder, "proofs.json"));
  });
  after(() => {
    for (const end of ends) end();
  });

  const run = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: project.folder, encoding: "utf8", env: envWithoutNpm() });

  test("installs no other @attestry package, and has the size that its README states", () => {
    assert.deepEqual(readdirSync(join(project.folder, "node_modules/@attestry")), ["core"]);
    const [, stated] = /(\d+) kB/.exec(readFileSync(join(root, "packages/core/README.md"), "utf8")) ?? [];
    const packed = readFileSync(project.packed).length / 1000;
    assert.ok(Math.abs(packed - Number(stated)) < 0.1 * packed, `${packed} kB, and the page says ${stated}`);
  });

  test("has types that compile in a program without Node's types", () => {
    const options = {
      module: "nodenext",
      target: "esnext",
      lib: ["esnext", "dom"],
      strict: true,
      types: [],
      noEmit: true,
    };
    const compilerOptions = { ...options, resolveJsonModule: true, exactOptionalPropertyTypes: true };
    writeFileSync(join(project.folder, "tsconfig.json"), JSON.stringify({ compilerOptions, files: ["consumer.ts"] }));
    const check = (): string => run(process.execPath, join(root, "node_modules/typescript/bin/tsc"), "-p", ".");
    check();
    writeConsumer(project.folder, (source) => source.replace("trust: parseTrustFile", "trust: String"));
    assert.throws(check, /Command failed/);
    writeConsumer(project.folder, (source) => source);
  });

  test("verifies the published proofs in Node", () => {
    assert.match(run(process.execPath, "consumer.ts"), allRight);
  });

  for (const [name, path, ...args] of [
    ["Deno", "runtimes/node_modules/@deno/linux-x64-glibc/deno", "run", "--no-prompt", "--cached-only"],
    ["Bun", "runtimes/node_modules/@oven/bun-linux-x64/bin/bun", "run", "--no-install"],
  ] as const) {
    const program = join(root, ".nodes", path);
    const skip = existsSync(program) ? false : `${name} is not here: .ci/tools gets it`;
    test(`verifies the published proofs in ${name}`, { skip }, () => {
      assert.match(run(program, ...args, "consumer.ts"), allRight);
    });
  }

  const executablePath = cheapestChromiumPath();
  const skip = executablePath === undefined && "needs Chromium: install Debian's package `chromium`";
  test("verifies the published proofs in a browser, bundled by vite", { skip }, async (t) => {
    writeFileSync(join(project.folder, "index.html"), '<script type="module" src="consumer.ts"></script>');
    await build({ root: project.folder, configFile: false, logLevel: "warn", build: { target: "esnext" } });
    const server = createServer(({ url = "/" }, response) => {
      const path = join(project.folder, "dist", url === "/" ? "index.html" : url);
      response.setHeader("content-type", extname(path) === ".js" ? "text/javascript" : "text/html");
      response.end(existsSync(path) ? readFileSync(path) : "");
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    t.after(() => server.close());
    const sandbox = process.getuid?.() === 0 ? ["--no-sandbox"] : []; // Debian's Chromium has no sandbox for root
    const browser = await chromium.launch({ executablePath: executablePath as string, args: sandbox });
    t.after(() => browser.close());
    const page = await browser.newPage();
    const said = page.waitForEvent("console");
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    assert.match((await said).text(), allRight);
  });
});
