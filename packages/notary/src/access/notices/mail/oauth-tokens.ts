/** Gets access tokens with client credentials (RFC 6749, 4.4). Error messages never contain a secret. */
import { AttestryError } from "@attestry/core";
import { readBodyUpTo } from "@attestry/core/internal/body";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import type { OauthLogin } from "./mail-config.ts";
import { quoteServerWords } from "./server-words.ts";

export interface TokenCache {
  /** @throws UNAVAILABLE_SERVER */
  get(login: OauthLogin, secret: string): Promise<string>;
  /** After a refusal: a new token may carry a right that was granted since. */
  clear(): void;
}

const timeoutMs = 15_000;
const maxResponseBytes = 65_536;
/** A token is replaced this long before its end. */
const marginMs = 300_000;

const tokenSchema = v.object({ access_token: v.string(), expires_in: v.optional(v.number(), 0) });
const refusalSchema = v.object({
  error_codes: v.optional(v.array(v.number()), []),
  error_description: v.optional(v.string(), ""),
});

/** By Microsoft Entra's error codes. */
const hints: Readonly<Record<number, string>> = {
  7000222: 'The secret has expired. Create a new one, put it into "secretFile", and set "secretExpires".',
  7000215: '"secretFile" must hold the secret\'s value, not its ID.',
  700016: 'The tenant has no such application. Check "clientId" and "tenant".',
  90002: 'There is no such tenant. Check "tenant"; GCC High needs the server outlook.office365.us.',
};

export function createTokenCache(): TokenCache {
  let cached: { readonly request: string; readonly token: string; readonly renewAt: number } | undefined;
  return {
    async get({ tokenUrl, clientId, scope }, secret) {
      const form = { grant_type: "client_credentials", client_id: clientId, client_secret: secret, scope };
      const request = JSON.stringify([tokenUrl, form]);
      if (cached?.request === request && Date.now() < cached.renewAt) return cached.token;
      const { access_token, expires_in } = await requestToken(tokenUrl, form);
      cached = { request, token: access_token, renewAt: Date.now() + expires_in * 1000 - marginMs };
      return access_token;
    },
    clear() {
      cached = undefined;
    },
  };
}

async function requestToken(
  url: URL,
  form: Readonly<Record<string, string>>,
): Promise<{ access_token: string; expires_in: number }> {
  const toError = (reason: string): AttestryError =>
    new AttestryError("UNAVAILABLE_SERVER", `The email sign-in server ${url.host} ${reason}`);
  const post = async (): Promise<{ status: number; text: string }> => {
    const signal = AbortSignal.timeout(timeoutMs);
    const response = await fetch(url, { method: "POST", body: new URLSearchParams(form), redirect: "manual", signal });
    const bytes = await readBodyUpTo(response, maxResponseBytes, () => new Error("too long"));
    return { status: response.status, text: new TextDecoder().decode(bytes) };
  };
  const { status, text } = await post().catch((error: unknown) => {
    throw toError(describeConnectionFailure(error));
  });
  const token = status === 200 ? tryParseJson(text, tokenSchema) : undefined;
  if (token !== undefined) return token;
  const refusal = tryParseJson(text, refusalSchema);
  const code = refusal?.error_codes[0];
  const secret = form["client_secret"] ?? "";
  const words = quoteServerWords(refusal?.error_description ?? "", [secret, encodeURIComponent(secret)]);
  if (code === undefined) throw toError(`gave no token (status ${status}). Check "oauth".${words}`);
  throw toError(`gave no token (AADSTS${code}). ${hints[code] ?? 'Check "oauth".'}${words}`);
}
