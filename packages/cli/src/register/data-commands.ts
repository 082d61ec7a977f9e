/** The commands of `attestry register` that export or erase data. */
import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import { createRegisterDataClient, type ErasureRequest } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { quoteText } from "@attestry/core/internal/signing";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf, required } from "../option-table.ts";
import { addAdministratorOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import { checkText, readBytes, serverUrl } from "../settings/cli-settings.ts";
import { sanitize } from "../terminal/output.ts";
import { paperCopiesNote } from "../vault/vault-records.ts";
import { type CredentialOptions, discloseParts, makeCredential } from "./credential-commands.ts";
import { exportTable, type RegisterExportOptions } from "./export-table.ts";
import { formatIdentifyingFields } from "./format-application.ts";
import { addRecordCommand, addRegisterOptions, createRoleClient, type RegisterOptions } from "./register-client.ts";
import { addReviewOptions, combineHashes, createReview, type Review, type ReviewItem } from "./review.ts";

const eraseFlags = {
  "--order <file>": required("the order; its thumbprint is logged"),
  "--reason <text>": required("for the record of administrative actions; no personal data"),
  "--field <name...>": "these fields",
  "--holder <name...>": "the names of these people",
  "--all": "all names and values of the record",
  "--paper <id>": "a scan or document of the record, by its id or SHA-256; or all",
};

type EraseOptions = RegisterOptions & OptionsOf<typeof eraseFlags>;

const eraseNotes: readonly string[] = [
  "--all keeps the name of a party with a key who has a right in another record. While the server looks for such " +
    "rights, it registers no changes.",
  "For a party with a key, --holder erases the name from their other records too.",
  "A name leaves search results at once, and the index's files afterward. Erasing a court order's field Confidential " +
    "hides the whole order.",
  "In a county recorder's index, --holder also erases a shielded name or value. The scan stays stored, and the public " +
    "gets no image until a clerk releases it again.",
  "--paper takes the id from the document's page in Stored files, the file's SHA-256, or the word all. The document's " +
    "redacted copies are erased with it. --all erases no documents.",
  "If it fails with UNAVAILABLE_MISMATCH, nothing was erased.",
];

export function addDataCommands(command: Command): void {
  const exportCommand = addAdministratorOptions(addRegisterOptions(command.command("export")));
  exportCommand.description(
    "Exports a whole register as a table, with names and values. It can be imported without a mapping. Cells that a spreadsheet would " +
      "run as a formula begin with an apostrophe. For history, links, images and proofs, use attestry export.",
  );
  exportCommand.option(
    "--out <file>",
    "a .csv, or a .geojson with the outlines of parcels (default: CSV on standard output)",
  );
  exportCommand.option("--all", "include closed, revoked and ended records");
  addExamplesHelp(exportCommand, { "attestry register export land --out land.csv": "or land.geojson, for maps" });
  setAction<RegisterExportOptions>(exportCommand, ({ output }, options, register) =>
    exportTable(register as string, options, output),
  );

  const credentialCommand = addRecordCommand(command, "credential");
  credentialCommand.description(
    "Writes a record as a credential for its holder's wallet (SD-JWT VC), with its proof. The holder can disclose some parts " +
      "and hide the others. attestry verify checks the disclosed parts.",
  );
  credentialCommand.requiredOption("--out <file>", "where to write it, such as title.sd-jwt");
  credentialCommand.option("--disclose <part...>", "disclose only these parts (default: all)");
  credentialCommand.option(
    "--before <day...>",
    "state whether its dates are before this day or year, without disclosing them",
  );
  credentialCommand.option("--holder-key <key>", "bind it to this public key of the holder's wallet");
  addExamplesHelp(credentialCommand, {
    "attestry register credential births B17 --before 2008 --out ana.sd-jwt":
      'it can show "born before 2008" without the date',
  });
  setAction<CredentialOptions>(credentialCommand, ({ output }, options, register, number) =>
    makeCredential([register as string, number as string], options, output),
  );

  const discloseCommand = command
    .command("disclose")
    .argument("<file>", "a credential")
    .option("--json", "print one JSON object");
  discloseCommand.description(
    "Writes a credential that discloses only some parts. Anyone who holds the credential can do this offline.",
  );
  discloseCommand.requiredOption("--only <part...>", "the parts to disclose, by their names in the credential");
  discloseCommand.requiredOption("--out <file>", "where to write it");
  addExamplesHelp(discloseCommand, {
    'attestry register disclose ana.sd-jwt --only "date-of-birth before 2008" --out shown.sd-jwt':
      "a copy that shows nothing else",
  });
  setAction<{ out: string; only: readonly string[] }>(discloseCommand, ({ output }, options, file) =>
    discloseParts(file as string, options, output),
  );

  const eraseCommand = addRecordCommand(command, "erase");
  eraseCommand.description(
    "Permanently erases a record's names and values on a lawful order. Its history can still be proven, without the person. Requires a token " +
      "with the role custodian.",
  );
  addOptions(eraseCommand, eraseFlags);
  addReviewOptions(eraseCommand, "erase");
  addExamplesHelp(eraseCommand, {
    'attestry register erase births B17 --order order.pdf --reason "order 26-7" --all --dry-run':
      "shows what would be erased, and the command that erases it",
  });
  addNotesHelp(eraseCommand, eraseNotes);
  setAction<EraseOptions>(eraseCommand, ({ output }, options, register, number) =>
    eraseValues([register as string, number as string], options, createReview(eraseCommand, output, "erase")),
  );
}

async function eraseValues(
  [register, number]: readonly [string, string],
  options: EraseOptions,
  review: Review,
): Promise<ExitCode> {
  const { output } = review;
  const { field: fields, holder: holders, paper, all = false, reason } = options;
  if ([all, fields ?? holders, paper !== undefined].filter(Boolean).length !== 1)
    throw new AttestryError(
      "USAGE",
      "Say what to erase: --field and --holder, or --all, or --paper. It cannot be undone.",
    );
  checkText("--reason", reason);
  const tokenOptions = requiredTokenOptions(options, "a token with the role custodian");
  const client = createRegisterDataClient({ url: serverUrl(options.server), checkVersion: true, ...tokenOptions });
  const orderHash = encodeHex(sha256(readBytes(options.order)));
  const request = {
    order: orderHash,
    reason,
    ...(fields && { fields }),
    ...(holders && { holders }),
    ...(paper !== undefined && { paper }),
  };

  review.bind(combineHashes([register, number, JSON.stringify(request)]));
  if (!review.hasConsent) {
    review.show(describeErasure(register, number, request));
    output.line(sanitize(await identifyRecord(register, number, options)));
  }
  if (!(await review.confirm())) return review.finish();

  const result = await client.erase(register, number, request);
  output.printJson({ ...result, order: orderHash });
  const countText = `${result.erased} ${paper === undefined ? "value" : "document"}${result.erased === 1 ? "" : "s"}`;
  output.line(`Erased ${countText} of ${sanitize(number)}. Entry ${result.entryIndex} of the log records this.`);
  if (paper !== undefined) output.note(paperCopiesNote);
  output.note("Backups and extracts that were handed out may still have them.");
  output.note("Run attestry backup now: until then a restore brings them back.");
  return 0;
}

function describeErasure(register: string, number: string, request: ErasureRequest): ReviewItem {
  const { fields = [], holders = [], paper, order, reason } = request;
  const parts = [
    ...fields.map((field) => `the field ${quoteText(field)}`),
    ...holders.map((name) => `the name ${quoteText(name)}`),
    ...(paper === undefined ? [] : [paper === "all" ? "all documents" : `the document ${paper}`]),
  ];

  return {
    action: "permanently erase",
    title: `from record ${number} of ${register}`,
    changes: parts.length > 0 ? parts : ["all names and values"],
    details: [`order: SHA-256 ${order}`, `your reason: ${quoteText(reason)}`],
  };
}

/** Says whose record it is, so that a mistyped number is noticed. A custodian may erase a record without being able to read it. */
async function identifyRecord(register: string, number: string, options: RegisterOptions): Promise<string> {
  const record = await createRoleClient(options)
    .record(register, number)
    .catch(fallbackIf(hasCode("NOT_FOUND", "POLICY_FORBIDDEN", "UNAVAILABLE_MISMATCH"), undefined));
  const { holders = [], fields = [] } = record ?? {};
  const facts = [...holders.flatMap(({ name }) => name ?? []), ...formatIdentifyingFields(fields)];

  return facts.length > 0
    ? `The record has: ${facts.join("; ")}`
    : "Your token cannot show whose record this is. Check the number against the order.";
}
