/** A recorder stores its recordings the way `attestry notarize --store` does, with the same journal. */
import { basename, dirname, relative, sep } from "node:path";
import type { Upload, UploadTarget } from "@attestry/agent";
import type { AttestryError } from "@attestry/core";
import { asAttestryError } from "../file-errors.ts";
import type { FoundFile } from "../files/walk-files.ts";
import { storeFiles, type VaultConnection } from "../notarize/store-files.ts";
import { createUploadJournal } from "../notarize/upload-journal.ts";
import { listFilesBeside } from "./dock/files-beside.ts";

interface UploadTargetOptions {
  readonly data: string;
  readonly server: string;
  /** The folder of proofs, which has the same structure as a watched folder. */
  readonly folder: string;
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
    await storeFiles(
      singleFile(),
      { connection: connect(), server, journal, purpose: "recorded" },
      {
        onBytes: () => {},
        onOutcome: (_file, outcome) => {
          problem = "error" in outcome ? outcome.error : undefined;
        },
      },
    );
    return problem;
  }

  return {
    store: (upload) => store(upload).catch(asAttestryError),
    has: (path) => journal.find(path)?.stored !== undefined,
    evict: journal.remove,
  };
}
