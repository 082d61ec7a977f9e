/**
 * Issues credentials to wallets, by OpenID4VCI 1.0 with pre-authorized codes. A person gets an offer for one of their own
 * records; the wallet exchanges its code for a token, and that for a credential. The log records each exchange, so each
 * works once, on whichever notary, and whatever happens to the database.
 */

import { AttestryError, encodeBase64, encodeBase64Url, encodeUtf8, isAttestryError, sha256 } from "@attestry/core";
import { claimsOf, issueCredential } from "@attestry/core/credential";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { listProfileFields, parseProfile } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { secondsPerDay } from "@attestry/core/internal/units";
import { parseRules } from "@attestry/core/register";
import { generateSecret, type NotaryIssuer } from "@attestry/notary/internal/access";
import type { SharedValues } from "@attestry/notary/internal/access-store";
import type { Notary } from "@attestry/notary/internal/notary";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { Viewer } from "../model/viewer.ts";
import { ageClaimsOf, listClaimedAges } from "../records/extracts/age-claims.ts";
import type { Registers } from "../registers.ts";
import { checkRequestedCredential, grantAuthorizationDetails } from "./authorization-details.ts";
import { type CertifiedSigner, type CertifiedSignerDeps, createCertifiedSigner } from "./credential-signer.ts";
import { createOauthError } from "./oauth-error.ts";
import { createStatusLists } from "./status-lists.ts";
import { type CredentialOffer, createTicketCodec, ticketTtlSeconds } from "./tickets.ts";
import { buildIssuerMetadata, credentialTypeOf, type OfferedRegister, preAuthorizedGrant } from "./wallet-metadata.ts";

/** `baseUrl` is the notary's public address. The methods for wallets throw as `createOauthError`. */
export interface Wallets {
  readonly issuerName: string;
  listOfferedRegisters(): Promise<OfferedRegister[]>;
  /** @throws NOT_FOUND */
  describeRegister(register: string): Promise<OfferedRegister>;
  /** @throws NOT_FOUND; POLICY_FORBIDDEN unless the viewer may get an extract or a certificate of the record */
  createOffer(
    baseUrl: string,
    register: string,
    number: string,
    viewer: Viewer,
  ): Promise<{ offer: string; expiresAt: string }>;
  exchangeCode(baseUrl: string, form: Record<string, string>): Promise<object>;
  createNonce(): string;
  issueCredential(baseUrl: string, token: string, request: unknown): Promise<string>;
  /** The signed list. @throws NOT_FOUND; UNAVAILABLE_LOG from a notary that may lack a revocation */
  signStatusList(baseUrl: string, list: number): Promise<string>;
  getCertifiedSigner(baseUrl: string): Promise<CertifiedSigner>;
  /** The root certificate that verifiers trust, as PEM. All notaries of a database give the same. */
  readRootPem(baseUrl: string): Promise<string>;
}

export interface WalletsDeps extends CertifiedSignerDeps {
  readonly issuer: NotaryIssuer;
  readonly notary: Pick<Notary, "agency" | "checkBehind" | "timeZone">;
  readonly registers: Registers;
  /** The notary's own root certificates, by the name in them. */
  readonly ownRoots: SharedValues;
}

const exchangeContentType = "application/vnd.attestry.wallet-exchange";
/** Seconds for which a verifier may cache a status list. */
const listTtlSeconds = 60;
/** Seconds after which a verifier must not use a status list. */
const listValiditySeconds = 3600;
const ownRootTtlSeconds = 100 * 365 * secondsPerDay;
const retryHint = 'Choose "Add to wallet" again.';

export function createWallets(deps: WalletsDeps): Wallets {
  const { issuer, notary, registers, issuerName, now } = deps;
  const tickets = createTicketCodec(issuer.deriveSecret("wallet tickets"), now);
  const statusLists = createStatusLists(issuer);
  const getCertifiedSigner = (baseUrl: string): Promise<CertifiedSigner> =>
    createCertifiedSigner(deps, new URL(baseUrl).hostname);
  const listUrlOf = (baseUrl: string, list: number): string => `${baseUrl}/wallet/status/${list}`;
  async function describeRegister(register: string): Promise<OfferedRegister> {
    const rules = parseRules(registers.getRules(register).text);
    const profile = parseProfile((await registers.getProfile(register)).text);
    const title = profile.title?.en ?? rules.title;
    return { register, title, profile, fields: listProfileFields(rules, profile), ages: listClaimedAges(rules) };
  }
  const listOfferedRegisters = (): Promise<OfferedRegister[]> =>
    Promise.all(registers.listNames().map(describeRegister));

  /** Records that the code or token was used. Resolves to false if it had been before. */
  async function redeem(kind: "code" | "token", { id }: CredentialOffer): Promise<boolean> {
    const factStore = issuer.notaryState.factStore(new Uint8Array());
    await issuer.notaryState.log.refresh();
    const [fact] = await factStore.read([`wallet ${kind} ${id}`]);
    if (fact?.version !== 0) return false;
    const event = encodeUtf8(generateSecret());
    const statedFacts = [factStore.nextVersion(fact, sha256(event))];
    await issuer.register(event, { contentType: exchangeContentType, subject: "wallet:*", facts: statedFacts });
    return (await issuer.notaryState.compareFacts(statedFacts)) === "all";
  }

  return {
    issuerName,
    listOfferedRegisters,
    describeRegister,
    getCertifiedSigner,
    async readRootPem(baseUrl) {
      const { signer, rootPem } = await getCertifiedSigner(baseUrl);
      if (signer !== issuer.signer) return rootPem;
      // Each one that is made has the same key and name, but another fingerprint. So any will do if none can be stored.
      const keepFirst = async (): Promise<string> =>
        (await deps.ownRoots.read(issuerName)) ?? deps.ownRoots.add(issuerName, rootPem, ownRootTtlSeconds);
      return keepFirst().catch(fallbackIf(hasCode("UNAVAILABLE_STORAGE"), rootPem));
    },
    createNonce: () => tickets.create("nonce", {}),

    async createOffer(baseUrl, register, number, viewer) {
      if (notary.agency?.isRehearsal)
        throw new AttestryError("UNAVAILABLE_KEYS", "This is a rehearsal, so it issues no credentials for wallets.");
      const { version, party } = await registers.checkOwnCredential(register, number, viewer);
      await getCertifiedSigner(baseUrl);
      const code = tickets.create("code", { id: generateSecret().slice(0, 22), register, number, version, party });
      const grants = { [preAuthorizedGrant]: { "pre-authorized_code": code } };
      const offer = JSON.stringify({ credential_issuer: baseUrl, credential_configuration_ids: [register], grants });
      const expiresAt = toIsoTime(now() + ticketTtlSeconds);
      return { offer: `openid-credential-offer://?credential_offer=${encodeURIComponent(offer)}`, expiresAt };
    },

    async exchangeCode(baseUrl, form) {
      const { parseTokenRequest } = await import("./parse-wallet-requests.ts");
      const offer = tickets.read("code", await parseTokenRequest(form, `${baseUrl}/wallet/token`));
      if (offer === "unknown") throw createOauthError("invalid_grant", `This code is not known here. ${retryHint}`);
      if (offer === "expired") throw createOauthError("invalid_grant", `This code has expired. ${retryHint}`);
      // Before the code is used up, so that the wallet can correct its request.
      const details = grantAuthorizationDetails(form["authorization_details"], offer);
      if (!(await redeem("code", offer)))
        throw createOauthError("invalid_grant", `This code has been used. ${retryHint}`);
      return {
        access_token: tickets.create("token", offer),
        token_type: "Bearer",
        expires_in: ticketTtlSeconds,
        ...(details && { authorization_details: details }),
      };
    },

    async issueCredential(baseUrl, token, request) {
      const offer = tickets.read("token", token);
      if (typeof offer === "string")
        throw createOauthError("invalid_token", `This access token is ${offer}. ${retryHint}`);
      const { parseCredentialRequest } = await import("./parse-wallet-requests.ts");
      const { key, nonce, ...requested } = await parseCredentialRequest(
        request,
        buildIssuerMetadata(baseUrl, issuerName, await listOfferedRegisters()),
      );
      checkRequestedCredential(requested, offer);
      const { register } = offer;
      const { ages } = await describeRegister(register);
      if (typeof tickets.read("nonce", nonce) === "string")
        throw createOauthError("invalid_nonce", "The proof needs a fresh nonce from the nonce endpoint.");
      const { signer, chain } = await getCertifiedSigner(baseUrl);
      const position = await statusLists.chooseFreePosition();
      if (!(await redeem("token", offer)))
        throw createOauthError("invalid_token", `This access token has been used. ${retryHint}`);
      const status = { uri: listUrlOf(baseUrl, position.list), index: position.index };
      const credentialInfo = {
        register,
        record: offer.number,
        issuer: baseUrl,
        type: credentialTypeOf(baseUrl, register),
        holderKey: key,
        status,
        chain,
      };
      try {
        const { credential, leafHash } = await registers.issueOwnCredential(offer, (record) => {
          const issuedAt = now();
          const today = formatLocalDay(issuedAt, notary.timeZone ?? "UTC");
          const claims = [...claimsOf(record), ...ageClaimsOf(record, ages, today)];
          return issueCredential({ ...credentialInfo, version: record.version, issuedAt, claims }, signer);
        });
        await statusLists.assign(position, leafHash);
        return credential;
      } catch (error) {
        if (!isAttestryError(error) || !/^(POLICY_FORBIDDEN|NOT_FOUND|CONFLICT_EXISTS)$/.test(error.code)) throw error;
        throw createOauthError("credential_request_denied", `${error.message} ${retryHint}`);
      }
    },

    async signStatusList(baseUrl, list) {
      const behindReason = await notary.checkBehind();
      if (behindReason !== undefined) throw new AttestryError("UNAVAILABLE_LOG", behindReason);
      await registers.revokeExpired();
      const bits = await statusLists.read(list);
      const { signer, chain } = await getCertifiedSigner(baseUrl);
      const header = { typ: "statuslist+jwt", alg: "ES256", x5c: chain.map((der) => encodeBase64(der)) };
      const times = { iat: now(), exp: now() + listValiditySeconds, ttl: listTtlSeconds };
      const payload = {
        iss: baseUrl,
        sub: listUrlOf(baseUrl, list),
        ...times,
        status_list: { bits: 1, lst: encodeBase64Url(bits) },
      };
      const signingInput = [header, payload].map((part) => encodeBase64Url(encodeUtf8(JSON.stringify(part)))).join(".");
      return `${signingInput}.${encodeBase64Url(await signer.sign(encodeUtf8(signingInput)))}`;
    },
  };
}
