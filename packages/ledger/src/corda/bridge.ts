/** Requests to the bridge of a Corda node (cordapp/), with errors mapped to ours. */
import { type Agent, type IncomingMessage, request as plainRequest } from "node:http";
import { request as secureRequest } from "node:https";
import { json } from "node:stream/consumers";
import { AttestryError, decodeBase64, encodeBase64 } from "@attestry/core";
import type { WholeTransaction } from "@attestry/core/corda";
import {
  checkJson,
  looseObject,
  orUndefined,
  type Schema,
  v,
  wholeNumber,
  withParser,
} from "@attestry/core/internal/schema";
import type { AnchorTarget } from "../ledger.ts";

export interface BridgeOptions {
  /** The bridge's address, http or https. */
  readonly url: string;
  /** The token in the bridge's settings. */
  readonly token: string;
  /** PEM: the issuers of its TLS certificate. Default: the system's authorities. */
  readonly tlsRoots?: string | undefined;
  /** Gives the agent of a proxy, if the bridge is reached through one. */
  readonly findAgent?: ((url: URL) => Promise<Agent | undefined>) | undefined;
}

export interface CordaParty {
  readonly name: string;
  /** SubjectPublicKeyInfo in base64. */
  readonly key: string;
}

/** A network's notary and members, and the current time on the bridge's node. */
export interface CordaNetwork {
  readonly notary: CordaParty;
  /** The bridge's own member comes first. */
  readonly members: readonly [CordaParty, ...CordaParty[]];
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
  beginAnchor(target: AnchorTarget, logSignature?: LogSignature): Promise<void>;
}

const timeoutMs = 60_000; // a node's first flow is slow, above all on a busy machine

/** @throws USAGE unless the address is an http or https URL */
export function openBridge({ url, token, tlsRoots, findAgent }: BridgeOptions): Bridge {
  const baseUrl = URL.parse(url);
  if (baseUrl === null || !/^https?:$/.test(baseUrl.protocol)) {
    throw new AttestryError("USAGE", "A bridge's address begins with http:// or https://.");
  }
  const notBridgeError = () =>
    new AttestryError("UNAVAILABLE_LEDGER", `The server at ${baseUrl.host} is not the bridge of a Corda node.`);
  const callBridge = async <T>(schema: Schema<T>, path: string, body?: object): Promise<T> => {
    const agent = await findAgent?.(baseUrl);
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = {
        method: body === undefined ? "GET" : "POST",
        headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
        signal: AbortSignal.timeout(timeoutMs),
        ca: tlsRoots,
        agent,
      };
      const request = baseUrl.protocol === "https:" ? secureRequest : plainRequest;
      request(new URL(path, baseUrl), options, resolve).on("error", reject).end(JSON.stringify(body));
    }).catch((cause: NodeJS.ErrnoException) => {
      // Node's message may show the proxy's password.
      if (cause.code === "ERR_PROXY_TUNNEL")
        throw new AttestryError(
          "UNAVAILABLE_LEDGER",
          `The proxy did not connect to the Corda bridge at ${baseUrl.host}.`,
        );
      const detail = /CERT|SIGNATURE/.test(String(cause.code))
        ? `has a certificate that is not trusted (${cause.code}). Put its CA certificate below the token, and use a host name that its certificate lists.`
        : "cannot be reached.";
      throw new AttestryError("UNAVAILABLE_LEDGER", `The Corda bridge at ${baseUrl.host} ${detail}`, { cause });
    });
    const responseBody = await json(response).catch(() => undefined); // harmless: reported
    if (response.statusCode === 200) return checkJson(responseBody, schema, notBridgeError);
    const detail =
      checkJson(responseBody, anyResponseSchema, notBridgeError).problem ?? `status ${response.statusCode}`;
    if (response.statusCode === 401) {
      const message = `The Corda bridge at ${baseUrl.host} refuses the token. Use the token in its settings.`;
      throw new AttestryError("POLICY_LEDGER", message, { data: { reason: "token" } });
    }
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      `The Corda bridge at ${baseUrl.host} cannot handle the request now: ${detail}`,
    );
  };
  return {
    readNetwork: () => callBridge(networkSchema, "/network"),
    async findAnchors(origin, size, key) {
      const query = new URLSearchParams({
        origin,
        ...(size !== undefined && { size: String(size) }),
        ...(key && { key }),
      });
      return callBridge(anchorsSchema, `/anchors?${query}`);
    },
    async beginAnchor({ origin, size, rootHash }, logSignature) {
      await callBridge(anyResponseSchema, "/anchors", { origin, size, root: encodeBase64(rootHash), ...logSignature });
    },
  };
}

const countSchema = wholeNumber(0);
const textSchema = v.pipe(v.string(), v.nonEmpty());
const bytesSchema = withParser(textSchema, (encoded) => decodeBase64(encoded));
const problemSchema = v.fallback(orUndefined(withParser(v.string(), (message) => message.slice(0, 300))), undefined);
const partySchema = looseObject({ name: textSchema, key: textSchema });

const anyResponseSchema = looseObject({ problem: problemSchema });

const networkSchema: Schema<CordaNetwork> = looseObject({
  notary: partySchema,
  members: v.tupleWithRest([partySchema], partySchema),
  quorum: countSchema,
  time: countSchema,
});

const pathStepSchema = looseObject({ isLeft: v.fallback(v.boolean(), false), sibling: bytesSchema });
const signatureSchema = looseObject({
  key: bytesSchema,
  signature: bytesSchema,
  signed: bytesSchema,
  path: v.exactOptional(v.array(pathStepSchema)),
});
const groupSchema = looseObject({ index: countSchema, components: v.array(bytesSchema) });
const newestSchema = withParser(looseObject({ size: countSchema, root: bytesSchema }), ({ size, root }) => ({
  size,
  rootHash: root,
}));

const anchorsSchema: Schema<FoundAnchors> = looseObject({
  transactions: v.array(
    looseObject({ privacySalt: bytesSchema, groups: v.array(groupSchema), signatures: v.array(signatureSchema) }),
  ),
  newest: orUndefined(newestSchema),
  problem: problemSchema,
});
