/** Quotes what a mail server, or its sign-in server, said. Servers repeat what they were sent, even a password. */
import { toSingleLine } from "./mail-frame.ts";

const maxWordsLength = 300;
/** A part of a secret is hidden from this length on, since a server may repeat only its beginning. */
const minPartLength = 8;

/**
 * Quotes the server's words, without secrets, as a sentence with a space before it. Returns "" if there are no words.
 */
export function quoteServerWords(words: string, secrets: readonly string[]): string {
  const head = words.slice(0, 4 * maxWordsLength);
  const line = toSingleLine(hideSecrets(head, secrets)).trim();
  if (line === "") return "";
  return ` It said: "${line.length > maxWordsLength ? `${line.slice(0, maxWordsLength).toWellFormed()}…` : line}"`;
}

function hideSecrets(text: string, secrets: readonly string[]): string {
  const isHidden = new Array<boolean>(text.length).fill(false);
  for (const secret of secrets) {
    const length = Math.min(minPartLength, secret.length);
    for (let start = 0; start + length <= text.length; start++)
      if (secret.includes(text.slice(start, start + length))) isHidden.fill(true, start, start + length);
  }
  return isHidden
    .map((isSecret, index) => {
      if (!isSecret) return text[index];
      return isHidden[index - 1] ? "" : "[hidden]";
    })
    .join("");
}
