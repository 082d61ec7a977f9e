/** Starting and stopping the HTTP servers of the notary and the witness. */
import type { AddressInfo } from "node:net";
import { AttestryError } from "@attestry/core";
import type { FastifyInstance } from "fastify";

/** Starts listening, and returns the address as a URL. @throws USAGE when the address cannot be listened on */
export async function listen(app: FastifyInstance, host: string, port: number): Promise<string> {
  try {
    await app.listen({ host, port, backlog: 1024 });
  } catch (cause) {
    const code = (cause as NodeJS.ErrnoException).code ?? "unknown reason";
    throw new AttestryError("USAGE", `Cannot listen on ${host}, port ${port}: ${listenErrorHints[code] ?? code}.`, {
      cause,
    });
  }
  const { address, port: boundPort, family } = app.server.address() as AddressInfo;
  const scheme = "setSecureContext" in app.server ? "https" : "http";
  return `${scheme}://${family === "IPv6" ? `[${address}]` : address}:${boundPort}`;
}

const noSuchAddressHint =
  "this machine does not have that address; name another: --host 127.0.0.1, or 0.0.0.0 for all of its own";

const listenErrorHints: Readonly<Record<string, string>> = {
  EADDRINUSE: "another program listens there; stop it, or name another: --port N (0 picks a free one)",
  EACCES: "this user may not listen on so low a port; name another, e.g. --port 8080",
  EADDRNOTAVAIL: noSuchAddressHint,
  ENOTFOUND: noSuchAddressHint,
};

/** The error for listening on an address that others can reach while new keys would have no passphrase. */
export function passphraseRequiredError(host: string): AttestryError {
  const hint =
    "encrypt the keys (--passphrase-file FILE, or $ATTESTRY_PASSPHRASE), or leave them unencrypted (--no-passphrase)";
  const message = `Others can reach ${host}: ${hint}. For HTTPS: --tls-cert FILE --tls-key FILE.`;
  return new AttestryError("USAGE_PASSPHRASE", message);
}

/** Accepts no new requests and waits for running ones; after `timeoutMs` their connections are closed. */
export async function stopServer(app: FastifyInstance, timeoutMs: number): Promise<void> {
  const timer = setTimeout(() => app.server.closeAllConnections(), timeoutMs);
  try {
    await app.close();
  } finally {
    clearTimeout(timer);
  }
}
