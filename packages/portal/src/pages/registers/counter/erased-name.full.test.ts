import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterDataClient } from "@attestry/core/client";
import { officeAt, paper, startInstruments } from "../../../../../registers/test-kit/counter.ts";
import { openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
import { words } from "../../../words/en/register-counter.ts";

test("a clerk releases the image that the erasure of a name has withheld", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const { record, stranger } = officeAt(server.url, await startInstruments(server));
  const { number } = await record(await paper("DEED"), "deed", "LARCH, ZED", "OAK, ANN");
  const erasure = { holders: ["LARCH, ZED"], order: "a".repeat(64), reason: "Order 7" };
  await createRegisterDataClient({ url: server.url, token: server.token }).erase("instruments", number, erasure);
  await assert.rejects(stranger.paper(number, "certified-copy"), { code: "POLICY_FORBIDDEN" });

  const at = `${server.url}/registers/instruments/records/${number}`;
  const clerk = await openPage(t, at, await sessionOf(server, "Rita", "registrar"));
  assert.ok(clerk);
  await clerk.getByText(words.awaitsRelease).waitFor();
  await clerk.locator("summary", { hasText: words.shield }).click();
  const release = clerk.getByRole("button", { name: words.release, exact: true });
  assert.equal(await release.count(), 1);
  await release.click();
  await clerk.getByText(words.released).waitFor();
  assert.ok((await stranger.paper(number, "certified-copy")).length > 0);
});
