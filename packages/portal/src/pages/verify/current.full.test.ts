/** "Current as of", in a real Chromium: from a status proof in the proof file, and behind an extract's QR code. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { withStatusProof } from "@attestry/core";
import { run } from "../../../../cli/test-kit/program.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { openPage, screenshot, startPortal } from "../../../test-kit/browser.ts";
import { register, testFile } from "../../../test-kit/records.ts";

test("the verdict and an extract's page say as of when the log proves them current", async (t) => {
  const server = await startPortal(t);
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  const { index, file, proof } = await register(server);
  const refreshed = withStatusProof(proof.buffer, await server.notary.statusProof(index, 10));
  const { statement } = await server.notary.entry(server.notary.status.head.size - 1);
  await page.locator(".verify > .file-drop input").setInputFiles([file, testFile(proof.name, refreshed)] as never);
  const shown = page.locator(".verdict p", { hasText: "Current as of" }).locator("time");
  assert.equal(await shown.getAttribute("datetime"), new Date((statement.issuedAt ?? 0) * 1000).toISOString());
  await screenshot(page, "verify-current");

  const home = temporaryFolder(t);
  writeFileSync(join(home, "titles.csv"), "number,holder,share\nKT4711,Ana Moreau,1\n");
  await run(["register", "import", "land", "titles.csv", "--server", server.url, "--data", server.data], { home });
  await page.goto(`${server.url}/registers/land/extracts/KT4711?version=1`);
  await page.getByText(/^Current as of .* this device has checked the proof\.$/).waitFor();
});
