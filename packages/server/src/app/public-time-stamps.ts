/**
 * Whether the office asks the public time stamp authorities. An administrator's choice is an action in the log, so it
 * outlasts a restart and a restore, and reaches every notary of a shared database. Until there is one, the setting decides.
 */
import { AttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import type { ActionLog, Principal } from "@attestry/notary/internal/access";
import { configurePublicAuthority, type PublicAuthority } from "@attestry/notary/internal/anchoring";
import { requireComplete } from "@attestry/notary/internal/map";
import type { Notary } from "@attestry/notary/internal/notary";
import type { Logger } from "pino";

export interface PublicTimeStampOptions {
  /** The authorities on offer. There is no default, so a notary that is given none can reach none. */
  readonly publicAuthorities?: readonly PublicAuthority[] | undefined;
  /** Whether they are asked, until an administrator chooses otherwise. */
  readonly publicTimeStamps?: boolean | undefined;
}

export interface PublicTimeStamps {
  /** Who runs the authorities on offer. */
  readonly organizations: readonly string[];
  /** Begins to ask them, if that was chosen. Call it once anchoring has started. Never rejects. */
  start(): Promise<void>;
  /** @throws UNAVAILABLE_MISMATCH if an administrative action is lost, which may have been a choice */
  isOn(): Promise<boolean>;
  /** @throws CONFLICT_EXISTS if no authority is on offer; as `isOn` and `ActionLog.record` */
  choose(principal: Principal, isOn: boolean): Promise<void>;
}

export async function loadPublicTimeStamps(
  { publicAuthorities = [], publicTimeStamps = false }: PublicTimeStampOptions,
  { notary, actions, logger }: { readonly notary: Notary; readonly actions: ActionLog; readonly logger: Logger },
): Promise<PublicTimeStamps> {
  const configs = publicAuthorities.map(configurePublicAuthority);
  const organizations = publicAuthorities.map(({ organization }) => organization);
  const lock = createLock();
  let isStarted = false;

  const applyChoice = (): Promise<boolean> =>
    lock.run(async () => {
      const allActions = requireComplete(await actions.listAll(), () => new AttestryError("UNAVAILABLE_MISMATCH"));
      const choice = allActions.findLast(({ action }) => action === "time-stamps-chosen");
      const isOn = choice === undefined ? publicTimeStamps : choice.facts["on"] === true;
      // Only a change is logged, so any logged choice shows that the authorities were turned on at some time.
      const trusted = isOn || choice !== undefined ? configs : [];
      notary.chooseAuthorities({ trusted, areAsked: isOn && isStarted && notary.gate.mayRun({ activeCopy: true }) });
      return isOn;
    });

  /** A notary whose actions cannot be read still serves proofs. The checklist shows the error, and tries again. */
  async function tryApplyChoice(): Promise<void> {
    if (configs.length === 0) return;
    await applyChoice().catch((err: unknown) => logger.error({ err }, "the choice of time stamps cannot be read"));
  }

  await tryApplyChoice();
  if (configs.length > 0) notary.peers?.onHeartbeat(applyChoice);
  return {
    organizations,
    start(): Promise<void> {
      isStarted = true;
      return tryApplyChoice();
    },
    isOn: applyChoice,
    async choose(principal, isOn): Promise<void> {
      if (configs.length === 0)
        throw new AttestryError("CONFLICT_EXISTS", "This notary offers no public time stamp authority.");
      if (isOn === (await applyChoice())) return;
      await actions.record(principal, "time-stamps-chosen", { on: isOn, authorities: organizations.join(", ") });
      await applyChoice();
    },
  };
}
