/** Tells a verifier whose trust file differs from the notary's present one. The verdict stays as it is. */
import { existsSync, realpathSync } from "node:fs";
import { isAttestryError, type Trust } from "@attestry/core";
import type { ConnectedNotary } from "@attestry/core/client/judge";
import {
  describeTrustDifference,
  fetchPublishedTrust,
  findOutdatedTrust,
  isDroppedWitness,
  type OutdatedTrust,
  type PublishedTrust,
} from "@attestry/core/internal/published-trust";
import type { FileReport } from "@attestry/core/internal/report";
import { defaultProofPath } from "../files/proof-location.ts";
import { quotePath } from "../terminal/output.ts";

const timeoutMs = 10_000;

/** The file is read once for all the documents of a run. */
const publishedByConnection = new WeakMap<ConnectedNotary, Promise<PublishedTrust>>();

export async function withOutdatedTrust(
  report: FileReport,
  trust: Trust,
  connection: ConnectedNotary,
): Promise<FileReport> {
  const published =
    publishedByConnection.get(connection) ?? fetchPublishedTrust({ url: connection.url, timeout: timeoutMs });
  publishedByConnection.set(connection, published);
  try {
    const outdatedTrust = findOutdatedTrust(trust, await published);
    const lacksWitness = report.checks.some(({ name, status }) => name === "witnesses" && status === "unknown");
    const sentences = outdatedTrust ? ["Your trust file may be outdated: the server publishes another."] : [];
    if (report.verdict === "incomplete" && lacksWitness)
      sentences.push(
        `${outdatedTrust ? "If you keep yours, try" : "Try"} again later. If a cosignature stays missing, ask ${nameWitnesses(trust)} why.`,
      );
    return { ...report, summary: [report.summary, ...sentences].join(" "), ...(outdatedTrust && { outdatedTrust }) };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const remedy = "The server's present trust file could not be read, so ask the agency whether yours is outdated.";
    return { ...report, summary: `${report.summary} ${remedy}` };
  }
}

function nameWitnesses({ witnesses, runBy = [] }: Trust): string {
  const names = witnesses.map(({ name }) => runBy.find(({ signers }) => signers.includes(name))?.organization ?? name);
  return new Intl.ListFormat("en", { type: "disjunction" }).format(new Set(names));
}

/** The command has no fingerprint filled in: one that comes from the notary itself would confirm nothing. */
export function formatOutdatedTrust({ outdatedTrust, asked }: FileReport, path: string): string[] {
  if (outdatedTrust === undefined) return [];
  const { fingerprint, differences } = outdatedTrust;
  const server = asked === undefined || asked.source === "trust_file" ? "" : ` --server ${asked.url}`;
  const isSealed = hasProof(path);
  const remedy = isSealed
    ? "copy this file to another folder, update the copy, and verify with that"
    : "replace your file, and verify again";
  return [
    "",
    `The trust file that the server publishes now differs from ${path}:`,
    ...formatDifferences(differences),
    `Its fingerprint is ${fingerprint}.`,
    "If you chose those differences yourself, keep your file: replacing it undoes them.",
    `If the agency has announced that fingerprint elsewhere, ${remedy}:`,
    `  attestry trust update ${isSealed ? "COPY" : quotePath(path)}${server} --fingerprint ANNOUNCED`,
  ];
}

/** A trust file with a proof, as in a court package, would count as altered after an update. */
export function hasProof(path: string): boolean {
  return existsSync(path) && existsSync(defaultProofPath({ path: realpathSync(path) }));
}

export function formatDifferences(differences: OutdatedTrust["differences"]): string[] {
  const caution = "Ask that witness whether this is right: an agency that rewrites its log would drop its witness too.";
  return [
    ...differences.map((difference) => `  - ${describeTrustDifference(difference)}`),
    ...(differences.some(isDroppedWitness) ? [caution] : []),
  ];
}
