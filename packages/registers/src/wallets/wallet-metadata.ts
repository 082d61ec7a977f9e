/** What wallets and verifiers read about this issuer (OpenID4VCI 1.0 §12.2, RFC 8414, SD-JWT VC §6). */

import { type Profile, profileLabelOf } from "@attestry/core/internal/register";
import { ageClaimName } from "../records/extracts/age-claims.ts";
import { detailsType } from "./authorization-details.ts";

export const preAuthorizedGrant = "urn:ietf:params:oauth:grant-type:pre-authorized_code";

export interface OfferedRegister {
  readonly register: string;
  readonly title: string;
  readonly profile: Profile;
  readonly fields: readonly string[];
  /** The ages that its credentials state. */
  readonly ages: readonly number[];
}

/** The `vct` of a register's credentials, which is also the address of `buildTypeMetadata`. */
export const credentialTypeOf = (baseUrl: string, register: string): string =>
  `${baseUrl}/wallet/types/${encodeURIComponent(register)}`;

export function buildIssuerMetadata(baseUrl: string, name: string, registers: readonly OfferedRegister[]): object {
  const toConfiguration = (offered: OfferedRegister): object => ({
    format: "dc+sd-jwt",
    vct: credentialTypeOf(baseUrl, offered.register),
    scope: offered.register,
    cryptographic_binding_methods_supported: ["jwk"],
    credential_signing_alg_values_supported: ["ES256"],
    proof_types_supported: { jwt: { proof_signing_alg_values_supported: ["ES256", "ES384", "EdDSA"] } },
    credential_metadata: { display: [{ name: offered.title }], claims: describeClaims(offered, "name") },
  });
  return {
    credential_issuer: baseUrl,
    credential_endpoint: `${baseUrl}/wallet/credential`,
    nonce_endpoint: `${baseUrl}/wallet/nonce`,
    display: [{ name }],
    credential_configurations_supported: Object.fromEntries(
      registers.map((offer) => [offer.register, toConfiguration(offer)]),
    ),
  };
}

export function buildAuthorizationMetadata(baseUrl: string): object {
  return {
    issuer: baseUrl,
    token_endpoint: `${baseUrl}/wallet/token`,
    grant_types_supported: [preAuthorizedGrant],
    authorization_details_types_supported: [detailsType],
    token_endpoint_auth_methods_supported: ["none"],
    "pre-authorized_grant_anonymous_access_supported": true,
  };
}

export function buildTypeMetadata(baseUrl: string, name: string, offered: OfferedRegister): object {
  const { register, title } = offered;
  const disclosedClaim = (member: string, label: string): object => ({
    path: [member],
    sd: "never",
    display: [{ locale: "en", label }],
  });
  return {
    vct: credentialTypeOf(baseUrl, register),
    name: title,
    description: `What ${name} has registered in one version of a record. The holder shows or hides each member of "claims".`,
    display: [{ locale: "en", name: title }],
    claims: [
      disclosedClaim("register", "Register"),
      disclosedClaim("record", "Record"),
      disclosedClaim("version", "Version"),
      ...describeClaims(offered, "label"),
    ],
  };
}

/**
 * The claims that a verifier can ask for by name.
 * @param labelMember OpenID4VCI (appendix B.2) calls a claim's label `name`, and SD-JWT VC calls it `label`
 */
function describeClaims({ profile, fields, ages }: OfferedRegister, labelMember: "name" | "label"): object[] {
  const describe = (claim: string, labelOf: (locale: "en" | "es") => string): object => ({
    path: ["claims", claim],
    display: (["en", "es"] as const).map((locale) => ({ locale, [labelMember]: labelOf(locale) })),
  });
  return [
    ...fields.map((field) => describe(field, (locale) => profileLabelOf(profile, "fields", field, locale))),
    ...ages.map((years) => describe(ageClaimName(years), (locale) => ageLabels[locale](years))),
  ];
}

const ageLabels = {
  en: (years: number): string => `${years} or older on the day of issue`,
  es: (years: number): string => `${years} años o más el día de la emisión`,
};
