// The notary that `attestry ledger trial` runs for this project. Without a trial, the scripts use $ATTESTRY_SERVER.
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { readRecord } from "attestry";

export const trialFolder = resolve(".attestry-trial");
const trialFile = join(trialFolder, "trial.json");
const trial = existsSync(trialFile) ? JSON.parse(await readFile(trialFile, "utf8")) : undefined;

// The library and the command read these variables. Settings for another notary must not reach the trial.
if (trial !== undefined) {
  for (const name of Object.keys(process.env)) if (name.startsWith("ATTESTRY_")) delete process.env[name];
  process.env.ATTESTRY_SERVER = trial.server;
  process.env.ATTESTRY_DATA = join(trialFolder, "notary");
}

/** The key with which the trial's office signs permits. */
export const officeKeyFile = join(trialFolder, "notary/keys/issuer.pem");

export function fail(message) {
  console.error(message);
  process.exit(1);
}

export function ignoreNotFound(error) {
  if (error.code !== "NOT_FOUND") throw error;
}

export async function requireTrial() {
  if (trial === undefined)
    fail("This needs a trial. If this project has one, run: npm start. Otherwise: attestry ledger trial NEW_FOLDER");
  await fetch(new URL("/v1/status", trial.server)).catch(() => fail("The trial is not running. Run: npm start"));
}

/** Runs the `attestry` command, for what the library has no call for, and returns its JSON result. */
export async function attestry(...args) {
  const { stdout } = await promisify(execFile)(process.execPath, [trial.program, ...args, "--json"]).catch((error) =>
    fail(`attestry ${args.join(" ")} failed: ${error.stdout}${error.stderr}`),
  );
  return JSON.parse(stdout);
}

/** A ledger takes a few blocks to confirm something. Returns the first result of `check` that is truthy. */
export async function waitFor(what, check) {
  const deadline = Date.now() + 180_000;
  while (Date.now() < deadline) {
    const result = await check();
    if (result) return result;
    await setTimeout(500);
  }
  fail(`Waited three minutes for ${what}. Run npm start, which restarts any stopped node, and try again.`);
}

/** Writes a sample document, and returns its path. */
export async function writeSample(name, text) {
  await mkdir("samples", { recursive: true });
  await writeFile(join("samples", name), `${text}\n`);
  return join("samples", name);
}

/** Imports a land title of A. Moreau, unless the register has that number. */
export async function importTitle(number) {
  if ((await readRecord("land", number).catch(ignoreNotFound)) === undefined) {
    const table = `number,holder,share,parcel,area\n${number},A. Moreau,1,02-022-${number},660`;
    await attestry("register", "import", "land", await writeSample(`title-${number}.csv`, table));
  }

  // A new notary deploys the register's contract in the background.
  await waitFor("the register's contract", async () => (await readRecord("land", number)).ledger);
}

/** The first number from `first` on for which the sample `nameOf(number)` does not exist yet. */
export function findUnusedNumber(first, nameOf) {
  let number = first;
  while (existsSync(join("samples", nameOf(number)))) number++;
  return String(number);
}
