/**
 * Searches the vault's objects; recordings can also be found by device, day and case. The catalogue returns candidate
 * rows, and each is then checked against the query, using its proved facts and its decrypted label.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { parseRecordingName } from "@attestry/core/file-subject";
import type { ObjectQuery } from "./catalogue/catalogue.ts";
import { casePrefix, dayPart, foldCase } from "./label-parts.ts";
import type { LabelSearch } from "./labels.ts";
import { toVaultObject } from "./lookup.ts";
import type { ProvedObject, Reader } from "./state/reader.ts";
import type { Vault, VaultObject, VaultQuery } from "./vault.ts";

const maxPage = 1000;
/**
 * The most rows that are examined for one page, beyond the page's length. At this limit a shorter page is returned,
 * with `next` set so that the search can continue.
 */
const maxMisses = 2000;
const hour = 3_600_000;

export function createSearch(reader: Reader, { searchTerms }: LabelSearch): Vault["find"] {
  return async ({ day, timeZone = "UTC", case: number, ...rest }) => {
    const isOnDay = day === undefined ? undefined : dayTest(day, timeZone);
    const limit = Math.min(rest.limit, maxPage);
    const query: ObjectQuery = {
      ...{ ...rest, limit, around: day === undefined ? undefined : around(day) },
      labelPart: number === undefined ? undefined : casePrefix(number),
    };

    async function fits(object: ProvedObject): Promise<boolean> {
      const { device, began } = parseRecordingName(object.subject) ?? {};
      if (rest.device !== undefined && device?.toLowerCase() !== rest.device.toLowerCase()) return false;
      if (isOnDay === undefined && number === undefined) return true;
      const { dates, cases } = await searchTerms(object);
      if (number !== undefined && !cases.map(foldCase).includes(foldCase(number))) return false;
      const recorded = [began ?? Number.NaN, ...dates.map(Date.parse)].filter(Number.isFinite);
      return isOnDay === undefined || (recorded.length > 0 ? recorded : [object.storedAt * 1000]).some(isOnDay);
    }

    const found: VaultObject[] = [];
    for (let [below, examined] = [rest.below, limit]; ; examined += limit) {
      const { objects, next } = await reader.find({ ...query, below });
      for (const object of objects) {
        if (await fits(object).catch(unlessReported)) found.push(toVaultObject(object));
        if (found.length === limit) return { objects: found, next: object.storedIndex };
      }
      if (next === undefined || examined > maxMisses || !needsFilter({ ...rest, day, case: number }))
        return { objects: found, next };
      below = next;
    }
  };
}

function needsFilter({ device, day, case: number }: VaultQuery): boolean {
  return (device ?? day ?? number) !== undefined;
}

/** Treats an object whose label does not match the log as not found. The mismatch was already reported. */
function unlessReported(error: unknown): false {
  if (isAttestryError(error) && error.code === "UNAVAILABLE_MISMATCH") return false;
  throw error;
}

/** @throws MALFORMED_REQUEST for an unknown time zone */
function dayTest(day: string, timeZone: string): (time: number) => boolean {
  try {
    const format = new Intl.DateTimeFormat("en", { timeZone, year: "numeric", month: "2-digit", day: "2-digit" });
    return (time) => format.format(time).replace(/^(\d+)\/(\d+)\/(\d+)$/, "$3-$1-$2") === day;
  } catch (cause) {
    throw new AttestryError("MALFORMED_REQUEST", "Give a time zone like America/Denver.", { cause });
  }
}

/**
 * The catalogue's filter for a day, wide enough to cover that day in every time zone.
 * @throws MALFORMED_REQUEST
 */
function around(day: string): NonNullable<ObjectQuery["around"]> {
  const start = Date.parse(day);
  if (Number.isNaN(start) || !new Date(start).toISOString().startsWith(day))
    throw new AttestryError("MALFORMED_REQUEST", "Give a day like 2026-12-18.");
  const days = [-24, 0, 24].map((hours) => new Date(start + hours * hour).toISOString().slice(0, 10));
  return { from: (start - 14 * hour) / 1000, to: (start + 36 * hour) / 1000, days, labelParts: days.map(dayPart) };
}
