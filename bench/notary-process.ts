/** Starts the real notary as a separate process, as an operator does, and creates statements for it. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { createPrivateKey, createPublicKey, sign } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  defaultSubject,
  keyThumbprint,
  publicKey,
  type Signer,
  sha256,
  signStatement,
  thumbprintUri,
} from "@attestry/core";
import { findPort } from "../packages/network/src/free-ports.ts";

export interface RunningNotary {
  readonly url: string;
  readonly pid: number;
  /** Milliseconds from the start of the process until it was ready. */
  readonly startMs: number;
  stop(): Promise<void>;
}

/** `bench:compare --notary-only` names another clone, whose notary is then measured. */
const clone = process.env["ATTESTRY_BENCH_CLONE"] ?? join(import.meta.dirname, "..");
export const sourceCommand = join(clone, "node_modules/.bin/attestry");

/** Builds `dist/` as an installation does, and returns the path of its command. */
export function buildInstalledCommand(): string {
  execFileSync(process.execPath, ["scripts/run.mjs", "scripts/pack/main.ts"], { cwd: clone });
  return join(clone, "dist/attestry");
}

export async function startNotary(
  data: string,
  extraArgs: readonly string[] = [],
  command: string = sourceCommand,
): Promise<RunningNotary> {
  const port = await findPort();
  const start = performance.now();
  const child: ChildProcess = spawn(command, ["up", "--data", data, "--port", String(port), ...extraArgs], {
    stdio: ["ignore", "ignore", "inherit"],
  });
  const url = `http://127.0.0.1:${port}`;
  for (;;) {
    if (child.exitCode !== null) throw new Error(`the notary ended with code ${child.exitCode}`);
    if (
      await fetch(`${url}/readyz`).then(
        (response) => response.ok,
        () => false,
      )
    )
      break;
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  return {
    url,
    pid: child.pid ?? 0,
    startMs: performance.now() - start,
    async stop() {
      const ended = new Promise((resolve) => child.once("exit", resolve));
      child.kill("SIGTERM");
      await ended;
    },
  };
}

/** The key that `up` made and enrolled. */
export function loadLocalSigner(data: string): Signer {
  const key = createPrivateKey(readFileSync(join(data, "keys/issuer.pem")));
  const spki = createPublicKey(key).export({ format: "der", type: "spki" });
  return {
    publicKey: publicKey("ES256", new Uint8Array(spki.subarray(-65))),
    sign: async (bytes) => new Uint8Array(sign("sha256", bytes, { key, dsaEncoding: "ieee-p1363" })),
  };
}

let serial = 0;

/** Signed statements, all different. */
export async function makeStatements(signer: Signer, count: number): Promise<Uint8Array[]> {
  const issuer = thumbprintUri(keyThumbprint(signer.publicKey));
  const issuedAt = Math.floor(Date.now() / 1000);
  const statements: Uint8Array[] = [];
  for (let i = 0; i < count; i++) {
    const digest = sha256(new TextEncoder().encode(`bench ${process.pid} ${serial++}`));
    statements.push(
      await signStatement(
        { issuer, subject: defaultSubject(digest), issuedAt, digest, contentType: "application/pdf" },
        signer,
      ),
    );
  }
  return statements;
}

/** Resident memory of a process in MiB. */
export function residentMiB(pid: number): number {
  const line = readFileSync(`/proc/${pid}/status`, "utf8").match(/VmRSS:\s+(\d+)/);
  return Number(line?.[1]) / 1024;
}

/** Peak memory of a process; 0 if it has ended. */
export function peakMegabytes(pid: number | undefined): number {
  try {
    return (Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0) * 1024) / 1e6;
  } catch {
    return 0;
  }
}

/** The processor seconds of a process and its ended children: fields 14 to 17 of proc_pid_stat(5). */
export function processorSeconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
    .replace(/^.*\) /s, "")
    .split(" ");
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / 100;
}

export function childPidsOf(pid: number): number[] {
  return (readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? []).map(Number);
}

/** A process's own seconds include those of its ended children, but not those of its running ones. */
export const treeSeconds = (pid: number): number =>
  childPidsOf(pid).reduce((sum, child) => sum + treeSeconds(child), processorSeconds(pid));

/** Longer than the notary waits before it saves its map. */
const idleMs = 6000;
const maxIdleRounds = 50;

/** Waits for the work that a task leaves behind, such as indexing, so that it counts for that task and not the next. */
export async function waitUntilIdle(pid: number): Promise<void> {
  for (let round = 0; round < maxIdleRounds; round++) {
    const before = treeSeconds(pid);
    await sleep(idleMs);
    if (treeSeconds(pid) - before <= 0.15) return;
  }
  throw new Error("the notary does not become idle");
}
