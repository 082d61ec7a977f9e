/** A case's folder with its manifest, in a real Chromium: dropped as it is, and as a ZIP archive. */
import assert from "node:assert/strict";
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run } from "../../../../cli/test-kit/program.ts";
import { testZip } from "../../../../core/test-kit/containers.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { openPage, screenshot, startPortal } from "../../../test-kit/browser.ts";
import { dropPaths } from "../../../test-kit/drag.ts";

test("a file that was removed with its proof is missed, and an added one is named", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const home = temporaryFolder(t);
  const at = (name: string): string => join(home, name);
  mkdirSync(at("case/photos"), { recursive: true });
  for (const name of ["case/deed.txt", "case/photos/4.jpg"]) writeFileSync(at(name), name);
  const notarized = await run(["notarize", "case", "--manifest", "--server", server.url, "--data", server.data], {
    home,
  });
  assert.equal(notarized.code, 0, notarized.stderr);
  const drop = async (name: string, heading: string): Promise<string[]> => {
    await dropPaths(page.locator(".verify > .file-drop"), [at(name)]);
    await page.getByRole("heading", { name: heading }).waitFor();
    await screenshot(page, `verify-${name}`);
    const differences = await page.locator(".contents__difference").allTextContents();
    await page.getByRole("button", { name: "Start over" }).click();
    return differences;
  };
  const remove = (name: string): void => {
    for (const one of [name, `${name}.proof`]) rmSync(at(one));
  };
  const differs = "The folder differs from its signed list";
  assert.deepEqual(await drop("case", "Documents verified: 3 of 3"), []);

  remove("case/photos/4.jpg");
  const files = globSync("case/*.*", { cwd: home }).map((name) => [name, readFileSync(at(name))] as const);
  writeFileSync(at("case.zip"), testZip([...files, ["case/note.txt", "added"]]));
  assert.deepEqual(await drop("case.zip", differs), ["Missing: photos/4.jpg", "Added: note.txt"]);
  remove("case/deed.txt");
  assert.deepEqual(await drop("case", differs), ["Missing: deed.txt", "Missing: photos/4.jpg"]);
});
