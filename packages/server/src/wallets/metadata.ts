/** What wallets and verifiers read about this issuer (OpenID4VCI 1.0 §12.2, RFC 8414, SD-JWT VC §6). */

import { labelOf, type Profile } from "@attestry/core/internal/register";

export const preAuthorizedGrant = "urn:ietf:params:oauth:grant-type:pre-authorized_code";

export interface Offered {
  readonly register: string;
  readonly title: string;
  readonly profile: Profile;
  readonly fields: readonly string[];
}

/** The `vct` of a register's credentials, which is also the address of `typeMetadata`. */
export const typeOf = (base: string, register: string): string =>
  `${base}/wallet/types/${encodeURIComponent(register)}`;

export function issuerMetadata(base: string, name: string, registers: readonly Offered[]): object {
  const configuration = ({ register, title }: Offered): object => ({
    format: "dc+sd-jwt",
    vct: typeOf(base, register),
    scope: register,
    cryptographic_binding_methods_supported: ["jwk"],
    credential_signing_alg_values_supported: ["ES256"],
    proof_types_supported: { jwt: { proof_signing_alg_values_supported: ["ES256", "ES384", "EdDSA"] } },
    credential_metadata: { display: [{ name: title }] },
  });
  return {
    credential_issuer: base,
    credential_endpoint: `${base}/wallet/credential`,
    nonce_endpoint: `${base}/wallet/nonce`,
    display: [{ name }],
    credential_configurations_supported: Object.fromEntries(registers.map((one) => [one.register, configuration(one)])),
  };
}

export function authorizationMetadata(base: string): object {
  return {
    issuer: base,
    token_endpoint: `${base}/wallet/token`,
    grant_types_supported: [preAuthorizedGrant],
    token_endpoint_auth_methods_supported: ["none"],
    "pre-authorized_grant_anonymous_access_supported": true,
  };
}

export function typeMetadata(base: string, name: string, { register, title, profile, fields }: Offered): object {
  const labelled = (field: string): object => ({
    path: ["claims", field],
    display: ["en", "es"].map((locale) => ({ locale, label: labelOf(profile, "fields", field, locale) })),
  });
  const shown = (member: string, label: string): object => ({
    path: [member],
    sd: "never",
    display: [{ locale: "en", label }],
  });
  return {
    vct: typeOf(base, register),
    name: title,
    description: `What ${name} has registered in one version of a record. The holder shows or hides each member of "claims".`,
    display: [{ locale: "en", name: title }],
    claims: [
      shown("register", "Register"),
      shown("record", "Record"),
      shown("version", "Version"),
      ...fields.map(labelled),
    ],
  };
}
