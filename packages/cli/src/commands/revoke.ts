/** `attestry revoke`: registers a statement that revokes an earlier one, with a reason that verifiers are shown. */
import { parseScope } from "@attestry/core/internal/versions";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { revokerHelp } from "../notarize/check-may-revoke.ts";
import { connectIssuer } from "../notarize/connect-issuer.ts";
import {
  describeEntry,
  describeStillInForce,
  type EndingResult,
  endEntries,
  type NamedEntry,
  nameEntry,
} from "../notarize/end-entries.ts";
import { readFileToRevoke } from "../notarize/read-earlier-file.ts";
import { addOptions, type OptionsOf, required, serverFlag } from "../option-table.ts";
import { checkText, dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { addIdentityOptions, type IdentityOptions, loadIdentity } from "../settings/identity.ts";
import { type Output, sanitize } from "../terminal/output.ts";

const flags = {
  "--reason <text>": required("the reason, shown to everyone who verifies it; no personal data"),
  "--all": "also revoke the file's earlier versions, and its entries under other record numbers",
  "--only": "revoke only this proof's entry",
  "--trust <file>": revokerHelp,
  ...serverFlag,
  "--data <dir>": "data folder with your key (default: $ATTESTRY_DATA or ~/.attestry)",
  "--json": "print one JSON object",
};

type Options = OptionsOf<typeof flags> & IdentityOptions;

export function configure(command: Command): void {
  command
    .description(
      "Revokes a document, together with its PDFs with proof and any duplicate registrations. If the document is also in " +
        "force as an earlier version or under another record number, choose --all or --only. Nothing is " +
        "erased: anyone who verifies the document sees that it was revoked, by whom, and why.",
    )
    .argument("<proof>", "the document's proof, or the document with its proof beside it");
  addOptions(command, flags);
  addIdentityOptions(command);
  addExamplesHelp(command, {
    "attestry revoke deed.pdf --reason 'issued in error'": "revokes deed.pdf, using its proof",
    "attestry revoke deed.pdf.proof.1 --only --reason 'wrong record number'":
      "only an earlier proof; the later one remains valid",
  });
  setAction(command, revoke);
}

async function revoke({ output }: CommandContext, options: Options, path: string): Promise<ExitCode> {
  const { reason, trust } = options;
  checkText("--reason", reason);
  const scope = parseScope(options);
  const earlier = await readFileToRevoke(path);

  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  const connection = await connectIssuer({ server, data: dataDir }, { reason }, (notary) =>
    loadIdentity(options, { dataDir, server, notary }, output),
  );
  const result = await endEntries(connection, { ...earlier, reason, scope, trust });

  const { statement, receipts } = earlier.proof;
  printResult(path, nameEntry(receipts[0]?.index, statement), reason, result, output);
  return 0;
}

function printResult(path: string, target: NamedEntry, reason: string, result: EndingResult, output: Output): void {
  const { index, ended, stillInForce } = result;
  const others = ended.filter(({ leafHash }) => leafHash !== target.leafHash);
  output.printJson({
    revoked: target.leafHash,
    index,
    reason,
    ...(others.length > 0 && { also: others.map(({ leafHash, by }) => ({ revoked: leafHash, index: by })) }),
    ...(stillInForce.length > 0 && { stillInForce }),
  });

  const printDone = (text: string): void => output.line(`${output.style("green", "✓")} ${sanitize(text)}`);
  const isRepeat = others.length === ended.length;
  printDone(isRepeat ? `revoked already, by entry ${index}` : `revoked, by entry ${index}: ${reason}`);
  output.line(sanitize(`  ${path}: ${describeEntry(target)}`));
  for (const other of others) {
    const kind = other.hash === target.hash ? "of the same content" : "another version or a sealed copy";
    printDone(`${describeEntry(other)}, ${kind}, is revoked as well, by entry ${other.by}`);
  }

  const warning = describeStillInForce(stillInForce);
  if (warning !== undefined) output.note(`! ${sanitize(warning)}`);
}
