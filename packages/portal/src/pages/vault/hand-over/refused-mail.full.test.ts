import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { startDiscloser } from "../../../../../evidence/test-kit/disclosure.ts";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { startMailServer } from "../../../../../notary/test-kit/mail.ts";
import { builtPortal, look, openBrowser, openPage } from "../../../../test-kit/browser.ts";
import { disclose } from "../../../../test-kit/disclosure.ts";
import { sessionAt } from "../../../../test-kit/staff.ts";
import { words } from "../../../words/en/hand-over.ts";

test("after a refused email, the sender sees that the next package would name that attempt", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const refusal = Object.assign(new Error("5.1.1 No such user"), { responseCode: 550 });
  const mail = await startMailServer(t, { onRcptTo: (_address, _session, done) => done(refusal) });
  const data = temporaryFolder(t);
  mail.configure(data);
  const server = await startDiscloser(t, { data, portal: await builtPortal() });
  const { id } = await server.store(randomBytes(20));

  const session = await sessionAt(Math.floor(Date.now() / 1000), server, "R. Diaz", ["custodian"]);
  const page = (await openPage(t, `${server.url}/vault/${id}`, session)) ?? assert.fail();
  const address = "nobody@example.org";
  await disclose(page, { [words.recipient]: "Kim Lawyer", [words.address]: address, [words.purpose]: "Discovery" });

  const dialog = page.getByRole("dialog");
  await dialog.getByRole("alert").getByText(words.list.states.refused).waitFor();
  await dialog.getByLabel(address).first().waitFor({ state: "attached" });
  await look(page, "hand-over-refused");
});
