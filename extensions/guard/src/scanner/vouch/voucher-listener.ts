/** The guard's one route, `POST /v1/vouchers`. Errors are problem details (RFC 9457), like the notary's errors. */
import { hash, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type RequestListener } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo } from "node:net";
import { AttestryError, decodeUtf8, isAttestryError } from "@attestry/core";
import { usageError } from "../guard-settings.ts";
import type { GuardState } from "../state/guard-state.ts";
import { parseVouchers } from "./voucher.ts";
import { openVoucherInbox, type VoucherInbox } from "./voucher-inbox.ts";

export interface ListenOptions {
  readonly host: string;
  readonly port: number;
  /** The certificate and private key, in PEM. */
  readonly tls?: { readonly cert: string; readonly key: string } | undefined;
}

export interface VoucherListener {
  readonly url: string;
  close(): Promise<void>;
}

const maxBodyBytes = 4 * 1024 * 1024;

/** @throws USAGE */
export async function listenForVouchers(
  state: GuardState,
  { host, port, tls }: ListenOptions,
): Promise<VoucherListener> {
  const inbox = openVoucherInbox(state.folder);
  const handleRequest: RequestListener = (request, response) => {
    receiveVouchers(request, state, inbox).then(
      (voucherCount) =>
        response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify({ vouched: voucherCount })),
      (error: unknown) => {
        const { code, message, facts } = isAttestryError(error) ? error : new AttestryError("UNAVAILABLE_STORAGE");
        response.writeHead(facts.status, { "content-type": "application/problem+json" });
        response.end(JSON.stringify({ title: facts.meaning, status: facts.status, code, detail: message }));
      },
    );
  };
  try {
    const server = tls === undefined ? createServer(handleRequest) : createSecureServer(tls, handleRequest);
    server.requestTimeout = 30_000;
    await once(server.listen(port, host), "listening");
    const urlHost = host.includes(":") ? `[${host}]` : host;
    return {
      url: `http${tls === undefined ? "" : "s"}://${urlHost}:${(server.address() as AddressInfo).port}`,
      async close() {
        server.close().closeAllConnections();
        await once(server, "close");
        inbox.close();
      },
    };
  } catch (cause) {
    inbox.close();
    throw usageError(`The guard cannot listen at ${host}, port ${port}: ${(cause as Error).message}`);
  }
}

async function receiveVouchers(request: IncomingMessage, state: GuardState, inbox: VoucherInbox): Promise<number> {
  if (request.method !== "POST" || request.url !== "/v1/vouchers")
    throw new AttestryError("NOT_FOUND", "A guard answers only POST /v1/vouchers.");
  const { vouchToken, tables, all: guardsAllTables } = state.settings();
  const token = /^Bearer (.+)$/i.exec(request.headers.authorization ?? "")?.[1] ?? "";
  if (vouchToken === undefined || !timingSafeEqual(hash("sha256", token, "buffer"), Buffer.from(vouchToken, "hex")))
    throw new AttestryError(
      "POLICY_UNAUTHORISED",
      "Send the token that attestry guard add --vouch gave, as a bearer token.",
    );
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length <= maxBodyBytes) chunks.push(chunk);
  }
  if (length > maxBodyBytes) throw new AttestryError("POLICY_TOO_LARGE", "Send at most 4 MB of changes in one call.");
  // The application may write to a new table before a scan has noticed it.
  const names = guardsAllTables ? undefined : tables.map(({ name }) => name);
  const vouchers = parseVouchers(decodeUtf8(Buffer.concat(chunks)), names);
  inbox.add(vouchers);
  return vouchers.length;
}
