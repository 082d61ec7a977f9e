// A drone's flight and one bus of a fleet, from the recorder to the verdict of a recipient who has no network.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { createDeviceClient } from "@attestry/core/client";
import type { Page } from "playwright-core";
import { withoutFfmpeg } from "../../../../../agent/test-kit/videos.ts";
import { run, runJson, start, temporaryHome } from "../../../../../cli/test-kit/program.ts";
import { droneCue, fleetMessage, globalPosition } from "../../../../../core/test-kit/telemetry.ts";
import { startVaultServer } from "../../../../../server/test-kit/http/vault.ts";
import { builtPortal, look, openBrowser, openPage, screenshot } from "../../../../test-kit/browser.ts";
import { dropPaths } from "../../../../test-kit/drag.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
import { readZip } from "../../../../test-kit/zip.ts";

const takeOffMs = Date.UTC(2026, 11, 18, 16, 44);

async function startAgency(t: TestContext, device: string) {
  const home = temporaryHome(t);
  const server = await startVaultServer(t, { portal: await builtPortal() });
  const { code } = await createDeviceClient({ url: server.url, token: server.token }).invite(device, "general");
  const where = ["--server", server.url, "--data", "device"];
  assert.equal((await run(["devices", "enroll", code, ...where], { home })).code, 0);
  assert.equal((await run(["trust", "new", "--server", server.url, "--out", "trust.json"], { home })).code, 0);
  const page =
    (await openPage(t, `${server.url}/vault`, await sessionOf(server, "R. Diaz", "custodian"))) ?? assert.fail();
  return { home, server, page, recordOptions: ["--name", device, "--out", "recordings", "--store", ...where] };
}
type Agency = Awaited<ReturnType<typeof startAgency>>;

async function show(page: Page, button: string): Promise<void> {
  await page.getByLabel("What do you need it for?").fill("request 88");
  await page.getByRole("button", { name: button }).click();
}

async function chooseRange(page: Page, from: string, to: string): Promise<void> {
  await page.locator("#clip-from").fill(from);
  await page.locator("#clip-to").fill(to);
}

/** Exports the clip, and unpacks it into that folder. */
async function exportClip({ page, home }: Agency, folder: string) {
  const button = page.getByRole("button", { name: "Export the clip (ZIP)" });
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  const zip = readFileSync(await download.path());
  for (const { name, content } of readZip(zip)) {
    mkdirSync(dirname(join(home, folder, name)), { recursive: true });
    writeFileSync(join(home, folder, name), content);
  }
  const names = readdirSync(join(home, folder)).filter((name) => /\ds\./.test(name) && !name.endsWith(".proof"));
  return { zip, names: names.sort(), paths: names.map((name) => join(home, folder, name)) };
}

async function verifyByCommand({ home }: Agency, paths: readonly string[]): Promise<string[]> {
  const { values } = await runJson(["verify", ...paths, "--offline", "--trust", "trust.json"], { home });
  return paths.map((path) => values.find(({ file }) => file === path)?.verdict);
}

/** The verify page, which can no longer reach the agency. */
async function openAsRecipient(t: TestContext, { server, home }: Agency): Promise<Page> {
  const page = (await openPage(t, server.url, { serviceWorkers: "block" })) ?? assert.fail();
  const trustFile = {
    name: "trust.json",
    text: readFileSync(join(home, "trust.json"), "utf8"),
    logs: [server.notary.origin],
  };
  await page.evaluate((json) => localStorage.setItem("attestry.trust-file", json), JSON.stringify(trustFile));
  await page.context().route("**/v1/**", (route) => route.abort());
  return page;
}

async function verifyInPage(page: Page, dropped: Buffer | string, names: readonly string[]): Promise<unknown[]> {
  await page.reload();
  if (typeof dropped === "string") await dropPaths(page.locator(".verify > .file-drop"), [dropped]);
  else
    await page
      .locator(".verify > .file-drop input")
      .setInputFiles({ name: "clip.zip", mimeType: "application/zip", buffer: dropped });
  await page.locator(".contents").waitFor();
  const rowOf = (name: string) =>
    page.locator(".contents li", { has: page.locator("bdi", { hasText: new RegExp(`${name}$`) }) });
  return Array.fromAsync(names, (name) => rowOf(name).getAttribute("data-outcome"));
}

const rowsOf = (path = ""): string[] => readFileSync(path, "utf8").trim().split("\r\n").slice(2);

/** Seeks in the video, and waits until the map's mark is at the route's corner of that number. */
async function checkInStep(page: Page, seconds: number, corner: number): Promise<void> {
  await page.locator(".track-map svg").waitFor();
  await page.locator("video").evaluate((video: HTMLVideoElement, time) => {
    video.pause();
    video.currentTime = time;
  }, seconds);
  await page.waitForFunction((index) => {
    const corners = document.querySelector(".track-map__way")?.getAttribute("d")?.slice(1, -2).split("L");
    return document
      .querySelector(".track-map__here")
      ?.getAttribute("transform")
      ?.startsWith(`translate(${corners?.[index]})`);
  }, corner);
}

test("a drone's route follows its picture, and goes with a clip", { skip: withoutFfmpeg }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const agency = await startAgency(t, "drone-2");
  const { home, server, page } = agency;
  const seconds = Array.from({ length: 12 }, (_, second) => second);
  writeFileSync(join(home, "DJI_0042.SRT"), seconds.map(droneCue).join(""));
  const log = [-3, -2, -1, ...seconds].map((at) => globalPosition(takeOffMs + at * 1000, 40.4 + at / 5000, -3.7));
  writeFileSync(join(home, "flight.tlog"), Buffer.concat(log));
  const tableRows = seconds.map((second) => `13:21:${10 + second},${second === 11 ? "" : 40.4 + second / 5000},-3.7\n`);
  writeFileSync(join(home, "DJI_0042.csv"), ["Time,Latitude,Longitude\n", ...tableRows].join(""));
  const ffmpeg = (options: string): unknown =>
    execFileSync("ffmpeg", ["-v", "error", ...options.split(" ")], { cwd: home });
  const created = `-metadata creation_time=${new Date(takeOffMs).toISOString()}`;
  ffmpeg(
    `-f lavfi -i testsrc=s=320x180:r=10:d=12 -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 10 ${created} DJI_0042.MP4`,
  );
  ffmpeg("-i DJI_0042.MP4 -i DJI_0042.SRT -c:v copy -c:s mov_text DJI_0043.MP4");
  for (const name of ["DJI_0042.MP4", "DJI_0042.SRT", "DJI_0042.csv", "DJI_0043.MP4", "flight.tlog"]) {
    const { code, stderr } = await run(["record", name, ...agency.recordOptions], { home });
    assert.equal(code, 0, stderr);
  }
  async function idOf(name: string): Promise<string> {
    return (await (await server.ask("GET", `/v1/objects?subject=drone-2/${name}`)).json()).objects[0].id;
  }
  for (const name of ["DJI_0042.MP4", "flight.tlog"])
    await server.ask("POST", `/v1/objects/${await idOf(name)}/cases`, { body: { number: "26-1147" } });

  await page.goto(`${server.url}/vault/${await idOf("DJI_0042.MP4")}`);
  await show(page, "Play here");
  await checkInStep(page, 7.5, 7);
  await checkInStep(page, 2.5, 2);
  const [picture, map] = await Promise.all(["video", ".track-map svg"].map((part) => page.locator(part).boundingBox()));
  assert.ok(picture && map && map.y + map.height - picture.y < 600, "both fit on a laptop's screen");
  await page.getByText("Add the positions").click();
  await chooseRange(page, "0:05", "0:08");
  await page.getByText(/The positions from 0:04 to 0:07 go.*more than the clip shows/).waitFor();
  await look(page, "vault-route");
  await chooseRange(page, "0:04", "0:08");
  const { zip, names, paths } = await exportClip(agency, "subtitles");
  assert.deepEqual(
    names.map((name) => name.replace(/file-[0-9a-f]{16}/, "HIDDEN")),
    ["mp4", "srt", "srt.csv", "srt.svg"].map((ending) => `drone-2-HIDDEN-MP4-4s-8s.${ending}`),
  );
  assert.equal(readFileSync(paths[1] ?? "", "utf8"), [4, 5, 6, 7].map(droneCue).join(""));
  assert.equal(rowsOf(paths[2])[0], ",,,4.000,40.400400,-3.699840");
  const { events } = await (await server.ask("GET", `/v1/objects/${await idOf("DJI_0042.SRT")}/custody`)).json();
  assert.equal(events.at(-1).action, "exported");
  const allVerified = names.map(() => "verified");
  assert.deepEqual(await verifyByCommand(agency, paths), allVerified);
  const recipient = await openAsRecipient(t, agency);
  assert.deepEqual(await verifyInPage(recipient, zip, names), allVerified);

  await page.getByLabel("Positions from").selectOption({ label: "drone-2/flight.tlog" });
  assert.equal(await page.getByLabel("The video begins at this second").inputValue(), "3");
  await checkInStep(page, 7.5, 10);
  const ofLog = await exportClip(agency, "log");
  assert.deepEqual(await verifyByCommand(agency, ofLog.paths), allVerified);
  assert.deepEqual(
    rowsOf(ofLog.paths[2]).map((row) => row.slice(20, 22)),
    ["03", "04", "05", "06", "07", "08"],
  );
  await page
    .locator(".copy")
    .getByText(/from 0:03 to 0:08 go.*more than the clip shows/)
    .waitFor();

  await page.getByLabel("Positions from").selectOption({ label: "drone-2/DJI_0042.csv" });
  await page.getByText("Entries of this file without a readable position: at least 1.").waitFor();
  await checkInStep(page, 7.5, 7);
  const ofTable = await exportClip(agency, "table");
  assert.deepEqual(await verifyByCommand(agency, ofTable.paths), allVerified);
  assert.match(
    readFileSync(ofTable.paths[1] ?? "", "utf8"),
    /^attestry-track\/2\r\n.*: 1\r\n.*as stated\r\n.*,13:21:10\r/,
  );

  await page.goto(`${server.url}/vault/${await idOf("DJI_0043.MP4")}`);
  await show(page, "Play here");
  await checkInStep(page, 9.5, 9);
  await page.getByText("Keep the video’s data tracks").click();
  await chooseRange(page, "0:04", "0:08");
  const [clip = ""] = (await exportClip(agency, "embedded")).paths;
  await page.route("**/working-cop*", (route) => route.abort());
  await page.getByRole("button", { name: "Play a working copy" }).click();
  await page.getByRole("button", { name: "Try again" }).waitFor();
  assert.doesNotMatch(await page.locator(".viewer").innerText(), /This browser cannot/);
  await recipient.reload();
  await recipient.locator(".verify > .file-drop input").setInputFiles([clip, `${clip}.proof`]);
  await recipient.locator(".verdict[data-outcome=verified]").waitFor();
  await recipient.locator(".track-table").waitFor();
  const latitudes = await recipient.locator(".track-table td:nth-child(2)").allInnerTexts();
  assert.deepEqual(latitudes, ["40.40040", "40.40050", "40.40060", "40.40070"]);
});

test("a bus is found by its number, and its table and map are checked against the signed feed", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const agency = await startAgency(t, "fleet");
  const { home, server, page } = agency;
  let pollCount = 0;
  const enoughPolls = Promise.withResolvers<void>();
  const feed = createServer((_, response) => {
    const step = pollCount++;
    const bus = { id: "bus-4402", latitude: 47.6 + step / 500, longitude: -122.3 + (step * step) / 2000 };
    response.end(fleetMessage(takeOffMs + step * 600_000, [bus, { id: "bus-17", latitude: 47.7, longitude: -122.2 }]));
    if (pollCount === 5) enoughPolls.resolve();
  });
  await once(feed.listen(0, "127.0.0.1"), "listening");
  t.after(() => feed.close());
  const url = `http://127.0.0.1:${(feed.address() as AddressInfo).port}/vehicles.pb`;
  const recorder = start(["record", url, "--every", "1s", ...agency.recordOptions], { home });
  t.after(() => recorder.kill("SIGKILL"));
  const exited = once(recorder, "exit");
  await Promise.race([enoughPolls.promise, exited]);
  recorder.kill("SIGINT");
  await exited;

  await page.goto(`${server.url}/vault?text=bus-4402`);
  await page.getByText("1 on this page").waitFor();
  await page.getByRole("link", { name: "fleet-" }).click();
  await show(page, "Show here");
  await page.getByLabel("Vehicle").selectOption("bus-4402");
  await page.getByText("The signed data also shows 1 other vehicle: bus-17.").waitFor();
  await page.locator("#clip-from").fill("0:01.5");
  await look(page, "vault-bus");
  const { zip, names, paths } = await exportClip(agency, "bus");
  const [, table = ""] = paths;
  assert.ok(rowsOf(table).length > 0 && rowsOf(table).every((row) => row.startsWith("bus-4402,,2026-12-18T1")));
  assert.deepEqual(await verifyByCommand(agency, paths), ["verified", "verified", "verified"]);
  const recipient = await openAsRecipient(t, agency);
  assert.deepEqual(await verifyInPage(recipient, zip, names), ["verified", "verified", "verified"]);
  assert.match(
    await recipient.locator(".contents h2").innerText(),
    /^Documents verified: (\d+) of \1\. Not known to be in force: \1$/,
  );
  assert.match(await recipient.locator(".contents li").last().innerText(), /Not checked.*custody-report\.html/s);
  await screenshot(recipient, "verify-bus");
  writeFileSync(join(home, "bus.zip"), zip);
  for (const path of ["bus.zip", "bus"])
    assert.equal((await runJson(["verify", path, "--offline", "--trust", "trust.json"], { home })).code, 0);

  writeFileSync(table, readFileSync(table, "utf8").replace("47.6", "47.9"));
  assert.deepEqual(await verifyByCommand(agency, paths), ["verified", "altered", "verified"]);
  assert.deepEqual(await verifyInPage(recipient, dirname(table), names), ["verified", "altered", "verified"]);
});
