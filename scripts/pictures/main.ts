// `npm run pictures [-- NAME…]`: makes the manual's pictures from a new demo county. Needs Chromium, ffmpeg and pdftoppm.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { startDemo } from "../../packages/cli/test-kit/demo.ts";
import { temporaryHome } from "../../packages/cli/test-kit/program.ts";
import { buildIfNeeded } from "../../packages/portal/build.ts";
import { launchBrowser, openTour } from "./browser.ts";
import { scenes } from "./scenes.ts";

const folder = join(import.meta.dirname, "../../docs/pictures");
const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(scenes);

/** The package ships the pictures. With 256 colors, they have less than half the size. */
function savePicture(name: string, png: Uint8Array): void {
  const filter = "split[a][b];[a]palettegen=reserve_transparent=0[colors];[b][colors]paletteuse=dither=none";
  const args = ["-v", "error", "-y", "-i", "-", "-vf", filter, "-compression_level", "9", join(folder, `${name}.png`)];
  execFileSync("ffmpeg", args, { input: png });
}

test("the manual's pictures", async (t) => {
  const unknown = names.filter((name) => !Object.hasOwn(scenes, name));
  if (unknown.length > 0) throw new Error(`No picture ${unknown}. There are: ${Object.keys(scenes).join(", ")}.`);
  await buildIfNeeded();
  const demo = await startDemo(t, { home: temporaryHome(t), ownProcess: true });
  await demo.ask("office"); // answers once the county is complete
  const browser = await launchBrowser();
  t.after(() => browser.close());
  for (const [name, scene] of Object.entries(scenes).filter(([name]) => names.includes(name)))
    await t.test(name, async (t) => {
      const page = await openTour(browser, demo);
      t.after(() => page.context().close());
      savePicture(name, await scene(page, demo));
    });
});
