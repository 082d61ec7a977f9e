/** Renews all proofs of a log, beside the running notary. Progress is saved, so an interrupted run can be resumed. */

import { closeSync, linkSync, openSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { AttestryError, encodeCbor, isAttestryError, keyThumbprint, thumbprintUri } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { type Covered, renewalTree } from "@attestry/core/renewal";
import { makeFolder, syncFolder } from "@attestry/files";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { lockFolder } from "@attestry/platform/internal/db";
import { describeSystemError } from "@attestry/platform/internal/system";
import { readLogPublicKeys } from "../../log/head-signer.ts";
import { nativeHash, type Sealer } from "./renewal-sealer.ts";
import { renewalsFolder } from "./renewer.ts";
import {
  buildBlockTree,
  createRenewalReader,
  findNewestRenewal,
  packBlock,
  proofsPerBlock,
  renewalTablesSql,
} from "./stored-renewals.ts";

export interface RenewLogOptions {
  /** The notary's data folder. */
  readonly data: string;
  /** The log's receipt key and size, as the notary's status shows them. */
  readonly status: { readonly receiptKey: string; readonly treeSize: number };
  readonly sealer: Sealer;
  /** An entry's proof, from the notary. */
  readProof(index: number): Promise<Uint8Array>;
  /** The new hash of a proof's file, if the file is available. */
  readonly hashContent?: ((proof: Uint8Array) => Promise<Uint8Array | undefined>) | undefined;
  /** Called with the number of entries that were finished since the last call. */
  onProgress?(count: number): void;
}

/**
 * @returns the renewal's file
 * @throws USAGE, CONFLICT_LOCKED, UNAVAILABLE_STORAGE, FATAL_CORRUPT, and the errors of the functions in `options`
 */
export async function renewLog(options: RenewLogOptions): Promise<string> {
  const { data, sealer, hashContent } = options;
  await checkFolder(options);
  const folder = renewalsFolder(data);
  const workFolder = join(folder, "next.tmp");
  try {
    makeFolder(workFolder, 0o700);
    using _ = { [Symbol.dispose]: lockFolder(workFolder) };
    const renewalNumber = findNewestRenewal(folder) + 1;
    // An interrupted run is resumed only with the same settings.
    const draftPath = join(workFolder, `${renewalNumber}-${sealer.hash}${hashContent ? "-content" : ""}.tmp`);
    closeSync(openSync(draftPath, "a", 0o600));
    await fillDraft(draftPath, options);
    const path = join(folder, `${renewalNumber}.db`);
    linkSync(draftPath, path);
    await syncFolder(folder);
    rmSync(workFolder, { recursive: true });
    return path;
  } catch (cause) {
    if (isAttestryError(cause)) throw cause;
    const message = `The renewal cannot be written in ${folder}: ${describeSystemError(cause)}. Run it again to continue.`;
    throw new AttestryError("UNAVAILABLE_STORAGE", message, { cause });
  }
}

async function checkFolder({ data, status }: RenewLogOptions): Promise<void> {
  const keys = await readLogPublicKeys(dataFolder(data).keys).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  if (keys === undefined || thumbprintUri(keyThumbprint(keys.es256)) !== status.receiptKey)
    throw new AttestryError("USAGE", `${data} is not the data folder of that notary. Check --data and --server.`);
  if (status.treeSize === 0) throw new AttestryError("USAGE", "The log has no entries, so there is nothing to renew.");
}

async function fillDraft(draftPath: string, options: RenewLogOptions): Promise<void> {
  const { sealer, status, onProgress } = options;
  using database = new DatabaseSync(draftPath);
  // The last block of an interrupted run may be incomplete, so it is deleted and collected again.
  database.exec(
    `${renewalTablesSql} DELETE FROM paths; DELETE FROM renewal; DELETE FROM blocks WHERE number = (SELECT max(number) FROM blocks);`,
  );
  const roots = database
    .prepare("SELECT root FROM blocks ORDER BY number")
    .all()
    .map((row) => row["root"] as Uint8Array);
  onProgress?.(roots.length * proofsPerBlock);
  const collectBlock = createBlockCollector(options);
  const addBlock = database.prepare("INSERT INTO blocks VALUES (?, ?, ?)");
  for (let from = roots.length * proofsPerBlock; from < status.treeSize; from += proofsPerBlock) {
    const block = await collectBlock(from, Math.min(proofsPerBlock, status.treeSize - from));
    const { root } = buildBlockTree(sealer.hash, block);
    addBlock.run(roots.length, root, packBlock(block));
    roots.push(root);
    onProgress?.(block.length);
  }
  const tree = renewalTree(nativeHash(sealer.hash), roots);
  const seal = await sealer.seal(tree.root);
  database.exec("BEGIN");
  const addPath = database.prepare("INSERT INTO paths VALUES (?, ?)");
  for (const blockNumber of roots.keys()) addPath.run(blockNumber, encodeCbor(tree.path(blockNumber)));
  database.prepare("INSERT INTO renewal VALUES (?, ?)").run(status.treeSize, seal);
  database.exec("COMMIT");
}

function createBlockCollector({
  data,
  readProof,
  hashContent,
}: RenewLogOptions): (from: number, length: number) => Promise<Covered[]> {
  // Read from the folder itself: the notary omits a renewal that it cannot read, and the next renewal would then hide
  // that loss.
  const earlierRenewals = createRenewalReader(renewalsFolder(data));
  return async (from, length) => {
    const proofs = await Promise.all(Array.from({ length }, (_, offset) => readProof(from + offset)));
    const block: Covered[] = [];
    for (const [offset, proof] of proofs.entries())
      block.push({ proof: earlierRenewals.addRenewalTo(proof, from + offset), content: await hashContent?.(proof) });
    return block;
  };
}
