/** The county's mail server: it takes mails on the loopback, keeps them in a file, and passes none on. */
import { once } from "node:events";
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import type { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { looseObject, tryParseJson, v } from "@attestry/core/internal/schema";
import PostalMime, { decodeWords } from "postal-mime";
import { SMTPServer } from "smtp-server";
import type { SentMail } from "./office-protocol.ts";

export interface MailCatcher extends Disposable {
  /** As `smtp://127.0.0.1:2525`. */
  readonly url: string;
  /** The oldest first, including those of earlier starts. */
  list(): readonly SentMail[];
}

const mailSchema = looseObject({
  time: v.string(),
  from: v.string(),
  to: v.array(v.string()),
  subject: v.string(),
  text: v.string(),
});

/** @param path the file of the mails, with one on each line */
export async function startMailCatcher(path: string): Promise<MailCatcher> {
  // A line that a crash cut short was not acknowledged, so the notary sends that mail again.
  const lines = existsSync(path) ? readFileSync(path, "utf8").split("\n") : [];
  const mails: SentMail[] = lines.flatMap((line) => tryParseJson(line, mailSchema) ?? []);

  async function keep(message: Readable, to: string[]): Promise<void> {
    const { headers, subject = "", text = "" } = await PostalMime.parse(await buffer(message));
    const from = decodeWords(headers.find(({ key }) => key === "from")?.value ?? "");
    const mail = { time: new Date().toISOString(), from, to, subject, text: text.trimEnd() };
    appendFileSync(path, `\n${JSON.stringify(mail)}`);
    mails.push(mail);
  }

  const server = new SMTPServer({
    disabledCommands: ["AUTH", "STARTTLS"],
    disableReverseLookup: true,
    greetingDelay: 0,
    closeTimeout: 1,
    onData(message, { envelope }, done) {
      const to = envelope.rcptTo.map(({ address }) => address);
      keep(message, to).then(() => done(), done);
    },
  });
  server.on("error", () => {}); // harmless: reported; the notary sends a mail again if its connection breaks
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `smtp://127.0.0.1:${(server.server.address() as AddressInfo).port}`,
    list: () => mails,
    [Symbol.dispose]: () => server.close(),
  };
}
