/** `attestry register mine`, `certificate`: a person's own records and documents, by their key. */
import { AttestryError, openSealedPdf } from "@attestry/core";
import type { RegisterClient } from "@attestry/core/client";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp } from "../help.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { checkServedProof, reachPinnedLog } from "../trust/served-proof.ts";
import { addReaderKeyOptions, connectParty, connectReader, type ReadingOptions } from "./party-session.ts";
import { printPending } from "./print-application.ts";
import { addRecordCommand, addRegisterOptions, addSignerOptions } from "./register-client.ts";

export interface DocumentOptions extends ReadingOptions {
  readonly out: string;
  readonly lang: string;
  readonly kind?: string;
}

export function addOwnRecordsCommands(command: Command): void {
  const mineCommand = addSignerOptions(addRegisterOptions(command.command("mine")));
  mineCommand.description(
    "Lists the records in which your key has a share or an entry, and the pending applications that name it.",
  );
  addExamplesHelp(mineCommand, {
    "attestry register mine land --key ana.pem": "the titles in which that key has a right",
  });
  setAction<ReadingOptions>(mineCommand, async ({ output }, options, register) => {
    const { client } = await connectParty(options, output);
    const { records, incomplete } = await client.ownRecords(register as string);
    const { applications: pendingApplications } = await client.applications(register as string, { own: true });
    output.printJson({
      records,
      ...(pendingApplications.length > 0 && { pending: pendingApplications }),
      ...(incomplete && { incomplete }),
    });
    for (const { number, state, parcels } of records)
      output.line(sanitize([number, state, ...parcels.map((parcel) => `parcel ${parcel.number}`)].join("  ")));
    if (incomplete)
      output.line("The server is still indexing this register, so entries may be missing. Ask again in a minute.");
    else if (records.length === 0) output.line("No records found.");
    printPending(pendingApplications, output);
    return records.length === 0 ? 1 : 0;
  });

  const certificateCommand = addReaderKeyOptions(addRecordCommand(command, "certificate"));
  certificateCommand.description(
    "Writes a certificate, for those to whom the register's rules give it. For a birth, give the --key that signed the \"certify\" change, or a registrar's token.",
  );
  certificateCommand.requiredOption("--out <file>", "where to write the PDF");
  certificateCommand.option(
    "--kind <name>",
    "which of the register's certificates (default: the first that you may get)",
  );
  certificateCommand.option("--lang <code>", "en, or es to add a Spanish translation", "en");
  addExamplesHelp(certificateCommand, {
    "attestry register certificate births B17 --key mother.pem --out birth.pdf": "after the agency has approved it",
  });
  setAction<DocumentOptions>(certificateCommand, ({ output }, options, register, number) =>
    writeDocument("certificate", [register as string, number as string], options, output),
  );
}

/** Writes a sealed PDF, which needs no proof file beside it. */
export async function writeDocument(
  kind: "certificate" | "ownExtract",
  [register, number]: readonly [string, string],
  options: DocumentOptions,
  output: Output,
): Promise<ExitCode> {
  const { out, lang } = options;
  if (lang !== "en" && lang !== "es") throw new AttestryError("USAGE", `--lang takes en or es, not "${lang}".`);
  const issueDocument: RegisterClient["certificate"] = (await connectReader(options, output))[kind];
  const log = await reachPinnedLog(options);
  const pdf = await issueDocument(register, number, lang, options.kind);
  // The client has checked that the seal is of these pages and of that record.
  await checkServedProof(openSealedPdf(pdf)?.proof ?? new Uint8Array(), {}, log, "the document");
  writeFileAtomic(out, pdf);
  output.printJson({ file: out });
  output.line(`Wrote ${sanitize(out)}`);
  return 0;
}
