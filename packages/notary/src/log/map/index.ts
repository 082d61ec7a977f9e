/** `@attestry/server/map-file`: a map's buckets on the disk, for the monitor. */
export { DamagedMapError, type MapFile, openMapFile, resetMapFile, resetMapFile as startMapFile } from "./map-file.ts";
