/**
 * The drill of an upgrade and of each way to roll it back (docs/upgrade/README.md#practice-a-rollback), with the real earlier program and this
 * clone's: `upgrade-drill.ts --old PROGRAM`. It prints whether each guarantee held.
 */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { firstLine, type Json, runJson, type Scope, start, temporaryHome } from "../packages/cli/test-kit/program.ts";

process.env["ATTESTRY_TEST_OWN_PROCESS"] = "1"; // a drill runs the real binary

const { values: flags } = parseArgs({ options: { old: { type: "string" } } });
if (flags.old === undefined) throw new Error("Name the earlier version's program: --old PATH/attestry");
const programs = { old: { program: resolve(flags.old) }, new: {} };
type ProgramVersion = keyof typeof programs;

await using cleanups = new AsyncDisposableStack();
const scope: Scope = { after: (cleanup) => cleanups.defer(cleanup) };
for (const signal of ["SIGINT", "SIGTERM"])
  process.once(signal, () => cleanups.disposeAsync().then(() => process.exit(130)));
const home = temporaryHome(scope);
const tryAttestry = (version: ProgramVersion, ...args: string[]) => runJson(args, { home, ...programs[version] });
const succeeds = async (version: ProgramVersion, ...args: string[]) => (await tryAttestry(version, ...args)).code === 0;

async function runAttestry(version: ProgramVersion, ...args: string[]): Promise<Json[]> {
  const { code, values, stdout, stderr } = await tryAttestry(version, ...args);
  if (code !== 0) throw new Error(`The ${version} attestry ${args.join(" ")} ended with ${code}: ${stdout}${stderr}`);
  return values;
}

function reportGuarantee(guarantee: string, holds: boolean): void {
  console.log(`${holds ? "✓" : "✗"} ${guarantee}`);
  if (!holds) process.exitCode = 1;
}

/** Starts a notary, calls `use`, and stops the notary. */
async function withNotary(
  version: ProgramVersion,
  dataFolder: string,
  use: (notaryArgs: string[]) => Promise<unknown>,
): Promise<void> {
  const child = start(["up", "--data", dataFolder, "--port", "0", "--json"], { home, ...programs[version] });
  const exited = new Promise((done) => child.once("exit", done));
  const stop = async (): Promise<void> => {
    child.kill("SIGINT");
    await exited;
  };
  scope.after(stop);
  const { url, error } = JSON.parse(await firstLine(child));
  if (url === undefined) throw new Error(`The ${version} version does not start: ${error?.message}`);
  const notaryArgs = ["--server", url, "--data", dataFolder];
  const { closed } = await (await fetch(`${url}/v1/status`)).json();
  if (closed === "restored") await runAttestry("new", "reopen", "--confirm", "all", ...notaryArgs);
  await use(notaryArgs);
  await stop();
}

mkdirSync(join(home, "scans"));
function createScan(name: string): string {
  writeFileSync(join(home, "scans", name), crypto.randomUUID());
  return join("scans", name);
}

/**
 * Checks that this version works on the folder: proofs verify, the stored file can be read, a new file is registered,
 * and the audit passes.
 */
async function checkWorks(version: ProgramVersion, dataFolder: string, files: readonly string[]): Promise<void> {
  await withNotary(version, dataFolder, async (notaryArgs) => {
    reportGuarantee("The earlier proofs verify.", await succeeds("new", "verify", ...files, ...notaryArgs));
    const out = `${dataFolder}.read`;
    await runAttestry(version, "vault", "get", storedFile, "--out", out, "--purpose", "drill", ...notaryArgs);
    reportGuarantee(
      "A stored record can be read.",
      readFileSync(join(home, out)).equals(readFileSync(join(home, storedFile))),
    );
    reportGuarantee("It registers.", await succeeds(version, "notarize", createScan(dataFolder), ...notaryArgs));
  });
  const { code, values } = await tryAttestry(version, "audit", "--data", dataFolder);
  reportGuarantee(`The ${version} version's audit passes.`, code === 0);
  for (const { message } of values[0]?.findings ?? []) console.log(`    ${message}`);
}

console.log("The old version stores a record. It is stopped and backed up.");
const storedFile = createScan("stored");
await withNotary("old", "notary", (notaryArgs) => runAttestry("old", "notarize", "--store", storedFile, ...notaryArgs));
const [firstBackup] = await runAttestry("new", "backup", "--data", "notary", "--to", "backup");

console.log("\nThe new version starts, and registers nothing. The way back: the snapshot.");
await withNotary("new", "notary", async () => {});
const [unusedBackup] = await runAttestry("new", "backup", "--data", "notary", "--to", "backup");
const restoreArgs = ["restore", "--from", "backup", "--snapshot", String(firstBackup.snapshot)];
const [plainRestore] = await runAttestry("new", ...restoreArgs, "--data", "restored");
if (unusedBackup.treeSize === firstBackup.treeSize) {
  reportGuarantee("The restore finds nothing missing.", plainRestore.registers);
  await checkWorks("old", "restored", [storedFile]);
} else {
  const isNamed = !plainRestore.registers && plainRestore.missing?.from === firstBackup.treeSize;
  reportGuarantee("This way is closed, since the start has logged its upgrade, and the restore says so.", isNamed);
}

console.log("\nThe new version goes on in the old one's folder.");
await checkWorks("new", "notary", [storedFile]);
const laterFile = join("scans", "notary");

console.log("\nThe way back: the old version on the same folder.");
cpSync(join(home, "notary"), join(home, "same"), { recursive: true });
const { code, values } = await tryAttestry("old", "audit", "--data", "same");
if (code === 0) await checkWorks("old", "same", [storedFile, laterFile]);
else {
  const reason = (values[0]?.error ?? values[0]?.findings[0])?.message;
  reportGuarantee(`This way is closed, and the old version's audit says so: ${reason}`, /version|newer/.test(reason));
}

console.log("\nThe way back: the snapshot as a successor.");
await runAttestry("new", "backup", "--data", "notary", "--to", "backup");
const [successorRestore] = await runAttestry(
  "new",
  ...restoreArgs,
  "--data",
  "successor",
  "--successor",
  "drill.invalid/2",
);
reportGuarantee(
  "The restore names what the new version registered.",
  successorRestore.missing?.from === firstBackup.treeSize,
);
await withNotary("old", "successor", async (notaryArgs) => {
  const [resubmitted] = await runAttestry("new", "resubmit", laterFile, ...notaryArgs.slice(0, 2));
  reportGuarantee("A client's proof registers it again.", resubmitted.isNew);
});
await checkWorks("old", "successor", [storedFile, laterFile]);
