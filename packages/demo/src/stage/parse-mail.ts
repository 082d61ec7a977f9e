/** Reads a mail of the notary: one part of plain text in UTF-8 (RFC 5322, RFC 2045 §6, RFC 2047). */
import type { SentMail } from "./office-protocol.ts";

/** @param message with lines that end in a line feed */
export function parseMail(message: string): Pick<SentMail, "from" | "subject" | "text"> {
  const [head = "", ...paragraphs] = message.split("\n\n");
  const headers = head.replace(/\n[ \t]+/g, " ").split("\n");
  const readHeader = (name: string): string =>
    headers
      .find((header) => header.toLowerCase().startsWith(`${name}:`))
      ?.slice(name.length + 1)
      .trim() ?? "";
  return {
    from: decodeWords(readHeader("from")),
    subject: decodeWords(readHeader("subject")),
    text: decodeBody(paragraphs.join("\n\n"), readHeader("content-transfer-encoding")).replaceAll("\r\n", "\n"),
  };
}

function decodeBody(body: string, encoding: string): string {
  if (encoding === "base64") return Buffer.from(body, "base64").toString();
  return encoding === "quoted-printable" ? decodeQuoted(body.replace(/=(\n|$)/g, "")) : body;
}

function decodeQuoted(text: string): string {
  return text.replace(/(=[\dA-F]{2})+/g, (bytes) => Buffer.from(bytes.replaceAll("=", ""), "hex").toString());
}

function decodeWords(header: string): string {
  return header.replace(/=\?UTF-8\?([QB])\?([^?]*)\?=(?: (?==\?))?/gi, (_, encoding: string, word: string) =>
    encoding.toUpperCase() === "B" ? decodeBody(word, "base64") : decodeQuoted(word.replaceAll("_", " ")),
  );
}
