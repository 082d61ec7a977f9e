/** No page says "in force" from an old answer: it asks again, and says when it asked. */
import assert from "node:assert/strict";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import type { Locator, Page } from "playwright-core";
import { sampleCases } from "../../core/test-kit/runs.ts";
import { officeAt, paper, startInstruments } from "../../registers/test-kit/counter.ts";
import { codeAddressOf, openCourt } from "../../registers/test-kit/court.ts";
import { temporaryFolder } from "../../server/test-kit/notary.ts";
import { look, openPage, startPortal } from "../test-kit/browser.ts";
import { register, relationTo, type TestFile, testFile } from "../test-kit/records.ts";
import { createZip } from "./zip.ts";

const api = "**/v1/**";
const minuteMs = 60_000;

const occasions: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  "returns to the foreground": (page) =>
    page.evaluate(() => document.dispatchEvent(new Event("visibilitychange", { bubbles: true }))),
  "returns from the back/forward cache": (page) =>
    page.evaluate(() => dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }))),
  "gets its network back": (page) => page.evaluate(() => dispatchEvent(new Event("online"))),
  "stays visible for a minute": (page) => page.clock.fastForward(minuteMs),
};

/** The answer stays, with its time, while requests hang and after they fail. The page recovers with the network. */
async function checkAnswerStays(page: Page, answer: Locator): Promise<void> {
  await answer.waitFor();
  const context = page.context();
  const failure = page.getByText("Could not ask again.");
  const readTime = () => page.locator("[data-asked] time").first().getAttribute("datetime");
  const time = await readTime();

  const { promise: signalLost, resolve: loseSignal } = Promise.withResolvers<void>();
  await context.route(api, (route) => signalLost.then(() => route.abort()));
  await Promise.all([context.waitForEvent("request"), page.clock.fastForward(10 * minuteMs)]);
  assert.ok(await answer.isVisible());
  loseSignal();
  await failure.waitFor();
  assert.deepEqual([await answer.isVisible(), await readTime()], [true, time]);
  await look(page, "answer-stays");

  await context.unrouteAll();
  await page.clock.fastForward(minuteMs);
  await failure.waitFor({ state: "detached" });
  assert.ok(await answer.isVisible());
}

test("every page that says “in force” asks again, and stops saying it without a new answer", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url, { width: "phone" });
  if (page === undefined) return;
  await page.clock.install();
  const context = page.context();

  const { index, file } = await register(server);
  const court = await openCourt(server);
  await court.enter("PO-1");
  const admin = createRegisterClient({ url: server.url, token: server.token });
  await admin.importRecords("land", { records: [{ number: "1", holders: [{ name: "Ida Owner", share: [1, 1] }] }] });
  const office = officeAt(server.url, await startInstruments(server));
  const { number } = await office.record(await paper("A deed"), "deed", "WREN, OTTO", "LUND, ED");
  const copy = await office.clerk.paper(number, "certified-copy");

  const pages: Readonly<Record<string, () => Promise<unknown>>> = {
    "a court order": async () => page.goto(codeAddressOf(await court.issueCopy("PO-1")).href),
    "an extract or certificate": () => page.goto(`${server.url}/registers/land/extracts/1?version=1`),
    "a certified copy": () => page.goto(codeAddressOf(copy).href),
    "an entry": () => page.goto(`${server.url}/entry/${index}`),
    "a printed address": () => page.goto(`${server.url}/search?subject=deed+4711`),
    "a checked file": async () => {
      await page.goto(server.url);
      await page.locator(".file-drop input").first().setInputFiles(file);
    },
  };
  const inForce = page.locator("[data-standing=in_force]");
  const askedAt = page.locator("[data-asked] time");

  for (const [name, open] of sampleCases(Object.entries(pages), 2))
    await t.test(name, async () => {
      await context.unrouteAll();
      await open();
      await inForce.waitFor();
      await look(page, `asked-${name.split(" ").at(-1)}`);
      const firstTime = await askedAt.getAttribute("datetime");
      await page.clock.fastForward(minuteMs);
      await askedAt.and(page.locator(`:not([datetime="${firstTime}"])`)).waitFor();

      for (const occasion of Object.values(occasions)) {
        await context.route(api, (route) => route.abort());
        await occasion(page);
        await inForce.waitFor({ state: "detached" });
        assert.equal(await page.getByText("Checked on").count(), 0);
        await context.unrouteAll();
        await occasion(page);
        await inForce.waitFor();
      }

      // In a dead zone, a request neither succeeds nor fails.
      await context.route(api, () => {});
      await page.clock.fastForward(10 * minuteMs);
      await inForce.waitFor({ state: "detached", timeout: 10_000 });
    });

  await t.test("a file that was moved keeps its verdict, but is no longer called in force", async (t) => {
    await context.unrouteAll();
    const path = join(temporaryFolder(t), file.name);
    writeFileSync(path, file.buffer);
    await page.goto(server.url);
    await page.locator(".file-drop input").first().setInputFiles(path);
    await inForce.waitFor();
    rmSync(path);
    await page.clock.fastForward(minuteMs);
    await page.locator(".verdict[data-outcome=verified][data-standing=unknown]").waitFor();

    // A request that throws does not end the asking.
    for (const _ of [1, 2]) {
      const time = await askedAt.nth(1).getAttribute("datetime");
      await page.clock.fastForward(minuteMs);
      await askedAt
        .nth(1)
        .and(page.locator(`:not([datetime="${time}"])`))
        .waitFor();
    }
  });
});

test("a court order's page follows the order, and tells no connection from an unknown code", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url, { width: "phone" });
  if (page === undefined) return;
  await page.clock.install();
  const court = await openCourt(server);
  await court.enter("PO-1");
  const address = codeAddressOf(await court.issueCopy("PO-1"));
  const shows = (name: string | RegExp) => page.getByRole("heading", { name, exact: true }).waitFor();
  const returnToPage = () => occasions["returns to the foreground"]?.(page);

  await page.goto(address.href);
  await shows("In force");

  await page.context().route(api, (route) => route.fulfill({ status: 503 }));
  await returnToPage();
  await shows("No connection to the court");
  assert.match(await page.locator("[data-asked]").innerText(), /^Last tried on /);
  await page.locator(".site-header__languages [lang=es]").click();
  await shows("Sin conexión con el tribunal");
  await look(page, "order-no-connection-es");
  await page.context().unrouteAll();

  await court.take("PO-1", "set-aside");
  await page.goto(`${address}&lang=en`);
  await shows(/^Vacated/);
  await checkAnswerStays(page, page.getByRole("heading", { name: /^Vacated/ }));

  const code = address.searchParams.get("order") ?? "";
  address.searchParams.set("order", `${code.startsWith("a") ? "b" : "a"}${code.slice(1)}`);
  await page.goto(`${address}&lang=en`);
  await shows("Unknown code");
  await look(page, "order-unknown-code");
  await checkAnswerStays(page, page.getByRole("heading", { name: "Unknown code" }));
});

test("every page keeps saying that a document has ended when the signal drops", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url, { width: "phone" });
  if (page === undefined) return;
  await page.clock.install();

  const revoked = await register(server);
  await register(server, { claims: { relation: relationTo(revoked, "revokes", "Recorded twice") } });
  const { record, clerk } = officeAt(server.url, await startInstruments(server));
  const { number } = await record(await paper("LIEN"), "lien", "PINE, JO", "ACME");
  await clerk.correct(number, { version: 1, note: "Struck", voidedBy: "77", refersOutside: true });
  await clerk.paper(number, "certified-copy");
  const drop = async (...files: TestFile[]): Promise<void> => {
    await page.goto(server.url);
    await page.locator(".file-drop input").first().setInputFiles(files);
  };

  const pages: Readonly<Record<string, () => Promise<unknown>>> = {
    "an extract": () => page.goto(`${server.url}/registers/instruments/extracts/${number}?version=2`),
    "a certified copy": () => page.goto(`${server.url}/registers/instruments/copies/${number}?version=2`),
    "an entry": () => page.goto(`${server.url}/entry/${revoked.index}`),
    "a checked file": () => drop(revoked.file),
    "a checked file with its proof": () => drop(revoked.file, revoked.proof),
  };
  const ended = page.locator("[data-standing=ended]");
  for (const [name, open] of sampleCases(Object.entries(pages), 2))
    await t.test(name, async () => {
      await open();
      await checkAnswerStays(page, ended);
    });

  await t.test("an archive keeps its revoked document, and no longer calls the other in force", async () => {
    const { file } = await register(server, { name: "other.pdf" });
    const zip = await createZip(
      [revoked.file, file].map(({ name, buffer }) => ({ name, content: new Blob([new Uint8Array(buffer)]) })),
    );
    await drop(testFile("deeds.zip", await zip.bytes()));
    const inForce = page.locator("li[data-standing=in_force]");
    await inForce.waitFor();

    await page.context().route(api, (route) => route.abort());
    await page.clock.fastForward(60 * minuteMs);
    await ended.getByText("Could not ask again.").waitFor();
    assert.equal(await inForce.count(), 0);
  });
});
