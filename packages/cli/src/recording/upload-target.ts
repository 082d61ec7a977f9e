/** A recorder stores its recordings the way `attestry notarize --store` does, with the same journal. */
import { basename, dirname, relative, sep } from "node:path";
import type { StoredState, Upload, UploadTarget } from "@attestry/agent";
import { AttestryError, encodeHex, isWhole, parseProofFile } from "@attestry/core";
import { fallbackIf, hasCode, ifValid } from "@attestry/core/internal/fallback";
import { findFileState } from "@attestry/files/internal/state";
import { asAttestryError } from "../file-errors.ts";
import { readProofBytes } from "../files/read-proof.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { askAboutFile, askAboutProof } from "../notarize/ask-vault.ts";
import { storeFiles } from "../notarize/store-files.ts";
import type { VaultConnection } from "../notarize/store-run.ts";
import { createUploadJournal } from "../notarize/upload-journal.ts";
import { isSuperseded } from "./dock/compare-with-signed.ts";
import { listFilesBeside } from "./dock/files-beside.ts";

interface UploadTargetOptions {
  readonly data: string;
  readonly server: string;
  /** The folder of proofs, which has the same structure as a watched folder. */
  readonly folder: string;
}

/** The notary's copy is damaged or of other content. That file is kept, but must not hold up the others. */
const concernsOneFile = hasCode("VERIFY_DIGEST", "UNAVAILABLE_MISMATCH");

/** Returns a function that says whether the journal has an upload from that path, or one of that content. */
export function createUploadedCheck(data: string, server: string): (path: string, digest: Uint8Array) => boolean {
  const journal = createUploadJournal(data, server);
  // The folder or the notary may have moved, so earlier runs' uploads are also known by their content.
  let storedHashes: ReadonlySet<string | undefined> | undefined;
  return (path, digest) => {
    if (journal.find(path)?.stored !== undefined) return true;
    storedHashes ??= new Set(journal.listAll().map(({ stored }) => stored));
    return storedHashes.has(encodeHex(digest));
  };
}

export function createUploadTarget(
  { data, server, folder }: UploadTargetOptions,
  connect: () => Promise<VaultConnection>,
): UploadTarget {
  const journal = createUploadJournal(data, server);

  async function store({ path, proof: proofPath }: Upload): Promise<AttestryError | undefined> {
    const beside = await listFilesBeside(path);
    async function* singleFile(): AsyncGenerator<FoundFile> {
      const labelFolder = relative(folder, dirname(proofPath)).replaceAll(sep, "/");
      yield { path, relativePath: basename(path), proofPath, beside, ...(labelFolder !== "" && { labelFolder }) };
    }
    let problem: AttestryError | undefined;
    let hasOtherContent = false;
    await storeFiles(
      singleFile(),
      { connection: connect(), server, journal, purpose: "recorded", isRecorder: true },
      {
        onBytes: () => {},
        onOutcome: (_file, outcome) => {
          problem = "error" in outcome && outcome.status !== "erased" ? outcome.error : undefined;
          hasOtherContent = outcome.status === "changed";
        },
      },
    );
    return hasOtherContent ? explainOtherContent(path, proofPath) : problem;
  }

  async function explainOtherContent(path: string, proofPath: string): Promise<AttestryError> {
    const name = relative(folder, proofPath).replace(/\.proof(\.\d+)?$/, "");
    const fault = (await isSuperseded({ path, name }, folder, proofPath)) ? "superseded" : "replaced";
    const message = `The file of ${proofPath} was changed or replaced before its upload. Put it, or its card, back in the same place.`;
    return new AttestryError("VERIFY_DIGEST", message, { data: { fault } });
  }

  async function ask({ path, proof: proofPath }: Upload): Promise<StoredState> {
    const entry = journal.find(path);
    const proof = ifValid(() => parseProofFile(readProofBytes(proofPath)));
    if (proof === undefined || entry?.stored !== encodeHex(proof.statement.digest)) return "unknown";
    if ((findFileState(path)?.size ?? entry.size) !== entry.size) return "unknown";
    const connection = await connect();
    const state = await askAboutFile(entry, proof, connection, journal);
    if (state !== "stored" || proof.recording === undefined || !isWhole(proof.recording)) return state;
    // The proof may have been renewed since it was stored. The earlier one still has the segments.
    const proofEntry = journal.find(proofPath);
    const proofState = proofEntry === undefined ? "lost" : await askAboutProof(proofEntry, connection, journal);
    return proofState === "erased" ? "stored" : proofState;
  }

  return {
    ask: (upload) => ask(upload).catch(fallbackIf<StoredState>(concernsOneFile, "unknown")),
    store: (upload) => store(upload).catch(asAttestryError),
    has: (path) => journal.find(path)?.stored !== undefined,
    evict: journal.remove,
  };
}
