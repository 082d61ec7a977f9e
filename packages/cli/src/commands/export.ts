/** `attestry export`: writes all records and stored files into an open folder, which can be read without Attestry. */
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { connectExportSource } from "../export/export-source.ts";
import { describeKeptFiles } from "../export/render-readme.ts";
import { writeExport } from "../export/write-export.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { serverHelp } from "../option-table.ts";
import { addReaderKeyOptions, type ReadingOptions } from "../register/party-session.ts";
import { quotePath, sanitize } from "../terminal/output.ts";
import { createProgress, formatCount } from "../terminal/progress.ts";

export function configure(command: Command): void {
  command
    .description(
      "Writes every record with its versions, links, images and proofs, the stored files and cases with their custody, " +
        "tables for another system, the trust file, and a page that explains them. Run it again to continue after an " +
        "interruption, or to bring the folder up to date.",
    )
    .argument("<folder>", "a new or empty folder, or the folder of an earlier export")
    .option("--server <url>", serverHelp)
    .option(
      "--token-file <file>",
      "a token with the roles custodian and registrar (default: $ATTESTRY_TOKEN, or admin.token in the data folder)",
    )
    .option("--data <dir>", "the data folder (default: $ATTESTRY_DATA or ~/.attestry)");
  addReaderKeyOptions(command).option("--json", "print one JSON object");
  addExamplesHelp(command, { "attestry export county-export": "everything; open README.html in that folder" });
  addExitCodesHelp(
    command,
    "0 complete · 1 something could not be exported · 2 wrong usage · 3 interrupted; run it again",
  );
  addNotesHelp(command, [
    "The folder is not encrypted, and contains data that is not public.",
    "Sealed records need --key, with the key of an official who may read them under the register's rules.",
    'A later run removes what was erased, and moves what the server has lost into the subfolder "earlier".',
  ]);
  setAction<ReadingOptions>(command, (context, options, folder) => exportAll(context, options, String(folder)));
}

async function exportAll({ output }: CommandContext, options: ReadingOptions, folder: string): Promise<ExitCode> {
  const source = await connectExportSource(options, output);
  const progress = createProgress("Exporting", !output.json);
  const result = await writeExport(folder, source, progress).finally(progress.finish);
  const { summary, problems, problemCount, removedCount, keptCount, isResumed } = result;
  const { records, versions, files, cases } = summary;
  const isComplete = problemCount === 0;
  output.printJson({
    folder,
    isComplete,
    records,
    versions,
    files,
    cases,
    removed: removedCount,
    kept: keptCount,
    isResumed,
    problemCount,
    problems,
  });
  output.line(
    sanitize(
      `${isResumed ? "Continued the export" : "Exported"} to ${folder}: ${formatCount(records, "record")} with ${formatCount(versions, "version")}, ${formatCount(files, "stored file")} and ${formatCount(cases, "case")}.`,
    ),
  );
  if (removedCount > 0) output.line(`Removed ${formatCount(removedCount, "file")} that had been erased or replaced.`);
  if (keptCount > 0) output.line(describeKeptFiles(keptCount));
  for (const problem of problems) output.line(sanitize(`✗ ${problem}`));
  if (problemCount > problems.length)
    output.line("… and more. See tables/problems.csv, and run verify.py on the folder.");
  output.line(
    isComplete
      ? sanitize(
          `The export is complete. Open README.html in ${quotePath(folder)} before you pass it on: it contains closed records.`,
        )
      : "The export is NOT complete. If anything is damaged or missing, the server's operator can fix it with attestry repair. Then run this command again.",
  );
  return isComplete ? 0 : 1;
}
