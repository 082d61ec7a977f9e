/** For tests: a software TPM (swtpm), and tpm2-tools to prepare it as docs/files/hardware-attestation.md describes. */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findPortRange } from "../../network/src/free-ports.ts";

/** Why tests with a TPM are skipped; false if there is one. */
export const lacksTpm: string | false = ["swtpm", "tpm2_quote"].every(
  (tool) => spawnSync(tool, ["--version"]).error === undefined,
)
  ? false
  : "swtpm and tpm2-tools are not installed";

export interface TestTpm {
  /** Runs one of tpm2-tools in a folder of its own. @throws Its error output if it fails. */
  run(tool: string, ...args: string[]): void;
  readonly folder: string;
}

/** Starts a TPM for this process only; tpm2-tools find it through TPM2TOOLS_TCTI. */
export async function startTpm(t: { after(done: () => void | Promise<void>): void }): Promise<TestTpm> {
  const folder = mkdtempSync(join(tmpdir(), "attestry-swtpm-"));
  const port = await findPortRange(2); // swtpm uses the second as its control port
  const address = (at: number): string => `type=tcp,port=${at},bindaddr=127.0.0.1`;
  const child = spawn(
    "swtpm",
    [
      ...["socket", "--tpm2", "--tpmstate", `dir=${folder}`, "--server", address(port), "--ctrl", address(port + 1)],
      ...["--flags", "not-need-init,startup-clear"],
    ],
    { stdio: "ignore" },
  );
  t.after(async () => {
    if (child.exitCode === null) {
      child.kill();
      await once(child, "exit");
    }
    rmSync(folder, { recursive: true, force: true });
  });
  await answers(port + 1, child);
  process.env["TPM2TOOLS_TCTI"] = `swtpm:host=127.0.0.1,port=${port}`;
  return {
    folder,
    run(tool, ...args) {
      const { status, stderr } = spawnSync(tool, args, { cwd: folder });
      if (status !== 0) throw new Error(`${tool}: ${stderr}`);
      spawnSync("tpm2_flushcontext", ["-t"]); // there is no resource manager to flush the TPM's transient objects
    },
  };
}

/** Waits until swtpm accepts connections on the port. @throws if it exits first */
async function answers(port: number, child: ChildProcess): Promise<void> {
  while (child.exitCode === null) {
    const socket = connect(port, "127.0.0.1");
    const isThere = await new Promise<boolean>((resolve) => {
      socket.once("connect", () => resolve(true)).once("error", () => resolve(false));
    });
    socket.destroy();
    if (isThere) return;
  }
  throw new Error("swtpm did not start");
}
