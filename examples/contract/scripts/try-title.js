// npm run try:title: the contract follows a land title through a sale, a lien and a court's freeze.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { applyForStep, approveStep, loadKey, readRecord } from "attestry";
import { describeTitle, expectRefusal, openDesk, readJson, thumbprintOf } from "./desk.js";
import {
  attestry,
  fail,
  findUnusedNumber,
  importTitle,
  requireTrial,
  trialFolder,
  waitFor,
  writeSample,
} from "./trial.js";

await requireTrial();
const desk = await openDesk();

// For this trial, one script holds everybody's key. In real use, each person reads a step and then signs it.
const keyFileOf = (person) => join(trialFolder, `${person}.pem`);
const keyOf = (person) => loadKey(keyFileOf(person));

async function createKeys() {
  for (const person of ["officer", "senior", "judge", "conveyancer", "Moreau", "Diaz", "tax-office"])
    if (!existsSync(keyFileOf(person))) await attestry("key", "new", "--no-passphrase", "--out", keyFileOf(person));
}

const readRules = () => attestry("register", "rules", "land");

/** On a network, most members must approve new rules. The notary approves for the county, and this for the court. */
async function approveWaitingRules() {
  const courtKey = join(trialFolder, "network/keys/court/account.key");
  if (existsSync(courtKey) && (await readRules()).proposals.length > 0) {
    const nodes = (await readJson("ledger/connection.json")).urls.flatMap((url) => ["--ledger", url]);
    const notary = process.env.ATTESTRY_SERVER;
    await attestry("ledger", "approve-rules", "land", ...nodes, "--notary", notary, "--key", courtKey);
  }
  await waitFor("the register's new rules", async () => (await readRules()).proposals.length === 0);
}

async function appointOfficers() {
  await approveWaitingRules(); // the rules name the notary's URL, so they change when its port does
  if ((await readRules()).officials.officer.length > 0) return;

  const positions = Object.entries({
    officer: "officer",
    senior: "senior",
    court: "judge",
    conveyancer: "conveyancer",
  });
  await attestry("register", "appoint", "land", ...positions.map(([name, person]) => `${name}=${keyFileOf(person)}`));
  await approveWaitingRules();
}

/** Makes a change, and returns the title once the ledger has its next version. */
async function changeTitle(change) {
  const { version } = await readRecord("land", number);
  await change();
  return waitFor("the title's next version", async () => {
    const record = await readRecord("land", number);
    return record.version > version && record.ledger.encoded !== undefined && record;
  });
}

function takeStep(step, { applicant, approvers, document, ...details }) {
  return changeTitle(async () => {
    const instrument = [await writeSample(`${step}-${number}.txt`, document)];
    let application = await applyForStep("land", number, step, { key: await keyOf(applicant), instrument, ...details });
    for (const person of approvers) application = await approveStep(application, { key: await keyOf(person) });
    if (application.state === "refused") fail(application.message);
  });
}

const readTitle = async (person, record) =>
  desk.read.titleOf([number, await thumbprintOf(keyFileOf(person)), record.ledger.encoded]);

async function printTitle(event, person, record) {
  console.log(`${event}: ${person} ${describeTitle(number, await readTitle(person, record))}`);
}

// A frozen title cannot be sold again, so each run imports a new one.
const number = findUnusedNumber(4712, (candidate) => `title-${candidate}.csv`);
await createKeys();
await appointOfficers();
await importTitle(number);

const beforeSale = await takeStep("identify", {
  applicant: "Moreau",
  approvers: ["conveyancer", "officer", "senior"],
  document: "Passport of A. Moreau",
  from: "A. Moreau",
  to: await keyOf("Moreau"),
});
await printTitle("At first", "Moreau", beforeSale);

const afterSale = await takeStep("transfer", {
  applicant: "Moreau",
  approvers: ["Diaz", "officer"],
  document: `Moreau sells ${number} to Diaz.`,
  from: await keyOf("Moreau"),
  to: await keyOf("Diaz"),
  name: "B. Diaz",
});
await printTitle("After the sale", "Diaz", afterSale);
await expectRefusal("Moreau's old record", readTitle("Moreau", beforeSale));

const afterLien = await takeStep("file-lien", {
  applicant: "tax-office",
  approvers: ["officer", "senior"],
  document: `Unpaid taxes on ${number}.`,
  add: "lien",
  forName: "Tax Office",
  amount: "90000.00 USD",
});
await printTitle("After the lien", "Diaz", afterLien);

const afterFreeze = await changeTitle(async () => {
  const order = await writeSample(`order-${number}.txt`, `Title ${number} is frozen.`);
  const options = ["--freeze", number, "--instrument", order, "--key", keyFileOf("judge"), "--yes"];
  await attestry("register", "order", "land", `${number}/26`, ...options);
});
await printTitle("After the freeze", "Diaz", afterFreeze);
