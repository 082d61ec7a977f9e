// On real nodes of geth: the trust file that an administrator downloads makes the ledger count, with every server stopped.
import assert from "node:assert/strict";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { covered, notarize, readStatus } from "../../../../cli/test-kit/anchors.ts";
import { type Json, run, runJson, type Scope, startNotary, temporaryHome } from "../../../../cli/test-kit/program.ts";
import { noGeth } from "../../../../ledger/test-kit/geth.ts";
import { builtPortal, look, openBrowser } from "../../../test-kit/browser.ts";
import { openTask } from "../../../test-kit/checklist.ts";
import { acceptInvitation, goTo } from "../../../test-kit/people.ts";

test("a proof verifies offline with its anchor counted, also after a member has joined, but not on another chain of that id", {
  skip: noGeth,
  timeout: 900_000,
}, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  await builtPortal();
  const cleanups: (() => void | Promise<void>)[] = [];
  const scope: Scope = { after: (done) => void cleanups.push(done) };
  t.after(async () => {
    for (const done of cleanups.reverse()) await done(); // the nodes stop before their folder is removed
  });
  const home = temporaryHome(scope);
  const attestry = async (...args: string[]): Promise<Json> => {
    const ran = await runJson(args, { home });
    assert.equal(ran.code, 0, `${args.join(" ")}: ${ran.stdout}${ran.stderr}`);
    return ran.values[0];
  };
  const folders = ["n", "health", "other"];
  for (const folder of folders) scope.after(() => run(["network", "down", folder], { home }).then(() => {}));
  const startOn = (folder: string) =>
    startNotary(scope, home, ["--network", join(home, folder), "--anchor-every", "1"]);

  await attestry("network", "new", "n", "--kind", "ethereum", "--members", "county,court,police");
  await attestry("network", "up", "n");
  await attestry("init", "--data", "notary", "--name", "Kent County", "--time-zone", "America/Detroit", "--yes");
  const notary = await startOn("n");
  const server = ["--server", notary.url, "--data", notary.data];
  const anchorNew = async (file: string): Promise<void> => {
    writeFileSync(join(home, file), file);
    await notarize(home, notary, file);
    await covered(notary.url, (await readStatus(notary.url)).treeSize);
  };
  await anchorNew("early.txt");

  const { link } = await attestry("staff", "invite", "Ana Lee", "--role", "administrator", ...server);
  const page = await acceptInvitation(t, link);
  const item = page.locator('[data-check="trust-file"]');
  const download = async (name: string): Promise<void> => {
    const [saved] = await Promise.all([
      page.waitForEvent("download"),
      item.getByText("Download the trust file").click(),
    ]);
    copyFileSync(await saved.path(), join(home, name));
  };
  await goTo(page, "/admin");
  await openTask(page, "trust-file");
  await item.getByText("With this file, no other organization confirms the agency’s records.").waitFor();
  assert.equal(await item.getByText(/^Signer on chain/).count(), 3);
  await download("first.json");
  await page.getByRole("button", { name: "Mark it as announced" }).click();
  await item.getByText("that its fingerprint is announced").waitFor();

  await attestry("network", "invite", "n", "--out", "invitation.json");
  const { fingerprint } = await attestry("network", "join", "invitation.json", "health", "--member", "health");
  await attestry("network", "up", "health");
  assert.ok((await attestry("network", "accept", "n", "health/request.json", "--fingerprint", fingerprint)).decided);
  await page.reload();
  await openTask(page, "trust-file");
  await item.getByText("Announce the new fingerprint.").waitFor();
  await item.getByText("The file trusts, as run by health:").waitFor();
  await look(page, "checklist-ledger");
  await download("second.json");
  await attestry("trust", "new", "--out", "command.json", ...server);
  assert.equal(readFileSync(join(home, "command.json"), "utf8"), readFileSync(join(home, "second.json"), "utf8"));
  await anchorNew("late.txt");

  // The proof was handed out before its anchor existed. The page shows the anchor, and saves the proof with it.
  await goTo(page, "/");
  await page
    .locator(":is(.verify, .next) > .file-drop input")
    .setInputFiles(["late.txt", "late.txt.proof"].map((name) => join(home, name)));
  await page.locator(".details > summary").click();
  await page.getByText(/^Anchor on chain \d+, block \d+: not confirmed/).waitFor();
  await page.locator(".trust input").setInputFiles(join(home, "second.json"));
  await page.getByText(/^Also confirmed by health, since .*\d{4}/).waitFor();
  await look(page, "verify-confirmed");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByText("Download the proof").click()]);
  copyFileSync(await saved.path(), join(home, "late.txt.proof"));
  assert.equal((await attestry("verify", "early.txt", "--trust", "first.json", ...server)).hasNewAnchor, true);
  await attestry("proof", "refresh", "early.txt", ...server);
  await page.goto("about:blank");
  await notary.stop();
  for (const folder of ["n", "health"]) await attestry("network", "down", folder);

  // Another chain with the same id and contract, which the same notary anchors on.
  const { chainId } = JSON.parse(readFileSync(join(home, "n/genesis.json"), "utf8")).config;
  await attestry("network", "new", "other", "--kind", "ethereum", "--members", "county");
  const { chainId: otherId } = JSON.parse(readFileSync(join(home, "other/genesis.json"), "utf8")).config;
  const edit = (file: string, from: string, to: string): void =>
    writeFileSync(join(home, file), readFileSync(join(home, file), "utf8").replaceAll(from, to));
  const accountOf = (folder: string): string =>
    JSON.parse(readFileSync(join(home, folder, "members/county.json"), "utf8")).account;
  const otherAccount = accountOf("other");
  for (const file of ["other/network.yaml", "other/genesis.json"]) edit(file, String(otherId), String(chainId));
  for (const file of ["other/members/county.json", "other/genesis.json"]) edit(file, otherAccount, accountOf("n"));
  copyFileSync(join(home, "n/keys/county/account.key"), join(home, "other/keys/county/account.key"));
  const { contract, nodes } = await attestry("network", "up", "other");
  assert.equal(contract, JSON.parse(readFileSync(join(home, "n/contract.json"), "utf8")).contract);
  const forger = await startOn("other");
  writeFileSync(join(home, "forged.txt"), "forged");
  await notarize(home, forger, "forged.txt");
  await covered(forger.url, (await readStatus(forger.url)).treeSize);
  const forgerArgs = ["--server", forger.url, "--data", forger.data];
  await attestry("proof", "refresh", "forged.txt", ...forgerArgs);
  const asked = await attestry("verify", "forged.txt", "--ledger", nodes[0].url, ...forgerArgs);
  assert.deepEqual([asked.notAfter.source, asked.notAfter.independent], ["ledger", false]);
  await forger.stop();
  await attestry("network", "down", "other");

  const verifyOffline = async (file: string, trust: string): Promise<unknown[]> => {
    const report = await attestry("verify", file, "--offline", "--trust", trust, "--data", "empty");
    const anchorCheck = report.checks.find(({ name }: Json) => name === "anchors");
    return [report.verdict, anchorCheck?.status, report.notAfter.independent, report.confirmedBy?.[0].organizations];
  };
  // The founders' keys are all in the notary's own folder, so only the newcomer is another organization.
  assert.deepEqual(await verifyOffline("early.txt", "first.json"), ["verified", "pass", false, undefined]);
  assert.deepEqual(await verifyOffline("early.txt", "second.json"), ["verified", "pass", false, undefined]);
  assert.deepEqual(await verifyOffline("late.txt", "first.json"), ["verified", "pass", false, undefined]);
  assert.deepEqual(await verifyOffline("late.txt", "second.json"), ["verified", "pass", true, ["health"]]);
  assert.deepEqual(await verifyOffline("forged.txt", "second.json"), ["verified", "unknown", false, undefined]);
  const { stdout } = await run(["verify", "late.txt", "--offline", "--trust", "second.json"], { home });
  assert.match(stdout, /Also confirmed by health, since \d{4}-/);
});
