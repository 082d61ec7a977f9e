import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../../packages/files/test-kit/folder.ts";
import { type Drivers, openSnapshot, parseSource, readAddressWithPassword } from "./open-snapshot.ts";

const servers = {
  postgres: "postgres",
  postgresql: "postgres",
  mysql: "mysql",
  mariadb: "mysql",
  sqlserver: "sqlServer",
};

test("a SQL Server's instance and a Windows login are stored so that a password can be added", () => {
  assert.equal(parseSource("sqlserver://COUNTY\\guard@db\\RECORDS/a"), "sqlserver://COUNTY%5Cguard@db%5CRECORDS/a");
});

test("a server's address is stored as it is, and a file's path made absolute", () => {
  for (const scheme of Object.keys(servers))
    assert.equal(parseSource(`${scheme}://guard@db/county`), `${scheme}://guard@db/county`);
  for (const kind of ["sqlite", "access", "csv", "xlsx"])
    assert.equal(parseSource(`${kind}:county`), `${kind}:${resolve("county")}`);
});

for (const source of [
  "postgres://guard:hunter2@db/county",
  "mysql://guard@db/county?password=hunter2",
  "sqlserver://guard:hunter2@db/county",
  "oracle://hunter2@db/county",
  "postgres://guard:hunter2@db:port/county",
  "hunter2.db",
  "sqlite:",
])
  test(`the source ${source} is refused, without being repeated`, () => {
    assert.throws(() => parseSource(source), { code: "USAGE", message: /^(?!.*hunter2)/s });
  });

test("a password is read from its file each time, without its last line break", (t) => {
  const settings = { source: "postgres://guard@db/county", passwordFile: join(temporaryFolder(t), "password") };
  assert.equal(readAddressWithPassword({ source: settings.source }), settings.source);
  assert.throws(() => readAddressWithPassword(settings), { code: "USAGE_FILE" });
  for (const [saved, password] of [
    ["a%40 @/\n", "a%40 @/"],
    ["\ufeffb \r\n", "b "],
  ] as const) {
    writeFileSync(settings.passwordFile, saved);
    assert.equal(decodeURIComponent(new URL(readAddressWithPassword(settings)).password), password);
  }
});

for (const [scheme, driver] of Object.entries(servers))
  test(`${scheme}:// goes to the ${driver} driver, and a failure to connect shows no password`, async (t) => {
    const passwordFile = join(temporaryFolder(t), "password");
    writeFileSync(passwordFile, "hunter2");
    const connect = t.mock.fn((_address: string) => Promise.reject(new Error("refused")));
    const settings = { source: `${scheme}://guard@db/county`, passwordFile, tables: [] };
    await assert.rejects(
      openSnapshot(settings, () => [], { [driver]: connect } as unknown as Drivers, ""),
      {
        code: "UNAVAILABLE_STORAGE",
        message: /^(?!.*hunter2).*refused/s,
      },
    );
    assert.deepEqual(connect.mock.calls[0]?.arguments, [`${scheme}://guard:hunter2@db/county`]);
  });

for (const [scheme, error, code] of [
  ["postgres", { code: "28P01" }, "USAGE"],
  ["postgres", { message: "client password must be a string" }, "USAGE"],
  ["postgres", { code: "3D000" }, "USAGE"],
  ["postgres", { code: "42501" }, "USAGE"],
  ["postgres", { code: "57P03" }, "UNAVAILABLE_STORAGE"],
  ["mysql", { sqlState: "28000" }, "USAGE"],
  ["sqlserver", { code: "ELOGIN" }, "USAGE"],
  ["sqlserver", { number: 40613 }, "UNAVAILABLE_STORAGE"],
] as const)
  test(`the ${scheme} driver's error ${JSON.stringify(error)} is ${code === "USAGE" ? "the user's to mend" : "tried again"}`, async () => {
    const drivers = {
      [servers[scheme]]: () => Promise.reject(Object.assign(new Error("no"), error)),
    } as unknown as Drivers;
    await assert.rejects(
      openSnapshot({ source: `${scheme}://guard@db/county`, tables: [] }, () => [], drivers, ""),
      { code },
    );
  });

for (const scheme of ["postgres", "mysql", "sqlserver"] as const)
  test(`a missing password file is not reported as a failure of the ${scheme} server`, async (t) => {
    const settings = {
      source: `${scheme}://guard@db/county`,
      passwordFile: join(temporaryFolder(t), "gone"),
      tables: [],
    };
    const drivers = { [servers[scheme]]: assert.fail } as unknown as Drivers;
    await assert.rejects(
      openSnapshot(settings, () => [], drivers, ""),
      { code: "USAGE_FILE" },
    );
  });
