/**
 * A recording on the verify page: missing, altered, moved, repeated, added and unrecorded parts are shown with their
 * time ranges.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { encodeProofFile, leafHash, type ProofFileParts, parseProofFile, withTreeEvidence } from "@attestry/core";
import { type ClipChoice, clipRecording, type RedactionOptions } from "@attestry/core/frames";
import type { Page } from "playwright-core";
import { contentOf } from "../../../../core/test-kit/recording.ts";
import { good, head, kept, original } from "../../../../core/test-kit/redacted.ts";
import { globalPosition } from "../../../../core/test-kit/telemetry.ts";
import { framesOf, signVideo, videoOf } from "../../../../core/test-kit/video.ts";
import {
  checkAccessibility,
  checkNoSideways,
  openPage,
  screenshot,
  startPortal,
  widths,
} from "../../../test-kit/browser.ts";
import { registerRecording } from "../../../test-kit/recordings.ts";
import { register, type TestFile, type TestRecord, testFile } from "../../../test-kit/records.ts";

async function drop(page: Page, ...files: TestFile[]): Promise<void> {
  await page.locator(":is(.verify, .next) > .file-drop input").setInputFiles(files as never);
  await page.locator(".recording").waitFor();
}

/** The verdict's outcome, and the page's text for each kind of finding (missing, altered and so on). */
async function told(page: Page): Promise<Record<string, string>> {
  const items = await page
    .locator(".recording__places li")
    .evaluateAll((all) =>
      all.map((item) => [(item as HTMLElement).dataset["kind"] ?? "", (item as HTMLElement).innerText] as const),
    );
  const outcome = await page.locator(".verdict").getAttribute("data-outcome");
  await page.getByRole("button", { name: "Start over" }).click();
  return { outcome: outcome ?? "", ...Object.fromEntries(items) };
}

test("changes to a recording are shown with their time ranges, and distinguished from gaps in recording", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const seconds = Array.from({ length: 12 }, () => new Uint8Array(randomBytes(5000)));
  const taken = seconds.map((bytes) => ({ bytes, seconds: 1 }));
  const gap = { gap: "interrupted", seconds: 3 } as const; // from 0:04 to 0:07, so that segment 4 begins at 0:07
  const recorded = await registerRecording(server, [...taken.slice(0, 4), gap, ...taken.slice(4)], { name: "cam-7" });
  const { file, proof, clip } = recorded;
  const made = (...parts: readonly Uint8Array[]): TestFile => testFile("copy", Buffer.concat(parts));

  await drop(page, file, proof);
  await page.getByText("0:00 to 0:15: everything that was recorded is here, exactly as signed.").waitFor();
  await page.getByText(/The device began to sign it on \w+ \d+, \d{4} at .* by its own clock\./).waitFor();
  const whole = await told(page);
  assert.equal(whole["outcome"], "verified");
  assert.match(whole["gap"] ?? "", /^0:04 to 0:07\. The device did not record/);
  assert.deepEqual(Object.keys(whole), ["outcome", "gap"]);

  const other = new Uint8Array(randomBytes(5000));
  const cases: [string, readonly Uint8Array[], RegExp][] = [
    ["missing", seconds.toSpliced(5, 2), /Missing: 0:08 to 0:10\./],
    ["missing", seconds.slice(2, -1), /Missing: 0:00 to 0:02, 0:14 to 0:15\./],
    ["altered", seconds.with(1, other), /Altered: 0:01 to 0:02\./],
    ["moved", [...seconds.toSpliced(1, 1), seconds[1] as Uint8Array], /Out of order: 0:01 to 0:02\./],
    ["repeated", [...seconds, seconds[2] as Uint8Array], /Repeated: 0:02 to 0:03\./],
    ["added", seconds.toSpliced(3, 0, other), /Inserted: 0:03\./],
  ];
  for (const [kind, parts, expected] of cases) {
    await drop(page, made(...parts), proof);
    const found = await told(page);
    assert.deepEqual(Object.keys(found).sort(), ["gap", kind, "outcome"].sort());
    assert.equal(found["outcome"], "altered");
    assert.match(found[kind] ?? "", expected);
  }

  const headlines: [readonly Uint8Array[], RegExp][] = [
    [seconds.toSpliced(5, 4), /^Altered: 4 seconds are missing\s+.* cut out of this file: 0:08 to 0:12\.(?! Other)/],
    [seconds.toSpliced(5, 1).with(1, other), /^Altered: 1 second is missing\s+.* 0:08 to 0:09\. Other parts/],
    [seconds.with(1, other), /^Altered\s+The recording differs from what was signed\./],
    [[other], /^Altered\s+This file is not what was signed\./],
  ];
  for (const [parts, expected] of headlines) {
    await drop(page, made(...parts), proof);
    assert.match(await page.locator(".verdict").innerText(), expected);
    await told(page);
  }

  const part = clip(8, 12);
  await drop(page, made(...seconds.slice(5, 9)), part);
  await page.getByText("This is 0:08 to 0:12 of the recording “cam-7”. Nothing in it was changed.").waitFor();
  await page.getByText("An unchanged part of a recording.").waitFor();
  await page.getByRole("heading", { name: "A part of a recording" }).waitFor();
  await checkAccessibility(page);
  await screenshot(page, "verify-recording-part");
  assert.equal((await told(page))["outcome"], "verified");
  await drop(page, made(...seconds.slice(5, 8), other), part);
  assert.match((await told(page))["altered"] ?? "", /Altered: 0:11 to 0:12\./);

  const all = [seconds[1], seconds[0], other, seconds[3], ...seconds.slice(5, 10), seconds[9], other, seconds[10]];
  await drop(page, made(...(all as Uint8Array[])), proof);
  await checkAccessibility(page);
  await screenshot(page, "verify-recording-en-desktop");
  await page.locator(".site-header__languages [lang=es]").click();
  await page.getByText("Esta no es la grabación tal como se firmó").waitFor();
  await page.setViewportSize(widths.phone);
  await checkNoSideways(page);
  await checkAccessibility(page);
  await screenshot(page, "verify-recording-es-phone");
});

test("the verdict links to another recording with the same file name, even without a sign-in", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const record = (name: string) => registerRecording(server, [{ bytes: randomBytes(500), seconds: 1 }], { name });
  const [first, second] = [await record("unit-12/DCIM/1.MP4"), await record("unit-12#2/DCIM/1.MP4")];
  const verdict = page.locator(".verdict-with-notes");
  const again = () => page.getByRole("button", { name: "Start over" }).click();
  await drop(page, second.file, second.proof);
  await verdict
    .getByText("Earlier, the device signed other")
    .getByRole("link", { name: "unit-12/DCIM/1.MP4" })
    .waitFor();
  assert.equal(await verdict.getByText("Later,").count(), 0);
  await again();
  await page.locator(".verify > .file-drop input").setInputFiles([first.file] as never); // without its proof
  await verdict
    .getByText("Later, the device signed other")
    .getByRole("link", { name: "unit-12#2/DCIM/1.MP4" })
    .waitFor();
  await screenshot(page, "verify-same-name-desktop");
  await again();
  await page.route(/subject=unit-12%232/, (route) => route.abort());
  await drop(page, first.file, first.proof);
  await verdict.getByText("It is not known whether the device used this file name again").waitFor();
});

test("for a redacted recording, the page says which parts are original, and who changed the rest", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const recorded = await register(server, {
    name: "cam",
    content: original,
    claims: { subject: "cam-7", recording: head },
  });
  const released = await register(server, { name: "release.mp4", content: good, claims: { subject: "release 12" } });
  const withParts = ({ proof }: TestRecord, parts: Partial<ProofFileParts>): Uint8Array => {
    const parsed = parseProofFile(proof.buffer);
    const receipts = parsed.receipts.map((receipt) => withTreeEvidence(receipt, {}));
    return encodeProofFile({ ...parsed, receipts, ...parts });
  };
  const source = { bytes: withParts(recorded, { recording: kept }) };
  await drop(page, released.file, testFile("release.mp4.proof", withParts(released, { source })));
  assert.equal(await page.locator(".verdict").getAttribute("data-outcome"), "verified");
  await page.getByText("A redacted recording, as signed.").waitFor();
  const text = await page.locator(".recording").innerText();
  assert.match(text, /Original, from the recording “cam-7” as .* signed it:\s+0:00 to 0:03 of channel 1/);
  assert.match(text, /Changed by .*, who signed this file:\s+0:00 to 0:03 of channel 2/);
  await checkAccessibility(page);
  await screenshot(page, "verify-recording-redacted");

  // A video that was signed by its frames: check a remuxed copy, a clip, and redacted releases.
  const frames = framesOf(10);
  const video = videoOf(frames);
  const { statement, recording, frames: tree } = await signVideo(video);
  const claims = {
    subject: "unit-12/a.mp4",
    recording: statement.recording ?? assert.fail(),
    frames: statement.frames ?? assert.fail(),
  };
  const signed = withParts(await register(server, { name: "a.mp4", content: video, claims }), {
    recording,
    frames: tree,
  });
  const shown = async (content: Uint8Array, proof: Uint8Array): Promise<string> => {
    await page.getByRole("button", { name: "Start over" }).click();
    await drop(page, testFile("b.mp4", content), testFile("b.mp4.proof", proof));
    const verdict = page.locator(".verdict");
    return `${await verdict.getAttribute("data-outcome")} ${await verdict.innerText()} ${await page.locator(".recording").innerText()}`;
  };
  const clipOf = async (choice: ClipChoice, redacting?: RedactionOptions): Promise<[Uint8Array, Uint8Array]> => {
    const clip = await clipRecording(parseProofFile(signed), contentOf(video), choice, redacting);
    return [Buffer.concat(await Array.fromAsync(clip.bytes())), clip.proof];
  };
  const release = async (from: number, to: number): Promise<string> => {
    const replacement = async () => contentOf(videoOf(framesOf(10, 2)));
    const [content, bytes] = await clipOf({}, { spans: [{ from, to, channel: 1 }], replacement });
    const redaction = {
      source: leafHash(parseProofFile(signed).statement.entry),
      subject: claims.subject,
      reason: "a <b>minor",
    };
    return shown(
      content,
      withParts(await register(server, { name: "b.mp4", content, claims: { redaction } }), { source: { bytes } }),
    );
  };
  const remux = videoOf(frames.toSorted((a, b) => a.track - b.track));
  assert.match(
    await shown(remux, signed),
    /^altered Ask for the original file\s+The pictures and sound are the same, but this is not the signed file.*in another container/s,
  );
  const cut = videoOf(frames.filter(({ time }) => time < 360_000 || time >= 540_000));
  assert.match(
    await shown(cut, signed),
    /^altered Altered: 2 seconds are missing.*picture 0:04 to 0:06, sound 0:04 to 0:06/s,
  );
  assert.match(
    await shown(...(await clipOf({ from: 2, to: 5 }))),
    /^verified .*This is 0:02 to 0:05 of the recording/s,
  );
  assert.match(
    await release(2, 4),
    /^verified .*Picture 0:00 to 0:02.*Changed by .*Picture 0:02 to 0:04.*signed: a <b>minor/s,
  );
  await checkAccessibility(page);
  assert.match(await release(0, 10), /^incomplete .*none of its pictures can be proven to come from the original/s);
});

test("a part of a flight log shows its track, and the selected position", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const seconds = Array.from({ length: 20 }, (_, at) => globalPosition(at * 1000, 40.4 + at / 1000, -3.7));
  const taken = seconds.map((bytes) => ({ bytes: new Uint8Array(bytes), seconds: 1 }));
  const { clip } = await registerRecording(server, taken, { name: "drone-2" });
  await drop(page, testFile("part.tlog", Buffer.concat(seconds.slice(5, 15))), clip(5, 15));
  const here = page.locator(".track-map__here");
  const first = await here.getAttribute("transform");
  const strip = page.getByRole("slider", { name: "Position in the recording" });
  assert.equal(await strip.getAttribute("aria-valuetext"), "0:05, As signed");
  await strip.press("End");
  await page.waitForFunction(
    (was) => document.querySelector(".track-map__here")?.getAttribute("transform") !== was,
    first,
  );
  await checkAccessibility(page);
});
