/**
 * What the server does differently for each kind of register. `kinds/` has one implementation for each value of `Rules.kind`, and
 * other code reaches it through `ReadContext.kindOf`.
 */
import type {
  FoundRecord,
  LaterInstrument,
  MistakeCorrection,
  OldRecord,
  PaperStep,
  ParcelIndex,
  ParcelInstrument,
  RecordStanding,
  RegisterRecord,
} from "@attestry/core/client";
import type { StandingMarks } from "@attestry/core/internal/proofs";
import type { Access, LocalizedText } from "@attestry/core/internal/register";
import type { Grants, Hash, History, RecordState, Rules, Step } from "@attestry/core/register";
import type { MistakenStep } from "./corrected-history.ts";
import type { HistoryStep } from "./history-step.ts";
import type { Shown, Viewer } from "./viewer.ts";

/** `Context` is always `ReadContext`, which cannot be imported here because it contains this interface. */
export interface RegisterKind<Context> {
  // Standing

  /** What else is on record about a record that is in force, such as the release of a mortgage. */
  describeStanding(context: Context, reading: RecordReading, readScanHash: ReadScanHash): Promise<Standing>;
  /** What the statement of a public record's extract or certificate tells a verifier to ask about. */
  readPaperMarks(context: Context, record: RecordState): Promise<Pick<StandingMarks, "isInstrument" | "isLand">>;
  /** The reasons to refuse a step that a rule file cannot express. @param values the step's, unless they are stored */
  findRefusals(context: Context, rules: Rules, step: Step, values?: ReadonlyMap<Hash, string>): Promise<Refusal[]>;
  /** Undefined if records have no holders. */
  readonly describeTaking?: (
    context: Context,
    register: string,
    application: number,
  ) => Promise<PendingTaking | undefined>;

  // Alerts

  /** What an imported record's step must note, so that the followers of other records hear of it. Undefined if it is no news. */
  readonly noteImport?: (context: Context, rules: Rules, record: OldRecord) => Promise<FollowersNote[] | undefined>;
  /** The struck or canceled documents that referred to this one, as far as the public may know of them. */
  readonly listVoided?: (context: Context, register: string, instrument: ParcelInstrument) => Promise<ListedDocument[]>;

  // Corrections

  /** Refuses right values that must be given in another way. */
  readonly checkRightValues?: (context: Context, mistaken: MistakenStep, values: MistakeCorrection) => Promise<void>;
  /** Refuses a cancellation, or gives the fields that must differ from those of the restored record. The last counts. */
  readonly completeCancellation?: (
    context: Context,
    mistaken: MistakenStep,
    restored: RecordState,
    hashField: HashField,
  ) => Promise<RecordState["fields"]>;

  // Documents

  /** A record's files are one scan under a salted hash, or several documents. Each type is stored and erased in its own way. */
  readonly fileType: "scan" | "document";
  /** What the holder of a file learns. @param steps those that the search index has for the file */
  describeDocument(context: Context, lookup: DocumentLookup, steps: readonly HistoryStep[]): Promise<DocumentAnswers>;
  /** What the public sees of the other records that an extract lists. */
  readExtractLists(
    context: Context,
    record: Pick<RecordState, "register" | "number" | "parcels">,
  ): Promise<ExtractLists>;
  /** Whether a record is numbered when it is recorded, and not by its application. */
  readonly numbersOnRecording: boolean;

  // Search

  describeSearchHit(context: Context, reading: RecordReading): Promise<Pick<FoundRecord, "lines" | "laterInstruments">>;
  /** Further records that the search means, each with the text that finds it. */
  expandSearch(
    context: Context,
    search: { readonly register: string; readonly viewer: Viewer; readonly text: string },
  ): Promise<{ readonly record: RecordState; readonly text: string }[]>;
  /** Whether the day book and the counts include imported records. */
  readonly listsImports: boolean;
  /** What the day book and the counts call a step. @param recordKind the value that the step gives the field `kind` */
  labelStep(name: string, recordKind: string | undefined): string;

  // Withholding and erasure

  /** Undefined if no record is restricted by its kind of document. Only `decideVisibility` gets the result. */
  readonly classifyRecord?: (context: Context, record: RecordState) => Promise<Access>;
  showsDocumentHashes(rules: Rules, grants: Grants): boolean;
  /** Whether the values that the step replaces disappear from the public history. */
  isCorrection(step: HistoryStep): boolean;
  /** Whether the field's former values stay public even after a correction. */
  isBookkeeping(field: string): boolean;
  /** The record for an extract or a credential, which is passed on. */
  withoutHiddenNames(record: RegisterRecord): RegisterRecord;
  /** The values for an extract's proof. @param record the whole record */
  withoutHiddenValues(record: RegisterRecord, values: History["values"]): History["values"];
}

/** A record, with what its viewer is granted on it. */
export interface RecordReading {
  readonly viewer: Viewer;
  readonly record: RecordState;
  readonly grants: Grants;
}

/** Adds a new value to the step that is being drafted. */
export type HashField = (name: string, value: string) => RecordState["fields"][number];

export type Standing = Omit<RecordStanding, "record">;

/** The SHA-256 of an instrument's scan; undefined if it has none, or if that was erased. */
export type ReadScanHash = (record: RecordState) => Promise<Hash | undefined>;

/** The subscriptions in a land register that may follow an instrument's land (`kinds/recorder/land-followers.ts`). */
export interface FollowersNote {
  readonly kind: "land-followers";
  readonly register: string;
  readonly followers: readonly string[];
  readonly time: number;
}

export interface PendingTaking {
  readonly objectUntil: string | undefined;
}

export type ListedDocument = Pick<ParcelInstrument, "number" | "kindLabel"> & { readonly register: string };

export interface Refusal {
  readonly name: string;
  readonly text: LocalizedText;
  /** An official may approve the step all the same, with an answer that is recorded. */
  readonly isQuestion?: boolean;
}

export interface DocumentLookup {
  readonly register: string;
  readonly viewer: Viewer;
  /** SHA-256 of the file. */
  readonly hash: Hash;
  /** From the code of an order's certified copy. */
  readonly key: string | undefined;
  /** How a step would name the file as a scan; undefined if the register has no scans. */
  readonly scan: { readonly salt: Uint8Array; readonly saltedHash: Hash } | undefined;
  readonly maxCount: number;
}

export interface DocumentAnswer {
  readonly step: HistoryStep;
  readonly shown: Shown<PaperStep>;
}

interface DocumentAnswers {
  readonly answers: readonly DocumentAnswer[];
  /** The steps of court orders that have the document, including hidden ones. */
  readonly orderSteps?: readonly HistoryStep[];
}

export interface ExtractLists {
  /** For land: the instruments that name it. */
  readonly parcelIndexes: readonly ParcelIndex[];
  /** For an instrument: those that refer to it. */
  readonly laterInstruments?: readonly LaterInstrument[];
}
