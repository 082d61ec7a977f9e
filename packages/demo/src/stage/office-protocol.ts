/** What the county tells the tour about its office. Types only, so that the page can import this file. */

export type DoorName = "citizen" | "clerk" | "deputy" | "custodian" | "auditor";

export interface DoorWork {
  /** The portal's page at which it waits. */
  readonly path: string;
  /** What it is about: a house's address for the citizen and the clerk, or the number of a deed or a case. */
  readonly subject: string;
}

/** The office is filled after the tour's first screen is ready. `done` and `total` count its tasks. */
export type OfficeProgress =
  | { readonly state: "filling"; readonly done: number; readonly total: number }
  | { readonly state: "filled" }
  | { readonly state: "failed"; readonly problem: string };

export interface SentMail {
  /** When the demo's mail server took it, in RFC 3339. */
  readonly time: string;
  /** As "Larkspur County <records@larkspur.example.gov>". */
  readonly from: string;
  readonly to: readonly string[];
  readonly subject: string;
  /** Plain text, which may repeat what a visitor typed. */
  readonly text: string;
}

/** Programs that the demo does without, but with which it shows more. */
export type OptionalTool = "ffmpeg" | "geth";
