// The promises about backups (docs/reference/promises.md), tried on random stories of an operator's year.
import assert from "node:assert/strict";
import {
  accessSync,
  constants,
  cpSync,
  globSync,
  mkdtempSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { anyOne, defineEvent, oneIn, pick, testPromises } from "../../../core/test-kit/promises.ts";
import { runs, skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import {
  type Agency,
  addressOptions,
  attestry,
  backUpNow,
  type Copy,
  canBackUp,
  chooseBackup,
  type Entry,
  endAgency,
  newName,
  passphraseOption,
  record,
  start,
  stop,
  succeed,
} from "../../test-kit/backups/agency.ts";
import {
  checkPromises,
  findEntries,
  findLost,
  readBackupChecks,
  readGreenTime,
} from "../../test-kit/backups/checks.ts";

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** If the runner's temporary folder is in memory, the backup goes there, so that an interrupted run frees it too. */
const otherDisk = tmpdir().startsWith("/dev/shm/") ? tmpdir() : "/dev/shm";
const isOwnDisk = (path: string) =>
  [path, otherDisk].every(isWritable) && statSync(path).dev !== statSync(otherDisk).dev;
const ownDisk = [tmpdir(), "/tmp"].find(isOwnDisk);
const noOtherDisk = ownDisk === undefined && `needs ${otherDisk} as a second disk for the backup`;
const postgres = postgresForTests();
/** Each start and each snapshot costs a process, so `npm test` tells one story of three events. */
const maxEvents = Math.min(12, runs(60));

/** Stops the office, does something to it, and starts it again. */
async function whileStopped(agency: Agency, act: () => unknown): Promise<void> {
  await stop(agency.office);
  await act();
  await start(agency, agency.office);
}

const routineEvents = [
  defineEvent(5, {}, async ({ office }: Agency) => (await record(office)) && "record a file"),

  defineEvent(3, {}, async (agency: Agency) => {
    await backUpNow(agency, agency.office);
    return "an hour passes";
  }),

  defineEvent(2, {}, async (agency: Agency) => {
    const { office, backup } = agency;
    if (backup.isOnServersDisk || office.database) return undefined;
    const { time } = await record(office);
    await waitUntil(async () => {
      if (canBackUp(agency)) return ((await readGreenTime(agency)) ?? 0) >= time;
      await checkPromises(agency); // the checks must not be green on their way to the failure
      return (await readBackupChecks(agency)).some((item) => item.problem);
    });
    return "record a file, and wait for the backup";
  }),

  defineEvent(1, {}, async (agency: Agency) => {
    const { data, passphraseFile } = agency.office;
    await record(agency.office);
    const location = join(agency.home, newName("extra"));
    await succeed(agency, "backup", "--data", data, "--to", location, ...passphraseOption(passphraseFile));
    return "record a file, and make an extra backup by hand";
  }),

  defineEvent(2, {}, (agency: Agency) => whileStopped(agency, () => {}).then(() => "restart the server")),

  defineEvent(2, {}, async (agency: Agency) => {
    if (agency.office.database) return undefined;
    await whileStopped(agency, () => takeImage(agency));
    return "take an image of the server";
  }),
];

function takeImage(agency: Agency): void {
  const { office, backup, home } = agency;
  agency.image = { ...office, backup, data: join(home, newName("image")), entries: [...office.entries] };
  cpSync(office.data, agency.image.data, { recursive: true });
}

function setMounted({ backup }: Agency, isMounted: boolean): void {
  const { location } = backup;
  if (isMounted) rmSync(location);
  renameSync(isMounted ? `${location}.away` : location, isMounted ? location : `${location}.away`);
  if (!isMounted) writeFileSync(location, ""); // nothing can be written there, as on a full disk
  backup.isMounted = isMounted;
}

const smallFiles = ["settings.yaml", "keys/log-es256.pem", "keys/backup.keyring"];

/** The backup's files have opaque names, but each is 48 bytes longer than its content. */
function findInBackup({ office, backup }: Agency, name: string): string[] {
  if (name === "keys/backup.keyring") return [join(backup.location, name)];
  const size = statSync(join(office.data, name)).size + 48;
  return globSync(join(backup.location, "{chunks/*,keys/chunks}/*")).filter((path) => statSync(path).size === size);
}

const mishaps = [
  defineEvent(2, {}, async (agency: Agency) => {
    await whileStopped(agency, () => setMounted(agency, !agency.backup.isMounted));
    await backUpNow(agency, agency.office);
    return `${agency.backup.isMounted ? "mount" : "unmount"} the share`;
  }),

  // The server cannot back up its last changes, as when it is killed.
  defineEvent(2, {}, async (agency: Agency) => {
    if (!agency.backup.isMounted) return undefined;
    setMounted(agency, false);
    await record(agency.office);
    await whileStopped(agency, () => setMounted(agency, true));
    return "record a file, and crash";
  }),

  defineEvent(2, { file: anyOne, isDeleted: oneIn(2) }, async (agency: Agency, choices) => {
    if (!canBackUp(agency)) return undefined;
    const name = pick(smallFiles, choices.file) ?? "";
    await backUpNow(agency, agency.office);
    for (const path of findInBackup(agency, name))
      if (choices.isDeleted) rmSync(path);
      else writeFileSync(path, "damaged");

    const { entries } = agency.office;
    if (name === "settings.yaml") assert.deepEqual(await findLost(agency, entries), []);
    await backUpNow(agency, agency.office);
    assert.deepEqual(await findLost(agency, entries), []);
    assert.equal(await readGreenTime(agency), undefined, `the checks did not notice the damage to ${name}`);
    await backUpNow(agency, agency.office);
    return `${choices.isDeleted ? "delete" : "damage"} ${name} in the backup, and two hours pass`;
  }),

  defineEvent(1, {}, async (agency: Agency) => {
    const passphraseFile = join(agency.home, newName("passphrase"));
    writeFileSync(passphraseFile, newName("a long new passphrase"), { mode: 0o600 });
    await whileStopped(agency, async () => {
      const options = ["--data", agency.office.data, "--new-passphrase-file", passphraseFile];
      await succeed(
        agency,
        "key",
        "replace",
        "passphrase",
        ...options,
        ...passphraseOption(agency.office.passphraseFile),
      );
      agency.office = { ...agency.office, passphraseFile };
    });
    return "change the passphrase";
  }),

  defineEvent(2, { isOnServersDisk: oneIn(2) }, async (agency: Agency, { isOnServersDisk }) => {
    await whileStopped(agency, () => {
      agency.backup = chooseBackup(agency, isOnServersDisk);
    });
    await checkPromises(agency);
    await backUpNow(agency, agency.office);
    return `back up to a new location${isOnServersDisk ? " on the server's own disk" : ""}`;
  }),
];

interface Restored extends Copy {
  readonly report: string;
}

/** Runs the command on the recovery sheet. */
async function restoreCopy(agency: Agency, options: string[] = [], database?: string): Promise<Restored> {
  const { location, passphraseFile, entries } = agency.backup;
  const data = join(agency.home, newName("restored"));
  const from = ["--from", location, "--data", data, ...passphraseOption(passphraseFile)];
  const report = await succeed(agency, "restore", ...from, ...options, ...(database ? ["--database", database] : []));
  const copy = { data, database, passphraseFile };
  return { ...copy, report, entries: await findEntries(copy, new Set([...entries, ...agency.office.entries])) };
}

async function reopen(agency: Agency, copy: Copy, ...options: string[]): Promise<void> {
  await start(agency, copy);
  await succeed(agency, "reopen", ...addressOptions(copy), "--decide", "--confirm", "all", ...options);
}

/** Makes the copy the office. @param reachable the entries that still exist somewhere */
async function goOnWith(agency: Agency, copy: Restored, reachable: Iterable<Entry>): Promise<void> {
  const { report, entries } = copy;
  const lacking = [...reachable].filter((entry) => !entries.includes(entry));
  if (lacking.length > 0) assert.match(report, /that this copy lacks/, `the restore is silent on a loss: ${report}`);

  // A copy that is simply older than the office can count what it lacks.
  const later = lacking.filter((entry) => agency.office.entries.includes(entry));
  const reported = Number(/(\d+) entr(?:y|ies) that this copy lacks/.exec(report)?.[1] ?? 0);
  if (entries.every((entry) => agency.office.entries.includes(entry)))
    assert.ok(reported >= later.length, `the copy lacks ${later.length} entries: ${report}`);

  agency.office = copy;
  await reopen(agency, copy, "--take-over");
  await backUpNow(agency, copy);
}

const disasters = [
  defineEvent(3, { namesDatabase: oneIn(2) }, async (agency: Agency, { namesDatabase }) => {
    const { office, backup } = agency;
    if (!canBackUp(agency) || backup.isOnServersDisk) return undefined;
    await record(office);
    await stop(office);
    const copy = await restoreCopy(agency, [], namesDatabase ? office.database : undefined);
    if (copy.database) assert.deepEqual(office.entries.length, copy.entries.length, "the database has more");
    await goOnWith(agency, copy, [...backup.entries, ...(office.database ? office.entries : [])]);
    return `lose the server, and restore it${copy.database ? " with its database" : ""}`;
  }),

  defineEvent(3, {}, async (agency: Agency) => {
    const { image, office, backup } = agency;
    if (image?.backup !== backup || image.passphraseFile !== office.passphraseFile || !canBackUp(agency))
      return undefined;
    await record(office);
    await backUpNow(agency, office);
    await stop(office);
    agency.image = undefined;
    const report = await succeed(agency, "restore", "--copied", "--data", image.data);
    await goOnWith(agency, { ...image, report }, office.entries);
    return "put back the image";
  }),

  defineEvent(2, {}, async (agency: Agency) => {
    if (!canBackUp(agency)) return undefined;
    const copy = await restoreCopy(agency, ["--rehearsal"]);
    await reopen(agency, copy);
    const { content, proof } = await record(copy);
    await stop(copy);

    const path = join(agency.home, newName("practice"));
    writeFileSync(path, content);
    writeFileSync(`${path}.proof`, proof);
    const { code, text } = await attestry(agency, "verify", path, ...addressOptions(agency.office));
    assert.equal(code, 1, `a rehearsal's proof verifies at the office: ${text}`);
    return "rehearse";
  }),

  defineEvent(2, { namesDatabase: oneIn(2) }, async (agency: Agency, { namesDatabase }) => {
    if (!canBackUp(agency)) return undefined;
    const database = namesDatabase ? agency.office.database : undefined;
    await backUpNow(agency, agency.office);
    await whileStopped(agency, async () => {
      const copy = await restoreCopy(agency, [], database);
      await reopen(agency, copy);
      const practice = await record(copy);
      if (database) agency.office.entries.push(practice);
      await backUpNow(agency, copy);
      await stop(copy);
    });
    const isReplaced = async () => (await readBackupChecks(agency)).some(({ code }) => code === "takeover-replaced");
    if (!database) await waitUntil(isReplaced, 100);
    await succeed(agency, "reopen", ...addressOptions(agency.office), "--take-over");
    await backUpNow(agency, agency.office);
    return "rehearse without --rehearsal while the server is off, and take the backup back";
  }),
];

async function tellStories(t: TestContext, stories: number, createDatabase?: () => Promise<string>): Promise<void> {
  let last: Agency | undefined;
  t.after(() => last && endAgency(last));

  async function startStory(): Promise<Agency> {
    if (last !== undefined) await endAgency(last);
    const [home = "", share = ""] = [String(ownDisk), otherDisk].map((disk) => mkdtempSync(join(disk, "attestry-")));
    const database = await createDatabase?.();
    const office = { data: join(home, "office"), database, passphraseFile: undefined, entries: [] };
    last = {
      home,
      share,
      office,
      backup: chooseBackup({ home, share, office }, false),
      servers: [],
      checked: new Set(),
    };

    await start(last, office);
    await record(office);
    await backUpNow(last, office);
    if (database === undefined) await whileStopped(last, () => last && takeImage(last));
    return last;
  }

  const events = [...routineEvents, ...mishaps, ...disasters];
  await testPromises<Agency>({ events, startStory, checkPromises, stories, maxEvents });
}

test("green backup checks mean that a restore works, and no copy loses entries silently", { skip: noOtherDisk }, (t) =>
  tellStories(t, maxEvents > 3 ? 16 : 1),
);

test("the same holds with PostgreSQL", { skip: noOtherDisk || (postgres.skip ?? skipUnlessRelease()) }, (t) =>
  tellStories(t, 8, async () => (await postgres.server()).createDatabase()),
);
