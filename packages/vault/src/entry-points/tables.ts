/** The vault's database tables. */

export type { ObjectFacts } from "../catalogue/catalogue.ts";
export { catalogueSchema } from "../catalogue/catalogue-schema.ts";
export { buildIndexStatements } from "../catalogue/listing-indexes.ts";
export { createSqlCatalogue, openCatalogue } from "../catalogue/sql-catalogue.ts";
export { objectsSchema } from "../objects/objects-schema.ts";
export { openObjectStore } from "../objects/open-object-store.ts";
export { listOrphanedSegmentIds, scanObjects } from "../objects/sql-object-store.ts";
