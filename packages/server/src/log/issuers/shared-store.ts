/** The `IssuerStore` driver for databases: an enrollment or revocation applies to all notaries that share it. */
import { AttestryError, decodeCbor, encodeCbor } from "@attestry/core";
import type { Database, Row } from "../../db/shared/database.ts";
import { poll } from "../../db/shared/poll.ts";
import { toBytes } from "../store/rows.ts";
import { type Issuer, type IssuerStore, notEnrolled, type Revocation } from "./issuer-store.ts";

/** The SQL that differs by kind of database. */
export interface IssuerSql {
  /**
   * Checks that the tables exist, or creates them. @throws NOT_FOUND when `readOnly` and they do not exist;
   * FATAL_VERSION, USAGE
   */
  openTables(database: Database, readOnly: boolean): Promise<void>;
  /** Id, kind, issuer, material, added at, revoked at, reason; in the order of enrollment. */
  readonly list: string;
  /** Id, kind, issuer, material, added at. */
  readonly add: string;
  /** Whether an error says that a row exists already. */
  isDuplicate(error: unknown): boolean;
  /** Time, reason, id → a row if that id exists and was not revoked. */
  readonly revoke: string;
  /** x5t, certificates; does nothing if they exist. */
  readonly putChain: string;
  readonly readChain: string;
  /** A value that changes with every change. */
  readonly readState: string;
}

/** Milliseconds until a process sees another's enrollment or revocation. */
const interval = 300;

/** A store on a database, which it closes. @throws FATAL_VERSION, USAGE, UNAVAILABLE_STORAGE */
export async function openSharedIssuers(database: Database, sql: IssuerSql, readOnly: boolean): Promise<IssuerStore> {
  await sql.openTables(database, readOnly);
  const stops: (() => void)[] = [];
  return {
    list: async () => (await database.read(sql.list)).map(toIssuer),

    async add({ id, kind, issuer, material, addedAt }: Issuer): Promise<void> {
      try {
        await database.query(sql.add, [id, kind, issuer ?? null, material, addedAt]);
      } catch (cause) {
        if (!sql.isDuplicate(cause)) throw cause;
        throw new AttestryError("CONFLICT_EXISTS", "The issuer is already enrolled.", { cause });
      }
    },

    async revoke(id: string, { at, reason }: Revocation): Promise<void> {
      const revoked = await database.query(sql.revoke, [at, reason, id]);
      if (revoked.length === 0) throw notEnrolled();
    },

    async putChain(x5t: Uint8Array, chain: readonly Uint8Array[]): Promise<void> {
      await database.query(sql.putChain, [x5t, encodeCbor([...chain])]);
    },

    async readChain(x5t: Uint8Array): Promise<Uint8Array[] | undefined> {
      const [row] = await database.read(sql.readChain, [x5t]);
      if (row === undefined) return undefined;
      return decodeCbor(toBytes(row[0]), { code: "FATAL_CORRUPT" }) as Uint8Array[];
    },

    watch(onChange: () => Promise<void>): void {
      let known: string | undefined;
      const ask = async (): Promise<void> => {
        const [row] = await database.read(sql.readState);
        const found = String(row);
        if (found !== known) await onChange();
        known = found;
      };
      stops.push(poll(interval, ask));
    },

    async close(): Promise<void> {
      for (const stop of stops) stop();
      await database.close();
    },
  };
}

function toIssuer([id, kind, issuer, material, addedAt, revokedAt, reason]: Row): Issuer {
  return {
    id: String(id),
    kind: kind === "root" ? "root" : "key",
    issuer: typeof issuer === "string" ? issuer : undefined,
    material: toBytes(material),
    addedAt: Number(addedAt),
    revoked: revokedAt === null ? undefined : { at: Number(revokedAt), reason: String(reason) },
  };
}
