/**
 * The drill of a lost machine (docs/reference/recovery.md). It registers files, makes a backup, registers more files, destroys the
 * notary and its folder, and starts a successor elsewhere. It uses the program as an operator and a clerk would, and
 * prints whether each guarantee held.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import {
  firstLine,
  type Json,
  runJson,
  type Scope,
  start,
  startNotary,
  temporaryHome,
} from "../packages/cli/test-kit/program.ts";

process.env["ATTESTRY_TEST_OWN_PROCESS"] = "1"; // a drill runs the real binary

const stringOption = { type: "string" } as const;
const options = { from: stringOption, keys: stringOption, age: { ...stringOption, default: "5" }, pause: stringOption };
const { values: flags } = parseArgs({ options });
if (![flags.age, flags.pause ?? "0"].every((value) => /^\d+$/.test(value)))
  throw new Error("--age and --pause take a number of seconds.");
const ageMs = Number(flags.age) * 1000;
const pauseMs = flags.pause === undefined ? ageMs / 60 : Number(flags.pause) * 1000;

await using cleanups = new AsyncDisposableStack();
const scope: Scope = { after: (cleanup) => cleanups.defer(cleanup) };
for (const signal of ["SIGINT", "SIGTERM"])
  process.once(signal, () => cleanups.disposeAsync().then(() => process.exit(130)));
const home = temporaryHome(scope);
const env = { ATTESTRY_PASSPHRASE: process.env["ATTESTRY_PASSPHRASE"] ?? "" };
const tryAttestry = (...args: string[]) => runJson(args, { home, env });
const startNotaryIn = (data: string, ...extraArgs: string[]) =>
  startNotary(scope, home, ["--data", data, "--no-ledger", ...extraArgs], env);

async function runAttestry(...args: string[]): Promise<Json[]> {
  const { code, values, stdout, stderr } = await tryAttestry(...args);
  if (code !== 0) throw new Error(`attestry ${args.join(" ")} ended with ${code}: ${stdout}${stderr}`);
  return values;
}

function reportGuarantee(guarantee: string, holds: boolean): void {
  console.log(`${holds ? "✓" : "✗"} ${guarantee}`);
  if (!holds) process.exitCode = 1;
}

let folderCount = 0;
function createScans(count: number): string {
  const folder = join("scans", String(++folderCount));
  mkdirSync(join(home, folder), { recursive: true });
  for (let fileIndex = 0; fileIndex < count; fileIndex++)
    writeFileSync(join(home, folder, `${fileIndex}.txt`), crypto.randomUUID());
  return folder;
}

// The drill uses its own origin: if it restores a real backup with real keys, registering under the real origin would
// fork the log.
const origin = `drill.invalid/${crypto.randomUUID()}`;
if (flags.from !== undefined) {
  const resolveLocation = (name: string): string => (name.includes("://") ? name : resolve(name));
  const keysArgs = flags.keys === undefined ? [] : ["--keys", resolveLocation(flags.keys)];
  await runAttestry(
    "restore",
    "--from",
    resolveLocation(flags.from),
    ...keysArgs,
    "--data",
    "old",
    "--rehearsal",
    "--successor",
    origin,
  );
}
const firstRun = await startNotaryIn("old", "--origin", origin);
if (flags.from !== undefined)
  await runAttestry("reopen", "--confirm", "all", "--server", firstRun.url, "--data", "old");
await firstRun.stop();
const witnessProcess = start(
  ["witness", "--data", "witness", "--port", "0", "--json", "--log", ...firstRun.verifierKeys],
  {
    home,
  },
);
scope.after(() => void witnessProcess.kill("SIGKILL"));
const witness: Json = JSON.parse(await firstLine(witnessProcess));
const oldNotary = await startNotaryIn("old", "--witness", `${witness.verifierKeys[0]}=${witness.url}`);

console.log("A clerk stores records, and the notary is backed up meanwhile.");
const acknowledged: { file: string; index: number }[] = [];
async function storeBatch(): Promise<void> {
  const { values } = await tryAttestry(
    "notarize",
    "--store",
    createScans(20),
    "--server",
    oldNotary.url,
    "--data",
    "old",
  );
  acknowledged.push(...values.filter(({ index }) => index !== undefined));
}
await storeBatch();
const earlyRecords = [...acknowledged];
async function runUnderLoad<T>(action: Promise<T>): Promise<T> {
  let isOver = false;
  const load = async (): Promise<void> => {
    while (!isOver) await storeBatch();
  };
  return (await Promise.all([action.finally(() => (isOver = true)), load()]))[0];
}
const [backup] = await runUnderLoad(runAttestry("backup", "--data", "old", "--to", "backup"));
const backedUpAt = performance.now();
const remainingMs = (): number => backedUpAt + ageMs - performance.now();
while (remainingMs() > 0) {
  await storeBatch();
  await sleep(Math.max(0, Math.min(pauseMs, remainingMs())));
}
await runUnderLoad(storeBatch().then(() => oldNotary.kill()));
rmSync(join(home, "old"), { recursive: true });

const lostAt = performance.now();
console.log(
  `The machine is gone, ${Math.round((lostAt - backedUpAt) / 1000)} s after the backup. A successor is restored.`,
);
const witnessArgs = flags.from === undefined ? ["--witness", witness.url] : []; // a rehearsal has shown it nothing
const restoreArgs = ["restore", "--from", "backup", ...witnessArgs, "--proofs", "scans"];
const [restoreResult] = await runAttestry(...restoreArgs, "--data", "new", "--successor", `${origin}/2`);
const successorArgs = ["--server", (await startNotaryIn("new")).url, "--data", "new"];
const earlyResult = await tryAttestry("notarize", createScans(1), ...successorArgs);
await runAttestry("reopen", "--confirm", "all", ...successorArgs);
await runAttestry("notarize", createScans(1), ...successorArgs);
console.log(`It registers again after ${Math.ceil((performance.now() - lostAt) / 1000)} s, an audit included.`);
reportGuarantee("It was closed until its administrator reopened it.", earlyResult.stdout.includes("attestry reopen"));

const lostRecords = acknowledged.filter(({ index }) => index >= backup.treeSize);
const reportedIndexes = new Set(restoreResult.lostProofs.map(({ index }: Json) => index));
reportGuarantee(
  `The backup has the ${earlyRecords.length} records from before it began.`,
  earlyRecords.length > 0 && !earlyRecords.some((record) => lostRecords.includes(record)),
);
reportGuarantee(
  `Of ${acknowledged.length} acknowledged records, the ${lostRecords.length} lost ones are named.`,
  lostRecords.length > 0 &&
    lostRecords.every(({ index }) => reportedIndexes.has(index) && index <= restoreResult.missing.to),
);
const resubmitted = await runAttestry("resubmit", "scans", ...successorArgs.slice(0, 2));
reportGuarantee(
  "Their proofs register them again.",
  resubmitted.filter(({ isNew }) => isNew).length === lostRecords.length,
);
let verifiedCount = 0;
for (let offset = 0; offset < acknowledged.length; offset += 1000) {
  const { values } = await tryAttestry(
    "verify",
    ...acknowledged.slice(offset, offset + 1000).map(({ file }) => file),
    ...successorArgs,
  );
  verifiedCount += values.filter(({ verdict }) => verdict === "verified").length;
}
reportGuarantee("Every old proof verifies.", verifiedCount === acknowledged.length);
const sample = earlyRecords[0]?.file ?? "";
await runAttestry("vault", "get", sample, "--out", "read", "--purpose", "drill", ...successorArgs);
reportGuarantee(
  "A stored record can be read.",
  readFileSync(join(home, "read")).equals(readFileSync(join(home, sample))),
);
reportGuarantee("The successor audits clean.", (await tryAttestry("audit", "--data", "new")).code === 0);

await runAttestry(...restoreArgs, "--data", "stale");
const staleResult = await tryAttestry(
  "notarize",
  createScans(1),
  "--server",
  (await startNotaryIn("stale")).url,
  "--data",
  "stale",
);
reportGuarantee(
  "No fork: a copy under the old origin registers nothing.",
  staleResult.stdout.includes("UNAVAILABLE_LOG"),
);
