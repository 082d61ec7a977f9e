/**
 * Notices that a newer Attestry has migrated the database under a running notary, which must then use it no more: it
 * would ignore what the newer version stores, such as that a name is withheld. A migration waits until older notaries
 * have been silent for much longer than a look at the versions is trusted. So one that wakes looks before it reads.
 */
import { AttestryError } from "@attestry/core";
import { versionsTable } from "../sql/create-kysely.ts";
import type { DatabaseSchema } from "../sql/schema-types.ts";
import type { Database, VersionWatch } from "./shared-database.ts";
import type { LockName } from "./transaction-lock.ts";

/** A migration holds this lock. */
export const migrationLock: LockName = { postgres: 0x4174_7374, sqlserver: "attestry.schema" };

/** Each returns a true value unless a migration is running. Neither keeps a lock. */
export const isUnlockedSql: Readonly<Record<Database["kind"], string>> = {
  postgres: `SELECT pg_try_advisory_xact_lock_shared(${migrationLock.postgres})`,
  sqlserver: `SELECT APPLOCK_TEST('public', N'${migrationLock.sqlserver}', 'Shared', 'Session')`,
};

export function createVersionWatch(): VersionWatch {
  const schemas = new Map<string, DatabaseSchema>();
  const outdated = new AbortController();
  let confirmedAt = { monotonic: Number.NEGATIVE_INFINITY, wall: 0 };

  return {
    add: (schema) => void schemas.set(schema.name, schema),
    listKnownVersions: () =>
      Object.fromEntries([...schemas].map(([name, { migrations }]) => [name, migrations.length])),
    // The monotonic clock stands still while a machine is suspended.
    isConfirmed: (maxAgeMs) =>
      !outdated.signal.aborted &&
      Math.max(performance.now() - confirmedAt.monotonic, Date.now() - confirmedAt.wall) < maxAgeMs,
    async check(querier, kind) {
      outdated.signal.throwIfAborted();
      if (schemas.size === 0) return;
      const startedAt = { monotonic: performance.now(), wall: Date.now() };
      const isUnlocked = Boolean((await querier.query(isUnlockedSql[kind]))[0]?.[0]);
      for (const [name, version] of await querier.query(buildVersionsQuery([...schemas.values()]))) {
        const knownVersion = schemas.get(String(name))?.migrations.length;
        if (knownVersion !== undefined && Number(version) > knownVersion)
          outdated.abort(createOutdatedError(String(name), Number(version), knownVersion));
      }
      outdated.signal.throwIfAborted();
      // A running migration may commit at any moment, so until it has ended, each use of the database looks again.
      if (isUnlocked) confirmedAt = startedAt;
    },
    outdated: outdated.signal,
  };
}

/** Returns rows of a schema's name and its stored version. */
export function buildVersionsQuery(schemas: readonly DatabaseSchema[]): string {
  const ownTables = schemas.flatMap(({ name, versionTable }) =>
    versionTable === undefined ? [] : `SELECT '${name}', version FROM attestry.${versionTable}`,
  );
  return [`SELECT name, version FROM attestry.${versionsTable}`, ...ownTables].join(" UNION ALL ");
}

function createOutdatedError(name: string, found: number, known: number): AttestryError {
  const reason =
    "This notary is outdated, and serves nothing: a newer Attestry has migrated its database. Its operator must install that version, and start it again.";
  const message = `${reason} The database's part "${name}" has version ${found}, and this program knows ${known}.`;
  return new AttestryError("FATAL_VERSION", message, { data: { found, known, reason, answer: 503 } });
}
