/** Quotes of a TPM 2.0 through tpm2-tools. They find the TPM by TPM2TOOLS_TCTI, or the kernel's resource manager. */
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { type EvidenceParts, unavailableError } from "./attestation-driver.ts";

const execute = promisify(execFile);
/** The time limit of one tool, in milliseconds. A TPM takes up to a few seconds for a signature. */
const timeoutMs = 30_000;
/**
 * The PCRs to quote. They cover the firmware, the boot loader, the kernel and what the system measures (TCG PC Client
 * Platform Firmware Profile, 3.3.4).
 */
const pcrs = "sha256:0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15";

/**
 * @param key persistent handle of an attestation key, such as 0x81010002
 * @param data at most 32 bytes for the TPM to sign
 */
export function quoteTpm(key: string, data: Uint8Array): Promise<EvidenceParts> {
  return withTempFolder(async (pathOf) => {
    const outputs = [
      "-m",
      pathOf("quote"),
      "-s",
      pathOf("signature"),
      "-f",
      "plain",
      "-o",
      pathOf("pcrs"),
      "-F",
      "values",
    ];
    await runTool("tpm2_quote", [
      "-Q",
      "-c",
      key,
      "-l",
      pcrs,
      "-q",
      Buffer.from(data).toString("hex"),
      "-g",
      "sha256",
      ...outputs,
    ]);
    return [
      ["tpm-quote", await readBytes(pathOf("quote"))],
      ["tpm-signature", await readBytes(pathOf("signature"))],
      ["pcrs", await readBytes(pathOf("pcrs"))],
    ];
  });
}

/** SubjectPublicKeyInfo, DER. */
export function readTpmKey(key: string): Promise<Uint8Array> {
  return withTempFolder(async (pathOf) => {
    await runTool("tpm2_readpublic", ["-Q", "-c", key, "-f", "der", "-o", pathOf("key")]);
    return readBytes(pathOf("key"));
  });
}

export function readTpmIndex(index: string): Promise<Uint8Array> {
  return withTempFolder(async (pathOf) => {
    await runTool("tpm2_nvread", ["-C", "o", "-o", pathOf("index"), index]);
    return readBytes(pathOf("index"));
  });
}

async function runTool(tool: string, args: readonly string[]): Promise<void> {
  try {
    await execute(tool, args, { timeout: timeoutMs });
  } catch (cause) {
    const { code, stderr = "" } = cause as { code?: unknown; stderr?: string };
    if (code === "ENOENT")
      throw unavailableError(
        `${tool} is missing. Install tpm2-tools (Debian, Ubuntu: apt-get install tpm2-tools).`,
        cause,
      );
    const lines = stderr.split("\n").filter((line) => line.startsWith("ERROR"));
    const reason = lines[0]?.replace(/^ERROR:\s*/, "") ?? "it exited without a message";
    throw unavailableError(
      `The TPM gives no evidence (${tool}: ${reason}). See docs/files/hardware-attestation.md#tpm for the keys that it needs.`,
      cause,
    );
  }
}

async function readBytes(path: string): Promise<Uint8Array> {
  return new Uint8Array(await readFile(path));
}

async function withTempFolder<T>(use: (pathOf: (name: string) => string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), "attestry-tpm-"));
  try {
    return await use((name) => join(folder, name));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
