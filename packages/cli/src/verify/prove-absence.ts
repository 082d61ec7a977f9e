/** `attestry proof absence`: proves that a register has no such record. */
import { AttestryError, type Verdict, verifyRecordStatus } from "@attestry/core";
import { checkNotary, reachNotary } from "@attestry/core/client/judge";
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

/** @throws USAGE, USAGE_FILE, UNAVAILABLE_* */
export async function proveAbsence(name: RecordName, options: AbsenceOptions, output: Output): Promise<ExitCode> {
  if (name.record !== name.record.trim()) {
    const message = `The number "${name.record}" begins or ends with a space, so the proof would not be about "${name.record.trim()}". Remove the space.`;
    throw new AttestryError("USAGE", message);
  }
  const trustFile = options.trust === undefined ? undefined : readTrust(options.trust);
  const connection = options.proof === undefined ? await reachNotary({ url: serverUrl(options.server) }) : undefined;
  if (connection !== undefined && "error" in connection) throw connection.error;
  const { trust: known } = checkNotary(connection, loadPinStore(dataFolder(options.data)), trustFile);
  // Another pinned log can truly prove that it lacks the record, which says nothing of the notary that was asked.
  const logs = known.logs.filter(({ origin }) => connection === undefined || origin === connection.status.origin);
  const trust = trustFile === undefined ? { ...known, logs } : known;
  const proof = (await connection?.notary.recordStatusProof(name)) ?? readBytes(options.proof as string);
  const { verdict, summary, checks, currentAsOf } = await verifyRecordStatus({ ...name, proof, trust });
  if (options.out !== undefined && verdict === "verified") writeFileAtomic(options.out, proof, { durable: true });
  const displayVerdict = verdict === "superseded" ? "exists" : verdict;
  output.printJson({
    ...name,
    verdict: displayVerdict,
    summary,
    currentAsOf: currentAsOf && formatIsoTime(currentAsOf),
    checks,
  });
  output.line(sanitize(`${headlines[verdict] ?? "? cannot tell"}. ${summary} [${checks[0]?.trust}]`));
  return exitCodeByVerdict[verdict];
}
