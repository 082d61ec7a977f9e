/**
 * A simulated Azure for tests that start a notary. Key Vault is served over TLS under its real host name, through a
 * proxy that forwards to nothing else. A managed identity issues tokens. All of it listens on free local ports.
 */
import { KeyObject } from "node:crypto";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { type AddressInfo, connect } from "node:net";
import { text } from "node:stream/consumers";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { issue, pem } from "../../core/test-kit/certificates.ts";
import { type FakeVault, fakeToken } from "./key-vault.ts";

/**
 * Registers clean-up for the end of the test file. The servers must last that long, because Microsoft's library caches
 * the address of the first identity service that it uses.
 */
type Scope = { after(clean: () => void | Promise<void>): void };

/** Serves vaults by their host names, which end in ".vault.azure.net" and may be added later. */
export async function serveKeyVaults(t: Scope, vaults: ReadonlyMap<string, FakeVault>): Promise<void> {
  const now = Math.floor(Date.now() / 1000);
  const names = [{ type: "dns", value: "*.vault.azure.net" } as const];
  const times = { notBefore: now - 3600, notAfter: now + 3600 };
  const authority = await issue({ subject: "CN=Test authority", ca: {}, ...times });
  const leaf = await issue({ subject: "CN=Key Vault", by: authority, names, ...times });
  const key = KeyObject.from(leaf.keys.privateKey).export({ type: "pkcs8", format: "pem" });

  const service = createTlsServer({ cert: pem(leaf.der), key }, async (request, response) => {
    const url = new URL(request.url ?? "/", `https://${request.headers.host}`);
    const body = await text(request);
    const [status, answer, headers = {}] = vaults
      .get(url.hostname)
      ?.answer(url, request.headers.authorization, body) ?? [404, {}];
    response.writeHead(status, { "content-type": "application/json", ...headers }).end(JSON.stringify(answer));
  });
  const proxy = createServer((_request, response) => response.writeHead(403).end());
  proxy.on("connect", (request, client) => {
    const [host = ""] = (request.url ?? "").split(":");
    if (!vaults.has(host)) return client.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    const upstream = connect(portOf(service), "127.0.0.1", () => client.write("HTTP/1.1 200 OK\r\n\r\n"));
    upstream.on("error", () => client.destroy()).pipe(client);
    client.on("error", () => upstream.destroy()).pipe(upstream);
  });
  const identity = createServer((_request, response) => {
    const token = { access_token: fakeToken, token_type: "Bearer", expires_on: String(now + 86_400), resource: "x" };
    response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(token));
  });
  for (const server of [service, proxy, identity]) {
    await once(server.listen(0, "127.0.0.1"), "listening");
    t.after(() => {
      server.closeAllConnections();
      server.close();
    });
  }

  const own = getCACertificates("default");
  setDefaultCACertificates([...own, pem(authority.der)]);
  t.after(() => setDefaultCACertificates(own));
  const identityUrl = `http://127.0.0.1:${portOf(identity)}`;
  setEnvironment(t, {
    HTTPS_PROXY: `http://127.0.0.1:${portOf(proxy)}`,
    HTTP_PROXY: `http://127.0.0.1:${portOf(proxy)}`,
    NO_PROXY: "127.0.0.1",
    AZURE_TOKEN_CREDENTIALS: "ManagedIdentityCredential",
    IDENTITY_ENDPOINT: `${identityUrl}/token`,
    IDENTITY_HEADER: "secret",
    AZURE_POD_IDENTITY_AUTHORITY_HOST: identityUrl, // so that the library never contacts a real identity service
  });
}

function setEnvironment(t: Scope, values: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(values)) {
    const before = process.env[name];
    process.env[name] = value;
    t.after(() => {
      if (before === undefined) delete process.env[name];
      else process.env[name] = before;
    });
  }
}

function portOf(server: Pick<Server, "address">): number {
  return (server.address() as AddressInfo).port;
}
