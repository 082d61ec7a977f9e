/**
 * How a wallet names the credential that it wants: by its configuration, or by the identifier that it got for its
 * `authorization_details` (OpenID4VCI 1.0 §3.3.4, RFC 9396).
 */
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { createOauthError } from "./oauth-error.ts";
import type { CredentialOffer } from "./tickets.ts";

export const detailsType = "openid_credential";

const identifierOf = ({ register, number }: CredentialOffer): string => `${register}/${number}`;

/**
 * The token response's `authorization_details` (§6.2); undefined if the request has none.
 * @throws as `createOauthError`, if they ask for anything but the offered credential
 */
export function grantAuthorizationDetails(parameter: unknown, offer: CredentialOffer): object[] | undefined {
  if (parameter === undefined || parameter === "") return undefined; // RFC 6749 §3.2: an empty parameter is absent
  const offered = { type: detailsType, credential_configuration_id: offer.register };
  const schema = v.array(v.object({ type: v.string(), credential_configuration_id: v.string() }));
  const details = typeof parameter === "string" ? tryParseJson(parameter, schema) : undefined;
  const isOffered =
    details !== undefined &&
    details.length > 0 &&
    details.every((detail) => detail.type === detailsType && detail.credential_configuration_id === offer.register);
  if (!isOffered)
    throw createOauthError(
      "invalid_authorization_details",
      `Ask for the type ${detailsType} with the credential_configuration_id ${offer.register}, in a JSON array.`,
    );
  return [{ ...offered, credential_identifiers: [identifierOf(offer)] }];
}

/** The members of a credential request that name the credential (§8.2). */
export interface RequestedCredential {
  readonly configurationId: string | undefined;
  readonly identifier: string | undefined;
}

/**
 * Either name is accepted with any token, since some wallets send the configuration though they got an identifier.
 * @throws as `createOauthError`, unless the request names the offered credential
 */
export function checkRequestedCredential(
  { configurationId, identifier }: RequestedCredential,
  offer: CredentialOffer,
): void {
  if ((configurationId === undefined) === (identifier === undefined))
    throw createOauthError(
      "invalid_credential_request",
      "Name either the credential_configuration_id of the offer, or a credential_identifier of the token response.",
    );
  if (identifier !== undefined && identifier !== identifierOf(offer))
    throw createOauthError("unknown_credential_identifier", "Name a credential_identifier of the token response.");
  if (configurationId !== undefined && configurationId !== offer.register)
    throw createOauthError("unknown_credential_configuration", `The offer is for ${offer.register}.`);
}
