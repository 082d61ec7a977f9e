// Sets a box and a muted range by what Chromium shows and plays in the editor after a seek, and looks for the mark and the
// tone in the release. It tries the first two formats and two more; ATTESTRY_TEST_FORMATS=all tries all, and
// ATTESTRY_TEST_SEED chooses other places, times and formats.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { withoutFfmpeg } from "../../../../../../agent/test-kit/videos.ts";
import { skipUnlessRelease } from "../../../../../../core/test-kit/runs.ts";
import { lookForMarks, markedFormats, writeMarkedFile } from "../../../../../../evidence/test-kit/marked-media.ts";
import { temporaryFolder } from "../../../../../../files/test-kit/folder.ts";
import { startVaultServer } from "../../../../../../server/test-kit/http/vault.ts";
import { builtPortal, checkReflow, openBrowser, openPage } from "../../../../../test-kit/browser.ts";
import { drag, makeCopy, openEditor } from "../../../../../test-kit/redact.ts";
import { sessionOf } from "../../../../../test-kit/staff.ts";

const seed = Number(process.env["ATTESTRY_TEST_SEED"] ?? 70);
const isSampled = (index: number): boolean =>
  process.env["ATTESTRY_TEST_FORMATS"] === "all" || index < 2 || (index + seed) % 6 === 1;
/** What a careful person leaves around a word, in seconds, and around a face, as a share of the picture. */
const soundMargin = 0.06;
const boxMargin = 0.03;

/** Runs in the page. Seeks with the slider, and finds when and where the picture on screen has the mark. */
async function watchForMark(): Promise<Record<"from" | "to" | "left" | "top" | "right" | "bottom", number>> {
  const video = document.querySelector(".redact__stage video") as HTMLVideoElement;
  const slider = document.querySelector(".redact__controls input[type=range]") as HTMLInputElement;
  const side = 100;
  const drawing = new OffscreenCanvas(side, side).getContext("2d", { willReadFrequently: true });
  const area = { left: 1, top: 1, right: 0, bottom: 0 };
  async function hasMarkAt(time: number): Promise<boolean> {
    const seeked = new Promise((resolve) => video.addEventListener("seeked", resolve, { once: true }));
    slider.value = String(time);
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    await seeked;
    drawing?.drawImage(video, 0, 0, side, side);
    const pixels = drawing?.getImageData(0, 0, side, side).data ?? [];
    let hasMark = false;
    for (let index = 0; index < side * side; index++) {
      if ((pixels[4 * index] ?? 0) < 190) continue;
      const x = (index % side) / side;
      const y = Math.floor(index / side) / side;
      Object.assign(area, { left: Math.min(area.left, x), top: Math.min(area.top, y) });
      Object.assign(area, { right: Math.max(area.right, x + 1 / side), bottom: Math.max(area.bottom, y + 1 / side) });
      hasMark = true;
    }
    return hasMark;
  }
  /** The time with the mark that is nearest to the one without it. */
  async function findEdge(marked: number, plain: number): Promise<number> {
    if (Math.abs(marked - plain) < 0.02) return marked;
    const middle = (marked + plain) / 2;
    return (await hasMarkAt(middle)) ? findEdge(middle, plain) : findEdge(marked, middle);
  }
  let marked = 0.2;
  while (!(await hasMarkAt(marked))) {
    marked += 0.3;
    if (marked > 4) throw new Error("The editor never shows the mark.");
  }
  const from = await findEdge(marked, 0);
  const to = await findEdge(marked, 3.9);
  await hasMarkAt(marked);
  return { from, to, ...area };
}

/** Counts samples on the audio thread, which a busy page cannot disturb. A player that waits for data gives zeros. */
const listener = `registerProcessor("listener", class extends AudioWorkletProcessor {
  heard = 0;
  process([[samples = []]]) {
    if (samples.every((sample) => sample === 0)) return true;
    for (const sample of samples) {
      this.heard += 1 / sampleRate;
      if (Math.abs(sample) < 0.2) continue;
      this.from ??= this.heard;
      this.to = this.heard;
    }
    if (this.heard > (this.to ?? 5) + 0.1) this.port.postMessage({ from: this.from, to: this.to });
    return true;
  }
});`;

/** Seeks to that second, plays, and returns when the tone is heard. */
async function listenForTone(page: Page, start: number): Promise<Record<"from" | "to", number>> {
  await page.getByRole("slider", { name: "Moment in the recording" }).fill(String(start));
  const { from, to } = await page.evaluate(async (source) => {
    const video = document.querySelector(".redact__stage video") as HTMLVideoElement;
    const audio = new AudioContext();
    await audio.audioWorklet.addModule(URL.createObjectURL(new Blob([source], { type: "text/javascript" })));
    const node = new AudioWorkletNode(audio, "listener");
    audio.createMediaElementSource(video).connect(node).connect(audio.destination);
    const heard = new Promise<{ from?: number; to?: number }>((resolve) => {
      node.port.onmessage = ({ data }) => resolve(data);
      video.addEventListener("ended", () => setTimeout(resolve, 5000, {}));
    });
    await video.play();
    return heard.finally(() => video.pause());
  }, listener);
  assert.ok(from !== undefined && to !== undefined, "the editor plays the tone");
  return { from: start + from, to: start + to };
}

async function fillItem(page: Page, name: string, from: number, to: number): Promise<void> {
  const item = page.getByRole("group", { name });
  await item.getByLabel("Reason").fill("a minor");
  await item.getByLabel("From", { exact: true }).fill(from.toFixed(3));
  await item.getByLabel("To", { exact: true }).fill(to.toFixed(3));
}

for (const [index, format] of markedFormats.entries()) {
  if (!isSampled(index)) continue;
  test(`what was seen and heard in the editor is not released: ${format.name} (seed ${seed})`, {
    skip: (index > 0 && skipUnlessRelease()) || withoutFfmpeg,
  }, async (t) => {
    if ((await openBrowser(t)) === undefined) return;
    const server = await startVaultServer(t, { portal: await builtPortal() });
    const folder = temporaryFolder(t);
    const original = join(folder, format.name);
    const toneStart = writeMarkedFile(format, original, seed * 7919 + index * 104_729);
    const type = format.picture ? "video/mp4" : "audio/mpeg";
    const { id } = await server.store(readFileSync(original), { subject: format.name, type });
    // The portal's policy would forbid the listener's script.
    const options = { ...(await sessionOf(server, "R. Diaz", "custodian")), bypassCSP: true };
    const page = (await openPage(t, `${server.url}/vault/${id}`, options)) ?? assert.fail();
    await openEditor(page);

    const tone = await listenForTone(page, Math.round(10 * (toneStart - (format.seconds ? 2 : 1.2))) / 10);
    if (format.picture) {
      await page.locator(".redact__layer").waitFor();
      const { from, to, left, top, right, bottom } = await page.evaluate(watchForMark);
      await drag(page, [left - boxMargin, top - boxMargin], [right + boxMargin, bottom + boxMargin]);
      await fillItem(page, "Box 1", from, to + 0.005);
    }
    await page.getByRole("button", { name: "Mute from here" }).click();
    await fillItem(page, "Muted range 1", tone.from - soundMargin, tone.to + soundMargin);

    // WCAG 1.4.12 allows this spacing. A long recording also has a list for zooming.
    await page.addStyleTag({ content: "* { letter-spacing: 0.12em !important; word-spacing: 0.16em !important }" });
    await checkReflow(page);

    const release = await server.ask("GET", `/v1/objects/${await makeCopy(page)}/content`);
    await checkReflow(page);
    writeFileSync(join(folder, "release"), await release.bytes());
    const { marks, tone: loud, grey, hum } = lookForMarks(join(folder, "release"), format);
    assert.deepEqual({ marks, loud }, { marks: 0, loud: 0 }, JSON.stringify({ toneStart, tone }));
    assert.ok(grey > 0.9 && hum > 2, `the rest is there: ${grey} of the pixels, ${hum} seconds of sound`);
  });
}
