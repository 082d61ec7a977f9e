// Tests steps on several records, steps on births, and court orders, with the commands that people type.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { landRules } from "@attestry/core/register";
import { type Json, run, runJson, startSuite, temporaryHome } from "../../test-kit/program.ts";
import { withYes } from "../../test-kit/with-yes.ts";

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
  const { values, stderr } = await runJson(withYes(["register", ...args, ...notaryArgs]), { home });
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
  await apply(["land", "1", "identify"], ["owner", "judge", "officer", "senior"], ...identify);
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

test("a birth is declared, registered and annotated, and an applicant withdraws an application", async () => {
  await register(
    "appoint",
    "births",
    "clerk=surveyor.pem=Olga Reyes",
    "hospital=bank.pem",
    "officer=officer.pem",
    "senior=senior.pem",
  );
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
  assert.match(unknown.error.message, /no change type "marry".*declare/);

  const { record } = await apply(["births", "new", "notify"], ["bank"], "--assign", "--set", "sex=male");
  const stranger = ["--yes", "--notified", ...declared, "--key", "owner.pem", ...notaryArgs.slice(0, 2)];
  const { values } = await runJson(["register", "apply", "births", record, "declare", ...stranger], { home });
  assert.equal(
    (await register("approve", "births", String(values[0].application), "--key", "surveyor.pem")).state,
    "registered",
  );
  const completed = await register("show", "births", record);
  assert.deepEqual([completed.state, completed.version, completed.fields.length], ["declared", 2, 3]);
});

test("from imported records: a sale pays off the old loan, two heirs inherit, and a birth gets a certificate", async () => {
  const rows = [
    "11,C. Roe,1/2,a,mortgage,Old Bank,5 EUR",
    "11,D. Roe,1/2,a,mortgage,Old Bank,5 EUR",
    "12,E. Old,1,,,,",
  ];
  writeFileSync(join(home, "loans.csv"), ["number,holder,share,joint,entry,entry holder,amount", ...rows].join("\n"));
  await register("import", "land", "loans.csv");
  for (const [name, key] of [
    ["C. Roe", "owner"],
    ["D. Roe", "surveyor"],
    ["Old Bank", "bank"],
  ] as const) {
    const identified = await apply(
      ["land", "11", "identify"],
      [key, "judge", "officer", "senior"],
      "--from",
      name,
      "--to",
      `${key}.pem`,
    );
    assert.equal(identified.state, "registered", name);
  }
  const [loan] = (await register("show", "land", "11")).entries;
  assert.equal(loan.name, "Old Bank");
  await apply(["land", "11", "leave-joint"], ["owner", "officer"], "--from", "owner.pem", "--to", "owner.pem");
  const sale = ["--from", "owner.pem", "--to", "buyer.pem", "--end", loan.id];
  await apply(["land", "11", "transfer"], ["owner", "buyer", "bank", "officer"], ...sale);
  assert.deepEqual((await register("show", "land", "11")).entries, []);

  const heirs = [
    "--from",
    "E. Old",
    "--to",
    "owner.pem",
    "--share",
    "1/3",
    "--name",
    "Ana",
    "--and",
    "buyer.pem=2/3=Ben",
  ];
  const { application, state } = await apply(["land", "12", "inherit"], ["owner"], ...heirs);
  assert.equal(state, "waiting", "it is on the work list, and outlasts a weekend");
  for (const key of ["judge.pem", "officer.pem", "senior.pem"])
    await register("approve", "land", String(application), "--key", key);
  const { holders } = await register("show", "land", "12");
  assert.deepEqual(
    holders.map(({ name, share }: Json) => `${name} ${share}`),
    ["Ana 1/3", "Ben 2/3"],
  );

  writeFileSync(join(home, "births.csv"), "number,name\nB50,Eva Old\n");
  await register("import", "births", "births.csv");
  await apply(["births", "B50", "entitle"], ["surveyor"], "--add", "entitled", "--to", "buyer.pem");
  assert.equal((await apply(["births", "B50", "certify"], ["buyer", "surveyor", "officer"])).state, "registered");
  const own = ["--key", "buyer.pem"];
  assert.deepEqual(
    (await register("mine", "births", ...own)).records.map(({ number }: Json) => number),
    ["B50"],
  );
  assert.equal((await register("certificate", "births", "B50", "--out", "birth.pdf", ...own)).file, "birth.pdf");
  assert.equal((await register("extract", "land", "2", "--out", "title.pdf", ...own)).error.code, "POLICY_FORBIDDEN");
  assert.match(
    (await run(["register", "rules", "births", ...notaryArgs], { home })).stdout,
    /clerk +\w+ \(Olga Reyes\)/,
  );
});

test("a sole official is told why nothing can be approved, and can work alone once the rules allow it", async () => {
  const rules = { ...JSON.parse(landRules), register: "plots" };
  const propose = (changed: object): Promise<Json> => {
    writeFileSync(join(home, "plots.json"), JSON.stringify({ ...rules, ...changed }));
    return register("rules", "plots", "--propose", "plots.json");
  };
  const alone = ["appoint", "plots", "officer=officer.pem", "senior=officer.pem"];
  const inherit = (number: string, heir: string): Promise<Json> =>
    apply(
      ["plots", number, "inherit"],
      [heir, "officer"].slice(heir === "officer" ? 1 : 0),
      "--from",
      number === "1" ? "A. Moreau" : "B. Diaz",
      "--to",
      "owner.pem",
    );
  await propose({});
  writeFileSync(join(home, "locked.json"), JSON.stringify({ ...rules, register: "locked" }));
  await register("rules", "locked", "--propose", "locked.json");
  const locked = await run(["register", ...alone.with(1, "locked"), ...notaryArgs], { home });
  assert.deepEqual([locked.code, /could never be changed again/.test(locked.stderr)], [0, true]);
  await register("appoint", "plots", "officer=officer.pem");
  await register("import", "plots", "titles.csv", "--mapping", "columns.json");
  assert.match((await inherit("1", "owner")).message, /Nobody can approve as senior.*must appoint somebody/);

  await propose({ apart: [], amend: ["officer"] });
  await register(...alone);
  assert.equal((await inherit("2", "officer")).reason, "NOTICE", "one person has given every approval");
});

test("a table of 10,000 titles is imported whole", async () => {
  const rows = Array.from({ length: 10_000 }, (_, at) => `KT${at},Holder ${at},1`);
  writeFileSync(join(home, "county.csv"), ["number,holder,share", ...rows].join("\n"));
  const imported = await run(["register", "import", "land", "county.csv", ...notaryArgs], { home });
  assert.equal(imported.code, 0, imported.stderr);
  assert.equal((await register("show", "land", "KT9999")).holders[0].name, "Holder 9999");
});

const skip = spawnSync("script", ["--version"]).status !== 0 && "no script of util-linux to make a terminal";

test("at a terminal, rules that nobody could amend are refused", { skip }, async () => {
  writeFileSync(join(home, "boats.json"), JSON.stringify({ ...JSON.parse(landRules), register: "boats" }));
  await register("rules", "boats", "--propose", "boats.json");
  const command = `"$PROGRAM" register appoint boats officer=officer.pem senior=officer.pem ${notaryArgs.map((one) => `'${one}'`).join(" ")}`;
  const env = { ...process.env, PROGRAM: join(import.meta.dirname, "../../bin/attestry") };
  const { status, stdout } = spawnSync("script", ["-qec", command, "/dev/null"], { cwd: home, env, encoding: "utf8" });
  assert.equal(status, 2, stdout);
  assert.match(stdout, /could never be changed again.*Appoint another person/s);
  assert.deepEqual((await register("rules", "boats")).officials.officer, []);
});
