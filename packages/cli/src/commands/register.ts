/** `attestry register`: registers, whose changes must follow a rule file. */

import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { refuseSet } from "@attestry/core/internal/signing";
import { parseRules } from "@attestry/core/register";
import { type Command, Option } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { writeWithProof } from "../files/write-file.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { type ApplyOptions, runApply } from "../register/apply.ts";
import { addAppoint } from "../register/appoint.ts";
import { type ApproveCommandOptions, approveApplication } from "../register/approve.ts";
import { approveAll } from "../register/approve-all.ts";
import { addCorrect } from "../register/correct-command.ts";
import { addDataCommands } from "../register/data-commands.ts";
import { addDayBook } from "../register/day-book.ts";
import { addDocuments, parseApplicationNumber } from "../register/documents-commands.ts";
import { addFind } from "../register/find-command.ts";
import { addFollow } from "../register/follow-command.ts";
import { addIdentify } from "../register/identify-command.ts";
import { type ImportOptions, importTable } from "../register/import-table.ts";
import { addOrder } from "../register/order-command.ts";
import { addOwnRecordsCommands, writeDocument } from "../register/own-records-commands.ts";
import { addReaderKeyOptions, connectReader, type ReadingOptions } from "../register/party-session.ts";
import { printApplication } from "../register/print-application.ts";
import { printRecord } from "../register/print-record.ts";
import { addProfiles } from "../register/profile-commands.ts";
import {
  addRecordCommand,
  addRegisterOptions,
  addSignerOptions,
  createRoleClient,
} from "../register/register-client.ts";
import { addReviewOptions, createReview } from "../register/review.ts";
import { addRules } from "../register/rules-command.ts";
import { addSteps } from "../register/steps-command.ts";
import { addWorkCommands, sendAnswer } from "../register/work-commands.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { checkText } from "../settings/cli-settings.ts";
import { addIdentityOptions } from "../settings/identity.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { formatCount } from "../terminal/progress.ts";
import { checkServedProof, reachPinnedLog } from "../trust/served-proof.ts";

interface Options extends ReadingOptions {
  readonly reason: string;
  readonly out: string;
  readonly lang: string;
}

const importNotes: readonly string[] = [
  "It reads a workbook's cell as it shows. Hidden rows are read, and comments are not. " +
    "A cell that is merged across rows applies to each.",
  "NULL, N/A and a dash mean an empty cell, and so do the dates 0001-01-01, 1753-01-01 and 1899-12-30. A date with a " +
    "UTC time other than midnight is rejected; any other time of day is dropped.",
  '"C/O …" among holders\' names becomes the field "care of". An entry that is ' +
    "repeated on each holder's row counts once.",
  'A header of several rows is joined, as in "Child Surname". A column without a header is called "(column D)". If ' +
    '--parcels repeats a column NAME, that one is called "parcels: NAME".',
  "A record's page draws up to 200 nearby parcels, from an index that the audit does not check. If a parcel is " +
    "not drawn, set its outline again.",
];

const answerDescription = "as an official: your answer to a question about the dates";

export function configure(command: Command): void {
  command.description(
    "A register keeps records, such as a title's owners and liens. Each change starts as an application. Everyone whom the register's " +
      "rules require signs it, the rules decide it, and the log records it. An extract proves offline that every change followed the rules.",
  );
  addExamplesHelp(command, {
    "attestry register import land titles.csv --dry-run": "shows which rows of an older register can be imported",
    "attestry register import land titles.csv": "one row per holder: number, holder, share",
    "attestry register show land 4711": "shows its holders, entries and history",
    "attestry register apply land 4711 transfer --to buyer.pem --name 'B. Diaz' --instrument deed.pdf --dry-run":
      "shows a transfer, and the command that applies for it with your key",
    "attestry register approve land 17 --key buyer.pem --dry-run":
      "shows an application, and the command that signs it",
    "attestry register extract land 4711 --out title.pdf": "writes title.pdf and title.pdf.proof",
  });
  addNotesHelp(command, [
    "The server's rules engine decides alone, unless the register is on a ledger, whose contract then decides as well.",
  ]);
  addImport(command);
  addShow(command);
  addOwnRecordsCommands(command);
  addApplications(command);
  addCorrect(command);
  addIdentify(command);
  addDocuments(command);
  addRefuse(command);
  addSteps(command);
  addRules(command);
  addAppoint(command);
  addProfiles(command);
  addDataCommands(command);
  addFollow(command);
  addWorkCommands(command);
  addOrder(command);
}

function addImport(command: Command): void {
  const importCommand = addRegisterOptions(command.command("import"));
  importCommand.description(
    "Imports records from an older register: CSV, a workbook (.xlsx), GeoJSON, a zipped shapefile or a GeoPackage. Rows with the same number are " +
      "holders of one record. Existing records are not imported again.",
  );
  importCommand.argument("<file>", "the table");
  importCommand.option(
    "--dry-run",
    "change nothing; show the records that it would create, and every row that cannot be imported",
  );
  importCommand.option(
    "--correct <reason>",
    "an earlier import was wrong: file a correction for each record that differs",
  );
  importCommand.option("--mapping <file>", "the column mapping, as --dry-run proposes it (JSON)");
  importCommand.option("--encoding <name>", "the file's encoding, if not Unicode: windows-1252, iso-8859-2, …");
  importCommand.option("--decimal <mark>", 'the decimal mark, "." or ",", if the table is ambiguous');
  importCommand.option("--sheet <name>", "the sheet, if the workbook has several");
  importCommand.option("--header-rows <rows>", "the rows that name the columns: 5, 5-6, or none (default: detected)");
  importCommand.option("--layer <name>", "the layer, if the GeoPackage or archive has several");
  importCommand.option(
    "--crs <system>",
    "the outlines' coordinate system: EPSG:2272, a .prj file, or local (default: the file's)",
  );
  importCommand.option("--parcels <file>", "a file of parcels, whose columns are joined to the table's rows");
  importCommand.option("--on <column>", "the column that names the parcel in both files, or COLUMN=COLUMN");
  importCommand.option("--separator <character>", 'the cell separator: ";", "|", tab (default: detected)');
  addAdministratorOptions(importCommand);
  addExamplesHelp(importCommand, {
    "attestry register import land titles.csv --dry-run": "shows how it would read each row",
  });
  addNotesHelp(importCommand, importNotes);
  setAction<ImportOptions>(importCommand, ({ output }, options, register, file) =>
    importTable(register as string, file as string, options, output),
  );
}

function addShow(command: Command): void {
  const showCommand = addReaderKeyOptions(addRecordCommand(command, "show"));
  showCommand.description(
    "Shows a record and its history, as far as the register's rules show them to your role or your --key.",
  );
  addExamplesHelp(showCommand, { "attestry register show land 4711": "its holders, entries and history" });
  setAction<Options>(showCommand, async ({ output }, options, register, number) => {
    const client = await connectReader(options, output);
    const record = await client.record(register as string, number as string);
    const links = await client.linkedFrom(record.register, record.number);
    const standing =
      parseRules((await client.rules(record.register)).text).kind === "recorder"
        ? await client.standing(record.register, record.number).catch(fallbackIf(hasCode("NOT_FOUND"), undefined))
        : undefined;
    output.printJson({
      ...record,
      ...(links.linkedFrom.length && { linkedFrom: links.linkedFrom }),
      ...(standing?.laterInstruments && { laterInstruments: standing.laterInstruments }),
    });
    printRecord(record, output, links.linkedFrom, standing);
    if (links.incomplete) output.note("The server is still indexing, so records that link to this one may be missing.");
    return 0;
  });
  addFind(command);
  addDayBook(command);
  const extractCommand = addReaderKeyOptions(addRecordCommand(command, "extract"));
  extractCommand.description(
    "Writes a certified extract as a PDF, and its proof beside it. With --key it writes a personal extract: only the PDF, with what you may see. attestry verify checks both kinds.",
  );
  extractCommand.requiredOption("--out <file>", "where to write the PDF");
  extractCommand.option("--lang <code>", "en, or es to add a Spanish translation", "en");
  addExamplesHelp(extractCommand, {
    "attestry register extract land 4711 --out title.pdf": "a PDF with its proof inside",
  });
  setAction<Options>(extractCommand, ({ output }, options, register, number) =>
    writeExtract(options, [register as string, number as string], output),
  );
}

async function writeExtract(
  options: Options,
  [register, number]: readonly [string, string],
  output: Output,
): Promise<ExitCode> {
  if (options.key !== undefined) return writeDocument("ownExtract", [register, number], options, output);
  const { out, lang } = options;
  const client = createRoleClient(options);
  const log = await reachPinnedLog(options);
  const { pdf, proof } = await client.extract(register, number, lang === "es" ? "es" : "en");
  await checkServedProof(proof, {}, log, "the extract");
  writeWithProof(out, pdf, proof);
  output.printJson({ file: out, proof: `${out}.proof` });
  output.line(`Wrote ${sanitize(out)} and ${sanitize(out)}.proof`);
  return 0;
}

function addApplications(command: Command): void {
  const applyCommand = addRegisterOptions(command.command("apply")).argument(
    "<number>",
    'the record\'s number, or "new" to let the agency assign one',
  );
  applyCommand.argument("<step>", "transfer, charge, split, declare, seal, …: attestry register steps lists them");
  applyCommand.description(
    "Applies for a change and signs it with your key. It is registered once all required parties have signed.",
  );
  applyCommand.option(
    "--from <holder>",
    "who gives a share, or is identified: a name or key (default: the only holder)",
  );
  applyCommand.option("--to <key>", "the recipient, or the beneficiary of an entry: a public key");
  applyCommand.option("--share <fraction>", "the fraction of the whole (default: all that the giver holds)");
  applyCommand.option(
    "--name <name>",
    "the name that belongs to --to, kept encrypted; alone: an heir or a represented recipient without a key",
  );
  applyCommand.option(
    "--and <key=share=name...>",
    "further recipients, such as other heirs: 'ben.pem=1/2=Ben Diaz'; without a key: '=1/2=Ben Diaz'",
  );
  applyCommand.option("--add <kind>", "adds an entry: mortgage, easement, restriction, …");
  applyCommand.option(
    "--for <key>",
    "the added entry's beneficiary if --to receives a share, such as the buyer's lender",
  );
  applyCommand.option("--for-name <name>", "the name that belongs to --for; it is kept encrypted");
  applyCommand.option("--amount <amount>", "a mortgage's amount and currency: '250,000.00 EUR'");
  applyCommand.option("--text <text>", "what the new entry is for, such as a right of way");
  applyCommand.option("--until <day>", "the entry expires at the start of this day, in the agency's time zone");
  applyCommand.option(
    "--end <entry...>",
    "ends these entries, by the ids that show prints; ENTRY@RECORD: only on that part of a split",
  );
  applyCommand.option(
    "--set <name=value...>",
    "sets details; they are kept encrypted. An empty date, as in last-day=, removes it",
  );
  applyCommand.option("--parcel <number:area...>", 'the land of a new record: "P1:5000 sq ft", or P1:400 in m²');
  applyCommand.option("--into <record=parcels...>", "the records that a split or merge opens: 4711a=P1:400,P2:60");
  applyCommand.option("--assign", "the agency numbers the records that you call new, or new-1, new-2, …");
  applyCommand.option("--notified", "completes a birth that a hospital has reported, and that you cannot see yet");
  applyCommand.option("--with <record...>", "the other records to merge");
  applyCommand.option("--holds <record=key...>", "the holder of a record in --into (default: the current holders)");
  applyCommand.option("--ranks <entry...>", "the liens in their new order");
  applyCommand.option(
    "--link <kind=record...>",
    "links a related record; the link is kept encrypted if the law requires it to be hidden",
  );
  applyCommand.option("--instrument <file...>", "the supporting documents; their hashes are logged");
  applyCommand.option("--store", "store those documents, for the examiner");
  applyCommand.option("--token-file <file>", "as for show, to find --from by name");
  addExamplesHelp(applyCommand, {
    "attestry register apply land 4711 transfer --to buyer.pem --name 'B. Diaz' --add mortgage --for bank.pem --for-name 'Kent Bank' --amount '250,000.00 EUR' --instrument deed.pdf loan.pdf --dry-run":
      "a sale with the buyer's mortgage",
    "attestry register apply land 4711 assign --end 17.0 --add mortgage --for third.pem --instrument assignment.pdf --key bank.pem --dry-run":
      "a lender assigns its mortgage",
    "attestry register apply land 4711 file-lien --add lien --for-name 'Tax Office' --amount '900.00 EUR' --instrument bill.pdf --dry-run":
      "a lien",
    "attestry register apply land 4711 inherit --to ana.pem --share 1/2 --and '=1/2=Ben Moreau' --instrument will.pdf --dry-run":
      "two heirs, one of them without a key",
    "attestry register apply land 4711 split --into 4711a=P1:400 4711b=P2:260 --holds 4711b=buyer.pem --instrument survey.pdf --dry-run":
      "sells a part",
    "attestry register apply land 4711 merge --with 4712 --into 4720=P1:400,P2:260 --instrument survey.pdf --dry-run":
      "merges two titles",
    "attestry register apply births new declare --assign --set 'name=Ana Diaz' date-of-birth=2026-11-02 --add entitled --to mother.pem --dry-run":
      "a birth",
    "attestry register apply land 4711 dealing-on-paper --name 'B. Diaz' --instrument deed.pdf --store --key clerk.pem --dry-run":
      "a clerk acts for a seller and a buyer who have no keys",
    "attestry register apply court-orders 17/26 extend --set last-day=2035-03-01 --instrument order.pdf --dry-run":
      "extends an order",
    "attestry register apply court-orders 18/26 make --link freeze=land/4711 --instrument order.pdf --key judge.pem --dry-run":
      "an order that freezes a title",
  });
  applyCommand.addHelpText(
    "after",
    "What each change type does, and who must approve: attestry register steps <register>\n",
  );
  applyCommand.option("--answer <text>", answerDescription);
  addReviewOptions(addSignerOptions(applyCommand));
  setAction<ApplyOptions & Options>(applyCommand, ({ output }, options, register, number, step) =>
    runApply([register as string, number as string, step as string], options, createReview(applyCommand, output)),
  );

  const approveCommand = addRegisterOptions(command.command("approve")).argument("<application>", "its number");
  approveCommand.description("Shows an application, and signs it with your key.");
  addSignerOptions(approveCommand);
  approveCommand.option("--token-file <file>", "a registrar's token, to see every name and value before you sign");
  approveCommand.option("--lift <entry...>", "as a court: entries that would block the change, to be overridden");
  approveCommand.option("--answer <text>", answerDescription);
  addReviewOptions(approveCommand);
  approveCommand.addOption(
    new Option(
      "--all",
      "also the applications that were filed with it to identify one person or to correct one import",
    ).conflicts("lift"),
  );
  addExamplesHelp(approveCommand, {
    "attestry register approve land 18 --key buyer.pem --dry-run":
      "shows application 18, and the command that signs it",
  });
  setAction<ApproveCommandOptions & { readonly all?: boolean }>(
    approveCommand,
    ({ output }, options, register, application) =>
      (options.all === true ? approveAll : approveApplication)(
        register as string,
        parseApplicationNumber(application),
        options,
        createReview(approveCommand, output),
      ),
  );
}

function addRefuse(command: Command): void {
  const refuseCommand = addIdentityOptions(addAdministratorOptions(addRegisterOptions(command.command("refuse"))));
  refuseCommand.argument("<application>", "its number");
  refuseCommand.description(
    "Refuses an application: as a registrar, or with your --key if your approval is required. Only the parties and the officers see the reason.",
  );
  refuseCommand.requiredOption("--reason <text>", "for the parties");
  refuseCommand.addOption(
    new Option("--all", "as a registrar: also the applications that were filed with it").conflicts("key"),
  );
  addReviewOptions(refuseCommand);
  addExamplesHelp(refuseCommand, {
    'attestry register refuse land 18 --reason "the deed is not signed"': "refuses the application",
  });
  setAction<Options & { readonly all?: boolean; readonly dryRun?: boolean; readonly expect?: string }>(
    refuseCommand,
    async ({ output }, options, register, application) => {
      checkText("--reason", options.reason);
      const number = parseApplicationNumber(application);
      if (options.key !== undefined)
        return sendAnswer("refusal", register as string, number, options, createReview(refuseCommand, output));
      if (options.dryRun === true || options.expect !== undefined)
        throw new AttestryError(
          "USAGE",
          "--dry-run and --expect need --key, since a registrar's refusal is not signed.",
        );

      const client = createRoleClient(options);
      if (options.all) {
        const refused = await refuseSet(client, register as string, number, options.reason);
        if (refused === 0) throw new AttestryError("NOT_FOUND", `Nothing is pending with application ${number}.`);
        output.printJson({ refused });
        output.line(`${formatCount(refused, "application")} refused.`);
      } else printApplication(await client.refuse(register as string, number, options.reason), output);
      return 0;
    },
  );
}
