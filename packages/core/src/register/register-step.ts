/**
 * A step: one requested change to one version of one record (docs/format/register.md). Every approver signs the SHA-256
 * of the step's bytes, so an approval is valid for exactly this change.
 */
import { decodeHex, encodeHex } from "../bytes.ts";
import { type CborValue, decodeCbor, encodeCbor } from "../cose/cbor.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import {
  bytesCodec,
  type CborCodec,
  countCodec,
  currencyCodec,
  hashCodec,
  listCodec,
  literalCodec,
  mapCodec,
  optionalCodec,
  shareCodec,
  stepErrorCode,
  timeCodec,
  unionCodec,
  visibleTextCodec,
} from "./cbor-codec.ts";
import type { LedgerAddress } from "./ledger-address.ts";
import type { Arrival, Field, Hash, Holder, Holding, Parcel, RecordLink, RegisterParty } from "./record-state.ts";
import type { Share } from "./share.ts";
import { squareMetersOf } from "./stated-area.ts";

/** The seven verbs. A `record` member names a record other than the step's own. */
export type Change =
  /** Opens a record: the step's own, or a successor of those that the step closes. */
  | {
      readonly verb: "open";
      readonly record?: string | undefined;
      readonly holders: readonly Holder[];
      readonly parcels?: readonly Parcel[] | undefined;
      /** Entries of the closed records that carry over to this one; charges in the order of their new ranks. */
      readonly entries?: readonly string[] | undefined;
      /** A successor's fields. If present, even as an empty list, the names of its parties carry over too. */
      readonly fields?: readonly Field[] | undefined;
    }
  | { readonly verb: "close"; readonly record?: string | undefined; readonly version?: number | undefined }
  | { readonly verb: "move"; readonly from: Holding; readonly to: Holding; readonly share: Share }
  | {
      readonly verb: "add";
      /** The kind of entry, as the rule file names it. A charge gets the last rank. */
      readonly kind: string;
      readonly party?: RegisterParty | undefined;
      readonly amount?: number | undefined;
      /** ISO 4217 */
      readonly currency?: string | undefined;
      readonly until?: number | undefined;
      readonly digest?: Hash | undefined;
    }
  /** Ends an entry. If the entry carries over to several successors, `record` names the one in which it ends. */
  | { readonly verb: "end"; readonly entry: string; readonly record?: string | undefined }
  /** Sets a field's new digest, all charges in the order of their new ranks, or all of the record's parcels. */
  | {
      readonly verb: "set";
      readonly field?: string | undefined;
      readonly digest?: Hash | undefined;
      readonly ranks?: readonly string[] | undefined;
      readonly parcels?: readonly Parcel[] | undefined;
    }
  | ({ readonly verb: "link" } & RecordLink);

export type ChangeVerb = Change["verb"];
export type ChangeOf<V extends ChangeVerb> = Extract<Change, { verb: V }>;

export interface Step {
  /** The register's name, such as "land". */
  readonly register: string;
  /** SHA-256 of the rule file that the step follows. */
  readonly rules: Hash;
  /** The record's number: "4711". */
  readonly record: string;
  /** The version that the step builds on; 0 opens a new record. */
  readonly version: number;
  /** The step's name in the rule file, such as "transfer". */
  readonly name: string;
  readonly change: readonly Change[];
  /** SHA-256 of the supporting documents. */
  readonly instruments: readonly Hash[];
  /** The applicant, who also approves, but never as an officer. */
  readonly applicant: RegisterParty;
  readonly at: Arrival;
  /** The step's expected effect on its ledger; undefined if the notary decides alone. */
  readonly ledger?: LedgerCommitment | undefined;
}

/** Binds the approvals of a step to one ledger, and to the step's effect on that ledger. */
export interface LedgerCommitment extends LedgerAddress {
  /** The result of `ledgerChangeHash`. */
  readonly change: Hash;
}

export { recordSubject, stepContentType } from "./record-subject.ts";

export const maxStepLength: number = 256 * 1024;

const numberCodec = visibleTextCodec();
const idCodec = visibleTextCodec(40);
const nameCodec = visibleTextCodec(64);
const holdingCodecs = { party: hashCodec, joint: optionalCodec(countCodec) };
const parcelMembersCodec = mapCodec<Parcel>({
  number: numberCodec,
  area: optionalCodec(countCodec),
  statedArea: optionalCodec(nameCodec),
});

const parcelCodec: CborCodec<Parcel> = {
  encode: parcelMembersCodec.encode,
  decode: (value, label) => {
    const parcel = parcelMembersCodec.decode(value, label);
    if (parcel.statedArea === undefined || Math.round(squareMetersOf(parcel)) === parcel.area) return parcel;
    throw new AttestryError(stepErrorCode, `The area of parcel ${parcel.number} does not match its statedArea.`);
  },
};

const changeCodec = unionCodec<Change, "verb">("verb", {
  open: mapCodec<ChangeOf<"open">>({
    verb: literalCodec("open"),
    record: optionalCodec(numberCodec),
    holders: listCodec(mapCodec<Holder>({ ...holdingCodecs, share: shareCodec })),
    parcels: optionalCodec(listCodec(parcelCodec)),
    entries: optionalCodec(listCodec(idCodec)),
    fields: optionalCodec(listCodec(mapCodec<Field>({ name: nameCodec, digest: hashCodec }), 256)),
  }),
  close: mapCodec<ChangeOf<"close">>({
    verb: literalCodec("close"),
    record: optionalCodec(numberCodec),
    version: optionalCodec(countCodec),
  }),
  move: mapCodec<ChangeOf<"move">>({
    verb: literalCodec("move"),
    from: mapCodec<Holding>(holdingCodecs),
    to: mapCodec<Holding>(holdingCodecs),
    share: shareCodec,
  }),
  add: mapCodec<ChangeOf<"add">>({
    verb: literalCodec("add"),
    kind: nameCodec,
    party: optionalCodec(hashCodec),
    amount: optionalCodec(countCodec),
    currency: optionalCodec(currencyCodec),
    until: optionalCodec(timeCodec),
    digest: optionalCodec(hashCodec),
  }),
  end: mapCodec<ChangeOf<"end">>({ verb: literalCodec("end"), entry: idCodec, record: optionalCodec(numberCodec) }),
  set: mapCodec<ChangeOf<"set">>({
    verb: literalCodec("set"),
    field: optionalCodec(nameCodec),
    digest: optionalCodec(hashCodec),
    ranks: optionalCodec(listCodec(idCodec)),
    parcels: optionalCodec(listCodec(parcelCodec)),
  }),
  link: mapCodec<ChangeOf<"link">>({
    verb: literalCodec("link"),
    kind: nameCodec,
    record: optionalCodec(numberCodec),
    digest: optionalCodec(hashCodec),
  }),
});

/**
 * A commitment's bytes: the chain id (8), the contract's address (20) and the change's hash (32). The length is fixed,
 * so that a contract can reconstruct them.
 */
const commitmentCodec: CborCodec<LedgerCommitment> = {
  encode: ({ chainId, contract, change }) =>
    decodeHex(chainId.toString(16).padStart(16, "0") + contract + change, stepErrorCode),
  decode: (value, label) => {
    const hex = encodeHex(bytesCodec.decode(value, label));
    const chainId = Number(`0x${hex.slice(0, 16)}`);
    if (hex.length === 120 && Number.isSafeInteger(chainId))
      return { chainId, contract: hex.slice(16, 56), change: hex.slice(56) };
    throw new AttestryError(stepErrorCode, `${label} is not a chain id, a contract and a hash in 60 bytes.`);
  },
};

/** The commitment's key is `TX`, which sorts before all other keys, so a contract finds it at a fixed position. */
const membersCodec = mapCodec<Omit<Step, "ledger"> & { readonly TX?: LedgerCommitment | undefined }>({
  TX: optionalCodec(commitmentCodec),
  register: nameCodec,
  rules: hashCodec,
  record: numberCodec,
  version: countCodec,
  name: nameCodec,
  change: listCodec(changeCodec),
  instruments: listCodec(hashCodec, 256),
  applicant: hashCodec,
  at: mapCodec<Arrival>({ number: countCodec, time: timeCodec }),
});

const stepCodec: CborCodec<Step> = {
  encode: ({ ledger, ...rest }) => membersCodec.encode({ ...rest, TX: ledger }),
  decode: (value, label) => {
    const { TX: ledger, ...rest } = membersCodec.decode(value, label);
    return ledger === undefined ? rest : { ...rest, ledger };
  },
};

/** Deterministic CBOR. Refuses any step that `parseStep` would refuse. @throws MALFORMED_STEP */
export function encodeStep(value: Step): Uint8Array {
  const bytes = encodeCbor(stepCodec.encode(value) as CborValue);
  parseStep(bytes);
  return bytes;
}

/** Parses a step strictly: missing and unknown members are refused. @throws MALFORMED_STEP */
export function parseStep(bytes: Uint8Array): Step {
  if (bytes.length > maxStepLength)
    throw new AttestryError(stepErrorCode, `A step has at most ${maxStepLength} bytes; divide it into several.`);
  return stepCodec.decode(decodeCbor(bytes, { code: stepErrorCode }), "The step");
}

/** The hash that approvers sign: SHA-256 of the step's bytes. @throws MALFORMED_STEP */
export function stepHash(value: Step): Hash {
  return encodeHex(sha256(encodeStep(value)));
}

/** The hash by which a court's order names the ordered change: SHA-256 of the change alone. @throws MALFORMED_STEP */
export function changeHash(value: readonly Change[]): Hash {
  return encodeHex(sha256(encodeCbor(listCodec(changeCodec).encode(value) as CborValue)));
}
