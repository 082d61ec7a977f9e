/** `attestry register`: registers of land, births and court orders, kept by rules. */
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { action, type ExitCode } from "../command.ts";
import { writeFileWhole } from "../files/write-file.ts";
import { examples } from "../help.ts";
import {
  type ApplyOptions,
  type ApproveOptions,
  applyFor,
  approveApplication,
  print,
  type SigningOptions,
} from "../register/apply.ts";
import { addDataCommands } from "../register/data-commands.ts";
import { addFollow } from "../register/follow.ts";
import { type ImportOptions, importTable } from "../register/import.ts";
import { addSigner, common, type RegisterOptions, reader, recordCommand, withRole } from "../register/notary.ts";
import { addOrder } from "../register/order.ts";
import { addRules } from "../register/rules.ts";
import { printRecord } from "../register/show.ts";
import { addWork, answer, applicationNumber } from "../register/work.ts";
import { addAdministratorOptions } from "../settings/administrator.ts";
import { addIdentityOptions } from "../settings/identity.ts";
import { checkText } from "../settings/settings.ts";
import { type Output, plain } from "../terminal/output.ts";

interface Options extends RegisterOptions {
  readonly holder?: string;
  readonly parcel?: string;
  readonly reason: string;
  readonly out: string;
  readonly lang: string;
}

export function configure(command: Command): void {
  command.description(
    "A register keeps records: who holds a title, what is charged on it. Each step is applied for, signed by all whom the register's " +
      "rules name, decided by those rules, and put into the log. An extract proves offline that every step back to the first obeyed them. " +
      "The notary's rules engine decides alone, unless the register is on a ledger, whose contract then decides as well.",
  );
  command.addHelpText(
    "after",
    examples(
      [
        "attestry register import land titles.csv --dry-run",
        "says what could be taken of an older register, and what not",
      ],
      ["attestry register import land titles.csv", "a row for each holder: number, holder, share"],
      ["attestry register show land 4711", "who holds it, what is on it, and its history"],
      [
        "attestry register apply land 4711 transfer --from 'A. Moreau' --to buyer.pem --name 'B. Diaz' --instrument deed.pdf",
        "asks for a transfer, and signs for you",
      ],
      ["attestry register approve land 17 --key buyer.pem", "signs an application"],
      ["attestry register extract land 4711 --out title.pdf", "writes title.pdf and title.pdf.proof"],
    ),
  );
  addImport(command);
  addShow(command);
  addApplications(command);
  addDuties(command);
  addRules(command);
  addDataCommands(command);
  addFollow(command);
  addWork(command);
  addOrder(command);
}

function addImport(command: Command): void {
  const made = common(command.command("import"));
  made.description(
    "Takes records over out of an older register: CSV in any encoding and with any separator, or GeoJSON. Rows with the same number are " +
      "holders of one record. What is in the register already is not imported again.",
  );
  made.argument("<file>", "the table");
  made.option("--dry-run", "change nothing; show how the file is read, and every row that cannot be taken");
  made.option("--mapping <file>", "which column says what, as --dry-run proposes it (JSON)");
  made.option("--encoding <name>", "of the file, where it is not Unicode: windows-1252, iso-8859-2, …");
  made.option("--decimal <mark>", 'what begins the decimals of numbers, "." or ",", where the table does not tell');
  made.option("--separator <character>", 'between cells: ";", "|", tab (default: the one that fits)');
  addAdministratorOptions(made);
  action<ImportOptions>(made, ({ output }, options, register, file) =>
    importTable(register as string, file as string, options, output),
  );
}

function addShow(command: Command): void {
  const show = recordCommand(command, "show");
  show.description("Shows a record and its history. Names are for those who have the role registrar or auditor.");
  action<Options>(show, async ({ output }, options, register, number) => {
    const record = await reader(options).record(register as string, number as string);
    output.value(record);
    printRecord(record, output);
    return 0;
  });
  const find = addAdministratorOptions(common(command.command("find")));
  find.description("Finds records by a holder's name, as anybody writes it, or by a parcel's number.");
  find.option("--holder <name>", "who holds them").option("--parcel <number>", "the land that they are about");
  action<Options>(find, async ({ output }, options, register) => {
    const { holder, parcel } = options;
    if ((holder === undefined) === (parcel === undefined))
      throw new AttestryError("USAGE", "Give --holder or --parcel, and not both.");
    const by = holder === undefined ? { parcel: parcel ?? "" } : { holder };
    const records = await withRole(options).find(register as string, by);
    output.value({ records });
    for (const number of records) output.line(plain(number));
    if (records.length === 0) output.line("There is none.");
    return records.length === 0 ? 1 : 0;
  });
  const extract = recordCommand(command, "extract");
  extract.description("Writes a certified extract as a PDF, and its proof beside it. attestry verify checks both.");
  extract.requiredOption("--out <file>", "where to write the PDF");
  extract.option("--lang <code>", "en or es", "en");
  action<Options>(extract, ({ output }, options, register, number) =>
    writeExtract(options, [register as string, number as string], output),
  );
}

async function writeExtract(
  options: Options,
  [register, number]: readonly [string, string],
  output: Output,
): Promise<ExitCode> {
  const { out, lang } = options;
  const { pdf, proof } = await withRole(options).extract(register, number, lang === "es" ? "es" : "en");
  writeFileWhole(`${out}.proof`, proof);
  writeFileWhole(out, pdf);
  output.value({ file: out, proof: `${out}.proof` });
  output.line(`Wrote ${plain(out)} and ${plain(out)}.proof`);
  return 0;
}

function addApplications(command: Command): void {
  const apply = common(command.command("apply")).argument("<number>", "the record's");
  apply.argument("<step>", "transfer, charge, split, declare, seal, …: attestry register steps lists them");
  apply.description(
    "Asks for a step, and signs it with your key. It is registered once all have signed whom the rules name.",
  );
  apply.option("--from <holder>", "who gives a share: a holder's name or key");
  apply.option("--to <key>", "who receives it, or whom an entry is for: a public key");
  apply.option("--share <fraction>", "how much of the whole (default: all that the giver holds)");
  apply.option("--name <name>", "the name that belongs to --to; it is kept encrypted");
  apply.option("--add <kind>", "adds an entry: mortgage, easement, restriction, …");
  apply.option("--for <key>", "whose the added entry is, where --to receives a share: the buyer's lender");
  apply.option("--for-name <name>", "the name that belongs to --for; it is kept encrypted");
  apply.option("--amount <amount>", "of a mortgage, with its currency: '250,000.00 EUR'");
  apply.option("--until <day>", "the day on which the entry ends by itself, as it begins");
  apply.option(
    "--end <entry...>",
    "ends these entries, by the ids that show names; ENTRY@RECORD: only on that part of a split",
  );
  apply.option("--set <name=value...>", "sets particulars; they are kept encrypted");
  apply.option("--parcel <number:area...>", "the land of a new record, with its square meters");
  apply.option("--into <record=parcels...>", "opens these when it is split or merged: 4711a=P1:400,P2:60");
  apply.option("--with <record...>", "merges these with it");
  apply.option("--holds <record=key...>", "who holds one of --into (default: who holds it now)");
  apply.option("--ranks <entry...>", "the charges in their new order");
  apply.option(
    "--link <kind=record...>",
    "names a record that it has to do with; where the law hides the link, it is kept encrypted",
  );
  apply.option("--instrument <file...>", "the documents that it rests on: their hashes go into the log");
  apply.option("--token-file <file>", "as for show, to find --from by name");
  apply.addHelpText(
    "after",
    `${examples(
      [
        "attestry register apply land 4711 split --into 4711a=P1:400 4711b=P2:260 --holds 4711b=buyer.pem --instrument survey.pdf",
        "sells a part",
      ],
      [
        "attestry register apply land 4711 merge --with 4712 --into 4720=P1:400,P2:260 --instrument survey.pdf",
        "makes one title of two",
      ],
      [
        "attestry register apply births B17 declare --set 'name=Ana Diaz' date-of-birth=2026-11-02 --add entitled --to mother.pem",
        "a birth",
      ],
      [
        "attestry register apply court-orders 17/26 stay --add stay --until 2027-03-01 --instrument order.pdf",
        "stays an order",
      ],
      [
        "attestry register apply court-orders 18/26 make --link freeze=land/4711 --instrument order.pdf --key judge.pem",
        "an order that freezes a title",
      ],
    )}\nWhat each step may change, and who must approve: attestry register steps <register>\n`,
  );
  addSigner(apply);
  action<ApplyOptions & Options>(apply, ({ output }, options, register, number, step) =>
    applyFor([register as string, number as string, step as string], reader(options), options, output),
  );

  const approve = common(command.command("approve")).argument("<application>", "its number");
  approve.description("Shows an application, and signs it with your key.");
  addSigner(approve);
  approve.option("--lift <entry...>", "as a court: entries that stop the step, and that it passes all the same");
  action<ApproveOptions>(approve, ({ output }, options, register, application) =>
    approveApplication(register as string, applicationNumber(application), options, output),
  );
}

function addDuties(command: Command): void {
  const refuse = addIdentityOptions(addAdministratorOptions(common(command.command("refuse"))));
  refuse.argument("<application>", "its number");
  refuse.description(
    "Refuses an application: as a registrar, or with your --key when you are asked to approve it. Who asked for it is told the reason.",
  );
  refuse.requiredOption("--reason <text>", "for the applicant; no personal data");
  action<Options & SigningOptions>(refuse, async ({ output }, options, register, application) => {
    checkText("--reason", options.reason);
    const number = applicationNumber(application);
    if (options.key !== undefined) return answer("refusal", register as string, number, options, output);
    print(await withRole(options).refuse(register as string, number, options.reason), output);
    return 0;
  });
}
