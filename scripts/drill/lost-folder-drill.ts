/**
 * The drill of lost folders: after each kind of key change, the machine that made it is killed and its folder deleted. A
 * new machine then joins with a file from before all changes.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type RunningNotary, run, startNotary } from "../../packages/cli/test-kit/program.ts";
import { postgresMissingMessage, startPostgres } from "../../packages/platform/test-kit/postgres/server.ts";
import { type Drill, type DrillContext, logStep, reportGuarantee } from "./drill.ts";

export const lostFolderDrill: Drill = {
  title: "A notary's folder is lost after each kind of key change",
  requiredPrograms: ["postgres"],
  run: runLostFolderDrill,
};

const deedText = "The deed of 17 Main Street";
const notaryArgs = ["--no-ledger", "--audit-every", "off"];

async function runLostFolderDrill(context: DrillContext): Promise<void> {
  const { folder } = context;
  const postgres = await startPostgres();
  if (postgres === undefined) throw new Error(postgresMissingMessage);
  context.after(() => postgres.stop());
  const env = { ATTESTRY_DATABASE: await postgres.createDatabase(), ATTESTRY_PASSPHRASE: "the first passphrase" };
  const joinFile = join(folder, "notary.join");
  let machineCount = 0;

  async function attestry(...args: string[]): Promise<void> {
    const { code, stdout, stderr } = await run(args, { home: folder, env });
    if (code !== 0) throw new Error(`attestry ${args.join(" ")}: ${stdout}${stderr}`);
  }
  const at = ({ url, data }: RunningNotary): string[] => ["--server", url, "--data", data];
  const restart = ({ data }: RunningNotary): Promise<RunningNotary> =>
    startNotary(context, join(data, ".."), notaryArgs, env);
  function startMachine(): Promise<RunningNotary> {
    const home = join(folder, `machine-${machineCount++}`);
    mkdirSync(home);
    return startNotary(context, home, [...notaryArgs, ...(existsSync(joinFile) ? ["--join", joinFile] : [])], env);
  }
  async function servesDeed(server: RunningNotary): Promise<boolean> {
    const copy = join(folder, "copy.txt");
    rmSync(copy, { force: true });
    await attestry("vault", "get", "deed.txt", "--purpose", "a drill", "--out", copy, ...at(server));
    return readFileSync(copy, "utf8") === deedText && (await fetch(`${server.url}/readyz`)).ok;
  }

  let notary = await startMachine();
  writeFileSync(join(folder, "deed.txt"), deedText);
  await attestry("notarize", "deed.txt", "--store", ...at(notary));
  await attestry("join", "--export", joinFile, "--data", notary.data);
  logStep("a notary has stored a file, and written a join file");

  /** @param newFile a file in `keys/` that the change has written, and that the next machine must get */
  async function loseFolder(description: string, newFile: string): Promise<void> {
    const readPublicPart = ({ data }: RunningNotary): string =>
      String(
        readFileSync(join(data, "keys", newFile), "utf8").match(/^key .*$|BEGIN (PUBLIC KEY|CERTIFICATE)-+[^-]+/gm),
      );
    const newKey = readPublicPart(notary);
    await notary.kill();
    rmSync(notary.data, { recursive: true });
    notary = await startMachine();
    const holds = readPublicPart(notary) === newKey && (await servesDeed(notary));
    reportGuarantee(`another notary has ${description}, and serves the stored file`, holds);
  }
  async function replaceKey(name: string): Promise<void> {
    await notary.stop();
    await attestry("key", "replace", name, "--data", notary.data);
  }

  await attestry("vault", "rotate", "--forget", ...at(notary));
  await loseFolder("the vault's new key", "vault.keyring");
  await replaceKey("log");
  await loseFolder("the log's new keys", "log-es256.pem");
  await replaceKey("registers");
  await loseFolder("the registers' new key", "registers.keyring");
  await replaceKey("custody");
  notary = await restart(notary);
  await loseFolder("the notary's new key", "custody.pem");
  await replaceKey("time-stamp");
  notary = await restart(notary);
  await loseFolder("the new key for time stamps", "tsa-certificates.pem");

  const location = join(folder, "backup");
  await attestry("backup", "--to", location, "--data", notary.data);
  await attestry("restore", "--trial", "--from", location, "--data", notary.data);
  reportGuarantee("the last notary's backup restores, and passes its audit", true);
}
