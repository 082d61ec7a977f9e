/** Apart from `container.ts`, which is loaded only for such a file. */

/** The most bytes of a mail or archive that is looked into, and of all its files together: 256 MiB. */
export const maxContainerLength: number = 256 * 1024 * 1024;

/** By its name: an office document is a ZIP archive too, and its parts are no records. */
export function isContainerName(name: string): boolean {
  return /\.(zip|eml)$/i.test(name);
}
