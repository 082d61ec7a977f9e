/**
 * The options and results of the library's calls. Users' compilers read this file, so it imports only from
 * `@attestry/core`. `npm run docs` makes the reference from its comments.
 */
import type { Check, PublicKey, Report, SegmentsReport, Signer, Trust, Verdict } from "@attestry/core";
import type { ApplicationState, Standing } from "@attestry/core/client";
import type { ContainerRefusal, ContainerSignature, SkippedMember } from "@attestry/core/container";
import type { ShownRow } from "@attestry/core/row";

/** Where the notary is, and where this machine keeps its own files. */
export interface NotaryOptions {
  /** The notary's address. Default: `$ATTESTRY_SERVER`, the notary that runs in `data`, or `http://127.0.0.1:8080`. */
  readonly server?: string | undefined;
  /** The folder with the pinned keys of logs and unfinished uploads. Default: `$ATTESTRY_DATA`, or `~/.attestry`. */
  readonly data?: string | undefined;
}

/** How a key file is found and opened. */
export interface KeyOptions {
  /** For an encrypted key, or the PIN of a token. Default: `$ATTESTRY_PASSPHRASE`. */
  readonly passphrase?: string | undefined;
  /** The folder whose `keys/issuer.pem` is the default key. Default: `$ATTESTRY_DATA`, or `~/.attestry`. */
  readonly data?: string | undefined;
}

/** A file's content. A stream is read once, and never held in memory as a whole. */
export type FileContent = Uint8Array | Blob | AsyncIterable<Uint8Array>;

/** The result of `notarize`, an entry number, the path of a file or its proof, or the bytes of a proof or a sealed PDF. */
export type FileReference = Notarized | NotarizedBytes | number | string | Uint8Array;

/** Who signs a file, and what is stated about it. */
export interface NotarizeOptions extends NotaryOptions {
  /** From `loadKey`, or your own `Signer`. The notary must have enrolled it. Without a key, pass `token`. */
  readonly key?: Signer | undefined;
  /** The number of the record that the file belongs to. It is public. Default: the file's hash. */
  readonly subject?: string | undefined;
  /** The media type. Default: by the file's extension, or a Blob's type. */
  readonly type?: string | undefined;
  /** The issuer's name. Default: the one that the key is enrolled under. */
  readonly issuer?: string | undefined;
  /** The path of the key's certificates, up to their root. */
  readonly chain?: string | undefined;
  /** The folder for the proof. Default: beside the file. */
  readonly out?: string | undefined;
  /**
   * The earlier file that this file replaces, and the public reason. The record number is kept. `all`, `only` and `trust`
   * are as for `revoke`.
   */
  readonly supersedes?:
    | ({ readonly proof: FileReference } & Pick<RevokeOptions, "reason" | "all" | "only" | "trust">)
    | undefined;
  /** Notarizes a path again even if it has a proof, or has changed. The earlier proof and the record number are kept. */
  readonly force?: boolean | undefined;
  /** Notarizes content that you have revoked or replaced, and with `store` stores content that was erased. */
  readonly revive?: boolean | undefined;
  /** Adds a further file to a record number under which you have one in force. Otherwise that is refused. */
  readonly addPage?: boolean | undefined;
  /** Also stores the file in the notary's vault, only once if the call is repeated. */
  readonly store?: boolean | undefined;
  /** With `store`: the class that sets the retention. */
  readonly recordClass?: string | undefined;
  /** With `store`: the purpose, for the custody record. Default: `storing`. */
  readonly purpose?: string | undefined;
  /**
   * Without `key`: a token with the role issuer, for which the notary signs. With `key` and `store`: a token with the role
   * creator, by default `$ATTESTRY_TOKEN`, or `admin.token` in `data` for that folder's own notary.
   */
  readonly token?: string | undefined;
}

/** A file that has a proof. */
export interface Notarized extends Pick<Revoked, "stillInForce"> {
  /** `already`: the file had a proof of this content, so nothing was registered. */
  readonly status: "notarized" | "already";
  /** The path of its proof. */
  readonly proof: string;
  /** The file's SHA-256, in hexadecimal. */
  readonly hash: string;
  /** Its entry in the log; may be absent with `already`. */
  readonly index?: number;
  /** With `store`: its id in the vault. */
  readonly object?: string;
}

/** Bytes that have a proof. */
export interface NotarizedBytes extends Pick<Notarized, "hash" | "object" | "stillInForce"> {
  /** The proof file. Keep it. */
  readonly proof: Uint8Array;
  /** Its entry in the log. */
  readonly index: number;
}

/** What to download, with a token that has stored it, or that has the role reader. */
export interface DownloadOptions extends Pick<VerifyFileOptions, "server" | "data" | "trust" | "timeout"> {
  /** Default: `$ATTESTRY_TOKEN`, or `admin.token` in `data` for that folder's own notary. */
  readonly token?: string | undefined;
  /** It is not used. So all calls can share one object of options. */
  readonly key?: Signer | undefined;
  /** The path of a new file for the content. Without it, the content is returned, and may have at most 1 GiB. */
  readonly out?: string | undefined;
  /** For the custody record. Default: `viewing`. */
  readonly purpose?: string | undefined;
}

/** A stored file with its verdict. `isReliable` is false if the file is no longer in force, and `standing` says why. */
export interface Downloaded extends FileVerification {
  /** The server's current proof of the file. */
  readonly proof: Uint8Array;
}

/** The content of a stored file, with its verdict. */
export interface DownloadedBytes extends Downloaded {
  /** They have the hash that was notarized. */
  readonly bytes: Uint8Array;
}

/** How long to wait for an anchor. `key` and `token` are not used. */
export interface AnchorOptions extends Pick<NotarizeOptions, "server" | "data" | "key" | "token"> {
  /** Milliseconds, after which the call rejects with `UNAVAILABLE_TIMEOUT`. Default: two hours. */
  readonly timeout?: number | undefined;
}

/** A file whose entry is final on a ledger or, if the server has no ledger, has a time stamp. */
export interface Anchored {
  /** The proof with that evidence. Keep it in place of the earlier one. */
  readonly proof: Uint8Array;
  /** Its entry in the log. */
  readonly index: number;
}

/** Who revokes a file, and why. */
export interface RevokeOptions extends Pick<NotarizeOptions, "server" | "data" | "key" | "token" | "issuer" | "chain"> {
  /** It is public for good, so never a name. */
  readonly reason: string;
  /** Also ends the file's earlier versions, and its entries under other record numbers. */
  readonly all?: boolean | undefined;
  /** Ends only this proof's entry. Without `all` or `only`, the call is refused if the file would stay in force. */
  readonly only?: boolean | undefined;
  /** With a key, for another issuer's file: the path of a trust file that names you as a revoker. */
  readonly trust?: string | undefined;
}

/** A file that is revoked. */
export interface Revoked {
  /** The revocation's entry in the log. */
  readonly index: number;
  /** A warning after a revocation or replacement: your entries of that content or record number that stay in force. */
  readonly stillInForce?: readonly number[];
}

/** Who signs a folder's files and its manifest. `out` is a folder that is laid out like the files. */
export interface NotarizeFolderOptions
  extends Pick<NotarizeOptions, "server" | "data" | "subject" | "issuer" | "chain" | "out" | "force" | "addPage"> {
  /** From `loadKey`, or your own `Signer`. */
  readonly key: Signer;
  /** Why the earlier manifest is replaced; needed unless files were only added. It is public. */
  readonly reason?: string | undefined;
  /** Names or paths to skip, such as `*.tmp`. */
  readonly exclude?: readonly string[] | undefined;
}

/** A folder whose files have proofs, and are listed in its manifest. */
export interface NotarizedFolder {
  /** `attestry-manifest.txt`. Its status is `already` if the folder has not changed. */
  readonly manifest: Notarized & { readonly path: string };
  /** The other files, in the order of their paths. */
  readonly files: readonly (Notarized & { readonly path: string })[];
  /** The paths of the files that were skipped, because you have revoked or replaced their content. */
  readonly withdrawn?: readonly string[];
}

/** Who seals a PDF, and what is added to it. */
export interface SealOptions
  extends Omit<NotarizeOptions, "type" | "out" | "force" | "supersedes" | "store" | "recordClass" | "purpose"> {
  /** The path of the copy. Default: `NAME.sealed.pdf` beside the original. */
  readonly out?: string | undefined;
  /** Replaces another file at that path, but never the original. */
  readonly force?: boolean | undefined;
  /** The portal's public address. A link into it and its QR code are printed below the first page of an unsigned PDF. */
  readonly printAddress?: string | undefined;
  /** The path of the agency's certificate with those of its issuers, including the root. */
  readonly pdfCertificate?: string | undefined;
  /** That certificate's key, from `loadKey`: RSA, P-256 or P-384. */
  readonly pdfKey?: Signer | undefined;
  /** Paths of revocation lists. Default: the addresses in the certificates are asked. */
  readonly pdfCrl?: readonly string[] | undefined;
  /** Another time stamp authority than the notary's, as `URL=ROOTS.pem`. */
  readonly pdfTsa?: string | undefined;
}

/** A PDF that carries its proof. */
export interface Sealed {
  /** `already`: the copy existed, so nothing was registered. */
  readonly status: "sealed" | "already";
  /** The path of the copy. */
  readonly out: string;
  /** The SHA-256 that the log has, in hexadecimal. */
  readonly hash: string;
  /** Its entry in the log. */
  readonly index?: number;
  /** With `printAddress`: false if the address was not printed, because the PDF was already signed. */
  readonly hasAddress?: boolean;
}

/** A PDF's bytes that carry their proof. */
export interface SealedBytes extends Omit<NotarizedBytes, "object">, Pick<Sealed, "hasAddress"> {
  /** The sealed copy. */
  readonly pdf: Uint8Array;
}

/** Where a file's proof is, and whom you trust. */
export interface VerifyFileOptions extends NotaryOptions {
  /** The proof's path, bytes or base64 text. Default: `FILE.proof`; if that is missing, the server is asked for one. */
  readonly proof?: string | Uint8Array | undefined;
  /** For bytes: the file's name, by which a mail or ZIP archive is recognized. */
  readonly name?: string | undefined;
  /** It is not sent, since verifying needs none. So all calls can share one object of options. */
  readonly token?: string | undefined;
  /** For a credential: the nonce that you asked its holder to sign. Without that signature it is not verified. */
  readonly nonce?: string | undefined;
  /** For a credential: your name, as you asked its holder to sign it. */
  readonly audience?: string | undefined;
  /**
   * The path of a trust file, or the result of `parseTrustFile`. Its notary is asked, unless `server` or
   * `$ATTESTRY_SERVER` names one. Default: a log's keys are pinned at first contact.
   */
  readonly trust?: string | Trust | undefined;
  /** Uses no network, and skips today's status. A revocation that is not in the proof then goes unnoticed. */
  readonly offline?: boolean | undefined;
  /** Milliseconds to wait for each answer of the notary. Default: 30,000. */
  readonly timeout?: number | undefined;
}

/** The verdict on a file. It also has the other members of `Report`, such as `statement` and `notAfter`. */
export interface FileVerification extends Omit<Report, "verdict" | "checks"> {
  /** The answer: the file was checked, and you may rely on it. It is true when `attestry verify` exits with 0. */
  readonly isReliable: boolean;
  /** For an archivist: the file is unchanged, even if it has ended. It is true when `verify --genuine` exits with 0. */
  readonly isGenuine: boolean;
  /** What the proof shows. A `verified` file may still have ended. */
  readonly verdict: Verdict;
  /** Whether the file is in force today, or why that is not known. */
  readonly standing: Standing;
  /** The verdict as a sentence for people. */
  readonly summary: string;
  /** Each check, with its result and what it relies on. */
  readonly checks: readonly (Omit<Check, "name"> & { readonly name: Check["name"] | "proof" })[];
  /** Set if the verdict is `verified`, but the notary did not say whether the record was revoked or replaced. */
  readonly unanswered?: true | undefined;
  /** The notary that was asked, and who gave its address: you, the trust file, or nobody. Absent with `offline`. */
  readonly asked?: { readonly url: string; readonly source: "named" | "trust_file" | "default" } | undefined;
  /** If `server` is a mirror: the time of its copy, in whole seconds since 1970. The mirror has no later entries. */
  readonly mirrorAsOf?: number | undefined;
  /** Set if the file had no proof, and the log did not sign the search for one: the server may have left out an entry. */
  readonly unsignedSearch?: true | undefined;
  /** For the verified proof of a guarded row: its table, its scan, and the values that it shows. */
  readonly row?: ShownRow | undefined;
  /** For a mail or ZIP archive without a proof: the verdict on each document in it. It is reliable if they all are. */
  readonly contents?: readonly FileInFolder[] | undefined;
  /** For such a mail or archive: what else was found. Check its `signatures` before you rely on `contents` being all. */
  readonly container?: ContainerDetails | undefined;
  /** For a PDF, and a mail or archive with a proof: the verdict on the files inside it. They never become its own. */
  readonly attachments?: readonly (FileVerification & { readonly name: string })[] | undefined;
  /** Set for a PDF whose end is missing, as after a download that broke off. It is never `verified`. */
  readonly isCutShort?: true | undefined;
  /** For a recording: which of its segments the file holds. */
  readonly segments?: SegmentsReport | undefined;
  /** Warnings to show to the user, whatever the verdict. */
  readonly warnings: readonly string[];
}

/** Where a folder's proofs are, and whom you trust. */
export interface VerifyFolderOptions
  extends Pick<VerifyFileOptions, "server" | "data" | "trust" | "offline" | "timeout"> {
  /** The folder of the proofs. Default: each is beside its file. */
  readonly proofs?: string | undefined;
  /** Names or paths to skip, such as `*.tmp`. A listed file that is skipped counts as missing. */
  readonly exclude?: readonly string[] | undefined;
}

/** The verdict on a folder. */
export interface FolderVerification {
  /** The answer: the folder is complete, and you may rely on every file in it. */
  readonly isReliable: boolean;
  /** The folder is complete and unchanged, even if some of its files have ended. */
  readonly isGenuine: boolean;
  /** `verified` if every one of `files` is; otherwise the first other verdict. */
  readonly verdict: FileVerification["verdict"];
  /** `in_force` if every one of `files` is; otherwise the first that is `ended`, or else `disputed`, or else `unknown`. */
  readonly standing: Standing;
  /** Set if `unanswered` is set for at least one of the files. */
  readonly unanswered?: true | undefined;
  /** The verdict on each file. Manifests come first. */
  readonly files: readonly FileInFolder[];
}

/** What was found of a mail or ZIP archive itself. */
export interface ContainerDetails {
  /** Its path. The paths in the other members are below it. */
  readonly file: string;
  /** Why it was not opened: `damaged`, `ambiguous`, `unsupported` or `limit`. */
  readonly refusal?: ContainerRefusal | undefined;
  /** The `name` of each member that got no verdict, and a code for the `reason`. */
  readonly skipped: readonly SkippedMember[];
  /** One for each ASiC container that was opened. Only the `status` `intact` is a pass. */
  readonly signatures: readonly ContainerSignature[];
}

/** The verdict on a file of a folder. */
export interface FileInFolder extends FileVerification {
  /** The path begins with the folder's path. */
  readonly path: string;
  /** For a manifest that verifies: the paths that differ from it, below its folder. */
  readonly manifest?: Readonly<Record<"missing" | "added" | "changed" | "unchecked", readonly string[]>> | undefined;
}

/** The identity with which a register is read. Without a key or a token, you see only public data. */
export interface ReadOptions extends NotaryOptions {
  /** The key of a party or an official, who may see more. */
  readonly key?: Signer | undefined;
  /** A registrar's token shows names. Default: `$ATTESTRY_TOKEN`, or `admin.token` in `data` for that folder's own notary. */
  readonly token?: string | undefined;
}

/** The applicant, and the change. `attestry register steps REGISTER` lists what each step may change. */
export interface StepOptions extends ReadOptions {
  /** The applicant's key, which signs the application. */
  readonly key: Signer;
  /** The paths of the supporting documents. Only their hashes are sent. */
  readonly instrument?: readonly string[] | undefined;
  /** The holder who gives a share. A name works too, if you may read names. */
  readonly from?: PartyKey | undefined;
  /** Who receives the share, holds the new record, or benefits from the added entry. */
  readonly to?: PartyKey | undefined;
  /** The name of `to`. It is stored encrypted. */
  readonly name?: string | undefined;
  /** The fraction of the whole, such as `1/2`. Default: all that `from` holds. */
  readonly share?: string | undefined;
  /** The kind of entry to add, such as `mortgage`. */
  readonly add?: string | undefined;
  /** Who benefits from the added entry if `to` receives a share, such as the buyer's lender. */
  readonly for?: PartyKey | undefined;
  /** The name of `for`. It is stored encrypted. */
  readonly forName?: string | undefined;
  /** The added entry's amount, such as `250,000.00 EUR`. */
  readonly amount?: string | undefined;
  /** The day on which the added entry expires, in the agency's time zone, such as `2030-12-31`. */
  readonly until?: string | undefined;
  /** The ids of the entries to end. */
  readonly end?: readonly string[] | undefined;
  /** The fields to set, with their values. They are stored encrypted. */
  readonly set?: Readonly<Record<string, string>> | undefined;
  /** The land of a new record, with a unit or in square meters: `["P1:5000 sq ft", "P2:400"]`. */
  readonly parcel?: readonly string[] | undefined;
  /** The records that a split or merge opens: `["4711a=P1:400", "4711b=P2:260"]`. */
  readonly into?: readonly string[] | undefined;
  /** Whether the office numbers the records that you call `new`, or `new-1`, `new-2`, …. */
  readonly assign?: boolean | undefined;
  /** Whether this completes a birth that a hospital has reported, and that you cannot see yet. */
  readonly notified?: boolean | undefined;
  /** The other records to merge. */
  readonly with?: readonly string[] | undefined;
  /** The holders of records in `into`. Default: the current holders. */
  readonly holds?: Readonly<Record<string, PartyKey>> | undefined;
  /** The ids of the charges, in their new order. */
  readonly ranks?: readonly string[] | undefined;
  /** Related records: `["freeze=land/4711"]`. */
  readonly link?: readonly string[] | undefined;
}

/** A party: a loaded key, the path of a PEM file with its public key, or a key or id as the commands print them. */
export type PartyKey = string | { readonly publicKey: PublicKey };

/** The approver. */
export interface ApproveOptions extends ReadOptions {
  /** The key of a party or an official whose approval the rules require. */
  readonly key: Signer;
  /** As a court: the ids of entries that would block the step, to override them. */
  readonly lift?: readonly string[] | undefined;
  /** An official's answer to the question of POLICY_QUESTION. */
  readonly answer?: string | undefined;
}

/** An application for a step. It also has the other members of `ApplicationState`, such as `missing` and `reason`. */
export interface Application extends ApplicationState {
  /** The register's name. */
  readonly register: string;
  /** The application's number in the register. */
  readonly application: number;
  /** Only `registered` has changed the record. `refused` is final. */
  readonly state: "received" | "waiting" | "registered" | "refused";
  /** Why the application waits or was refused, as a readable sentence. */
  readonly message: string;
  /** The step's name in the rules, such as `transfer`. It is checked against the signed bytes. */
  readonly name: string;
  /** What the step changes, a line for each change, from the signed bytes alone. */
  readonly changes: readonly string[];
  /** The rest of what is signed: documents, applicant, version, rules, arrival and ledger. */
  readonly details?: readonly string[];
  /** What only the notary says, such as a present holder's name. It is not signed. */
  readonly notes?: readonly string[];
  /** Only on a ledger. If `confirmed`, `details` ends with the resulting records. `approveStep` refuses a `mismatch`. */
  readonly ledgerEffect?: "confirmed" | "unconfirmed" | "mismatch";
}

/** One row that a statement of the application adds, changes or removes. */
export interface VouchedChange {
  /** As it was given to `attestry guard add`. */
  readonly table: string;
  /** The row's key; a list for a key of several columns. */
  readonly key: string | number | bigint | readonly (string | number | bigint)[];
  /** The new values by column, as `RETURNING *` gives them. */
  readonly values?: Readonly<Record<string, unknown>> | undefined;
  /** Further columns that may get any value, such as those that a trigger sets. */
  readonly columns?: readonly string[] | undefined;
  /** True if the row is removed. */
  readonly removed?: boolean | undefined;
}

/** The guard's address and token. */
export interface VouchOptions {
  /** The address that `attestry guard run` prints. */
  readonly guard: string;
  /** The token that `attestry guard add --vouch` printed. */
  readonly token: string;
  /** Milliseconds to wait for the guard. Default 10,000. */
  readonly timeout?: number | undefined;
}

/** Bytes as Ethereum's libraries take them. */
export type Hex = `0x${string}`;

/** Which anchor to use, if the log is anchored in several places. Default: the first one on an Ethereum chain. */
export interface ContractProofOptions {
  /** The chain that your contract is on. */
  readonly chainId?: number | undefined;
  /** The address of the anchors' contract that your contract asks. */
  readonly anchors?: string | undefined;
  /** Reads the signer's revocation of the file, for `isRevokedBy`. A proof has it after `attestry proof refresh`. */
  readonly revocation?: boolean | undefined;
}

/** The arguments of `AttestryFiles.isAnchored` and `isAnchoredBy` in Solidity. */
export interface ContractProof {
  readonly chainId: number;
  /** The address of the contract that has the anchor. */
  readonly anchors: Hex;
  /** The SHA-256 of the log's origin. */
  readonly originHash: Hex;
  /** The SHA-256 of the file that was notarized. For a sealed PDF, that is the PDF before it was sealed. */
  readonly fileHash: Hex;
  /** The thumbprint of the signer's key, or the SHA-256 of its certificate. */
  readonly signer: Hex;
  /** Solidity's `FileProof`. */
  readonly proof: FileProof;
}

/** Shows that an entry is among the first `size` entries of its log. */
export interface FileProof {
  readonly entry: Hex;
  readonly index: bigint;
  readonly size: bigint;
  readonly path: readonly Hex[];
}
