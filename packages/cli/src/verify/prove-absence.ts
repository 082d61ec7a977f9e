/** `attestry proof absence`: proves that a register has no such record. */
import { isAttestryError, type RecordStatusReport, type Trust, type Verdict, verifyRecordStatus } from "@attestry/core";
import { type ConnectedNotary, checkNotary, reachNotary } from "@attestry/core/client/judge";
import { formatIsoTime } from "@attestry/core/internal/report";
import type { RecordName } from "@attestry/core/map";
import type { ExitCode } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { dataFolder, readBytes, serverUrl } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { readTrust } from "../trust/read-trust.ts";
import { exitCodeByVerdict } from "./judge-exhibit.ts";

export interface AbsenceOptions {
  readonly out?: string;
  readonly proof?: string;
  readonly trust?: string;
  readonly server?: string;
  readonly data?: string;
}

const headlines: { readonly [verdict in Verdict]?: string } = {
  verified: "✓ no such record",
  superseded: "✗ THE RECORD EXISTS",
  untrusted: "✗ NOT TRUSTED",
  invalid: "✗ INVALID PROOF",
};

const otherSpellingsText = "Other spellings, such as with leading zeros, were not checked.";

/**
 * A proof covers one spelling of the number. Only the agency's server can rule out the others, which it does before it
 * gives a proof.
 * @throws USAGE_FILE, UNAVAILABLE_*
 */
export async function proveAbsence(name: RecordName, options: AbsenceOptions, output: Output): Promise<ExitCode> {
  const isSaved = options.proof !== undefined;
  const answer = isSaved ? await checkSavedProof(name, options.proof, options) : await askServer(name, options);

  const { verdict, summary, checks, currentAsOf } = answer;
  output.printJson({
    ...name,
    verdict: verdict === "superseded" ? "exists" : verdict,
    ...(verdict === "verified" && { otherSpellingsChecked: !isSaved }),
    summary,
    currentAsOf: currentAsOf && formatIsoTime(currentAsOf),
    checks,
  });
  const headline = isSaved && verdict === "verified" ? "✓ no record with exactly this spelling" : headlines[verdict];
  output.line(sanitize(`${headline ?? "? cannot tell"}. ${summary} [${checks[0]?.trust ?? "the server's word"}]`));
  return exitCodeByVerdict[verdict];
}

async function checkSavedProof(name: RecordName, path: string, options: AbsenceOptions): Promise<RecordStatusReport> {
  const report = await verifyRecordStatus({ ...name, proof: readBytes(path), trust: loadTrust(options) });
  return report.verdict === "verified" ? { ...report, summary: `${report.summary} ${otherSpellingsText}` } : report;
}

async function askServer(name: RecordName, options: AbsenceOptions): Promise<RecordStatusReport> {
  const connection = await reachNotary({ url: serverUrl(options.server) });
  if ("error" in connection) throw connection.error;
  const trust = loadTrust(options, connection);

  let proof: Uint8Array;
  try {
    proof = await connection.notary.recordStatusProof(name);
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
    return { verdict: "superseded", summary: error.message, checks: [] };
  }

  const report = await verifyRecordStatus({ ...name, proof, trust });
  if (report.verdict !== "verified") return report;
  if (options.out !== undefined) writeFileAtomic(options.out, proof, { durable: true });
  if (connection.mirror === undefined) return report;

  const summary = `${report.summary} ${otherSpellingsText} A mirror cannot check them, so ask the agency's server.`;
  return { ...report, verdict: "incomplete", summary };
}

function loadTrust(options: AbsenceOptions, connection?: ConnectedNotary): Trust {
  const trustFile = options.trust === undefined ? undefined : readTrust(options.trust);
  const { trust } = checkNotary(connection, loadPinStore(dataFolder(options.data)), trustFile);
  if (trustFile !== undefined || connection === undefined) return trust;

  // Another pinned log can truly prove that it lacks the record, which says nothing of the notary that was asked.
  return { ...trust, logs: trust.logs.filter(({ origin }) => origin === connection.status.origin) };
}
