/** The fingerprint of what an extract prints of the recorder's index (docs/format/standing.md). */
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { LaterInstrument, ParcelIndex } from "@attestry/core/client";

const digestOf = (rows: readonly unknown[]): string => encodeHex(sha256(encodeUtf8(JSON.stringify(rows)))).slice(0, 32);
const toRow = ({ number, kind, day }: LaterInstrument): unknown[] => [number, kind, day];

/** For an instrument's extract; undefined if it lists none. */
export const laterDigestOf = (later: readonly LaterInstrument[] = []): string | undefined =>
  later.length === 0 ? undefined : digestOf(later.map(toRow));

/** For an extract of land. Titles and labels are left out, since they are wording and not facts. */
export function listDigestOf(indexes: readonly ParcelIndex[]): string {
  const rows = indexes.flatMap(({ register, instruments, isClosed }) => {
    if (isClosed) return [[register]];
    return instruments.map(({ number, parcel, kind, day, standing, endedBy, laterInstruments = [] }) => {
      const later = laterInstruments.map(toRow);
      return [register, number, parcel, kind, day, standing, endedBy, later];
    });
  });
  return digestOf(rows);
}
