/** Uploads and labels have no entry in the log. A seal vouches for an upload, and its object's data key for a label. */
import type { Collection, RowExpectation } from "@attestry/notary/internal/collections";
import type { WrappedDataKey } from "../catalogue/catalogue.ts";
import { parseUploadRow, toBuffer } from "../catalogue/catalogue-rows.ts";
import { type CatalogueTables, catalogueSchema, type UploadTable } from "../catalogue/catalogue-schema.ts";
import { encryptLostFileName, inspectLabel } from "../object-labels.ts";
import { isLabelStated } from "../state/custody-facts.ts";
import { ignoreDamage } from "../state/custody-history.ts";
import { deriveVaultState, type VaultSources } from "../state/derived-state.ts";
import { isUploadIntact } from "../state/upload-reader.ts";

export const uploadCollection: Collection<UploadTable, VaultSources> = {
  trust: "sealed",
  schema: catalogueSchema,
  table: "vault_upload",
  key: ["id"],
  findingKind: "upload",
  describeRow: ({ id }) => `the upload ${id}`,
  locationOf: ({ id = "" }) => ({ object: id }),
  secretColumns: ["wrapped_key"],

  async getExpectation({ id = "" }, { stored: storedRow }, sources) {
    if (!storedRow?.seal) return { status: "absent", isTolerated: true }; // it counts as removed
    const isIntact = async (): Promise<boolean> =>
      isUploadIntact(parseUploadRow(storedRow), sources.hasValidSeal, sources.keys);
    if (!(await isIntact().catch(ignoreDamage)))
      return { status: "absent", finding: { problem: "changed", description: "was inserted or edited" } };
    if ((await readWrappedKey(sources, "vault_object", id)) === undefined) return { status: "any" };
    return { status: "absent", finding: { problem: "older", description: "was stored, but is there again" } };
  },
};

type LabelRow = CatalogueTables["vault_label"];

/** The most seconds between an erasure and the removal of the object's label. */
const maxLabelDelaySeconds = 30;

export const labelCollection: Collection<LabelRow, VaultSources> = {
  trust: "sealed",
  schema: catalogueSchema,
  table: "vault_label",
  key: ["object_id", "part"],
  findingKind: "label",
  describeRow: ({ object_id }) => `the label ${object_id}`,
  locationOf: ({ object_id = "" }) => ({ object: object_id }),

  async *requiredRows(sources) {
    for await (const id of (await deriveVaultState(sources)).listIds()) yield { object_id: id, part: "file" };
  },

  async getExpectation({ object_id: id = "", part = "" }, { stored: storedRow, backup: backupRow }, sources) {
    const { keys } = sources;
    const upload = await readWrappedKey(sources, "vault_upload", id);
    const key = upload ?? (await readWrappedKey(sources, "vault_object", id));
    const { facts, statedFacts } =
      (upload ? undefined : await (await deriveVaultState(sources)).readObjectHistory(id))?.history ?? {};
    if (facts?.erasedAt !== undefined) {
      const finding = {
        code: "erased-data-stored",
        problem: "extra",
        description: "is there, although its object was erased",
      } as const;
      return { status: "absent", finding, isTolerated: Date.now() / 1000 - facts.erasedAt <= maxLabelDelaySeconds };
    }
    if (key === undefined)
      return {
        status: "absent",
        mayBeNeeded: true,
        finding: { problem: "extra", description: "belongs to no object" },
      };
    const isRequired = part === "file" && isLabelStated(id, statedFacts);
    const storedState = await inspectLabelRow(sources, key, part, storedRow);
    const backupState = await inspectLabelRow(sources, key, part, backupRow);
    const finding = storedRow && ({ problem: "changed", description: "was changed, or is another object's" } as const);
    if (storedState === "unknown" || storedState === "whole") return { status: "any" };
    if (!isRequired) return storedState === "marked lost" ? { status: "any" } : { status: "absent", finding };
    const expectRow = (ciphertext: Uint8Array): RowExpectation<LabelRow> => {
      return { status: "present", row: { object_id: id, part, sealed: toBuffer(ciphertext) }, finding };
    };
    if (backupRow !== undefined && backupState === "whole") return expectRow(backupRow.sealed);
    if (storedState === "marked lost") return { status: "any" };
    // The marker ends the alarm. A later repair can still restore the name.
    const lostNameMarker = keys && (await encryptLostFileName(keys, key));
    if (lostNameMarker === undefined) return { status: "lost", finding };
    return { ...expectRow(lostNameMarker), name: `the label ${id} (its file name needs a backup)` };
  },
};

/** `unknown`: the data key is out of reach or damaged, so nothing can be checked. */
async function inspectLabelRow(
  { keys }: VaultSources,
  key: WrappedDataKey,
  part: string,
  row: LabelRow | undefined,
): Promise<"whole" | "marked lost" | "damaged" | "missing" | "unknown"> {
  if (row === undefined) return "missing";
  const label = keys && (await inspectLabel(keys, key, [row.sealed]));
  if (label === undefined) return "unknown";
  if (label === "damaged" || !Object.hasOwn(label, part)) return "damaged";
  return label.file === null ? "marked lost" : "whole";
}

async function readWrappedKey(
  sources: VaultSources,
  table: "vault_object" | "vault_upload",
  id: string,
): Promise<WrappedDataKey | undefined> {
  const { db } = (await deriveVaultState(sources)).catalogue.tables;
  const row = await db.selectFrom(table).select(["wrapped_key", "wrapper_id"]).where("id", "=", id).executeTakeFirst();
  return row && { id, wrappedKey: row.wrapped_key, wrapperId: row.wrapper_id };
}
