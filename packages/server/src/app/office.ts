/** What an office chooses for itself: its time zone, and which registers it keeps. */
import { AttestryError } from "@attestry/core";
import type { Rules } from "@attestry/core/register";
import { loadTemplates, loadTemplatesWithFormerNames } from "@attestry/registers/internal/store";

/** What every page of the portal needs to know of the office. It is public. */
export interface OfficeInfo {
  readonly timeZone: string | undefined;
  readonly registers: readonly string[];
  /** Those of the registers to which somebody is appointed. */
  readonly staffed: readonly string[];
  /** Whether a register has records that can be divided, as land can. */
  readonly hasLand: boolean;
}

/** @param rules each register's rules in force */
export function describeOffice(
  timeZone: string | undefined,
  rules: ReadonlyMap<string, Rules> = new Map(),
): OfficeInfo {
  const isStaffed = ({ officials }: Rules): boolean =>
    Object.entries(officials).some(([office, holders]) => office !== "keeper" && holders.length > 0);
  const staffedRegisters = [...rules]
    .filter(([, registerRules]) => isStaffed(registerRules))
    .map(([register]) => register);
  const hasLand = [...rules.values()].some(({ steps }) => Object.values(steps).some(({ opens }) => opens));
  return { timeZone, registers: [...rules.keys()], staffed: staffedRegisters, hasLand };
}

/**
 * A name from the IANA time zone database, in its usual spelling. Offsets and abbreviations such as EST are refused:
 * they ignore daylight saving time, or mean different zones in different countries.
 * @throws USAGE
 */
export function parseTimeZone(text: string): string {
  const name = text.trim();
  const canonicalName = /^(UTC|[a-z]+(\/[\w+-]+)+)$/i.test(name) ? lookUpZone(name) : undefined;
  if (canonicalName === undefined)
    throw new AttestryError("USAGE", `"${text}" is not a time zone. Give its IANA name, such as America/Los_Angeles.`);
  // Intl answers with the former name of a renamed zone: Asia/Calcutta for Asia/Kolkata.
  return canonicalName.toLowerCase() === name.toLowerCase() ? canonicalName : name;
}

function lookUpZone(timeZone: string): string | undefined {
  try {
    return new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Names of shipped registers, each once. "none", alone, stands for the empty list. @throws USAGE */
export function parseRegisters(names: readonly string[]): string[] {
  if (names.length === 1 && names[0] === "none") return [];
  const unknownName = names.find((name) => !loadTemplatesWithFormerNames().has(name));
  if (unknownName === undefined) return [...new Set(names)];
  const choices = `Choose among ${[...loadTemplates().keys()].join(", ")}, or "none" alone.`;
  const customHint = "A register that was made from a rule file need not be listed.";
  throw new AttestryError("USAGE", `Attestry ships no register "${unknownName}". ${choices} ${customHint}`);
}
