// Two honest offices each restore, fall silent and change their keys. After each event a visitor, and a bank with the
// first trust file, check a genuine old deed and a backdated one.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { run } from "../../../../../cli/test-kit/program.ts";
import { replaceLogKeys } from "../../../../../server/src/app/keys/replace-log-keys.ts";
import {
  awaitCosigned,
  createOffices,
  recordDeed,
  restoreOffice,
} from "../../../../../server/test-kit/confirmed-offices.ts";
import { temporaryFolder } from "../../../../../server/test-kit/notary.ts";
import { type Office, pairOffices } from "../../../../../server/test-kit/pairing.ts";
import { builtPortal, look, openBrowser, openPage } from "../../../../test-kit/browser.ts";

const lateDate = /but the first outside time is/;
const lateDateOnPage = /but was first independently confirmed on/;
const updateCommand = /attestry trust update trust\.json --server \S+ --fingerprint ANNOUNCED/;

test("a genuine old deed and a backdated one never get the same answer, whatever befalls two honest offices", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let { alder, birch, passDays } = await createOffices(t, { portal: await builtPortal() });
  const home = temporaryFolder(t);
  const trustPath = join(home, "trust.json");
  const firstFile = await (await alder.fetch("/trust.json")).text();
  writeFileSync(trustPath, firstFile);
  const bank = (...args: string[]) => run([...args, "--server", alder.url], { home });
  const askBank = (file: string) => bank("verify", file, "--trust", "trust.json");
  async function record(file: string, text: string, daysAgo = 0): Promise<number> {
    writeFileSync(join(home, file), text);
    return (await recordDeed(alder, text, daysAgo)).index;
  }
  const genuine = await record("genuine.txt", "Lot 7 to Ana Lee");
  await awaitCosigned(alder);
  const visitor = await openPage(t, `${alder.url}/`, { width: "phone" });
  assert.ok(visitor);

  async function checkBoth(
    event: string,
    expected: { backdated: RegExp; genuine?: RegExp; isSilent?: boolean },
  ): Promise<void> {
    assert.ok(visitor);
    const backdated = await record("backdated.txt", `Lot 7 to a friend, when ${event}`, 400);
    if (!expected.isSilent) await awaitCosigned(alder);
    await visitor.goto(`${alder.url}/entry/${backdated}`);
    await visitor.locator(".verdict").getByText(lateDateOnPage).waitFor();
    await visitor.goto(`${alder.url}/entry/${genuine}`);
    await visitor
      .locator(".verdict")
      .getByText(/Birch County/)
      .first()
      .waitFor();
    assert.doesNotMatch(await visitor.locator(".verdict").innerText(), lateDateOnPage, event);
    await visitor.goto("about:blank");

    const old = await askBank("genuine.txt");
    assert.equal(old.code, old.stdout.includes("It is in force") ? 0 : 3, `${event}: ${old.stdout}`);
    assert.match(old.stdout, /confirmed by Birch County/, event);
    assert.match(old.stdout, expected.genuine ?? /It is in force/, event);
    assert.doesNotMatch(old.stdout, lateDate, event);
    const forged = (await askBank("backdated.txt")).stdout;
    assert.match(forged, expected.backdated, event);
    assert.equal(readFileSync(trustPath, "utf8"), firstFile, "no file is accepted automatically");
  }
  const changeKeys = (office: Office): Promise<Office> =>
    office.restart({}, () => replaceLogKeys({ data: office.data }));

  await birch.close();
  alder = await alder.restart({}, () => passDays(300));
  await checkBoth("the partner is silent", {
    backdated: /cannot tell yet.*ask Birch County why.*first outside time/,
    isSilent: true,
  });

  for (const [file, index] of [
    ["genuine.txt", genuine],
    ["backdated.txt", alder.notary.status.head.size - 1],
  ] as const)
    writeFileSync(join(home, `${file}.saved`), await alder.notary.proofFile(index));
  await alder.close();
  const askAlone = async (file: string) =>
    (await bank("verify", file, "--proof", `${file}.saved`, "--trust", "trust.json")).stdout;
  assert.match(await askAlone("genuine.txt"), /verified, REVOCATION NOT CHECKED/);
  assert.match(await askAlone("backdated.txt"), /cannot tell yet.*first outside time.*rely on the later one/);

  birch = await changeKeys(birch);
  alder = await changeKeys(alder);
  await checkBoth("both have changed their keys", { backdated: /first outside time.*rely on the later one/ });

  birch = await restoreOffice(t, birch);
  await pairOffices(alder, birch);
  await checkBoth("the partner has restored", {
    backdated: /cannot tell yet.*trust\.json:\n {2}- It drops the need for a confirmation by Birch County/s,
  });

  alder = await restoreOffice(t, alder);
  await pairOffices(alder, birch);
  const afterRestore = {
    genuine: updateCommand,
    backdated: /NOT TRUSTED.*It adds the log alder\.example\/log\/next\./s,
  };
  await checkBoth("the office has restored", afterRestore);
  alder = await changeKeys(alder);
  await checkBoth("its successor has changed its keys", afterRestore);

  const fingerprint = encodeHex(sha256(await (await alder.fetch("/trust.json")).bytes()));
  assert.equal((await bank("trust", "update", "trust.json", "--fingerprint", fingerprint)).code, 0);
  const { stdout } = await askBank("genuine.txt");
  assert.match(stdout, /It is in force/);
  assert.doesNotMatch(stdout, lateDate);
  assert.match((await askBank("backdated.txt")).stdout, lateDate);

  // A bank's clerk who has the first file in the browser gets the same notice.
  await visitor.goto(`${alder.url}/`);
  await visitor.locator('.trust input[type="file"]').setInputFiles(`${trustPath}.1`);
  await visitor.locator(".trust").getByText("trust.json.1").waitFor({ state: "attached" });
  for (const [language, heading] of [
    ["es", /desactualizado/],
    ["en", /may be outdated/],
  ] as const) {
    await visitor.goto(`${alder.url}/?lang=${language}`);
    await visitor.locator('input[type="file"]').first().setInputFiles(join(home, "backdated.txt"));
    await visitor.getByRole("heading", { name: heading }).waitFor();
    await look(visitor, `outdated-trust-${language}`);
  }
  for (const typed of ["0".repeat(64), fingerprint]) {
    await visitor.getByLabel("Fingerprint from the agency’s announcement").fill(typed);
    await visitor.getByRole("button", { name: "Replace my trust file" }).click();
    await visitor
      .getByText(typed === fingerprint ? lateDateOnPage : /not this file’s fingerprint/)
      .first()
      .waitFor();
  }
});
