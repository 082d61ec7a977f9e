/**
 * A recording in the vault, as an officer sees it: it plays from the position that is clicked on its strip, and only
 * what is watched is read.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { cameraPackets, cameraPosition, globalPosition } from "../../../../../core/test-kit/telemetry.ts";
import { startVaultServer, type VaultServer } from "../../../../../server/test-kit/http/vault.ts";
import {
  builtPortal,
  checkAccessibility,
  checkFocusShows,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
  tabTo,
  widths,
} from "../../../../test-kit/browser.ts";
import { encodeFragments, encodeTransportStream } from "../../../../test-kit/media.ts";
import { registerRecording, type Taken, type TestRecording } from "../../../../test-kit/recordings.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";

async function startVault(t: TestContext): Promise<VaultServer | undefined> {
  if ((await openBrowser(t)) === undefined) return undefined;
  return startVaultServer(t, { portal: await builtPortal() });
}

interface Stored {
  readonly name: string;
  readonly type?: string;
  /** The content that is stored instead of the recording. */
  readonly content?: Uint8Array;
}

/** Registers a recording, and stores it and its proof in the vault, as `attestry record --store` does. */
async function keep(
  server: VaultServer,
  taken: readonly Taken[],
  { name, type, content }: Stored,
): Promise<readonly [string, TestRecording]> {
  const recorded = await registerRecording(server, taken, { name });
  const { id } = await server.store(content ?? recorded.file.buffer, { subject: name, ...(type && { type }) });
  await server.store(recorded.proof.buffer, { subject: `${name}.proof`, type: "application/cose" });
  return [id, recorded];
}

async function enter(t: TestContext, server: VaultServer, id: string): Promise<Page> {
  const page = await openPage(t, `${server.url}/vault/${id}`, await sessionOf(server, "R. Diaz", "custodian"));
  assert.ok(page);
  await page.getByLabel("What do you need it for?").fill("request 88");
  return page;
}

const position = (page: Page): Promise<number> =>
  page.locator("video").evaluate((video: HTMLVideoElement) => video.currentTime);

test("a recording plays as a whole, over a gap, from the position clicked on its strip; unwatched parts are not read", async (t) => {
  const video = encodeFragments(90);
  if (video === undefined) return t.skip("needs ffmpeg: install Debian's package `ffmpeg`");
  const server = await startVault(t);
  if (server === undefined) return;
  const seconds = video.seconds.map((bytes) => ({ bytes, seconds: 1 }));
  const gap = { gap: "interrupted", seconds: 10 } as const; // from 0:10 to 0:20
  const taken = [{ bytes: video.header, seconds: 0 }, ...seconds.slice(0, 10), gap, ...seconds.slice(10)];
  const [id, { file }] = await keep(server, taken, { name: "cam-7-20261222T120000Z.mp4", type: "video/mp4" });

  const page = await enter(t, server, id);
  let read = 0;
  page.on("response", (response) => {
    if (response.url().includes(`${id}/content`)) read += Number(response.headers()["content-length"]);
  });
  await page.getByRole("button", { name: "Play here" }).click();
  await page.waitForFunction(() => (document.querySelector("video")?.currentTime ?? 0) > 0.2);
  await page.getByText("0:00 to 1:40: everything that was recorded is here, exactly as signed.").waitFor();
  await page.getByText("0:10 to 0:20. The device did not record").waitFor();

  const strip = page.getByRole("slider", { name: "Position in the recording" });
  const { width = 0, height = 0 } = (await strip.boundingBox()) ?? {};
  await strip.click({ position: { x: width * 0.8, y: height / 2 } });
  await page.waitForFunction(() => {
    const { currentTime = 0, readyState = 0 } = document.querySelector("video") ?? {};
    return currentTime > 79 && currentTime < 90 && readyState > 2;
  });
  assert.ok(read < 0.85 * file.buffer.length, `${read} of ${file.buffer.length} bytes were read`);
  assert.match((await strip.getAttribute("aria-valuetext")) ?? "", /^1:2\d(\.\d)?, As signed$/);

  await page.getByRole("button", { name: "0:10 to 0:20" }).click(); // playback resumes after the gap
  await page.waitForFunction(() => {
    const { currentTime = 0, readyState = 0 } = document.querySelector("video") ?? {};
    return currentTime >= 20 && currentTime < 30 && readyState > 2;
  });
  await page.locator("video").evaluate((one: HTMLVideoElement) => one.pause());
  const before = await position(page);
  await page.locator("video").focus();
  await tabTo(page, ".strip__slider");
  await checkFocusShows(page);
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction((at) => (document.querySelector("video")?.currentTime ?? 0) > at, before);
  await checkAccessibility(page);
  await screenshot(page, "vault-recording-desktop");
  await page.setViewportSize(widths.phone);
  await checkNoSideways(page);
  await screenshot(page, "vault-recording-phone");
});

test("a reader finds a drone's stream by device, day and case, and it plays above its track", async (t) => {
  const parts = encodeTransportStream(80);
  if (parts === undefined) return t.skip("needs ffmpeg: install Debian's package `ffmpeg`");
  const server = await startVault(t);
  if (server === undefined) return;
  const begin = Date.UTC(2026, 11, 18, 12);
  const taken = parts.map((part, at) => {
    const place = cameraPosition(begin + at * 2000, 40.4 + 0.002 * Math.sin(at / 6), -3.7 + 0.0003 * at);
    return { bytes: new Uint8Array(Buffer.concat([part, cameraPackets(at, place)])), seconds: 2 };
  });
  const [id] = await keep(server, taken, { name: "drone-2-20261218T120000Z.ts" });
  for (const subject of ["drone-2-20261220T120000Z.ts", "drone-21-20261218T120000Z.ts"])
    await server.store(randomBytes(10), { subject });
  await server.ask("POST", `/v1/objects/${id}/cases`, { body: { number: "26-1147" } });

  const page = await openPage(t, `${server.url}/vault`, await sessionOf(server, "A. Okafor", "reader"));
  assert.ok(page);
  await page.getByText("3 on this page").waitFor(); // the proof is not listed
  await page.getByText("More ways to search").click();
  await page.getByLabel("Device").fill("drone-2");
  await page.getByLabel("Day").fill("2026-12-18");
  await page.getByRole("button", { name: "Find" }).click();
  await page.getByText("1 on this page").waitFor();
  await page.getByText("Cases: 26-1147").waitFor();
  await checkAccessibility(page);
  await screenshot(page, "vault-find-desktop");
  await page.goto(`${server.url}/vault?case=26/1147`);
  await page.getByText("1 on this page").waitFor();
  await page.getByRole("link", { name: "drone-2-" }).click();
  await page.getByLabel("What do you need it for?").fill("request 88");
  await page.getByRole("button", { name: "Play here" }).click();
  const playsBetween = (from: number, to: number) =>
    page.waitForFunction(
      (span) => {
        const { currentTime = 0, readyState = 0, videoWidth } = document.querySelector("video") ?? {};
        return currentTime > span.from && currentTime < span.to && readyState > 2 && videoWidth === 320;
      },
      { from, to },
    );
  await playsBetween(0.2, 30);
  const here = page.locator(".track-map__here");
  const first = await here.getAttribute("transform");
  const strip = page.getByRole("slider", { name: "Position in the recording" });
  await strip.fill("70");
  await playsBetween(70.2, 80);
  assert.notEqual(await here.getAttribute("transform"), first);
  await strip.fill("11");
  await playsBetween(11.2, 60);
  assert.equal(await page.getByRole("button", { name: /Export|File under|Remove/ }).count(), 0);
  await screenshot(page, "vault-drone-desktop");
});

test("a flight log shows its strip, a map that marks the chosen second, and a table of positions", async (t) => {
  const server = await startVault(t);
  if (server === undefined) return;
  const begin = Date.UTC(2026, 11, 18, 16, 44);
  const packets = Array.from({ length: 60 }, (_, at) => {
    const angle = at / 12;
    const place = [40.4168 + 0.002 * Math.sin(angle), -3.7038 + 0.0003 * at + 0.002 * Math.cos(angle)] as const;
    return { bytes: new Uint8Array(globalPosition(begin + at * 1000, ...place)), seconds: 1 };
  });
  const taken = [...packets.slice(0, 30), { gap: "silence", seconds: 5 } as const, ...packets.slice(30)];
  const [id] = await keep(server, taken, { name: "drone-2/flight.tlog", type: "application/octet-stream" });
  const page = await enter(t, server, id);
  await page.getByRole("button", { name: "Show here" }).click();
  const here = page.locator(".track-map__here");
  const first = await here.getAttribute("transform");
  await page.getByText("0:30 to 0:35. No data").waitFor();
  const strip = page.getByRole("slider", { name: "Position in the recording" });
  await strip.press("End");
  await page.waitForFunction(
    (was) => document.querySelector(".track-map__here")?.getAttribute("transform") !== was,
    first,
  );
  await strip.press("Home");
  await page.waitForFunction(
    (was) => document.querySelector(".track-map__here")?.getAttribute("transform") === was,
    first,
  );
  await page.getByRole("button", { name: "0:30 to 0:35" }).click();
  assert.equal(
    (await page.locator(".track-map__way").getAttribute("d"))?.match(/M/g)?.length,
    2,
    "no line across the gap",
  );
  const rows = page.locator(".track-table tbody tr");
  assert.equal(await rows.count(), 60);
  assert.match(await rows.first().innerText(), /December 18, 2026 at 4:44:00.*40\.41680\s+-3\.70180/s);
  await checkAccessibility(page);
  await screenshot(page, "vault-track-desktop");
  await page.locator(".site-header__languages [lang=es]").click();
  await page.getByText("Dibujado con las posiciones").waitFor();
  await page.setViewportSize(widths.phone);
  await checkNoSideways(page);
  await checkAccessibility(page);
  await screenshot(page, "vault-track-phone");
});

test("a recording that was changed before it was stored shows the changed seconds once it is compared", async (t) => {
  const server = await startVault(t);
  if (server === undefined) return;
  const seconds = Array.from({ length: 10 }, () => new Uint8Array(randomBytes(3000)));
  const taken = seconds.map((bytes) => ({ bytes, seconds: 1 }));
  const content = new Uint8Array(Buffer.concat(seconds.toSpliced(3, 2)));
  const [id] = await keep(server, taken, { name: "drone-2/flight.tlog", type: "application/octet-stream", content });
  const page = await enter(t, server, id);
  await page.getByRole("button", { name: "Show here" }).click();
  await page.getByText("belongs to another version of the recording").waitFor();
  await checkAccessibility(page);
  await page.getByRole("button", { name: "Compare" }).click();
  await page.getByText("Missing: 0:03 to 0:05.").waitFor();
  await page.getByText("There are no positions in it").waitFor();
  await checkAccessibility(page);
});
