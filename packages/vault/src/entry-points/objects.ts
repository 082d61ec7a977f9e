/** Object stores, and the format of encrypted objects. */

export { segmentCapacity, segmentCount, segmentStart } from "../format/segment-geometry.ts";
export { createSegmentStream, newDataKey } from "../format/segment-stream.ts";
export { readUpTo } from "../objects/fs-file.ts";
export { discardCiphertext, isObjectId, type ObjectStore } from "../objects/object-store.ts";
