// A notary has started without its backup's location, and an administrator lets it go on.
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { test } from "node:test";
import { backUp } from "../../../../server/src/app/backup/backup.ts";
import { startTestServer, temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { handOutPaper } from "../../../../server/test-kit/reopening.ts";
import { look, openBrowser, openPage, startPortal } from "../../../test-kit/browser.ts";

test("the checklist says why nothing is registered, and offers to go on without the backup", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const location = temporaryFolder(t);
  const first = await startTestServer(t, { registers: [] });
  await first.close();
  await backUp({ data: first.data, location, provesStop: true });
  rmSync(location, { recursive: true });
  const server = await startPortal(t, { data: first.data, registers: [], backups: { location } });

  const page = await openPage(t, `${server.url}/admin/checklist`, { signInLink: server.makePortalLink() });
  assert.ok(page);
  const explanation = page.getByText("Nothing can be registered, since the notary has not reached its backup");
  await explanation.waitFor();
  await look(page, "backup-awaited");
  await page.getByRole("button", { name: "Go on without the backup" }).click();
  await explanation.waitFor({ state: "detached" });
  await handOutPaper(server);
});
