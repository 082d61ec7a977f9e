/** `attestry register find`: searches for records by free text, or by a whole name or parcel number. */
import { AttestryError } from "@attestry/core";
import { pause } from "@attestry/core/retry";
import type { Command } from "commander";
import { action, type ExitCode } from "../command.ts";
import { examples } from "../help.ts";
import { addAdministratorOptions } from "../settings/administrator.ts";
import { type Output, plain } from "../terminal/output.ts";
import { common, withRole } from "./notary.ts";
import { addReaderKey, type ReadingOptions, readerWithKey } from "./pass.ts";
import { printPending } from "./print.ts";

interface FindOptions extends ReadingOptions {
  readonly holder?: string;
  readonly parcel?: string;
}

export function addFind(command: Command): void {
  const find = addReaderKey(addAdministratorOptions(common(command.command("find"))));
  find.argument("[words...]", "a number, or words of a place, a name or a date");
  find.description("Finds records. Words find at most 50; names and dates are found only for those who may see them.");
  find.option("--holder <name>", "instead of words: all records of the holder with this whole name");
  find.option("--parcel <number>", "instead of words: all records with exactly this parcel");
  find.addHelpText(
    "after",
    examples(
      ["attestry register find land Moreau", "by a surname"],
      ["attestry register find land Mill Lane", "by part of an address"],
      ["attestry register find births Diaz 2026-11-02", "a child, by its name or a parent's, and its date of birth"],
    ),
  );
  action<FindOptions>(find, ({ output }, options, register, words) =>
    findRecords(register as string, (words as readonly string[]).join(" ").trim(), options, output),
  );
}

async function findRecords(register: string, text: string, options: FindOptions, output: Output): Promise<ExitCode> {
  const { holder, parcel } = options;
  if ([holder, parcel, text || undefined].filter((one) => one !== undefined).length !== 1)
    throw new AttestryError("USAGE", "Give --holder or --parcel, and not both; or give words to search for.");
  const client = await readerWithKey(options, output);
  const found =
    text === ""
      ? (await withRole(options).find(register, holder === undefined ? { parcel: parcel ?? "" } : { holder })).map(
          (number) => ({ number, about: [] }),
        )
      : (await whenIndexed(() => client.lookUp(register, text), output)).records;
  // A declaration of a birth has no record until it is accepted.
  const { applications: pending = [] } =
    register === "births" && text !== "" ? await client.applications(register, { q: text }) : {};
  output.value({ records: found.map(({ number }) => number), ...(pending.length > 0 && { pending }) });
  for (const { number, about = [] } of found) output.line(plain([number, ...about].join("  ")));
  const hasNothing = found.length + pending.length === 0;
  if (hasNothing) output.line("No records found.");
  if (hasNothing && text !== "") output.note("Names and dates are found only for those who may see them.");
  printPending(pending, output);
  return hasNothing ? 1 : 0;
}

/** Asks again until the notary has indexed the register's words, which it does once after each start. */
export async function whenIndexed<T extends { readonly incomplete?: boolean | undefined }>(
  ask: () => Promise<T>,
  output: Output,
): Promise<T> {
  let answer = await ask();
  if (answer.incomplete === true) output.note("Waiting for the notary to index the register…");
  while (answer.incomplete === true) answer = await pause(1000).then(ask);
  return answer;
}
