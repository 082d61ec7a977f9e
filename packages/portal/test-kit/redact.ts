/** A video with a moving face, and a custodian who covers it in the portal. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import type { Page } from "playwright-core";
import { ffmpeg } from "../../agent/test-kit/videos.ts";

/** Writes four seconds of MP4 with sound. The face is a red square of 32 pixels that crosses a green picture. */
export function filmMovingFace(path: string): void {
  const picture = "color=green:s=160x96:r=10:d=4[a];color=red:s=32x32:r=10:d=4[b];[a][b]overlay=x='16+24*t':y=32";
  const encoder = ["-c:v", "libx264", "-preset", "ultrafast", "-g", "10", "-pix_fmt", "yuv420p", "-c:a", "aac"];
  ffmpeg("-filter_complex", picture, "-f", "lavfi", "-i", "sine=d=4:r=16000", ...encoder, path);
}

/** Whether any picture of the file shows some of that face. */
export function showsFace(path: string): boolean {
  const pixels = execFileSync("ffmpeg", ["-v", "error", "-i", path, "-f", "rawvideo", "-pix_fmt", "rgb24", "-"], {
    maxBuffer: 2 ** 26,
  });
  return pixels.some((red, at) => at % 3 === 0 && red > 100);
}

/** Opens the editor on the page of a recording or photo. */
export async function openEditor(page: Page): Promise<void> {
  await page.getByLabel("What do you need it for?").fill("redacting for the defense");
  await page.getByRole("button", { name: /^(Play|Show) here$/ }).click();
  await page.getByRole("button", { name: "Redact" }).click();
  await page.locator(".redact__stage").waitFor({ state: "attached" });
}

/** Drags from one point of the editor's picture to another. Points are shares of its width and height. */
export async function drag(page: Page, ...points: readonly (readonly [number, number])[]): Promise<void> {
  const layer = page.locator(".redact__layer");
  await layer.evaluate((element) => element.scrollIntoView({ block: "center", behavior: "instant" }));
  const { x, y, width, height } = (await layer.boundingBox()) ?? assert.fail("no picture");
  for (const [at, [across, down]] of points.entries()) {
    await page.mouse.move(x + across * width, y + down * height);
    if (at === 0) await page.mouse.down();
  }
  await page.mouse.up();
}

/** Presses the editor's last button, and returns the release's id. */
export async function makeCopy(page: Page): Promise<string> {
  await page.getByRole("button", { name: "Create the redacted copy" }).click();
  const link = page.getByRole("link", { name: "Open the copy’s page" });
  await link.or(page.locator(".redact .usa-alert--warning, .redact .usa-alert--error")).first().waitFor();
  assert.ok(await link.isVisible(), await page.locator(".redact").innerText());
  return (await link.getAttribute("href"))?.split("/").at(-1) ?? "";
}

/**
 * Covers the face of `filmMovingFace` throughout, and returns the release's id.
 * @param page a custodian's, at the recording's page in the vault
 */
export async function coverMovingFace(page: Page): Promise<string> {
  await openEditor(page);
  await drag(page, [0.05, 0.25], [0.35, 0.75]);
  await page.getByRole("slider", { name: "Moment in the recording" }).fill("3.9");
  await drag(page, [0.2, 0.5], [0.785, 0.5]);
  await page.getByRole("group", { name: "Box 1" }).getByLabel("Reason").fill("a minor");
  const release = await makeCopy(page);
  // Until its maker has been shown the copy, it cannot be handed over.
  await page.waitForFunction(
    () => (document.querySelector<HTMLVideoElement>(".redact__result video")?.currentTime ?? 0) > 0,
  );
  return release;
}
