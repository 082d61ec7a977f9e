/** What to back up, and where to: for snapshots, increments and trials. */
import type { BackupLocation } from "./repository/repository.ts";
import type { RereadOptions } from "./repository/reread-part.ts";

export interface BackupOptions extends BackupLocation, RereadOptions {
  readonly data: string;
  readonly database?: string | undefined;
  /** A folder with room for a copy of the databases. Default: the data folder. */
  readonly scratch?: string | undefined;
  /** How many snapshots to keep. Default: all. */
  readonly keep?: number | undefined;
  /** Marks the last backup of a stopped notary, which must never register from this folder again. */
  readonly isFinal?: boolean | undefined;
  /** Whether the notary adds increments to the snapshots in this location. Default: as for the last snapshot. */
  readonly isFollowed?: boolean | undefined;
  /** Leaves large vault objects that the backup lacks to the running notary's increments. */
  readonly defersLargeObjects?: boolean | undefined;
  /** Also writes to a location that has lost snapshots, as one does that a script rotates. The result says so. */
  readonly allowsLostSnapshots?: boolean | undefined;
  /** Whether the notary's own backup is in another location. The checks then go on describing that one. */
  readonly isExtra?: boolean | undefined;
  /** Called after each vault object. */
  readonly onObject?: (() => void) | undefined;
}
