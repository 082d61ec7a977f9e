/** The demo's first start: the portal is still being built, and the tour opens before the map is complete. */
import "../../demo/build.ts"; // builds the tour's page, which a fresh clone lacks
import assert from "node:assert/strict";
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type DemoOptions, type RunningDemo, startDemo } from "@attestry/demo";
import { distFolder } from "../../portal/build.ts";
import { builtPortal, look, openPage } from "../../portal/test-kit/browser.ts";
import { temporaryHome } from "../test-kit/program.ts";
import { commands } from "./program.ts";
import { runCaptured } from "./run-captured.ts";

/** The demo removes these from its process, but the test kits read them. */
const testVariables = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => name.startsWith("ATTESTRY_TEST_")),
);

interface PausedDemo extends RunningDemo {
  readonly data: string;
  /** The messages of the failures that the terminal would show. */
  readonly failures: readonly string[];
  /** Resolves when the background work has reached its pause. */
  readonly paused: Promise<void>;
  /** Continues the background work. With a `problem`, its next command fails. */
  resume(problem?: string): void;
}

/** Starts a demo whose background work pauses before the first court order. The portal appears while the county is created. */
async function startPausedDemo(t: TestContext): Promise<PausedDemo> {
  await builtPortal();
  const home = temporaryHome(t);
  const [data, portal] = [join(home, "county"), join(home, "portal")];
  const [portalBuild, pause] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const resumption = Promise.withResolvers<string | undefined>();
  const failures: string[] = [];

  const run: DemoOptions["run"] = async (args) => {
    if (args.includes("files/body-camera.mp4") && args[0] === "record") {
      symlinkSync(distFolder, portal);
      portalBuild.resolve();
    }
    if (args.includes("CV-17")) {
      pause.resolve();
      const problem = await resumption.promise;
      if (problem !== undefined) return { code: 3, printed: problem };
    }
    return runCaptured(commands, args);
  };

  const demo = await startDemo({
    data,
    port: 0,
    portal,
    portalBuild: portalBuild.promise,
    program: [process.execPath],
    run,
    hasGeth: async () => false,
    onFilling() {},
    onFailure: ({ message }) => void failures.push(message),
  });
  Object.assign(process.env, testVariables);
  return { ...demo, data, failures, paused: pause.promise, resume: resumption.resolve };
}

async function stop(demo: PausedDemo): Promise<void> {
  const closing = demo.close();
  demo.resume();
  await closing;
  process.chdir(import.meta.dirname); // the demo has entered its folder, which is removed next
}

test("the tour works while the map is being prepared, and then shows the complete map", async (t) => {
  const demo = await startPausedDemo(t);
  await using _ = { [Symbol.asyncDispose]: () => stop(demo) };

  await t.test("the server has the portal that was built after its start", async () => {
    assert.equal((await fetch(`${demo.url}/sw.js`)).status, 200);
  });

  await t.test("in a browser", async (t) => {
    const page = await openPage(t, demo.tour);
    if (page === undefined) return;
    const notice = page.locator(".notice");
    await notice.getByText("are being prepared").waitFor();
    await page.locator('#video [data-step="verify"] button[aria-disabled="false"]').click();
    await page.locator("#video .outcome").getByText("Verified").first().waitFor();
    await page.getByRole("button", { name: "Español" }).click();
    await notice.getByText("Se están preparando").waitFor();
    await look(page, "tour-preparing");

    await page.locator(".county").scrollIntoViewIfNeeded();
    demo.resume();
    await page.locator('.map__parcel[data-mark="frozen"]').first().waitFor();
    assert.equal(await notice.innerText(), "");
  });
});

test("a failure in the background is shown in the tour and in the terminal", async (t) => {
  const demo = await startPausedDemo(t);
  await using _ = { [Symbol.asyncDispose]: () => stop(demo) };
  await demo.paused;

  await t.test("in a browser", async (t) => {
    const page = await openPage(t, demo.tour);
    if (page === undefined) return;
    await page.getByText("are being prepared").waitFor();
    demo.resume("The disk is full.");
    await page.getByText(/could not be completed.*The disk is full/).waitFor();
    await look(page, "tour-not-prepared");
  });

  demo.resume("The disk is full.");
  assert.equal((await (await fetch(`${demo.url}/tour/api/office`)).json()).state, "failed");
  assert.match(demo.failures.join("\n"), /^Cannot create the county.*The disk is full\.$/);
});

test("a stop during the background work reports no failure, and leaves the county marked as unfinished", async (t) => {
  const demo = await startPausedDemo(t);
  await demo.paused;
  await stop(demo);

  assert.deepEqual(demo.failures, []);
  assert.deepEqual(JSON.parse(readFileSync(join(demo.data, "attestry-demo.json"), "utf8")).chapters, []);
});
