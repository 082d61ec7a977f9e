/** A real SMTP server on loopback, with TLS and a login, and a data folder's settings for it. */
import { execFileSync } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { SMTPServer, type SMTPServerOptions } from "smtp-server";
import { temporaryFolder } from "../../server/test-kit/notary.ts";

export interface Mail {
  readonly to: readonly string[];
  /** With folded lines joined. */
  readonly headers: readonly string[];
  readonly body: string;
}

export interface MailServer {
  readonly received: readonly Mail[];
  /** The passwords that clients sent. */
  readonly passwords: readonly string[];
  /** While true, the server refuses every connection. */
  isDown: boolean;
  /** Resolves with the mail of that number, from 1. */
  mail(number: number): Promise<Mail>;
  /** Resolves with the first mail to that address whose body matches. */
  mailTo(address: string, body: RegExp): Promise<Mail>;
  /** Resolves when the next connection has been refused. */
  refusal(): Promise<unknown>;
  /** Writes `notices.json` and the password's file. @param change members of `mail` */
  configure(data: string, change?: object): void;
}

export const mailPassword = "correct horse battery";

export async function startMailServer(t: TestContext, options: SMTPServerOptions = {}): Promise<MailServer> {
  const folder = temporaryFolder(t);
  const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem";
  const request = `req -x509 ${key} -out cert.pem -days 2 -subj /CN=mail -addext subjectAltName=IP:127.0.0.1`;
  execFileSync("openssl", request.split(" "), { cwd: folder, stdio: "ignore" });
  const events = new EventEmitter();
  const received: Mail[] = [];
  const passwords: string[] = [];
  /**
   * The ports of clients that connected while the server was down. `onConnect` is called only 100 ms later, when the
   * server may be up again.
   */
  const cameWhileDown = new Set<number | undefined>();
  const smtp = new SMTPServer({
    key: readFileSync(join(folder, "key.pem")),
    cert: readFileSync(join(folder, "cert.pem")),
    disableReverseLookup: true,
    closeTimeout: 1,
    onConnect({ remotePort }, done) {
      const isRefused = cameWhileDown.delete(remotePort) || server.isDown;
      done(isRefused ? Object.assign(new Error("Not now"), { responseCode: 421 }) : undefined);
      if (isRefused) events.emit("refusal");
    },
    onAuth({ password }, _session, done) {
      passwords.push(String(password));
      done(password === mailPassword ? undefined : new Error(`${password} is wrong`), { user: "notary" });
    },
    async onData(stream, { envelope }, done) {
      // A sender that stops in the middle of a mail has delivered nothing.
      const message = await text(stream).catch(fallbackIf(hasCode("ECONNECTION"), undefined));
      if (message === undefined) return;
      const [head = "", ...rest] = message.split("\r\n\r\n");
      const headers = head.replace(/\r\n\s+/g, " ").split("\r\n");
      const raw = rest.join("\n\n").replaceAll("=\r\n", "").replaceAll("\r\n", "\n");
      const isQuoted = headers.includes("Content-Transfer-Encoding: quoted-printable");
      const body = isQuoted ? decodeURIComponent(raw.replaceAll("%", "%25").replaceAll(/=([\dA-F]{2})/g, "%$1")) : raw;
      received.push({ to: envelope.rcptTo.map(({ address }) => address), headers, body });
      done();
      events.emit("mail");
    },
    ...options,
  });
  smtp.server.on("connection", ({ remotePort }) => server.isDown && cameWhileDown.add(remotePort));
  smtp.on("error", () => {}); // a client that distrusts the certificate hangs up
  await once(smtp.listen(0, "127.0.0.1"), "listening");
  t.after(() => new Promise<void>((resolve) => smtp.close(resolve)));
  const server: MailServer = {
    received,
    passwords,
    isDown: false,
    async mail(number) {
      while (received.length < number) await once(events, "mail");
      return received[number - 1] as Mail;
    },
    async mailTo(address, body) {
      for (let number = 1; ; number++) {
        const mail = await server.mail(number);
        if (mail.to.includes(address) && body.test(mail.body)) return mail;
      }
    },
    refusal: () => once(events, "refusal"),
    configure(data, change) {
      const mail = {
        server: `${options.secure ? "smtps" : "smtp"}://127.0.0.1:${(smtp.server.address() as AddressInfo).port}`,
        user: "notary",
        passwordFile: "mail.secret",
        caFile: join(folder, "cert.pem"),
        from: "notary@example.gov",
        to: ["duty@example.gov"],
        ...change,
      };
      writeFileSync(join(data, "mail.secret"), `${mailPassword}\n`, { mode: 0o600 });
      writeFileSync(join(data, "notices.json"), JSON.stringify({ mail }));
    },
  };
  return server;
}

export interface TokenServer {
  url: string;
  /** The client secret that it accepts. */
  secret: string;
  readonly forms: Record<string, string>[];
}

/** Answers as Microsoft Entra does to client credentials. */
export async function startTokenServer(t: TestContext): Promise<TokenServer> {
  const entra: TokenServer = { url: "", secret: mailPassword, forms: [] };
  const server = createServer(async (request, response) => {
    const form = Object.fromEntries(new URLSearchParams(await text(request)));
    entra.forms.push(form);
    const description = `The key ${form.client_secret} is expired.\r\nTrace ID: 1`;
    const error = { error: "invalid_client", error_description: description, error_codes: [7000222] };
    const token = { token_type: "Bearer", expires_in: 3599, access_token: `token ${entra.forms.length}` };
    const isValid = form.client_secret === entra.secret;
    response.writeHead(isValid ? 200 : 401).end(JSON.stringify(isValid ? token : error));
  }).listen(0, "127.0.0.1");
  t.after(() => void server.close().closeAllConnections());
  await once(server, "listening");
  entra.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/token`;
  return entra;
}
