/**
 * Data folders as released versions wrote them, numbered by their format. Each archive has `notary/`, and `files/` with
 * a few files and their proofs. The people are invented, and the keys protect nothing and have no passphrase.
 *
 * 1. The first builds of 0.1.0: 310 entries, two anchors, the token `camera-7`, two stored records.
 * 2. 0.1.0, at http://localhost:18737: also registers. Land is on the local chain, with titles 4711 to 4713 and the
 *    pending application 7.
 * 3. 0.2.0, at http://localhost:18738: also the map of current state, an application with a document, a certified birth
 *    and the guard `county`.
 * 4. 0.3.0, at http://localhost:18738: land, and a recorder's counter with two imported and two recorded instruments, a
 *    protected name, and an alert by mail for Jane Alexandra Doe.
 * 5. 0.4.0, at http://localhost:18738: land, and the open case 2026-1187 with one exhibit.
 * 6. 0.5.0, at http://localhost:18738: land, and instruments with the imported deed 1987-1. Their feed has taken one night,
 *    with the deed 101. Both were recorded on a day without a time.
 * 7. 0.6.0, at http://localhost:18738: land, and instruments whose feed publishes only proofs and has taken the deed 101.
 * 8. 0.7.0, at http://localhost:18738: land, and the certificate of an entry that was revoked afterward.
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";

export const releasedFormats = [1, 2, 3, 4, 5, 6, 7, 8] as const;
export type ReleasedFormat = (typeof releasedFormats)[number];

/** @returns the data folder, `notary` in the given folder */
export function unpackReleased(format: ReleasedFormat, folder: string): string {
  execFileSync("tar", ["xzf", join(import.meta.dirname, `released/format-${format}.tar.gz`), "-C", folder]);
  return join(folder, "notary");
}
