/**
 * `attestry` in Node: the verifier, and a call for each everyday task. The calls run the code of the
 * commands, which is loaded at the first call, so that a program that only verifies bytes starts quickly.
 *
 * So the library and the commands cannot differ in a check or a verdict. The price is that the library runs only in
 * Node. Unlike a command, it changes nothing global: it asks for no passphrase, and chooses no proxy.
 */
import { EventEmitter } from "node:events";
import { AttestryError, type Signer } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import { asAttestryError } from "../file-errors.ts";
import { copyItems, copyOptions } from "./copy-options.ts";
import type {
  Anchored,
  AnchorOptions,
  Application,
  ApproveOptions,
  ContractProof,
  ContractProofOptions,
  Downloaded,
  DownloadedBytes,
  DownloadOptions,
  FileContent,
  FileReference,
  FileVerification,
  FolderVerification,
  KeyOptions,
  Notarized,
  NotarizedBytes,
  NotarizedFolder,
  NotarizeFolderOptions,
  NotarizeOptions,
  ReadOptions,
  Revoked,
  RevokeOptions,
  Sealed,
  SealedBytes,
  SealOptions,
  StepOptions,
  VerifyFileOptions,
  VerifyFolderOptions,
  VouchedChange,
  VouchOptions,
} from "./types.ts";

export type * from "./types.ts";
export * from "./verifier.ts";

/**
 * Registers a file's hash, with a key or a token, and with `store` stores the file. For a path it writes `FILE.proof`, and
 * is safe to repeat: a file that has its proof is not registered again, and one that changed since is refused with
 * `VERIFY_DIGEST`. One with another notary's proof is refused with `CONFLICT_EXISTS`. For other content it returns the
 * proof, and each call without `store` makes a new entry.
 */
export function notarize(path: string, options: NotarizeOptions): Promise<Notarized>;
export function notarize(content: FileContent, options: NotarizeOptions): Promise<NotarizedBytes>;
export function notarize(file: string | FileContent, options: NotarizeOptions): Promise<Notarized | NotarizedBytes> {
  // A stream that fails before it is read, as one of a missing file does, would otherwise end the process.
  if (file instanceof EventEmitter) file.on("error", () => {});
  return runLibraryCall(options, async (copy) => (await import("./notarize.ts")).notarize(file, copy));
}

/**
 * Downloads a stored file, and verifies it. Content with another hash is refused with `VERIFY_DIGEST`, and nothing is
 * written. A file that is no longer in force is a result, not an error: check `isReliable`.
 */
export function download(file: FileReference, options: DownloadOptions & { out: string }): Promise<Downloaded>;
export function download(file: FileReference, options?: DownloadOptions): Promise<DownloadedBytes>;
export function download(file: FileReference, options: DownloadOptions = {}): Promise<Downloaded> {
  return runLibraryCall(options, async (copy) => (await import("./download.ts")).download(file, copy));
}

/** Waits until a file's entry is anchored, and returns its proof with the anchor. A proof file is refreshed too. */
export function waitForAnchor(file: FileReference, options: AnchorOptions = {}): Promise<Anchored> {
  return runLibraryCall(options, async (copy) => (await import("./wait-for-anchor.ts")).waitForAnchor(file, copy));
}

/**
 * Registers a PDF, and makes a copy with the proof inside; with `pdfCertificate` also with a PAdES signature. Only the
 * hash is sent. For a path it writes the copy, and is safe to repeat. For bytes it returns the copy.
 */
export function seal(path: string, options: SealOptions): Promise<Sealed>;
export function seal(bytes: Uint8Array, options: SealOptions): Promise<SealedBytes>;
export function seal(file: string | Uint8Array, options: SealOptions): Promise<Sealed | SealedBytes> {
  return runLibraryCall(options, async (copy) => (await import("./seal.ts")).seal(file, copy));
}

/**
 * Verifies a file, by its path or its bytes, and asks the notary whether the record was revoked or replaced. A negative
 * verdict is a result, not an error.
 */
export function verifyFile(file: string | Uint8Array, options: VerifyFileOptions = {}): Promise<FileVerification> {
  return runLibraryCall(options, async (copy) => (await import("./verify.ts")).verifyFile(file, copy));
}

/** Revokes a file for good, with a key or a token. Its sealed copies and your other entries of it in the same record end too. */
export function revoke(file: FileReference, options: RevokeOptions): Promise<Revoked> {
  return runLibraryCall(options, async (copy) => (await import("./revoke.ts")).revoke(file, copy));
}

/**
 * Opens a private key file, as `attestry key new` makes it. Without a path, it opens the data folder's own key. A
 * `pkcs11:` address opens a key on a token, and an `https:` address one in Azure Key Vault. It never asks for a passphrase.
 */
export function loadKey(path?: string, options: KeyOptions = {}): Promise<Signer> {
  return runLibraryCall(options, async (copy) => (await import("./load-key.ts")).loadKey(path, copy));
}

/**
 * Notarizes each file of a folder, and then a manifest: the signed list of them. It is safe to repeat. If a file fails,
 * the others keep their proofs, no manifest is written, and the call rejects with that file's error.
 */
export function notarizeFolder(folder: string, options: NotarizeFolderOptions): Promise<NotarizedFolder> {
  return runLibraryCall(options, async (copy) => (await import("./notarize-folder.ts")).notarizeFolder(folder, copy));
}

/** Verifies each file of a folder, and compares the folder with its manifest. Without one, the verdict is `not_found`. */
export function verifyFolder(folder: string, options: VerifyFolderOptions = {}): Promise<FolderVerification> {
  return runLibraryCall(options, async (copy) => (await import("./verify-folder.ts")).verifyFolder(folder, copy));
}

/** Reads a record with its holders, entries and history, as far as the register's rules show them to you. */
export function readRecord(register: string, record: string, options: ReadOptions = {}): Promise<RegisterRecord> {
  return runLibraryCall(options, async (copy) =>
    (await import("./register-calls.ts")).readRecord(register, record, copy),
  );
}

/**
 * Applies for a step, such as `transfer`, and signs it. It is registered once everybody whom the rules require has
 * approved. A refusal by the rules is a result, not an error: check `state`.
 */
export function applyForStep(
  register: string,
  record: string,
  step: string,
  options: StepOptions,
): Promise<Application> {
  return runLibraryCall(options, async (copy) =>
    (await import("./register-calls.ts")).applyForStep([register, record, step], copy),
  );
}

/** Reads an application by its number, to show its `changes` to an approver. */
export function readApplication(register: string, number: number, options: ReadOptions = {}): Promise<Application> {
  return runLibraryCall(options, async (copy) =>
    (await import("./register-calls.ts")).readApplication(register, number, copy),
  );
}

/**
 * Signs exactly the step of this application, which comes from `applyForStep` or `readApplication`, and returns its new
 * state.
 */
export function approveStep(application: Application, options: ApproveOptions): Promise<Application> {
  return runLibraryCall(options, async (copy) => (await import("./register-calls.ts")).approveStep(application, copy));
}

/**
 * Turns a proof into the arguments with which your own contract checks a file. Give the path of the file or its proof, or
 * the bytes of a proof or a sealed PDF. It asks no notary, so the proof must have an anchor already. This is no verdict.
 */
export function readContractProof(
  proof: string | Uint8Array,
  options: ContractProofOptions = {},
): Promise<ContractProof> {
  return runLibraryCall(options, async (copy) =>
    (await import("./read-contract-proof.ts")).readContractProof(proof, copy),
  );
}

/**
 * Tells a guard that these changes of its database are the application's own. Call it before the commit; every change
 * that nobody vouched for raises an alarm.
 */
export function vouch(changes: readonly VouchedChange[], options: VouchOptions): Promise<void> {
  return runLibraryCall(options, async (copy) => {
    const copiedChanges = copyItems(changes);
    return (await import("./vouch.ts")).vouch(copiedChanges, copy);
  });
}

/** Whatever goes wrong, the promise is rejected with an `AttestryError`. */
async function runLibraryCall<Options, T>(options: Options, run: (copy: Options) => Promise<T>): Promise<T> {
  if (Number.parseInt(process.versions.node, 10) < 26)
    throw new AttestryError("USAGE", `The library needs Node 26 or later, and this is ${process.versions.node}.`);
  try {
    return await run(copyOptions(options));
  } catch (error) {
    throw asAttestryError(error);
  }
}
