// Tests a register as data: export and import as a table, credentials in a citizen's wallet, and erasure of a person.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { type Json, run, runJson, startNotary, startSuite, temporaryHome } from "../../test-kit/program.ts";

const { notary, notaryArgs } = await startSuite(["--no-ledger"]);

async function register(home: string, args: readonly string[], at: readonly string[] = notaryArgs): Promise<Json> {
  const { values, code, stderr } = await runJson(["register", ...args, ...at], { home });
  assert.ok(values.length > 0, stderr);
  return { ...values.at(-1), code };
}

const square = '{"type":"Polygon","coordinates":[[[7.44,46.94],[7.45,46.94],[7.45,46.95],[7.44,46.94]]]}';
const titles = `number,holder,share,joint,Parzelle,Fläche,creditor,sum,Lage,outline
9001,"=HYPERLINK(""http://x"",""A"")",1/2,1,p1,1'250 m²,Kent Bank,25000000,+44 Mill Lane,"${square.replaceAll('"', '""')}"
9001,B. Diaz,1/2,1,p2,0.5 ha,,,,
9002,C. Moreau,1/1,,p3,12 a,,,"'-",
`;
const mapping = {
  number: "number",
  holder: "holder",
  share: "share",
  joint: "joint",
  parcel: "Parzelle",
  area: "Fläche",
  entry: { text: "mortgage" },
  entryHolder: "creditor",
  amount: "sum",
  fields: { place: "Lage", outline: "outline" },
};

test("an exported register imports again to the same records, and no spreadsheet runs its cells as formulas", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "titles.csv"), titles);
  writeFileSync(join(home, "mapping.json"), JSON.stringify(mapping));
  const taken = await register(home, ["import", "land", "titles.csv", "--mapping", "mapping.json"]);
  assert.deepEqual([taken.imported, taken.refused], [2, []]);
  const shown = await register(home, ["show", "land", "9001"]);
  assert.deepEqual(
    shown.parcels.map(({ area }: Json) => area),
    [1250, 5000],
  );
  assert.deepEqual(
    [shown.entries[0].kind, shown.entries[0].name, shown.outline.type],
    ["mortgage", "Kent Bank", "Polygon"],
  );

  const other = await startNotary(t, temporaryHome(t), ["--no-ledger"]);
  const there = ["--server", other.url, "--data", other.data];
  for (const file of ["land.csv", "land.geojson"]) {
    assert.equal((await register(home, ["export", "land", "--out", file])).records, 2);
    assert.doesNotMatch(readFileSync(join(home, "land.csv"), "utf8"), /(^|,)"?[=+-]/m);
    const again = await register(home, ["import", "land", file], there);
    assert.deepEqual([again.imported + again.unchanged, again.refused], [2, []], file);
    await register(home, ["export", "land", "--out", `again ${file}`], there);
    assert.equal(readFileSync(join(home, `again ${file}`), "utf8"), readFileSync(join(home, file), "utf8"));
  }
  assert.equal(await other.stop(), 0);
});

test("a citizen shows that they were born before 2008, without revealing the date or the name", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "births.csv"), "number;name;date-of-birth\nB17;Ana Díaz;01.05.2007\n");
  assert.equal((await register(home, ["import", "births", "births.csv"])).imported, 1);
  const made = await register(home, ["credential", "births", "B17", "--out", "ana.sd-jwt", "--before", "2008"]);
  const names = made.shown.map(({ name }: Json) => name).sort();
  assert.deepEqual(names, [
    "age_over_18",
    "age_over_21",
    "date-of-birth",
    "date-of-birth before 2008",
    "name",
    "state",
  ]);
  const only = ["disclose", "ana.sd-jwt", "--only", "date-of-birth before 2008", "--out", "shown.sd-jwt"];
  assert.equal((await run(["register", ...only], { home })).code, 0);
  assert.doesNotMatch(Buffer.from(readFileSync(join(home, "shown.sd-jwt"), "utf8"), "base64url").toString(), /2007-05/);
  const { code, values } = await runJson(["verify", "shown.sd-jwt", "--offline", "--data", notary.data], { home });
  assert.deepEqual([code, values[0].verdict], [0, "verified"]);
  assert.deepEqual(values[0].credential.shown, [{ name: "date-of-birth before 2008", value: true }]);

  const parts = readFileSync(join(home, "shown.sd-jwt"), "utf8").split("~");
  const forged = Buffer.from(parts[1] ?? "", "base64url")
    .toString()
    .replace("2008", "2010");
  writeFileSync(join(home, "shown.sd-jwt"), [parts[0], Buffer.from(forged).toString("base64url"), ""].join("~"));
  const wrong = await runJson(["verify", "shown.sd-jwt", "--offline", "--data", notary.data], { home });
  assert.deepEqual([wrong.code, wrong.values[0].verdict], [1, "altered"]);
});

test("a person is erased on an order; the extract and the audit still pass, and mention the erasure", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "titles.csv"), "number,holder,share\n9101,Eve Erased,1/2\n9101,B. Diaz,1/2\n");
  writeFileSync(join(home, "order.txt"), "the court orders");
  assert.equal((await register(home, ["import", "land", "titles.csv"])).imported, 1);
  const order = ["--order", "order.txt", "--reason", "order 26-7"];
  assert.equal((await register(home, ["erase", "land", "9101", ...order])).error.code, "USAGE");
  const values = (): Uint8Array[] => {
    const database = new DatabaseSync(join(notary.data, "registers.db"), { readOnly: true });
    const rows = database.prepare("SELECT sealed FROM secrets").all();
    database.close();
    return rows.map(({ sealed }) => sealed as Uint8Array);
  };
  const before = values();
  const erase = (name: string, ...args: string[]) => ["erase", "land", "9101", ...order, "--holder", name, ...args];
  assert.match((await register(home, erase("eve erased"))).error.message, /^Nothing was erased. A script needs --yes/);
  const { stdout } = await run(["register", ...erase("eve erased", "--dry-run"), ...notaryArgs], { home });
  assert.match(stdout, /^You would permanently erase: from record 9101 of land\n {2}the name "eve erased"\n/);
  assert.match(stdout, /The record has: Eve Erased; B. Diaz\n/);
  const expect = stdout.trim().slice(-64);
  assert.equal((await register(home, erase("B. Diaz", "--expect", expect))).error.code, "VERIFY_DIGEST");
  const erased = await register(home, erase("eve erased", "--expect", expect));
  assert.equal(erased.erased, 1);
  const names = (await register(home, ["show", "land", "9101"])).holders.map(({ name }: Json) => name);
  assert.deepEqual(names, [undefined, "B. Diaz"]);
  const left = new Set(values().map((value) => Buffer.from(value).toString("hex")));
  const gone = before.filter((value) => !left.has(Buffer.from(value).toString("hex")));
  assert.equal(gone.length, 1);
  for (const file of ["registers.db", "registers.db-wal"])
    assert.ok(!readFileSync(join(notary.data, file)).includes(gone[0] as Uint8Array), file);
  assert.equal((await register(home, ["extract", "land", "9101", "--out", "title.pdf"])).code, 0);
  const { values: reports } = await runJson(["verify", "title.pdf", "--offline", "--data", notary.data], { home });
  const check = reports[0].checks.find(({ name }: Json) => name === "register");
  assert.deepEqual([reports[0].verdict, check.status], ["verified", "pass"]);
  assert.match(
    check.detail,
    /1 value of 9101 erased on \d{4}-\d\d-\d\d [\d:]{8} UTC by the order with SHA-256 [0-9a-f]{64}/,
  );
  const audit = await runJson(["audit", "--data", notary.data], { home });
  assert.deepEqual([audit.values[0].ok, audit.values[0].registers.erased], [true, 1], audit.stdout);
});
