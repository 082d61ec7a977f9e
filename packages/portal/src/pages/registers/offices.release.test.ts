// The steps that courts, lenders and owners take in a register, end to end: in the browser, with a passkey.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Locator, Page } from "playwright-core";
import { createPerson, startRegister } from "../../../../registers/test-kit/register.ts";
import { builtPortal, look, openBrowser } from "../../../test-kit/browser.ts";
import { sharedLinkOn } from "../../../test-kit/office/day.ts";
import { openOwnPhone, passkeyHolder } from "../../../test-kit/passkeys.ts";
import { testFile } from "../../../test-kit/records.ts";
import { words as en } from "../../words/en/register-application.ts";
import { words as es } from "../../words/es/register-application.ts";

const paper = testFile("paper.txt", new TextEncoder().encode("signed and sealed\n"));
const day = 86_400_000;

/** Opens the form of a step from the record's page, or from that of an application on it. */
async function choose(page: Page, words: typeof en, record: string, step: string): Promise<void> {
  const link = (name: string): Locator => page.getByRole("link", { name, exact: true });
  const apply = link(words.apply.title);
  await apply
    .or(link(words.record(record)))
    .first()
    .waitFor();
  if (!(await apply.isVisible())) await link(words.record(record)).click();
  await apply.click();
  await link(step).click();
  await page.locator("form.apply").waitFor();
}

/** Applies with the form that is open, and approves. */
async function send(page: Page, words: typeof en, becomes = words.progress.registered): Promise<void> {
  await page.locator("input[type=file]").last().setInputFiles(paper);
  await page.locator(".outlook .approvals").waitFor();
  await page.getByRole("button", { name: words.apply.send, exact: true }).click();
  await page.getByRole("button", { name: words.sign.approve }).click();
  await page.getByRole("heading", { name: becomes }).first().waitFor();
}

test("courts, lenders and owners complete their steps in the browser", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let late = 120 * day;
  const judge = passkeyHolder();
  const stage = await startRegister(t, { portal: await builtPortal(), clock: () => Date.now() - late, judge });
  const { server, anybody, registrar, administrator, officer, senior, apply, approve, ownTitle } = stage;
  const site = server.url.replace("127.0.0.1", "localhost");

  await t.test(
    "a court makes, varies, stays and sets aside an order, and the records that it froze are released",
    async (t) => {
      const other = createPerson(); // a judge whom the land register does not know
      await administrator.proposeOfficials("court-orders", { judge: [judge.party, other.party], clerk: [judge.party] });
      await ownTitle("KT1", createPerson());
      const page = await openOwnPhone(t, `${site}/registers/court-orders/apply?step=make`, judge, { locale: "es" });
      const next = (step: string): Promise<void> => choose(page, es, "17/26", step);
      await page.locator("#number").fill("17/26");
      await page.locator("#links").fill("land/KT1");
      await send(page, es);
      await page.getByText("KT1, Registro de la propiedad: bloqueada").waitFor();
      await next("Registro por el secretario");
      await send(page, es);
      await next("Modificar");
      await page.locator("#set-text").fill("Hasta el 1 de marzo");
      await look(page, "order-vary-es");
      await send(page, es);
      await look(page, "order-varied-es");
      await next("Suspender");
      await look(page, "order-stay-es");
      await send(page, es);
      await next("Anular");
      await send(page, es);
      await page.getByText("KT1, Registro de la propiedad: no está bloqueada").waitFor();
      await page.getByRole("link", { name: "Inscripción 17/26" }).click();
      await page.getByText("Terminada").waitFor();
      await look(page, "order-ended-es");
      const steps = (await anybody.record("court-orders", "17/26")).steps.map(({ name }) => name);
      assert.deepEqual(steps, ["make", "seal", "vary", "stay", "set-aside"]);
      assert.deepEqual((await anybody.record("land", "KT1")).entries, []);

      const change = [
        { verb: "open", holders: [] },
        { verb: "link", kind: "freeze", record: "land/KT1" },
      ] as const;
      await apply({ register: "court-orders", record: "18/26", name: "make", change }, other);
      await page.goto(`${site}/registers/court-orders/records/18%2F26`);
      await page.getByText("Todavía no está bloqueada.").waitFor();
      await look(page, "order-not-frozen-es");
    },
  );

  await t.test(
    "a lender releases a mortgage, an owner has a mistake corrected, and a court freezes and unfreezes a title",
    async (t) => {
      const [owner, lender] = [passkeyHolder(), passkeyHolder()];
      const whole = [1, 1] as const;
      const loan = { kind: "mortgage", name: "Kent Bank", key: lender.party, amount: 25_000_000, currency: "EUR" };
      await registrar.importRecords("land", {
        records: [
          {
            number: "KT2",
            holders: [{ name: "Ana Moreau", key: owner.party, share: whole }],
            parcels: [{ number: "P2" }],
            entries: [loan],
            fields: { place: "Mill Lane 4" },
          },
        ],
      });
      const title = `${site}/registers/land/records/KT2`;
      const applicationOf = async (page: Page) =>
        anybody.application("land", Number(/applications\/(\d+)/.exec(page.url())?.[1]));

      const bank = await openOwnPhone(t, title, lender);
      await choose(bank, en, "KT2", "End of a mortgage or easement");
      await look(bank, "discharge-phone");
      await send(bank, en, "You have approved");
      assert.equal((await approve(await applicationOf(bank), officer)).state, "registered");

      const ana = await openOwnPhone(t, title, owner);
      await ana.getByText("No mortgage, restriction or notice is on this record.").waitFor();
      await choose(ana, en, "KT2", "Correction");
      await ana.locator("summary", { hasText: "Details change too" }).click();
      await ana.locator("#set-place").fill("Mill Lane 3");
      await look(ana, "correct-phone");
      await send(ana, en, "You have approved");
      await look(ana, "corrected-phone");

      await bank.goto(await sharedLinkOn(ana));
      for (const reason of ["It is number 4", undefined]) {
        await bank.locator("summary", { hasText: reason ? "I object" : "Withdraw your objection" }).click();
        assert.equal(await bank.getByLabel("Reason").inputValue(), "");
        await bank.getByLabel("Reason").fill(reason ?? "I had the wrong house");
        await bank
          .getByRole("button", { name: reason ? "Object with your passkey" : "Take it back with your passkey" })
          .click();
        await bank
          .getByRole("heading", { name: "Someone objects" })
          .waitFor({ state: reason ? "visible" : "detached" });
      }
      assert.equal((await approve(await applicationOf(ana), officer, senior)).reason, "NOTICE");
      late -= 25 * day;

      const court = await openOwnPhone(t, title, judge);
      await choose(court, en, "KT2", "Freeze by a court");
      await send(court, en);
      await court.getByRole("link", { name: "Record KT2" }).click();
      await court.getByText("A court has frozen this record.").waitFor();
      await look(court, "record-frozen-judge");
      await choose(court, en, "KT2", "End of a court’s freeze");
      await look(court, "unfreeze-phone");
      await send(court, en);
      await court.getByRole("link", { name: "Record KT2" }).click();
      await court.getByRole("heading", { name: "Mill Lane 3", exact: true }).waitFor();
      assert.deepEqual((await anybody.record("land", "KT2")).entries, []);
    },
  );
});
