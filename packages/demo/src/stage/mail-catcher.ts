/**
 * The county's mail server: it takes mails on the loopback, keeps them in a file, and passes none on. It speaks the
 * minimum of SMTP (RFC 5321 §4.5.1).
 */
import { once } from "node:events";
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { looseObject, tryParseJson, v } from "@attestry/core/internal/schema";
import type { SentMail } from "./office-protocol.ts";
import { parseMail } from "./parse-mail.ts";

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
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on("close", () => sockets.delete(socket)));
    serveClient(socket, (mail) => {
      appendFileSync(path, `\n${JSON.stringify(mail)}`);
      mails.push(mail);
    }).catch((error: Error) => socket.end(`421 ${error.message}\r\n`));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `smtp://127.0.0.1:${(server.address() as AddressInfo).port}`,
    list: () => mails,
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

async function serveClient(socket: Socket, keep: (mail: SentMail) => void): Promise<void> {
  const reply = (text: string): void => void socket.write(`${text}\r\n`);
  let to: string[] = [];
  let message: string[] | undefined;
  socket.on("error", () => socket.destroy()).setNoDelay();
  reply("220 localhost");
  for await (const line of createInterface({ input: socket, crlfDelay: Number.POSITIVE_INFINITY })) {
    if (message !== undefined && line !== ".") message.push(line.replace(/^\./, ""));
    else if (message !== undefined) {
      keep({ time: new Date().toISOString(), to, ...parseMail(message.join("\n")) });
      [to, message] = [[], undefined];
      reply("250 Kept");
    } else if (/^DATA$/i.test(line)) {
      message = [];
      reply("354 Go on");
    } else if (/^RCPT TO:<.+>/i.test(line)) {
      to.push(line.slice(line.indexOf("<") + 1, line.indexOf(">")));
      reply("250 OK");
    } else if (/^(EHLO|HELO|MAIL|RSET)\b/i.test(line)) {
      to = [];
      reply("250 OK");
    } else {
      // Hanging up on all else also keeps out a web page, whose request begins with a method of HTTP.
      socket.end(/^QUIT$/i.test(line) ? "221 Bye\r\n" : "421 Not understood\r\n");
      return;
    }
  }
}
