/** What is known of the mail providers that agencies use, by the host of their server. */
import type { MailLimits } from "./mail-config.ts";

export interface MailProvider {
  readonly limits: MailLimits;
  /** Where a tenant's tokens for this host come from. */
  readonly oauth?: { readonly authority: string; readonly scope: string };
}

/** For one mailbox of Exchange Online. A connector at the tenant's MX host has no such limits. */
const microsoftLimits: MailLimits = { perMinute: 30, perDay: 10_000 };
const unlimited = Number.POSITIVE_INFINITY;

const providers: readonly (readonly [host: RegExp, provider: MailProvider])[] = [
  [
    /^(smtp|outlook)\.office365\.com$/, // commercial tenants, and GCC
    {
      limits: microsoftLimits,
      oauth: { authority: "https://login.microsoftonline.com", scope: "https://outlook.office365.com/.default" },
    },
  ],
  [
    /^(smtp|outlook)\.office365\.us$/, // GCC High
    {
      limits: microsoftLimits,
      oauth: { authority: "https://login.microsoftonline.us", scope: "https://outlook.office365.us/.default" },
    },
  ],
  [/^smtp-relay\.gmail\.com$/, { limits: { perMinute: unlimited, perDay: 10_000 } }],
];

export function findMailProvider(host: string): MailProvider {
  const provider = providers.find(([pattern]) => pattern.test(host.toLowerCase()))?.[1];
  return provider ?? { limits: { perMinute: unlimited, perDay: unlimited } };
}
