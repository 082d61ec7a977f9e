/** Creates the audits that the notary runs on its own data. */
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { addAuditMetrics } from "./audit/audit-metrics.ts";
import { type Auditing, createAuditing } from "./audit/auditing.ts";
import { createUnfinishedAudits } from "./audit/unfinished-audits.ts";
import type { ServerOptions } from "./server-options.ts";
import type { BaseServices } from "./start-base-services.ts";

export function createScheduledAudits(
  options: ServerOptions,
  { folder, notary, alarms, now, logger }: BaseServices,
  access: AccessControl,
): Auditing {
  const { database, passphrase } = options;
  const task = {
    data: folder.folder,
    ...(database === undefined ? {} : { database }),
    get witnessKeys(): string[] {
      return notary.status.witnesses.flatMap(({ verifierKeys }) => verifierKeys);
    },
    passphrase,
  };
  const auditing = createAuditing({
    task,
    reportPath: folder.lastAudit,
    actions: access.actions,
    unfinishedAudits: createUnfinishedAudits(folder.unfinishedAudit, access.notaryIssuer, access.actions, now),
    now,
    logger,
    intervalSeconds: options.auditEvery,
    peers: notary.peers,
    gate: notary.gate,
    onEnded: alarms.onAuditEnded,
  });
  addAuditMetrics(notary.metrics.registry, () => auditing.state().last);
  return auditing;
}
