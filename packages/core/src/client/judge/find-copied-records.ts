/**
 * Finds traces of the original in a PDF without a proof: the address that was printed on it, or a seal that no longer
 * matches. Anybody can put either into any file, so neither ever affects the verdict.
 */
import type { PaperLink } from "../../document/paper-address.ts";
import { findAddresses } from "../../document/pdf/find-addresses.ts";
import { listSeals } from "../../document/sealed-pdf.ts";
import { isAttestryError } from "../../errors.ts";
import { fallbackIf } from "../../fallback.ts";
import { checkNotary } from "../check-notary.ts";
import { collectEntries } from "../find-entries.ts";
import { conclude } from "./conclude.ts";
import { judge } from "./judge-proof.ts";
import type { CopiedRecord, JudgeContext, JudgeResult } from "./judge-types.ts";
import type { ReadPdf } from "./read-content.ts";
import { isGenuine } from "./verdict-precedence.ts";

/** The most records that are reported. */
const maxRecords = 8;
/** The most entries that are reported for each record. */
const maxEntries = 4;

export async function findCopiedRecords(readPdf: ReadPdf, context: JudgeContext): Promise<CopiedRecord[]> {
  const traces = await readPdf((pdf) => {
    const links = new Map<string, PaperLink>();
    for (const link of findAddresses(pdf)) if (links.set(link.address, link).size === maxRecords) break;
    return {
      links: [...links.values()],
      proofs: (listSeals(pdf, "any") ?? []).slice(0, maxRecords).map(({ proof }) => proof),
    };
  });
  const recordsBySubject = new Map<string, CopiedRecord>();
  for (const proof of traces?.proofs ?? []) {
    const entries = await toCopiedEntries(await judge({ proof }, context), context);
    const subject = entries[0]?.report.statement?.subject;
    if (subject !== undefined) recordsBySubject.set(subject, { subject, entries });
  }
  const links = traces?.links ?? [];
  for (const { subject, address } of links.filter(({ kind }) => kind === "sealed")) {
    const entries = recordsBySubject.get(subject)?.entries ?? (await fetchRecordEntries(subject, context));
    recordsBySubject.set(subject, { subject, address, entries });
  }
  // Every copy of a register's record has an entry of its own, so only the record's page tells its status.
  const officePapers = links
    .filter(({ kind }) => kind !== "sealed")
    .map(({ kind, subject, address }) => ({
      subject: kind === "entry" ? `entry ${subject}` : subject,
      address,
      entries: [],
    }));
  return [...recordsBySubject.values(), ...officePapers];
}

async function toCopiedEntries(result: JudgeResult, context: JudgeContext): Promise<CopiedRecord["entries"]> {
  if (!isGenuine(result)) return [];
  const { outcome, report, standing } = await conclude({ claims: [{ kind: "named", result }] }, context, {});
  if (report === undefined) return [];
  if (outcome === "revoked" || outcome === "superseded" || outcome === "issuer_revoked")
    return [{ status: outcome, standing, report }];
  return [{ status: standing.state === "in_force" ? "in_force" : "unknown", standing, report }];
}

/** The newest PDFs under a record number. Nothing tells which of them the copy was made from. */
async function fetchRecordEntries(subject: string, context: JudgeContext): Promise<CopiedRecord["entries"]> {
  const { reached: connection, isTrusted } = checkNotary(await context.reach?.(), context.pins, context.trust);
  if (connection === undefined || "error" in connection || !isTrusted) return [];
  const { entries } = await collectEntries(connection.notary, { subject }, 64).catch(
    fallbackIf(isAttestryError, { entries: [] }),
  );
  const copiedEntries: CopiedRecord["entries"][number][] = [];
  for (const { index, relation, contentType } of entries)
    if (copiedEntries.length < maxEntries && contentType === "application/pdf" && relation?.kind !== "revokes")
      copiedEntries.push(...(await toCopiedEntries(await judge({ record: index }, context), context)));
  return copiedEntries.filter(({ report }) => report.statement?.subject === subject);
}
