/** `attestry resubmit`: registers the statements of proof files with a successor log, after its predecessor lost them. */
import { AttestryError, type Statement } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import type { Command } from "commander";
import { type ClientProof, findProofs, readProofs } from "../backup/client-proofs.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { encodeForResubmission } from "../notarize/register-statements.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { serverUrl } from "../settings/cli-settings.ts";
import { sanitize } from "../terminal/output.ts";
import { formatNumber } from "../terminal/progress.ts";

const flags = {
  ...serverFlag,
  "--data <dir>": "the data folder whose server is the default for --server",
  "--json": "print one JSON object per statement, each on its own line",
};

type Options = OptionsOf<typeof flags>;

export function configure(command: Command): void {
  command
    .description(
      "Registers the signed statements in proof files again, with the log that took over after a loss of data. Neither the " +
        "files nor the issuer's key are needed. The proofs stay as they are, and still prove the original time. Safe to repeat.",
    )
    .argument("<path...>", "proof files, the files beside them, or folders");
  addOptions(command, flags);
  addExamplesHelp(command, { "attestry resubmit scans/": "every proof below that folder" });
  setAction(command, resubmit);
}

const batchSize = 100;

async function resubmit(
  { output }: CommandContext,
  options: Options,
  inputPaths: readonly string[],
): Promise<ExitCode> {
  const paths = findProofs(inputPaths);
  const notary = createNotaryClient({ url: serverUrl(options.server) });
  const { origin } = await notary.status();
  const counts = { added: 0, known: 0, refused: 0 };

  function reportRefusal(path: string, { code, message }: AttestryError): void {
    counts.refused += 1;
    output.printJson({ proof: path, error: { code, message } });
    output.line(sanitize(`✗ ${path}: ${message}`));
  }

  async function register(clientProofs: readonly ClientProof[]): Promise<void> {
    // Show the notary the newest checkpoint of its own log that these proofs have. If it runs on an older copy of that
    // log, it learns that it lacks entries, and does not reuse their indexes.
    const ownReceipts = clientProofs
      .flatMap(({ proof }) => proof.receipts)
      .filter(({ claims }) => claims.iss === origin);
    const checkpoint = ownReceipts.sort((a, b) => b.size - a.size)[0]?.evidence.checkpoint;
    if (checkpoint !== undefined) await notary.compareCheckpoint(checkpoint);
    const statements = clientProofs.map(({ proof }) => encodeForResubmission(proof));
    // Each statement was accepted once, so files that share a record number were declared as its pages.
    for (const [position, result] of (await notary.register(statements, { addPage: true })).entries()) {
      const { path } = clientProofs[position] as ClientProof;
      if ("error" in result) reportRefusal(path, result.error);
      else {
        counts[result.isNew ? "added" : "known"] += 1;
        output.printJson({ proof: path, index: result.index, isNew: result.isNew });
        if (result.isNew) output.line(sanitize(`✓ ${path}: entry ${result.index}`));
      }
    }
  }

  const batch: ClientProof[] = [];
  for (const clientProof of readProofs(paths, reportRefusal)) {
    if (isNotaryStatement(clientProof.proof.statement))
      reportRefusal(clientProof.path, new AttestryError("POLICY_CLAIMS", notaryStatementMessage));
    else if (batch.push(clientProof) === batchSize) await register(batch.splice(0));
  }
  if (batch.length > 0) await register(batch);
  const { added, known, refused } = counts;
  output.line(
    sanitize(
      `${origin}: ${formatNumber(added)} registered again, ${formatNumber(known)} there already, ${formatNumber(refused)} refused.`,
    ),
  );
  return refused === 0 ? 0 : 1;
}

const notaryStatementMessage =
  "The server made this statement about its own data. If it is lost, repeat the action, or ask for a new extract.";

/** The notary's own events are not resubmitted: the log would then claim an action that the notary has no record of. */
function isNotaryStatement({ contentType = "", extract }: Statement): boolean {
  return (
    extract !== undefined || /^application\/vnd\.attestry\.(custody|action|register-|succession)/.test(contentType)
  );
}
