/**
 * The parts of the schema `attestry`, each created and versioned by its own driver. Existing parts need no permission
 * to create anything.
 */
import { AttestryError } from "@attestry/core";
import type { Database, Querier } from "./database.ts";

export interface SchemaPart {
  readonly name: "log" | "issuers" | "objects" | "registers";
  readonly version: number;
  /** Statements that create the part. */
  readonly statements: readonly string[];
}

/** The operations that differ by kind of database. */
export interface SchemaFlavour {
  /** Undefined: the part does not exist, or not even the table of parts. */
  readVersion(querier: Querier, name: string): Promise<number | undefined>;
  addVersion(querier: Querier, name: string, version: number): Promise<void>;
  /** Creates the schema and the table of parts if missing, in a transaction, under a lock for one process. */
  makeSchema(querier: Querier): Promise<void>;
  hasTable(database: Database, table: string): Promise<boolean>;
  /** An error when opening, as ours; our own errors unchanged. */
  translateOpenError(error: unknown): AttestryError;
}

/**
 * Checks that the part exists, or creates it. Safe to call from several processes at once.
 * @throws NOT_FOUND when `readOnly` and it does not exist; FATAL_VERSION when a newer program created it; USAGE when
 *   the user lacks the permission
 */
export async function openPart(
  database: Database,
  part: SchemaPart,
  flavour: SchemaFlavour,
  readOnly: boolean,
): Promise<void> {
  try {
    const { name } = part;
    const there = await flavour.readVersion(database, name);
    const found = there ?? (readOnly ? undefined : await create(database, part, flavour));
    if (found === undefined) throw new AttestryError("NOT_FOUND", `The database has no tables of the part "${name}".`);
    if (found > part.version) {
      const message = `The database's part "${name}" has version ${found}; this program supports versions up to ${part.version}.`;
      throw new AttestryError("FATAL_VERSION", message, { data: { found, known: part.version } });
    }
  } catch (error) {
    throw flavour.translateOpenError(error);
  }
}

/**
 * Checks that the schema exists, for a part that a library creates and versions itself.
 * @param table one of the part's
 * @throws NOT_FOUND when `readOnly` and the table does not exist; USAGE when the user may not create the schema
 */
export async function openSchema(
  database: Database,
  table: string,
  flavour: SchemaFlavour,
  readOnly: boolean,
): Promise<void> {
  try {
    if (await flavour.hasTable(database, table)) return;
    if (readOnly) throw new AttestryError("NOT_FOUND", "The database has no vault.");
    await database.transaction((querier) => flavour.makeSchema(querier));
  } catch (error) {
    throw flavour.translateOpenError(error);
  }
}

async function create(
  database: Database,
  { name, version, statements }: SchemaPart,
  flavour: SchemaFlavour,
): Promise<number> {
  return database.transaction(async (querier) => {
    await flavour.makeSchema(querier);
    const there = await flavour.readVersion(querier, name);
    if (there !== undefined) return there; // another process was first
    for (const statement of statements) await querier.query(statement);
    await flavour.addVersion(querier, name, version);
    return version;
  });
}
