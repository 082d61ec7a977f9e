// Administration opens with the doctor's checklist, and its buttons work it off.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { run } from "../../../../cli/test-kit/program.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { countyAt } from "../../../../registers/test-kit/county.ts";
import { createPerson } from "../../../../registers/test-kit/register.ts";
import { diagnose } from "../../../../server/src/app/doctor/doctor.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { look, openBrowser, openPage, startPortal } from "../../../test-kit/browser.ts";
import { openTask } from "../../../test-kit/checklist.ts";
import { acceptInvitation } from "../../../test-kit/people.ts";

test("the checklist says what is missing, as the doctor does, and follows what is done", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const [data, home] = [temporaryFolder(t), temporaryFolder(t)];
  const settings = { data, registers: ["land"], backups: { location: temporaryFolder(t) } };
  const server = await startPortal(t, settings);
  const { url, token } = server;
  const page = await acceptInvitation(t, (await server.inviteAdministrator()).link, { name: "Ana Lee" });
  await page.goto(server.makePortalLink().replace(url, new URL(page.url()).origin));
  await page.getByRole("heading", { name: "Three ways to begin" }).waitFor();
  const ways = await page.locator('[aria-labelledby="ways"] li').allTextContents();
  assert.deepEqual(
    ways.map((text) => text.includes("Preview:")),
    [false, true, true],
  );
  await page.getByRole("link", { name: "Set up a nightly export" }).click();
  await page.getByRole("link", { name: "Recorded deeds and liens" }).waitFor();
  await page.getByText("Preview:").waitFor();
  await page.goBack();
  await page.getByRole("link", { name: "Before you go live" }).click();
  const item = (check: string) => page.locator(`[data-check="${check}"]`);
  await item("name").waitFor();
  assert.equal(await page.locator(".checklist p:visible").count(), 0, "each task is one line");
  for (const check of ["admins", "staff", "officers", "restore", "backup", "trust-file"]) await openTask(page, check);
  await item("admins").getByText("There is only one administrator.").waitFor();
  await item("staff").getByText("1 person signs in with a passkey.").waitFor();
  await item("officers").getByText("Land register: no one is appointed as registrar and second registrar.").waitFor();
  await page.locator('[data-attention="keys"]').getByText("The keys have no passphrase.").waitFor();
  await look(page, "checklist");

  await item("restore").getByRole("button", { name: "Try a restore" }).click();
  await item("restore").getByText("A backup was restored and audited").waitFor();
  await item("backup").getByText("The last backup is from").waitFor();
  await item("backup").getByText("on the server’s own disk").waitFor();

  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByText("Download the trust file").click(),
  ]);
  const made = await run(["trust", "new", "--server", url], { home });
  assert.equal(made.code, 0, made.stderr);
  assert.equal(readFileSync(await download.path(), "utf8"), readFileSync(join(home, "trust.json"), "utf8"));
  assert.equal(await (await fetch(`${url}/trust.json`)).text(), readFileSync(join(home, "trust.json"), "utf8"));
  await page.getByRole("button", { name: "Mark it as announced" }).click();
  await item("trust-file").getByText("that its fingerprint is announced").waitFor();
  await countyAt(server).admin.proposeOfficials("land", {
    officer: [createPerson().party],
    senior: [createPerson().party],
  });

  const { items } = await createAccessClient({ url, token }).checklist();
  const done = items.filter(({ result }) => result === "pass").map(({ check }) => check);
  assert.deepEqual(done, ["staff", "officers", "backup", "trust-file", "restore"]);
  const diagnoses = await diagnose({ data, url });
  for (const { code, result } of items) assert.equal(diagnoses.find((one) => one.code === code)?.result, result, code);
  assert.equal((await server.fetch("/v1/checklist")).status, 401);
  await page.goto("about:blank");
  await server.close();

  writeFileSync(join(data, "backup.failed"), JSON.stringify({ time: new Date().toISOString(), message: "Disk full." }));
  const smtp = await startMailServer(t);
  smtp.configure(data);
  smtp.isDown = true;
  const office = { agency: { name: "Kent County" }, timeZone: "America/Detroit" };
  const named = await startPortal(t, { ...office, data, registers: ["land"] });
  await named.checks.run();
  const stale = createAccessClient({ url: named.url, token }).markTrustPublished("0".repeat(64), "https://a.example");
  await assert.rejects(stale, { code: "CONFLICT_EXISTS" });
  const phone = await openPage(t, `${named.url}/admin?lang=es`, { width: "phone", signInLink: named.makePortalLink() });
  assert.ok(phone);
  for (const check of ["name", "time-zone", "trust-file", "backup", "restore"]) await openTask(phone, check);
  for (const text of [
    "nombran a Kent County",
    "usan America/Detroit",
    "Anuncie la nueva huella.",
    "Disk full.",
    "No se pueden enviar correos",
  ])
    await phone.getByText(text).waitFor();
  await phone.getByText("backupTo: FOLDER").filter({ visible: true }).waitFor();
  const backupButtons = phone.locator("[data-check=backup] button, [data-check=restore] button");
  assert.equal(await backupButtons.count(), 0, "without a place for backups, they could only fail");
  await look(phone, "checklist-phone-es");
});
