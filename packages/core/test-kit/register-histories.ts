/**
 * Histories that every engine of a register must decide in the same way, as data that a registrar can read. `register-stage.ts` plays them.
 *
 * People are capital letters; offices go by their names ("officer", "officer 2" for a second person). `by` names who signs, the applicant
 * first. A day is a working day. The changes, one a line:
 *
 *     open A 1/2, B 1/2          a new record; "open jointly A, B" for a joint holding
 *     open T1a for B 1/1 with mortgage X      another record, with the entries that carry over to it
 *     open A 1/1; P1 400, P2 60               with its parcels and their areas
 *     close, close T2
 *     A gives B 1/3              "jointly" at its end: within the joint holding
 *     add mortgage X 100 EUR, end mortgage X, rank Z Y X, set name, link other-child T2, link secretly
 */

export interface HistoryStep {
  /** The record's number. Default: "T1". */
  readonly on?: string;
  /** The working day. Default: the previous step's day, or 0 for the first step. */
  readonly day?: number;
  readonly step: string;
  readonly by: string;
  readonly change: readonly string[];
  /** Set if a court has ordered exactly this change: the current state of that order. */
  readonly order?: "in force" | "stayed" | "ended";
  /** An entry that the order lifts: "restriction W". */
  readonly lifts?: string;
  readonly objection?: string;
  /** "registered", "waits: APPROVALS", "refused: SHARES" */
  readonly answer: string;
  /** Who must still approve: "Y, officer". */
  readonly missing?: string;
  /** The holders afterwards: "A 1/3, B 2/3". */
  readonly holders?: string;
  /** The holders of the charges afterwards, in rank order: "X, Y". */
  readonly charges?: string;
}

/** An application that waited is decided again, perhaps with more signatures. */
export interface AgainStep extends Partial<Omit<HistoryStep, "change">> {
  /** The application's position in the history, starting at 0. */
  readonly again: number;
  readonly answer: string;
}

export interface ExtractCheck {
  readonly on?: string;
  /** An extract of that version is shown now. */
  readonly extract: number;
  readonly reads: "current" | "outdated" | "revoked";
}

/** An order that the record relies on is no longer in force: who must be notified. */
export interface FallenCheck {
  readonly on?: string;
  readonly told: string;
}

export type HistoryEvent = HistoryStep | AgainStep | ExtractCheck | FallenCheck;

export interface History {
  readonly number: number;
  readonly title: string;
  readonly register?: "births" | "court-orders" | "deeds";
  readonly events: readonly HistoryEvent[];
}

const title = (...change: string[]): HistoryStep => ({ step: "take-over", by: "keeper", change, answer: "registered" });
const secondTitle = (...change: string[]): HistoryStep => ({ ...title(...change), on: "T2" });

const birth = (on: string): HistoryStep[] => [
  {
    on,
    step: "declare",
    by: "M, clerk",
    change: ["open", "set name", "set date-of-birth", "add entitled M"],
    answer: "registered",
  },
  { on, step: "register", by: "clerk, officer", change: ["set number"], answer: "registered" },
];

export const histories: readonly History[] = [
  {
    number: 1,
    title: "A owns all, and gives a third to B and a third to C",
    events: [
      title("open A 1/1"),
      {
        step: "transfer",
        by: "A, B, C, officer",
        change: ["A gives B 1/3", "A gives C 1/3"],
        answer: "registered",
        holders: "A 1/3, B 1/3, C 1/3",
      },
    ],
  },
  {
    number: 2,
    title: "A and B own a half each; A transfers two thirds to C",
    events: [
      title("open A 1/2, B 1/2"),
      {
        step: "transfer",
        by: "A, C, officer",
        change: ["A gives C 2/3"],
        answer: "refused: SHARES",
        holders: "A 1/2, B 1/2",
      },
    ],
  },
  {
    number: 3,
    title: "A and B hold jointly; A dies, and A's will names C",
    events: [
      title("open jointly A, B"),
      { step: "inherit", by: "C, officer, senior", change: ["A gives C 1/2"], answer: "refused: JOINT" },
      {
        step: "survive",
        by: "B, officer, senior",
        change: ["A gives B 1/2 jointly"],
        answer: "registered",
        holders: "B 1/1",
      },
    ],
  },
  {
    number: 4,
    title: "A and B own a half each in common; A dies, and B applies as survivor",
    events: [
      title("open A 1/2, B 1/2"),
      { step: "survive", by: "B, officer, senior", change: ["A gives B 1/2"], answer: "refused: JOINT" },
      {
        step: "inherit",
        by: "E, officer, senior",
        change: ["A gives E 1/2"],
        answer: "registered",
        holders: "B 1/2, E 1/2",
      },
    ],
  },
  {
    number: 5,
    title: "A, B and C hold jointly; A leaves the joint holding; then B dies",
    events: [
      title("open jointly A, B, C"),
      { step: "leave-joint", by: "A, officer", change: ["A gives A 1/3"], answer: "registered" },
      {
        step: "survive",
        by: "C, officer, senior",
        change: ["B gives C 1/3 jointly"],
        answer: "registered",
        holders: "A 1/3, C 2/3",
      },
    ],
  },
  {
    number: 6,
    title: "B reserves on day 0; a charge by owner A to bank C arrives on day 3, A's transfer to B on day 20",
    events: [
      title("open A 1/1"),
      { step: "reserve", by: "B, officer", change: ["add reservation B"], answer: "registered" },
      { day: 3, step: "charge", by: "A, officer", change: ["add mortgage C 100"], answer: "waits: RESERVED" },
      {
        day: 20,
        step: "transfer",
        by: "A, B, officer",
        change: ["A gives B 1/1"],
        answer: "registered",
        holders: "B 1/1",
        charges: "",
      },
      { again: 2, answer: "refused: VERSION" },
      { step: "charge", by: "A", change: ["add mortgage C 100"], answer: "refused: STRANGER", charges: "" },
    ],
  },
  {
    number: 7,
    title: "B reserves on day 0; A's transfer to B arrives on day 31, too late to rank before the charge",
    events: [
      title("open A 1/1"),
      { step: "reserve", by: "B, officer", change: ["add reservation B"], answer: "registered" },
      { day: 3, step: "charge", by: "A, officer", change: ["add mortgage C 100"], answer: "waits: RESERVED" },
      { day: 31, again: 2, answer: "registered", charges: "C" },
      {
        step: "transfer",
        by: "A, B, officer",
        change: ["A gives B 1/1"],
        answer: "registered",
        holders: "B 1/1",
        charges: "C",
      },
    ],
  },
  {
    number: 8,
    title: "A sells the whole to B, then to C; C's application arrives first",
    events: [
      title("open A 1/1"),
      { step: "transfer", by: "C, A", change: ["A gives C 1/1"], answer: "waits: APPROVALS", missing: "officer" },
      { step: "transfer", by: "B, A, officer", change: ["A gives B 1/1"], answer: "waits: EARLIER" },
      { again: 1, by: "officer", answer: "registered", holders: "C 1/1" },
      { again: 2, answer: "refused: VERSION", holders: "C 1/1" },
    ],
  },
  {
    number: 8,
    title: "In a register of deeds, two sales of the same land are both recorded, and no owner is stated",
    register: "deeds",
    events: [
      { on: "1", step: "record", by: "C, clerk", change: ["open"], answer: "registered", holders: "" },
      { on: "2", step: "record", by: "B, clerk", change: ["open"], answer: "registered", holders: "" },
    ],
  },
  {
    number: 9,
    title: "Charges X 100, Y 50 and Z 300 in this order; X and Z swap ranks and sign",
    events: [
      title("open A 1/1", "add mortgage X 100", "add mortgage Y 50", "add mortgage Z 300"),
      {
        step: "postpone",
        by: "X, Z, officer",
        change: ["rank Z Y X"],
        answer: "waits: APPROVALS",
        missing: "Y",
        charges: "X, Y, Z",
      },
    ],
  },
  {
    number: 9,
    title: "Charges X 100, Y 50 and Z 80; X and Z swap ranks, and only X must sign, since Y loses nothing",
    events: [
      title("open A 1/1", "add mortgage X 100", "add mortgage Y 50", "add mortgage Z 80"),
      { step: "postpone", by: "X, officer", change: ["rank Z Y X"], answer: "registered", charges: "Z, Y, X" },
    ],
  },
  {
    number: 9,
    title: "X and Z swap ranks, but their charges are in different currencies, so Y must sign",
    events: [
      title("open A 1/1", "add mortgage X 100 EUR", "add mortgage Y 50 EUR", "add mortgage Z 80 CHF"),
      { step: "postpone", by: "X, officer", change: ["rank Z Y X"], answer: "waits: APPROVALS", missing: "Y" },
    ],
  },
  {
    number: 10,
    title: "The owner shows a receipt and applies to end X's charge; X does not answer",
    events: [
      title("open A 1/1", "add mortgage X 100"),
      { step: "discharge", by: "A", change: ["end mortgage X"], answer: "refused: STRANGER" },
      { step: "discharge", by: "A, officer", change: ["end mortgage X"], answer: "waits: APPROVALS", missing: "X" },
      { day: 21, again: 2, answer: "refused: LAPSED", charges: "X" },
    ],
  },
  {
    number: 11,
    title: "A, charged to X, sells half the garden to B; X released nothing",
    events: [
      title("open A 1/1", "add mortgage X 100"),
      {
        step: "split",
        by: "A, B, surveyor, officer",
        change: ["close", "open T1a for A 1/1 with mortgage X", "open T1b for B 1/1"],
        answer: "refused: BURDEN",
      },
      {
        step: "split",
        by: "A, B, surveyor, officer",
        change: ["close", "open T1a for A 1/1 with mortgage X", "open T1b for B 1/1 with mortgage X"],
        answer: "registered",
      },
      {
        on: "T1a",
        step: "charge",
        by: "A, officer",
        change: ["add mortgage Y 5"],
        answer: "registered",
        charges: "X, Y",
      },
      {
        on: "T1b",
        step: "charge",
        by: "B, officer",
        change: ["add mortgage Y 5"],
        answer: "registered",
        charges: "X, Y",
      },
    ],
  },
  {
    number: 11,
    title: "A sells half the garden to B, free of X's charge: X must agree",
    events: [
      title("open A 1/1", "add mortgage X 100"),
      {
        step: "split",
        by: "A, B, surveyor, officer",
        change: ["close", "open T1a for A 1/1 with mortgage X", "open T1b for B 1/1", "end mortgage X on T1b"],
        answer: "waits: APPROVALS",
        missing: "X",
      },
      { again: 1, by: "X", answer: "registered" },
      { on: "T1b", step: "charge", by: "B, officer", change: ["add mortgage Y 5"], answer: "registered", charges: "Y" },
    ],
  },
  {
    number: 12,
    title: "Two titles of A become one, each charged at the first rank",
    events: [
      title("open A 1/1", "add mortgage X 100"),
      secondTitle("open A 1/1", "add mortgage Y 100"),
      {
        step: "merge",
        by: "A, surveyor, officer",
        change: ["close", "close T2", "open T3 for A 1/1 with mortgage X, mortgage Y"],
        answer: "waits: APPROVALS",
        missing: "X, Y",
      },
      { again: 2, by: "X, Y", answer: "registered" },
      { on: "T3", step: "discharge", by: "X, officer", change: ["end mortgage X"], answer: "registered", charges: "Y" },
    ],
  },
  {
    number: 12,
    title: "A title of A cannot be merged with a title of A and B",
    events: [
      title("open A 1/1", "add mortgage X 100"),
      secondTitle("open A 1/2, B 1/2", "add mortgage Y 100"),
      {
        step: "merge",
        by: "A, B, X, Y, surveyor, officer",
        change: ["close", "close T2", "open T3 for A 1/1 with mortgage X, mortgage Y"],
        answer: "refused: PARTY",
      },
    ],
  },
  {
    number: 13,
    title: "Restriction “not without W”; a court orders A's title moved to B and is silent on W",
    events: [
      title("open A 1/1", "add restriction W"),
      {
        step: "carry-out-order",
        by: "B, officer",
        order: "in force",
        change: ["A gives B 1/1"],
        answer: "waits: RESTRICTED",
        missing: "W",
      },
      { again: 1, order: "in force", lifts: "restriction W", answer: "registered", holders: "B 1/1" },
    ],
  },
  {
    number: 13,
    title: "A restriction for W blocks a court-ordered transfer, until a second order ends the restriction",
    events: [
      title("open A 1/1", "add restriction W"),
      {
        step: "carry-out-order",
        by: "B, officer",
        order: "in force",
        change: ["A gives B 1/1"],
        answer: "waits: RESTRICTED",
        missing: "W",
      },
      {
        step: "lift",
        by: "B, officer",
        order: "in force",
        change: ["end restriction W"],
        answer: "registered",
      },
      { again: 1, order: "in force", answer: "registered", holders: "B 1/1" },
    ],
  },
  {
    number: 14,
    title: "A's signature is forged and B charges the title to C; a court restores A and keeps C's charge",
    events: [
      title("open A 1/1"),
      { step: "transfer", by: "A, B, officer", change: ["A gives B 1/1"], answer: "registered", holders: "B 1/1" },
      { step: "charge", by: "B, officer", change: ["add mortgage C 100"], answer: "registered" },
      { extract: 3, reads: "current" },
      {
        day: 250,
        step: "carry-out-order",
        by: "A, officer",
        order: "in force",
        change: ["B gives A 1/1", "add notice B"],
        answer: "registered",
        holders: "A 1/1",
        charges: "C",
      },
      { extract: 3, reads: "outdated" },
    ],
  },
  {
    number: 15,
    title: "One mother, two girls, one day; the second is suspected as a duplicate",
    register: "births",
    events: [
      ...birth("G1"),
      {
        on: "G2",
        step: "declare",
        by: "M, clerk",
        change: ["open", "set name", "set date-of-birth", "add entitled M"],
        answer: "registered",
      },
      { on: "G2", step: "suspect", by: "clerk", change: ["add suspicion clerk", "link like G1"], answer: "registered" },
      { on: "G2", step: "register", by: "clerk, officer", change: ["set number"], answer: "waits: RESTRICTED" },
      {
        on: "G2",
        step: "decide-other-child",
        by: "clerk, officer",
        change: ["end suspicion clerk", "link other-child G1"],
        answer: "registered",
      },
      { again: 4, answer: "registered" },
      { on: "G1", extract: 2, reads: "current" },
      { on: "G2", extract: 4, reads: "current" },
    ],
  },
  {
    number: 16,
    title: "A birth is registered in two towns; the later record is revoked",
    register: "births",
    events: [
      ...birth("N1"),
      ...birth("N2"),
      { on: "N2", step: "revoke", by: "clerk, officer, senior", change: ["link valid N1"], answer: "waits: NOTICE" },
      { day: 15, again: 4, answer: "registered" },
      { on: "N2", extract: 2, reads: "revoked" },
      { on: "N1", extract: 2, reads: "current" },
      { on: "N2", step: "declare", by: "M, clerk", change: ["open"], answer: "refused: NUMBER" },
    ],
  },
  {
    number: 17,
    title: "An officer asks to correct a date of birth and approves it himself",
    register: "births",
    events: [
      ...birth("N1"),
      { on: "N1", step: "ask-correction", by: "senior", change: ["add correction senior"], answer: "registered" },
      { on: "N1", step: "certify", by: "M, clerk", change: [], answer: "waits: RESTRICTED" },
      {
        on: "N1",
        step: "correct-identity",
        by: "senior",
        change: ["set date-of-birth", "end correction senior"],
        answer: "refused: OWN_REQUEST",
      },
      {
        on: "N1",
        step: "correct-identity",
        by: "senior, senior 2",
        change: ["set date-of-birth", "end correction senior"],
        answer: "registered",
      },
      { again: 3, answer: "refused: VERSION" },
      { on: "N1", step: "certify", by: "M, clerk", change: [], answer: "registered" },
    ],
  },
  {
    number: 18,
    title: "After an adoption the first certificate reads as outdated, just as it does after a correction",
    register: "births",
    events: [
      ...birth("N1"),
      ...birth("N2"),
      {
        on: "N1",
        step: "replace",
        by: "M, officer, senior",
        order: "in force",
        change: ["close", "link secretly"],
        answer: "registered",
      },
      { on: "N1", extract: 2, reads: "outdated" },
      { on: "N2", step: "correct", by: "M, officer", change: ["set name"], answer: "registered" },
      { on: "N2", extract: 2, reads: "outdated" },
    ],
  },
  {
    number: 19,
    title: "An order moves A's title to B; it is stayed on Monday, B applies on Tuesday, the stay ends on Friday",
    events: [
      title("open A 1/1"),
      {
        day: 1,
        step: "carry-out-order",
        by: "B, officer",
        order: "stayed",
        change: ["A gives B 1/1"],
        answer: "waits: APPROVALS",
        missing: "order",
      },
      { step: "transfer", by: "A, C, officer", change: ["A gives C 1/1"], answer: "waits: EARLIER" },
      { day: 4, again: 1, order: "in force", answer: "registered", holders: "B 1/1" },
      { again: 2, answer: "refused: VERSION" },
    ],
  },
  {
    number: 20,
    title: "An order moved A's title to B; B sold to C; then the order is set aside retroactively",
    events: [
      title("open A 1/1"),
      {
        step: "carry-out-order",
        by: "B, officer",
        order: "in force",
        change: ["A gives B 1/1"],
        answer: "registered",
        holders: "B 1/1",
      },
      { step: "transfer", by: "B, C, officer", change: ["B gives C 1/1"], answer: "registered", holders: "C 1/1" },
      { told: "A, B, C" },
      {
        step: "transfer",
        by: "A, officer",
        change: ["C gives A 1/1"],
        answer: "waits: APPROVALS",
        missing: "C",
        holders: "C 1/1",
      },
      { again: 4, by: "C", answer: "registered", holders: "A 1/1" },
    ],
  },
  {
    number: 21,
    title: "A birth is declared late: the officer alone cannot register it",
    register: "births",
    events: [
      {
        step: "declare",
        by: "M, clerk",
        change: ["open", "set name", "set date-of-birth", "add late clerk"],
        answer: "registered",
      },
      { step: "register", by: "clerk, officer", change: ["set number"], answer: "waits: RESTRICTED" },
      {
        step: "register-late",
        by: "clerk, officer",
        change: ["set number", "end late clerk"],
        answer: "waits: APPROVALS",
        missing: "senior",
      },
      { again: 2, by: "senior", answer: "registered" },
    ],
  },
  {
    number: 22,
    title: "An order is made, sealed, stayed on appeal and served; the stay is lifted, and the creditor is paid",
    register: "court-orders",
    events: [
      { step: "make", by: "judge", change: ["open", "add party A", "add creditor B"], answer: "registered" },
      { step: "satisfy", by: "B", change: ["set note"], answer: "refused: STATE" },
      { step: "seal", by: "clerk", change: ["set text"], answer: "registered" },
      { step: "stay", by: "appeal", change: ["add stay appeal"], answer: "registered" },
      { step: "serve", by: "server", change: ["add service server"], answer: "registered" },
      { step: "lift-stay", by: "A", change: ["end stay appeal"], answer: "refused: STRANGER" },
      { step: "lift-stay", by: "judge", change: ["end stay appeal"], answer: "registered" },
      { step: "satisfy", by: "A", change: ["set note"], answer: "refused: STRANGER" },
      { step: "satisfy", by: "B", change: ["set note"], answer: "registered" },
      { step: "set-aside", by: "judge", change: ["set effect"], answer: "refused: STATE" },
    ],
  },
];
