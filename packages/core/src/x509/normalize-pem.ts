/** PEM (RFC 7468) as it arrives through forms, variables and mails, which join, break or indent its lines. */

const blockPattern = /-----BEGIN ([A-Z\d ]+)-----([^-]*)-----END \1-----/g;
/** White space, and line ends as JSON writes them. */
const separatorPattern = /\s|\\[rn]/g;

/**
 * The text with each block in the strict form of §3, on lines of its own. All else stays as it is, for the parser to
 * judge: comments, damaged blocks, and legacy blocks with headers.
 */
export function normalizePem(text: string): string {
  return text.replace(blockPattern, (block: string, label: string, body: string, start: number) => {
    const base64 = body.replace(separatorPattern, "");
    if (!/^[A-Za-z\d+/=]+$/.test(base64)) return block;
    const lines = [`-----BEGIN ${label}-----`, ...(base64.match(/.{1,64}/g) ?? []), `-----END ${label}-----`];
    const before = start === 0 || text[start - 1] === "\n" ? "" : "\n";
    return `${before}${lines.join("\n")}${text[start + block.length] === "\n" ? "" : "\n"}`;
  });
}
