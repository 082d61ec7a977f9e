/** Text from a database that somebody has tampered with. */

/** The most characters of a stored value that a finding shows. */
const maxValueLength = 200;

/**
 * One line of limited length. Control characters, and those that turn the direction of writing, are replaced, since
 * they could make a value look like another, or like a part of the report.
 */
export function toBoundedText(text: string, maxLength: number = maxValueLength): string {
  const shortened = text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
  return shortened.toWellFormed().replaceAll(/[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, "\ufffd");
}
