/** Drills of notaries that share a PostgreSQL database: one of them freezes, and a new version starts beside 0.4.0. */
import { cpSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type RunningNotary, run, startNotary } from "../../packages/cli/test-kit/program.ts";
import { installProgram } from "../../packages/cli/test-kit/released-program.ts";
import { pause } from "../../packages/core/src/async/retry.ts";
import { createNotaryClient, createRegisterClient } from "../../packages/core/src/client/index.ts";
import { findSamples } from "../../packages/core/test-kit/samples.ts";
import {
  postgresMissingMessage,
  type RunningPostgres,
  startPostgres,
} from "../../packages/platform/test-kit/postgres/server.ts";
import { createPerson } from "../../packages/registers/test-kit/register.ts";
import { type Drill, type DrillContext, logStep, messageOf, reportGuarantee, waitFor } from "./drill.ts";

interface SharedContext extends DrillContext {
  readonly postgres: RunningPostgres;
  readonly databaseUrl: string;
}

const maxWaitSeconds = 30;

function defineDrill(title: string, runScenario: (context: SharedContext) => Promise<void>): Drill {
  return {
    title,
    requiredPrograms: ["postgres"],
    async run(context) {
      const postgres = await startPostgres();
      if (postgres === undefined) throw new Error(postgresMissingMessage);
      context.after(() => postgres.stop());
      await runScenario({ ...context, postgres, databaseUrl: await postgres.createDatabase() });
    },
  };
}

export const frozenDrill: Drill = defineDrill("A notary freezes while it holds the locks", runFrozenDrill);
export const outdatedDrill: Drill = defineDrill("This version starts beside 0.4.0", runOutdatedDrill);

/** Starts a notary with the keys and the token of the notary "one". @throws with its output when it does not start */
async function startNamedNotary(context: SharedContext, name: string, program?: string): Promise<RunningNotary> {
  const home = join(context.folder, name);
  const firstData = join(context.folder, "one/notary");
  if (existsSync(firstData) && !existsSync(home))
    for (const path of ["keys", "admin.token"])
      cpSync(join(firstData, path), join(home, "notary", path), { recursive: true });
  mkdirSync(home, { recursive: true });
  const env = { ATTESTRY_DATABASE: context.databaseUrl };
  return startNotary(context, home, ["--no-ledger", "--audit-every", "off"], env, program);
}

const secondsSince = (startedAt: number): number => Math.ceil((performance.now() - startedAt) / 100) / 10;
const isReady = async ({ url }: RunningNotary): Promise<boolean> => (await fetch(`${url}/readyz`)).ok;

function registersOf({ url, data }: RunningNotary): ReturnType<typeof createRegisterClient> {
  return createRegisterClient({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
}

async function appointOfficials(notary: RunningNotary): Promise<void> {
  const officials = ["officer", "senior", "surveyor", "court"].map((office) => [office, [createPerson().party]]);
  await registersOf(notary).proposeOfficials("land", Object.fromEntries(officials));
}

async function importTitle(notary: RunningNotary, number: string): Promise<void> {
  const records = [{ number, holders: [{ name: "A. Moreau", share: [1, 1] as [number, number] }] }];
  await registersOf(notary).importRecords("land", { records });
}

async function checkTitlesAndAudit(
  context: SharedContext,
  notary: RunningNotary,
  numbers: readonly string[],
): Promise<void> {
  const lostTitles: string[] = [];
  for (const number of numbers)
    await registersOf(notary)
      .record("land", number)
      .catch((error: unknown) => lostTitles.push(`${number} (${messageOf(error)})`));
  reportGuarantee(
    `all ${numbers.length} acknowledged titles are there`,
    lostTitles.length === 0,
    lostTitles.join(", "),
  );
  const env = { ATTESTRY_DATABASE: context.databaseUrl };
  const audit = await run(["audit", "--data", notary.data], { home: context.folder, env });
  reportGuarantee("an audit finds nothing", audit.code === 0, audit.stdout + audit.stderr);
}

/** The process ids of the database's sessions that hold a lock. */
async function listLockHolders({ postgres, databaseUrl }: SharedContext): Promise<unknown[]> {
  return (await postgres.sql(databaseUrl, "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND granted")).flat();
}

/** Imports titles at the notary, and stops it again and again, until it is caught with the registers' and the log's lock. */
async function freezeWithLocks(context: SharedContext, notary: RunningNotary, titles: string[]) {
  let isFrozen = false;
  async function importUntilFrozen(): Promise<void> {
    for (let count = 1; !isFrozen; count++) {
      await importTitle(notary, `T-${count}`);
      titles.push(`T-${count}`);
    }
  }
  const importing = importUntilFrozen().then(() => "it was registered", messageOf);
  const frozenState = await waitFor("the notary to hold both locks", async () => {
    notary.process.kill("SIGSTOP");
    const frozenAt = performance.now();
    await pause(50); // what it has just sent reaches the database
    const holders = await listLockHolders(context);
    isFrozen = holders.length === 2;
    if (!isFrozen) notary.process.kill("SIGCONT");
    return isFrozen && { frozenAt, holders };
  });
  return { ...frozenState, importing };
}

async function runFrozenDrill(context: SharedContext): Promise<void> {
  const frozen = await startNamedNotary(context, "one");
  const second = await startNamedNotary(context, "two");
  const third = await startNamedNotary(context, "three");
  const leads = async ({ url }: RunningNotary): Promise<boolean> =>
    (await createNotaryClient({ url }).status()).leader?.isThisNotary === true;
  await appointOfficials(frozen);
  const titles = ["early-at-two", "early-at-three"];
  await importTitle(second, "early-at-two");
  await importTitle(third, "early-at-three");
  const { importing, frozenAt, holders } = await freezeWithLocks(context, frozen, titles);
  logStep("the first of three notaries is stopped with SIGSTOP, with the registers' lock and the log's");

  const hasLostLocks = async (): Promise<boolean> =>
    !(await listLockHolders(context)).some((pid) => holders.includes(pid));
  const hasLostLead = async (): Promise<boolean> => (await leads(second)) || (await leads(third));
  const losing = waitFor("the end of its locks", async () => (await hasLostLocks()) && (await hasLostLead())).then(
    () => secondsSince(frozenAt),
    messageOf,
  );
  let isWaiting = true;
  const recording = Promise.all([importTitle(second, "at-two"), importTitle(third, "at-three")]).finally(() => {
    isWaiting = false;
  });
  const waited = recording.then(() => secondsSince(frozenAt), messageOf);
  const readiness: boolean[] = [];
  for (; isWaiting; await pause(500)) readiness.push(await isReady(second), await isReady(third));
  const waitSeconds = await waited;
  reportGuarantee(
    `the clerks at the other two are served within ${maxWaitSeconds} s, without an error: ${waitSeconds} s`,
    typeof waitSeconds === "number" && waitSeconds <= maxWaitSeconds,
  );
  titles.push("at-two", "at-three");
  reportGuarantee("the other two were ready all the time", !readiness.includes(false));
  const lostSeconds = await losing;
  reportGuarantee(
    `it has lost its locks and the lead within ${maxWaitSeconds} s: ${lostSeconds} s`,
    typeof lostSeconds === "number" && lostSeconds <= maxWaitSeconds,
  );

  frozen.process.kill("SIGCONT");
  logStep(`it wakes, and answers its waiting clerk: ${await importing}`);
  await waitFor("it to be ready", () => isReady(frozen));
  await importTitle(frozen, "after-waking");
  titles.push("after-waking");
  reportGuarantee("it registers again by itself, and does not take the lead back", !(await leads(frozen)));
  await checkTitlesAndAudit(context, second, titles);
}

async function runOutdatedDrill(context: SharedContext): Promise<void> {
  const program = installProgram(findSamples("released/61325afa/attestry-0.4.0.tgz").path(), context.folder);
  const old = await startNamedNotary(context, "one", program);
  await appointOfficials(old);
  await importTitle(old, "before");
  logStep("a notary of 0.4.0 runs, and has registered a title");

  const refusal = await startNamedNotary(context, "two").then(() => "it started", messageOf);
  reportGuarantee("this version refuses to start, and says why", /Stop all older notaries/.test(refusal), refusal);
  await importTitle(old, "beside");
  reportGuarantee("0.4.0 goes on registering", await isReady(old));

  await old.kill();
  logStep("0.4.0 is killed, and two notaries of this version start at once");
  const killedAt = performance.now();
  const [second, third] = await Promise.all([startNamedNotary(context, "two"), startNamedNotary(context, "three")]);
  reportGuarantee(
    `both are ready after ${secondsSince(killedAt)} s`,
    (await isReady(second)) && (await isReady(third)),
  );
  await importTitle(third, "after");
  const oldRefusal = await startNamedNotary(context, "one", program).then(() => "it started", messageOf);
  reportGuarantee("0.4.0 no longer starts", /written by a newer Attestry/.test(oldRefusal), oldRefusal);
  await checkTitlesAndAudit(context, second, ["before", "beside", "after"]);
}
