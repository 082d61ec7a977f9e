/** A SHA-256 as people type or paste it. */

/** Removes white space and converts to lower case, since hashes are copied in many forms. */
export function normalizeHash(text: string): string {
  return text.replaceAll(/\s/g, "").toLowerCase();
}

export function isHash(text: string): boolean {
  return /^[0-9a-f]{64}$/.test(normalizeHash(text));
}
