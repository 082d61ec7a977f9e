/** The work of all parts of the product. */

import { prepareFeedWork } from "../../../../extensions/feeds/test-kit/server/growth/feeds.ts";
import { prepareGuardWork } from "../../../../extensions/guard/test-kit/server/growth/guards.ts";
import type { GrowingOffice, Work } from "./growing-office.ts";
import { prepareAccessWork } from "./tasks/access.ts";
import { prepareAlertWork } from "./tasks/alerts.ts";
import { prepareApplicationWork } from "./tasks/applications.ts";
import { prepareCounterWork } from "./tasks/counter.ts";
import { prepareCourtWork } from "./tasks/court.ts";
import { prepareDisclosureWork } from "./tasks/disclosures.ts";
import { prepareLogWork } from "./tasks/log.ts";
import { preparePairingWork } from "./tasks/pairings.ts";
import { prepareRuleWork } from "./tasks/rules.ts";
import { prepareVaultWork } from "./tasks/vault.ts";
import { prepareWalletWork } from "./tasks/wallets.ts";

const parts: readonly ((office: GrowingOffice) => Work | Promise<Work>)[] = [
  prepareLogWork,
  prepareAccessWork,
  prepareVaultWork,
  prepareDisclosureWork,
  prepareCounterWork,
  prepareApplicationWork,
  prepareCourtWork,
  prepareRuleWork,
  prepareAlertWork,
  prepareWalletWork,
  prepareFeedWork,
  prepareGuardWork,
  preparePairingWork,
];

export async function prepareAllWork(office: GrowingOffice): Promise<Required<Work>> {
  const works = await Array.fromAsync(parts, (prepare) => prepare(office));
  return {
    filling: Object.fromEntries(works.flatMap(({ filling }) => Object.entries(filling))),
    others: Object.fromEntries(works.flatMap(({ others }) => Object.entries(others))),
    async fillBeforeRoutes() {
      for (const work of works) await work.fillBeforeRoutes?.();
    },
  };
}
