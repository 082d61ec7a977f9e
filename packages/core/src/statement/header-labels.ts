/**
 * The header labels and claim keys of statements, receipts and proof files. "Beside" a statement or receipt means in
 * its unprotected header, which is not signed. There a reader ignores an unknown integer label, and refuses an unknown
 * name, so an addition that is safe to ignore has an integer. In the signed header, it ignores an unknown label unless
 * `crit` lists it (docs/format/versions.md).
 */

/** COSE header labels (IANA "COSE Header Parameters"). */
export const headerLabels = {
  alg: 1,
  contentType: 3,
  kid: 4,
  /** CWT Claims Set of a raw public key: carries the issuer's COSE_Key beside the statement (RFC 9528 §3.5.3). */
  kccs: 14,
  /** CWT claims (RFC 9597). */
  cwtClaims: 15,
  x5chain: 33,
  x5t: 34,
  /** Hash envelope (RFC 9995): algorithm of the payload hash, content type of the hashed content, and its location. */
  payloadHashAlg: 258,
  preimageContentType: 259,
  payloadLocation: 260,
  /** SCITT receipts (RFC 9942 §2). */
  receipts: 394,
  vds: 395,
  vdp: 396,
  /**
   * How this statement relates to an earlier entry: [kind, leaf hash, reason]. Attestry's own; see
   * docs/format/README.md.
   */
  relation: "attestry/relation",
  /** A checkpoint that the issuer had seen when signing: [origin, tree size, root hash]. Attestry's own. */
  after: "attestry/after",
  /** For an extract from a register: [register, record, version, hash of the last registered step]. Attestry's own. */
  extract: "attestry/extract",
  /** For a paper of a register that is not public: the SHA-256 of `opening`. It is critical. */
  hidden: "attestry/hidden",
  /** Beside the statement: the claims that `hidden` stands for (`hidden-claims.ts`). */
  opening: -70_007,
  /**
   * Says that a notary holds the signing key, and signed at a program's request: a byte string that identifies the
   * request. Attestry's own; see docs/format/README.md.
   */
  request: "attestry/request",
  /** For a PDF that got a signature or a printed URL: the SHA-256 of the PDF before that. */
  original: "attestry/original",
  /** Says that a folder's manifest lists the file: in the statement, or beside one that is older than the manifest. */
  listed: -65_680,
  /** For an event: names and values for the map of current state, and further subjects; see docs/format/map.md. */
  facts: "attestry/facts",
  also: "attestry/also",
  /**
   * For the statement of a map's root: [the notary's own keys, public registers, lost entries]; see docs/format/map.md.
   */
  mapRoot: "attestry/map-root",
  /** For the statement of a map's root: the hash of the list of revoked issuers. */
  revokedIssuers: "attestry/revoked-issuers",
  /** Beside the statement: a status proof. A reader that ignores it makes no claim about the status. */
  status: -65_630,
  /** Beside the statement, in a notary's answer: why the notary may not know all later statements. */
  laterUnknown: -65_631,
  /** Beside a statement by the notary itself: the operator statement (`operator-statement.ts`). */
  operator: -65_640,
  /** Beside an extract's statement: the record's history, which proves that every step obeyed the rules. */
  history: -70_001,
  /** An extract in which a step sets parcels may have its history here, in place of `history`. */
  newerHistory: -70_006,
  /** Beside a history, on a Clique chain: the blocks after that of its ledger's proof. */
  ledgerHeaders: -70_004,
  /** The tree of a recording's segments: [size, root hash]. Attestry's own; see docs/format/recording.md. */
  recording: "attestry/recording",
  /**
   * Beside the statement: the recording's marks. The label is a private-use integer, which versions without recordings
   * ignore while they verify the whole content. A part of a recording uses a text label, which they refuse, because
   * they would otherwise report a valid part as altered.
   */
  recordingMarks: -65_601,
  recordingPart: "attestry/recording-part",
  /**
   * The tree of a video's frames: [size, root hash]. Its marks are beside the statement: under the integer label
   * `frameMarks` for a whole video, and under the text label `framesPart` for a clip (see `recordingMarks`).
   */
  frames: "attestry/frames",
  frameMarks: -65_604,
  framesPart: "attestry/frames-part",
  /** For a redacted file: [leaf hash of the recording's statement, its subject, reason or null]. */
  redaction: "attestry/redaction",
  /** For a redacted file: its boxes and ranges. */
  recipe: "attestry/recipe",
  /** Beside a recipe: what was encoded anew as a whole. */
  encoding: "attestry/encoding",
  /** Beside a recipe: what was hidden in pages, or by another program. */
  edits: "attestry/edits",
  /** Beside the statement of a recording: the hardware evidence that its start mark names. */
  hardware: -65_602,
  /** Beside the statement: collateral for the hardware evidence, obtained when the recording was registered. */
  collateral: -65_609,
  /**
   * Beside the statement of a redacted file: the proof file of the source recording. A reader that ignores it correctly
   * verifies the whole content as its signer's.
   */
  source: -65_603,
  /** Beside a receipt: the log's key changes. A reader that ignores them verifies correctly given the new keys. */
  keyChanges: -65_620,
  /**
   * Beside the statement: renewals of its evidence. The proof is valid without renewals while its algorithms are sound.
   */
  renewals: -65_621,
  /** Beside the statement: the signed note of the checkpoint that it quotes. */
  checkpointAfter: "c2sp.org/checkpoint-after",
  /** Beside a receipt: the C2SP checkpoint (signed note) of the same tree, with its cosignatures. */
  checkpoint: "c2sp.org/checkpoint",
  /** Beside a receipt: the log's C2SP verifier keys, for trust on first use. Never trusted by themselves. */
  verifierKeys: "c2sp.org/verifier-keys",
  /** Beside a receipt: anchor proofs and RFC 3161 tokens of its checkpoint. */
  anchors: "attestry/anchors",
  timeStamps: "attestry/time-stamps",
  /** Beside a receipt: evidence of the same tree under the log's earlier names. */
  inherited: -65_670,
  /** Beside the statement: proof files of later statements about its entry. */
  later: "attestry/later",
} as const;

/** CWT claim keys (RFC 8392 §3.1, RFC 8747 §3.1). */
export const cwtClaimKeys = { iss: 1, sub: 2, exp: 4, nbf: 5, iat: 6, cnf: 8 } as const;

/** IANA "COSE Algorithms": SHA-256, as x5t and the hash envelope name it. */
export const sha256Algorithm = -16;

const ownLabels: ReadonlySet<unknown> = new Set(Object.values(headerLabels));

/** Our private-use integers with one bit of their CBOR encoding flipped: one of the argument's 32, or the sign. */
const damagedLabels: ReadonlySet<unknown> = new Set(
  Object.values(headerLabels).flatMap((ownLabel) => {
    if (typeof ownLabel !== "number" || ownLabel >= 0) return [];
    const argument = -1 - ownLabel;
    return [argument, ...Array.from({ length: 32 }, (_, bit) => -1 - ((argument ^ (1 << bit)) >>> 0))];
  }),
);

/**
 * The first label in an unprotected header that must be one of ours that was damaged, or undefined: an unknown text,
 * since text labels are private, or an integer that is one bit away from ours. Other integers belong to others, and are
 * ignored. So a new integer label must differ from each of ours in two bits.
 */
export function findDamagedLabel(unprotected: ReadonlyMap<number | string, unknown>): number | string | undefined {
  for (const key of unprotected.keys())
    if (!ownLabels.has(key) && (typeof key === "string" || damagedLabels.has(key))) return key;
  return undefined;
}

/** The subject shared by all registers that are not public. No register can have the name "*". */
export const closedSubject = "register:*";
