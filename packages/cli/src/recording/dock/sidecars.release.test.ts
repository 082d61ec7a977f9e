import assert from "node:assert/strict";
import { once } from "node:events";
import { globSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, encodeUtf8, parseProofFile, sha256 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { framesOf, videoOf } from "../../../../core/test-kit/video.ts";
import { runJson, start, startNotary, temporaryHome } from "../../../test-kit/program.ts";

test("a sidecar is signed with the version of its own recording, whatever earlier cards had", async (t) => {
  const home = temporaryHome(t);
  const { url, data } = await startNotary(t, home, ["--no-ledger"]);
  const where = ["--server", url, "--data", data];
  const [card, out] = [join(home, "card"), join(home, "proofs")];
  mkdirSync(card);
  const dock = start(["record", card, "--name", "unit", "--out", out, "--public-names", ...where], { home });
  t.after(() => dock.kill("SIGKILL"));
  let said = "";
  for (const stream of [dock.stdout, dock.stderr])
    stream?.on("data", (text) => {
      said += text;
      dock.emit("said");
    });
  async function copy(files: Record<string, Uint8Array | string>, ...proofs: readonly string[]): Promise<void> {
    said = "";
    for (const [name, bytes] of Object.entries(files)) writeFileSync(join(card, name), bytes);
    while (!proofs.every((name) => said.includes(name))) await once(dock, "said");
  }
  const video = (seed: number): Uint8Array => videoOf(framesOf(2, seed));

  await copy({ "A.MP4": video(1), "B.MP4": video(2), "B.SRT": "one" }, "A.MP4.proof", "B.SRT.proof");
  await copy(
    { "A.GPX": "two", "A.MP4": video(3), "B.SRT": "one more", "B.MP4": video(2) },
    "A.GPX.proof",
    "B.SRT.proof",
  );
  rmSync(join(card, "A.MP4"));
  await copy({ "A.SRT": "before its video", "B.MP4": video(4), "B.SRT": "two" }, "A.SRT.proof", "B.SRT.proof.2");
  dock.kill("SIGINT");
  await once(dock, "close");

  const subjects = globSync("*.{GPX,SRT}.proof*", { cwd: out })
    .sort()
    .map((name) => parseProofFile(readFileSync(join(out, name))).statement.subject);
  assert.deepEqual(subjects, ["unit#2/A.GPX", "unit#3/A.SRT", "unit/B.SRT", "unit/B.SRT", "unit#2/B.SRT"]);
  for (const text of ["one", "one more", "two"]) {
    writeFileSync(join(card, "B.SRT"), text);
    const { values } = await runJson(["verify", join(card, "B.SRT"), "--proof", out, ...where], { home });
    assert.equal(values[0].verdict, "verified", text);
  }
});

test("a dock tells the vault which files lay beside each other", async (t) => {
  const home = temporaryHome(t);
  const { url, data } = await startNotary(t, home, ["--no-ledger"]);
  const vault = createVaultClient({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
  const card = join(home, "card");
  mkdirSync(card);
  const dock = start(
    ["record", card, "--store", "--name", "unit", "--out", "proofs", "--server", url, "--data", data],
    { home },
  );
  const closed = once(dock, "close");
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(async () => {
    dock.kill("SIGKILL");
    await closed;
  });
  const contentOf = (name: string): string =>
    name.endsWith(".CSV") ? `time,lat,lon,unit\n1,40.4,-3.7,${name}\n` : name;
  const find = (name: string) => vault.object(encodeHex(sha256(encodeUtf8(contentOf(name)))));
  async function copy(date: string, ...names: readonly string[]): Promise<void> {
    for (const name of names) {
      writeFileSync(join(card, name), contentOf(name));
      utimesSync(join(card, name), new Date(date), new Date(date));
    }
    for (const name of names)
      assert.ok(await waitFor(() => find(name).then(Boolean, fallbackIf(hasCode("NOT_FOUND"), false)), 60_000));
  }
  await copy("2025-12-20", "STAYS.CSV", "REMOVED.CSV");
  rmSync(join(card, "REMOVED.CSV"));
  await copy("2025-09-01", "STAYS.MP4", "REMOVED.MP4");
  assert.equal((await find("STAYS.CSV")).partOf, (await find("STAYS.MP4")).id);
  assert.equal((await find("REMOVED.CSV")).partOf, undefined);
});
