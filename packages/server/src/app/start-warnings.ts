/**
 * Warns the operator of a date, a volume or a restore that nothing confirms, of papers that cannot be signed or sealed, and
 * of a register that one lost key would lock, or whose ledger shows hidden records.
 */

import { findSoleHolderWarning } from "@attestry/core/internal/register";
import { secondsPerDay } from "@attestry/core/internal/units";
import { parseRules } from "@attestry/core/register";
import { confirmClockHint } from "@attestry/notary/internal/log";
import { findExposureWarning } from "@attestry/registers/internal/applications";
import type { Registers } from "@attestry/registers/internal/registers";
import { findVolumeProblem } from "@attestry/vault/internal/vault";
import { findSealProblem } from "./agency.ts";
import type { ServerOptions } from "./server-options.ts";
import type { BaseServices } from "./start-base-services.ts";

export async function findWarnings(
  { notary, folder, pdfSigning, agency }: BaseServices,
  { missingFiles = [], pdfProblem }: ServerOptions,
): Promise<string[]> {
  const days = Math.round(notary.unconfirmedSeconds() / secondsPerDay);
  const clockWarning = `Nothing confirms that ${days} day${days === 1 ? " has" : "s have"} passed, so that time ends no application and no retention. ${confirmClockHint}`;
  const sealWarning = (await findSealProblem(agency))?.join(" ");
  const warnings: string[] = days > 0 ? [clockWarning] : [];
  const volumeProblem = findVolumeProblem(folder);
  if (volumeProblem !== undefined) warnings.push(volumeProblem);
  warnings.push(...(pdfSigning?.warnings ?? []));
  if (pdfProblem !== undefined) warnings.push(`No extract is issued while PDFs cannot be signed. ${pdfProblem}`);
  warnings.push(...missingFiles.map(({ problem }) => `${problem} Its copy from an earlier start is used.`));
  if (sealWarning !== undefined) warnings.push(sealWarning);
  const restrictedMode =
    notary.restrictedMode.restores.list().length > 0 ? await notary.restrictedMode.check() : undefined;
  if (restrictedMode !== undefined) warnings.push(restrictedMode.error.message);
  if (notary.isolation.getCode() === "rehearsal")
    warnings.push("This copy is a rehearsal. It uses no backup, shared store, partner, ledger or mail.");
  return warnings;
}

/** @param ledgerRegisters those that this start puts on a ledger, if they are not on one yet */
export function findLedgerWarnings(
  registers: Registers | undefined,
  ledgerRegisters: readonly string[] = [],
): string[] {
  return (registers?.listNames().map((name) => parseRules(registers.getRules(name).text)) ?? [])
    .filter(({ register, ledger }) => ledger !== undefined || ledgerRegisters.includes(register))
    .flatMap((rules) => [findSoleHolderWarning(rules) ?? [], findExposureWarning(rules) ?? []].flat());
}
