/** `attestry revoke`: registers a statement that revokes an earlier one, with a reason that verifiers are shown. */
import { AttestryError, encodeHex, leafHash, type Statement } from "@attestry/core";
import { checkClock } from "@attestry/core/client";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { readProof } from "../files/read-proof.ts";
import { addExamplesHelp } from "../help.ts";
import { revokerHelp } from "../notarize/check-may-revoke.ts";
import { revokeEntries } from "../notarize/revoke-entries.ts";
import { addOptions, type OptionsOf, required, serverFlag } from "../option-table.ts";
import { checkText, dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { addIdentityOptions, type IdentityOptions, loadIdentity } from "../settings/identity.ts";
import { sanitize } from "../terminal/output.ts";

const flags = {
  "--reason <text>": required("the reason, shown to everybody who verifies it; no personal data"),
  "--all": "also revoke this content under other record numbers",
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
      "Registers a statement that revokes a document, including all of its issuer's entries with this content. Nothing is " +
        "erased: the record remains proven, and whoever verifies it at the notary from now on sees that it was revoked, by whom, " +
        "and why.",
    )
    .argument("<proof>", "the proof of what is revoked, or the file beside it");
  addOptions(command, flags);
  addIdentityOptions(command);
  addExamplesHelp(command, {
    "attestry revoke deed.pdf --reason 'issued in error'": "revokes what deed.pdf.proof proves",
    "attestry revoke deed.pdf.proof.1 --only --reason 'wrong record number'":
      "only an earlier proof; the later one remains valid",
  });
  setAction(command, revoke);
}

async function revoke({ output }: CommandContext, options: Options, path: string): Promise<ExitCode> {
  const { reason } = options;
  checkText("--reason", reason);
  if (options.all && options.only) throw new AttestryError("USAGE", "--all and --only exclude each other.");
  const proof = readProof(path);
  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  const { notary } = await contactNotary(server, dataDir);
  await checkClock({ url: server });
  const identity = await loadIdentity(options, { dataDir, server, notary }, output);
  const { statement } = proof;
  const { index, others } = await revokeEntries(notary, identity, { ...options, statement, path });
  const hashOf = ({ entry }: Statement): string => encodeHex(leafHash(entry));
  const alsoRevoked = others.flatMap(({ result, ...other }) =>
    "error" in result ? [] : { other, index: result.index },
  );
  output.printJson({
    revoked: hashOf(statement),
    index,
    reason,
    ...(alsoRevoked.length > 0 && {
      also: alsoRevoked.map((also) => ({ revoked: hashOf(also.other.statement), index: also.index })),
    }),
  });
  const checkSymbol = output.style("green", "✓");
  output.line(`${checkSymbol} revoked, by entry ${index}: ${sanitize(reason)}`);
  for (const also of alsoRevoked)
    output.line(
      `${checkSymbol} entry ${also.other.index}, of the same content, is revoked as well, by entry ${also.index}`,
    );
  for (const { result } of others) if ("error" in result) throw result.error;
  return 0;
}
