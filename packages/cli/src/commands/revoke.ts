/** `attestry revoke`: registers a statement that revokes an earlier one, with a reason that verifiers are shown. */
import { existsSync, readFileSync } from "node:fs";
import { AttestryError, encodeHex, equalBytes, leafHash, parseProofFile, type Statement, sha256 } from "@attestry/core";
import { checkClock } from "@attestry/core/client";
import type { Command } from "commander";
import { action, type Context, type ExitCode } from "../command.ts";
import { readSealedPdf } from "../files/pdf.ts";
import { readProof } from "../files/proof.ts";
import { showExamples } from "../help.ts";
import { findOtherEntries, type OtherEntry } from "../notarize/other-entries.ts";
import { registerAs } from "../notarize/registration.ts";
import { checkMayEnd, revokerHelp } from "../notarize/relation.ts";
import { signDigest } from "../notarize/thumbprint.ts";
import { addOptions, type OptionsOf, required, serverFlag } from "../options.ts";
import { contactNotary } from "../settings/contact.ts";
import { addIdentityOptions, type IdentityOptions, openIdentity } from "../settings/identity.ts";
import { checkText, dataFolder, serverUrl } from "../settings/settings.ts";
import { plain } from "../terminal/output.ts";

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
  showExamples(command, {
    "attestry revoke deed.pdf --reason 'issued in error'": "revokes what deed.pdf.proof proves",
    "attestry revoke deed.pdf.proof.1 --only --reason 'wrong record number'":
      "only an earlier proof; the later one remains valid",
  });
  action(command, revoke);
}

async function revoke({ output }: Context, options: Options, path: string): Promise<ExitCode> {
  const { reason } = options;
  checkText("--reason", reason);
  if (options.all && options.only) throw new AttestryError("USAGE", "--all and --only exclude each other.");
  const proof = readProof(path);
  const server = serverUrl(options.server);
  const data = dataFolder(options.data);
  const { notary } = await contactNotary(server, data);
  await checkClock({ url: server });
  const identity = await openIdentity(options, { data, server, notary }, output);
  checkMayEnd(identity, proof.statement, options.trust);
  const others = options.only
    ? []
    : [...(await findOtherEntries(notary, proof.statement)), ...sealedInside(path, proof.statement)];
  if (!options.all) checkOneRecord(proof.statement, others);
  const after = await notary.newestCheckpoint();
  const connection = { identity, ...(after && { after }) };
  const targets = [proof.statement, ...others.map(({ statement }) => statement)];
  const statements = targets.map(async (target) => {
    const relation = { kind: "revokes", target: leafHash(target.entry), reason } as const;
    return signDigest(target.digest, connection, { subject: target.subject, relation });
  });
  const [first, ...more] = await registerAs(identity, notary, await Promise.all(statements));
  if (first === undefined || "error" in first) throw first?.error ?? new AttestryError("FATAL_INTERNAL");
  const failed = more.find((one) => "error" in one);
  const hashOf = (at: number): string => encodeHex(leafHash((targets[at] as Statement).entry));
  const also = more.flatMap((one, at) => ("error" in one ? [] : [{ revoked: hashOf(at + 1), index: one.index }]));
  output.value({ revoked: hashOf(0), index: first.index, reason, ...(also.length > 0 && { also }) });
  const check = output.style("green", "✓");
  output.line(`${check} revoked, by entry ${first.index}: ${plain(reason)}`);
  for (const [at, one] of more.entries())
    if (!("error" in one))
      output.line(
        `${check} entry ${others[at]?.index}, of the same content, is revoked as well, by entry ${one.index}`,
      );
  if (failed !== undefined && "error" in failed) throw failed.error;
  return 0;
}

/**
 * If a sealed PDF was notarized again as a whole, returns the same issuer's entry from the proof inside it. That entry
 * must be revoked too, or copies of the PDF would still verify.
 */
function sealedInside(path: string, whole: Statement): OtherEntry[] {
  const file = path.replace(/\.proof$/, "");
  const sealed = existsSync(file) ? readSealedPdf(file) : undefined;
  if (sealed === undefined) return [];
  const { statement, receipts } = parseProofFile(sealed.proof);
  const index = receipts[0]?.index;
  const isWhole = equalBytes(sha256(readFileSync(file)), whole.digest);
  return isWhole && statement.issuer === whole.issuer && index !== undefined ? [{ index, statement }] : [];
}

/**
 * @throws USAGE when the content is also registered as another record, since the user may mean to revoke only one of
 * the records
 */
function checkOneRecord({ subject }: Statement, others: readonly OtherEntry[]): void {
  const strange = others.filter((other) => other.statement.subject !== subject);
  if (strange.length === 0) return;
  const names = strange.map(({ index, statement }) => `entry ${index} (record ${statement.subject})`).join(", ");
  const message = `The same content is also registered under another record number: ${names}. Nothing was revoked. Add --all to revoke that too, or --only to revoke this entry alone.`;
  throw new AttestryError("USAGE", message);
}
