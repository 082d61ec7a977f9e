/** Lists, exports and changes the objects in a notary's vault. Messages call them records. */
import { existsSync, statSync } from "node:fs";
import { AttestryError, decodeHex, isAttestryError, spellingsOf } from "@attestry/core";
import {
  type Notes,
  type ObjectQuery,
  recordClassName,
  type VaultClient,
  type VaultObject,
} from "@attestry/core/client";
import { formatSize } from "@attestry/core/internal/units";
import type { ExitCode } from "../command.ts";
import { receiveFile } from "../files/receive-file.ts";
import { checkFormat, checkText, parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { resolveObjectRef } from "../settings/object-ref.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { createProgress, formatNumber } from "../terminal/progress.ts";
import { exitCodeOf } from "../verify/judge-exhibit.ts";
import { formatVerdictLines } from "../verify/report-text.ts";
import { checkObjectHash } from "./check-object-hash.ts";
import { judgeObject } from "./judge-object.ts";
import { connectVault, type VaultOptions } from "./vault-options.ts";

/** A change of one object, such as a hold or an erasure. */
export type RecordChange = (
  vault: VaultClient,
  ref: string,
  options: VaultOptions,
) => Promise<VaultObject & { readonly notes?: Notes }>;

/** Records as the user named them, or a case. */
export type ChangeTarget = readonly string[] | { readonly case: string };

export async function listRecords(options: VaultOptions, ref: string | undefined, output: Output): Promise<ExitCode> {
  const limit = parseWholeNumber(options.limit, "--limit", 1, 1_000_000);
  const vault = connectVault(options, "a token with the role reader");
  const resolvedRef = ref === undefined ? undefined : await resolveObjectRef(ref);
  const { subject, recordClass, state } = options;
  const { case: caseNumber, text, officer, device, from, to, disposal } = options;
  const searchFilters = Object.entries({ case: caseNumber, text, officer, device, from, to }).filter(
    ([, value]) => value !== undefined,
  );
  for (const [name, value] of searchFilters) checkText(`--${name}`, value);
  for (const day of [from, to])
    if (day !== undefined && !/^\d{4}-\d\d-\d\d$/.test(day))
      throw new AttestryError("USAGE", `--from and --to take a day like 2026-12-18, not "${day}".`);
  if (disposal !== undefined && disposal !== "due" && disposal !== "approved")
    throw new AttestryError("USAGE", `--disposal takes due or approved, not "${disposal}".`);
  checkText("--subject", subject);
  checkFormat("--record-class", recordClass, recordClassName);
  if (state !== undefined && state !== "whole" && state !== "erased")
    throw new AttestryError("USAGE", `--state takes whole or erased, not "${state}".`);
  const query: ObjectQuery = {
    ...Object.fromEntries(searchFilters),
    ...((from ?? to) !== undefined && { timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone }),
    ...(disposal !== undefined && { disposal }),
    ...(recordClass === undefined ? {} : { recordClass }),
    ...(state === undefined ? {} : { state }),
    ...(resolvedRef?.length === 64 ? { hash: decodeHex(resolvedRef.toLowerCase()) } : {}),
  };
  const records: VaultObject[] = resolvedRef?.length === 26 ? [await vault.object(resolvedRef)] : [];
  if (resolvedRef?.length !== 26) {
    const queries =
      subject === undefined ? [query] : spellingsOf(subject).map((spelling) => ({ ...query, subject: spelling }));
    for (const variant of queries)
      if (records.length < limit) records.push(...(await findAll(vault, variant, limit - records.length)));
  }
  // Notes cost one request per object, so they are shown only for searches that concern them.
  const showsNotes = (resolvedRef ?? caseNumber ?? text ?? officer) !== undefined;
  for (const object of records)
    printRecord(
      object,
      output,
      showsNotes && object.state === "whole" ? (await vault.label(object.id)).notes : undefined,
    );
  if (records.length === 0) output.line("There is no such stored file.");
  if (records.length === limit)
    output.note(`There may be more. Use a --limit above ${formatNumber(limit)} to see them.`);
  return records.length === 0 && resolvedRef !== undefined ? 1 : 0;
}

export async function findAll(vault: VaultClient, query: ObjectQuery, limit: number): Promise<VaultObject[]> {
  const records: VaultObject[] = [];
  let cursor: string | undefined;
  do {
    const page = await vault.find({
      ...query,
      limit: Math.min(200, limit - records.length),
      ...(cursor && { cursor }),
    });
    records.push(...page.objects);
    cursor = page.next;
  } while (cursor !== undefined && records.length < limit);
  return records;
}

export async function exportRecord(options: VaultOptions, ref: string, output: Output): Promise<ExitCode> {
  const { out, purpose } = options;
  checkText("--purpose", purpose);
  const vault = connectVault(options);
  if (existsSync(out)) {
    throw new AttestryError("CONFLICT_EXISTS", `${out} already exists, and is not replaced.`, {
      data: { path: out },
    });
  }
  const resolvedRef = await resolveObjectRef(ref);
  const object = await vault.object(resolvedRef);
  if (object.hash !== resolvedRef) await checkObjectHash(vault, object, options);
  const progress = createProgress("Exporting", !output.json);
  progress.setTotal(1, object.size);
  try {
    const content = await vault.export(object.id, purpose).catch((error: unknown) => {
      if (!isAttestryError(error) || error.data["fault"] !== "unseen") throw error;
      const page = `${serverUrl(options.server)}/vault/${object.id}`;
      const message = `Nobody has looked at this redacted copy yet. Play or show it at ${page} and run this again.`;
      throw new AttestryError("USAGE", message, { data: error.data, cause: error });
    });
    await receiveFile(out, content, object.hash, progress.addBytes);
  } finally {
    progress.finish();
  }

  const { size } = statSync(out);
  const uncheckedText = `${out} is saved, but whether it is in force could not be checked. Run attestry verify on it.`;
  const report = await judgeObject(object, options).catch((error: unknown) => {
    output.note(sanitize(uncheckedText));
    throw error;
  });
  const { verdict, standing, isReliable } = report;
  output.printJson({ ...object, size, file: out, verdict, standing, isReliable });

  const savedText = `${sanitize(out)}, ${formatSize(size)}, SHA-256 ${object.hash}`;
  output.line(isReliable ? `${output.style("green", "✓")} ${savedText}` : `Saved ${savedText}`);
  if (!isReliable)
    for (const line of formatVerdictLines(out, report, output, { level: "brief", question: "reliable" }))
      output.line(line);
  if (object.hasRedactedCopy) output.note("This is an unredacted original. A redacted copy was made of it.");
  if (object.newerCopy)
    output.note(`There is a newer redacted copy of the same original: ${sanitize(object.newerCopy)}`);

  const exitCode = exitCodeOf(report, "reliable");
  if (exitCode === 3) throw new AttestryError("UNAVAILABLE_SERVER", uncheckedText);
  return exitCode;
}

/**
 * Changes each of the named records, or each exhibit of a case. One that the vault refuses does not stop the others.
 * @throws the last refusal
 */
export async function changeRecords(
  options: VaultOptions,
  target: ChangeTarget,
  change: RecordChange,
  output: Output,
): Promise<ExitCode> {
  checkText("--order", options.order);
  checkText("--purpose", options.purpose);
  checkText("--case", options.case);
  checkFormat("--class", options.class, recordClassName);
  const vault = connectVault(options);
  const refs =
    "case" in target
      ? (await findAll(vault, target, Number.POSITIVE_INFINITY)).map(({ id }) => id)
      : await Array.fromAsync(target, (input) => resolveObjectRef(input));
  if (refs.length === 0) throw new AttestryError("NOT_FOUND", "That case has no exhibits. See: attestry vault cases");
  const refusals: AttestryError[] = [];
  for (const ref of refs)
    await changeRecord(vault, options, ref, change, output).catch((error: unknown) => {
      if (refs.length === 1 || !isAttestryError(error) || !refusalCodes.includes(error.code)) throw error;
      output.note(sanitize(`${ref}: ${error.message}`));
      refusals.push(error);
    });
  const lastRefusal = refusals.at(-1);
  if (lastRefusal === undefined) return 0;
  throw new AttestryError(
    lastRefusal.code,
    `${refusals.length} of ${refs.length} records were not changed; the others were.`,
  );
}

const refusalCodes = ["NOT_FOUND", "POLICY_RETAINED", "POLICY_ERASED", "CONFLICT_EXISTS", "UNAVAILABLE_MISMATCH"];

async function changeRecord(
  vault: VaultClient,
  options: VaultOptions,
  ref: string,
  change: RecordChange,
  output: Output,
) {
  const object = await change(vault, ref, options).catch(async (error: unknown) => {
    if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS" || ref.length !== 64) throw error;
    const { objects } = await vault.find({ hash: decodeHex(ref.toLowerCase()), state: "whole" });
    const ids = objects.map(({ id }) => id);
    const message = `Several records have this content. Name one by its id: ${ids.join(", ")}.`;
    throw new AttestryError(error.code, message, { data: { ids }, cause: error });
  });
  printRecord(object, output, object.notes);
  for (const line of describeRemaining(object)) output.note(sanitize(line));
  if (change === eraseRecord) output.note("Run attestry backup now: until then a restore brings the content back.");
  if (object.keptByStorage)
    output.note(
      "Its key is destroyed. The encrypted content is kept until the storage's retention policy ends, and then removed.",
    );
}

export const eraseRecord: RecordChange = async (vault, ref, { order, purpose, yes }) => {
  if (yes) return vault.erase(ref, order, purpose);
  const object = await vault.object(ref, { withCopies: true });
  const { id, subject, privateName, size: bytes, hash, parts = [], paper, releases } = object;
  const ownerText =
    paper === undefined ? "" : `, a document of ${describeOwner(paper)}${releases ? ", with its redacted copies" : ""}`;
  const partsText = parts.map((part) => `, and ${part.privateName ?? part.subject}`).join("");
  const message = `This would permanently erase ${id} (record ${privateName ?? subject}, ${formatSize(bytes)}, SHA-256 ${hash})${ownerText}${partsText}. Add --yes to do it.`;
  throw new AttestryError("USAGE", [message, ...describeRemaining(object)].join(" "));
};

const relationTexts = { same: "the same content", redacted: "a redacted copy", original: "the unredacted original" };

/** A register's document is stored with a salt, so no hash leads to an exhibit that has the same file. */
export const paperCopiesNote =
  "If the same file is also stored outside the register, that copy is not erased. Look for it with attestry vault list FILE.";

function describeRemaining({ remaining, paper }: VaultObject): string[] {
  const lines = (remaining?.copies ?? []).map(
    ({ id, subject, privateName, relation }) =>
      `Not erased with it: ${id} (record ${privateName ?? subject}), ${relationTexts[relation]}.`,
  );
  if (remaining !== undefined && paper !== undefined) lines.push(paperCopiesNote);
  if (remaining?.isComplete === false) lines.push("Damaged data may hide further copies. Run attestry audit.");
  return lines;
}

function describeOwner({ records }: NonNullable<VaultObject["paper"]>): string {
  return records.map(({ register, number }) => `${register}/${number}`).join(" and ") || "a register";
}

/** "Forever" is stored as the end of the year 9999, the latest time that the notary can represent. */
function describeRetention(until: string | undefined): string {
  if (until === undefined) return "";
  return Date.parse(until) >= Date.UTC(9999, 11, 31) ? ", kept forever" : `, kept until ${until}`;
}

function describeHolds({ holds, caseHolds = [] }: VaultObject): string | undefined {
  return holds.map((order) => (caseHolds.includes(order) ? `${order} (on its case)` : order)).join("; ") || undefined;
}

export function printRecord(object: VaultObject, output: Output, notes?: Notes): void {
  output.printJson({ ...object, ...(notes && { notes }) });
  output.line(output.style("bold", `object ${sanitize(object.id)}`));
  const rows: [string, string | undefined][] = [
    ["record", object.subject],
    ["name", object.privateName],
    ["SHA-256", object.hash],
    ["size", `${formatSize(object.size)}${object.contentType === undefined ? "" : `, ${object.contentType}`}`],
    ["stored", `${object.storedAt} (entry ${object.entryIndex})`],
    object.paper
      ? ["document of", describeOwner(object.paper)]
      : ["class", object.recordClass + describeRetention(object.retainUntil)],
    ["held by", describeHolds(object)],
    ["title", notes?.title],
    ["officer", notes?.officer],
    ["recorded", notes?.recorded],
    ["category", notes?.category],
    ["notes", notes?.notes?.replaceAll("\n", " ")],
    ["cases", object.cases?.map(({ number, isOpen }) => (isOpen ? number : `${number} (closed)`)).join("; ")],
    ["parts", object.parts?.map(({ subject, privateName }) => privateName ?? subject).join("; ")],
    ["part of", object.partOf],
    ["made from", object.source],
    ["redacted as", object.releases?.join("; ")],
    ["newer copy", object.newerCopy],
    ["disposal", object.disposalAt && `approved: it is erased after ${object.disposalAt}`],
    ["erased", object.erasedAt],
  ];
  for (const [name, text] of rows) if (text !== undefined) output.line(`  ${name.padEnd(12)}${sanitize(text)}`);
}
