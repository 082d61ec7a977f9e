/** What a feed has not taken, as lines of text. */
import type { FeedOpenRefusal, FeedRefusal, FeedRefusalPage } from "@attestry/core/client";

type Problem = NonNullable<FeedOpenRefusal["problem"]>;

const refusalTexts: Readonly<Record<FeedRefusal["code"], string>> = {
  width: "it has too many or too few cells",
  quote: "a quoted cell does not end",
  encoding: "it has bytes that are not valid in the mapping's encoding",
  date: "a cell is not a date",
  code: "the mapping does not say what a cell's code means",
  damaged: "a spreadsheet has damaged a cell",
  share: "a share cannot be read, or the shares do not add up",
  no_number: "it has no number",
  no_document: "the first table lacks its record",
  twice: "another row has the same number",
  not_record: "it is a row of totals, a footer or a repeated header",
  holder: "its holder's cell is not plainly one holder's name",
  no_names: "its record is new, and the table of names is empty",
  file_missing: "the export lacks its file",
  file_unreadable: "its file cannot be read",
  value: "a value breaks the rules",
  state: "the feed cannot give a record that state",
  not_own: "a record that the feed did not create has this number",
  erased: "its recording was erased here, and is not stored again",
  rules: "the rules do not allow it",
};

const problemTexts: Readonly<Record<Problem, string>> = {
  export_unreadable: "a table cannot be read or lacks a column, so nothing of that export was imported",
  export_unfinished: "that export was cut off, and was not finished",
  export_incomplete: "that export lacks a table, and later ones were imported without it",
  export_merged: "several tables have the same records, so a vanished one may go unnoticed; move earlier exports away",
  export_lost: "a restore may have lost exports; deliver them again, oldest first, then have this dismissed",
  folder_unreadable: "this folder cannot be read",
  archive_damaged: "this archive is ignored, since it is damaged or cannot be opened",
  archive_ambiguous: "this archive is ignored, since its names are repeated or lead out of it",
  archive_unsupported:
    "this archive is ignored, since it is encrypted, is inside another archive, or is not a plain ZIP file",
  archive_limit: "this archive is ignored, since it has too many files or unpacks to too much",
  archive_unused: "this archive is ignored, since it lacks a table, or other tables replace its own",
  unlisted: "more refused rows than are listed",
  lost: "refused rows whose list is lost",
};

export const formatUnread = ({ path, code }: { readonly path: string; readonly code: Problem }): string =>
  `${path}: ${problemTexts[code]}.`;

function formatOpenRefusal({ id, name, count, number, refusal, problem, file, awaitsFile }: FeedOpenRefusal): string {
  const origin = `[${name}; ${id}]`;
  if (refusal === undefined)
    return `  Not imported, ${file ?? (count > 1 ? count : name)}: ${problemTexts[problem ?? "lost"]} ${origin}`;
  const { code, table = 0, row, column, detail } = refusal;
  const place = [number, row && `table ${table + 1}, line ${row}`, column && `column ${column}`].filter(Boolean);
  const notes = `${detail === undefined ? "" : ` (${detail})`}${awaitsFile ? "; it is imported when the file arrives" : ""}`;
  return `  Refused ${place.join(", ")}: ${refusalTexts[code]}${notes} ${origin}`;
}

export function formatRefusals({ refusals, count }: Omit<FeedRefusalPage, "version">): string[] {
  const rest = refusals.reduce((left, refusal) => left - refusal.count, count);
  return [
    ...refusals.map(formatOpenRefusal),
    ...(rest > 0 ? [`  And ${rest} more, which the feed's page lists.`] : []),
  ];
}
