/** Recognizes mails and ZIP archives by name. Separate from `container.ts`, which is loaded only for such files. */

/** The size limit of a mail or archive that is unpacked, and of all its files together: 256 MiB. */
export const maxContainerLength: number = 256 * 1024 * 1024;

/** Decides by name, not by content: an office document is a ZIP archive too, but its parts are not records. */
export function isContainerName(name: string): boolean {
  return /\.(eml|msg)$/i.test(name) || isArchiveName(name);
}

/** A ZIP archive, which an ASiC container is too. */
export function isArchiveName(name: string): boolean {
  return /\.(zip|asice|sce)$/i.test(name);
}
