import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, utimesSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";

test("npm run dev restarts the notary when a source changes, and serves it at the portal's address", async (t) => {
  const data = mkdtempSync(join(tmpdir(), "attestry-dev-"));
  const args = [join(import.meta.dirname, "main.ts"), "--data", data, "--port", "0", "--no-ledger"];
  const dev = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(dev, "exit");
  t.after(async () => {
    dev.kill("SIGINT");
    await exited;
    rmSync(data, { recursive: true, force: true });
  });
  const lines = createInterface(dev.stdout)[Symbol.asyncIterator]();
  async function awaitLine(pattern: RegExp): Promise<string> {
    for (let line = await lines.next(); !line.done; line = await lines.next()) {
      const [, found] = pattern.exec(line.value) ?? [];
      if (found !== undefined) return found;
    }
    return assert.fail(`it ended before it printed ${pattern}`);
  }
  const portal = await awaitLine(/^portal +(\S+)/);
  const readOrigin = async (): Promise<string> =>
    ((await (await fetch(`${portal}v1/status`)).json()) as { origin: string }).origin;
  const origin = await readOrigin();
  const firstLink = await awaitLine(/^sign in (\S+)/);

  // Only the file's time changes, since other tests read the same sources.
  utimesSync(join(import.meta.dirname, "../../packages/files/src/index.ts"), new Date(), new Date());
  assert.match(await awaitLine(/^(\S+) changed/), /index\.ts$/);
  assert.notEqual(await awaitLine(/^sign in (\S+)/), firstLink, "each start prints a new link");
  assert.equal(await readOrigin(), origin);

  dev.kill("SIGINT");
  assert.deepEqual(await exited, [0, null]);
});
