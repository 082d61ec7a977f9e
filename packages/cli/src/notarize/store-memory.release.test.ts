// The notary's memory use during `notarize --store` must not grow with the number of files, whether small or large,
// sequential or concurrent.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { createVaultClient } from "@attestry/core/client";
import { type RunningNotary, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

process.env["ATTESTRY_TEST_OWN_PROCESS"] = "1"; // so that the notary runs with the memory options of the real binary

const mebibyte = 2 ** 20;

async function residentBytes({ url }: RunningNotary): Promise<number> {
  const metrics = await (await fetch(`${url}/metrics`)).text();
  return Number(/^attestry_resident_bytes (\S+)$/m.exec(metrics)?.[1]);
}

/** The notary's peak memory during the work, minus what it used before. */
async function growth<T>(notary: RunningNotary, work: () => Promise<T>): Promise<{ grown: number; result: T }> {
  const before = await residentBytes(notary);
  let most = before;
  let isDone = false;
  const done = work().finally(() => {
    isDone = true;
  });
  while (!isDone) {
    most = Math.max(most, await residentBytes(notary));
    await Promise.race([done, sleep(100)]);
  }
  return { grown: most - before, result: await done };
}

test("storing hundreds of small files does not increase the notary's memory", async (t) => {
  const home = temporaryHome(t);
  const notary = await startNotary(t, home, ["--no-ledger"]);
  const count = 300;
  mkdirSync(join(home, "cards"));
  for (let at = 0; at < count; at++) writeFileSync(join(home, "cards", `${at}.txt`), randomBytes(260));
  const args = ["notarize", "--store", "cards", "--server", notary.url, "--data", notary.data];
  const { grown, result } = await growth(notary, () => runJson(args, { home }));
  assert.deepEqual([result.code, result.values.length], [0, count], result.stderr);
  t.diagnostic(`${count} files of 260 bytes: ${Math.round(grown / mebibyte)} MiB more`);
  assert.ok(grown < 150 * mebibyte, `the notary took ${Math.round(grown / mebibyte)} MiB more`);
});

test("hundreds of simultaneous uploads keep the notary's memory within a bound", async (t) => {
  const home = temporaryHome(t);
  const notary = await startNotary(t, home, ["--no-ledger"]);
  const token = readFileSync(join(notary.data, "admin.token"), "utf8").trim();
  const vault = createVaultClient({ url: notary.url, token, timeout: 300_000 });
  for (const [count, size, bound] of [
    [300, 260, 150],
    [60, 3_000_000, 400], // one or two MiB for each running upload, plus the segments being written
  ] as const) {
    const content = new Uint8Array(randomBytes(size));
    const { grown } = await growth(notary, () =>
      Promise.all(
        Array.from({ length: count }, async () => {
          const id = await vault.beginUpload({ size });
          assert.ok((await vault.append(id, 0, content)).hash);
        }),
      ),
    );
    t.diagnostic(`${count} uploads of ${size} bytes at once: ${Math.round(grown / mebibyte)} MiB more`);
    assert.ok(
      grown < bound * mebibyte,
      `${count} uploads of ${size} bytes took ${Math.round(grown / mebibyte)} MiB more`,
    );
  }
});
