/**
 * Checks without a server that every statement is valid T-SQL according to sqlfluff, and avoids T-SQL's known pitfalls.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { buildIndexStatements } from "../../../../vault/src/catalogue/listing-indexes.ts";
import { recordGrant } from "../../../test-kit/sqlserver/grant-statements.ts";
import { allStatements } from "../../../test-kit/sqlserver/statements.ts";

const statements = await allStatements();

test("every statement is valid T-SQL", (t) => {
  const python = findSqlfluff();
  if (python === undefined) return t.skip("needs sqlfluff (.ci/tools installs it, or: pip install sqlfluff==4.5.0)");
  const problems = parse(python, [...statements.map(({ text }) => text), ...others]);
  assert.deepEqual(
    statements.flatMap(({ name }, at) => (problems[at] === "" ? [] : [`${name}: ${problems[at]}`])),
    [],
  );
  assert.ok(!problems.slice(statements.length).includes(""), "it takes what is no T-SQL");
  t.diagnostic(`${statements.length} statements`);
});

test("the statements that grant rights, and those shown to an administrator, are valid T-SQL", async (t) => {
  const python = findSqlfluff();
  if (python === undefined) return t.skip("needs sqlfluff (.ci/tools installs it, or: pip install sqlfluff==4.5.0)");
  const roles = { notary: "COUNTY\\notary", auditor: "audit@county.example" };
  const { sent, script } = await recordGrant(["entry", "log", "peer", "vault_label"], roles);
  const texts = [...sent, script.join("\n"), ...buildIndexStatements({ kind: "sqlserver" }, ["vault_object_by_state"])];
  assert.deepEqual(parse(python, texts).filter(Boolean), []);
});

const others = [
  "INSERT INTO attestry.log (id) VALUES (1) ON CONFLICT DO NOTHING",
  "SELECT idx FROM attestry.entry WHERE idx = 1 FOR UPDATE",
  "CREATE TABLE attestry.x (place bigint GENERATED ALWAYS AS IDENTITY)",
  "SELECT idx FROM attestry.entry WHERE (idx > 1",
];

// Constructs that the parser accepts but SQL Server does not, and SQL Server features that we avoid.
const foreign =
  /\b(limit|returning|conflict|lateral|using|filter|excluded|unnest|ilike|true|false|merge|nolock|n?text|image)\b|::|\|\||\) *[<>=]+ *\(|distinct from/i;

test("every statement names its tables with their schema, and its parameters in order", () => {
  assert.ok(statements.length > 80);
  for (const { name, text, values } of statements) {
    assert.doesNotMatch(text.replaceAll(/ as "\w+"/g, ""), foreign, name); // a quoted alias may be any word
    for (const [, table] of text.matchAll(/\b(?:from|join|into|update|table)\s+(?!\(|@|stored\b|sys\.)("?[\w."]+)/gi)) {
      assert.match(table ?? "", /^"?attestry"?\."?\w/, `${name}: ${table}`);
    }
    const used = new Set([...text.matchAll(/(?<![@\w])@(\d+)/g)].map(([, number]) => Number(number)));
    assert.deepEqual(
      [...used].sort((a, b) => a - b),
      Array.from({ length: used.size }, (_, at) => at + 1),
      name,
    );
    if (values !== undefined) assert.equal(used.size, values.length, name);
    assert.ok(used.size < 2100, name);
  }
});

test("text is compared by its bytes, in columns with a length", () => {
  const columns = statements
    .filter(({ text }) => /create table/i.test(text))
    .flatMap(({ text }) => [...text.matchAll(/"?(\w+)"? (nvarchar|varbinary)\((\d+|max)\)([^,]*)/gi)]);
  assert.ok(columns.length > 40);
  for (const [all, , type, length, rest = ""] of columns) {
    if (type === "nvarchar" && length !== "max") assert.match(rest, /collate Latin1_General_100_BIN2/i, all);
    if (length === "max") assert.doesNotMatch(rest, /key|unique/i, all);
    assert.ok(length === "max" || Number(length) <= 512, all);
  }
  assert.ok(!statements.some(({ text }) => /\bvarchar\b/i.test(text)), "text is Unicode everywhere");
});

/** A Python that has sqlfluff: the one that .ci/tools makes, or the machine's. */
function findSqlfluff(): string | undefined {
  const made = join(import.meta.dirname, "../../../../../.nodes/sqlfluff/bin/python");
  return [made, "python3"].find((python) => {
    try {
      execFileSync(python, ["-c", "import sqlfluff"], { stdio: "ignore" });
      return true;
    } catch {
      return false;
    }
  });
}

const program = `
import json, sys
from sqlfluff.core import Linter
linter = Linter(dialect="tsql")
json.dump(["; ".join(map(str, linter.parse_string(text).violations)) for text in json.load(sys.stdin)], sys.stdout)`;

/** The parser's errors for each statement; none if it is valid. */
function parse(python: string, texts: readonly string[]): string[] {
  return JSON.parse(
    execFileSync(python, ["-c", program], { input: JSON.stringify(texts), encoding: "utf8" }),
  ) as string[];
}

// learn.microsoft.com/sql/t-sql/statements/create-schema-transact-sql, "Implicit schema and user creation": error 2760.
test("the schema names its owner, since a member of an Entra group has no user that could own it", () => {
  const creating = statements.filter(({ text }) => /create schema/i.test(text));
  assert.ok(creating.length > 0);
  for (const { text } of creating) assert.match(text, /AUTHORIZATION dbo/);
});
