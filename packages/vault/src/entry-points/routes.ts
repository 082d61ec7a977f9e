/** What other routes share with the vault's routes. */

export { authorizeRefs, describeObject, permittedCasesOf, requesterOf } from "../routes/case-scope.ts";
export { actorOf, contentManual, sendContent, sendObject, setEntryStatus } from "../routes/object-routes.ts";
export { readOwnUpload, toStoredJson } from "../routes/upload-routes.ts";
export type { VaultRouteContext } from "../routes/vault-route-context.ts";
export {
  hashSchema,
  objectSchema,
  purposeQuery,
  type RefParams,
  refParams,
  refSchema,
  strict,
  toCustodyJson,
  toObjectJson,
  uploadParams,
} from "../routes/vault-schemas.ts";
