/** The story of an office on Windows, under Wine: from the packed package, through npm's shim in cmd, as a service. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { quoteCommandLine } from "@attestry/files/internal/quote";
import { chromium } from "playwright-core";
import type { Json } from "../../packages/cli/test-kit/program.ts";
import { findPort } from "../../packages/network/src/free-ports.ts";
import { cheapestChromiumPath } from "../../packages/portal/test-kit/chromium.ts";
import { goLive } from "../pack/go-live.ts";
import { packProgram } from "../pack/pack-and-install.ts";
import type { Story } from "./story.ts";
import { startWine, toDriveZPath, type Wine } from "./wine.ts";

export async function windowsStory(story: Story): Promise<void> {
  const executablePath = cheapestChromiumPath() ?? assert.fail("The story needs Chromium, or CHROMIUM_PATH.");
  const file = await story.step("Pack Attestry", async () => packProgram(story.workFolder));
  const wine = await story.step("Start Wine", () => startWine(story));
  await story.step("Install it with npm for Windows; its shim passes exit codes on", async () => {
    await wine.run(`npm install --global --prefix C:\\npm --no-audit --no-fund "${toDriveZPath(file)}"`);
    assert.match(await wine.run("attestry verfy", 2), /unknown command/);
  });
  await story.step("A service that cannot start says why", () => failToStart(story, wine));
  await story.step("Exclusions, single quotes, and a proof that is held open", () => handleFiles(story, wine));
  await story.step("A witness runs as a service, and both are removed", () => runWitnessAndUninstall(story, wine));
  await story.step("The tour's commands work in cmd", () => takeTour(story, wine));
  await story.step(
    "An office goes live as a service: two people, a sealed deed, one leaves, backup, restore",
    async () => {
      await using browser = await chromium.launch({ executablePath });
      const runAttestry = (...args: string[]): Promise<string> => runCommand(story, wine, args);
      await goLive(browser, {
        folder: wine.folder,
        runAttestry,
        startNotary: (data) => installService(story, wine, data),
      });
    },
  );
}

/** The notary's own first backup may be running. A command that is told to wait for it does so, as a person would. */
async function runCommand(story: Story, { startCommand }: Wine, args: readonly string[]): Promise<string> {
  const line = quoteCommandLine(["attestry", ...args], "win32");
  const { code, output } = await story.retryUntilSuccess(async () => {
    const command = startCommand(line);
    const result = { code: await command.exitCode, output: command.readOutput() };
    assert.doesNotMatch(result.output, /Another backup is using/);
    return result;
  });
  assert.equal(code, 0, `${line}:\n${output}`);
  return output;
}

async function installService(story: Story, { run, folder }: Wine, data: string): Promise<AsyncDisposable> {
  const readLog = (): string => readFileSync(join(folder, data, "service.log"), "utf8");
  story.addFailureSection(`the log of ${data}`, async () => readLog().slice(-4000));
  const output = await run(`attestry service install --data ${data}`);
  assert.match(readLog(), /The server is running\./, "it is RUNNING only once it listens");
  assert.match(output, /access list .* cannot be read/, "the stub of icacls is not believed");
  await run("attestry service status");
  return {
    async [Symbol.asyncDispose]() {
      await run("attestry service stop");
      assert.match(readLog(), /Everything that was acknowledged is on the disk\.\n.* exit code 0\.\n$/);
    },
  };
}

async function failToStart(story: Story, wine: Wine): Promise<void> {
  const { run, folder } = wine;
  const path = join(folder, "plain/settings.yaml");
  const settings = `port: ${await findPort()}\nledger: false\n`;
  mkdirSync(join(folder, "plain"));
  writeFileSync(path, settings);
  await (await installService(story, wine, "plain"))[Symbol.asyncDispose]();
  writeFileSync(path, `${settings}\nprot: 1\n`);
  assert.match(await run("attestry service start", 2), /did not start\..*there is no setting "prot"/);
  assert.match(await run("attestry service status", 1), /has failed/);
  writeFileSync(path, settings);
  await run("attestry service start");
}

async function handleFiles(story: Story, { run, startCommand, folder }: Wine): Promise<void> {
  mkdirSync(join(folder, "my scans/temporary"), { recursive: true });
  for (const name of ["a.txt", "draft.tmp", "temporary/t.txt"]) writeFileSync(join(folder, "my scans", name), name);
  const notarize = 'attestry notarize "my scans" --data plain';
  assert.match(await run(`${notarize} --exclude '*.tmp'`, 2), /Use double quotes: "\*\.tmp"/);
  await run(`${notarize} --exclude "*.tmp" --exclude "c:\\office\\my scans\\temporary"`);
  const proofs = ["a.txt", "draft.tmp", "temporary/t.txt"].map((name) => join(folder, "my scans", `${name}.proof`));
  assert.deepEqual(proofs.map(existsSync), [true, false, false]);

  // Like a virus scanner, it releases the file soon after the new file has appeared beside the one that it holds open.
  const scanner = `const fs = require("node:fs");
    fs.openSync("my scans/a.txt.proof", "r");
    console.log("held");
    let seen = 0;
    setInterval(() => {
      seen = fs.readdirSync("my scans").some((name) => name.startsWith(".attestry-")) ? seen + 1 : 0;
      if (seen === 20) process.exit(0);
    }, 50);`;
  writeFileSync(join(folder, "scanner.cjs"), scanner);
  const { readOutput, exitCode } = startCommand("node scanner.cjs");
  await story.retryUntilSuccess(async () => assert.match(readOutput(), /held/));
  await run('attestry notarize "my scans\\a.txt" --force --data plain');
  assert.equal(await exitCode, 0);
  await run('attestry verify "my scans\\a.txt" --data plain');
}

async function runWitnessAndUninstall(story: Story, { run, folder }: Wine): Promise<void> {
  const port = await findPort();
  story.addFailureSection("the witness's log", async () => readFileSync(join(folder, "witness/service.log"), "utf8"));
  await run(`attestry service install --witness --data witness -- --port ${port}`);
  assert.equal((await fetch(`http://127.0.0.1:${port}/healthz`)).status, 200);
  for (const roleFlag of ["--witness", ""]) {
    await run(`attestry service uninstall ${roleFlag}`);
    assert.match(await run(`attestry service status ${roleFlag}`, 1), /is not installed/);
  }
  assert.ok(existsSync(join(folder, "plain/keys")));
}

async function takeTour(story: Story, { run, startCommand }: Wine): Promise<void> {
  const port = await findPort();
  const demo = startCommand(`attestry demo --data "the demo" --port ${port}`);
  story.addFailureSection("the demo", async () => demo.readOutput());
  await story.retryUntilSuccess(async () =>
    assert.match(demo.readOutput(), /The demo is ready|^attestry: (?!The access)/m),
  );
  const fetchTourApi = async (path: string): Promise<Json> =>
    (await fetch(`http://127.0.0.1:${port}/tour/api/${path}`)).json();
  const { enter } = await fetchTourApi("demo");
  for (const [chapter, step, code, expected] of [
    ["deed", "change", 1, /changed\.txt: ALTERED/],
    ["video", "cut", 1, /Missing: 0:08 to 0:12/],
    ["insider", "edit", 0, /Rows changed: 1/],
    ["offline", "stop", 0, /are stopped.*deed\.txt: verified/s],
  ] as const) {
    const lines: string[] = (await fetchTourApi(`chapters/${chapter}`)).commands[step];
    // In a batch file, unlike at the prompt, a script returns only if it is called.
    assert.match(await run([enter, ...lines.map((line) => `call ${line}`)].join("\r\n"), code), expected);
  }
}
