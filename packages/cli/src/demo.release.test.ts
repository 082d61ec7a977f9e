/** Tests the demo: its tour and its doors in a browser, its commands in a shell, and its restart after a crash. */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type Check, encodeHex, sha256 } from "@attestry/core";
import { createFeedClient } from "@attestry/core/client";
import { hasGeth } from "@attestry/network/internal/geth";
import type { FrameLocator, Locator, Page } from "playwright-core";
import { skipUnlessRelease } from "../../core/test-kit/runs.ts";
import { buildIfNeeded } from "../../portal/build.ts";
import { checkFocusShows, look, openPage, screenshot, tabTo, widths } from "../../portal/test-kit/browser.ts";
import { startDemo, type TestDemo } from "../test-kit/demo.ts";
import { takeDoors } from "../test-kit/demo-doors.ts";
import { collect } from "../test-kit/hosts.ts";
import { environment, start, temporaryHome } from "../test-kit/program.ts";

test("the demo", async (t) => {
  await buildIfNeeded();
  const home = join(temporaryHome(t), "it's my home");
  mkdirSync(home);
  const options = { home, env: { ATTESTRY_DATABASE: "not the demo's" } };
  const stray = join(home, ".attestry-demo/half-written");

  const killed = start(["demo", "--port", "0"], options);
  await once(killed.stderr ?? killed, "data"); // the demo reports that it is making the county
  killed.kill("SIGKILL");
  await once(killed, "exit");
  writeFileSync(stray, "");
  const first = await startDemo(t, options);
  await t.test("creates the county again if it was killed while creating it", () => assert.ok(!existsSync(stray)));

  assert.deepEqual(await first.ask("office"), { state: "filled" });

  await t.test("raises an alarm for a swapped image, and none for a correction", () => checkNightlyExport(first));

  await t.test("lets a visitor take every chapter", (t) => takeTour(t, first));

  await t.test("lets a visitor finish the task behind each door", { skip: skipUnlessRelease() }, (t) =>
    takeDoors(t, first),
  );

  await t.test("has a five-minute path, which leads to the drone and the bus", (t) => takeShortTour(t, first));

  await t.test("shows a mail's text as text", (t) => readMail(t, first));

  await t.test("continues after SIGKILL, and its commands work in a shell", async (t) => {
    const { view } = await first.ask("chapters/sale");
    const neighborUrl = await findNeighborUrl(first);
    await first.end("SIGKILL");
    // Another program has taken the neighbor's port, so the offices must pair again.
    const otherProgram = createServer((_, response) => response.writeHead(404).end());
    await once(otherProgram.listen(Number(neighborUrl.port), neighborUrl.hostname), "listening");
    t.after(() => otherProgram.close().closeAllConnections());
    // The demo needs its own process, since its shell scripts start the same program that runs the demo.
    const demo = await startDemo(t, { ...options, ownProcess: true });
    assert.deepEqual((await demo.ask("chapters/sale")).view, view);
    assert.notEqual((await findNeighborUrl(demo)).port, neighborUrl.port);
    async function paste(chapter: string, step: string): Promise<string> {
      const lines = [(await demo.ask("demo")).enter, ...(await demo.ask(`chapters/${chapter}`)).commands[step]];
      const env = { ...environment(options), ATTESTRY_TOKEN: "of-a-real-notary" };
      // `spawnSync` would block the event loop, so `fetch` would not notice that an idle connection was closed.
      const { stdout, stderr } = await collect(spawn("sh", ["-c", lines.join("\n")], { env }));
      return stdout + stderr;
    }
    assert.match(await paste("deed", "change"), /changed\.txt: ALTERED/);
    assert.match(readFileSync(join(demo.data, "files/changed.txt"), "utf8"), /^Price: \$85,000$/m);
    assert.match(await paste("sale", "apply"), /To sign exactly this.*--expect.*waiting/s);
    assert.match(await paste("insider", "edit"), /Rows changed: 1/);
    assert.equal((await demo.ask("chapters/insider")).view.isEdited, true);
    assert.match(await paste("insider", "ask"), /Stored now: Victor Crane/);
    assert.match(await paste("video", "cut"), /Missing: 0:08 to 0:12/);
    assert.match(await paste("offline", "stop"), /are stopped.*deed\.txt: verified.*server is stopped/s);
  });
});

/** Asserts that the county has one witness, and that it cosigns. */
async function findNeighborUrl({ url }: TestDemo): Promise<URL> {
  const { witnesses } = await (await fetch(`${url}/v1/status`)).json();
  assert.equal(witnesses.length, 1);
  assert.equal(witnesses[0].healthy, true);
  return new URL(witnesses[0].url);
}

async function checkNightlyExport(demo: TestDemo): Promise<void> {
  const token = readFileSync(join(demo.data, "admin.token"), "utf8").trim();
  const feeds = createFeedClient({ url: demo.url, token });
  const openDoor = async (): Promise<string> => (await demo.ask("doors/deputy", "POST")).subject;
  assert.deepEqual((await feeds.list()).feeds, [], "nothing is done before the door is opened");
  const swapped = await openDoor();
  assert.equal(await openDoor(), swapped, "an open alarm waits");
  const [alarm, ...otherAlarms] = await feeds.listAlarms("annex");
  assert.equal(alarm?.number, swapped);
  assert.equal(alarm.kind, "file");
  assert.deepEqual(otherAlarms, []);
  const counts = (await feeds.listNights("annex")).map((night) =>
    Object.fromEntries(Object.entries(night.counts).filter(([, count]) => count > 0)),
  );
  assert.deepEqual(counts, [{ alarming: 1, corrected: 1, unchanged: 1 }, { added: 3 }]);
  await feeds.decide("annex", alarm.id, "rejected", "It names another buyer.");
  await feeds.stop("annex");
  assert.notEqual(await openDoor(), swapped, "new work arrives, even if the visitor has stopped the feed");
}

async function takeTour(t: TestContext, demo: TestDemo): Promise<void> {
  const { tour, url } = demo;
  const page = await openPage(t, tour);
  if (page === undefined) return;
  const take = (step: string, outcome: RegExp): Promise<void> => takeStep(page, step, outcome);
  await page.locator(".county__owner").waitFor();
  await screenshot(page, "tour", { fullPage: false });
  await page.locator('.map__parcel[data-mark="frozen"]').first().click();
  await page.locator(".history").getByText("Frozen by a court").waitFor();

  await findStep(page, "deed/change").getByText("Verify the deed first.").waitFor();
  await take("deed/verify", /^Verified/);
  await checkDeedEvidence(page, demo);
  await seeOnScreen(page, "deed", /^Verified$/);
  await seeOnScreen(page, "deed", /Juniper County \(invented\)/);
  await page.getByLabel("New price").fill("1");
  await take("deed/change", /^Altered/);
  await seeOnScreen(page, "deed", /^Altered$/);
  assert.equal(
    await page.evaluate(() => document.activeElement?.textContent),
    "Forge and verify",
    "it keeps the focus",
  );

  const follow = page.locator('[data-step="follow"] .terminal__commands');
  const beforeRestart = await follow.getByText("--ledger").locator("..").textContent();
  await page.locator("#insider").evaluate((insider) => scrollBy(0, insider.getBoundingClientRect().top - 300));
  await take("insider/edit", /The database accepted your edit/);
  assert.deepEqual(await foldedChapters(page), [], "a finished chapter stays open while it is in sight");
  await takeStepInPlace(
    page,
    "insider/ask",
    /^Tampering.*Record \d+ of the register “land”.*Eleanor Whitfield.*Victor Crane/,
  );
  assert.deepEqual(await foldedChapters(page), ["deed"]);
  await page.locator("#insider").getByText("Why are backups not enough?").waitFor();
  await seeOnScreen(page, "insider", /differs from the audit trail/);
  await take("insider/repair", /^Repaired.*Eleanor Whitfield/);
  await seeOnScreen(page, "insider", /Eleanor Whitfield/);

  await page.evaluate(() => document.body.style.setProperty("overflow-anchor", "none")); // as in browsers that lack it
  await takeStepInPlace(page, "video/verify", /^Verified/);
  assert.deepEqual(await foldedChapters(page), ["deed", "insider"]);
  await page.getByRole("slider").fill("7");
  await take("video/cut", /Missing: 0:07 to 0:11/);
  await seeOnScreen(page, "video", /0:07/);
  await playThroughGap(page.locator(".player"));

  await takeStepInPlace(page, "sale/apply", /Still to sign: Sam Okafor, Ruth Chen/);
  await take("sale/accept", /Still to sign: Ruth Chen/);
  await take("sale/register", /^Registered/);
  await page.locator(".title__owner").getByText("Sam Okafor").waitFor();
  await seeOnScreen(page, "sale", /Sam Okafor/); // only staff can see names
  assert.deepEqual(await page.context().cookies(), [], "a screen signs nobody in");
  const outcomes = await page.locator(".outcome").allTextContents();
  await page.locator("#sale").getByRole("link", { name: "Open this page" }).click();
  await page.waitForURL(/\/records\//);
  await page.getByText("Sam Okafor").first().waitFor(); // only staff can see names
  await page.getByRole("link", { name: "Back to the tour" }).click();
  await page.locator(".title__owner").waitFor();
  await page.context().clearCookies(); // not earlier, since the portal would cover its page with the end of the session
  assert.deepEqual(await foldedChapters(page), ["deed", "insider", "video"], "the folds outlast the page");
  await page.getByRole("link", { name: "Forge a deed" }).click();
  await page.locator("del").getByText("$285,000").waitFor();
  assert.deepEqual(await page.locator(".outcome").allTextContents(), outcomes, "the results outlast the page");
  await page.getByRole("button", { name: "Sell it back" }).click();
  await page.getByText("You are Sam Okafor, the seller").waitFor();

  await take("guard/begin", /^200 rows signed/);
  await take("guard/edit", /^Alarm.*Account 3 changed in the column “value”/);
  await seeOnScreen(page, "guard", /1 open alarm/);
  await take("guard/acknowledge", /^Acknowledged/);
  await take("guard/prove", /^Verified.*account 3 had the value \$285,000/);
  const row = await page.getByRole("link", { name: "Save the proof" }).getAttribute("href");
  assert.deepEqual((await (await fetch(url + row)).json()).values, { account: "3", value: "285000" });

  await take("offline/follow", /^Verified/);
  assert.equal(await follow.getByText("--ledger").locator("..").textContent(), beforeRestart);
  assert.equal(await page.locator('#offline .chain [data-status="pass"]').count(), 5);
  await seeOnScreen(page, "offline", /^Verified$/);
  const earlierVerdict = await findScreen(page, "offline").locator(".verdict").elementHandle();
  await take("offline/stop", /^Verified/);
  await earlierVerdict?.waitForElementState("hidden");
  await seeOnScreen(page, "offline", /^Verified$/);
  assert.equal((await fetch(`${url}/v1/status`)).status, 503);

  await take("network/plan", /^The network can lose 2 nodesIt also survives the loss of any region/);
  await page.getByRole("combobox", { name: "Agencies" }).selectOption("4");
  await page.getByRole("combobox", { name: "Regions" }).selectOption("2");
  assert.equal(await page.locator(".terminal[open]").count(), 0);
  await page.locator('#network [data-step="plan"] .terminal > summary').click();
  await page.locator("#network .terminal__commands").getByText("county,court,police,state").waitFor();
  await takeStepInPlace(page, "network/plan", /^The network can lose 1 nodeIt stops if its largest region fails/);
  assert.equal(await page.locator(".region").count(), 2);
  await takeStepInPlace(page, "network/files", /^\d+ files written/);
  const lastStep = page.locator('#network [data-step="run"]');
  if (await hasGeth()) await take("network/run", /^4 nodes produced blocks/);
  else {
    await lastStep.getByText(/^This step needs geth.*attestry install geth/).waitFor();
    assert.equal(await lastStep.locator('button[aria-disabled="false"], .step__mark svg, .outcome').count(), 0);
  }
  await page.locator('.contents [href="#network"][data-done="true"]').waitFor();
  assert.equal(await page.locator('.contents [data-done="true"]').count(), 7);
  await checkHeight(page, 4000);
  await look(page, "tour-desktop");

  await page.setViewportSize(widths.phone);
  await page.getByRole("button", { name: "Español" }).click();
  await page.getByText("La prueba valió sin el servidor.").click();
  await take("offline/start", /vuelve a estar en marcha/);
  await take("network/files", /^(Los|\d+) archivos/);
  await checkHeight(page, 5500);
  await look(page, "tour-phone");
  await reloadAndUnfold(page);
  await look(page, "tour-phone-unfolded");
  await page.setViewportSize(widths.desktop);
  await look(page, "tour-desktop-unfolded");

  await page.getByRole("button", { name: "Un nacimiento" }).click();
  await page.getByText("Larkspur County Hospital").waitFor(); // only staff can see this
  assert.match(await page.locator(".demo-banner").innerText(), /^DEMO Un condado inventado[^\n]*$/);
  await page.goto(new URL("/status", tour).href);
  await page.getByText("Juniper County (invented)").waitFor();
  await screenshot(page, "tour-status");
}

/** The first chapter shows this deed's own hash, block and stored file. */
async function checkDeedEvidence(page: Page, demo: TestDemo): Promise<void> {
  const hash = encodeHex(sha256(readFileSync(join(demo.data, "files/deed.txt"))));
  assert.equal(await page.locator('#deed [data-link="content"] code').textContent(), hash);
  assert.equal(await page.locator('#deed .chain [data-status="pass"]').count(), 5);

  const { checks } = (await demo.ask("chapters/deed/verify", "POST")).at(-1).value;
  const { block } = checks.find(({ name }: Check) => name === "anchors").facts;
  assert.equal(await page.locator("#deed .chain__block").textContent(), `Block ${block}`);

  const { storedCopy } = (await demo.ask("chapters/deed")).view;
  assert.equal(await page.locator(".stored-copy .bytes").textContent(), `${storedCopy.excerpt}…`);
}

async function takeShortTour(t: TestContext, { tour }: TestDemo): Promise<void> {
  const page = await openPage(t, tour, { width: "phone" });
  if (page === undefined) return;
  await page.getByRole("link", { name: "Start the five-minute tour" }).click();
  for (const name of ["Next: Edit the database", "Next: Cut a video"])
    await page.locator(":target").getByRole("link", { name }).click();
  await page.locator("#video:target + #more").waitFor();
  const chapters = page.locator(".chapter:has(h2 .number)");
  assert.deepEqual(await chapters.locator("h2 .number").allInnerTexts(), ["1", "2", "3"]);
  assert.equal(await chapters.locator("[data-step]").count(), 7);
  const wordCount = (await chapters.allInnerTexts()).join(" ").split(/\s+/).length;
  t.diagnostic(`The five-minute path has ${wordCount} words.`);
  assert.ok(wordCount <= 500, `${wordCount} words take more than half of the time, at 200 a minute`);
  for (const vehicle of ["drone", "bus"]) {
    await page
      .locator("#video")
      .getByRole("button", { name: `A ${vehicle}` })
      .click();
    await page.waitForURL(/\/vault\/\w+/);
    await page.getByRole("heading", { level: 1, name: vehicle }).waitFor();
    await page.getByRole("link", { name: "Back to the tour" }).click();
    await page.locator("#video").waitFor();
  }
}

async function readMail(t: TestContext, { tour }: TestDemo): Promise<void> {
  const page = await openPage(t, tour);
  if (page === undefined) return;
  const text = '<img src="/x"> https://other.example/ and http://localhost:1/help#top.';
  const mail = { time: "2026-01-05T17:00:00Z", to: ["a@example.org"], subject: "<b>Subject</b>", text };
  await page.route("**/tour/api/mail", (route) => route.fulfill({ json: [mail] }));
  await page.getByRole("link", { name: "Outbox" }).click();
  await page.getByText(mail.subject).waitFor();
  const elements = page.locator(".mail > p *");
  assert.deepEqual(await elements.allTextContents(), [`${new URL(tour).origin}/help#top`], "only its own link");
}

function findScreen(page: Page, chapter: string): FrameLocator {
  return page.frameLocator(`#${chapter} iframe`);
}

/** Waits for the text on the portal's page that the chapter shows. */
async function seeOnScreen(page: Page, chapter: string, text: RegExp): Promise<void> {
  await findScreen(page, chapter).getByText(text).filter({ visible: true }).first().waitFor();
  await screenshot(page, `tour-${chapter}`, { fullPage: false });
}

function findStep(page: Page, name: string): Locator {
  const [chapter, step] = name.split("/");
  return page.locator(`#${chapter} [data-step="${step}"]`);
}

async function takeStep(page: Page, name: string, outcome: RegExp): Promise<void> {
  await findStep(page, name).locator('button[type="submit"]').click();
  await checkOutcome(page, name, outcome);
}

async function checkOutcome(page: Page, name: string, outcome: RegExp): Promise<void> {
  const item = findStep(page, name);
  assert.match((await item.locator(".outcome").textContent()) ?? "", outcome, name);
  assert.match((await item.locator(".terminal__commands").textContent()) ?? "", /^(cd .*\n)(\.\/[a-z-]+\b.*\n)+$/);
}

function foldedChapters(page: Page): Promise<string[]> {
  return page.locator(".chapter:has(> details:not([open]))").evaluateAll((all) => all.map(({ id }) => id));
}

async function checkHeight(page: Page, most: number): Promise<void> {
  const height = await page.evaluate(() => document.documentElement.scrollHeight);
  assert.ok(height <= most, `the finished tour is ${height} pixels long`);
}

/** Scrolls to the step's chapter, and checks that taking the step does not move it on the screen. */
async function takeStepInPlace(page: Page, name: string, outcome: RegExp): Promise<void> {
  const chapter = page.locator(`#${name.split("/")[0]}`);
  const button = findStep(page, name).locator('button[type="submit"][aria-disabled="false"]');
  await button.waitFor();
  await chapter.evaluate((element) => element.scrollIntoView());
  await button.dispatchEvent("click"); // `click` scrolls the page itself whenever it has to try again
  await checkOutcome(page, name, outcome);
  const top = await chapter.evaluate((element) => element.getBoundingClientRect().top);
  assert.ok(Math.abs(top) < 2, `the chapter moved by ${top} pixels`);
}

/** After a reload the same chapters are folded, even before the demo answers, and the keyboard opens each of them. */
async function reloadAndUnfold(page: Page): Promise<void> {
  const folded = await foldedChapters(page);
  assert.deepEqual(folded, ["deed", "insider", "video", "sale", "offline", "guard"]);
  const answer = Promise.withResolvers<void>();
  await page.route("**/tour/api/demo", (route) => answer.promise.then(() => route.continue()));
  await page.reload();
  assert.deepEqual(await foldedChapters(page), folded);
  answer.resolve();
  await page.getByRole("heading", { name: /^Corte cuatro segundos de un video ?, hecho$/ }).waitFor();
  await page.locator(".start__button").focus();
  for (const name of folded) {
    await tabTo(page, `#${name} > details > summary`);
    await checkFocusShows(page);
    await page.keyboard.press("Enter");
  }
  assert.deepEqual(await foldedChapters(page), []);
}

/** The cut copy plays, shows where its gap is, and has pictures again after it. */
async function playThroughGap(player: Locator): Promise<void> {
  const video = player.locator("video");
  // The player starts two seconds before the gap.
  await player.page().waitForFunction(() => document.querySelector("video")?.currentTime === 5);
  await video.evaluate((element: HTMLVideoElement) => {
    element.playbackRate = 2;
    return element.play();
  });
  await player.locator(".player__gap").waitFor();
  await player.page().waitForFunction(() => (document.querySelector("video")?.currentTime ?? 0) > 11.5);
  const { width, error } = await video.evaluate((element: HTMLVideoElement) => {
    element.pause();
    return { width: element.videoWidth, error: element.error };
  });
  assert.deepEqual([width, error], [640, null]);
}
