// A land register from an office's table to a verified extract, by the commands that people type.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Json, run, runJson, startSuite, temporaryHome } from "../../test-kit/program.ts";
import { withYes } from "../../test-kit/with-yes.ts";

const { suite, notary, notaryArgs } = await startSuite(["--no-ledger"]);

/** Runs `attestry register …` with `--json`, as the holder of the notary's data folder. */
async function register(home: string, ...args: string[]): Promise<Json> {
  const { values, code, stderr } = await runJson(withYes(["register", ...args, ...notaryArgs]), { home });
  assert.ok(values.length > 0, stderr);
  return { ...values.at(-1), code };
}

const keysHome = temporaryHome(suite);
const offices = new Map<string, string>(); // the key of each officer

/** Makes a key; returns its path. */
async function key(name: string): Promise<string> {
  const path = join(keysHome, `${name}.pem`);
  const made = await run(["key", "new", "--out", path, "--no-passphrase"], { home: keysHome });
  assert.equal(made.code, 0, made.stderr);
  return path;
}

/** The keys of officer, senior and judge, who are appointed by the first test that needs them. */
async function officers(): Promise<readonly [officer: string, senior: string, judge: string]> {
  if (offices.size === 0) {
    for (const office of ["officer", "senior", "court"]) offices.set(office, await key(office));
    const pairs = [...offices].map(([office, path]) => `${office}=${path}`);
    assert.equal((await register(keysHome, "appoint", "land", ...pairs)).code, 0);
  }
  return [...offices.values()] as [string, string, string];
}

/** The first party applies, with `deed.txt` as the instrument, and the others approve. */
async function applyAs(
  home: string,
  number: string,
  step: string,
  [first = "", ...others]: readonly string[],
  ...change: string[]
): Promise<Json> {
  const paper = ["--instrument", "deed.txt"];
  let last = await register(home, "apply", "land", number, step, "--key", first, ...paper, ...change);
  for (const one of others) last = await register(home, "approve", "land", String(last.application), "--key", one);
  return last;
}

test("an office's table becomes a register, and an invalid row is reported with its row number", async (t) => {
  const home = temporaryHome(t);
  const table =
    "\ufeffTitles of Kent;;\r\nnumber;holder;share\r\n8001;A. Moreau;1/2\r\n8001;B. Diaz;0,5\r\n8002;C. Wrong;2/3\r\n";
  writeFileSync(join(home, "titles.csv"), table);
  const dry = await register(home, "import", "land", "titles.csv", "--dry-run");
  assert.deepEqual([dry.imported, dry.refused.length, dry.code], [1, 1, 1]);
  assert.equal((await register(home, "show", "land", "8001")).error.code, "NOT_FOUND");

  const first = await register(home, "import", "land", "titles.csv");
  assert.equal(first.imported, 1);
  assert.deepEqual([first.refused[0].row, first.refused[0].number], [5, "8002"]);
  assert.match(first.refused[0].why, /2\/3.*add up to one/);
  const again = await register(home, "import", "land", "titles.csv");
  assert.deepEqual([again.imported, again.unchanged], [0, 1]);

  const shown = await register(home, "show", "land", "8001");
  assert.deepEqual([shown.number, shown.version, shown.state, shown.steps.length], ["8001", 1, "open", 1]);
  assert.deepEqual(
    shown.holders.map(({ name, share }: Json) => [name, share]),
    [
      ["A. Moreau", "1/2"],
      ["B. Diaz", "1/2"],
    ],
  );
  assert.match(shown.decidedBy, /this notary alone; no ledger takes part/);
  assert.deepEqual((await register(home, "find", "land", "--holder", "a moreau")).records, ["8001"]);
  assert.deepEqual((await register(home, "find", "land", "--holder", "C. Wrong")).records, []);
});

test("without a token a record is shown without names, and nothing is imported", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n8101,A. Moreau,1/1\n");
  assert.equal((await register(home, "import", "land", "titles.csv")).imported, 1);
  const stranger = ["--server", notary.url, "--data", join(home, "own")];
  const { values, stdout } = await runJson(["register", "show", "land", "8101", ...stranger], { home });
  assert.equal(values[0].holders[0].share, "1/1");
  assert.doesNotMatch(stdout, /Moreau/);
  const refused = await runJson(["register", "import", "land", "titles.csv", ...stranger], { home });
  assert.equal(refused.values[0].error.code, "POLICY_UNAUTHORISED");
});

test("another table is imported with the column mapping that the dry run proposes", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "gb.csv"), "Blatt;Eigentümer;Anteil;Lage\n8201;Ä. Müller;1/1;Am Bach 3\n");
  writeFileSync(join(home, "more.csv"), "number,holder,share,remark,parcel,area\n8202,C,1/1,Am Bach 4,P82,660\n");
  assert.match((await register(home, "import", "land", "more.csv")).error.message, /or ignored: remark\./);
  const { undecided, ...proposal } = (await register(home, "import", "land", "more.csv", "--dry-run")).mapping;
  writeFileSync(join(home, "more.json"), JSON.stringify({ ...proposal, state: { text: "" }, ignore: undecided }));
  assert.deepEqual((await register(home, "import", "land", "more.csv", "--mapping", "more.json")).leftOut, ["remark"]);
  assert.deepEqual((await register(home, "show", "land", "8202")).parcels, [{ number: "P82", area: 660 }]);
  const plain = await register(home, "import", "land", "gb.csv");
  assert.equal(plain.error.code, "USAGE");
  assert.match(plain.error.message, /Nothing was imported.*--dry-run/);
  const { mapping } = await register(home, "import", "land", "gb.csv", "--dry-run");
  assert.deepEqual(mapping, { number: "Blatt", holder: "Eigentümer", share: "Anteil", fields: { address: "Lage" } });
  writeFileSync(join(home, "map.json"), JSON.stringify(mapping));
  assert.equal((await register(home, "import", "land", "gb.csv", "--mapping", "map.json")).imported, 1);
  const { holders, fields } = await register(home, "show", "land", "8201");
  assert.deepEqual([holders[0].name, fields[0].name, fields[0].value], ["Ä. Müller", "address", "Am Bach 3"]);
});

test("a share is sold once all parties that the rules require have signed; the extract proves it, and the older one is outdated", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n8301,A. Moreau,1/1\n");
  writeFileSync(join(home, "deed.txt"), "one half of 8301 to B. Diaz");
  assert.equal((await register(home, "import", "land", "titles.csv")).imported, 1);
  const extract = await run(["register", "extract", "land", "8301", "--out", "old.pdf", ...notaryArgs], { home });
  assert.equal(extract.code, 0, extract.stderr);
  const [owner, buyer, [officer, senior, judge]] = [await key("owner"), await key("buyer"), await officers()];
  const apply = (step: string, by: string, ...change: string[]): Promise<Json> =>
    register(home, "apply", "land", "8301", step, "--key", by, "--instrument", "deed.txt", ...change);
  const approve = (application: number, by: string): Promise<Json> =>
    register(home, "approve", "land", String(application), "--key", by);

  const identified = await apply("identify", owner, "--from", "A. Moreau", "--to", owner);
  assert.deepEqual(
    [identified.state, identified.missing.map(({ as }: Json) => as)],
    ["waiting", ["officer", "senior"]],
  );
  await approve(identified.application, officer);
  await approve(identified.application, senior);
  assert.equal((await approve(identified.application, judge)).state, "registered");

  const sale = ["--from", "A. Moreau", "--to", buyer, "--name", "B. Diaz", "--share", "1/2"];
  const sold = await apply("transfer", owner, ...sale);
  // A second sale of the same version: one succeeds, and the other needs its approvals again.
  const second = await apply("transfer", owner, ...sale);
  assert.deepEqual([second.state, second.reason], ["waiting", "EARLIER"]);
  assert.equal((await approve(sold.application, buyer)).reason, "APPROVALS");
  assert.equal((await approve(sold.application, officer)).state, "registered");
  const late = await approve(second.application, buyer);
  assert.deepEqual([late.state, late.reapproval.signedVersion], ["waiting", 2]);
  assert.ok(late.missing.some(({ as }: Json) => as === "losers"));

  const { version, holders } = await register(home, "show", "land", "8301");
  assert.deepEqual(
    [version, holders.map(({ name, share }: Json) => `${name} ${share}`)],
    [3, ["A. Moreau 1/2", "B. Diaz 1/2"]],
  );

  await run(["register", "extract", "land", "8301", "--out", "new.pdf", ...notaryArgs], { home });
  const offline = await runJson(["verify", "new.pdf", "--offline", "--data", notary.data], { home });
  assert.equal(offline.values[0].verdict, "verified");
  const rules = offline.values[0].checks.find(({ name }: Json) => name === "register");
  assert.equal(rules.status, "pass");
  assert.match(rules.detail, /Each of its 3 changes .* Holders: 1\/2 A\. Moreau; 1\/2 B\. Diaz/);
  assert.match(rules.trust, /no ledger/);
  const old = await runJson(["verify", "old.pdf", ...notaryArgs], { home });
  assert.equal(old.values[0].verdict, "superseded");
  assert.match(old.values[0].summary, /no longer current: land \S+ has changed since/);
  writeFileSync(join(home, "alone.pdf"), readFileSync(join(home, "old.pdf")));
  const alone = await runJson(["verify", "alone.pdf", ...notaryArgs], { home });
  assert.deepEqual([alone.values[0].verdict, alone.values[0].proof], ["superseded", "the file itself"]);

  // The history is part of the proof: it can neither be omitted nor be replaced by another record's.
  writeFileSync(join(home, "swapped.pdf"), readFileSync(join(home, "new.pdf")));
  writeFileSync(join(home, "swapped.pdf.proof"), readFileSync(join(home, "old.pdf.proof")));
  const swapped = await runJson(["verify", "swapped.pdf", "--offline", "--data", notary.data], { home });
  assert.equal(swapped.values[0].verdict, "altered");
});

test("a mortgage ends only when its lender signs; an officer may refuse an application", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n8401,D. Chen,1/1\n");
  writeFileSync(join(home, "deed.txt"), "a loan");
  await register(home, "import", "land", "titles.csv");
  const [owner, bank, [officer, senior, judge]] = [await key("chen"), await key("bank"), await officers()];
  const act = (step: string, by: readonly string[], ...change: string[]): Promise<Json> =>
    applyAs(home, "8401", step, by, ...change);
  await act("identify", [owner, officer, senior, judge], "--from", "D. Chen", "--to", owner);
  const mortgage = ["--add", "mortgage", "--to", bank, "--name", "Kent Bank", "--amount", "250000"];
  assert.equal((await act("charge", [owner, officer], ...mortgage)).state, "registered");
  const [charge] = (await register(home, "show", "land", "8401")).entries;
  assert.deepEqual([charge.kind, charge.name, charge.rank, charge.amount], ["mortgage", "Kent Bank", 1, 250000]);

  const alone = await act("discharge", [owner, officer], "--end", charge.id);
  assert.equal(alone.state, "waiting");
  const refused = await register(
    home,
    "refuse",
    "land",
    String(alone.application),
    "--reason",
    "the lender has not agreed",
  );
  assert.deepEqual([refused.state, refused.message], ["refused", "the lender has not agreed"]);
  assert.equal((await act("discharge", [bank, officer], "--end", charge.id)).state, "registered");
  assert.deepEqual((await register(home, "show", "land", "8401")).entries, []);

  const corrected = await act("correct", [owner, officer, senior], "--set", "place=Am Bach 3");
  assert.deepEqual([corrected.state, corrected.reason], ["waiting", "NOTICE"]);
});

test("a frozen title cannot be sold; the waiting sale is registered once the freeze ends, and the extract proves every step", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n8501,E. Okoye,1/1\n");
  writeFileSync(join(home, "deed.txt"), "an order, and a deed");
  await register(home, "import", "land", "titles.csv");
  const [owner, buyer, [officer, senior, judge]] = [await key("okoye"), await key("lind"), await officers()];
  const act = (step: string, by: readonly string[], ...change: string[]): Promise<Json> =>
    applyAs(home, "8501", step, by, ...change);
  await act("identify", [owner, officer, senior, judge], "--from", "E. Okoye", "--to", owner);

  const sale = await act("transfer", [owner, officer], "--from", "E. Okoye", "--to", buyer, "--name", "F. Lind");
  assert.deepEqual([sale.state, sale.reason], ["waiting", "APPROVALS"]);
  assert.equal((await act("freeze", [judge], "--add", "freeze")).state, "registered");
  const told = await runJson(["register", "follow", "land", "8501", "--once", ...notaryArgs], { home });
  assert.deepEqual(
    told.values.slice(-3).map(({ step, type }) => `${step} ${type}`),
    ["transfer lodged", "freeze lodged", "freeze registered"],
  );
  const stopped = await register(home, "approve", "land", String(sale.application), "--key", buyer);
  assert.deepEqual([stopped.state, stopped.reason], ["waiting", "RESTRICTED"]);
  const [freeze] = (await register(home, "show", "land", "8501")).entries;
  assert.equal((await act("unfreeze", [owner, officer], "--end", freeze.id)).state, "waiting", "no officer lifts it");
  assert.equal((await act("unfreeze", [judge], "--end", freeze.id)).state, "registered");

  const shown = await register(home, "show", "land", "8501");
  assert.deepEqual([shown.holders[0].name, shown.steps.at(-1).name], ["F. Lind", "transfer"]);
  await register(home, "extract", "land", "8501", "--out", "title.pdf");
  const { values } = await runJson(["verify", "title.pdf", "--offline", "--data", notary.data], { home });
  assert.equal(values.at(-1)?.verdict, "verified", JSON.stringify(values.at(-1)));
});

test("an official without a token names the co-owner who has died, and is warned of a share that is left", async (t) => {
  const [home, [officer]] = [temporaryHome(t), await officers()];
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n8951,Ben Diaz,1/2\n8951,Cleo Diaz,1/2\n");
  await register(home, "import", "land", "titles.csv");
  const withKey = ["--key", officer, "--server", notary.url];
  const asOfficer = (...args: string[]) => run(withYes(["register", ...args, ...withKey]), { home });
  const inherit = "apply land 8951 inherit --name Hal --share 1/4 --instrument titles.csv".split(" ");
  assert.match((await asOfficer(...inherit, "--from", "Eva Diaz")).stderr, /no holder of 8951 is called "Eva Diaz"/);
  assert.match((await asOfficer(...inherit, "--from", "Ben Diaz")).stdout, /1\/4 stays with the holder who has died/);
  assert.equal((await asOfficer("find", "land", "8951")).stdout, "8951\n");
});

test("the rules and the office holders change only with the approval of the current office holders", async (t) => {
  const home = temporaryHome(t);
  const [officer, senior] = await officers();
  const added = await key("added");
  const asked = await register(home, "appoint", "land", "officer", officer, added);
  assert.deepEqual([asked.proposal.missing, asked.proposal.changes.length], [[{ as: "officer" }, { as: "senior" }], 1]);
  const approve = (by: string) =>
    register(home, "rules", "land", "--approve", asked.proposal.id.slice(0, 8), "--key", by);
  assert.equal((await approve(added)).error.code, "POLICY_FORBIDDEN");
  assert.deepEqual((await approve(officer)).proposal.missing, [{ as: "senior" }]);
  assert.equal((await approve(senior)).proposal, undefined);
  assert.equal((await register(home, "rules", "land")).officials.officer.length, 2);
});

test("a rule file defines a new kind of register, and a contradictory one is refused", async (t) => {
  const home = temporaryHome(t);
  const clerk = await key("vehicles-clerk");
  const thumbprint = (await register(home, "rules", "land")).officials.officer[0];
  const file = {
    register: "vehicles",
    version: 1,
    title: "Register of vehicles",
    states: ["licensed", "scrapped"],
    held: ["licensed"],
    officials: { clerk: [thumbprint] },
    amend: ["clerk"],
    steps: {
      license: { from: ["none"], to: "licensed", needs: ["clerk"], change: ["open", "set"] },
      sell: { from: ["licensed"], needs: ["losers", "taker"], change: ["move"] },
      scrap: { from: ["licensed"], to: "scrapped", needs: ["losers", "clerk"], change: ["close"] },
    },
  };
  const propose = async (changed: object): Promise<Json> => {
    writeFileSync(join(home, "vehicles.json"), JSON.stringify({ ...file, ...changed }));
    return register(home, "rules", "vehicles", "--propose", "vehicles.json");
  };
  const wrong = await propose({ steps: { ...file.steps, sell: { ...file.steps.sell, needs: ["taker"] } } });
  assert.match(wrong.error.message, /steps\.sell: "move" can take a right away, so it needs "losers"/);
  assert.equal((await propose({})).version, 1);
  const [officer] = await officers();
  const opened = await register(home, "apply", "vehicles", "KT-17", "license", "--to", clerk, "--key", officer);
  assert.equal(opened.state, "registered", opened.message);
  assert.equal((await register(home, "show", "vehicles", "KT-17")).state, "licensed");
  assert.deepEqual((await register(home, "steps", "vehicles", "sell")).steps[0].needs, [["losers"], ["taker"]]);
});

test("work refuses a state that does not exist, and names those that do", async () => {
  const { code, stderr } = await run(["register", "work", "land", "--state", "refuse", ...notaryArgs], {
    home: keysHome,
  });
  assert.equal(code, 2);
  assert.match(stderr, /waiting, received, registered, refused/);
});
