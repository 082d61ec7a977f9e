/** A map's buckets on the disk, for the monitor. */
export { DamagedMapError, type MapFile, openMapFile, resetMapFile } from "./map-file.ts";
