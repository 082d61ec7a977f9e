// Runs a notary on a real file system of a few megabytes, which is first filled up and then made read-only.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createFileClient, createVaultClient } from "@attestry/core/client";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import { firstLine, type Json, temporaryHome } from "../../test-kit/program.ts";
import { notarize } from "../library/index.ts";

const attestry = join(import.meta.dirname, "../../bin/attestry");

/** A small disk at `folder`, in a mount namespace that ends with the test. Undefined if that is not allowed. */
async function smallDisk(t: TestContext, folder: string) {
  mkdirSync(folder);
  const holder = spawn("sh", [
    "-c",
    `exec unshare --mount sh -c 'mount -t tmpfs -o size=16m disk "$0" && echo && exec cat' "$0"`,
    folder,
  ]);
  t.after(() => void holder.kill());
  if ((await firstLine(holder).catch(() => undefined)) === undefined) return undefined;
  const enter = ["--mount", "--target", String(holder.pid)];
  return {
    /** The folder's path as seen from outside the mount namespace. */
    path: `/proc/${holder.pid}/root${folder}`,
    run: (...command: string[]): string => execFileSync("nsenter", [...enter, ...command], { encoding: "utf8" }),
    async up(data: string) {
      const child = spawn("nsenter", [
        ...enter,
        attestry,
        "up",
        "--data",
        data,
        "--port",
        "0",
        "--no-ledger",
        "--json",
      ]);
      const ended = new Promise((resolve) => child.once("exit", resolve));
      const stop = (signal?: NodeJS.Signals) => child.kill(signal) && ended;
      t.after(() => stop());
      const line = await firstLine(child);
      return { url: (JSON.parse(line).url as string | undefined) ?? assert.fail(line), stop };
    },
  };
}

test("a notary starts and answers look-ups on a full disk; read-only snapshots can be audited", async (t) => {
  const home = temporaryHome(t);
  const [folder, deed] = [join(home, "disk"), join(home, "deed.txt")];
  const disk = await smallDisk(t, folder);
  if (disk === undefined) return t.skip("needs the right to mount a file system, on Linux");
  const data = join(folder, "notary");
  const fill = () => assert.throws(() => appendFileSync(join(disk.path, "fill"), Buffer.alloc(16 << 20)), /ENOSPC/);
  const checkAudit = (name: string): void => {
    const { ok, treeSize, vault }: Json = JSON.parse(
      disk.run(attestry, "audit", "--data", join(folder, name), "--json"),
    );
    assert.deepEqual([ok, treeSize, vault.objects], [true, 2, 1], name);
  };

  const first = await disk.up(data);
  writeFileSync(deed, "a deed");
  disk.run(attestry, "notarize", deed, "--store", "--data", data, "--server", first.url);
  // Snapshots of a running notary have its newest entries in write-ahead files only.
  disk.run("cp", "-a", data, join(folder, "running"));
  disk.run("cp", "-a", data, join(folder, "without-index"));
  for (const name of globSync("without-index/*-shm", { cwd: disk.path })) rmSync(join(disk.path, name));
  await first.stop();
  disk.run("cp", "-a", data, join(folder, "stopped"));
  fill();
  checkAudit("notary");

  await (await disk.up(data)).stop();
  fill();
  const { url, stop } = await disk.up(data);
  fill();
  const headers = { authorization: `Bearer ${readFileSync(join(disk.path, "notary/admin.token"), "utf8").trim()}` };
  const ask = (path: string): Promise<Response> => fetch(url + path, { headers });
  const object = `/v1/objects/${((await (await ask("/v1/objects")).json()) as Json).objects[0].id}`;
  for (const path of ["/readyz", `${object}/content`]) assert.equal((await ask(path)).status, 503, path);
  for (const path of ["/v1/entries", "/v1/entries/0/proof", object, `${object}/custody`, "/v1/registers", "/metrics"])
    assert.equal((await ask(path)).status, 200, path);
  await stop();

  disk.run("mount", "-o", "remount,ro", folder);
  for (const name of ["stopped", "running", "without-index"]) checkAudit(name);
});

/** A notary on a small disk, and a program's token for it. */
async function startOnSmallDisk(t: TestContext) {
  const folder = join(temporaryHome(t), "disk");
  const disk = await smallDisk(t, folder);
  if (disk === undefined) return undefined;
  const data = join(folder, "notary");
  const { url, stop } = await disk.up(data);
  const addToken = ["token", "add", "Permits", "--role", "issuer", "--data", data, "--server", url, "--json"];
  const token: string = JSON.parse(disk.run(attestry, ...addToken)).token;
  const countDrafts = (): number => globSync(`${disk.path}/notary/objects/*/*.part`).length;
  return { url, token, stop, countDrafts, restart: () => disk.up(data) };
}

test("a file that is larger than the disk is refused, and leaves the disk free for the next one", async (t) => {
  const server = await startOnSmallDisk(t);
  if (server === undefined) return t.skip("needs the right to mount a file system, on Linux");
  const program = { url: server.url, token: server.token };
  const [files, uploads] = [createFileClient(program), createVaultClient(program)];
  const tooLarge = new Uint8Array(17 << 20);

  const ways = {
    "one request": () => files.notarize(tooLarge),
    "an upload of a known size": () => uploads.beginUpload({ size: tooLarge.length }),
    "an upload of an unknown size": async () =>
      uploads.append(await uploads.beginUpload({ size: undefined }), 0, tooLarge),
    "the library": () =>
      notarize(new Blob([tooLarge]).stream(), { server: server.url, token: server.token, store: true }),
  };
  for (const [way, send] of Object.entries(ways)) {
    await assert.rejects(send(), { code: "UNAVAILABLE_STORAGE", message: /server's disk is full/ }, way);
    assert.equal(server.countDrafts(), 0, way);
    await files.notarize(Buffer.from(`after ${way}`));
  }
});

test("what a killed server had received of a single request is removed when it starts again", {
  timeout: 40_000,
}, async (t) => {
  const server = await startOnSmallDisk(t);
  if (server === undefined) return t.skip("needs the right to mount a file system, on Linux");
  const headers = { authorization: `Bearer ${server.token}` };
  const cutOff = request(`${server.url}/v1/files`, { method: "POST", headers });
  cutOff.write(Buffer.alloc(4 << 20));
  await waitUntil(() => server.countDrafts() === 1);
  await Promise.all([once(cutOff, "error"), server.stop("SIGKILL")]);

  await server.restart();
  await waitUntil(() => t.signal.aborted || server.countDrafts() === 0);
});
