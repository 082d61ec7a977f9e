import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { waitFor } from "@attestry/core/internal/every";
import { readPictureTimes } from "../../../agent/test-kit/play-camera.ts";
import { startScriptedCamera } from "../../../agent/test-kit/scripted-camera.ts";
import { runJson, start, startSuite } from "../../test-kit/program.ts";

const skip = spawnSync("ffmpeg", ["-version"]).status === 0 ? false : "ffmpeg is not installed";

test("a camera that sets its clock back plays for as long as it filmed, and can be clipped", { skip }, async () => {
  const { suite, home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
  const incidents = [{ kind: "the clock is set", atMs: 5000, ms: -3_600_000, shownIn: "sender reports" }] as const;
  using camera = await startScriptedCamera({ format: "H.264", hasSound: true, durationMs: 60_000, incidents });
  const out = join(home, "recordings");

  const recorder = start(["record", camera.url, "--name", "cam", "--out", out, ...notaryArgs], { home });
  suite.after(() => void recorder.kill("SIGKILL"));
  let said = "";
  recorder.stderr?.on("data", (text) => {
    said += text;
  });
  await waitFor(async () => said.includes("the stream was interrupted"), 60_000);
  recorder.kill("SIGINT");
  assert.deepEqual(await once(recorder, "exit"), [0, null], said);

  assert.doesNotMatch(said, /too old/);

  // The recorder may have reconnected before it was stopped.
  const [name = ""] = readdirSync(out)
    .filter((file) => file.endsWith("Z.mp4"))
    .sort();
  const times = readPictureTimes(join(out, name));
  assert.equal(times.length, 600);
  assert.equal(Math.round(((times.at(-1) as number) - (times[1] as number)) / 100), 598);

  const clip = ["clip", join(out, name), "--from", "41s", "--to", "45s", "--out", "part.mp4"];
  assert.equal((await runJson(clip, { home })).code, 0);
  const { values } = await runJson(["verify", "part.mp4", "--offline", "--data", notary.data], { home });
  assert.equal(values[0].verdict, "verified");
  assert.ok(readPictureTimes(join(home, "part.mp4")).length >= 40);
});

test("the recorder warns if ffmpeg is too old to check a camera's clock", { skip }, async () => {
  const { suite, home, notaryArgs } = await startSuite(["--no-ledger"]);
  using camera = await startScriptedCamera({ format: "H.264", hasSound: false, durationMs: 4000, incidents: [] });

  // This ffmpeg lists no bitstream filters, and is otherwise the real one.
  const [tools, realPath] = [join(home, "tools"), process.env["PATH"]];
  mkdirSync(tools);
  const script = `#!/bin/sh\n[ "$1" = -bsfs ] && exit 0\nPATH="$REAL_PATH"\nexec ffmpeg "$@"\n`;
  writeFileSync(join(tools, "ffmpeg"), script, { mode: 0o755 });
  const env = { PATH: `${tools}:${realPath}`, REAL_PATH: `${realPath}` };

  const recorder = start(["record", camera.url, "--name", "cam", "--out", home, ...notaryArgs], { home, env });
  suite.after(() => void recorder.kill("SIGKILL"));
  let said = "";
  recorder.stderr?.on("data", (text) => {
    said += text;
  });
  await waitFor(async () => said.includes("the stream was interrupted"), 60_000);
  recorder.kill("SIGINT");

  assert.deepEqual(await once(recorder, "exit"), [0, null], said);
  assert.match(said, /Install ffmpeg 4\.4 or later/);
  assert.ok(readdirSync(home).some((file) => file.endsWith("Z.mp4.proof")));
});
