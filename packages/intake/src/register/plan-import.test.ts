// Tests the whole path from a file's bytes to records, with files written by GDAL and openpyxl (../../samples/make.sh).
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parseRules, shippedRules } from "@attestry/core/register";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { openDatabase } from "../../../cli/src/register/geopackage-database.ts";
import { keptProposalOf, type Worded, wholePlan } from "../../test-kit/whole.ts";
import { readShape } from "../outline/polygons.ts";
import { parseMapping } from "./mapping-file.ts";
import { type ImportFileOptions, type ImportPlan, type PlanOptions, planOptionsOf, readFiles } from "./plan-import.ts";

const sample = (name: string): Buffer => readFileSync(join(import.meta.dirname, "../../samples", name));

async function plan(
  file: Uint8Array | string,
  options: Partial<ImportFileOptions> & Partial<PlanOptions> = {},
): Promise<Worded<ImportPlan>> {
  const read = await readFiles(typeof file === "string" ? strToU8(file) : file, { ...options, openDatabase });
  return wholePlan(read, options.mapping ?? keptProposalOf(read.table), { ...options, hasHolders: true });
}

/** Each ring's corners, rounded to about ten centimeters, in a form that does not depend on the ring's direction. */
function cornersOf(outline = ""): string[][] {
  const shape = readShape(outline);
  assert.equal(shape.kind, "area", outline);
  return shape.polygons.flat().map((ring) =>
    ring
      .slice(1)
      .map(([x, y]) => `${x.toFixed(6)} ${y.toFixed(6)}`)
      .sort(),
  );
}

/** A sample archive, with some of its files changed or left out. */
function edited(
  name: string,
  edits: Readonly<Record<string, (file: Uint8Array) => Uint8Array | undefined>>,
): Uint8Array {
  const files = Object.entries(unzipSync(sample(name))).flatMap(([path, file]) => {
    const next = path in edits ? edits[path]?.(file) : file;
    return next === undefined ? [] : [[path, next] as const];
  });
  return zipSync(Object.fromEntries(files));
}

const gone = (): undefined => undefined;
const titles = (...outlines: string[]): string =>
  `number,holder,share,outline\n${outlines.map((outline, at) => `T${at + 1},Al,1,"${outline}"`).join("\n")}`;
const box = (x: number, y: number, width = 10, height = 10): string =>
  `POLYGON ((${x} ${y},${x + width} ${y},${x + width} ${y + height},${x} ${y + height},${x} ${y}))`;

test("joining owners to parcels measured in feet gives the same titles, in degrees, in every format", async () => {
  const drawn = /"(.*)"/.exec(sample("parcels.csv").toString())?.[1];
  for (const name of ["parcels.csv", "shapefile.zip", "geopackage.zip", "geojson.zip"]) {
    const { records, refused, warnings } = await plan(sample("owners.xlsx"), {
      parcels: sample(name),
      on: "APN",
      ...(name.endsWith("csv") && { decimal: "." }),
    });
    const { outline, ...fields } = records[0]?.record.fields ?? {};
    assert.deepEqual(
      { rows: records[0]?.rows, ...records[0]?.record, fields },
      {
        rows: [4, 5],
        number: "4711",
        holders: ["Ana Moreau", "José Müller"].map((holder) => ({ name: holder, share: [1, 2] })),
        parcels: [{ number: "02-022-001", area: 4994, statedArea: "1.234 acres" }],
        fields: { Recorded: "2008-11-10", ADDRESS: "1 Cañada Road" },
      },
      name,
    );
    assert.deepEqual(cornersOf(outline), cornersOf(drawn), name);
    assert.equal(records[1]?.record.fields?.["Note"], "#N/A", "a formula's error is not taken for an empty cell");
    assert.deepEqual(refused, [{ row: 9, number: "4715", why: 'the file of parcels has no APN "02-022-009"' }]);
    assert.deepEqual(
      warnings.map(({ code, number, other }) => [code, number, other]),
      [
        ["overlap", "4714", "4713"],
        ["unowned", "02-022-005", undefined],
      ],
    );
  }
});

test("a shapefile's deleted rows are left out, and its encoding and coordinate system are never guessed", async () => {
  const mapping = {
    number: ["APN"],
    parcel: ["APN"],
    holder: { text: "Al" },
    area: ["ACRES"],
    fields: { outline: ["geometry"] },
  };
  const header = (dbf: Uint8Array): number => Buffer.from(dbf).readUint16LE(8);
  const deleted = await plan(edited("shapefile.zip", { "parcels.dbf": (dbf) => dbf.with(header(dbf), 0x2a) }), {
    mapping,
  });
  const [first] = deleted.records;
  assert.deepEqual(
    [first?.rows, first?.record.parcels],
    [[2], [{ number: "02-022-002", area: 8600, statedArea: "2.125 acres" }]],
  );
  assert.deepEqual(cornersOf(first?.record.fields?.["outline"])[0]?.[0], "-74.998000 40.000000");
  const unnamed = edited("shapefile.zip", { "parcels.cpg": gone, "parcels.dbf": (dbf) => dbf.with(29, 0) });
  await assert.rejects(plan(unnamed, { mapping }), /--encoding windows-1252 a word reads ".*Cañada"/);
  assert.equal((await plan(unnamed, { mapping, encoding: "windows-1252" })).records.length, 5);
  const bare = edited("shapefile.zip", { "parcels.prj": gone });
  await assert.rejects(plan(bare, { mapping }), /row 1 begins at .* not longitude and latitude.*--crs/);
  assert.equal((await plan(bare, { mapping, crs: "EPSG:2272" })).records.length, 5);
});

test("outlines are stored in degrees or in local meters, and the outlines of one title are merged", async () => {
  const outlineOf = async (text: string, crs?: string): Promise<string[][]> =>
    cornersOf((await plan(text, crs === undefined ? {} : { crs })).records[0]?.record.fields?.["outline"]);
  const bern = box(2_600_000, 1_200_000);
  // swisstopo gives 7.438632° east, 46.951083° north for the origin of its grid.
  for (const corners of [await outlineOf(titles(bern), "2056"), await outlineOf(titles(`SRID=2056;${bern}`))])
    assert.equal(corners[0]?.[0], "7.438632 46.951083");
  await assert.rejects(plan(titles(bern)), /not longitude and latitude/);
  const text = `number,holder,share,parcel,outline\n1,Al,1,P1,"${box(1000, 0)}"\n1,Al,1,P2,"${box(2000, 0)}"`;
  assert.deepEqual(await outlineOf(text, "local"), [...cornersOf(box(1000, 0)), ...cornersOf(box(2000, 0))]);
  assert.deepEqual(
    await outlineOf(titles("MultiPolygon Z (((1 1 9, 2 1 9,\n1 2 9, 1 1 9)))")),
    cornersOf("POLYGON((1 1,2 1,1 2,1 1))"),
  );
  assert.match((await plan(titles(box(2_000_000, 500_000)), { crs: "EPSG:26741" })).notes.join(), /older datum/);
  const broken = await plan(
    titles("POLYGON ((1 1,2 1,1 2", "POLYGON ((1 1,2 1,2 2,1 2))", "CURVEPOLYGON (CIRCULARSTRING (0 0,1 1,0 0))"),
  );
  assert.deepEqual(
    broken.refused.map(({ why }) => /cut off|arcs/.exec(why)?.[0]),
    ["cut off", "cut off", "arcs"],
  );
});

test("overlaps and crossed outlines are warned of; shared borders, slivers and enclaves are not", async () => {
  const ring = `${box(0, 0, 30, 30).slice(0, -1)},(10 10,20 10,20 20,10 20,10 10))`;
  const cases: readonly (readonly [warning: string, ...outlines: string[]])[] = [
    ["overlap", box(0, 0), box(0, 0)],
    ["overlap", box(0, 0), box(9, 0)],
    ["overlap", box(4, 4, 1, 1), box(0, 0)],
    ["overlap", box(0, 2, 100, 2), box(2, -50, 2, 200)],
    ["crossed", "POLYGON ((0 0,9 9,9 0,0 9,0 0))"],
    ["no-outline", "by the old oak"],
    ["", box(0, 0), box(10, 3), box(0, 9.9)],
    ["", "POLYGON ((0 0,9 0,0 9,0 0))", "POLYGON ((9 9,9 0,0 9,9 9))"],
    ["", ring, box(10, 10)],
  ];
  for (const [warning, ...outlines] of cases) {
    const moved = outlines.map((one) => one.replace(/(?<=[(,])[\d.]+/g, (x) => String(Number(x) + 1000)));
    const { warnings, records } = await plan(titles(...moved), { crs: "local" });
    assert.deepEqual(
      [warnings.map(({ code }) => code).join(), records.length],
      [warning, outlines.length],
      String(outlines),
    );
  }
});

test("a file that cannot be imported gets an error that names its type and what to do", async () => {
  const zip = (...names: string[]): Uint8Array =>
    zipSync(Object.fromEntries(names.map((name) => [name, strToU8("a,b")])));
  const claiming = (size: number, level: 0 | 9): Uint8Array => {
    const archive = Buffer.from(zipSync({ "a.csv": strToU8("number\n".repeat(100)) }, { level }));
    archive.writeUint32LE(size, 22);
    archive.writeUint32LE(size, archive.lastIndexOf("PK\x01\x02") + 24);
    return archive;
  };
  const withDirectoryByte = (at: number, value: number): Uint8Array => {
    const archive = Buffer.from(zip("a.csv"));
    return archive.with(archive.lastIndexOf("PK\x01\x02") + at, value);
  };
  const withNameTwice = Buffer.from(zip("a.csv", "b.csv")).toString("latin1").replaceAll("b.csv", "a.csv");
  const emptyFiles = Array.from({ length: 10_001 }, (_, at) => [`${at}`, new Uint8Array()] as const);
  const farCell = (xml: Uint8Array): Uint8Array =>
    strToU8(strFromU8(xml).replace("</sheetData>", '<row r="1000000"><c r="XFD1000000"><v>1</v></c></row>$&'));
  const formula = (xml: Uint8Array): Uint8Array => strToU8(strFromU8(xml).replace("<v>4712</v>", "<f>A5+1</f><v />"));
  const geoPackage = unzipSync(sample("geopackage.zip"))["parcels.gpkg"] as Uint8Array;
  const replacing = (from: string, to: string): Uint8Array =>
    Buffer.from(Buffer.from(geoPackage).toString("latin1").replaceAll(from, to), "latin1");
  const noRows = (xml: Uint8Array): Uint8Array => strToU8(strFromU8(xml).replace(/<row .*<\/row>/s, ""));
  const cases: readonly (readonly [
    file: Uint8Array | string,
    message: RegExp,
    options?: Parameters<typeof plan>[1],
  ])[] = [
    ["%PDF-1.7", /a PDF document/],
    ['<?xml version="1.0"?><a xmlns:gml="http://www.opengis.net/gml">', /a GML map.*GeoPackage/],
    [Buffer.from("d0cf11e0a1b11ae1", "hex"), /older Office file.*\.xlsx/],
    [unzipSync(sample("shapefile.zip"))["parcels.shp"] as Uint8Array, /one part of a shapefile/],
    ["\x7fELF\x02\x01\0\0\0", /neither a table nor a map/],
    [zip("a.gdb/a1.gdbtable"), /Esri file geodatabase/],
    [zip("content.xml"), /OpenDocument/],
    [zipSync({ "a.csv": zip("b.csv") }), /archive within an archive/],
    [zip("roads.shp", "lots.shp", "__MACOSX/._lots.shp"), /--layer: roads, lots\.$/],
    [zip("roads.shp", "lots.shp"), /lots\.shp, but not its \.dbf/, { layer: "lots" }],
    [geoPackage, /no layer "lots".*: parcels\.$/, { layer: "lots" }],
    [geoPackage.subarray(0, 20_000), /GeoPackage is truncated/],
    [replacing("gpkg_contents", "some_contents"), /SQLite database, but not a GeoPackage/],
    [replacing("features", "pictures"), /without a table of features/],
    [edited("owners.xlsx", { "xl/worksheets/sheet1.xml": noRows, "xl/worksheets/sheet2.xml": noRows }), /is empty/],
    [sample("owners.xlsx"), /--sheet: About, Owners/],
    [sample("owners.xlsx").subarray(0, 3000), /truncated or damaged/],
    [edited("shapefile.zip", { "parcels.shp": (shp) => shp.subarray(0, -9) }), /4 shapes, and its \.dbf file 5 rows/],
    [edited("owners.xlsx", { "xl/worksheets/sheet2.xml": formula }), /formula in A6 has no result/],
    [Buffer.from(withNameTwice, "latin1"), /ambiguous.*"a\.csv" and "a\.csv" can be unpacked to one place/],
    [withDirectoryByte(8, 1), /has a password/],
    [withDirectoryByte(10, 12), /unusual compression/],
    [zipSync(Object.fromEntries(emptyFiles), { level: 0 }), /more than 10,000 files/],
    [claiming(6e8, 0), /unpacks to more than 500 MB/],
    [claiming(70, 9), /truncated or damaged/],
    [edited("owners.xlsx", { "xl/worksheets/sheet2.xml": farCell }), /more than 50 million cells/],
    [titles(box(1000, 0)), /"EPSG:1" is not known/, { crs: "EPSG:1" }],
    ["APN,holder\n2022001,Al", /APN has "2022001", and the parcels' APN has "02-022-001"/, { parcels: geoPackage }],
    ["lot,holder\n1,Al", /--on COLUMN=COLUMN/, { parcels: geoPackage }],
  ];
  for (const [file, message, options] of cases)
    await assert.rejects(plan(file, options), { name: "AttestryError", message });
});

test("the land's address is proposed for searches, and one that may be an owner's is not", async () => {
  for (const [head, cells, address, note] of [
    ["ADDRESS", "1 Mill St", undefined, /^A search will not look in ADDRESS/],
    ["address,SitusAddre", "9 Elm St,1 Mill St", "1 Mill St", /^$/],
    ["address", "P.O. Box 7", undefined, /^A search will not look in address/],
    ["MAIL_ADDR,Owner Address", "9 Elm St,9 Elm St", undefined, /^$/],
  ] as const) {
    const { records, notes } = await plan(`APN,OWNER,Acres,${head}\n1-1,Al Ash,1,${cells}`);
    assert.equal(records[0]?.record.fields?.["address"], address, head);
    assert.match(notes.join(), note, head);
  }
  const withoutParcel = await plan("Title No,OWNER,SITUS\n1-1,Al Ash,1 Mill St");
  assert.match(withoutParcel.notes.join(), /^Records without a parcel, such as 1-1, keep their address private/);
  const joined = await plan("APN,OWNER,ADDRESS\n1-1,Al,9 Elm St", {
    parcels: strToU8("APN,ADDRESS\n1-1,1 Mill St"),
    on: "APN",
  });
  assert.deepEqual(joined.records[0]?.record.fields, { ADDRESS: "9 Elm St", "parcels: ADDRESS": "1 Mill St" });
});

test("a birth without a date is imported with a warning, also under rules that check no fields", async () => {
  const rules = parseRules(shippedRules.get("births") ?? "");
  const read = await readFiles(strToU8("number,name,DOB\nB1,Al,2020-03-14\nB2,Bo,"), { openDatabase });
  const mapping = keptProposalOf(read.table, false);
  for (const fields of [rules.fields, {}]) {
    const { records, warnings } = await wholePlan(read, mapping, planOptionsOf({ ...rules, fields }));
    assert.deepEqual(
      [records.length, warnings],
      [2, [{ code: "no-value", row: 3, number: "B2", other: "date-of-birth" }]],
    );
  }
});

test("a birth that is in the file twice gets a warning, and a twin does not", async () => {
  const rows = [
    "B1,Ana Díaz,2020-03-14",
    "B2,Eva Díaz,2020-03-14",
    'B3,"DIAZ, Ana",2020-03-14',
    "B4,Ana Díaz,2021-03-14",
  ];
  const read = await readFiles(strToU8(["number,name,DOB", ...rows].join("\n")), { openDatabase });
  const { warnings } = await wholePlan(read, keptProposalOf(read.table, false), {
    hasHolders: false,
  });
  assert.deepEqual(warnings, [{ code: "duplicate", row: 4, number: "B3", other: "B1" }]);
});

test("records that are numbered by their rows each keep their own outline", async () => {
  const mapping = parseMapping(
    '{"number": {"row": "R"}, "holder": "holder", "fields": {"outline": "outline"}}',
    "saved",
  );
  const table = titles(box(0, 0), box(20, 0));
  const [numbered, byRow] = [await plan(table), await plan(table, { mapping })];
  const outlines = ({ records }: Worded<ImportPlan>) =>
    records.map(({ record }) => cornersOf(record.fields?.["outline"]));
  assert.deepEqual(
    byRow.records.map(({ record }) => record.number),
    ["R2", "R3"],
  );
  assert.deepEqual(outlines(byRow), outlines(numbered));
});
