/**
 * Drills of a manual failover: several notaries over PostgreSQL, whose primary dies, once with a delayed standby and
 * once with a synchronous one that becomes unreachable.
 */
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type RunningNotary, run, start, startNotary } from "../../packages/cli/test-kit/program.ts";
import {
  postgresWanted,
  type Running,
  type Standby,
  startPostgres,
} from "../../packages/server/test-kit/postgres/server.ts";
import { until } from "../../packages/server/test-kit/postgres/until.ts";
import { type Drill, promise, type Stage, step } from "./drill.ts";

interface Scene extends Stage {
  readonly primary: Running;
  readonly standby: Standby;
  /** The address of the log's database on the primary. */
  readonly database: string;
}

function withStandby(title: string, play: (scene: Scene) => Promise<void>): Drill {
  return {
    title,
    needs: ["postgres"],
    async play(stage) {
      const primary = await startPostgres();
      if (primary === undefined) throw new Error(postgresWanted);
      stage.after(() => primary.stop());
      const database = await primary.createDatabase();
      const standby = await primary.addStandby();
      stage.after(() => standby.stop());
      step("a primary, a standby that receives from it, and three notaries with the same keys");
      await play({ ...stage, primary, standby, database });
    },
  };
}

export const laggingDrill: Drill = withStandby("A standby that lags behind takes over", lagging);
export const synchronousDrill: Drill = withStandby("A synchronous standby goes away", synchronous);

/**
 * Starts the notary `name`; the first one's keys are copied for the others.
 * @throws with its output when it does not start
 */
async function startOne(scene: Scene, name: string, database = scene.database): Promise<RunningNotary> {
  const home = join(scene.folder, name);
  const keys = join(scene.folder, "one/notary/keys");
  if (existsSync(keys) && !existsSync(home)) cpSync(keys, join(home, "notary/keys"), { recursive: true });
  mkdirSync(home, { recursive: true });
  return startNotary(scene, home, ["--no-ledger", "--audit-every", "off"], { ATTESTRY_DATABASE: database });
}

/** Why the notary does not start; undefined when it does. */
async function refusalOf(scene: Scene, name: string, database: string): Promise<string | undefined> {
  try {
    const notary = await startOne(scene, name, database);
    await notary.stop();
    return undefined;
  } catch (error) {
    return String(error);
  }
}

/** The options for commands that use a notary. The commands run as the first notary's local user. */
const notaryArgs = ({ folder }: Scene, notary: RunningNotary): string[] => [
  ...["--server", notary.url],
  ...["--data", join(folder, "one/notary")],
];

function writeRecords(scene: Scene, prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, at) => {
    const file = join(scene.folder, `${prefix}-${at}.txt`);
    writeFileSync(file, `${prefix} ${at} ${Math.random()}`);
    return file;
  });
}

async function notarize(scene: Scene, notary: RunningNotary, files: readonly string[]): Promise<number | null> {
  return (await run(["notarize", ...files, ...notaryArgs(scene, notary)], { home: scene.folder })).code;
}

async function sizeOf(notary: RunningNotary): Promise<number> {
  return ((await (await fetch(`${notary.url}/v1/status`)).json()) as { treeSize: number }).treeSize;
}

async function lagging(scene: Scene): Promise<void> {
  const { primary, standby, database } = scene;
  const one = await startOne(scene, "one");
  const [two, three] = [await startOne(scene, "two"), await startOne(scene, "three")];
  const [early, late] = [writeRecords(scene, "early", 3), writeRecords(scene, "late", 4)];
  promise("three records are notarized", (await notarize(scene, one, early)) === 0);
  const before = await sizeOf(one);
  await until(async () => (await sizeOf(three)) === before);
  await three.stop();
  await until(async () => (await standby.sql(database, "SELECT size FROM attestry.log"))[0]?.[0] === String(before));
  await standby.cutOff();
  step("the standby receives nothing any more; the third notary is stopped");
  promise("four more records are notarized", (await notarize(scene, one, late)) === 0);
  const newest = await sizeOf(one);
  await until(async () => (await sizeOf(two)) === newest);
  await Promise.all([one.stop(), two.stop()]);
  await primary.kill();
  await standby.promote();
  step("the primary dies, and the standby takes over without the four records");
  const promoted = database.replace(`:${primary.port}/`, `:${standby.port}/`);

  const alone = await startOne(scene, "three", promoted);
  for (const name of ["one", "two"]) {
    const refusal = await refusalOf(scene, name, promoted);
    promise(
      `notary ${name}, which saw the four records, refuses to start`,
      /Restore the newest copy/.test(refusal ?? ""),
      refusal,
    );
  }
  const code = await notarize(scene, alone, writeRecords(scene, "fork", 1));
  promise("notary three, which did not see them, registers nothing from then on", code !== 0);
  await alone.stop();
  const audit = await run(["audit", "--data", alone.data, "--database", promoted], { home: scene.folder });
  promise("an audit of the standby says that entries are missing", audit.code === 1, audit.stdout + audit.stderr);

  await primary.start();
  step("the way out: the failed primary is started again, with all that it had");
  const back = await startOne(scene, "two");
  const verified = await run(["verify", ...early, ...late, ...notaryArgs(scene, back)], { home: scene.folder });
  promise("every record verifies", verified.code === 0, verified.stdout + verified.stderr);
  promise("records are notarized again", (await notarize(scene, back, writeRecords(scene, "again", 1))) === 0);
}

async function synchronous(scene: Scene): Promise<void> {
  const { primary, standby, database } = scene;
  const ask = async (text: string): Promise<unknown> => (await primary.sql(database, text))[0]?.[0];
  await ask("ALTER SYSTEM SET synchronous_standby_names = '*'");
  await ask("SELECT pg_reload_conf()");
  await until(async () => (await ask("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'")) === "1");
  const one = await startOne(scene, "one");
  const [two, three] = [await startOne(scene, "two"), await startOne(scene, "three")];
  const files = writeRecords(scene, "record", 2);
  const [first = "", second = ""] = files;
  promise("a record is notarized", (await notarize(scene, one, [first])) === 0);

  await standby.kill();
  step("the synchronous standby goes away");
  const ready = await fetch(`${one.url}/readyz`);
  promise("/readyz says that nothing can be registered", ready.status === 503, `${ready.status} ${await ready.text()}`);
  const isWaiting = async (): Promise<boolean> =>
    (await ask("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE '%new_entry%'")) !==
    "0";
  for (const [at, notary] of [one, two, three].entries()) {
    const child = start(["notarize", second, ...notaryArgs(scene, notary)], { home: scene.folder });
    scene.after(() => void child.kill("SIGKILL"));
    if (at === 0) {
      await until(async () => child.exitCode !== null || (await isWaiting()));
      await primary.kill();
      await primary.start();
      step("the primary is started anew: it has the second record, and no standby has");
    }
    await until(() => child.exitCode !== null);
    promise(`no proof of it from notary ${at + 1}`, child.exitCode !== 0 && !existsSync(`${second}.proof`));
  }
  await standby.start();
  step("the standby comes back");
  const isReady = async (): Promise<boolean> => (await fetch(`${one.url}/readyz`)).status === 200;
  await until(isReady);
  promise(
    "the second record is notarized, and /readyz says that all is well",
    (await notarize(scene, one, [second])) === 0,
  );
  await Promise.all([one, two, three].map((notary) => notary.stop()));
  await primary.kill();
  await standby.promote();
  await standby.sql(database, "ALTER SYSTEM RESET synchronous_standby_names");
  await standby.sql(database, "SELECT pg_reload_conf()");
  step("the primary dies for good, and the standby takes over");
  const promoted = database.replace(`:${primary.port}/`, `:${standby.port}/`);
  const again = await startOne(scene, "one", promoted);
  const verified = await run(["verify", ...files, ...notaryArgs(scene, again)], { home: scene.folder });
  promise("every record that has a proof is there", verified.code === 0, verified.stdout + verified.stderr);
  for (const name of ["two", "three"]) {
    const refusal = await refusalOf(scene, name, promoted);
    promise(`notary ${name} goes on`, refusal === undefined, refusal);
  }
}
