/** Whether the notary gave this name to a redacted copy. */
export function isRedactedCopyName(subject: string): boolean {
  return /(^|[./])redacted-[0-9a-f]{8,16}\.\w+$/.test(subject);
}
