/** The portal's page within the tour, when a file or a step fails. */
import { test } from "node:test";
import { buildIfNeeded } from "../../portal/build.ts";
import { openPage, screenshot } from "../../portal/test-kit/browser.ts";
import { startDemo } from "../test-kit/demo.ts";
import { temporaryHome } from "../test-kit/program.ts";

test("the tour's screen never shows an earlier file's verdict", async (t) => {
  await buildIfNeeded();
  const { tour } = await startDemo(t, { home: temporaryHome(t) });

  for (const [lost, path, notice] of [
    ["file", "files/changed.txt", "The file could not be checked here"],
    ["step", "chapters/deed/change?*", "Waiting for the file"],
  ] as const)
    await t.test(`if the forged deed's ${lost} is lost`, async (subtest) => {
      const page = await openPage(subtest, tour);
      if (page === undefined) return;
      const screen = page.locator("#deed .screen");
      const take = (step: string): Promise<void> =>
        page.locator(`#deed [data-step="${step}"] button[aria-disabled="false"]`).click();
      async function seeVerdict(verdict: string): Promise<void> {
        await screen.locator("iframe").waitFor();
        await screen.frameLocator("iframe").getByRole("heading", { name: verdict, exact: true }).waitFor();
      }
      async function forgeInVain(): Promise<void> {
        await page?.route(`**/tour/api/${path}`, (route) => route.abort(), { times: 1 });
        await take("change");
        if (lost === "step") await page?.getByText("That did not work").waitFor();
        await screen.locator("iframe").waitFor({ state: "hidden" });
        await screen.getByText(notice).waitFor();
      }

      await take("verify");
      await seeVerdict("Verified");
      await forgeInVain();
      await screenshot(page, `tour-lost-${lost}`, { fullPage: false });
      await take("change");
      await seeVerdict("Altered");
      await page.getByLabel("New price").fill("285000"); // the true price
      await forgeInVain();
    });
});
