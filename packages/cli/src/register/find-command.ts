/** `attestry register find`: searches for records by free text, or by a whole name or parcel number. */

import { AttestryError } from "@attestry/core";
import type { FoundRecord, LostNumbers, SearchFilter } from "@attestry/core/client";
import { poll } from "@attestry/core/internal/every";
import { describeVoid, removedState } from "@attestry/core/internal/register";
import type { Command } from "commander";
import { type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator-token.ts";
import { parseWholeNumber } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { printLostNumbers } from "./lost-numbers.ts";
import { addReaderKeyOptions, connectReader, type ReadingOptions } from "./party-session.ts";
import { printPending } from "./print-application.ts";
import { findProfile } from "./profile-commands.ts";
import { addRegisterOptions, createRoleClient } from "./register-client.ts";

interface FindOptions extends ReadingOptions, Omit<SearchFilter, "most"> {
  readonly most?: string;
  readonly holder?: string;
  readonly parcel?: string;
}

interface SearchResult {
  readonly records: readonly (Pick<FoundRecord, "number" | "about" | "matches" | "voidedBy" | "isUnderReview"> &
    Partial<Pick<FoundRecord, "state">>)[];
  readonly more?: boolean | undefined;
  readonly unpublished?: boolean | undefined;
  readonly lost?: readonly LostNumbers[] | undefined;
}

export function addFind(command: Command): void {
  const findCommand = addReaderKeyOptions(addAdministratorOptions(addRegisterOptions(command.command("find"))));
  findCommand.argument("[words...]", "a number, or words of a place, a name or a date");
  findCommand.description(
    "Finds records, also by names that they once had. Names and dates are found only for those who may see them.",
  );
  findCommand.option("--holder <name>", "instead of words: all records of the holder with this whole name");
  findCommand.option("--parcel <number>", "instead of words: all records with exactly this parcel");
  findCommand.option("--role <role>", "only names in this role: holder, a kind of entry such as mortgage, or a field");
  findCommand.option("--kind <kind>", "only records with a change of this type, or of this kind");
  findCommand.option("--from <day>", "only records with a change on or after this day, like 2026-01-31");
  findCommand.option("--to <day>", "only records with a change on or before this day");
  findCommand.option("--most <count>", "how many records to list, up to 1000 (default: 50)");
  addExamplesHelp(findCommand, {
    "attestry register find land Moreau": "by a surname",
    "attestry register find land Savings --role mortgage --from 2026-01-01": "a lender, past or present",
    "attestry register find land Mill Lane": "by part of an address",
    "attestry register find births Diaz 2026-11-02": "a child, by its name or a parent's, and its date of birth",
  });
  setAction<FindOptions>(findCommand, ({ output }, options, register, words) =>
    findRecords(register as string, (words as readonly string[]).join(" ").trim(), options, output),
  );
}

async function findRecords(register: string, text: string, options: FindOptions, output: Output): Promise<ExitCode> {
  const { holder, parcel, role, kind, from, to } = options;
  const limit = options.most === undefined ? undefined : parseWholeNumber(options.most, "--most", 1, 1000);
  const isSearch = (text || (role ?? kind ?? from ?? to)) !== undefined;
  if ([holder, parcel, isSearch || undefined].filter((item) => item !== undefined).length !== 1)
    throw new AttestryError("USAGE", "Give --holder or --parcel, and not both; or give words to search for.");
  const client = await connectReader(options, output);
  const filter = { role, kind, from, to, most: limit } as SearchFilter;
  const search = async (): Promise<SearchResult> => {
    if (isSearch) return waitForIndex(() => client.lookUp(register, text, filter), output);
    const exactValue = holder === undefined ? { parcel: parcel ?? "" } : { holder };
    const numbers = await createRoleClient(options).find(register, exactValue);
    return { records: numbers.map((number) => ({ number })) };
  };
  const { records, more: hasMore, lost = [], unpublished } = await search();
  // What the public applies for, such as the declaration of a birth, has no record until it is accepted.
  const { steps = {} } = (text === "" ? undefined : await findProfile(client, register)) ?? {};
  const { applications: pendingApplications = [] } = Object.values(steps).some((item) => item.offered)
    ? await client.applications(register, { q: text })
    : {};
  output.printJson({
    records: records.map(({ number }) => number),
    ...(hasMore && { more: hasMore }),
    ...(lost.length > 0 && { lost }),
    ...(unpublished && { unpublished }),
    ...(pendingApplications.length > 0 && { pending: pendingApplications }),
  });
  for (const { number, about = [], matches = [], voidedBy, state, isUnderReview } of records) {
    const extraMatches = matches.filter(({ name }) => !about.includes(name));
    const matchTexts = extraMatches.map(({ name, role, isFormer }) => `${name} (${isFormer ? "former " : ""}${role})`);
    const marks = voidedBy === undefined ? [] : [describeVoid(voidedBy, "en")];
    if (isUnderReview) marks.push("(under review)");
    if (state === removedState) marks.push("(removed)");
    output.line(sanitize([number, ...about, ...matchTexts, ...marks].join("  ")));
  }
  if (hasMore) output.note("There may be more. Add words or a filter, or list more with --most.");
  const isEmpty = records.length + pendingApplications.length === 0;
  if (unpublished) output.line("This register gives the public proofs only, and cannot be searched. Ask the agency.");
  else if (isEmpty) output.line("No records found.");
  if (isEmpty && text !== "") output.note("Names and dates are found only for those who may see them.");
  printLostNumbers(lost, output);
  printPending(pendingApplications, output);
  return isEmpty ? 1 : 0;
}

/** Asks again until the notary has indexed the registers, as after an import or an erasure. */
export async function waitForIndex<T extends { readonly incomplete?: boolean | undefined }>(
  query: () => Promise<T>,
  output: Output,
): Promise<T> {
  const response = await query();
  if (response.incomplete !== true) return response;
  output.note("Waiting for the server to index the register…");
  return poll(query, ({ incomplete }) => incomplete !== true, 1000);
}
