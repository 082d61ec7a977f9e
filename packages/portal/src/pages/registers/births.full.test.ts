// The daily work of a registrar of births: in the browser, with a passkey.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import { partyOf } from "@attestry/core/register";
import type { Page } from "playwright-core";
import { signerOf } from "../../../../server/test-kit/notary.ts";
import { hashOf, type Person, startRegister } from "../../../../server/test-kit/register.ts";
import {
  builtPortal,
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  screenshot,
} from "../../../test-kit/browser.ts";
import { openPhone } from "../../../test-kit/passkeys.ts";
import { testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

async function look(page: Page, name: string): Promise<void> {
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, name);
}

const paper = testFile("paper.txt", new TextEncoder().encode("signed and sealed\n"));

test("births are declared, annotated, certified and closed after an adoption, and new officials are appointed", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, anybody, registrar, administrator, officer, senior, judge } = await startRegister(t, { portal: await builtPortal() }); // biome-ignore format: one line
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const clerk = partyOf(signerOf(privateKey).publicKey);
  await administrator.proposeOfficials("births", {
    clerk: [clerk],
    officer: [clerk, officer.party],
    senior: [senior.party],
    court: [judge.party],
  });
  const site = server.url.replace("127.0.0.1", "localhost");
  const staff = await sessionOf({ ...server, url: site }, "Olga", "registrar");
  const desk = await openPhone(t, `${site}/registers/passkey`, { passkey: privateKey, width: "desktop", ...staff });
  await desk.getByRole("button", { name: "Use an existing passkey" }).click();
  await desk.locator(".own-passkey__code").waitFor();

  /** Fills in a step's form, applies and approves in the browser. Then `others` approve through the API. */
  const apply = async (
    [register, record, step]: readonly [register: string, record: string | undefined, step: string],
    fill: Readonly<Record<string, string>>,
    ...others: Person[]
  ): Promise<string> => {
    const query = new URLSearchParams({ ...(record !== undefined && { record }), step });
    await desk.goto(`${site}/registers/${register}/apply?${query}`);
    await desk.locator("form.apply").waitFor();
    if ((await desk.locator("details.panel > summary").count()) > 0) await desk.locator("details.panel > summary").first().click(); // biome-ignore format: one line
    for (const [id, value] of Object.entries(fill)) {
      const field = desk.locator(`[id="${id}"]`);
      if ((await field.evaluate((element) => element.tagName)) === "SELECT") await field.selectOption(value);
      else await field.fill(value);
    }
    await desk.locator("input[type=file]").last().setInputFiles(paper);
    await desk.locator(".outlook .approvals").waitFor();
    await look(desk, `${register}-${step}-form`);
    await desk.getByRole("button", { name: "Apply", exact: true }).click();
    await desk.getByRole("button", { name: "Approve with your passkey" }).click();
    await desk.getByRole("heading", { name: /You have approved|Registered|Pending/ }).first().waitFor(); // biome-ignore format: one line
    const number = Number(/applications\/(\d+)/.exec(desk.url())?.[1]);
    let application = await registrar.application(register, number);
    for (const { sign } of others)
      application = await anybody.approve(register, number, await sign(hashOf(application)));
    await desk.reload();
    await desk.locator(".verdict").waitFor();
    await screenshot(desk, `${register}-${step}`);
    return application.state;
  };

  /** Takes back the application whose page is open. */
  const withdraw = async (reason: string): Promise<void> => {
    await desk.locator("summary", { hasText: "Withdraw the application" }).click();
    await desk.getByLabel("Reason").fill(reason);
    await desk.getByRole("button", { name: "Withdraw with your passkey" }).click();
    await desk.getByRole("heading", { name: "Refused" }).waitFor();
    await desk.getByText(reason).waitFor();
    await look(desk, "application-withdrawn");
  };

  const born = { number: "B17", "set-name": "Ana Diaz", "set-date-of-birth": "2026-11-02", kind: "entitled" };
  assert.equal(await apply(["births", undefined, "declare"], born), "registered");
  assert.equal(await apply(["births", "B17", "register"], {}, officer), "registered");
  assert.equal(await apply(["births", "B17", "correct"], { "set-note": "Married in 2050" }, officer), "registered");
  assert.equal(await apply(["births", "B17", "certify"], {}), "registered");
  await desk.goto(`${site}/registers/births/records/B17`);
  await desk.getByText("Married in 2050").waitFor();
  await look(desk, "births-record");
  assert.equal(
    await desk.getByRole("heading", { name: "Follow this record" }).count(),
    0,
    "the public is told nothing",
  );
  assert.equal(
    await apply(["births", "B17", "revoke"], { "set-note": "Registered twice" }, senior, officer),
    "waiting",
  );
  await withdraw("it was another child");
  assert.equal(await apply(["births", "B17", "replace"], { links: "B18" }, judge, officer, senior), "registered");
  await desk.goto(`${site}/registers/births/records/B17`);
  await desk.getByRole("link", { name: "B18" }).waitFor(); // for registrars alone
  await assert.rejects(anybody.record("births", "B17"), { code: "NOT_FOUND" });

  // New officials are appointed with the approval of the current ones.
  await administrator.proposeOfficials("births", { clerk: [clerk, judge.party] });
  await desk.goto(`${site}/registers/births/work`);
  await desk.getByText("this person is appointed").waitFor();
  await look(desk, "work-proposal");
  await desk.getByRole("button", { name: "Approve with your passkey" }).click();
  await desk.getByText("Still to approve: A second registrar").waitFor();
});
