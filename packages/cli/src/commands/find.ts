/** `attestry find`: searches the notary's entries by content, issuer, record or time. */

import { statSync } from "node:fs";
import { AttestryError, decodeHex, encodeHex, sha256, spellingsOf } from "@attestry/core";
import { collectEntries, createNotaryClient, type EntryQuery, type EntrySummary } from "@attestry/core/client";
import { v } from "@attestry/core/internal/schema";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { createErrnoError, notAFileCode } from "../file-error-codes.ts";
import { fileError } from "../file-errors.ts";
import { hashFile } from "../files/hash-file.ts";
import { readSealedPdf } from "../files/read-pdf.ts";
import { saveCopy, writeFileAtomic } from "../files/write-file.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { checkText, parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { parseTime } from "../settings/parse-time.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";
import { type Output, quotePath, sanitize } from "../terminal/output.ts";
import { formatNumber } from "../terminal/progress.ts";
import { checkServedProof, createRefusalError, reachPinnedLog } from "../trust/served-proof.ts";

const flags = {
  "--issuer <name>": "by this issuer",
  "--subject <id>": "with this record number",
  "--from <time>": "registered at or after this time, e.g. 2026-11-22 or 2026-11-22T10:30:00Z",
  "--to <time>": "registered before this time; a date means to its end (UTC)",
  "--limit <n>": { help: "show at most this many", defaultValue: "100" },
  "--save <file>":
    "write a proof file: of a file's oldest entry that is not revoked, otherwise of the newest entry found; an existing file is kept as FILE.1",
  ...serverFlag,
  "--data <dir>": "the data folder whose server is the default for --server",
  "--json": "print one JSON object with the entries",
};

type Options = OptionsOf<typeof flags>;

/** The most entries with the same hash that are read to find the oldest. */
const maxEntriesOfFile = 10_000;

export function configure(command: Command): void {
  command
    .description(
      "Searches the server's entries. Needs no account. The results are the server's claims; to prove one, use verify.",
    )
    .argument("[what]", "a file, or a SHA-256 hash in hexadecimal");
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry find deed.pdf": "has this content been notarized, by whom, and when?",
    "attestry find deed.pdf --save deed.pdf.proof": "get a lost proof again",
    "attestry find --issuer https://clerk.example.gov --from 2026-11-01 --to 2026-11-30":
      "an issuer's entries of one month",
  });
  addExitCodesHelp(command, "0 found · 1 nothing found · 3 the server cannot be reached");
  addNotesHelp(command, [
    "--save refuses a proof that the log's pinned keys have not signed, or that is of another file, issuer or record.",
    "--save cannot recover a recording's signed segments or an extract's history. Restore such a proof from a backup.",
  ]);
  setAction(command, find);
}

async function find({ output }: CommandContext, options: Options, target: string | undefined): Promise<ExitCode> {
  const limit = parseWholeNumber(options.limit, "--limit", 1, 1_000_000);
  const queries = await buildQueries(options, target);
  const url = serverUrl(options.server);
  const notary = createNotaryClient(notaryClientOptions(url));
  const isRestoring = target !== undefined && options.save !== undefined;
  const fetchLimit = isRestoring ? Math.max(limit, maxEntriesOfFile) : limit;
  const pages = await Promise.all(queries.map((query) => collectEntries(notary, query, fetchLimit)));
  const allEntries = pages.flatMap(({ entries }) => entries).sort((a, b) => b.index - a.index);
  const entries = allEntries.slice(0, limit);
  const hasMore = allEntries.length > limit || pages.some((page) => page.more);
  const saveNote =
    options.save === undefined
      ? undefined
      : await saveProof(chooseEntryToSave(allEntries, isRestoring), queries, options, options.save);
  output.printJson({ entries, more: hasMore });
  for (const entry of entries) printEntry(entry, output);
  if (hasMore) output.note(`There are more. Use a --limit above ${formatNumber(limit)} to see them.`);
  if (entries.length === 0) output.line("The server has no such entry.");
  if (entries.length === 0 && options.subject && !output.json)
    for (const number of await findSimilarNumbers(url, options.subject))
      output.line(`It has a similar record number: attestry find --subject ${sanitize(quotePath(number))}`);
  if (saveNote !== undefined) output.note(saveNote);
  if (isRestoring && allEntries.length > 1)
    output.note("To save another entry, add --issuer, --subject, --from or --to.");
  return entries.length === 0 ? 1 : 0;
}

/**
 * Chooses the entry whose proof is saved. Revocations are avoided: they have the file's hash too, but do not vouch for
 * the file. A lost proof is restored from the oldest entry in force, because that has the earliest time, and any issuer
 * can register a copy later.
 * @param entries newest first
 */
function chooseEntryToSave(entries: readonly EntrySummary[], isRestoring: boolean): EntrySummary | undefined {
  const nonRevocations = entries.filter(({ relation }) => relation?.kind !== "revokes");
  const revokedOrSupersededHashes = new Set(entries.map(({ relation }) => relation?.target));
  const oldest = isRestoring
    ? nonRevocations.findLast(({ leafHash }) => !revokedOrSupersededHashes.has(leafHash))
    : undefined;
  return oldest ?? nonRevocations[0] ?? entries[0];
}

/** Writes the entry's proof to `path`, and returns a note for the user. Does nothing if there is no entry. */
async function saveProof(
  entry: EntrySummary | undefined,
  queries: readonly EntryQuery[],
  options: Options,
  path: string,
): Promise<string | undefined> {
  if (entry === undefined) return undefined;
  const proof = await fetchProof(entry, queries, options);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === false)
    throw fileError(createErrnoError(notAFileCode), path, "written");
  const backupPath = saveCopy(path);
  writeFileAtomic(path, proof);
  const note = `Wrote the proof of entry ${entry.index} to ${path}.`;
  return backupPath === undefined ? note : `${note} The earlier file is kept as ${backupPath}.`;
}

/** @throws VERIFY_DIGEST unless the proof is of the entry as it is listed, and that entry is one that was searched for */
async function fetchProof(listed: EntrySummary, queries: readonly EntryQuery[], options: Options): Promise<Uint8Array> {
  const log = await reachPinnedLog(options);
  const proof = await log.notary.proofFile(listed.index);
  const { entry, statement } = await checkServedProof(proof, {}, log, `entry ${listed.index}`);
  const { digest, issuer, subject } = statement;
  const hash = encodeHex(digest);
  const isAsListed = entry.index === listed.index && hash === listed.hash && issuer === listed.issuer;
  const isSearchedFor = queries.some(
    (query) =>
      encodeHex(query.digest ?? digest) === hash &&
      (query.issuer ?? issuer) === issuer &&
      (query.subject ?? subject) === subject,
  );
  if (isAsListed && isSearchedFor) return proof;
  throw createRefusalError(`Its proof of entry ${listed.index} is not of what you searched for.`);
}

/** One query for each spelling in which the record number may have been registered. */
async function buildQueries(options: Options, target: string | undefined): Promise<EntryQuery[]> {
  const { issuer, subject, from, to } = options;
  checkText("--issuer", issuer);
  checkText("--subject", subject);
  if (target === undefined && !issuer && !subject && !from && !to) {
    throw new AttestryError(
      "USAGE",
      "Specify what to search for: a file, a hash, --issuer, --subject, --from or --to.",
    );
  }
  const query = {
    ...(target === undefined ? {} : { digest: await resolveDigest(target) }),
    ...(issuer === undefined ? {} : { issuer }),
    ...(from === undefined ? {} : { from: parseTime(from, "--from") }),
    ...(to === undefined ? {} : { to: parseTime(to, "--to", secondsPerDay) }),
  };
  return subject === undefined ? [query] : spellingsOf(subject).map((spelling) => ({ ...query, subject: spelling }));
}

const searchResponseSchema = v.object({ entries: v.array(v.object({ subject: v.optional(v.string()) })) });

/**
 * Similar record numbers, from the portal's search, which ignores leading zeros and case. Empty if the notary lacks
 * that search.
 */
async function findSimilarNumbers(url: string, subject: string): Promise<string[]> {
  try {
    const address = `${url.replace(/\/$/, "")}/v1/search?${new URLSearchParams({ subject })}`;
    const response = await fetch(address, { redirect: "error", signal: AbortSignal.timeout(30_000) });
    const { entries } = v.parse(searchResponseSchema, await response.json());
    return [...new Set(entries.flatMap((entry) => entry.subject ?? []))]
      .filter((number) => number !== subject)
      .slice(0, 5);
  } catch {
    return []; // harmless: optional
  }
}

async function resolveDigest(target: string): Promise<Uint8Array> {
  const hash = target.toLowerCase().replace(/^sha256:/, "");
  const exists = statSync(target, { throwIfNoEntry: false }) !== undefined;
  if (!exists && /^[0-9a-f]{64}$/.test(hash)) return decodeHex(hash);
  const sealedPdf = exists ? readSealedPdf(target) : undefined;
  if (sealedPdf !== undefined) return sha256(sealedPdf.original);
  if (exists) return (await hashFile(target)).digest;
  const message = `"${target}" is neither an existing file nor a SHA-256 hash (64 hexadecimal digits). For a record number, use --subject.`;
  throw new AttestryError("USAGE_FILE", message, { data: { path: target } });
}

function printEntry(entry: EntrySummary, output: Output): void {
  output.line(output.style("bold", sanitize(`entry ${entry.index}, registered ${entry.registeredAt}`)));
  const rows: [string, string | undefined][] = [
    ["status", entry.status?.replace("_", " ")],
    ["hash", entry.hash],
    ["signed by", entry.issuer],
    ["signed at", entry.issuedAt === undefined ? "not stated" : `${entry.issuedAt} (signer's clock)`],
    ["record", entry.subject],
    ["media type", entry.contentType],
    [
      entry.relation?.kind ?? "",
      entry.relation && `entry with leaf hash ${entry.relation.target}: ${entry.relation.reason}`,
    ],
  ];
  for (const [name, text] of rows) if (text !== undefined) output.line(sanitize(`  ${name.padEnd(12)}${text}`));
}
