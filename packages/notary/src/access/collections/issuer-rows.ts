/** The enrolled issuers, by the same proof as admission, and the certificate chains that their entries need. */
import { decodeHex, encodeHex } from "@attestry/core";
import { describeChain, ignoreInvalid, isValidChain } from "../../log/issuers/chains.ts";
import type { Issuer } from "../../log/issuers/issuer-store.ts";
import { type IssuerTables, issuersSchema } from "../../log/issuers/issuers-schema.ts";
import { createIssuerStore, parseChainRow, parseIssuerRow, toIssuerRow } from "../../log/issuers/sql-issuer-store.ts";
import { type Collection, memoizeBySources, type TablesOf } from "../../log/state/collection.ts";
import { computeIssuerId, proveIssuer, sealedContentOfIssuer } from "../state/prove-issuer.ts";
import type { AccessSources } from "./recorded-actions.ts";

type IssuerRow = Omit<IssuerTables["issuers"], "place">;

export async function listIssuers(tablesOf: TablesOf | undefined): Promise<Issuer[]> {
  const tables = await tablesOf?.(issuersSchema);
  return tables === undefined ? [] : createIssuerStore(tables).list();
}

/** The issuers that an action or `notary.mark` knows, by their ids. */
async function readEnrolledIssuers({
  readHistory,
  marker,
}: AccessSources): Promise<Map<string, Pick<Issuer, "issuer">>> {
  return new Map<string, Pick<Issuer, "issuer">>([
    ...(marker?.issuers ?? []),
    ...(await readHistory()).expectedSettings.issuers,
  ]);
}

export const issuerRows: Collection<IssuerRow, AccessSources> = {
  trust: "derived",
  schema: issuersSchema,
  table: "issuers",
  key: ["id"],
  findingKind: "issuer",
  describeRow: ({ id, issuer }) => `the issuer ${issuer ?? id}`,
  locationOf: ({ id = "", issuer }) => ({ issuer: id, name: issuer ?? id }),
  storedItemOf: (_expected, { id = "" }) => ({ part: "access", kind: "issuer", id }),
  keysChangedBy: ({ action, facts }) => (/^issuer-(added|revoked)$/.test(action) ? [{ id: String(facts["id"]) }] : []),
  columnLabels: { issuer: "name", material: "key", revoked_at: "revoked" },
  secondaryColumns: ["reason", "seal"],

  async *requiredRows(sources) {
    const backupIssuers = (await listIssuers(sources.backupTablesOf)).map(
      (backupIssuer) => [backupIssuer.id, backupIssuer] as const,
    );
    for (const [id, { issuer = null }] of new Map([...backupIssuers, ...(await readEnrolledIssuers(sources))]))
      yield { id, issuer };
  },

  async getExpectation({ id = "" }, { stored, backup }, sources) {
    const { expectedSettings, newestUnknownIndex } = await sources.readHistory();
    const isRunning = sources.eventsInProgress !== undefined;
    const {
      kind = "key",
      issuer,
      material,
      addedAt = 0,
      addedAtEntry,
      revoked,
    } = expectedSettings.issuers.get(id) ?? {};
    const storedProof = stored && (await proveIssuer(sources, parseIssuerRow(stored)));
    const needsSeal = storedProof?.rowStatus === "unsealed" && isRunning;
    if (storedProof !== undefined && storedProof.rowStatus !== "edited" && !needsSeal) return { status: "any" };
    const loggedIssuer = material && { id, kind, issuer, material, addedAt, revoked: undefined };
    const backupProof = backup && (await proveIssuer(sources, parseIssuerRow(backup)));
    const fallbackProof =
      backupProof?.provedIssuer || !loggedIssuer ? backupProof : await proveIssuer(sources, loggedIssuer);
    // Only a sealed row proves the exact time of an enrollment, so that time is taken from the backup's row.
    const addedAtField =
      fallbackProof?.rowStatus === "sealed" && backup !== undefined ? { addedAt: backup.added_at } : {};
    const provedIssuer = storedProof?.provedIssuer
      ? { ...storedProof.provedIssuer, ...addedAtField }
      : fallbackProof?.provedIssuer;
    const entry = revoked?.entryIndex ?? addedAtEntry;
    const location = entry === undefined ? {} : { entry };
    if (provedIssuer !== undefined) {
      const seal = (await sources.seal?.(sealedContentOfIssuer(provedIssuer))) ?? "";
      return { status: "present", row: toIssuerRow({ ...provedIssuer, seal }), at: location, isTolerated: needsSeal };
    }
    if (!(await readEnrolledIssuers(sources)).has(id)) {
      const finding = {
        code: "access-not-granted",
        problem: "extra",
        description: "has a row, but no administrator enrolled it",
      } as const;
      const isTolerated = !stored?.seal && (await sources.mayBeUnrecorded?.(sources)) === true;
      return { status: "absent", finding, isTolerated };
    }
    if (stored === undefined) return { status: "lost", at: location };
    if (computeIssuerId(parseIssuerRow(stored)) !== id)
      return { status: "lost", row: {}, unrecoverableColumns: ["material"], at: location };
    // An action whose event is missing may have revoked the issuer.
    return { status: "lost", at: location, isTolerated: !isRunning && !stored.seal && newestUnknownIndex >= 0 };
  },
};

/** The issuers' rows, once they are repaired, and whether every enrolled issuer has one with its key. */
const readIssuerRows = memoizeBySources(async (sources: AccessSources) => {
  const issuerList = await listIssuers(sources.tablesOf);
  const ids = new Set(issuerList.map(computeIssuerId));
  return { issuerList, hasAllIssuers: [...(await readEnrolledIssuers(sources)).keys()].every((id) => ids.has(id)) };
});

export const chainRows: Collection<IssuerTables["chains"], AccessSources> = {
  trust: "logged",
  schema: issuersSchema,
  table: "chains",
  key: ["x5t"],
  findingKind: "issuer",
  describeRow: ({ x5t = new Uint8Array() }) => describeChain(x5t),
  locationOf: ({ x5t = new Uint8Array() }) => ({ certificate: encodeHex(x5t) }),

  async *requiredRows({ chainlessCertificateHashes = [], backupTablesOf }) {
    for (const x5t of chainlessCertificateHashes) yield { x5t: decodeHex(x5t) };
    yield* (await (await backupTablesOf?.(issuersSchema))?.db.selectFrom("chains").select("x5t").execute()) ?? [];
  },

  async getExpectation({ x5t = new Uint8Array() }, { stored, backup }, sources) {
    const { issuerList, hasAllIssuers } = await readIssuerRows(sources);
    for (const row of [stored, backup]) {
      const chain = row && (await ignoreInvalid(async () => parseChainRow(row)));
      if (row && chain && (await isValidChain(x5t, chain, issuerList))) return { status: "present", row };
    }
    // While an issuer's root certificate is missing, the chains under it cannot be validated.
    if (sources.chainlessCertificateHashes?.has(encodeHex(x5t)) || (stored !== undefined && !hasAllIssuers))
      return { status: "lost" };
    return { status: "absent", finding: { problem: "changed", description: "was inserted or edited" } };
  },
};
