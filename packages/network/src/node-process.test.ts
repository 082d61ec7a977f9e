import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { waitFor } from "@attestry/core/internal/every";
import { findRunningProcess, startProcess, stopProcess } from "./node-process.ts";
import { identifyProcess } from "./process-identity.ts";

test("a process is found from its folder, even after a move, but not from a copy of the folder", async (t) => {
  const home = mkdtempSync(join(tmpdir(), "attestry-process-"));
  const [folder, copy, moved] = ["node", "copy", "moved"].map((name) => join(home, name)) as [string, string, string];
  t.after(async () => {
    for (const path of [folder, moved]) await stopProcess(path);
    rmSync(home, { recursive: true, force: true });
  });
  const script = 'console.log("at 127.0.0.1:1"); setInterval(() => {}, 1000)'; // the script opens no port
  const program = { program: process.execPath, arguments: ["-e", script], readySignal: /at (\S+)/ };
  const { pid } = await startProcess({ folder, ...program });
  cpSync(folder, copy, { recursive: true });
  assert.equal((await findRunningProcess(folder))?.pid, pid);
  await assert.rejects(stopProcess(copy), /is a copy/);
  renameSync(folder, moved);
  assert.equal((await findRunningProcess(moved))?.pid, pid);
  assert.equal(await stopProcess(moved), true);
});

test("a process can be stopped before it listens", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "attestry-process-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const starting = assert.rejects(
    startProcess({ folder, program: "sleep", arguments: ["60"], readySignal: /at (\S+)/ }),
    /does not start/,
  );
  await waitFor(async () => existsSync(join(folder, "starting.json")), 60_000);
  assert.equal(await stopProcess(folder), true);
  await starting;
});

const skip = process.platform === "win32" && "Windows starts the program at once";

test("a starter that is killed before it has recorded its process leaves no process", { skip }, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "attestry-process-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const starter = `
    import { subscribe } from "node:diagnostics_channel";
    import { writeSync } from "node:fs";
    import { startProcess } from ${JSON.stringify(import.meta.resolve("./node-process.ts"))};
    subscribe("child_process", ({ process: child }) => queueMicrotask(() => {
      writeSync(1, String(child.pid));
      process.kill(process.pid, "SIGKILL");
    }));
    await startProcess({ folder: ${JSON.stringify(folder)}, program: "sleep", arguments: ["60"], readySignal: /at/ });`;
  const { stdout, signal } = spawnSync(process.execPath, ["--input-type=module", "-e", starter], { encoding: "utf8" });

  assert.equal(signal, "SIGKILL");
  assert.match(stdout, /^\d+$/);
  assert.ok(await waitFor(async () => (await identifyProcess(Number(stdout))) === undefined, 30_000));
});
