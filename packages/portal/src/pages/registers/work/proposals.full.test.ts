import assert from "node:assert/strict";
import { test } from "node:test";
import { createPerson, fillOffices } from "../../../../../registers/test-kit/register.ts";
import { look, openPage, startPortal } from "../../../../test-kit/browser.ts";

test("an officer reads a lost consent first, and cannot approve a text under another id", async (t) => {
  const server = await startPortal(t);
  const { administrator } = await fillOffices(server);
  const file = JSON.parse((await administrator.rules("land")).text);
  const { party } = createPerson();
  file.days = 30;
  file.steps.transfer = { ...file.steps.transfer, needs: ["officer", "senior"], ground: "sale" };
  file.officials.clerk = [party];
  file.names = { [party]: "Olga Reyes" };
  file.visibility = { public: ["all"], officers: ["all"], auditors: ["all"], applicationParties: ["field", "names"] };
  const { proposal } = await administrator.proposeRules("land", JSON.stringify(file));
  const page = await openPage(t, `${server.url.replace("127.0.0.1", "localhost")}/staff/approvals`);
  if (page === undefined) return;
  assert.match(
    await page.locator(".rule-changes").innerText(),
    /No longer has to approve: .*seller.*Olga Reyes.*More is shown.*Until now: 20\nFrom now on: 30$/s,
  );
  await look(page, "rule-changes");

  const json = { proposals: [{ ...proposal, id: "1".repeat(64) }] };
  await page.route("**/land/rules/proposals", (route) => route.fulfill({ json }));
  await page.reload();
  await page.getByText("did not arrive intact").waitFor();
  await look(page, "rule-changes-not-intact");
  assert.equal(await page.getByRole("button", { name: "Approve with your passkey" }).count(), 0);
});
