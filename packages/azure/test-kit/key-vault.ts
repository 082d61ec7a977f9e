/**
 * A small stand-in for the REST API of Azure Key Vault (api-version 7.x: Get Key, wrapKey, unwrapKey, sign, and the challenge
 * for a token), as a transport of Microsoft's library or behind a server. It tests our use of the library, not the real
 * service.
 */
import {
  constants,
  generateKeyPairSync,
  type KeyObject,
  privateDecrypt,
  privateEncrypt,
  publicEncrypt,
  randomBytes,
} from "node:crypto";
import type * as Pipeline from "@azure/core-rest-pipeline";
import type { HttpClient, PipelineResponse } from "@azure/core-rest-pipeline";
import type { TokenCredential } from "@azure/identity";
import { type Curve, signEcdsaDigest } from "../../core/test-kit/ecdsa.ts";
import { loadSdk } from "../src/sdk.ts";

/** What an administrator of the vault sets for a version of a key. */
export interface KeySettings {
  readonly enabled?: boolean;
  /** Whole seconds of Unix time. */
  readonly exp?: number;
  readonly operations?: readonly string[];
}

export type Answer = readonly [status: number, body: object, headers?: Readonly<Record<string, string>>];

export interface FakeVault {
  readonly transport: HttpClient;
  answer(url: URL, authorization: string | undefined, body: string): Answer;
  /** Adds a new version of the key. */
  rotate(): void;
  /** Changes the newest version. */
  set(settings: KeySettings): void;
  /** Makes all further requests fail in this way. */
  fail(how: "line" | 403 | 429 | undefined): void;
  readonly requests: readonly {
    readonly url: string;
    readonly authorization: string | undefined;
    readonly body: string;
  }[];
}

export const fakeToken = "a token that must not be told";
export const fakeCredential: TokenCredential = {
  getToken: async () => ({ token: fakeToken, expiresOnTimestamp: Date.now() + 3_600_000 }),
};

interface Version extends KeySettings {
  readonly key: KeyObject;
}

/** A vault with one key of that name: RSA, or on that curve. `resource` is the audience of its tokens; it differs in Azure Government. */
export function createFakeVault(name: string, resource: string, curve?: Curve): FakeVault {
  const versions = new Map<string, Version>();
  const requests: { url: string; authorization: string | undefined; body: string }[] = [];
  let failure: "line" | 403 | 429 | undefined;
  const newest = (): string => [...versions.keys()].at(-1) ?? "";

  const rotate = () => {
    const { privateKey: key } = curve
      ? generateKeyPairSync("ec", { namedCurve: curve })
      : generateKeyPairSync("rsa", { modulusLength: 2048 });
    versions.set(randomBytes(16).toString("hex"), { key });
  };
  rotate();

  function answer(url: URL, authorization: string | undefined, body: string): Answer {
    requests.push({ url: url.href, authorization, body });
    if (authorization !== `Bearer ${fakeToken}`) {
      const challenge = `Bearer authorization="https://login.microsoftonline.us/tenant", resource="${resource}"`;
      return [401, {}, { "www-authenticate": challenge }];
    }
    if (typeof failure === "number") return [failure, { error: { code: failure === 403 ? "Forbidden" : "Throttled" } }];
    const [, keys, keyName, asked = "", operation = ""] = url.pathname.split("/");
    const version = asked === "" ? newest() : asked;
    const found = versions.get(version);
    if (keys !== "keys" || keyName !== name || found === undefined) return [404, { error: { code: "KeyNotFound" } }];
    const { key, enabled = true, exp, operations = ["wrapKey", "unwrapKey"] } = found;
    const kid = `${url.origin}/keys/${name}/${version}`;
    if (!enabled) return forbidden("KeyDisabled");
    if (operation === "") {
      const { kty, n, e, crv, x, y } = key.export({ format: "jwk" });
      return [200, { key: { kid, kty, key_ops: operations, n, e, crv, x, y }, attributes: { enabled, exp } }];
    }
    if (!operations.some((one) => one.toLowerCase() === operation)) return forbidden("KeyOperationForbidden");
    // Outside its dates a key still decrypts, unwraps and verifies ("Date-time controlled operations" in Microsoft's page About keys).
    if (operation === "wrapkey" && exp !== undefined && exp * 1000 <= Date.now()) return forbidden("KeyExpired");
    const { alg, value } = JSON.parse(body);
    if (operation === "sign") {
      const signature = signDigest(key, curve, alg, Buffer.from(value, "base64url"));
      if (signature === undefined) return [400, { error: { code: "BadParameter" } }];
      return [200, { kid, value: Buffer.from(signature).toString("base64url") }];
    }
    const options = { key, padding: constants.RSA_PKCS1_OAEP_PADDING, oaepHash: "sha256" };
    if (alg !== "RSA-OAEP-256") return [400, { error: { code: "BadParameter" } }];
    try {
      const bytes = Buffer.from(value, "base64url");
      const result = operation === "wrapkey" ? publicEncrypt(options, bytes) : privateDecrypt(options, bytes);
      return [200, { kid, value: result.toString("base64url") }];
    } catch {
      return [400, { error: { code: "BadParameter" } }];
    }
  }

  return {
    answer,
    rotate,
    set: (settings) => {
      const version = versions.get(newest());
      if (version !== undefined) versions.set(newest(), { ...version, ...settings });
    },
    requests,
    fail: (how) => {
      failure = how;
    },
    transport: {
      async sendRequest(request): Promise<PipelineResponse> {
        const { createHttpHeaders } = loadSdk<typeof Pipeline>("@azure/core-rest-pipeline", "@azure/keyvault-keys");
        if (failure === "line") throw Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" });
        const authorization = request.headers.get("authorization");
        const [status, body, headers = {}] = answer(new URL(request.url), authorization, String(request.body));
        const all = { "content-type": "application/json", ...headers };
        return { request, status, headers: createHttpHeaders(all), bodyAsText: JSON.stringify(body) };
      },
    },
  };
}

/** The service signs a digest. RS256 puts it into a DigestInfo (RFC 8017 §9.2). */
function signDigest(key: KeyObject, curve: Curve | undefined, alg: string, digest: Buffer): Uint8Array | undefined {
  const [algorithm, length] = curve === "P-384" ? ["ES384", 48] : [curve ? "ES256" : "RS256", 32];
  if (alg !== algorithm || digest.length !== length) return undefined;
  if (curve) return signEcdsaDigest(curve, Buffer.from(key.export({ format: "jwk" }).d ?? "", "base64url"), digest);
  return privateEncrypt(key, Buffer.concat([Buffer.from("3031300d060960864801650304020105000420", "hex"), digest]));
}

function forbidden(reason: string): Answer {
  return [
    403,
    { error: { code: "Forbidden", message: "The operation is not allowed.", innererror: { code: reason } } },
  ];
}
