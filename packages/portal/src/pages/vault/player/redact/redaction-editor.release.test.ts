/** A custodian covers a face and mutes a name in the portal, and a stranger checks the copy. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { parseProofFile } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { ffmpeg, withoutFfmpeg } from "../../../../../../agent/test-kit/videos.ts";
import { startVaultServer } from "../../../../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../../../../vault/test-kit/sample-vault.ts";
import { builtPortal, checkAccessibility, openBrowser, openPage, screenshot } from "../../../../../test-kit/browser.ts";
import {
  coverMovingFace,
  drag,
  filmMovingFace,
  makeCopy,
  openEditor,
  showsFace,
} from "../../../../../test-kit/redact.ts";
import { sessionOf } from "../../../../../test-kit/staff.ts";

async function enter(t: TestContext, name: string, type: string, make: (path: string) => void) {
  if ((await openBrowser(t)) === undefined) return undefined;
  const [server, folder] = [await startVaultServer(t, { portal: await builtPortal() }), temporaryFolder(t)];
  make(join(folder, name));
  assert.ok(showsFace(join(folder, name)));
  const { id } = await server.store(readFileSync(join(folder, name)), { subject: `unit-12/${name}`, type });
  const page = await openPage(t, `${server.url}/vault/${id}`, await sessionOf(server, "R. Diaz", "custodian"));
  assert.ok(page);
  const vault = createVaultClient({ url: server.url, token: server.token });
  /** Saves a release and its proof, and returns the release's path. */
  async function save(release: string): Promise<string> {
    const { objects } = await vault.find({ subject: `${(await vault.object(release)).subject}.proof` });
    const path = join(folder, `released-${name}`);
    for (const [ref, file] of [
      [release, path],
      [objects[0]?.id ?? "", `${path}.proof`],
    ] as const)
      writeFileSync(file, Buffer.concat(await Array.fromAsync(await vault.read(ref, "testing"))));
    return path;
  }
  return { server, page, save };
}

test("a moving face is covered by pointer, and the verdict says whose word the rest is", {
  skip: withoutFfmpeg,
}, async (t) => {
  const entered = await enter(t, "cam.mp4", "video/mp4", filmMovingFace);
  if (entered === undefined) return;
  const { server, page, save } = entered;
  const path = await save(await coverMovingFace(page));
  assert.equal(showsFace(path), false);

  await page.locator("[data-saving=saved]").waitFor();
  await page.getByRole("button", { name: "Close the copy" }).click();
  await page.locator(".redact__result").waitFor({ state: "detached" });
  await page.reload(); // the draft outlasts the page
  await openEditor(page);
  await page.getByRole("slider", { name: "Moment in the recording" }).fill("1.5");
  await page.getByRole("button", { name: "Mute from here" }).click();
  await page.getByRole("button", { name: "Create the redacted copy" }).click();
  const mute = page.getByRole("group", { name: "Muted range 1" });
  await mute.getByText("Give a reason").waitFor();
  await mute.getByLabel("Reason").fill("<b>a name</b>");
  await checkAccessibility(page);
  const second = await save(await makeCopy(page));
  await screenshot(page, "vault-redact");
  const { recipe } = parseProofFile(readFileSync(`${second}.proof`)).statement;
  assert.deepEqual(
    [recipe?.boxes[0]?.moments.map(({ at }) => at), recipe?.mutes],
    [[0, 3.9], [{ reason: "<b>a name</b>", from: 1.5, to: 3.5 }]],
  );

  const stranger = await openPage(t, server.url);
  assert.ok(stranger);
  await stranger
    .locator("input[type=file]")
    .first()
    .setInputFiles([second, `${second}.proof`]);
  await stranger.getByRole("heading", { name: "Verified: a redacted copy" }).waitFor();
  await stranger.getByText("“R. Diaz” claims to have only redacted “unit-12/cam.mp4”.").waitFor();
  await stranger.getByText("Covered in black, up to 15% of the picture: throughout. Reason: a minor").waitFor();
  await stranger.getByText("Muted: 0:01.5 to 0:03.5. Reason: <b>a name</b>").waitFor();
  await screenshot(stranger, "verify-recipe");
});

test("a face in a photo is covered by keyboard", { skip: withoutFfmpeg }, async (t) => {
  const picture = "color=green:s=200x100,drawbox=88:40:40:20:red:fill";
  const entered = await enter(t, "scene.png", "image/png", (path) =>
    ffmpeg("-f", "lavfi", "-i", picture, "-frames:v", "1", path),
  );
  if (entered === undefined) return;
  const { page, save } = entered;
  await openEditor(page);
  await page.getByRole("button", { name: "Add a box" }).click();
  await page.locator("#box-0:focus").waitFor();
  for (const key of ["ArrowRight", "Shift+ArrowRight"])
    for (let count = 0; count < 3; count++) await page.keyboard.press(key);
  await page.getByRole("button", { name: "Box 1: 43% from the left, 35% from the top, 23% wide" }).waitFor();
  await page.getByLabel("Reason").fill("a witness");
  assert.equal(showsFace(await save(await makeCopy(page))), false);
});

test("the keys step, skip, set ends and undo; a held box follows the pointer; the copy is made without the page", {
  skip: withoutFfmpeg,
}, async (t) => {
  const entered = await enter(t, "cam.mp4", "video/mp4", filmMovingFace);
  if (entered === undefined) return;
  const { server, page, save } = entered;
  await openEditor(page);
  const pressKeys = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const showsTime = (text: string) => page.locator(".redact__time", { hasText: text }).waitFor();
  await page.getByRole("list", { name: "Timeline" }).getByText("Sound").waitFor();
  await page.getByRole("slider", { name: "Moment in the recording" }).focus();
  await pressKeys(".", ".", "ArrowRight", ",");
  await showsTime("0:00.201 /");
  await pressKeys("m", ".", "o");
  const muteEnd = page.getByRole("group", { name: "Muted range 1" }).getByLabel("To", { exact: true });
  await page.getByRole("button", { name: "Muted range 1: go to its beginning" }).waitFor();
  assert.equal(await muteEnd.inputValue(), "0:00.301");
  await pressKeys("Control+z");
  assert.equal(await muteEnd.inputValue(), "0:02.201");
  await pressKeys("Control+y");
  assert.equal(await muteEnd.inputValue(), "0:00.301");
  await pressKeys("l");
  await showsTime("0:04.0");
  await pressKeys("j", "+");
  await showsTime("0:00.000 /");

  await drag(page, [0.02, 0.2], [0.38, 0.8]);
  await page.getByLabel("Play slowly while I hold a box").check();
  assert.equal(await page.getByLabel("Speed").inputValue(), "0.25");
  await page.getByLabel("Speed").selectOption("1");
  const layer = page.locator(".redact__layer");
  await layer.evaluate((element) => element.scrollIntoView({ block: "center", behavior: "instant" }));
  const { x, y, width, height } = (await layer.boundingBox()) ?? assert.fail("no picture");
  await page.mouse.move(x + 0.2 * width, y + 0.5 * height);
  // The pointer moves with each drawing, so that it keeps up with the face on a busy machine too.
  await layer.evaluate((element) => {
    const video = document.querySelector(".redact__stage video") as HTMLVideoElement;
    const follow = (): void => {
      const { left, top, width: across, height: down } = element.getBoundingClientRect();
      const clientX = left + (0.2 + 0.15 * video.currentTime) * across;
      element.dispatchEvent(new PointerEvent("pointermove", { clientX, clientY: top + 0.5 * down }));
      if (!video.ended) requestAnimationFrame(follow);
    };
    video.addEventListener("play", follow, { once: true });
  });
  await page.mouse.down();
  await page.waitForFunction(() => document.querySelector<HTMLVideoElement>(".redact__stage video")?.ended);
  await page.mouse.move(x + 0.8 * width, y + 0.5 * height);
  await page.mouse.up();
  await page.getByRole("group", { name: "Box 1" }).getByLabel("Reason").fill("a minor");
  await page.getByRole("group", { name: "Muted range 1" }).getByLabel("Reason").fill("a name");
  await page.locator("[data-saving=saved]").waitFor();
  await checkAccessibility(page);
  await screenshot(page, "vault-redact-editor");
  const started = page.waitForResponse(
    (response) => response.request().method() === "POST" && response.url().endsWith("/redaction-job"),
  );
  await page.getByRole("button", { name: "Create the redacted copy" }).click();
  await started;
  const address = page.url();
  await page.goto(server.url);

  await page.goto(address);
  await openEditor(page);
  const link = await page.getByRole("link", { name: "Open the copy’s page" }).getAttribute("href");
  const path = await save(link?.split("/").at(-1) ?? "");
  assert.equal(showsFace(path), false);
  const { length = 0 } = parseProofFile(readFileSync(`${path}.proof`)).statement.recipe?.boxes[0]?.moments ?? [];
  assert.ok(length > 1 && length < 135, `${length} positions`);
});
