/** The promises that hold after every event. Their oracle is a real restore. */
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { isAttestryError, sha256 } from "@attestry/core";
import { openNotary } from "@attestry/server";
import { type RestoreOptions, readSnapshots, restore } from "@attestry/server/backup";
import { type Agency, administratorOf, awaitIdle, type Copy, type Entry, newName, readPassphrase } from "./agency.ts";

/** Those of the entries that the log of a stopped copy has. */
export async function findEntries(copy: Omit<Copy, "entries">, entries: Iterable<Entry>): Promise<Entry[]> {
  const { data, database } = copy;
  const passphrase = readPassphrase(copy.passphraseFile);
  const notary = await openNotary({ data, ...(database && { database }), ...(passphrase && { passphrase }) });
  const found: Entry[] = [];
  for (const entry of entries)
    if ((await notary.find({ digest: sha256(entry.content), limit: 1 })).entries.length > 0) found.push(entry);
  await notary.close();
  return found;
}

/** Restores the backup, and returns those of the entries that do not come back. */
export async function findLost(agency: Agency, entries: readonly Entry[], choice: Partial<RestoreOptions> = {}) {
  const { location, passphraseFile } = agency.backup;
  const data = join(agency.home, newName("oracle"));
  await restore({ location, passphrase: readPassphrase(passphraseFile), data, ...choice });
  const found = await findEntries({ data, passphraseFile }, entries);
  rmSync(data, { recursive: true });
  return entries.filter((entry) => !found.includes(entry));
}

export const readBackupChecks = async ({ office }: Agency) =>
  (await administratorOf(office).checks()).items.filter(({ check }) => /^(backup|takeover)/.test(check));

/** The time that the backup checks name, in milliseconds; undefined unless they are all green. */
export async function readGreenTime(agency: Agency): Promise<number | undefined> {
  const items = await readBackupChecks(agency);
  // The room that is left on this machine's disks is not part of the story.
  const isGreen = items.every(({ result, code }) => result === "pass" || code.startsWith("disk-"));
  return isGreen ? Date.parse(items.find(({ check }) => check === "backup")?.time ?? "") : undefined;
}

/** A restore is costly, so it is repeated only after something has changed. */
function isNew({ checked, backup, office }: Agency, question: string): boolean {
  const count = checked.size;
  return checked.add(`${question} ${backup.location} ${office.server?.url}`).size > count;
}

async function checkGreenMeansRestorable(agency: Agency): Promise<void> {
  const { office, backup } = agency;
  const time = await readGreenTime(agency);
  if (time === undefined) return;
  assert.ok(!backup.isOnServersDisk, "the checks are green, but the backup would be lost with the server's disk");
  assert.equal(
    backup.passphraseFile,
    office.passphraseFile,
    "the checks are green, but the passphrase opens no backup",
  );

  const promised = office.entries.filter((entry) => entry.time <= time);
  if (!backup.isMounted || !isNew(agency, `green ${promised.length}`)) return;
  const lost = await findLost(agency, promised);
  assert.equal(lost.length, 0, `the checks are green, but a restore lacks ${lost.length} entries before their time`);
  for (const entry of promised) backup.entries.add(entry);
}

/** Each entry that only the backup has must come back from some writer or snapshot. */
async function checkNothingIsPruned(agency: Agency): Promise<void> {
  const { office, backup } = agency;
  let lost = [...backup.entries].filter((entry) => !office.entries.includes(entry));
  if (lost.length === 0 || !backup.isMounted) return;

  const listed = readSnapshots({ location: backup.location, passphrase: readPassphrase(backup.passphraseFile) });
  const numbers = await Array.fromAsync(listed, (snapshot) =>
    typeof snapshot === "number" ? snapshot : snapshot.number,
  );
  if (!isNew(agency, `kept ${numbers} ${lost.length}`)) return;
  for (const choice of [{ writer: 1 }, ...numbers.map((snapshot) => ({ writer: 1, snapshot }))])
    if (lost.length > 0)
      lost = await findLost(agency, lost, choice).catch((error) =>
        isAttestryError(error) ? lost : Promise.reject(error),
      );
  assert.equal(lost.length, 0, `${lost.length} entries were in the backup, and no snapshot has them now`);
}

export async function checkPromises(agency: Agency): Promise<void> {
  await awaitIdle(agency.office);
  await checkGreenMeansRestorable(agency);
  await checkNothingIsPruned(agency);
}
