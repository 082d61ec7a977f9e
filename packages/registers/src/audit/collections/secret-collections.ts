/**
 * Names and values as collections: those of records and registered steps, and those of pending applications.
 * Their encryption binds each to its hash, and the log says which must exist and which were erased.
 */
import { decodeHex, encodeHex, equalBytes, isAttestryError } from "@attestry/core";
import { type Hash, nameFieldOf, type RecordState, stepContentType } from "@attestry/core/register";
import {
  type ItemCollection,
  type ItemId,
  type ItemPage,
  isLogged,
  type RowExpectation,
  unaccountedFinding,
  unproved,
} from "@attestry/notary/internal/collections";
import { selectRows } from "@attestry/platform/internal/sql";
import { isOutlineField } from "../../fields/place-fields.ts";
import { parseHistoryStep } from "../../model/history-step.ts";
import type { StoredApplication } from "../../store/register-store.ts";
import { importedHashesOf } from "../../store/state/imported-step.ts";
import {
  describeItem,
  hashesWithValues,
  matchesTag,
  parseValueStatus,
  partiesWithKeys,
  type ValueStatus,
  valueFactName,
} from "../../store/state/register-facts.ts";
import type { RegisterTables } from "../../store/tables/register-schema.ts";
import { readSecrets } from "../../store/tables/secret-queries.ts";
import { readSteps } from "../../store/tables/step-queries.ts";
import { declareTable } from "./declare-table.ts";
import type { RegisterInspector } from "./register-inspector.ts";

type SecretRow = RegisterTables["secrets"];
type SecretOwner = ItemId<"record" | "application">;

/** A row of either table. One that is missing has the item that it belongs to. */
type OwnedSecretRow = SecretRow & { register?: string; number?: number; owner?: SecretOwner };

const erasedValueFinding = {
  code: "erased-data-stored",
  problem: "extra",
  description: "has a value that an order erased, which is stored again",
} as const;

/** Whether a stored value decrypts, matches its hash, and has the right search key. True if the key to decrypt is missing. */
function isIntact({ secrets }: RegisterInspector, { digest, sealed, look_up }: SecretRow): boolean {
  if (secrets === undefined) return true;
  try {
    const opening = secrets.decryptValue(digest, sealed);
    const { lookUp } = secrets.encryptAs(digest, opening);
    // An outline may be stored without its search key.
    if (!look_up?.length) return lookUp === undefined || isOutlineField(opening.field);
    const isStored = (key: Uint8Array | undefined): boolean => key !== undefined && equalBytes(key, look_up);
    return isStored(lookUp) || isStored(secrets.spacedSearchKeyOf(opening.value));
  } catch {
    return false; // harmless: probe
  }
}

/** The copy with the search key that its value has. */
function withSearchKey({ secrets, store }: RegisterInspector, { digest, sealed, look_up }: SecretRow): SecretRow {
  const noKey = store.dialect.nullBytesValue;
  try {
    const searchKey = secrets ? secrets.encryptAs(digest, secrets.decryptValue(digest, sealed)).lookUp : look_up;
    return { digest, sealed, look_up: searchKey ?? noKey };
  } catch {
    return { digest, sealed, look_up: noKey }; // harmless: probe
  }
}

/** For each value, whether it is intact, and neither erased nor a party's earlier name. */
async function areCurrent(rows: readonly SecretRow[], inspector: RegisterInspector): Promise<boolean[]> {
  const valueFacts = await inspector.prover.readFacts(
    rows.map(({ digest }) => valueFactName(Buffer.from(digest).toString("hex"))),
  );
  return Promise.all(
    valueFacts.map(async (fact, index) => {
      const row = rows[index] as SecretRow;
      const status = parseValueStatus(fact);
      const { secrets } = inspector;
      if (!isIntact(inspector, row)) return false;
      const isFormerName =
        status === "stored" && secrets && !matchesTag(fact, secrets.decryptValue(row.digest, row.sealed).tag);
      return status === "erased" || isFormerName ? inspector.awaitsRows(fact) : true;
    }),
  );
}

/** The hashes that have no stored value, with what the log says of each. */
async function findAbsentValues(
  inspector: RegisterInspector,
  hashes: readonly Hash[],
  application?: StoredApplication,
): Promise<Map<Hash, ValueStatus>> {
  const storedSecrets = await readSecrets(inspector.store, hashes, application);
  const absent = [...new Set(hashes)].filter((hash) => !storedSecrets.has(hash));
  const statuses = (await inspector.prover.readFacts(absent.map(valueFactName))).map(parseValueStatus);
  return new Map(absent.map((hash, index) => [hash, statuses[index] as ValueStatus]));
}

async function findLostValues(...query: Parameters<typeof findAbsentValues>): Promise<Hash[]> {
  return [...(await findAbsentValues(...query))].flatMap(([hash, status]) =>
    status === "usual" || status === "stored" ? hash : [],
  );
}

/**
 * The hashes of the names and values that an import stored for a record. An import has no application that would list
 * them, but it supplies every value that its step names, even those that a later step has replaced in the record.
 * Empty if the record was not imported, or if its import step is damaged.
 */
async function listImportedHashes(inspector: RegisterInspector, { register, number }: RecordState): Promise<Hash[]> {
  const [row] = await readSteps(inspector.store, register, number);
  if (row === undefined) return [];
  try {
    const { isImported, parsedStep } = parseHistoryStep(row);
    const { record, change, at } = parsedStep;
    if (!isImported || record !== number || (await inspector.readApplication(register, at.number)) !== undefined)
      return [];
    if (!(await isLogged(inspector.notaryState, row.entry, stepContentType, row.step))) return [];
    return importedHashesOf(change);
  } catch (error) {
    if (isAttestryError(error) && error.code.startsWith("MALFORMED_")) return [];
    throw error;
  }
}

async function findLostOfRecords(
  inspector: RegisterInspector,
  records: readonly RecordState[],
): Promise<[Hash, string][]> {
  const missing = new Set(await findLostValues(inspector, records.flatMap(hashesWithValues)));
  const unnamedParties = await findAbsentValues(inspector, records.flatMap(partiesWithKeys));
  for (const [party, status] of unnamedParties) if (status === "stored") missing.add(party);
  const lost: [Hash, string][] = [];
  for (const record of records) {
    const hashes = [...hashesWithValues(record), ...partiesWithKeys(record)].filter((hash) => missing.has(hash));
    const lacksName = (party: Hash): boolean =>
      unnamedParties.has(party) && record.fields.some(({ name }) => name === nameFieldOf(party));
    // A record that has not changed since its import still has all imported values, so its step need not be read.
    if (record.version > 1 || partiesWithKeys(record).some(lacksName))
      hashes.push(...(await findLostValues(inspector, await listImportedHashes(inspector, record))));
    for (const hash of hashes) lost.push([hash, record.number]);
  }
  return lost;
}

/** @param isPending true for the rows of pending applications, false for the others */
async function findMissingSecrets(
  { kind, register, values }: Omit<ItemPage, "ids">,
  inspector: RegisterInspector,
  isPending: boolean,
): Promise<Partial<OwnedSecretRow>[]> {
  if (kind === "record" && !isPending)
    return (await findLostOfRecords(inspector, values as RecordState[])).map(([hash, id]) => {
      return { digest: decodeHex(hash), owner: { kind, register, id } };
    });
  if (kind !== "application") return [];
  const missing: Partial<OwnedSecretRow>[] = [];
  for (const application of values as StoredApplication[]) {
    const { number, state, decidedAt, supplied } = application;
    if (state === "refused" || supplied.length === 0 || isPending !== (decidedAt === undefined)) continue;
    const owner = { kind, register, id: String(number) } as const;
    for (const hash of await findLostValues(inspector, supplied, application))
      missing.push({ digest: decodeHex(hash), owner, ...(isPending && { register, number }) });
  }
  return missing;
}

function defineSecretCollection(
  table: "secrets" | "applied_secrets",
): ItemCollection<OwnedSecretRow, RegisterInspector> {
  const isPending = table === "applied_secrets";
  const declaration = declareTable<OwnedSecretRow>(table, isPending ? ["register", "number", "digest"] : ["digest"]);
  const areValid = async (rows: readonly SecretRow[], inspector: RegisterInspector): Promise<boolean[]> =>
    isPending ? rows.map((row) => isIntact(inspector, row)) : areCurrent(rows, inspector);

  /** An intact copy of the value, from either table or from the backup. */
  async function findIntactCopy(
    { digest, register, number }: OwnedSecretRow,
    inspector: RegisterInspector,
  ): Promise<RowExpectation<OwnedSecretRow> | undefined> {
    const copies: SecretRow[] = [];
    const stores = inspector.backup === undefined ? [inspector.store] : [inspector.store, inspector.backup];
    for (const store of stores)
      copies.push(
        ...(await selectRows(store, "secrets", { digest })),
        ...(await selectRows(store, "applied_secrets", { digest })),
      );
    const candidates = copies.map((copy) => withSearchKey(inspector, copy));
    const row = candidates[(await areValid(candidates, inspector)).indexOf(true)];
    return row && { status: "present", row: { ...row, ...(isPending && { register, number }) } as OwnedSecretRow };
  }

  async function expectMissing(
    target: OwnedSecretRow,
    owner: SecretOwner,
    inspector: RegisterInspector,
  ): Promise<RowExpectation<OwnedSecretRow>> {
    const value = (await inspector.readItems(owner.kind, owner.register, [owner.id])).get(owner.id);
    const values = value === undefined || value === unproved ? [] : [value];
    const missing = await findMissingSecrets({ ...owner, values }, inspector, isPending);
    if (!missing.some(({ digest }) => digest && equalBytes(digest, target.digest))) return { status: "any" };
    const copy = await findIntactCopy(target, inspector);
    if (copy === undefined) inspector.incompleteItems.push(owner);
    return { status: "lost", ...copy, name: `a name or value of ${describeItem(owner)}` };
  }

  return {
    ...declaration,
    trust: "logged",
    findingKind: isPending ? "casework" : "record",
    secretColumns: ["sealed"],
    locationOf: ({ owner, ...row }) =>
      owner ? { register: owner.register, [owner.kind]: owner.id } : (declaration.locationOf?.(row) ?? {}),
    ...(!isPending && { precheck: areCurrent }),
    findMissing: (page, inspector) => findMissingSecrets(page, inspector, isPending),
    async getExpectation(target, { stored }, inspector) {
      if (stored === undefined)
        return target.owner ? expectMissing(target as OwnedSecretRow, target.owner, inspector) : { status: "any" };
      if (isPending) {
        const application = await inspector.readApplication(String(stored.register), Number(stored.number));
        if (application === unproved) return { status: "any" };
        if (application?.decidedAt !== undefined || !application?.supplied.includes(encodeHex(stored.digest)))
          return { status: "absent", finding: unaccountedFinding };
      }
      if ((await areValid([stored], inspector))[0]) return { status: "any" };
      const [valueFact] = await inspector.prover.readFacts([valueFactName(Buffer.from(stored.digest).toString("hex"))]);
      const isErased = !isPending && valueFact !== undefined && parseValueStatus(valueFact) === "erased";
      return {
        status: "absent",
        ...(await findIntactCopy(stored, inspector)),
        finding: isErased ? erasedValueFinding : unaccountedFinding,
      };
    },
  };
}

export const secretsCollection: ItemCollection<OwnedSecretRow, RegisterInspector> = defineSecretCollection("secrets");
export const appliedSecretsCollection: ItemCollection<OwnedSecretRow, RegisterInspector> =
  defineSecretCollection("applied_secrets");
