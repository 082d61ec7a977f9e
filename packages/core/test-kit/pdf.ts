/** The smallest PDFs that readers open: one page with one line of text. */
import { concatBytes, encodeUtf8 } from "../src/bytes.ts";

export interface TestPdfOptions {
  /** A cross-reference stream instead of a table. */
  readonly isStream?: boolean;
  /** Further entries of the trailer. */
  readonly trailer?: string;
  /** A further object. */
  readonly object?: string;
}

/** @param text ASCII, without parentheses */
export function testPdf(text: string, { isStream, trailer = "", object = "null" }: TestPdfOptions = {}): Uint8Array {
  const content = `BT /F1 24 Tf 72 700 Td (${text}) Tj ET`;
  const font = "<</Font<</F1<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>";
  const objects = [
    "<</Type/Catalog/Pages 2 0 R>>",
    "<</Type/Pages/Kids[3 0 R]/Count 1>>",
    `<</Type/Page/Parent 2 0 R/MediaBox[0 0 612 792]/Contents 4 0 R/Resources${font}>>`,
    `<</Length ${content.length}>>\nstream\n${content}\nendstream`,
    object,
  ];
  let body = "%PDF-1.7\n";
  const offsets = objects.map((one, at) => {
    const offset = body.length;
    body += `${at + 1} 0 obj\n${one}\nendobj\n`;
    return offset;
  });
  const end = `startxref\n${body.length}\n%%EOF\n`;
  if (!isStream) {
    const rows = offsets.map((offset) => `${String(offset).padStart(10, "0")} 00000 n \n`).join("");
    return encodeUtf8(
      `${body}xref\n0 6\n0000000000 65535 f \n${rows}trailer\n<</Size 6/Root 1 0 R${trailer}>>\n${end}`,
    );
  }
  const rows = Uint8Array.from([...offsets, body.length].flatMap((offset) => [1, offset >> 8, offset & 0xff]));
  const dictionary = `<</Type/XRef/Size 7/Index[1 6]/W[1 2 0]/Length 18/Root 1 0 R${trailer}>>`;
  return concatBytes(
    encodeUtf8(`${body}6 0 obj\n${dictionary}\nstream\n`),
    rows,
    encodeUtf8(`\nendstream\nendobj\n${end}`),
  );
}
