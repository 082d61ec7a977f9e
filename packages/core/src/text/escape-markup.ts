/** Puts text into HTML or XML. */

/**
 * The text for an element's content or a quoted attribute. Control characters other than tabs and line ends become
 * U+FFFD, since XML 1.0 §2.2 has no way to write most of them.
 */
export function escapeMarkup(text: string): string {
  return text
    .replaceAll(/[^\P{Cc}\t\n\r]|[\ufffe\uffff]/gu, "\ufffd")
    .replaceAll(/["&'<>]/g, (character) => `&#${character.charCodeAt(0)};`);
}
