/** The newest ffmpeg from conda-forge, which `.ci/tools` installs beside Debian's. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { TestContext } from "node:test";

const folder = join(import.meta.dirname, "../../../.nodes/ffmpeg-newest/bin");

/** The `skip` option of a test that needs it. */
export const withoutNewestFfmpeg: string | false =
  !existsSync(join(folder, "ffmpeg")) && "the newest ffmpeg is not installed: run .ci/tools programs";

/** Until the test ends, `ffmpeg` and `ffprobe` are the newest, for the test and for the product. */
export function useNewestFfmpeg(t: TestContext): void {
  const path = process.env["PATH"];
  t.after(() => Object.assign(process.env, { PATH: path }));
  process.env["PATH"] = `${folder}${delimiter}${path}`;
}
