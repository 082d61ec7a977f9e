import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { filesIn } from "../../../../notary/test-kit/storage.ts";
import { startVaultServer } from "../../../test-kit/http/vault.ts";
import { type StorageSubject, storageChecks } from "./storage-checks.ts";

const locate = (program: string): string => execFileSync("which", [program], { encoding: "utf8" }).trim();

test("the doctor notices an ffmpeg that is missing, or that lacks the encoder", { skip: withoutFfmpeg }, async (t) => {
  const server = await startVaultServer(t);
  await server.store(Uint8Array.of(1), { type: "video/mp4" });
  let now = 0;
  async function check() {
    now += 86_400;
    return storageChecks["ffmpeg"]?.({ storage: filesIn(server.data), now } as StorageSubject);
  }
  assert.deepEqual(await check(), { code: "ffmpeg-present" });

  const programs = temporaryFolder(t);
  for (const program of ["nice", "ffprobe"]) symlinkSync(locate(program), join(programs, program));
  // It asks the real ffmpeg for an encoder that does not exist, in place of libx264.
  const script = `#!/bin/sh\nfor a; do shift; [ "$a" = libx264 ] && a=absent; set -- "$@" "$a"; done\nexec ${locate("ffmpeg")} "$@"\n`;
  const path = process.env["PATH"];
  t.after(() => Object.assign(process.env, { PATH: path }));
  process.env["PATH"] = programs;
  assert.deepEqual(await check(), { code: "ffmpeg-missing" });
  writeFileSync(join(programs, "ffmpeg"), script, { mode: 0o755 });
  assert.match(JSON.stringify(await check()), /"ffmpeg-unusable".*encoder/i);
});
