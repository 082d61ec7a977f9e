/** The exports for packages with drivers for the vault. */
export type { AzureDrivers } from "./azure-drivers.ts";
export { dataKeyLength } from "./format/segment-stream.ts";
export {
  checkDataKey,
  damagedWrapping,
  encodeContext,
  encodeWrapped,
  type KeyWrapper,
  missingKey,
  parseWrapped,
} from "./keys/key-wrapper.ts";
export {
  checkIndex,
  checkObjectId,
  checkSegment,
  incompleteObject,
  isObjectId,
  type ObjectState,
  type ObjectStore,
  wholeObject,
} from "./objects/object-store.ts";
