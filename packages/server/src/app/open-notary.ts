/** Opens a notary with the schemas of all features. */

import type { Notary, NotaryOptions } from "@attestry/notary/internal/notary";
import { createNotary } from "@attestry/notary/internal/start";
import { sharedSchemas } from "./all-schemas.ts";

/** Opens the log of a data folder, or creates one. @throws as `createNotary` of `notary/create-notary.ts` */
export function openNotary(options: NotaryOptions): Promise<Notary> {
  return createNotary({ ...options, schemas: sharedSchemas });
}
