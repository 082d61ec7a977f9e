import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { createPerson, startRegister } from "../../../../../registers/test-kit/register.ts";
import {
  builtPortal,
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
} from "../../../../test-kit/browser.ts";

test("an application's page shows joint tenancy, and an administrator's label does not disguise a transfer", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, ownTitle, apply } = await startRegister(t, { portal: await builtPortal() });
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("KT1", owner);
  const change = [owner, buyer].map(
    ({ party }) => ({ verb: "move", from: { party: owner.party }, to: { party, joint: 1 }, share: [1, 2] }) as const,
  );
  const { application } = await apply({ record: "KT1", name: "transfer", change }, owner);
  const administrator = createRegisterClient({ url: server.url, token: server.token });
  const profile = JSON.parse((await administrator.profile("land")).text);
  profile.steps.transfer.label = { en: "Yearly check", es: "Revisión anual" };
  await administrator.proposeProfile("land", JSON.stringify(profile));

  const site = server.url.replace("127.0.0.1", "localhost");
  const page = await openPage(t, `${site}/registers/land/applications/${application}`, { width: "phone" });
  assert.ok(page);
  await page.getByText("What you sign says “transfer” for “Yearly check”.").waitFor();
  assert.match(await page.locator(".changes__one--move").last().innerText(), /jointly, in group 1/);
  await page.getByText("Exactly what is signed").click();
  await page.getByText(`to ${buyer.party} in joint holding 1`).waitFor();
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, "application-signed-phone");
});
