// The shortest stories with which the backups' model-based test broke a promise.
import assert from "node:assert/strict";
import { cpSync, globSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { parseProofFile } from "@attestry/core";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { checkPaper, handOutPaper, startOnFolder, startRestored } from "../../../test-kit/reopening.ts";
import { backUp } from "./backup.ts";
import { openIncrementWriter } from "./increments/increment-writer.ts";
import { findNewerBackup } from "./newer-copies.ts";
import { markAsCopied } from "./require-confirmation.ts";
import { type RestoreOptions, restore } from "./restore.ts";

async function startOffice(t: TestContext) {
  const location = temporaryFolder(t);
  const office = await startOnFolder(t, { registers: [] });
  await handOutPaper(office);
  const restoreCopy = (options: Partial<RestoreOptions> = {}) =>
    restore({ location, data: temporaryFolder(t), ...options });
  return { office, location, data: office.data, restoreCopy };
}

const listCodes = async ({ checks }: Awaited<ReturnType<typeof startOnFolder>>) =>
  (await checks.list()).filter(({ check }) => check === "backup-disk").map(({ code }) => code);

test("an older copy counts what its backup has, and never prunes those entries", async (t) => {
  const { office, location, data, restoreCopy } = await startOffice(t);
  const image = temporaryFolder(t);
  await office.close();
  cpSync(data, image, { recursive: true });
  const later = await startOnFolder(t, { data, registers: [] });
  await handOutPaper(later);
  await handOutPaper(later);
  const { snapshot } = await backUp({ data, location });

  await markAsCopied({ data: image });
  assert.partialDeepStrictEqual(await findNewerBackup({ data: image }, { location }), { missingEntries: 2 });
  const copy = await startOnFolder(t, { data: image, registers: [] });
  await assert.rejects(copy.client.confirm("all"), /with 3 entries, but this copy has 1/);
  await copy.client.decide();
  await copy.client.confirm("all");
  for (let hour = 0; hour < 3; hour++) await backUp({ data: image, location, keep: 1 });

  assert.match(String((await restoreCopy()).warnings), /^Snapshot 1 has entries .* --writer 1 --snapshot 1\.$/);
  assert.equal((await restoreCopy({ writer: 1, snapshot: 1 })).snapshot.rootHash, snapshot.rootHash);
});

test("an office takes its backup back from a forgotten rehearsal, and a restore then asks nothing", async (t) => {
  const { office, location, data, restoreCopy } = await startOffice(t);
  await backUp({ data, location });
  const copy = await startRestored(t, location, { registers: [] });
  await copy.client.decide();
  await copy.client.confirm("all");
  await backUp({ data: copy.data, location });

  await office.client.takeOver();
  assert.deepEqual((await backUp({ data, location })).snapshot.problems, []);
  assert.equal((await restoreCopy()).snapshot.origin, office.notary.origin);
});

test("a rehearsal's proof is not the office's, until the rehearsal takes over under another name", async (t) => {
  const { office, location, data } = await startOffice(t);
  await backUp({ data, location });
  const folder = temporaryFolder(t);
  const { successor } = await restore({ location, data: folder, isRehearsal: true, successor: "example.gov/drill" });
  assert.match(String(successor?.origin), /^example.gov\/drill\/rehearsal-/);
  const copy = await startOnFolder(t, { data: folder, registers: [] });
  await copy.client.confirm("all");

  const practice = await handOutPaper(copy);
  assert.equal((await checkPaper(copy, practice)).outcome, "verified");
  assert.equal((await checkPaper(office, practice)).outcome, "untrusted");
  assert.equal(
    parseProofFile(practice.proof).receipts[0]?.evidence.verifierKeys,
    undefined,
    "so that it cannot vouch for itself",
  );

  await copy.client.takeOver();
  assert.equal((await checkPaper(office, await handOutPaper(copy))).outcome, "verified");
});

test("the checks warn of a backup on the server's own disk, and of small files that a snapshot has repaired", async (t) => {
  const { office, location, data, restoreCopy } = await startOffice(t);
  await backUp({ data, location });
  assert.deepEqual(await listCodes(office), ["backup-on-own-disk"]);

  for (const path of globSync(join(location, "keys/{chunks/*,backup.passphrase}"))) writeFileSync(path, "damaged");
  rmSync(join(location, "keys/backup.keyring"));
  await backUp({ data, location });
  assert.deepEqual(await listCodes(office), ["backup-on-own-disk", "backup-repaired"]);
  for (const path of globSync(join(location, "keys/*.spare"))) rmSync(path);
  assert.deepEqual((await restoreCopy({ snapshot: 1 })).problems, []);
});

test("the records return although a settings file is damaged in the backup, or was not valid", async (t) => {
  const { office, location, data, restoreCopy } = await startOffice(t);
  await office.close();
  const settings = "backupKeep: 168";
  writeFileSync(join(data, "settings.yaml"), settings);
  await backUp({ data, location, isFollowed: true });
  writeFileSync(join(data, "settings.yaml"), "backupKeep: [");
  using increments = openIncrementWriter({ data, location });
  await increments.write();
  assert.match(String((await restoreCopy()).problems), /^settings.yaml is not valid, and is now settings.yaml.damaged/);

  const chunks = globSync(join(location, "chunks/*/*")).filter((path) => statSync(path).size === settings.length + 48);
  for (const path of chunks) rmSync(path);
  const { problems, snapshot } = await restoreCopy({ snapshot: 1 });
  assert.match(String(problems), /^settings.yaml is damaged in the backup.* Write it again/);
  assert.equal(snapshot.treeSize, 1);
});
