/**
 * Keeps a migration from running under an older notary, by reading the notaries' heartbeats. Their seals are not
 * checked, since a command may migrate without the keys, and a forged heartbeat can only make it refuse.
 */
import { AttestryError } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import { looseObject, tryParseJson, v } from "@attestry/core/internal/schema";
import { version as ownVersion } from "../../system/version.ts";
import { createKysely } from "../sql/create-kysely.ts";
import { postgres, sqlServer } from "../sql/dialect.ts";
import { createMigrator } from "../sql/migrator.ts";
import type { AnyTables, DatabaseSchema } from "../sql/schema-types.ts";
import type { Database } from "./shared-database.ts";
import { createSharedDriver } from "./shared-driver.ts";

/** What a heartbeat says of its program. Versions before 0.5.0 say nothing. */
export interface ProgramVersions {
  readonly version: string;
  /** From `VersionWatch.listKnownVersions`. */
  readonly schemas: Readonly<Record<string, number>>;
}

/**
 * The maximum age of a heartbeat, in milliseconds. Clocks differ by less than a minute, so an older one either comes
 * from a notary that has ended, or was replayed.
 */
export const maxBeatAgeMs = 120_000;

const heartbeatTable: DatabaseSchema = {
  name: "peers",
  title: "The list of notaries",
  tables: { peer: { allowedChanges: [] } },
  migrations: [],
};

const heartbeatSchema = looseObject({
  name: v.string(),
  time: v.number(),
  hasLeft: v.optional(v.boolean()),
  version: v.optional(v.string()),
  schemas: v.optional(v.record(v.string(), v.number())),
});

type Heartbeat = v.InferOutput<typeof heartbeatSchema> & { readonly id: string };

/** The heartbeats that this process has watched in vain, so that it waits for a dead notary only once. */
const lastBeatsOfDead = new Set<string>();
const keyOf = ({ id, time }: Heartbeat): string => `${id} ${time}`;

/**
 * Resolves when no older notary is running. If one has ended without saying so, it waits for the limit of silence.
 * @param schemas those that may need a migration
 * @param needsMigration is asked only if there is a heartbeat of an older notary
 * @throws CONFLICT_LOCKED when one is running; as the database's queries
 */
export async function checkNoOlderNotary(
  database: Database,
  schemas: readonly DatabaseSchema[],
  needsMigration: () => Promise<boolean> = async () => true,
): Promise<void> {
  const hasOlder = (await readHeartbeats(database)).some((beat) => mayBeRunning(beat) && isOlder(beat, schemas));
  if (!hasOlder || !(await needsMigration())) return;
  const running = await listRunningNotaries(database, (beat) => isOlder(beat, schemas));
  if (running.length > 0) throw createOlderNotaryError(running);
}

/** Waits and throws as `listRunningNotaries`. */
export async function hasRunningNotary(database: Database): Promise<boolean> {
  return (await listRunningNotaries(database)).length > 0;
}

/** When a notary last wrote its heartbeat, in milliseconds of Unix time; 0 if none has. @throws as the database's queries */
export async function readLastBeatTime(database: Database): Promise<number> {
  return Math.max(0, ...(await readHeartbeats(database)).map(({ time }) => time));
}

/**
 * The notaries that write a heartbeat now. If one has ended without saying so, it waits for the limit of silence.
 * @throws as the database's queries
 */
async function listRunningNotaries(
  database: Database,
  isWanted: (beat: Heartbeat) => boolean = () => true,
): Promise<Heartbeat[]> {
  const listBeats = async (): Promise<Heartbeat[]> =>
    (await readHeartbeats(database)).filter((beat) => mayBeRunning(beat) && isWanted(beat));
  const firstKeys = new Set((await listBeats()).map(keyOf));
  let latestBeats: Heartbeat[] = [];
  const hasBeaten = (beat: Heartbeat): boolean => !firstKeys.has(keyOf(beat));
  async function isDecided(): Promise<boolean> {
    latestBeats = await listBeats();
    return latestBeats.every(hasBeaten); // so that the refusal names them all
  }
  await waitFor(isDecided, database.silenceLimitMs);
  if (latestBeats.some(hasBeaten)) return latestBeats.filter(hasBeaten);
  for (const beat of latestBeats) lastBeatsOfDead.add(keyOf(beat));
  return [];
}

async function readHeartbeats(database: Database): Promise<Heartbeat[]> {
  const dialect = database.kind === "postgres" ? postgres : sqlServer;
  const db = createKysely<AnyTables>(heartbeatTable, dialect, createSharedDriver(database, heartbeatTable));
  if (!(await createMigrator(heartbeatTable, { db, dialect }).hasTable("peer"))) return [];
  const rows = await db.selectFrom("peer").select(["name", "content"]).execute();
  return rows.flatMap(({ name, content }) => {
    const beat = tryParseJson(String(content), heartbeatSchema); // no notary writes anything else
    return beat === undefined ? [] : { ...beat, id: String(name) };
  });
}

function mayBeRunning(beat: Heartbeat): boolean {
  return beat.hasLeft !== true && Date.now() < beat.time + maxBeatAgeMs && !lastBeatsOfDead.has(keyOf(beat));
}

/** Two builds between releases have the same version, so their schemas are compared too. */
function isOlder({ version, schemas: knownVersions = {} }: Heartbeat, schemas: readonly DatabaseSchema[]): boolean {
  const releaseOf = (text: string): string => text.replace(/-.*/, "");
  if (version === undefined || releaseOf(version).localeCompare(releaseOf(ownVersion), "en", { numeric: true }) < 0)
    return true;
  return schemas.some(({ name, migrations }) => (knownVersions[name] ?? migrations.length) < migrations.length);
}

function createOlderNotaryError(beats: readonly Heartbeat[]): AttestryError {
  const describe = ({ name, version = "0.4.0 or earlier" }: Heartbeat): string =>
    `${name}, version ${version}`.replace(/[^ -~]/g, "?").slice(0, 120);
  const message = `This version must migrate the database, but an older notary is running on it: ${beats.slice(0, 10).map(describe).join("; ")}. Stop all older notaries, and then start this one again (docs/operate/upgrade.md#migrate-a-shared-database).`;
  return new AttestryError("CONFLICT_LOCKED", message);
}
