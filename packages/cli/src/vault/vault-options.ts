/** The options of `attestry vault`, and the notary that they name. */

import { createVaultClient, type VaultClient } from "@attestry/core/client";
import { type AdministratorOptions, requiredTokenOptions } from "../settings/administrator-token.ts";
import { notaryClientOptions } from "../settings/stale-warning.ts";

export interface VaultOptions extends AdministratorOptions {
  readonly server?: string;
  readonly purpose: string;
  readonly order: string;
  readonly out: string;
  readonly class: string;
  readonly yes?: boolean;
  readonly forget?: boolean;
  readonly subject?: string;
  readonly recordClass?: string;
  readonly state?: string;
  readonly case?: string;
  readonly text?: string;
  readonly device?: string;
  readonly from?: string;
  readonly to?: string;
  readonly disposal?: string;
  readonly title?: string;
  readonly officer?: string;
  readonly notes?: string;
  readonly remove?: boolean;
  readonly takeBack?: boolean;
  readonly partlyHeld?: boolean;
  readonly close?: boolean;
  readonly reopen?: boolean;
  readonly limit: string;
  readonly keep: string;
}

/** @param tokenDescription describes the required token, for the error message when no token is found */
export function connectVault(
  options: Pick<VaultOptions, "server" | keyof AdministratorOptions>,
  tokenDescription = "a token with the role custodian",
): VaultClient {
  return createVaultClient({
    ...notaryClientOptions(options.server),
    ...requiredTokenOptions(options, tokenDescription),
    timeout: 120_000,
  });
}
