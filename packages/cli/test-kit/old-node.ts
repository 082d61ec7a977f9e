/** Makes the running Node look like Node 25. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

const disguise = `
  Object.defineProperty(process, "version", { value: "v25.9.0" });
  Object.defineProperty(process.versions, "node", { value: "25.9.0" });
  delete globalThis.Temporal;
  delete Uint8Array.fromBase64;
  delete Uint8Array.fromHex;`;

export const oldNodeOptions: readonly string[] = ["--import", `data:text/javascript,${encodeURIComponent(disguise)}`];

/** Starts a server as a service does, and expects only the refusal. */
export function checkRefusesOldNode(mainFile: string, home: string): void {
  const data = join(home, "untouched");
  const args = [...oldNodeOptions, mainFile, "up", "--data", data, "--port", "0", "--no-ledger"];
  const options = { env: { HOME: home }, encoding: "utf8", timeout: 60_000 } as const;
  const { status, stderr } = spawnSync(process.execPath, args, options);
  assert.deepEqual([status, stderr], [3, "attestry: Node v25.9.0 is too old. Install the latest Node 26.\n"]);
  assert.equal(existsSync(data), false);
}
