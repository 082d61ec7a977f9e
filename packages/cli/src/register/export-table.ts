/** `attestry register export`: a whole register as a table, CSV or GeoJSON, which imports again to the same records. */

import { AttestryError } from "@attestry/core";
import { createRegisterClient, createRegisterDataClient, type OldRecord } from "@attestry/core/client";
import { anyObject, tryParseJson, v } from "@attestry/core/internal/schema";
import { parseRules } from "@attestry/core/register";
import { writeAtomicallySync } from "@attestry/files";
import { type ExportRow, encodeCell, exportColumnsOf, toExportRows } from "@attestry/intake";
import type { ExitCode } from "../command.ts";
import { fileError } from "../file-errors.ts";
import { type AdministratorOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { type Output, sanitize, writeStdout } from "../terminal/output.ts";
import { createProgress, formatNumber } from "../terminal/progress.ts";

export interface RegisterExportOptions extends AdministratorOptions {
  readonly server?: string;
  readonly out?: string;
  readonly all?: boolean;
}

export async function exportTable(register: string, options: RegisterExportOptions, output: Output): Promise<ExitCode> {
  const { out } = options;
  const write = selectWriter(out, output);
  const log = out === undefined ? output.note : output.line;
  const connection = {
    ...notaryClientOptions(options.server),
    ...requiredTokenOptions(options, "a token with the role registrar"),
  };
  const { text } = await createRegisterClient(connection).rules(register);
  const activeState = parseRules(text).steps["take-over"]?.to;
  const progress = createProgress("Exporting", !output.json, "records");
  const records: OldRecord[] = [];
  const damagedRecords: string[] = [];
  let leftOutCount = 0;
  let missingCount = 0;
  try {
    const client = createRegisterDataClient(connection);
    for (let cursor: string | undefined; ;) {
      const page = await client.exportRecords(register, cursor, { skipDamaged: true });
      damagedRecords.push(...(page.damaged ?? []));
      missingCount += page.missing ?? 0;
      const selectedRecords = options.all ? page.records : page.records.filter(({ state }) => state === activeState);
      for (const record of selectedRecords) records.push(record);
      leftOutCount += page.records.length - selectedRecords.length;
      progress.addFiles(page.records.length);
      if (page.next === undefined) break;
      cursor = page.next;
    }
  } finally {
    progress.finish();
  }
  if (out === undefined) write(records, writeStdout);
  else writeBuffered(out, (writeText) => write(records, writeText));
  const isComplete = damagedRecords.length + missingCount === 0;
  output.printJson({
    file: out,
    records: records.length,
    leftOut: leftOutCount,
    ...(!isComplete && { damaged: damagedRecords, missing: missingCount }),
  });
  log(
    `Wrote ${formatNumber(records.length)} ${records.length === 1 ? "record" : "records"} to ${sanitize(out ?? "standard output")}.`,
  );
  if (leftOutCount > 0)
    output.note(`${formatNumber(leftOutCount)} that are not ${activeState} were left out; --all includes them.`);
  if (isComplete) return 0;
  for (const number of damagedRecords)
    log(`✗ Record ${sanitize(number)} differs from the server's log, and is left out.`);
  if (missingCount > 0)
    log(`✗ Records that the server's log has, and its database lacks: ${formatNumber(missingCount)}.`);
  log("The export is not complete. The server's operator can fix that with attestry repair.");
  return 1;
}

/** @throws USAGE */
function selectWriter(out: string | undefined, output: Output): typeof writeTable {
  // A terminal would obey control characters in the cells, and --json uses standard output for its result.
  if (out === undefined && (output.json || process.stdout.isTTY))
    throw new AttestryError("USAGE", "Name a file: --out FILE.csv. Without --json you can also redirect: > FILE.csv");
  if (out === undefined || /\.csv$/i.test(out)) return writeTable;
  if (/\.(geo)?json$/i.test(out)) return writeFeatures;
  throw new AttestryError("USAGE", "--out takes a file that ends in .csv or .geojson.");
}

type WriteText = (text: string) => void;

/** RFC 4180, with a byte order mark so that spreadsheets detect UTF-8. */
function writeTable(records: readonly OldRecord[], writeText: WriteText): void {
  const names = new Set(records.flatMap(({ fields = {} }) => Object.keys(fields)));
  const columns = exportColumnsOf(names);
  writeText(`\ufeff${columns.map(encodeCell).join(",")}\r\n`);
  for (const record of records)
    for (const row of toExportRows(record))
      writeText(`${columns.map((name) => encodeCell(row[name] ?? "")).join(",")}\r\n`);
}

/** RFC 7946. The outline of a record is the geometry of its first feature. */
function writeFeatures(records: readonly OldRecord[], writeText: WriteText): void {
  writeText('{"type":"FeatureCollection","features":[');
  let separator = "\n";
  for (const record of records) {
    for (const [index, row] of toExportRows(record).entries()) {
      writeText(separator + JSON.stringify(featureOf(row, index === 0 ? record.fields : undefined)));
      separator = ",\n";
    }
  }
  writeText("\n]}\n");
}

/** Field names of a record's outline. */
const outlineFields = ["outline", "geometry"];
/** An outline may also be text that is not GeoJSON. */
const geometrySchema = v.pipe(
  anyObject,
  v.check((members) => "coordinates" in members),
);

function featureOf(properties: ExportRow, fields: OldRecord["fields"] = {}): object {
  const text = outlineFields.map((name) => fields[name]).find((value) => value !== undefined);
  return { type: "Feature", properties, geometry: tryParseJson(text, geometrySchema) ?? null };
}

/** Writes the file atomically: it appears only when it is complete. */
function writeBuffered(path: string, write: (writeText: WriteText) => void): void {
  const writeInChunks = (writeChunk: WriteText): void => {
    let parts: string[] = [];
    let length: number = 0;
    write((text) => {
      parts.push(text);
      length += text.length;
      if (length <= 1_000_000) return;
      writeChunk(parts.join(""));
      [parts, length] = [[], 0];
    });
    writeChunk(parts.join(""));
  };
  try {
    writeAtomicallySync(path, writeInChunks, { mode: 0o600 });
  } catch (error) {
    throw fileError(error, path, "written");
  }
}
