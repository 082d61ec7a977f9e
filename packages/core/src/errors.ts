/**
 * The project's error class and its catalogue of codes. Callers match on `code`, never on message text; the catalogue
 * says which HTTP status a code answers with, whether trying again may help, and which exit code a command ends with.
 */

export interface CodeFacts {
  /** HTTP status that a server answers with. */
  readonly status: number;
  /** Whether the same request may succeed later. */
  readonly retry: boolean;
  /** Exit code of a command: 1 a negative verdict, 2 usage, 3 cannot tell. */
  readonly exit: 1 | 2 | 3;
  /** One line of meaning, shown to people. */
  readonly meaning: string;
}

const malformed = (meaning: string): CodeFacts => ({ status: 400, retry: false, exit: 1, meaning });
const verifyFailed = (meaning: string): CodeFacts => ({ status: 422, retry: false, exit: 1, meaning });
const usage = (status: number, meaning: string): CodeFacts => ({ status, retry: false, exit: 2, meaning });
const inconclusive = (status: number, retry: boolean, meaning: string): CodeFacts => ({
  status,
  retry,
  exit: 3,
  meaning,
});

export type ErrorCode =
  | "MALFORMED_CBOR"
  | "MALFORMED_COSE"
  | "MALFORMED_KEY"
  | "MALFORMED_STATEMENT"
  | "MALFORMED_RECEIPT"
  | "MALFORMED_PROOF_FILE"
  | "MALFORMED_NOTE"
  | "MALFORMED_CHECKPOINT"
  | "MALFORMED_TILE"
  | "MALFORMED_CERTIFICATE"
  | "MALFORMED_TRUST_FILE"
  | "MALFORMED_REQUEST"
  | "MALFORMED_ANCHOR"
  | "MALFORMED_TIME_STAMP"
  | "MALFORMED_STEP"
  | "MALFORMED_RULES"
  | "MALFORMED_CREDENTIAL"
  | "MALFORMED_EVIDENCE"
  | "VERIFY_SIGNATURE"
  | "VERIFY_ALGORITHM"
  | "VERIFY_KEY_MISMATCH"
  | "VERIFY_INCLUSION"
  | "VERIFY_CONSISTENCY"
  | "VERIFY_CHECKPOINT"
  | "VERIFY_COSIGNATURE"
  | "VERIFY_DIGEST"
  | "VERIFY_CERTIFICATE"
  | "VERIFY_ISSUER"
  | "VERIFY_UNTRUSTED"
  | "VERIFY_AUTHORITY"
  | "VERIFY_AUDIT"
  | "VERIFY_ANCHOR_HEADER"
  | "VERIFY_ANCHOR_ACCOUNT"
  | "VERIFY_ANCHOR_STORAGE"
  | "VERIFY_ANCHOR_SEALS"
  | "VERIFY_ANCHOR_CHECKPOINT"
  | "VERIFY_ANCHOR_LEDGER"
  | "VERIFY_ANCHOR_CONFIGURATION"
  | "VERIFY_ANCHOR_ORDERERS"
  | "VERIFY_ANCHOR_TRANSACTION"
  | "VERIFY_ANCHOR_ENDORSEMENTS"
  | "VERIFY_ANCHOR_SIGNATURE"
  | "VERIFY_ANCHOR_NOTARY"
  | "VERIFY_ANCHOR_MEMBERS"
  | "VERIFY_TIME_STAMP"
  | "VERIFY_AFTER"
  | "VERIFY_RENEWAL"
  | "VERIFY_REGISTER"
  | "VERIFY_EVIDENCE_NONE"
  | "VERIFY_EVIDENCE_SIGNATURE"
  | "VERIFY_EVIDENCE_TIME"
  | "VERIFY_EVIDENCE_REVOKED"
  | "VERIFY_EVIDENCE_PLATFORM"
  | "VERIFY_EVIDENCE_LEVEL"
  | "VERIFY_EVIDENCE_DEBUG"
  | "VERIFY_EVIDENCE_CODE"
  | "VERIFY_EVIDENCE_KEY"
  | "UNSUPPORTED_FORMAT"
  | "UNSUPPORTED_SERVER"
  | "POLICY_ISSUER_UNKNOWN"
  | "POLICY_ISSUER_REVOKED"
  | "POLICY_AUTHORITY"
  | "POLICY_CLAIMS"
  | "POLICY_TOO_LARGE"
  | "POLICY_UNAUTHORISED"
  | "POLICY_FORBIDDEN"
  | "POLICY_CROSS_SITE"
  | "POLICY_SIGN_IN"
  | "POLICY_PASSKEY_ADDRESS"
  | "POLICY_LOCK_OUT"
  | "POLICY_RATE"
  | "POLICY_LEDGER"
  | "POLICY_TIME_STAMP"
  | "POLICY_RETAINED"
  | "POLICY_ERASED"
  | "POLICY_WITHDRAWN"
  | "POLICY_NUMBER_TAKEN"
  | "POLICY_QUESTION"
  | "CONFLICT_SIZE"
  | "CONFLICT_LOCKED"
  | "CONFLICT_EXISTS"
  | "CONFLICT_FILE_CHANGED"
  | "CONFLICT_ANCHOR"
  | "CONFLICT_INCOMPLETE"
  | "CONFLICT_UPLOAD"
  | "NOT_FOUND"
  | "UNAVAILABLE_SERVER"
  | "UNAVAILABLE_STORAGE"
  | "UNAVAILABLE_STOPPING"
  | "UNAVAILABLE_TIMEOUT"
  | "UNAVAILABLE_LEDGER"
  | "UNAVAILABLE_LOG"
  | "UNAVAILABLE_MISMATCH"
  | "UNAVAILABLE_SIGN_IN"
  | "UNAVAILABLE_KEYS"
  | "UNAVAILABLE_EVIDENCE"
  | "UNAVAILABLE_AUDIT"
  | "UNAVAILABLE_FONT"
  | "PUSHBACK"
  | "USAGE"
  | "USAGE_FILE"
  | "USAGE_PASSPHRASE"
  | "USAGE_PENDING"
  | "USAGE_LOCK_OUT"
  | "FATAL_CORRUPT"
  | "FATAL_CLOCK"
  | "FATAL_VERSION"
  | "FATAL_INTERNAL";

export const errorCatalogue: Readonly<Record<ErrorCode, CodeFacts>> = {
  MALFORMED_CBOR: malformed("The bytes are not deterministic CBOR of the expected shape."),
  MALFORMED_COSE: malformed("The bytes are not a COSE structure of the expected shape."),
  MALFORMED_KEY: malformed("The key type is not supported, or the bytes are not a valid key."),
  MALFORMED_STATEMENT: malformed(
    "The signed statement lacks a required header or claim, or has one of the wrong type.",
  ),
  MALFORMED_RECEIPT: malformed("The receipt lacks a required header or its inclusion proof has the wrong shape."),
  MALFORMED_PROOF_FILE: malformed("The file is not an Attestry proof file, or it is truncated."),
  MALFORMED_NOTE: malformed("The text is not a signed note in the C2SP format."),
  MALFORMED_CHECKPOINT: malformed(
    "The note's text is not a checkpoint, which has an origin, a size and a root hash on separate lines.",
  ),
  MALFORMED_TILE: malformed("The tile or entry bundle does not have the size or layout that its path requires."),
  MALFORMED_CERTIFICATE: malformed("The certificate is not valid DER-encoded X.509."),
  MALFORMED_TRUST_FILE: malformed("The trust file is not valid. The error's data names the invalid member."),
  MALFORMED_CREDENTIAL: malformed("The text is not a credential (SD-JWT VC), or lacks the requested part."),
  MALFORMED_REQUEST: malformed("The request does not have the form that this route accepts."),
  MALFORMED_ANCHOR: malformed("The anchor proof does not have the format that its ledger requires."),
  MALFORMED_TIME_STAMP: malformed("The bytes are not an RFC 3161 time stamp token or request."),
  MALFORMED_STEP: malformed("The bytes are not a register change, or a part of the change is malformed."),
  MALFORMED_RULES: malformed("The register's rule file is not valid. The error's data names the invalid member."),
  MALFORMED_EVIDENCE: malformed(
    "The hardware attestation or its collateral does not have the format that its platform defines.",
  ),

  VERIFY_SIGNATURE: verifyFailed("The signature does not match the bytes and the key."),
  VERIFY_ALGORITHM: verifyFailed("The signature's algorithm is not the one that the key allows."),
  VERIFY_KEY_MISMATCH: verifyFailed("The attached key is not the key that the signed header names."),
  VERIFY_INCLUSION: verifyFailed("The inclusion proof does not lead from the entry to the root hash."),
  VERIFY_CONSISTENCY: verifyFailed(
    "The two tree heads do not belong to the same append-only log. The log was rewritten or forked.",
  ),
  VERIFY_CHECKPOINT: verifyFailed("The checkpoint does not belong to this log, or does not match the receipt's tree."),
  VERIFY_COSIGNATURE: verifyFailed("A cosignature names a trusted witness, but that witness did not sign it."),
  VERIFY_DIGEST: verifyFailed("The file's content differs from the content that was signed."),
  VERIFY_CERTIFICATE: verifyFailed(
    "The certificate chain does not lead to a trusted root, or was not valid at that time.",
  ),
  VERIFY_ISSUER: verifyFailed("The issuer named in the statement does not own the key or certificate."),
  VERIFY_UNTRUSTED: verifyFailed("Nothing in the trust file vouches for this key."),
  VERIFY_AUTHORITY: verifyFailed("The signer may not use this subject, which belongs to the notary or to a guard."),
  VERIFY_AUDIT: verifyFailed("Stored data does not match the log's entries."),
  VERIFY_ANCHOR_HEADER: verifyFailed("The block header of the anchor is not the block that is trusted."),
  VERIFY_ANCHOR_ACCOUNT: verifyFailed(
    "The anchor's account proof does not lead from the block's state root to the contract.",
  ),
  VERIFY_ANCHOR_STORAGE: verifyFailed(
    "The anchor's storage proof does not lead from the contract to the checkpoint's root hash.",
  ),
  VERIFY_ANCHOR_SEALS: verifyFailed("The block does not have the seals of two thirds of the trusted validators."),
  VERIFY_ANCHOR_CHECKPOINT: verifyFailed("The anchor does not match its checkpoint."),
  VERIFY_ANCHOR_LEDGER: verifyFailed(
    "The anchor is not on the ledger that it names, or nothing vouches for that ledger.",
  ),
  VERIFY_ANCHOR_CONFIGURATION: verifyFailed("The channel's configuration does not lead back to the trusted one."),
  VERIFY_ANCHOR_ORDERERS: verifyFailed("The block does not have the signatures of enough of the channel's orderers."),
  VERIFY_ANCHOR_TRANSACTION: verifyFailed(
    "The transaction is not valid, or does not store this root hash for that origin and size.",
  ),
  VERIFY_ANCHOR_ENDORSEMENTS: verifyFailed(
    "The transaction's result is not signed by more than half of the channel's organizations.",
  ),
  VERIFY_ANCHOR_SIGNATURE: verifyFailed("A signature of the anchor is not valid."),
  VERIFY_ANCHOR_NOTARY: verifyFailed("The ledger's notary has not signed the anchor's transaction."),
  VERIFY_ANCHOR_MEMBERS: verifyFailed("Too few of the trusted members have signed the anchor's transaction."),
  VERIFY_TIME_STAMP: verifyFailed("The time stamp token is not valid. The error's data names the broken rule."),
  VERIFY_AFTER: verifyFailed(
    "The attached checkpoint is not the one that the statement quotes, or the checkpoint's signature is not valid.",
  ),
  VERIFY_RENEWAL: verifyFailed("A renewal does not cover its proof, or the content to renew is damaged or changed."),
  VERIFY_REGISTER: verifyFailed(
    "A register change breaks the register's rules, or the changes do not add up to the record.",
  ),
  VERIFY_EVIDENCE_NONE: verifyFailed("The recording has no hardware attestation, but the trust file requires it."),
  VERIFY_EVIDENCE_SIGNATURE: verifyFailed("A signature on the hardware attestation or its collateral is not valid."),
  VERIFY_EVIDENCE_TIME: verifyFailed("The collateral of the hardware attestation was not valid at the proven time."),
  VERIFY_EVIDENCE_REVOKED: verifyFailed("The manufacturer has revoked a key of the hardware."),
  VERIFY_EVIDENCE_PLATFORM: verifyFailed(
    "The parts of the hardware attestation do not belong together, or do not come from the manufacturer.",
  ),
  VERIFY_EVIDENCE_LEVEL: verifyFailed(
    "The hardware's firmware has a TCB level or version that the trust file does not accept.",
  ),
  VERIFY_EVIDENCE_DEBUG: verifyFailed("The enclave or machine ran in debug mode, so its operator could read its keys."),
  VERIFY_EVIDENCE_CODE: verifyFailed("The trust file does not name the measured code."),
  VERIFY_EVIDENCE_KEY: verifyFailed("The hardware attestation is not for the key that signed."),

  UNSUPPORTED_FORMAT: inconclusive(
    422,
    false,
    "The data uses a feature that this version does not support. Upgrade to a newer version.",
  ),
  UNSUPPORTED_SERVER: inconclusive(501, false, "The server is too old. Its operator must upgrade it."),

  POLICY_ISSUER_UNKNOWN: usage(
    403,
    "This issuer is not enrolled on the server. Ask an administrator: attestry issuer add.",
  ),
  POLICY_ISSUER_REVOKED: usage(403, "This issuer's enrollment was revoked; it can no longer register statements."),
  POLICY_AUTHORITY: usage(403, "This subject, content type or name belongs to the server or to a guard. Use another."),
  POLICY_CLAIMS: usage(422, "The statement has a claim that the server does not accept."),
  POLICY_TOO_LARGE: usage(413, "The request or entry is larger than the server accepts."),
  POLICY_UNAUTHORISED: usage(
    401,
    "This request needs a valid token, certificate or sign-in. Programs send the header Authorization: Bearer TOKEN.",
  ),
  POLICY_FORBIDDEN: usage(403, "None of your roles allows this. Ask an administrator."),
  POLICY_CROSS_SITE: usage(403, "The request did not come from the portal's own page. Reload the page and try again."),
  POLICY_SIGN_IN: usage(403, "The sign-in failed. Start it again; if it fails again, ask an administrator."),
  POLICY_PASSKEY_ADDRESS: usage(409, "Passkeys need a public URL with a host name and HTTPS, but the server has none."),
  POLICY_LOCK_OUT: usage(409, "No one would be left to administer the server, or to approve a register's changes."),
  POLICY_RATE: {
    status: 429,
    retry: true,
    exit: 3,
    meaning: "Too many requests from this client. Wait for the time given in Retry-After.",
  },
  POLICY_LEDGER: usage(
    403,
    "The ledger refuses this account's anchors. The chain ID is wrong, or the account has no funds or is not a writer.",
  ),
  POLICY_TIME_STAMP: usage(403, "The time stamp authority refused the request. The error's data says why."),
  POLICY_RETAINED: usage(403, "A legal hold or a retention period forbids this. The error's data says which."),
  POLICY_QUESTION: usage(
    409,
    "An official must answer a question about the dates before approving. The error's data has the question.",
  ),
  POLICY_ERASED: usage(410, "The content was erased by a lawful order. Its thumbprint still proves what it was."),
  POLICY_WITHDRAWN: usage(409, "The issuer revoked or replaced this content. To put it back in force, revive it."),
  POLICY_NUMBER_TAKEN: usage(409, "The record number has another file. Replace that file, or add this one as a page."),

  CONFLICT_SIZE: inconclusive(409, true, "The log has grown since it was read; read its size again."),
  CONFLICT_LOCKED: usage(409, "Another process is using this data folder, or writing this upload."),
  CONFLICT_EXISTS: usage(409, "The item already exists with different content."),
  CONFLICT_FILE_CHANGED: usage(409, "The file changed while it was being read; try again when nothing writes to it."),
  CONFLICT_ANCHOR: usage(
    409,
    "The ledger already has a different root hash for this origin and size, or a larger size.",
  ),
  CONFLICT_INCOMPLETE: usage(409, "A part of the object is missing; send it, then try again."),
  CONFLICT_UPLOAD: usage(
    409,
    "The upload is at a different offset, or is complete. Ask for its offset, and resume there.",
  ),

  NOT_FOUND: { status: 404, retry: false, exit: 1, meaning: "Not found." },

  UNAVAILABLE_SERVER: inconclusive(503, true, "The server cannot be reached."),
  UNAVAILABLE_STORAGE: inconclusive(
    503,
    true,
    "The storage cannot be written to right now. Nothing was lost. Try again. If the error continues, the operator can find the cause in the server's log.",
  ),
  UNAVAILABLE_STOPPING: inconclusive(
    503,
    true,
    "The server is stopping. Send the statement again after the restart, or to another server.",
  ),
  UNAVAILABLE_TIMEOUT: inconclusive(504, true, "The request timed out. Sending the same statement again is safe."),
  UNAVAILABLE_LEDGER: inconclusive(
    503,
    true,
    "The ledger's node cannot be reached. Registration continues; anchoring catches up later.",
  ),
  UNAVAILABLE_LOG: inconclusive(
    503,
    false,
    "Others have seen more of this log than the server has, so the server's copy is old or forked. The server no longer registers statements.",
  ),
  UNAVAILABLE_MISMATCH: inconclusive(
    503,
    false,
    "The server's data differs from its log, so the server does not return it. The operator must run attestry repair.",
  ),
  UNAVAILABLE_KEYS: inconclusive(
    503,
    true,
    "The key service for stored files cannot be reached, or lacks the required key. Nothing was lost.",
  ),
  UNAVAILABLE_AUDIT: inconclusive(
    503,
    false,
    "Some stored data could not be checked. The audit lists that data, and the next step.",
  ),
  UNAVAILABLE_FONT: inconclusive(
    501,
    false,
    "The server has no font for a name on the document, so it cannot issue the document.",
  ),
  UNAVAILABLE_EVIDENCE: inconclusive(
    503,
    true,
    "This machine provides no hardware attestation, or the collateral cannot be fetched.",
  ),
  UNAVAILABLE_SIGN_IN: inconclusive(
    503,
    true,
    "The sign-in provider cannot be reached. Everything else works; nothing was lost.",
  ),

  PUSHBACK: inconclusive(503, true, "The server's queue is full. Wait for the time given in Retry-After."),

  USAGE: usage(400, "The command was called with an invalid option or argument."),
  USAGE_FILE: usage(400, "The file cannot be read or written."),
  USAGE_PASSPHRASE: usage(400, "The key needs a passphrase, or the one given is wrong."),
  USAGE_LOCK_OUT: usage(400, "Starting with these settings would lock people out."),
  USAGE_PENDING: usage(400, "Starting with these options would cancel pending applications of a register."),

  FATAL_CORRUPT: {
    status: 500,
    retry: false,
    exit: 1,
    meaning: "Stored data is damaged. Run attestry audit, then attestry repair.",
  },
  FATAL_CLOCK: {
    status: 500,
    retry: false,
    exit: 3,
    meaning: "The server's clock is earlier than the last checkpoint, or jumped ahead. Correct it, then start again.",
  },
  FATAL_VERSION: {
    status: 500,
    retry: false,
    exit: 3,
    meaning: "The data was written by a newer version. Start that version.",
  },
  FATAL_INTERNAL: {
    status: 500,
    retry: true,
    exit: 3,
    meaning: "Internal error. The server's log has the details.",
  },
};

/**
 * Every error that Attestry raises on purpose. `message` is for people: what is wrong and what to do, with no secret and no
 * path that the caller did not name. `data` is for programs.
 */
export class AttestryError extends Error {
  override readonly name = "AttestryError";
  readonly code: ErrorCode;
  readonly data: Readonly<Record<string, unknown>>;

  constructor(code: ErrorCode, message?: string, options: { data?: Record<string, unknown>; cause?: unknown } = {}) {
    super(message ?? errorCatalogue[code].meaning, options.cause === undefined ? {} : { cause: options.cause });
    this.code = code;
    this.data = options.data ?? {};
  }

  get facts(): CodeFacts {
    return errorCatalogue[this.code];
  }
}

export function isAttestryError(error: unknown): error is AttestryError {
  return error instanceof AttestryError;
}
