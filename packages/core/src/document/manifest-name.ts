/** Recognizes manifests by name. Separate from `manifest.ts`, which is loaded only for a folder with a manifest. */

export const manifestName = "attestry-manifest.txt";

/** @param path with "/" between its parts */
export function isManifestPath(path: string): boolean {
  return path === manifestName || path.endsWith(`/${manifestName}`);
}

/** The path below the manifest's folder; undefined for the manifest itself, and for a file outside that folder. */
export function belowManifest(manifest: string, path: string): string | undefined {
  const folder = manifest.slice(0, -manifestName.length);
  return path !== manifest && path.startsWith(folder) ? path.slice(folder.length) : undefined;
}
