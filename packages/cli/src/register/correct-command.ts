/** `attestry register correct`: files the correction or cancellation of an entry that the agency made by mistake. */

import { AttestryError, encodeHex, sha256, tidyText } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import { type Command, Option } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { checkText } from "../settings/cli-settings.ts";
import type { Output } from "../terminal/output.ts";
import { readPair } from "./build-change.ts";
import { cancelImport } from "./cancel-import.ts";
import { describeApplication } from "./describe-application.ts";
import { parseApplicationNumber, readDocuments, storeDocuments } from "./documents-commands.ts";
import { printApplication } from "./print-application.ts";
import { addRecordCommand, createRoleClient, type RegisterOptions } from "./register-client.ts";

interface CorrectOptions extends RegisterOptions {
  readonly reason: string;
  readonly cancel?: boolean;
  readonly wholeImport?: boolean;
  readonly dryRun?: boolean;
  readonly set?: readonly string[];
  readonly name?: readonly string[];
  readonly instrument?: readonly string[];
}

export function addCorrect(parent: Command): void {
  const command = addRecordCommand(parent, "correct");
  command.argument("<application>", "the entry that was wrong, by the application number that show prints");
  command.description(
    "Corrects or cancels an entry that the agency made by mistake. A registrar files the correction, and two officials approve it.",
  );
  command.requiredOption("--reason <text>", "what went wrong; it stays in the record's history");
  command.addOption(
    new Option("--cancel", "the entry should not have been made; for the first entry, cancels the record").conflicts([
      "set",
      "name",
    ]),
  );
  command.option("--whole-import", "with --cancel: cancels every record that was imported from the same file");
  command.option("--dry-run", "with --whole-import: file nothing; count the records, and list those that are refused");
  command.option("--set <field=value...>", "a field's right value; an empty value removes the field");
  command.option("--name <old=new...>", "the right spelling of the name of somebody on the record");
  command.option(
    "--instrument <file...>",
    "the right documents, which replace all of the entry's; with --cancel, the evidence",
  );
  addExamplesHelp(command, {
    "attestry register correct land 4711 17 --name 'Ana Vraga=Ana Varga' --reason 'mistyped from the deed'":
      "corrects an owner's name",
    "attestry register correct births 2026-14 52 --cancel --reason 'granted to the wrong person'": "cancels entry 52",
    "attestry register correct land 4711 17 --cancel --whole-import --reason 'wrong file' --dry-run":
      "counts the records that were imported with 4711",
  });
  setAction<CorrectOptions>(command, ({ output }, options, register, number, application) =>
    fileCorrection([register as string, number as string, parseApplicationNumber(application)], options, output),
  );
}

async function fileCorrection(
  [register, number, application]: readonly [string, string, number],
  options: CorrectOptions,
  output: Output,
): Promise<ExitCode> {
  const { reason, cancel, wholeImport, dryRun = false, set = [], name = [], instrument = [] } = options;
  checkText("--reason", reason);
  if (wholeImport && !cancel)
    throw new AttestryError(
      "USAGE",
      "--whole-import needs --cancel. To correct an import, run attestry register import with --correct.",
    );
  if (wholeImport && instrument.length > 0) throw new AttestryError("USAGE", "--whole-import takes no --instrument.");
  if (dryRun && !wholeImport) throw new AttestryError("USAGE", "--dry-run needs --cancel and --whole-import.");

  const files = readDocuments(instrument);
  const client = createRoleClient(options);

  const record = await client.record(register, number);
  if (wholeImport) return cancelImport(client, record, application, { reason, dryRun }, output);

  const rightValues = {
    fields: Object.fromEntries(set.map((text) => readPair("--set", "FIELD=VALUE", text))),
    names: Object.fromEntries(name.map((text) => readNewName(record, text))),
  };
  const documents = files.map(({ content }) => encodeHex(sha256(content)));
  const filed = await client.correctMistake(register, number, {
    application,
    reason,
    ...(cancel ? { cancel } : rightValues),
    ...(documents.length > 0 && { documents }),
  });

  // A correction that is refused at once is not kept, so it cannot be read again.
  if (filed.state === "refused") return printApplication(filed, output);

  // Printed first, so that the user has the application's number if an upload fails.
  const { description } = await describeApplication(client, register, filed.application);
  const exitCode = printApplication(filed, output, description);
  await storeDocuments(client, register, filed.application, files);
  return exitCode;
}

/** @throws USAGE unless exactly one party has the old name */
function readNewName({ number, holders, entries }: RegisterRecord, text: string): [party: string, name: string] {
  const [oldName, newName] = readPair("--name", "OLD=NEW", text);
  const matches = [...holders, ...entries].filter(({ name, party }) => [name, party].includes(tidyText(oldName)));
  const [party, otherParty] = new Set(matches.map((match) => match.party));
  if (party !== undefined && otherParty === undefined) return [party, newName];

  const problem = party === undefined ? `nobody on ${number} is` : `several people on ${number} are`;
  const message = `--name: ${problem} called "${oldName}". Give the name or the party's id as attestry register show --json has it.`;
  throw new AttestryError("USAGE", message);
}
