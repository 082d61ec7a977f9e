// Steps that concern several records, births and courts, by the commands that people type.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Json, run, runJson, startSuite, temporaryHome } from "../../test-kit/program.ts";

const { suite, notaryArgs } = await startSuite(["--no-ledger"]);
const home = temporaryHome(suite);
writeFileSync(join(home, "paper.pdf"), "a document");
writeFileSync(
  join(home, "titles.csv"),
  "number,holder,share,parcel,area\n1,A. Moreau,1/1,P1,660\n2,B. Diaz,1/1,P2,100\n",
);
const columns = ["number", "holder", "share", "parcel", "area"].map((name) => [name, name]);
writeFileSync(join(home, "columns.json"), JSON.stringify(Object.fromEntries(columns)));

async function register(...args: string[]): Promise<Json> {
  const { values, stderr } = await runJson(["register", ...args, ...notaryArgs], { home });
  assert.ok(values.length > 0, stderr);
  return values.at(-1);
}

/** The first party applies, with a supporting document, and the others approve. */
async function apply(
  about: readonly string[],
  [first = "", ...others]: readonly string[],
  ...change: string[]
): Promise<Json> {
  const paper = ["--instrument", "paper.pdf", "--key", `${first}.pem`];
  let last = await register("apply", ...about, ...change, ...paper);
  for (const one of others)
    last = await register("approve", about[0] ?? "", String(last.application), "--key", `${one}.pem`);
  return last;
}

const people = ["officer", "senior", "surveyor", "judge", "owner", "buyer", "bank"];
for (const name of people) await run(["key", "new", "--out", `${name}.pem`, "--no-passphrase"], { home });

test("a part of a charged title is sold, both parts keep the charge, and a court's order freezes one of them", async () => {
  const offices = ["officer", "senior", "surveyor", "court"].map((office, at) => `${office}=${people[at]}.pem`);
  await register("appoint", "land", ...offices);
  await register("import", "land", "titles.csv", "--mapping", "columns.json");
  const identify = ["--from", "A. Moreau", "--to", "owner.pem"];
  await apply(["land", "1", "identify"], ["owner", "officer", "senior"], ...identify);
  await apply(["land", "1", "charge"], ["owner", "officer"], "--add", "mortgage", "--to", "bank.pem", "--amount", "5");

  const parts = ["--into", "1a=P1a:400", "1b=P1b:260", "--holds", "1b=buyer.pem"];
  const short = await register(
    "apply",
    "land",
    "1",
    "split",
    "--into",
    "1a=P1a:400",
    "--instrument",
    "paper.pdf",
    "--key",
    "owner.pem",
  );
  assert.deepEqual([short.state, short.reason], ["refused", "PARCEL"]);
  const split = await apply(["land", "1", "split"], ["owner", "buyer", "surveyor"], ...parts);
  assert.deepEqual(split.missing, [{ as: "officer" }]);
  const { applications } = await register("work", "land", "--awaits", "officer.pem");
  assert.deepEqual(
    applications.map(({ application }: Json) => application),
    [split.application],
  );
  assert.equal(
    (await register("approve", "land", String(split.application), "--key", "officer.pem")).state,
    "registered",
  );
  const sold = await register("show", "land", "1b");
  assert.deepEqual([sold.holders[0].share, sold.entries[0].kind, sold.parcels[0].area], ["1/1", "mortgage", 260]);

  const mistyped = ["order", "land", "17/26", "--freeze", "9999", "--instrument", "paper.pdf", "--key", "judge.pem"];
  assert.equal((await register(...mistyped)).error.code, "NOT_FOUND", "and the order's number is free still");
  const order = ["order", "land", "17/26", "--freeze", "1b", "--instrument", "paper.pdf", "--key"];
  assert.equal((await register(...order, "buyer.pem")).error.code, "POLICY_FORBIDDEN");
  assert.equal((await register(...order, "judge.pem")).applications[0].state, "registered");
  const free = ["order", "land", "18/26", "--release", "1b", "--instrument", "paper.pdf", "--key", "judge.pem"];
  assert.equal((await register(...free)).applications[0].state, "registered");
  assert.equal((await register("order", "land", "17/26", "--end", "settled", "--key", "judge.pem")).state, "ended");
});

test("a birth is declared, registered and noted on, and an applicant takes an application back", async () => {
  await register("appoint", "births", "clerk=surveyor.pem", "officer=officer.pem", "senior=senior.pem");
  const about = (step: string): string[] => ["births", "B17", step];
  const declared = ["--set", "name=Ana Diaz", "date-of-birth=2026-11-02", "--add", "entitled", "--to", "owner.pem"];
  assert.equal((await apply(about("declare"), ["owner", "surveyor"], ...declared)).state, "registered");
  assert.equal((await apply(about("register"), ["surveyor", "officer"])).state, "registered");
  assert.equal((await apply(about("certify"), ["owner", "surveyor"])).state, "registered");
  assert.equal((await apply(about("correct"), ["surveyor", "officer"], "--set", "note=married")).state, "registered");
  const revoking = await apply(about("revoke"), ["senior", "officer"]);
  assert.deepEqual([revoking.state, revoking.reason], ["waiting", "APPROVALS"], "who asks does not decide");
  const back = await register(
    "withdraw",
    "births",
    String(revoking.application),
    "--reason",
    "a mistake",
    "--key",
    "senior.pem",
  );
  assert.equal(back.state, "refused");
  const { state, steps } = await register("show", "births", "B17");
  assert.deepEqual([state, steps.length], ["registered", 4]);
  const unknown = await register("apply", "births", "B17", "marry", "--key", "owner.pem");
  assert.match(unknown.error.message, /no step "marry".*declare/);
});
