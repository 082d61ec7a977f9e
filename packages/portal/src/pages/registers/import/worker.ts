/** Reads an office's files and sends their records. It runs in a worker, since a county's records take a minute. */
import { AttestryError, encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { correctionStepName } from "@attestry/core/internal/register";
import {
  acceptedRecordsOf,
  chooseMapping,
  fetchPlanOptions,
  type GatheredRecord,
  hasOpenChoices,
  type ImportOutcome,
  type ImportWarning,
  listPlaceholderChoices,
  type MappingQuestion,
  type OpenChoices,
  type PlaceholderChoice,
  parseMapping,
  planImport,
  type Reason,
  readFiles,
  type SqliteDatabase,
  type StandingTerms,
  sampleCellsOf,
  sampleOf,
  sendRecords,
  type Table,
  type TableHeader,
  toMappingJson,
} from "@attestry/intake";
import { fetchAs, type Session } from "../../../session.ts";

/** The same options as on the command line; an empty value is detected automatically. */
export type ImportSettings = Readonly<
  Record<"on" | "sheet" | "headerRows" | "layer" | "crs" | "encoding" | "decimal" | "mapping", string>
>;

export interface ImportRequest {
  readonly register: string;
  readonly session: Session;
  readonly table: File;
  readonly parcels: File | undefined;
  readonly settings: ImportSettings;
  readonly dryRun: boolean;
  /** If given, the records of an earlier import that differ from the table are corrected. */
  readonly correctionReason?: string;
}

/** A question with the first row that raises it, and the number of other such rows. */
export interface ImportQuestion {
  readonly question: MappingQuestion;
  readonly row: number;
  readonly cells: readonly (readonly [column: string, cell: string])[];
  readonly otherRowCount: number;
}

export interface ImportReport extends ImportOutcome {
  readonly questions: readonly ImportQuestion[];
  readonly sample: readonly GatheredRecord[];
  readonly warnings: readonly ImportWarning[];
  readonly notes: readonly Reason[];
  readonly leftOut: readonly string[];
}

/** The sheets or layers that the user can choose from. */
export type SheetAndLayerChoices = Readonly<Partial<Record<"sheet" | "layer", readonly string[]>>>;

export type ImportMessage =
  /** The files were read. `mapping` is the column mapping as JSON, in the format of a mapping file. */
  | {
      readonly type: "read";
      readonly columns: readonly string[];
      /** The columns that have values, with some of those values. */
      readonly samples: readonly (readonly [column: string, samples: readonly string[]])[];
      readonly open: OpenChoices;
      readonly header: TableHeader | undefined;
      /** The sheet that was read. */
      readonly sheet: string | undefined;
      readonly mapping: string;
      /** Whether the table is a register's export. Its columns have a fixed meaning. */
      readonly isRegisterExport: boolean;
      readonly hasHolders: boolean;
      /** The fields that the rules name, and those of them that are dates. */
      readonly fields: readonly string[];
      readonly dateFields: readonly string[];
      readonly standing: StandingTerms;
      /** Whether the file is text, which may have fixed widths. */
      readonly isText: boolean;
      readonly placeholders: readonly PlaceholderChoice[];
      /** The kinds of entries that the rules have. */
      readonly entryKinds: readonly string[];
    }
  /** With `mustChoose`, the files cannot be read until the user has chosen, and nothing follows. */
  | { readonly type: "choices"; readonly choices: SheetAndLayerChoices; readonly mustChoose: boolean }
  /** The mapping leaves something open, so no records are read. */
  | { readonly type: "undecided" }
  | { readonly type: "sent"; readonly done: number; readonly total: number }
  | { readonly type: "report"; readonly report: ImportReport }
  | {
      readonly type: "failed";
      readonly code: AttestryError["code"];
      readonly message: string;
      readonly reason: unknown;
    };

const post = (message: ImportMessage): void => postMessage(message);

addEventListener("message", ({ data }: MessageEvent<ImportRequest>) => {
  runImport(data).catch((cause: unknown) => {
    const { code, message, data: details } = isAttestryError(cause) ? cause : new AttestryError("FATAL_INTERNAL");
    if (details["choice"] === undefined) post({ type: "failed", code, message, reason: details["reason"] });
    else post({ type: "choices", choices: { [String(details["choice"])]: details["names"] }, mustChoose: true });
  });
});

async function runImport(request: ImportRequest): Promise<void> {
  const { register, session, table, parcels, settings, dryRun } = request;
  const {
    mapping: mappingText,
    decimal,
    crs,
    ...readOptions
  }: Partial<ImportSettings> = Object.fromEntries(
    Object.entries(settings).flatMap(([name, value]) => (value.trim() === "" ? [] : [[name, value.trim()]])),
  );
  const client = createRegisterClient({ url: location.origin, fetch: fetchAs(session), timeout: 120_000 });
  const { rules, hasHolders, expected, fields, standing } = await fetchPlanOptions(client, register);
  const suppliedMapping = mappingText === undefined ? undefined : parseMapping(mappingText, "The mapping");
  const bytes = await readFileBytes(table);
  const parsedFiles = await readFiles(bytes, {
    ...readOptions,
    sheet: settings.sheet || undefined, // a sheet's name may end in a space
    mapping: suppliedMapping,
    parcels: parcels && (await readFileBytes(parcels)),
    openDatabase,
  });
  const { mapping, open } = chooseMapping(parsedFiles.table, suppliedMapping, { hasHolders, standing });
  const { columns, header, sheets } = parsedFiles.table;
  if (sheets && sheets.names.length > 1) post({ type: "choices", choices: { sheet: sheets.names }, mustChoose: false });
  post({
    type: "read",
    columns,
    samples: sampleCellsOf(parsedFiles.table),
    open,
    header,
    sheet: sheets?.read,
    mapping: JSON.stringify(toMappingJson(mapping), undefined, 2),
    isRegisterExport: mapping.isOwn === true,
    hasHolders,
    fields,
    standing,
    dateFields: fields.filter((name) => (rules.fields[name]?.type ?? name.split("-")[0]) === "date"),
    isText: parsedFiles.table.separator !== undefined || mapping.positions !== undefined,
    placeholders: listPlaceholderChoices(parsedFiles.table, mapping),
    entryKinds: Object.keys(rules.entries),
  });
  if (hasOpenChoices(open)) return post({ type: "undecided" });

  const onSent = (done: number, total: number): void => post({ type: "sent", done, total });
  const source = encodeHex(sha256(bytes));
  async function send(correctionReason: string | undefined): ReturnType<typeof sendRecords> {
    const planning = await planImport(parsedFiles, mapping, {
      hasHolders,
      expected,
      standing,
      crs,
      decimal: decimal === "," || decimal === "." ? decimal : undefined,
    });
    return sendRecords(client, register, planning, { source, dryRun, correctionReason, onSent });
  }

  const { plan, outcome } = await send(request.correctionReason);
  const mayCorrect = dryRun && rules.steps[correctionStepName] !== undefined && outcome.refused.some(isInRegister);
  const shownOutcome = mayCorrect ? withCorrections(outcome, (await send("preview")).outcome) : outcome;
  const { warnings, notes, leftOut } = plan;
  post({
    type: "report",
    report: {
      ...shownOutcome,
      questions: collectQuestions(outcome, parsedFiles.table),
      sample: sampleOf(acceptedRecordsOf(plan, outcome)),
      warnings,
      notes,
      leftOut,
    },
  });
}

function isInRegister({ why: [refuser, , code] }: ImportOutcome["refused"][number]): boolean {
  return refuser === "notary" && code === "EXISTS";
}

/**
 * Adds to a preview how many records could be corrected, and why others cannot. Their rows stay rejected, since they may
 * be other records with the same numbers.
 */
function withCorrections(preview: ImportOutcome, asCorrection: ImportOutcome): ImportOutcome {
  const refusals = new Map(asCorrection.refused.map((refusal) => [refusal.row, refusal]));
  const refused = preview.refused.map((refusal) => (isInRegister(refusal) && refusals.get(refusal.row)) || refusal);
  return { ...asCorrection, unchanged: preview.unchanged, refused };
}

/** More questions follow when these are answered. */
const maxQuestions = 10;

function collectQuestions({ refused }: ImportOutcome, { columns, rows }: Table): ImportQuestion[] {
  const rowQuestions = refused.flatMap(({ row, question }) => (question === undefined ? [] : { row, question }));
  const groups = [...Map.groupBy(rowQuestions, ({ question }) => `${question.code} ${question.about}`).values()];
  // Questions about whole columns come first, since their answers may settle those about names.
  const sortRankOf = ([first]: typeof rowQuestions): number => Number(first?.question.code === "names");
  return groups
    .sort((a, b) => sortRankOf(a) - sortRankOf(b))
    .slice(0, maxQuestions)
    .flatMap((group) =>
      group.slice(0, 1).map(({ row, question }) => {
        const rowCells = rows.find((tableRow) => tableRow.row === row)?.cells ?? [];
        const cells = rowCells.map((cell, index) => [columns[index] ?? "", cell.trim().slice(0, 200)] as const);
        // Cells that hold geometry (JSON) are not shown.
        return {
          question,
          row,
          cells: cells.filter(([, cell]) => /^[^{]/.test(cell)),
          otherRowCount: group.length - 1,
        };
      }),
    );
}

/** A browser refuses a file that has changed since it was chosen, so what is imported is what was previewed. */
async function readFileBytes(file: File): Promise<Uint8Array> {
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${file.name} has changed or cannot be read. Choose it again.`, { cause });
  }
}

async function openDatabase(bytes: Uint8Array): Promise<SqliteDatabase> {
  const [{ default: initSqlJs }, { default: url }] = await Promise.all([
    import("sql.js"),
    import("sql.js/dist/sql-wasm-browser.wasm?url"),
  ]);
  const database = new (await initSqlJs({ locateFile: () => url })).Database(bytes);
  return {
    rows: (sql) => database.exec(sql, undefined, { useBigInt: true })[0]?.values ?? [],
    close: () => database.close(),
  };
}
