/** The messages between the tour's page and the demo's server. It imports only types, so that the page can import it. */
import type { DoorName, DoorWork, OfficeProgress } from "./office-protocol.ts";

/** The result of one command line. */
export interface CommandResult {
  readonly code: number;
  /** The command's terminal output. */
  readonly printed: string;
  /** The command's output with `--json`. */
  readonly value?: unknown;
}

export interface CommandLineResult extends CommandResult {
  readonly command: string;
}

/** What the visitor has typed or chosen in a chapter. */
export type ChapterInput = Readonly<Record<string, string>>;

export interface ChapterState<View = unknown> {
  /** The chapter's data from the notary; absent while the notary is stopped, or refuses to serve that data. */
  readonly view?: View;
  /** The command lines of each step that can be taken now. */
  readonly commands: Readonly<Record<string, readonly string[]>>;
}

export interface DemoState {
  /** The name of the county's log; each new county has another. */
  readonly county: string;
  /** The command that enters the demo's folder, where all other commands are run. */
  readonly enter: string;
  readonly isRunning: boolean;
  /** The progress of the sales and court orders on the map. */
  readonly mapData: OfficeProgress;
  readonly timeZone: string;
  /** The name of each door's person. */
  readonly people: Readonly<Record<DoorName, string>>;
}

export const doorNames: readonly DoorName[] = ["citizen", "clerk", "deputy", "custodian", "auditor"];

/** A door's person, and the work that waits for them. */
export interface DoorEntry extends DoorWork {
  readonly county: string;
  readonly name: string;
  readonly party: string;
  /** For somebody who is not staff, and so has no session: their pass, as the portal stores it. */
  readonly pass?: string;
}

/** A passkey's answer (Web Authentication Level 3, §5.2.2), in base64. */
export type SignedChallenge = Readonly<Record<"authenticatorData" | "clientDataJSON" | "signature", string>>;

export interface IndexedScan {
  /** In base64. */
  readonly pdf: string;
  readonly kind: string;
  readonly dollars: number;
  /** In the order of the counter's form. */
  readonly names: readonly string[];
}

/** Marks a request of a portal's page that the tour shows as staff see it. */
export const staffScreenHeader = "x-demo-staff-screen";
