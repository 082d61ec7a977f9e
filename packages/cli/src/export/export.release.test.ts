// Tests `attestry export` against one notary, and its folder against verify.py.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createAccessClient, createRegisterDataClient, createVaultClient } from "@attestry/core/client";
import { officeAt, paper, startInstruments } from "../../../registers/test-kit/counter.ts";
import { type Json, run, runJson, startSuite, temporaryHome } from "../../test-kit/program.ts";
import { createOutput } from "../terminal/output.ts";
import { createProgress } from "../terminal/progress.ts";
import { parseInventoryEntry } from "./export-folder.ts";
import { connectExportSource, type ExportSource } from "./export-source.ts";
import { writeExport } from "./write-export.ts";

const { notary, notaryArgs } = await startSuite(["--no-ledger"]);
const admin = { url: notary.url, token: readFileSync(join(notary.data, "admin.token"), "utf8").trim() };
const office = officeAt(notary.url, await startInstruments(admin));
const data = createRegisterDataClient(admin);
const vault = createVaultClient(admin);
const scan = await paper("MORTGAGE");
const mortgage = await office.record(scan, "mortgage", "=1+1", "KENT BANK");
const release = await office.record(await paper("RELEASE"), "release", "KENT BANK", "OAK, BEN", {
  refers: [mortgage.number],
});
const noPython = spawnSync("python3", ["--version"]).error !== undefined && "needs python3";

const read = (folder: string, path: string): string => readFileSync(join(folder, path), "utf8");
const rowsOf = (folder: string, table: string, text: string): string[] =>
  read(folder, `tables/${table}.csv`)
    .split("\r\n")
    .filter((row) => row.includes(text));
const listFiles = (folder: string): string[] =>
  globSync("**", { cwd: folder }).filter((path) => statSync(join(folder, path)).isFile());
const findText = (folder: string, text: string): string[] =>
  listFiles(folder).filter((path) => read(folder, path).includes(text));
const imagePathOf = (folder: string, number: string): string =>
  rowsOf(folder, "images", number)[0]?.split(",")[6] ?? "";

async function exportTo(home: string, args: readonly string[] = []): Promise<Json> {
  const { values, code, stderr } = await runJson(["export", "out", ...notaryArgs, ...args], { home });
  return { ...values.at(-1), code, stderr };
}

async function store(home: string, name: string, content: string): Promise<string> {
  writeFileSync(join(home, name), content);
  return (await runJson(["notarize", name, "--store", ...notaryArgs], { home })).values[0].object;
}

function verifyWithPython(folder: string): { readonly status: number | null; readonly output: string } {
  const script = join(import.meta.dirname, "../../../../examples/verify.py");
  const { status, stdout, stderr } = spawnSync("python3", [script, folder, "--trust", join(folder, "trust.json")]);
  return { status, output: `${stdout}${stderr}` };
}

test("the folder has links, history, images and cases, and verify.py notices each change to it", {
  skip: noPython,
}, async (t) => {
  const home = temporaryHome(t);
  const folder = join(home, "out");
  await vault.addCase(await store(home, "stop.exe", "an exhibit"), "../26-7");
  const result = await exportTo(home);
  assert.equal(result.code, 0, JSON.stringify(result));
  assert.deepEqual(rowsOf(folder, "links", release.number), [
    `instruments,${release.number},refers,${mortgage.number},no,yes`,
  ]);
  assert.match(rowsOf(folder, "entries", "1+1")[0] ?? "", /,'=1\+1,.*,yes$/);
  assert.match(rowsOf(folder, "fields", "counter-scan")[0] ?? "", /,no$/);
  assert.match(rowsOf(folder, "images", mortgage.number)[0] ?? "", /\.pdf,yes$/);
  assert.deepEqual(readFileSync(join(folder, imagePathOf(folder, mortgage.number))), Buffer.from(scan));
  assert.equal(rowsOf(folder, "case-files", "../26-7").length, 1);
  assert.match(findText(folder, "an exhibit").join(), /^vault\/files\/\w+\/\w+\.bin$/);
  assert.match(read(folder, "README.html"), /This export is complete/);
  const actions = await fetch(`${notary.url}/v1/actions`, { headers: { authorization: `Bearer ${admin.token}` } });
  assert.match(await actions.text(), /folder-exported/);
  const verified = verifyWithPython(folder);
  assert.equal(verified.status, 0, verified.output);

  const recordPath = findText(folder, `"number": "${release.number}`).find((path) => path.includes("records/")) ?? "";
  const withoutVersions = JSON.stringify({ ...JSON.parse(read(folder, recordPath)), versions: [] });
  const edits: Readonly<Record<string, string | undefined>> = {
    [imagePathOf(folder, mortgage.number)]: "another image",
    [recordPath]: withoutVersions,
    "tables/entries.csv": read(folder, "tables/entries.csv").replace("OAK", "ELM"),
    "tables/links.csv": `${read(folder, "tables/links.csv")}instruments,1,refers,2,no,yes\r\n`,
    "vault/added.pdf": "added",
    [imagePathOf(folder, release.number)]: undefined,
  };
  const copy = join(home, "copy");
  cpSync(folder, copy, { recursive: true });
  for (const [path, content] of Object.entries(edits))
    if (content === undefined) rmSync(join(copy, path));
    else writeFileSync(join(copy, path), content);
  const altered = verifyWithPython(copy);
  assert.equal(altered.status, 1);
  for (const path of Object.keys(edits)) assert.ok(altered.output.includes(`${path}: `), `${path}\n${altered.output}`);
  const otherLines = read(folder, "inventory.jsonl")
    .split("\n")
    .filter((line) => !line.includes(recordPath));
  writeFileSync(join(folder, "inventory.jsonl"), otherLines.join("\n"));
  rmSync(join(folder, recordPath));
  assert.match(verifyWithPython(folder).output, /not so: the notary signed the inventory/);
});

test("a second run removes what was erased, marks what was closed, and downloads nothing twice", async (t) => {
  const home = temporaryHome(t);
  const folder = join(home, "out");
  const lines = [
    { role: "grantor", name: "JUDGE, JO", isProtected: true },
    { role: "grantee", name: "ELM, EVE" },
  ];
  const shielded = await office.record(await paper("DEED 1"), "deed", "", "", { lines });
  const { number } = await office.record(await paper("DEED 2"), "deed", "GONE, GUS", "ELM, EVE");
  const [erasedId, keptId] = [
    await store(home, "private-name.txt", "to be erased"),
    await store(home, "kept.txt", "kept"),
  ];
  assert.equal((await exportTo(home)).code, 0);
  assert.notDeepEqual(findText(folder, "GONE, GUS"), []);
  await data.erase("instruments", number, { holders: ["GONE, GUS"], order: "ab".repeat(32), reason: "order" });
  await vault.erase(erasedId, "12", "order");
  assert.equal((await exportTo(home)).removed, 1);
  for (const text of ["GONE, GUS", "to be erased", "private-name"]) assert.deepEqual(findText(folder, text), [], text);
  assert.match(rowsOf(folder, "records", number)[0] ?? "", /,withheld,/);
  assert.match(rowsOf(folder, "records", shielded.number)[0] ?? "", /shielded,/);
  assert.match(rowsOf(folder, "images", shielded.number)[0] ?? "", /,no$/);
  assert.match(rowsOf(folder, "fields", "JUDGE").join("\n"), /^[^\n]*,no$/);
  assert.equal((await vault.custody(keptId)).events.filter(({ action }) => action === "exported").length, 1);
});

test("an instrument that was scanned again has both scans, and only the new one is public", async (t) => {
  const home = temporaryHome(t);
  const { number } = await office.record(await paper("CROOKED"), "deed", "ASH, AL", "ELM, EVE");
  const { scan: newScan } = await office.clerk.storeScan(await paper("STRAIGHT"));
  await office.clerk.rescan(number, { version: 1, note: "crooked", scan: newScan });
  assert.equal((await exportTo(home)).code, 0);
  const [earlier, current] = rowsOf(join(home, "out"), "images", number);
  assert.match(earlier ?? "", /,1,earlier-scan,.*\.pdf,no$/);
  assert.match(current ?? "", /,2,scan,.*\.pdf,yes$/);
});

test("an interrupted export continues, unless something was erased or lost meanwhile", async (t) => {
  const home = temporaryHome(t);
  const source = await connectExportSource({ server: notary.url, data: notary.data }, createOutput(false));
  const progress = createProgress("", false);
  async function interrupt(folder: string): Promise<void> {
    const download: ExportSource["download"] = () => Promise.reject(new AttestryError("UNAVAILABLE_SERVER"));
    await assert.rejects(writeExport(folder, { ...source, download }, progress), /Run the same command again/);
    assert.match(read(folder, "README.html"), /unfinished/);
    assert.equal(existsSync(join(folder, "export.json")), false);
  }
  const { number } = await office.record(await paper("DEED 3"), "deed", "LATE, LEE", "ELM, EVE");
  const [whole, damaged, outdated] = [join(home, "whole"), join(home, "damaged"), join(home, "outdated")];
  for (const folder of [whole, damaged, outdated]) await interrupt(folder);
  assert.equal((await writeExport(whole, source, progress)).isResumed, true);
  assert.equal(rowsOf(whole, "files", "message/rfc822").length, rowsOf(whole, "images", "scan").length);
  writeFileSync(join(damaged, "unfinished/tables/records.csv"), "");
  assert.equal((await writeExport(damaged, source, progress)).isResumed, false);
  await data.erase("instruments", number, { holders: ["LATE, LEE"], order: "ab".repeat(32), reason: "order" });
  await writeExport(outdated, source, progress);
  assert.deepEqual(findText(outdated, "LATE, LEE"), []);
});

test("it takes both roles, a folder of its own, and only paths inside that folder", async (t) => {
  const home = temporaryHome(t);
  for (const [roles, isAllowed] of [
    [["registrar"], false],
    [["custodian"], false],
    [["custodian", "registrar"], true],
  ] as const) {
    const { token } = await createAccessClient(admin).addToken({ name: roles.join(" "), roles });
    writeFileSync(join(home, "token"), token ?? "");
    const result = await exportTo(home, ["--token-file", "token"]);
    assert.equal(result.code === 0, isAllowed, JSON.stringify(result));
  }
  mkdirSync(join(home, "mine/vault"), { recursive: true });
  assert.match((await run(["export", "mine", ...notaryArgs], { home })).stderr, /is not empty/);
  for (const path of ["../x", "vault/../../x", "/vault/x", "vault\\..\\x", "README.html"])
    assert.throws(() => parseInventoryEntry(JSON.stringify({ path, size: 0, sha256: "" })), {
      code: "MALFORMED_REQUEST",
    });
});

test("the log passes its audit with the summaries; a deleted record or stored file makes the export incomplete, and its earlier copy stays", async (t) => {
  const home = temporaryHome(t);
  const audit = await run(["audit", "--data", notary.data], { home });
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
  const id = await store(home, "lost.txt", "the last copy");
  assert.equal((await exportTo(home)).code, 0);
  const [lostFile = ""] = findText(join(home, "out"), "the last copy");
  const lostRecord = rowsOf(join(home, "out"), "records", release.number)[0]?.split(",")[5] ?? "";
  const deletions = { vault_object: `id = '${id}'`, records: `record = '${release.number}'` };
  for (const path of globSync("**/*.{db,sqlite}", { cwd: notary.data })) {
    using database = new DatabaseSync(join(notary.data, path), { timeout: 5000, enableForeignKeyConstraints: false });
    for (const [table, condition] of Object.entries(deletions))
      if (database.prepare("SELECT 1 FROM sqlite_schema WHERE name = ?").get(table))
        database.exec(`DELETE FROM ${table} WHERE ${condition}`);
  }
  const result = await exportTo(home);
  assert.equal(result.code, 1);
  assert.match(result.problems[0], /^The notary's database lacks 1 of the records/);
  assert.match(result.problems[1], /^Stored files or cases that are missing or damaged in the notary's database: 1,/);
  assert.match(read(join(home, "out"), "README.html"), /NOT complete/);
  assert.equal(read(join(home, "out/earlier"), lostFile), "the last copy");
  assert.match(read(join(home, "out/earlier"), lostRecord), /OAK, BEN/);
  // Without its record, nothing says who may read the release's scan.
  assert.match(result.problems[2], /^The stored file \w+, or its record, differs/);
  assert.match(read(join(home, "out"), "README.html"), /5 files from an earlier export/);
  if (!noPython) assert.equal(verifyWithPython(join(home, "out")).status, 3);
});
