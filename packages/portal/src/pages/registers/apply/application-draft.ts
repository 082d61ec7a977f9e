/** The form's current input. */
import type { RegisterRecord } from "@attestry/core/client";
import type { Hash } from "@attestry/core/register";
import type { OutlineFeature } from "./outlines.ts";

/** A person with a passkey or another key, as entered in the form. */
export interface PersonInput {
  readonly code: string;
  readonly name: string;
}

export interface HolderInput {
  readonly person: PersonInput;
  readonly share: string;
}

export interface ParcelInput {
  readonly number: string;
  /** Square metres. */
  readonly area: string;
}

/** The form's input for one successor record. */
export interface SuccessorInput {
  readonly number: string;
  /** If empty, the successor gets the holders of the closed record. */
  readonly holders: readonly HolderInput[];
  readonly parcels: readonly ParcelInput[];
  readonly place: string;
  /** Ids of entries that do not carry over to this successor. */
  readonly releasedEntryIds: readonly string[];
}

export interface ApplicationDraft {
  /** The holder who gives a share, as an index into the form's `givers`. */
  readonly giverIndex: string;
  /** The share as typed: "1/2". */
  readonly share: string;
  readonly recipient: PersonInput;
  /** Further recipients of the same giver, such as other heirs. */
  readonly otherRecipients: readonly HolderInput[];
  /** The kind of the new entry; empty if no entry is added. */
  readonly entryKind: string;
  readonly entryHolder: PersonInput;
  readonly amount: string;
  /** The currency (ISO 4217), used if the typed amount names none. */
  readonly currency: string;
  /** When a new entry expires: "2027-03-01". */
  readonly entryExpiry: string;
  /** What the new entry is for. */
  readonly entryText: string;
  readonly endedEntryIds: readonly string[];
  /** New values of fields, by the field's name. */
  readonly fieldValues: Readonly<Record<string, string>>;
  /** Ids of charges in their new order. */
  readonly rankedChargeIds: readonly string[];
  /** The holders of a new record. */
  readonly holders: readonly HolderInput[];
  readonly parcels: readonly ParcelInput[];
  /** Related records, separated by commas. */
  readonly links: string;
  /** Records that are merged with this one. */
  readonly mergedRecords: readonly RegisterRecord[];
  /** Successors of the closed records. */
  readonly successors: readonly SuccessorInput[];
  /** The successors' outlines, from the survey. */
  readonly outlines: readonly OutlineFeature[];
  readonly documents: readonly { readonly file: File; readonly hash: Hash }[];
  /** Whether the office gets a copy of the documents. */
  readonly sendsDocuments: boolean;
}

export const emptyPerson: PersonInput = { code: "", name: "" };

export const emptyDraft: ApplicationDraft = {
  giverIndex: "",
  share: "",
  recipient: emptyPerson,
  otherRecipients: [],
  entryKind: "",
  entryHolder: emptyPerson,
  amount: "",
  currency: "",
  entryExpiry: "",
  entryText: "",
  endedEntryIds: [],
  fieldValues: {},
  rankedChargeIds: [],
  holders: [{ person: emptyPerson, share: "1/1" }],
  parcels: [{ number: "", area: "" }],
  links: "",
  mergedRecords: [],
  successors: [],
  outlines: [],
  documents: [],
  sendsDocuments: true,
};
