/** The combined context of all groups of routes. */

import type { NoticeRouteContext } from "../../access/notices/notice-routes.ts";
import type { DisclosureRouteContext } from "../../features/evidence/disclosure/routes/send-archive.ts";
import type { GuardRouteContext } from "../../features/guards/guard-routes.ts";
import type { ProgramRouteContext } from "../../features/programs/routes/program-route-context.ts";
import type { RegisterRouteContext } from "../../features/registers/routes/register-route-context.ts";
import type { WalletRouteContext } from "../../features/registers/wallets/wallet-routes.ts";
import type { VaultRouteContext } from "../../features/vault/routes/vault-route-context.ts";
import type { StatusRouteContext } from "../../notary/routes/status-routes.ts";
import type { NotaryAuthority } from "../../platform/tsa/notary-authority.ts";
import type { Auditing } from "../audit/auditing.ts";
import type { Backups } from "../backup/backups.ts";
import type { CheckWatch } from "../checks/watch-checks.ts";
import type { Networks } from "../networks.ts";

export interface RouteContext
  extends VaultRouteContext,
    DisclosureRouteContext,
    RegisterRouteContext,
    StatusRouteContext,
    NoticeRouteContext,
    GuardRouteContext,
    WalletRouteContext,
    ProgramRouteContext {
  /** The notary's own time stamp authority. */
  readonly authority?: NotaryAuthority | undefined;
  /** Audits of the notary's own data. */
  readonly auditing?: Auditing | undefined;
  readonly backups?: Backups | undefined;
  readonly checks?: CheckWatch | undefined;
  /** Plans ledger networks. */
  readonly networks?: Networks | undefined;
}
