/** A recorder that runs as a service on a small disk, its camera, and its notary, with the faults that each can suffer. */
import assert from "node:assert/strict";
import { type ChildProcess, execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { RecorderHealth } from "@attestry/agent";
import { createVaultClient, type VaultClient, type VaultObject } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import {
  type CountingCamera,
  picturesPerSecond,
  startCountingCamera,
} from "../../../agent/test-kit/counting-camera.ts";
import { findPort } from "../../../network/src/free-ports.ts";
import { type RunningNotary, run, start, startNotary, temporaryHome } from "../program.ts";

export interface DrillRecorder {
  readonly home: string;
  readonly camera: CountingCamera;
  /** The options that point a command to the notary. */
  readonly notaryArgs: readonly string[];
  /** Resolves when the recorder has signed this many further segments. */
  awaitSegments(count: number): Promise<void>;
  /** Ends the stream, and waits until the recorder has stored its file and records the next. */
  loseStream(): Promise<void>;
  fillDisk(seconds: number): Promise<void>;
  killAndRestart(): Promise<void>;
  backUp(): Promise<void>;
  /** Kills the notary, deletes its folder, and restores and reopens the last backup. */
  restore(): Promise<void>;
  /** Stops the recorder once all that it has finished is stored, and lets it store the rest. */
  stop(): Promise<void>;
  /** Copies the recordings that the notary has, with their proofs. Returns their paths, oldest first. */
  download(folder: string): Promise<string[]>;
}

/** Far more than any step needs, so that a busy machine fails no drill. */
const timeoutMs = 180_000;

/** Undefined if no disk can be mounted here. */
export async function startDrillRecorder(t: TestContext): Promise<DrillRecorder | undefined> {
  const cleanups = new AsyncDisposableStack();
  t.after(() => cleanups.disposeAsync()); // before the folder is removed
  const home = temporaryHome(t);
  const disk = join(home, "disk");
  mkdirSync(disk);
  try {
    execFileSync("mount", ["-t", "tmpfs", "-o", "size=24m", "tmpfs", disk], { stdio: "ignore" });
  } catch {
    return undefined;
  }
  cleanups.defer(() => void execFileSync("umount", ["--lazy", disk]));

  const port = String(await findPort());
  const startOwnNotary = (): Promise<RunningNotary> => startNotary(t, home, ["--no-ledger", "--port", port]);
  let notary = await startOwnNotary();
  cleanups.defer(() => notary.kill());
  const { url, data } = notary;
  const notaryArgs = ["--server", url, "--data", data];
  const camera = await startCountingCamera();
  cleanups.defer(camera.stop);

  async function succeed(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await run(args, { home });
    assert.equal(code, 0, stdout + stderr);
    return stdout;
  }
  async function openVault(): Promise<VaultClient> {
    return createVaultClient({ url, token: (await readFile(join(data, "admin.token"), "utf8")).trim() });
  }
  async function listStored(): Promise<VaultObject[]> {
    const { objects } = await (await openVault()).find({});
    return objects.filter(({ subject }) => subject.endsWith(".mp4"));
  }

  const deviceData = join(home, "device");
  const { code } = JSON.parse(await succeed("devices", "add", "cam-7", "--json", ...notaryArgs));
  await succeed("devices", "enroll", code, "--server", url, "--data", deviceData);
  const healthPort = String(await findPort());
  const config = join(home, "recorder.json");
  const sources = [{ name: "cam-7", source: camera.url, store: true, length: "60s" }];
  writeFileSync(config, JSON.stringify({ server: url, data: deviceData, out: disk, health: healthPort, sources }));

  let said = "";
  async function startRecorder(): Promise<ChildProcess> {
    const child = start(["record", "--config", config], { home });
    const offset = said.length;
    child.stdout?.resume();
    child.stderr?.on("data", (text) => {
      said += text;
    });
    await until("the recorder starts", async () => said.includes("Device status: ", offset));
    return child;
  }
  async function until(what: string, isReached: () => Promise<boolean>): Promise<void> {
    assert.ok(await waitFor(isReached, timeoutMs), `Timed out waiting until ${what}. The recorder said:\n${said}`);
  }
  async function readHealth(): Promise<RecorderHealth> {
    const response = await fetch(`http://127.0.0.1:${healthPort}/health`).catch(() =>
      assert.fail(`The recorder has ended. It said:\n${said}`),
    );
    return (await response.json()) as RecorderHealth;
  }
  async function awaitSegments(count: number): Promise<void> {
    const readCount = async (): Promise<number> => (await readHealth()).sources[0]?.segments ?? 0;
    const target = (await readCount()) + count;
    await until("it records", async () => (await readCount()) >= target);
  }
  /** It keeps the names, since a full disk deletes the files that are stored. */
  const finishedNames = new Set<string>();
  function listFinished(): string[] {
    for (const name of readdirSync(disk))
      if (name.endsWith(".mp4.proof")) finishedNames.add(name.replace(/\.proof$/, ""));
    return [...finishedNames];
  }
  async function awaitStored(): Promise<void> {
    await until("all finished files are stored", async () => {
      const subjects = (await listStored()).map(({ subject }) => subject);
      return listFinished().every((name) => subjects.includes(name));
    });
  }
  let recorder = await startRecorder();
  cleanups.defer(() => void recorder.kill("SIGKILL"));

  return {
    home,
    camera,
    notaryArgs,
    awaitSegments,
    async loseStream() {
      const finishedCount = listFinished().length;
      camera.disconnect();
      await until("the file is finished", async () => listFinished().length > finishedCount);
      await awaitStored();
    },
    async fillDisk(seconds) {
      const filler = join(disk, ".filler");
      const fill = () => assert.rejects(writeFile(filler, Buffer.alloc(2 ** 25), { flag: "a" }), { code: "ENOSPC" });
      await until("the disk is full", async () => {
        await fill(); // again and again, since the recorder makes room
        return (await readHealth()).problems.includes("The disk is full.");
      });
      const end = camera.readPictureNumber() + seconds * picturesPerSecond;
      await until("the disk has been full for a while", async () => {
        await fill();
        return camera.readPictureNumber() >= end;
      });
      rmSync(filler);
    },
    async killAndRestart() {
      recorder.kill("SIGKILL");
      await once(recorder, "exit");
      recorder = await startRecorder();
    },
    async backUp() {
      await succeed("backup", "--data", data, "--to", "backup");
    },
    async restore() {
      await notary.kill();
      rmSync(data, { recursive: true });
      await succeed("restore", "--from", "backup", "--data", data);
      notary = await startOwnNotary();
      await succeed("reopen", "--decide", "--confirm", "all", ...notaryArgs);
    },
    async stop() {
      await awaitStored();
      recorder.kill("SIGINT");
      assert.deepEqual(await once(recorder, "exit"), [0, null], said);
      await succeed("record", "--name", "cam-7", "--out", disk, "--store", "--server", url, "--data", deviceData);
      await awaitStored();
    },
    async download(folder) {
      const vault = await openVault();
      const paths: string[] = [];
      for (const { id, subject, parts = [] } of await listStored()) {
        const path = join(folder, subject);
        const proof = parts.find(({ role }) => role === "proof") ?? assert.fail(`${subject} has no proof`);
        await writeFile(path, await vault.read(id, "A drill"));
        await writeFile(`${path}.proof`, await vault.read(proof.id, "A drill"));
        paths.push(path);
      }
      return paths.sort();
    },
  };
}
