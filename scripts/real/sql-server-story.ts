/** An end-to-end scenario of a notary whose database server dies, and SQL Server in a container to run it on. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { findPort } from "../../packages/network/src/free-ports.ts";
import { runDocker } from "./docker.ts";
import type { Story, StoryFunction } from "./story.ts";
import { startStoryNotary, verifyOffline } from "./story-notary.ts";

export interface KillableDatabase {
  /** The address of an empty database. */
  readonly url: string;
  /** Kills the server, as a power cut would. */
  kill(): Promise<void>;
  /** Starts the server, which may not accept connections yet when this resolves. */
  start(): Promise<void>;
}

const image = "mcr.microsoft.com/mssql/server:2022-latest";

/** The test files that run on the server that ATTESTRY_TEST_SQLSERVER names. They share its database. */
const testSuites = [
  "packages/server/src/app/databases/sqlserver-contracts.full.test.ts",
  "packages/cli/src/backup/move.release.test.ts",
  "extensions/guard/src/commands/sql-server.full.test.ts",
];

export const sqlServerStory: StoryFunction = async (story) => {
  const server = await story.step("SQL Server starts", () => startSqlServer(story));
  await runDatabaseCrashStory(story, server);
  await story.step("The stores' contract suites pass, and a notary moves there and back", async () => {
    const env = { ...process.env, ATTESTRY_TEST_SQLSERVER: `${server.url}test` };
    const runner = [join(import.meta.dirname, "../test/main.ts"), "--jobs", "1", ...testSuites];
    await promisify(execFile)(process.execPath, runner, { env, signal: story.signal, maxBuffer: 2 ** 26 }).catch(
      ({ stdout, stderr }) => assert.fail(`${stdout}${stderr}`.slice(-20_000)),
    );
  });
};

/** Starts SQL Server in a container. The test files get a second database, named like the first plus "test". */
export async function startSqlServer(story: Story): Promise<KillableDatabase> {
  const name = `attestry-real-${randomBytes(4).toString("hex")}`;
  const password = `Pw-1${randomBytes(12).toString("hex")}`;
  story.hideSecret(password);
  story.addReportLine(`Image ${image}`);
  const port = await findPort();
  const options = { env: { MSSQL_SA_PASSWORD: password, SQLCMDPASSWORD: password }, signal: story.signal };
  const variables = ["ACCEPT_EULA", "MSSQL_SA_PASSWORD"].flatMap((variable) => ["--env", variable]);
  await runDocker(
    ["create", "--name", name, "--platform", "linux/amd64", "--publish", `127.0.0.1:${port}:1433`, ...variables, image],
    options,
  );
  story.after(async () => void (await runDocker(["rm", "--force", "--volumes", name])));
  story.addFailureSection("SQL Server", () => runDocker(["logs", "--tail", "60", name]));
  const start = async (): Promise<void> => void (await runDocker(["start", name]));
  await start();
  const sqlcmd = ["/opt/mssql-tools18/bin/sqlcmd", "-C", "-b", "-h", "-1", "-W", "-U", "sa", "-Q"];
  const runSql = (text: string): Promise<string> =>
    story.retryUntilSuccess(() =>
      runDocker(["exec", "--env", "SQLCMDPASSWORD", name, ...sqlcmd, `SET NOCOUNT ON; ${text}`], options),
    );
  for (const database of ["attestry", "attestrytest"])
    await runSql(`IF DB_ID('${database}') IS NULL CREATE DATABASE ${database}`);
  story.addReportLine(`SQL Server ${await runSql("SELECT SERVERPROPERTY('ProductVersion')")}`);
  return {
    url: `sqlserver://sa:${password}@127.0.0.1:${port}/attestry`,
    kill: async () => void (await runDocker(["kill", name])),
    start,
  };
}

export async function runDatabaseCrashStory(story: Story, server: KillableDatabase): Promise<void> {
  story.env["ATTESTRY_DATABASE"] = server.url;
  const notary = await story.step("A notary makes its tables", () => startStoryNotary(story, ["--no-ledger"]));
  const fileBeforeCrash = await story.step("It stores a file, and imports a title", async () => {
    await writeFile(
      join(story.workFolder, "titles.csv"),
      "number,holder,share,parcel,area\n4711,A. Moreau,1,02-022-003,660\n",
    );
    await story.runAttestry("register", "import", "land", "titles.csv", ...notary.notaryArgs);
    return notary.notarize("--store");
  });
  const fileAfterCrash = await story.step("The server dies and comes back, and the same notary goes on", async () => {
    await server.kill();
    await assert.rejects(notary.notarize(), /UNAVAILABLE/, "The notary registers without its database.");
    await server.start();
    await story.retryUntilSuccess(() => story.runAttestry("register", "show", "land", "4711", ...notary.notaryArgs));
    return story.retryUntilSuccess(() => notary.notarize());
  });
  await story.step("Proofs from before and after verify offline, and the audit finds nothing", async () => {
    await story.runAttestry("trust", "new", ...notary.notaryArgs);
    await notary.stop();
    for (const file of [fileBeforeCrash, fileAfterCrash]) await verifyOffline(story, file);
    await story.runAttestry("audit", "--data", "notary");
  });
}
