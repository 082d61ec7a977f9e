/** `monitor --notify`: posts reports to a webhook. */
import { join } from "node:path";
import { AttestryError, encodeNote } from "@attestry/core";
import { type Outbox, startOutbox } from "@attestry/core/internal/outbox";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import { asAttestryError } from "../file-errors.ts";
import { type Output, printError } from "../terminal/output.ts";
import { parseReport, readNote } from "./monitor-report.ts";
import type { MonitorStateFile } from "./monitor-state.ts";

/** Parses the webhook's address. It often contains a secret, so the error does not repeat it. @throws USAGE */
export function parseWebhookUrl(option: string | undefined): URL | undefined {
  const text = option || process.env["ATTESTRY_NOTIFY"];
  if (!text) return undefined;
  const url = URL.parse(text);
  if (url !== null && /^https?:$/.test(url.protocol) && url.username + url.password === "") return url;
  throw new AttestryError(
    "USAGE",
    "--notify takes a URL like https://chat.example.gov/hooks/…, without a user name or password.",
  );
}

const maxFailures = 3;

/**
 * Posts the state's unsent reports in the background. A refused report does not hold up later ones, but after a few
 * failures nothing is sent until `retryNow`.
 */
export function createNotifier(webhook: URL, reportsFolder: string, state: MonitorStateFile, output: Output): Outbox {
  const failedNames = new Set<string>();
  const nextReports = (): string[] =>
    failedNames.size < maxFailures ? state.saved.unsent.filter((name) => !failedNames.has(name)).slice(0, 1) : [];
  async function send(name: string): Promise<void> {
    failedNames.add(name); // also if the state cannot be written
    const error = await postReport(webhook, join(reportsFolder, name)).then(() => undefined, asAttestryError);
    const remaining = state.saved.unsent.filter((unsentName) => unsentName !== name);
    state.update({ unsent: error?.facts.retry ? [...remaining, name] : remaining });
    if (!error?.facts.retry) failedNames.delete(name);
    if (error !== undefined) throw error;
  }
  function retryDelayAfter(error: unknown): number {
    printError(asAttestryError(error), output);
    return 0;
  }
  const outbox = startOutbox({ takeDueItems: nextReports }, send, {
    name: "posting reports",
    backoffMs: retryDelayAfter,
  });
  return {
    ...outbox,
    retryNow() {
      failedNames.clear();
      outbox.retryNow();
    },
  };
}

/**
 * Resolves when the receiver has accepted the report.
 * @throws UNAVAILABLE_SERVER; USAGE_FILE, MALFORMED_NOTE for the file
 */
async function postReport(webhook: URL, path: string): Promise<void> {
  const note = readNote(path);
  const report = parseReport(note);
  if (report === undefined) throw new AttestryError("USAGE_FILE", `${path} is not a report.`);
  const { url, verdict, findings, entries } = report;
  // Chat programs render markup in `text`, so it must contain nothing that the notary or an issuer wrote.
  const kinds = [...new Set(findings.map(({ kind }) => kind))].join(", ") || "none";
  const text = `Monitor of ${url}: ${verdict}. Findings: ${kinds}. Entries under watched names: ${entries.length}. Report: ${path}`;
  const body = JSON.stringify({ text, report, signed: encodeNote(note) });
  const headers = { "content-type": "application/json" };
  const createError = (problem: string): AttestryError =>
    new AttestryError(
      "UNAVAILABLE_SERVER",
      `The webhook at ${webhook.host} ${problem} The next pass sends ${path} again.`,
    );
  const response = await fetch(webhook, {
    method: "POST",
    headers,
    body,
    redirect: "manual",
    signal: AbortSignal.timeout(30_000),
  }).catch((cause: unknown) => {
    throw createError(describeConnectionFailure(cause));
  });
  await response.body?.cancel().catch(() => {}); // harmless: clean-up
  if (!response.ok) throw createError(`answered with status ${response.status}.`);
}
