/** Lists, makes, describes, holds, closes and reopens cases. */
import { AttestryError } from "@attestry/core";
import type { Case, Notes, VaultClient } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { ExitCode } from "../command.ts";
import { checkText } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { connectVault, type VaultOptions } from "./vault-options.ts";
import { type ChangeTarget, changeRecords, findAll, printRecord, type RecordChange } from "./vault-records.ts";

export async function listCases(options: VaultOptions, output: Output): Promise<ExitCode> {
  const vault = connectVault(options, "a token with the role reader");
  const { text, partlyHeld } = options;
  let cursor: string | undefined;
  let count: number = 0;
  do {
    const { cases, next } = await vault.cases({
      ...(text && { text }),
      ...(partlyHeld && { isPartlyHeld: true }),
      ...(cursor && { cursor }),
    });
    for (const vaultCase of cases) printCase(vaultCase, output);
    cursor = next;
    count += cases.length;
  } while (cursor !== undefined);
  if (count === 0) output.line("There is no such case.");
  return 0;
}

export async function changeCase(options: VaultOptions, caseNumber: string, output: Output): Promise<ExitCode> {
  const { close, reopen } = options;
  checkText("<number>", caseNumber);
  if (close && reopen) throw new AttestryError("USAGE", "Give either --close or --reopen.");
  const notes = parseNoteOptions(options);
  const change = { ...((close ?? reopen) && { isOpen: reopen === true }), ...(notes && { notes }) };
  const vault = connectVault(options);
  printCase(await vault.setCase(caseNumber, change), output);
  if (close) await warnOfPartialHolds(vault, caseNumber, output);
  return 0;
}

/**
 * Holds or releases records, or a whole case. An order may hold single exhibits of a case, but not the case. Releasing
 * that order from the case releases it from each exhibit.
 */
export async function changeHold(
  options: VaultOptions,
  target: ChangeTarget,
  action: "hold" | "release",
  output: Output,
): Promise<ExitCode> {
  const { order, purpose } = options;
  const changeEach = () => changeRecords(options, target, (vault, ref) => vault[action](ref, order, purpose), output);
  if (!("case" in target)) return changeEach();

  const number = target.case;
  checkText("--order", order);
  checkText("--purpose", purpose);
  checkText("--case", number);
  const vault = connectVault(options);

  const changed =
    action === "hold"
      ? await vault.holdCase(number, order, purpose)
      : await vault.releaseCase(number, order, purpose).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  if (changed === undefined) return changeEach();

  const exhibits = await findAll(vault, target, Number.POSITIVE_INFINITY);
  for (const exhibit of exhibits) printRecord(exhibit, output);
  if (action === "hold") {
    output.note(sanitize(`Case ${changed.number} is held, with every exhibit that is filed in it later.`));
    return 0;
  }

  output.note(sanitize(`The hold on case ${changed.number} is released.`));
  const heldIds = exhibits.filter(({ holds }) => holds.includes(order)).map(({ id }) => id);
  if (heldIds.length > 0)
    output.note(sanitize(`This order still holds these exhibits, singly or in another case: ${heldIds.join(" ")}`));
  return 0;
}

/** Approves disposals or takes them back. An approval warns once of each case that an order holds only in part. */
export function disposeRecords(options: VaultOptions, target: ChangeTarget, output: Output): Promise<ExitCode> {
  const checkedNumbers = new Set<string>();
  const dispose: RecordChange = async (vault, ref, { purpose, takeBack }) => {
    if (takeBack) return vault.stopDisposal(ref, purpose);

    const object = await vault.approveDisposal(ref, purpose);
    for (const { number } of object.cases ?? []) {
      if (!checkedNumbers.has(number)) await warnOfPartialHolds(vault, number, output);
      checkedNumbers.add(number);
    }
    return object;
  };
  return changeRecords(options, target, dispose, output);
}

async function warnOfPartialHolds(vault: VaultClient, number: string, output: Output): Promise<void> {
  const { cases } = await vault.cases({ number, isPartlyHeld: true });
  for (const order of cases[0]?.partialHolds ?? [])
    output.note(
      sanitize(
        `The order "${order}" holds single exhibits of case ${number}, but not the case. If it covers the whole case, place it with attestry vault hold --case.`,
      ),
    );
}

/** Undefined if no such option is given. @throws USAGE */
export function parseNoteOptions({ title, officer, notes }: VaultOptions): Notes | undefined {
  const entries = Object.entries({ title, officer, notes }).filter((entry) => entry[1] !== undefined);
  for (const [name, text = ""] of entries) {
    const maxLength = name === "notes" ? 10_000 : 200;
    if (text.length > maxLength) throw new AttestryError("USAGE", `--${name} takes at most ${maxLength} characters.`);
  }
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function printCase(vaultCase: Case, output: Output): void {
  const { number, isOpen, holds, partialHolds, notes } = vaultCase;
  output.printJson(vaultCase);
  const holdTexts = [
    holds && `held by ${holds.join("; ")}`,
    partialHolds && `held in part by ${partialHolds.join("; ")}`,
  ];
  const texts = [number, isOpen ? "open" : "closed", ...holdTexts, notes?.title, notes?.officer];
  output.line(sanitize(texts.filter(Boolean).join("  ")));
}
