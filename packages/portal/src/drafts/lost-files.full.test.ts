// A form whose attached file the browser has deleted, as it may when the disk fills up.
import { test } from "node:test";
import { countyAt } from "../../../registers/test-kit/county.ts";
import { register } from "../../../registers/test-kit/court.ts";
import { look, openPage, startPortal } from "../../test-kit/browser.ts";
import { evictDatabases } from "../../test-kit/draft-files.ts";
import { attach, fill, follow, sees } from "../../test-kit/office/day.ts";
import { passkeyHolder } from "../../test-kit/passkeys.ts";
import { testFile } from "../../test-kit/records.ts";
import { sessionOf } from "../../test-kit/staff.ts";

test("a form asks for its lost file until one is attached, however often it is reloaded", async (t) => {
  const server = await startPortal(t, { registers: [register] });
  const site = server.url.replace("127.0.0.1", "localhost");
  const officials = { judge: [passkeyHolder().party], clerk: [passkeyHolder().party] };
  await countyAt(server).admin.proposeOfficials(register, officials);
  const session = await sessionOf({ ...server, url: site }, "Carmen Vega", "registrar");
  const page = await openPage(t, `${site}/registers/${register}/apply`, { width: "phone", ...session });
  if (page === undefined) return;
  const untilStored = () => page.waitForFunction(() => dispatchEvent(new Event("beforeunload", { cancelable: true })));
  async function reload(): Promise<void> {
    await untilStored();
    await page?.reload();
  }
  const notice = "Attach again: order.pdf";

  await follow(page, "Enter an order");
  await fill(page, "number", "PO-1");
  await attach(page, testFile("order.pdf", Buffer.from("An order")));
  await untilStored();
  await evictDatabases(page);
  await reload();
  await sees(page, notice);
  await reload();
  await sees(page, notice);
  await fill(page, "number", "PO-2");
  await reload();
  await sees(page, notice);
  await look(page, "form-lost-file");

  await attach(page, testFile("order, scanned again.pdf", Buffer.from("The order")));
  await page.getByText(notice).waitFor({ state: "detached" });
  await reload();
  await sees(page, "order, scanned again.pdf");
  await page.getByText(notice).waitFor({ state: "detached" });
});
