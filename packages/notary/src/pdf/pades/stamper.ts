/** The time stamp authority of a signature: a notary's own, in its process or over HTTP, or any other. */
import { parsePemCertificates } from "@attestry/core";
import { encodeTimeStampRequest, type Imprint, parseTimeStampResponse } from "@attestry/core/timestamp";
import { type NotaryAuthority, requestTimeStamp } from "@attestry/platform/internal/tsa";
import { download } from "./download.ts";
import type { CrlSource } from "./revocation-data.ts";

export interface Stamper {
  /** A token, and the trusted certificates that it leads to; all DER. @throws as `requestTimeStamp` */
  stamp(imprint: Imprint): Promise<{ readonly token: Uint8Array; readonly roots: readonly Uint8Array[] }>;
  /** The bytes to reserve for a token. */
  readonly room: number;
  /** Revocation lists, if the authority's certificates name none. */
  readonly lists: readonly CrlSource[];
}

/** Bytes reserved for a notary's time stamp token, which has about 1.5 kB. */
const notaryTokenBytes = 4096;
/** Bytes reserved for another authority's token: one with a long RSA chain has up to 10 kB. */
const externalTokenBytes = 12_288;

export function createRemoteStamper({
  url,
  roots,
}: {
  readonly url: string;
  readonly roots: readonly Uint8Array[];
}): Stamper {
  const stamp: Stamper["stamp"] = async (imprint) => ({ ...(await requestTimeStamp({ url, roots, imprint })), roots });
  return { stamp, room: externalTokenBytes, lists: [] };
}

/** @param server the notary's address */
export function createNotaryStamper(server: string): Stamper {
  let roots: readonly Uint8Array[] | undefined;
  return {
    async stamp(imprint) {
      roots ??= parsePemCertificates(String(await download(`${server}/tsa/certificates`))).slice(-1);
      return createRemoteStamper({ url: `${server}/tsa`, roots }).stamp(imprint);
    },
    room: notaryTokenBytes,
    lists: [() => download(`${server}/tsa/crl`)],
  };
}

export function createInProcessStamper(authority: NotaryAuthority): Stamper {
  return {
    async stamp(imprint) {
      const { token } = parseTimeStampResponse(await authority.respond(encodeTimeStampRequest({ imprint })));
      return { token, roots: parsePemCertificates(await authority.certificates()).slice(-1) };
    },
    room: notaryTokenBytes,
    lists: [authority.revocationList],
  };
}
