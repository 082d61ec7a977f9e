/** The notary renders a recipe for a docked recording: what it files, and what is left when it fails or is killed. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { createVaultClient, type VaultClient } from "@attestry/core/client";
import { ffmpeg, withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { type RunningNotary, run, runJson, startNotary, temporaryHome } from "../../../test-kit/program.ts";

const moments = [{ at: 0, x: 0, y: 0, width: 0.5, height: 0.5 }];
const order = { purpose: "request 88", recipe: { boxes: [{ reason: "a minor", from: 1, to: 2, moments }], mutes: [] } };

function vaultOf({ url, data }: RunningNotary): VaultClient {
  return createVaultClient({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
}

/** The files below the folder that have something of an encoded video in plain text. */
function plainFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => path.includes(".redacting") || readFileSync(path).includes("x264 - core"));
}

test("a killed rendering leaves nothing, and the next one is filed with its source", {
  skip: withoutFfmpeg,
}, async (t) => {
  const home = temporaryHome(t);
  const at = (name: string): string => join(home, name);
  // This ffmpeg encodes the pictures, and then waits for the notary's end.
  const real = execFileSync("sh", ["-c", "command -v ffmpeg"], { encoding: "utf8" }).trim();
  mkdirSync(at("stalling"));
  const script = `#!/bin/sh\n"${real}" "$@" || exit\ncase "$*" in *-framerate*) exec cat <&3;; esac\n`;
  writeFileSync(at("stalling/ffmpeg"), script, { mode: 0o755 });
  const killed = await startNotary(t, home, ["--no-ledger"], {
    PATH: `${at("stalling")}${delimiter}${process.env["PATH"]}`,
  });

  const sound = ["-f", "lavfi", "-i", "sine=d=3:r=16000"];
  ffmpeg(
    "-f",
    "lavfi",
    "-i",
    "testsrc2=s=64x64:r=5:d=3",
    ...sound,
    "-map",
    "0",
    "-map",
    "1",
    "-map",
    "1",
    "-g",
    "5",
    at("cam.mp4"),
  );
  const docked = await run(
    ["record", "cam.mp4", "--name", "unit-2", "--out", home, "--store", "--server", killed.url, "--data", killed.data],
    { home },
  );
  assert.equal(docked.code, 0, docked.stderr);
  const listed = async (vault: VaultClient) =>
    (await vault.find({})).objects.map(({ privateName, id }) => [privateName, id]);
  const before = await listed(vaultOf(killed));
  const [, id = ""] = before.find(([name]) => name === "unit-2/cam.mp4") ?? [];
  await vaultOf(killed).addCase(id, "CR 26/47");
  const onProgress = (share = 0): void => void (share > 0 && killed.process.kill("SIGKILL"));
  await assert.rejects(vaultOf(killed).redact(id, { ...order, onProgress }), { code: "UNAVAILABLE_SERVER" });
  await killed.kill();
  assert.deepEqual(plainFiles(killed.data), []);

  const notary = await startNotary(t, home, ["--no-ledger"]);
  const vault = vaultOf(notary);
  assert.deepEqual(await listed(vault), before);
  const release = await vault.object(await vault.redact(id, order));
  assert.deepEqual([release.source, release.cases?.map(({ number }) => number)], [id, ["CR 26/47"]]);
  for (const [ref = "", name = ""] of [
    [release.id, "out.mp4"],
    [release.parts?.[0]?.id, "out.mp4.proof"],
  ])
    writeFileSync(at(name), Buffer.concat(await Array.fromAsync(await vault.read(ref, "checking"))));
  const verify = ["verify", "out.mp4", "--original", "cam.mp4", "--server", notary.url, "--data", notary.data];
  const [{ verdict, summary, statement }, compared] = (await runJson(verify, { home })).values;
  assert.deepEqual([verdict, compared.result, statement.recipe.channels], ["verified", "same", [1, 2]]);
  assert.match(
    summary,
    /made by "administrator".* Proven to be original: picture 0:00 to 0:01; picture 0:02 to 0:03; sound/,
  );
  await assert.rejects(vault.redact(release.id, order), { data: { problem: "redacted" } });
  assert.deepEqual(plainFiles(notary.data), []);
});
