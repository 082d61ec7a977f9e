/** The stored anchors and time stamps: each must be sealed, valid by itself, and for a head that the log had. */
import { encodeHex, equalBytes, type Signer } from "@attestry/core";
import { reasonOf } from "../../log/audit/scan-store.ts";
import type { Collection, CollectionSources, RowExpectation } from "../../log/state/collection.ts";
import type { LogStore } from "../../log/store/log-store.ts";
import { type IsAnchorSealed, sealAnchor } from "./anchor-seals.ts";
import { type AnchorTables, anchorsSchema } from "./anchors-schema.ts";
import { checkStoredProof } from "./check-stored-proof.ts";
import { toAnchorRecord } from "./sql-anchor-store.ts";
import { getSealRequirements } from "./upgrade-anchors.ts";

type AnchorRow = AnchorTables["anchor"];

export interface AnchorSources extends CollectionSources {
  readonly log: Pick<LogStore, "origin" | "readHeadOf">;
  readonly isAnchorSealed: IsAnchorSealed;
  /** The log's ES256 key, with which the repair seals what it takes from a backup without seals. */
  readonly signer?: Signer;
}

export const anchorCollection: Collection<AnchorRow, AnchorSources> = {
  trust: "sealed",
  schema: anchorsSchema,
  table: "anchor",
  key: ["ledger", "origin", "size"],
  findingKind: "anchor",
  describeRow: ({ ledger, size }) => `the anchor of size ${size} on ${ledger}`,
  locationOf: ({ ledger = "", size = 0 }) => ({ ledger, size }),

  async *requiredRows({ backupTablesOf }) {
    const tables = await backupTablesOf?.(anchorsSchema);
    const keys = await tables?.db.selectFrom("anchor").select(["ledger", "origin", "size"]).execute();
    yield* keys ?? [];
  },

  async getExpectation({ origin = "" }, { stored, backup }, sources) {
    const { log, signer } = sources;
    const sealRequirements = await getSealRequirements(sources);
    const location = origin === log.origin ? {} : { origin };
    const finding = stored && (await findAnchorFault(stored, sealRequirements.forStored, sources));
    // A valid anchor of a tree that the log lacks is not removed: it is evidence that the log lost entries.
    if (finding?.problem === "extra") return { status: "lost", finding, at: location };
    const isFinal = stored?.state === "final" && finding === undefined;
    if (
      !isFinal &&
      backup?.state === "final" &&
      (await findAnchorFault(backup, sealRequirements.forBackup, sources)) === undefined
    ) {
      const mustSeal =
        signer !== undefined && sealRequirements.forStored && !sealRequirements.forBackup && origin === log.origin;
      const { seal = null } = mustSeal ? await sealAnchor(signer, toAnchorRecord(backup)) : backup;
      return { status: "present", row: { ...backup, seal } };
    }
    return finding === undefined ? { status: "any" } : { status: "absent", finding, at: location };
  },
};

async function findAnchorFault(
  row: AnchorRow,
  needsSeal: boolean,
  sources: AnchorSources,
): Promise<RowExpectation<AnchorRow>["finding"]> {
  const { log, isAnchorSealed } = sources;
  const record = toAnchorRecord(row);
  const isFinal = row.state === "final";
  const faults: string[] = [];
  if (isFinal) await checkStoredProof(record).catch((error) => faults.push(`is not valid (${reasonOf(error)})`));
  // A predecessor log's anchors have only their proofs. An anchor whose origin was edited fails that check.
  const isThisLog = row.origin === log.origin;
  const head = isThisLog && isFinal ? await log.readHeadOf(row.size - 1) : undefined;
  if (head?.size === row.size && !equalBytes(head.rootHash, row.root_hash))
    faults.push(`has another root hash than the log's head (${encodeHex(head.rootHash)})`);
  if (faults.length === 0 && isThisLog && needsSeal && !(await isAnchorSealed(record)))
    faults.push("was inserted or edited");
  const problem = faults.length > 0 ? "changed" : "extra";
  if (isThisLog && isFinal && head?.size !== row.size) faults.push("matches no head of the log");
  if (faults.length === 0) return undefined;
  return { problem, description: faults.join(", and "), ...(problem === "extra" && { code: "anchor-beyond-trail" }) };
}
