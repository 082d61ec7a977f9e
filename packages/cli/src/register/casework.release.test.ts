// An office's casework through the command line, once with the land register on a ledger and once without.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { awaitLedger } from "../../../registers/test-kit/register-sale.ts";
import { type Json, run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { withYes } from "../../test-kit/with-yes.ts";

const people = ["officer", "senior", "surveyor", "clerk", "bank", "buyer"];
const table = `number,holder,share,parcel,area,address,entry,lender
1,Ana Moreau,1/1,02-022-001,660,"12 Mill Lane, Kent",mortgage,Old Savings Bank
2,Ben Diaz,1/1,02-022-002,100,3 Church Road,mortgage,OLD SAVINGS BANK
3,Old Savings Bank,1/1,02-022-003,100,1 Market Square,,
4,Eva Roe,1/1,02-022-004,100,2 Market Square,mortgage,Old Savings Bank of Leeds
`;
const mapping = {
  ...Object.fromEntries(["number", "holder", "share", "parcel", "area"].map((name) => [name, name])),
  fields: { address: "address" },
  entry: "entry",
  entryHolder: "lender",
};

for (const [where, args] of [
  ["off", ["--no-ledger"]],
  ["on", ["--ledger-registers", "land"]],
] as const)
  test(`${where} the ledger: a bank is identified once, and a clerk sells for an owner who has no device`, async (t) => {
    const home = temporaryHome(t);
    const notary = await startNotary(t, home, args);
    const at = ["--server", notary.url, "--data", notary.data];
    const text = async (...words: string[]): Promise<string> => {
      const { stdout, stderr } = await run(withYes(["register", ...words, ...at]), { home });
      return stdout + stderr;
    };
    const json = async (...words: string[]): Promise<Json> => {
      const { values, stderr } = await runJson(withYes(["register", ...words, ...at]), { home });
      return values.at(-1) ?? assert.fail(stderr);
    };
    const approve = async ({ application }: Json, ...names: string[]): Promise<void> => {
      for (const name of names) await json("approve", "land", String(application), "--key", `${name}.pem`);
    };
    /** A step on a ledger is registered when its block is final. */
    const show = (number: string, version: number): Promise<Json> =>
      eventually(
        () => json("show", "land", number),
        (record) => record.version === version,
      );
    for (const name of people) await run(["key", "new", "--out", `${name}.pem`, "--no-passphrase"], { home });
    const files = {
      "titles.csv": table,
      "map.json": JSON.stringify(mapping),
      "deed.pdf": "a deed",
      "id.pdf": "a charter",
    };
    for (const [name, content] of Object.entries(files)) writeFileSync(join(home, name), content);
    if (where === "on") await awaitLedger(notary.url);
    await json("appoint", "land", ...people.slice(0, 4).map((office) => `${office}=${office}.pem`));
    await eventually(
      () => json("rules", "land"),
      ({ proposals }) => proposals.length === 0,
    );
    assert.equal((await json("import", "land", "titles.csv", "--mapping", "map.json")).imported, 4);
    assert.match(await text("find", "land", "moreau"), /^1 {2}12 Mill Lane, Kent {2}Ana Moreau/);

    const identify = ["identify", "land", "Old Savings Bank", "--to", "bank.pem", "--instrument", "id.pdf"];
    assert.match(await text(...identify, "--dry-run"), /^4: Old Savings Bank of Leeds.*Left out: the name differs/m);
    assert.match(await text(...identify, "--key", "bank.pem"), /An officer who has checked the identity signs first/);
    const { applications } = await json(...identify, "--store", "--key", "officer.pem");
    assert.deepEqual(
      applications.map(({ record }: Json) => record),
      ["1", "2", "3"],
    );
    const all = ["approve", "land", String(applications[0].application), "--all", "--key"];
    assert.match(
      await text(...all, "senior.pem"),
      /"Old Savings Bank".* only their entries move\n.*Check the person's identity/,
    );
    for (const key of ["clerk.pem", "bank.pem"]) await json(...all, key);
    const [charged, other, owned] = [await show("1", 2), await show("2", 2), await show("3", 2)];
    const bank = owned.holders[0].party;
    assert.deepEqual(
      [charged.entries[0].party, other.entries[0].party, owned.holders[0].name],
      [bank, bank, "Old Savings Bank"],
    );

    const sale = await json(
      ...["apply", "land", "1", "dealing-by-attorney", "--from", "Ana Moreau", "--name", "Carl Ruiz"],
      ...["--end", charged.entries[0].id, "--instrument", "deed.pdf", "--store", "--key", "clerk.pem"],
    );
    const number = String(sale.application);
    assert.deepEqual(sale.missing, [{ as: "losers", party: bank }, { as: "officer" }, { as: "senior" }]);
    await json("ask", "land", number, "--for", "the power of attorney", "--key", "officer.pem");
    assert.match(
      await text("work", "land"),
      /awaits Old Savings Bank, who loses by it.*the power of attorney \(not answered yet\)/s,
    );
    await json("documents", "land", number, "--add", "id.pdf", "--key", "clerk.pem");
    assert.match(await text("work", "land"), /Answered: it is the agency's turn/);
    const { documents } = await json("documents", "land", number, "--out", "case", "--key", "officer.pem");
    assert.deepEqual(
      documents.map(({ file, signed }: Json) => [readFileSync(join(home, file), "utf8"), signed]),
      [
        ["a deed", true],
        ["a charter", false],
      ],
    );
    // The bank asks without the data folder, whose token would show it every name.
    const asBank = ["register", "approve", "land", number, "--dry-run", "--key", "bank.pem", "--server", notary.url];
    const early = (await run(asBank, { home })).stdout;
    assert.match(early, /^You would approve.*shown once another official.*still to approve: Old Savings Bank/s);
    assert.doesNotMatch(early, /Ana Moreau/);
    await approve(sale, "officer", "senior");
    assert.match(
      await text("approve", "land", number, "--key", "bank.pem"),
      /to "Carl Ruiz" .*is the holder "Ana Moreau"/s,
    );
    const sold = await show("1", 3);
    assert.deepEqual([sold.holders[0].name, sold.entries], ["Carl Ruiz", []]);
    assert.match(
      await text("show", "land", "1"),
      /the clerk \w+ acted for those without a key, on a power of attorney/,
    );
    await json("extract", "land", "1", "--out", "title.pdf");
    assert.equal((await run(["verify", "title.pdf", ...at], { home })).code, 0);

    const parts = ["--into", "new-1=P3a:60", "new-2=P3b:40", "--holds", "new-2=buyer.pem", "--instrument", "deed.pdf"];
    const split = await json("apply", "land", "3", "split", "--assign", ...parts, "--key", "bank.pem");
    await approve(split, "buyer", "surveyor", "officer");
    const base = `${split.lodgedAt.slice(0, 4)}-${split.application}`;
    assert.deepEqual((await show("3", 3)).steps.at(-1).opened, [`${base}-1`, `${base}-2`]);

    const lost = ["identify", "land", "Old Savings Bank", "--to", "buyer.pem", "--instrument", "id.pdf"];
    assert.match(await text(...lost, "--only", "2"), /2 has no one of that name without a key/);
    const [replacing] = (await json(...lost, "--lost", "--only", "2", "--key", "officer.pem")).applications;
    await json("approve", "land", String(replacing.application), "--all", "--key", "buyer.pem");
    const noticed = await json("approve", "land", String(replacing.application), "--all", "--key", "senior.pem");
    assert.deepEqual(
      noticed.applications.map(({ record, name, reason }: Json) => [record, name, reason]),
      [["2", "replace-key", "NOTICE"]],
    );
    if (where === "on") return;

    await json("rules", "land", "--out", "land.json");
    const file = JSON.parse(readFileSync(join(home, "land.json"), "utf8"));
    writeFileSync(
      join(home, "land.json"),
      JSON.stringify({ ...file, steps: { ...file.steps, "dealing-on-paper": undefined } }),
    );
    for (const change of [["--propose", "land.json"], ["--update"]]) {
      const { proposal } = await json("rules", "land", ...change);
      assert.match(proposal.changes.join(), /^steps\.dealing-on-paper: (taken out|new)$/);
      for (const key of ["officer.pem", "senior.pem"])
        await json("rules", "land", "--approve", proposal.id, "--key", key);
    }
    assert.match(await text("rules", "land", "--update"), /^The rules have all/);
  });
