/** The combined context of all groups of routes. */

import type { NoticeRouteContext, StatusRouteContext } from "@attestry/notary/internal/routes";
import type { NotaryAuthority } from "@attestry/platform/internal/tsa";
import type { OpenExtension } from "@attestry/registers/internal/extension";
import type { FeatureRouteContext } from "../all-features.ts";
import type { Auditing } from "../audit/auditing.ts";
import type { Succession } from "../backup/assess-copy.ts";
import type { Backups } from "../backup/backups.ts";
import type { WriterWatch } from "../backup/writer/writer-watch.ts";
import type { CheckWatch } from "../checks/watch-checks.ts";
import type { Networks } from "../networks.ts";
import type { PublicTimeStamps } from "../public-time-stamps.ts";

export interface RouteContext extends FeatureRouteContext, StatusRouteContext, NoticeRouteContext {
  /** The notary's own time stamp authority. */
  readonly authority?: NotaryAuthority | undefined;
  /** Audits of the notary's own data. */
  readonly auditing?: Auditing | undefined;
  readonly backups?: Backups | undefined;
  readonly writerWatch?: WriterWatch | undefined;
  readonly checks?: CheckWatch | undefined;
  readonly timeStamps?: PublicTimeStamps | undefined;
  readonly succession?: Succession | undefined;
  readonly extensions?: readonly OpenExtension[] | undefined;
  /** Plans ledger networks. */
  readonly networks?: Networks | undefined;
}
