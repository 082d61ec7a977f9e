// A notary serves the sale of a tenth with the ledger's effect of a sale of everything.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError, encodeBase64Url } from "@attestry/core";
import { stepOf } from "@attestry/core/internal/signing";
import { encodeStep } from "@attestry/core/register";
import { eventually } from "../../../../../ledger/test-kit/chain.ts";
import { createMemoryRegisterLedger } from "../../../../../ledger/test-kit/memory-register-ledger.ts";
import type { LedgerConfig } from "../../../../../notary/src/notary/anchoring/ledger-config.ts";
import { createPerson, fillOffices } from "../../../../../registers/test-kit/register.ts";
import { awaitLedger } from "../../../../../registers/test-kit/register-sale.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";

test("an application's page shows the step's effect on a ledger, and offers no approval of another", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const ledger = createMemoryRegisterLedger();
  const config: LedgerConfig = {
    name: "memory",
    kind: "ledger",
    everyMs: 3_600_000,
    everyEntries: 1_000_000,
    registers: Promise.resolve({ openRegister: async () => ledger }),
    open: () => Promise.reject(new AttestryError("UNAVAILABLE_LEDGER")),
  };
  const server = await startPortal(t, { anchoring: [config], ledgerRegisters: ["land"] });
  await awaitLedger(server.url);
  const { anybody, apply, ownTitle } = await fillOffices(server);
  await eventually(
    () => anybody.proposals("land"),
    ({ length }) => length === 0,
  );
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  const move = { verb: "move", from: { party: owner.party }, to: { party: buyer.party } } as const;
  const sell = (share: [number, number]) =>
    apply({ record: "1", name: "transfer", change: [{ ...move, share }] }, owner);
  const tenth = await sell([1, 10]);
  const whole = stepOf(await sell([1, 1])).step;
  const path = `/registers/land/applications/${tenth.application}`;
  const page = await openPage(t, server.url.replace("127.0.0.1", "localhost") + path);
  assert.ok(page);

  await t.test("an honest step", async () => {
    await page.getByText("Exactly what is signed").click();
    await page.locator(".exactly", { hasText: "lodged" }).waitFor();
    assert.match(await page.locator(".exactly").innerText(), new RegExp(`9/10 held by ${owner.party}`));
    assert.equal(await page.getByText("the ledger will get exactly this change").count(), 1);
    assert.equal(await page.locator(".sign button").count(), 1);
    await look(page, "ledger-effect-confirmed");
  });

  await t.test("another effect", async () => {
    // The effect has deadlines, which follow from the time of arrival.
    const mixed = { ...stepOf(tenth).step, at: { ...whole.at, number: tenth.application }, ledger: whole.ledger };
    await page.route(`**/v1${path}`, (route) =>
      route.fulfill({ json: { ...tenth, step: encodeBase64Url(encodeStep(mixed)) } }),
    );
    await page.reload();
    await page.getByText("Exactly what is signed").waitFor();
    assert.equal(await page.locator(".sign button").count(), 0);
    assert.equal(await page.getByText("does not match the change that it would make on the ledger").count(), 1);
    await look(page, "ledger-effect-mismatch");

    const overtaken = { ...tenth, step: encodeBase64Url(encodeStep(mixed)), reason: "VERSION" };
    await page.route(`**/v1${path}`, (route) => route.fulfill({ json: overtaken }));
    await page.reload();
    await page.getByText("The record has changed since this application was made.").waitFor();
    assert.equal(await page.locator(".sign button").count(), 0);
    assert.equal(await page.getByText("does not match the change that it would make on the ledger").count(), 0);
    await page.unroute(`**/v1${path}`);
  });

  await t.test("a record that the rules hide", async () => {
    const ruleFile = await anybody.rules("land");
    const text = JSON.stringify({ ...JSON.parse(ruleFile.text), visibility: { public: ["count"], officers: ["all"] } });
    await page.route("**/v1/registers/land/rules", (route) => route.fulfill({ json: { ...ruleFile, text } }));
    const hidden = await fetch(`${server.url}/v1/registers/land/records/none`);
    const body = await hidden.text();
    await page.route("**/v1/registers/land/records/1", (route) =>
      route.fulfill({ status: 404, contentType: hidden.headers.get("content-type") ?? "", body }),
    );
    await page.reload();
    await page.getByText("Exactly what is signed").waitFor();
    assert.equal(await page.getByText("cannot check what the ledger will get").count(), 1);
    assert.equal(await page.locator(".sign button").count(), 1);
    await look(page, "ledger-effect-unconfirmed");
  });
});
