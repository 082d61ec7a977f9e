/** Requests to the bridge of a Corda node (cordapp/), with errors mapped to ours. */
import { type IncomingMessage, request as plainRequest } from "node:http";
import { request as secureRequest } from "node:https";
import { json } from "node:stream/consumers";
import { AttestryError, decodeBase64, encodeBase64 } from "@attestry/core";
import type { WholeTransaction } from "@attestry/core/corda";
import type { AnchorTarget } from "../ledger.ts";

export interface BridgeOptions {
  /** The bridge's address, http or https. */
  readonly url: string;
  /** The token in the bridge's settings. */
  readonly token: string;
  /** PEM: the issuers of its TLS certificate. Default: the system's authorities. */
  readonly tlsRoots?: string | undefined;
}

export interface Party {
  readonly name: string;
  /** SubjectPublicKeyInfo in base64. */
  readonly key: string;
}

/** A network's notary and members, and the current time on the bridge's node. */
export interface CordaNetwork {
  readonly notary: Party;
  /** The bridge's own member comes first. */
  readonly members: readonly [Party, ...Party[]];
  /** The minimum number of members that sign an anchor. */
  readonly quorum: number;
  /** Whole seconds since 1970. */
  readonly time: number;
}

export interface FoundAnchors {
  readonly transactions: readonly WholeTransaction[];
  /** The log's newest anchor. */
  readonly newest?: { readonly size: number; readonly rootHash: Uint8Array } | undefined;
  /** Why the log's last anchor failed. */
  readonly problem?: string | undefined;
}

/** The log's public key and its signature of an anchor, which the contract requires. */
export interface LogSignature {
  /** SubjectPublicKeyInfo in base64. */
  readonly key: string;
  /** DER in base64. */
  readonly signature: string;
}

/**
 * Errors of every method: UNAVAILABLE_LEDGER; POLICY_LEDGER with the reason `token` when the bridge refuses the token.
 */
export interface Bridge {
  readNetwork(): Promise<CordaNetwork>;
  /**
   * @param key the log's public key, as in `LogSignature`. Without it, the anchors of the CorDapp's version 1 are
   * found.
   */
  findAnchors(origin: string, size?: number, key?: string): Promise<FoundAnchors>;
  /**
   * Resolves when the bridge has started to make the anchor. Only version 1 of the CorDapp accepts an anchor without a
   * signature.
   */
  beginAnchor(target: AnchorTarget, signed?: LogSignature): Promise<void>;
}

const timeoutMs = 60_000; // a node's first flow is slow, above all on a busy machine

/** @throws USAGE unless the address is an http or https URL */
export function openBridge({ url, token, tlsRoots }: BridgeOptions): Bridge {
  const base = URL.parse(url);
  if (base === null || !/^https?:$/.test(base.protocol)) {
    throw new AttestryError("USAGE", "A bridge's address begins with http:// or https://.");
  }
  const ask = async (path: string, body?: object): Promise<Json> => {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = {
        method: body === undefined ? "GET" : "POST",
        headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
        signal: AbortSignal.timeout(timeoutMs),
        ca: tlsRoots,
      };
      const request = base.protocol === "https:" ? secureRequest : plainRequest;
      request(new URL(path, base), options, resolve).on("error", reject).end(JSON.stringify(body));
    }).catch((cause: NodeJS.ErrnoException) => {
      const what = /CERT|SIGNATURE/.test(String(cause.code))
        ? `has a certificate that is not trusted (${cause.code}). Put its CA certificate below the token, and use a host name that its certificate lists.`
        : "cannot be reached.";
      throw new AttestryError("UNAVAILABLE_LEDGER", `The Corda bridge at ${base.host} ${what}`, { cause });
    });
    const answer = asJson(await json(response).catch(() => undefined), base.host); // harmless: reported
    if (response.statusCode === 200) return answer;
    const said = String(answer["problem"] ?? `status ${response.statusCode}`).slice(0, 300);
    if (response.statusCode === 401) {
      const message = `The Corda bridge at ${base.host} refuses the token. Use the token in its settings.`;
      throw new AttestryError("POLICY_LEDGER", message, { data: { reason: "token" } });
    }
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      `The Corda bridge at ${base.host} cannot handle the request now: ${said}`,
    );
  };
  return {
    readNetwork: async () => readNetwork(await ask("/network"), base.host),
    async findAnchors(origin, size, key) {
      const query = new URLSearchParams({
        origin,
        ...(size !== undefined && { size: String(size) }),
        ...(key && { key }),
      });
      return readAnchors(await ask(`/anchors?${query}`), base.host);
    },
    async beginAnchor({ origin, size, rootHash }, signed) {
      await ask("/anchors", { origin, size, root: encodeBase64(rootHash), ...signed });
    },
  };
}

type Json = Readonly<Record<string, unknown>>;

function readNetwork(answer: Json, host: string): CordaNetwork {
  const [self, ...others] = asList(answer["members"], host).map((member) => readParty(member, host));
  if (self === undefined) throw invalid(host);
  return {
    notary: readParty(answer["notary"], host),
    members: [self, ...others],
    quorum: asNumber(answer["quorum"], host),
    time: asNumber(answer["time"], host),
  };
}

function readParty(value: unknown, host: string): Party {
  const { name, key } = asJson(value, host);
  return { name: asText(name, host), key: asText(key, host) };
}

function readAnchors(answer: Json, host: string): FoundAnchors {
  const newest = answer["newest"] === undefined ? undefined : asJson(answer["newest"], host);
  return {
    transactions: asList(answer["transactions"], host).map((one) => readTransaction(asJson(one, host), host)),
    newest: newest && { size: asNumber(newest["size"], host), rootHash: asBytes(newest["root"], host) },
    problem: typeof answer["problem"] === "string" ? answer["problem"].slice(0, 300) : undefined,
  };
}

function readTransaction(value: Json, host: string): WholeTransaction {
  return {
    privacySalt: asBytes(value["privacySalt"], host),
    groups: asList(value["groups"], host).map((one) => {
      const { index, components } = asJson(one, host);
      return {
        index: asNumber(index, host),
        components: asList(components, host).map((bytes) => asBytes(bytes, host)),
      };
    }),
    signatures: asList(value["signatures"], host).map((one) => {
      const { key, signature, signed, path } = asJson(one, host);
      return {
        key: asBytes(key, host),
        signature: asBytes(signature, host),
        signed: asBytes(signed, host),
        ...(path !== undefined && { path: asList(path, host).map((step) => readStep(asJson(step, host), host)) }),
      };
    }),
  };
}

function readStep({ isLeft, sibling }: Json, host: string): { readonly isLeft: boolean; readonly sibling: Uint8Array } {
  return { isLeft: isLeft === true, sibling: asBytes(sibling, host) };
}

function asJson(value: unknown, host: string): Json {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Json;
  throw invalid(host);
}

function asList(value: unknown, host: string): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw invalid(host);
}

function asNumber(value: unknown, host: string): number {
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= 0) return value;
  throw invalid(host);
}

function asText(value: unknown, host: string): string {
  if (typeof value === "string" && value !== "") return value;
  throw invalid(host);
}

const asBytes = (value: unknown, host: string): Uint8Array => decodeBase64(asText(value, host), "UNAVAILABLE_LEDGER");

const invalid = (host: string): AttestryError =>
  new AttestryError("UNAVAILABLE_LEDGER", `The server at ${host} is not the bridge of a Corda node.`);
