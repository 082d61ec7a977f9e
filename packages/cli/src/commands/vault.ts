/** `attestry vault`: manages the vault's objects (for custodians) and its keys (for administrators). */
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addClientOptions } from "../settings/administrator-token.ts";
import { rethrowRefusalAsUsageError } from "../settings/cli-settings.ts";
import type { Output } from "../terminal/output.ts";
import { type FileCopyOptions, fileRedactedCopy } from "../vault/file-redacted-copy.ts";
import { changeCase, changeHold, disposeRecords, listCases, parseNoteOptions } from "../vault/vault-cases.ts";
import { changeClass, listClasses, rotateKeys, sweepVault } from "../vault/vault-maintenance.ts";
import type { VaultOptions } from "../vault/vault-options.ts";
import {
  type ChangeTarget,
  changeRecords,
  eraseRecord,
  exportRecord,
  listRecords,
  type RecordChange,
} from "../vault/vault-records.ts";

const recordHelp = "a file with the content, its proof, its SHA-256 hash, or an object's id";

const rotateNotes: readonly string[] = [
  "With Key Vault, first create the new key there, and restart every server. --forget does not delete keys in Key " +
    "Vault: delete them there.",
];

const disposeNotes: readonly string[] = [
  "A record whose class has no retention period never becomes due. Nor does an original, while a hold, an open case, " +
    "a disclosure or a longer retention keeps a redacted copy that was created in the portal.",
  "Days on which the server was off may not count toward the seven (docs/reference/operations.md#clock).",
];

export function configure(command: Command): void {
  command.description(
    "Manages the encrypted files that attestry notarize --store puts on the server. Every action requires a purpose, and is recorded in " +
      "the log before it is carried out. attestry custody shows those actions. Name a record by a file, a proof, a hash or an id.",
  );
  configureReading(command);
  configureChanges(command);
  configureCases(command);
  configureMaintenance(command);
}

function configureReading(command: Command): void {
  const listCommand = addCommonOptions(
    command.command("list").description("Lists stored objects, newest first (role reader)."),
  );
  listCommand.argument("[what]", recordHelp);
  listCommand.option("--subject <id>", "with this record number").option("--record-class <name>", "of this class");
  listCommand
    .option("--case <number>", "the exhibits of this case")
    .option("--device <name>", "recorded under this name: a device's, or one of its sources' in recorder.json");
  listCommand
    .option("--text <words>", "with these words in its title, notes or name")
    .option("--officer <name>", "of this officer");
  listCommand
    .option("--from <day>", "recorded on this day (like 2026-12-18) or later")
    .option("--to <day>", "or earlier");
  listCommand.option("--disposal <step>", "due (nothing requires keeping it) or approved");
  listCommand.option("--state <state>", "whole or erased").option("--limit <n>", "show at most this many", "50");
  addExamplesHelp(listCommand, { "attestry vault list --subject 2026-004711": "what is stored under that number" });
  setAction<VaultOptions>(listCommand, ({ output }, options, ref) =>
    listRecords(options, ref as string | undefined, output),
  );
  const getCommand = addCommonOptions(
    command
      .command("get")
      .description(
        "Exports a record to a file; recorded as an export. The file is saved only if it has the hash that you named. " +
          "For an id, that hash comes from the custody record, which is checked against the log. " +
          "A file that is no longer in force is saved too, and the command says so.",
      ),
  );
  getCommand
    .argument("<what>", recordHelp)
    .requiredOption("--out <file>", "the file to write; existing files are not replaced");
  getCommand.requiredOption("--purpose <text>", "for whom and why, for the custody record");
  addExamplesHelp(getCommand, {
    'attestry vault get video.mp4.proof --out copy.mp4 --purpose "request 88"': "exports a copy, and checks its hash",
  });
  addExitCodesHelp(
    getCommand,
    "0 saved and in force · 1 not genuine, revoked or replaced · 2 wrong usage or refused · 3 could not be checked",
  );
  setAction<VaultOptions>(getCommand, ({ output }, options, ref) => exportRecord(options, ref as string, output));
  const classesCommand = addCommonOptions(
    command.command("classes").description("Lists record classes and their retention."),
  );
  addExamplesHelp(classesCommand, { "attestry vault classes": "how long each class is kept" });
  setAction<VaultOptions>(classesCommand, ({ output }, options) => listClasses(options, output));
}

type ChangeRunner = (options: VaultOptions, target: ChangeTarget, output: Output) => Promise<ExitCode>;

/** A command that changes the named records, or a case. */
function addChangeCommand(command: Command, name: string, description: string, run: ChangeRunner): Command {
  const subcommand = addCommonOptions(command.command(name).description(description)).argument("[what...]", recordHelp);
  subcommand.option("--case <number>", "in place of records: every exhibit of this case");
  setAction<VaultOptions>(subcommand, ({ output }, options, args) => {
    const refs = args as string[];
    const { case: caseNumber } = options;
    if ((refs.length === 0) === (caseNumber === undefined))
      throw new AttestryError("USAGE", "Name either the records, or their case with --case.");
    return run(options, caseNumber === undefined ? refs : { case: caseNumber }, output);
  });
  return subcommand;
}

const changeEach =
  (change: RecordChange): ChangeRunner =>
  (options, target, output) =>
    changeRecords(options, target, change, output);

const withOrder = (command: Command): Command => command.requiredOption("--order <text>", "the order's file number");
const withPurpose = (command: Command): Command =>
  command.requiredOption("--purpose <text>", "why, for the custody record");

function configureChanges(command: Command): void {
  const addHoldCommand = (action: "hold" | "release", description: string): Command => {
    const run: ChangeRunner = (options, target, output) => changeHold(options, target, action, output);
    return withPurpose(withOrder(addChangeCommand(command, action, description, run)));
  };
  const holdCommand = addHoldCommand("hold", "Places a legal hold: the record cannot be erased until it is lifted.");
  addExamplesHelp(holdCommand, {
    'attestry vault hold video.mp4 --order "case 2026-1187" --purpose litigation':
      "it cannot be erased until it is released",
    'attestry vault hold --case 2026-1187 --order "order 7" --purpose litigation':
      "also holds what is filed in the case later",
  });
  const releaseCommand = addHoldCommand("release", "Lifts the hold of one order.");
  addNotesHelp(releaseCommand, [
    "With --case, it lifts the case's hold, and holds on single exhibits remain. If the case itself never had a hold " +
      "of that order, it lifts that order from each exhibit.",
  ]);
  addExamplesHelp(releaseCommand, {
    'attestry vault release video.mp4 --order "case 2026-1187" --purpose "case closed"': "lifts that hold",
  });
  const eraseCommand = addCommonOptions(command.command("erase")).argument("<what>", recordHelp);
  eraseCommand.description("Erases content permanently, on a lawful order. Its hash and its custody record remain.");
  withPurpose(withOrder(eraseCommand)).option(
    "--yes",
    "carry it out; without this option the command only shows what would be erased",
  );
  addExamplesHelp(eraseCommand, {
    'attestry vault erase video.mp4 --order "court order 12" --purpose sealed --yes': "cannot be undone",
  });
  setAction<VaultOptions>(eraseCommand, ({ output }, options, ref) =>
    changeRecords(options, [ref as string], eraseRecord, output),
  );
  const disposeCommand = addChangeCommand(
    command,
    "dispose",
    "Approves disposal: the server erases the record in seven days, unless a hold or an open case comes first.",
    disposeRecords,
  );
  withPurpose(disposeCommand).option("--take-back", "cancel an approval");
  addExamplesHelp(disposeCommand, {
    "attestry vault dispose --case 2026-1187 --purpose 'schedule 4'": "approves every exhibit of a closed case",
  });
  addNotesHelp(disposeCommand, disposeNotes);
  const reclassifyCommand = addChangeCommand(
    command,
    "reclassify",
    "Moves a record to another class, whose retention must not be shorter.",
    changeEach((vault, ref, { class: recordClass, purpose }) =>
      vault.reclassify(ref, recordClass, purpose).catch(rethrowRefusalAsUsageError(`--class ${recordClass}`)),
    ),
  );
  withPurpose(reclassifyCommand).requiredOption("--class <name>", "the class (attestry vault classes)");
  addExamplesHelp(reclassifyCommand, {
    'attestry vault reclassify deed.pdf --class deeds --purpose "now part of the title"':
      "it is kept as long as deeds are",
  });
}

function configureCases(command: Command): void {
  const addNotesOptions = (subcommand: Command): Command =>
    subcommand
      .option("--title <text>", "a title")
      .option("--officer <name>", "the officer")
      .option("--notes <text>", "notes");

  const casesCommand = addCommonOptions(
    command.command("cases").description("Lists cases, newest first (role reader)."),
  );
  casesCommand.option("--text <words>", "with these words in its number, title, officer or notes");
  casesCommand.option("--partly-held", "in which an order holds single exhibits, but not the case");
  addExamplesHelp(casesCommand, { "attestry vault cases --text burglary": "finds cases by their title" });
  setAction<VaultOptions>(casesCommand, ({ output }, options) => listCases(options, output));

  const caseCommand = addCommonOptions(
    command.command("case").description("Creates a case, describes it, closes it or reopens it."),
  );
  addNotesOptions(
    caseCommand.argument("<number>", "the case's number; capitals, punctuation and leading zeros are ignored"),
  );
  caseCommand.option("--close", "its exhibits can be disposed of").option("--reopen", "it keeps its exhibits again");
  addExamplesHelp(caseCommand, { "attestry vault case 2026-1187 --close": "closes the case" });
  setAction<VaultOptions>(caseCommand, ({ output }, options, number) => changeCase(options, number as string, output));

  const fileCommand = addCommonOptions(
    command.command("file").description("Files records in a case, which keeps them while it is open."),
  );
  fileCommand.argument("<what...>", recordHelp).requiredOption("--case <number>", "a new number creates a new case");
  fileCommand.option("--remove", "take them out of the case; they keep its holds");
  addExamplesHelp(fileCommand, { "attestry vault file A.MP4 report.pdf --case 2026-1187": "files both" });
  const fileInCase: RecordChange = async (vault, ref, { case: caseNumber = "", remove }) => {
    await vault[remove ? "removeCase" : "addCase"](ref, caseNumber);
    return vault.object(ref);
  };
  setAction<VaultOptions>(fileCommand, ({ output }, options, refs) =>
    changeRecords(options, refs as string[], fileInCase, output),
  );

  const copyCommand = addCommonOptions(
    command
      .command("file-copy")
      .description("Files a record that was redacted elsewhere as the redacted copy of another."),
  );
  copyCommand.argument("<what>", recordHelp).requiredOption("--of <what>", "its original, named in the same way");
  withPurpose(
    copyCommand.requiredOption("--reason <text>", "why it is redacted; public in the log, so no personal data"),
  );
  addExamplesHelp(copyCommand, {
    'attestry vault file-copy edited.docx --of report.docx --reason "a minor" --purpose discovery':
      "after both were stored",
  });
  addNotesHelp(copyCommand, [
    "The copy is a new record with the same content and a neutral name, in its original's cases and class. Its verdict " +
      "says that it rests on your word. Whatever the file still contains, such as metadata, stays in it.",
  ]);
  setAction<FileCopyOptions>(copyCommand, ({ output }, options, ref) =>
    fileRedactedCopy(options, ref as string, output),
  );

  const setNotes: RecordChange = async (vault, ref, options) => {
    const newNotes = parseNoteOptions(options);
    if (newNotes === undefined) throw new AttestryError("USAGE", "Give --title, --officer or --notes.");
    const { notes } = await vault.setNotes(ref, newNotes);
    return { ...(await vault.object(ref)), ...(notes && { notes }) };
  };
  const description = "Sets the title, officer or notes of records. They are encrypted, and never in the log.";
  const describeCommand = addNotesOptions(addChangeCommand(command, "describe", description, changeEach(setNotes)));
  addExamplesHelp(describeCommand, {
    "attestry vault describe A.MP4 --officer 'R. Diaz'": "an empty text removes one",
  });
}

function configureMaintenance(command: Command): void {
  const setClassCommand = addCommonOptions(
    command
      .command("set-class")
      .description(
        "Adds a record class, or changes its retention (role administrator). A longer retention also applies to stored " +
          "records. None is kept for less time than it was stored or reclassified with.",
      ),
  );
  setClassCommand.argument("<name>", "lower-case letters, digits and dashes");
  setClassCommand.requiredOption("--keep <days>", "minimum retention in days, or forever");
  addExamplesHelp(setClassCommand, { "attestry vault set-class body-camera --keep 730": "two years" });
  addNotesHelp(setClassCommand, [
    "The class is saved in vault.json. If someone edits it there afterwards, the audit reports the edit.",
    "To lengthen the retention only for new records, add a new class.",
  ]);
  setAction<VaultOptions>(setClassCommand, ({ output }, options, name) => changeClass(options, name as string, output));
  const rotateCommand = addCommonOptions(
    command
      .command("rotate")
      .description(
        "Creates a new key-encryption key and re-wraps every data key; content is not re-encrypted. The server continues when this " +
          "command is stopped; run it again to see the progress, or to resume after a restart (role administrator).",
      ),
  );
  rotateCommand.option(
    "--forget",
    "then delete the old keys: what they wrapped, in old backups too, can never be opened again",
  );
  addExamplesHelp(rotateCommand, { "attestry vault rotate": "a new key for the stored files" });
  addNotesHelp(rotateCommand, rotateNotes);
  setAction<VaultOptions>(rotateCommand, ({ output }, options) => rotateKeys(options, output));
  const sweepCommand = addCommonOptions(
    command
      .command("sweep")
      .description(
        "Removes abandoned uploads, and carries out disposals that are due. The server also does this automatically (role administrator).",
      ),
  );
  addExamplesHelp(sweepCommand, { "attestry vault sweep": "removes abandoned uploads now" });
  setAction<VaultOptions>(sweepCommand, ({ output }, options) => sweepVault(options, output));
}

function addCommonOptions(command: Command): Command {
  return addClientOptions(command, "print JSON, one object per line");
}
