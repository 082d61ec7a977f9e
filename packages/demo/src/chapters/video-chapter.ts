/** The chapter in which the visitor cuts four seconds out of a body camera's video, and the verdict names them. */
import { copyFileSync, readFileSync } from "node:fs";
import { readBoxHeader } from "@attestry/core/camera";
import { recordOnDevice } from "../county/county-devices.ts";
import { toolCommand } from "../stage/demo-context.ts";
import { type Chapter, parseNumberInput, trustArgs } from "./chapter.ts";

export interface VideoView {
  readonly seconds: number;
  readonly cutSeconds: number;
}

/** Drawn by `samples/make-video.ts`: fragmented MP4 with one fragment a second. */
const sampleUrl = new URL("../../samples/body-camera.mp4", import.meta.url);
const originalFile = "files/body-camera.mp4";
const cutFile = "files/cut.mp4";
const cutSeconds = 4;

export const videoChapter: Chapter<VideoView> = {
  name: "video",
  servedFiles: {
    [originalFile]: "video/mp4",
    [cutFile]: "video/mp4",
    [`${originalFile}.proof`]: "application/octet-stream",
  },
  async prepare(context) {
    copyFileSync(sampleUrl, context.resolvePath(originalFile));
    await recordOnDevice(context, "camera", originalFile, "1s");
  },
  async readContent({ attestryCommand, resolvePath }, input) {
    const bytes = readFileSync(resolvePath(originalFile));
    const fragmentOffsets = findFragmentOffsets(bytes);
    const from = parseNumberInput(input, "from", 8, fragmentOffsets.length - cutSeconds);
    const cutStart = fragmentOffsets[from] ?? 0;
    const cutEnd = fragmentOffsets[from + cutSeconds] ?? bytes.length;
    const cutCommand = toolCommand("cut-bytes", originalFile, cutFile, String(cutStart), String(cutEnd));
    const steps = {
      verify: [attestryCommand("verify", originalFile, ...trustArgs)],
      cut: [cutCommand, attestryCommand("verify", cutFile, "--proof", `${originalFile}.proof`, ...trustArgs)],
    };
    return { view: { seconds: fragmentOffsets.length, cutSeconds }, steps };
  },
};

/** The offset of each `moof` box (ISO 14496-12 §8.8.4). */
function findFragmentOffsets(bytes: Uint8Array): number[] {
  const starts: number[] = [];
  for (let offset = 0; offset < bytes.length;) {
    const box = readBoxHeader(bytes.subarray(offset));
    if (box === undefined || box.length === 0) break;
    if (box.type === "moof") starts.push(offset);
    offset += box.length;
  }
  return starts;
}
