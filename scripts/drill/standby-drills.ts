/**
 * Drills of a manual failover: several notaries over PostgreSQL, whose primary dies, once with a delayed standby and
 * once with a synchronous one that becomes unreachable.
 */
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type RunningNotary, run, start, startNotary } from "../../packages/cli/test-kit/program.ts";
import {
  postgresMissingMessage,
  type RunningPostgres,
  type Standby,
  startPostgres,
} from "../../packages/platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../packages/platform/test-kit/postgres/until.ts";
import { type Drill, type DrillContext, logStep, reportGuarantee } from "./drill.ts";

interface StandbyContext extends DrillContext {
  readonly primary: RunningPostgres;
  readonly standby: Standby;
  /** The address of the log's database on the primary. */
  readonly databaseUrl: string;
}

function defineStandbyDrill(title: string, runScenario: (context: StandbyContext) => Promise<void>): Drill {
  return {
    title,
    requiredPrograms: ["postgres"],
    async run(drillContext) {
      const primary = await startPostgres();
      if (primary === undefined) throw new Error(postgresMissingMessage);
      drillContext.after(() => primary.stop());
      const databaseUrl = await primary.createDatabase();
      const standby = await primary.addStandby();
      drillContext.after(() => standby.stop());
      logStep("a primary, a standby that receives from it, and three notaries with the same keys");
      await runScenario({ ...drillContext, primary, standby, databaseUrl });
    },
  };
}

export const laggingDrill: Drill = defineStandbyDrill("A standby that lags behind takes over", runLaggingDrill);
export const synchronousDrill: Drill = defineStandbyDrill("A synchronous standby goes away", runSynchronousDrill);

/**
 * Starts the notary `name`; the first one's keys are copied for the others.
 * @throws with its output when it does not start
 */
async function startNamedNotary(
  context: StandbyContext,
  name: string,
  database = context.databaseUrl,
): Promise<RunningNotary> {
  const home = join(context.folder, name);
  const keys = join(context.folder, "one/notary/keys");
  if (existsSync(keys) && !existsSync(home)) cpSync(keys, join(home, "notary/keys"), { recursive: true });
  mkdirSync(home, { recursive: true });
  return startNotary(context, home, ["--no-ledger", "--audit-every", "off"], { ATTESTRY_DATABASE: database });
}

/** Why the notary does not start; undefined when it does. */
async function findStartError(context: StandbyContext, name: string, database: string): Promise<string | undefined> {
  try {
    const notary = await startNamedNotary(context, name, database);
    await notary.stop();
    return undefined;
  } catch (error) {
    return String(error);
  }
}

/** The options for commands that use a notary. The commands run as the first notary's local user. */
const notaryArgs = ({ folder }: StandbyContext, notary: RunningNotary): string[] => [
  ...["--server", notary.url],
  ...["--data", join(folder, "one/notary")],
];

function writeRecords(context: StandbyContext, prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => {
    const file = join(context.folder, `${prefix}-${index}.txt`);
    writeFileSync(file, `${prefix} ${index} ${Math.random()}`);
    return file;
  });
}

async function notarize(
  context: StandbyContext,
  notary: RunningNotary,
  files: readonly string[],
): Promise<number | null> {
  return (await run(["notarize", ...files, ...notaryArgs(context, notary)], { home: context.folder })).code;
}

async function fetchTreeSize(notary: RunningNotary): Promise<number> {
  return ((await (await fetch(`${notary.url}/v1/status`)).json()) as { treeSize: number }).treeSize;
}

async function runLaggingDrill(context: StandbyContext): Promise<void> {
  const { primary, standby, databaseUrl } = context;
  const firstNotary = await startNamedNotary(context, "one");
  const secondNotary = await startNamedNotary(context, "two");
  const thirdNotary = await startNamedNotary(context, "three");
  const earlyFiles = writeRecords(context, "early", 3);
  const lateFiles = writeRecords(context, "late", 4);
  reportGuarantee("three records are notarized", (await notarize(context, firstNotary, earlyFiles)) === 0);
  const earlySize = await fetchTreeSize(firstNotary);
  await waitUntil(async () => (await fetchTreeSize(thirdNotary)) === earlySize);
  await thirdNotary.stop();
  await waitUntil(
    async () => (await standby.sql(databaseUrl, "SELECT size FROM attestry.log"))[0]?.[0] === String(earlySize),
  );
  await standby.cutOff();
  logStep("the standby receives nothing any more; the third notary is stopped");
  reportGuarantee("four more records are notarized", (await notarize(context, firstNotary, lateFiles)) === 0);
  const lateSize = await fetchTreeSize(firstNotary);
  await waitUntil(async () => (await fetchTreeSize(secondNotary)) === lateSize);
  await Promise.all([firstNotary.stop(), secondNotary.stop()]);
  await primary.kill();
  await standby.promote();
  logStep("the primary dies, and the standby takes over without the four records");
  const promotedUrl = databaseUrl.replace(`:${primary.port}/`, `:${standby.port}/`);

  const staleNotary = await startNamedNotary(context, "three", promotedUrl);
  for (const name of ["one", "two"]) {
    const refusal = await findStartError(context, name, promotedUrl);
    reportGuarantee(
      `notary ${name}, which saw the four records, refuses to start`,
      /Restore the newest copy/.test(refusal ?? ""),
      refusal,
    );
  }
  const code = await notarize(context, staleNotary, writeRecords(context, "fork", 1));
  reportGuarantee("notary three, which did not see them, registers nothing from then on", code !== 0);
  await staleNotary.stop();
  const audit = await run(["audit", "--data", staleNotary.data, "--database", promotedUrl], { home: context.folder });
  reportGuarantee(
    "an audit of the standby says that entries are missing",
    audit.code === 1,
    audit.stdout + audit.stderr,
  );

  await primary.start();
  logStep("the way out: the failed primary is started again, with all that it had");
  const restoredNotary = await startNamedNotary(context, "two");
  const verifyResult = await run(["verify", ...earlyFiles, ...lateFiles, ...notaryArgs(context, restoredNotary)], {
    home: context.folder,
  });
  reportGuarantee("every record verifies", verifyResult.code === 0, verifyResult.stdout + verifyResult.stderr);
  reportGuarantee(
    "records are notarized again",
    (await notarize(context, restoredNotary, writeRecords(context, "again", 1))) === 0,
  );
}

async function runSynchronousDrill(context: StandbyContext): Promise<void> {
  const { primary, standby, databaseUrl } = context;
  const queryValue = async (text: string): Promise<unknown> => (await primary.sql(databaseUrl, text))[0]?.[0];
  await queryValue("ALTER SYSTEM SET synchronous_standby_names = '*'");
  await queryValue("SELECT pg_reload_conf()");
  await waitUntil(
    async () => (await queryValue("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'")) === "1",
  );
  const firstNotary = await startNamedNotary(context, "one");
  const secondNotary = await startNamedNotary(context, "two");
  const thirdNotary = await startNamedNotary(context, "three");
  const files = writeRecords(context, "record", 2);
  const [firstFile = "", secondFile = ""] = files;
  reportGuarantee("a record is notarized", (await notarize(context, firstNotary, [firstFile])) === 0);

  await standby.kill();
  logStep("the synchronous standby goes away");
  const readyResponse = await fetch(`${firstNotary.url}/readyz`);
  reportGuarantee(
    "/readyz says that nothing can be registered",
    readyResponse.status === 503,
    `${readyResponse.status} ${await readyResponse.text()}`,
  );
  const isWaiting = async (): Promise<boolean> =>
    (await queryValue(
      "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE '%new_entry%'",
    )) !== "0";
  for (const [index, notary] of [firstNotary, secondNotary, thirdNotary].entries()) {
    const child = start(["notarize", secondFile, ...notaryArgs(context, notary)], { home: context.folder });
    context.after(() => void child.kill("SIGKILL"));
    if (index === 0) {
      await waitUntil(async () => child.exitCode !== null || (await isWaiting()));
      await primary.kill();
      await primary.start();
      logStep("the primary is started anew: it has the second record, and no standby has");
    }
    await waitUntil(() => child.exitCode !== null);
    reportGuarantee(
      `no proof of it from notary ${index + 1}`,
      child.exitCode !== 0 && !existsSync(`${secondFile}.proof`),
    );
  }
  await standby.start();
  logStep("the standby comes back");
  const isReady = async (): Promise<boolean> => (await fetch(`${firstNotary.url}/readyz`)).status === 200;
  await waitUntil(isReady);
  reportGuarantee(
    "the second record is notarized, and /readyz says that all is well",
    (await notarize(context, firstNotary, [secondFile])) === 0,
  );
  await Promise.all([firstNotary, secondNotary, thirdNotary].map((notary) => notary.stop()));
  await primary.kill();
  await standby.promote();
  await standby.sql(databaseUrl, "ALTER SYSTEM RESET synchronous_standby_names");
  await standby.sql(databaseUrl, "SELECT pg_reload_conf()");
  logStep("the primary dies for good, and the standby takes over");
  const promotedUrl = databaseUrl.replace(`:${primary.port}/`, `:${standby.port}/`);
  const restartedNotary = await startNamedNotary(context, "one", promotedUrl);
  const verifyResult = await run(["verify", ...files, ...notaryArgs(context, restartedNotary)], {
    home: context.folder,
  });
  reportGuarantee(
    "every record that has a proof is there",
    verifyResult.code === 0,
    verifyResult.stdout + verifyResult.stderr,
  );
  for (const name of ["two", "three"]) {
    const refusal = await findStartError(context, name, promotedUrl);
    reportGuarantee(`notary ${name} goes on`, refusal === undefined, refusal);
  }
}
