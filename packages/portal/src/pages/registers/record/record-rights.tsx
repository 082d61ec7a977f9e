/** A record's current state: its holders' shares, and its charges. */
import type { RegisterRecord } from "@attestry/core/client";
import { isByName, type RecordState, type Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { findReplaceableParties } from "../apply/step-forms.ts";
import type { DisplayContext, RegisterWords } from "../display-context.ts";
import { ParcelInstruments } from "../parcel-instruments.tsx";
import { EntryList, HolderList } from "../record-state.tsx";
import { applyHref, identificationHref } from "../register-hrefs.ts";
import { SharePanel } from "../share-panel.tsx";

export interface RecordRightsProps extends DisplayContext {
  readonly words: RegisterWords;
  readonly record: RegisterRecord;
  readonly rules: Rules | undefined;
  readonly state: RecordState;
  readonly isStaff: boolean;
}

export function RecordRights({ words, terms, people, record, rules, state, isStaff }: RecordRightsProps): VNode {
  const { record: labels } = words;
  const { register, number, holders } = record;
  const unidentifiedParties =
    isStaff && rules?.steps["identify"] !== undefined
      ? findReplaceableParties(record).filter(({ party }) => isByName(party))
      : [];
  const hasHolders = holders.length > 0 || (rules?.held.length ?? 0) > 0;
  const isLand = terms.profile?.parts["parcels"] !== undefined;
  const isClosed = rules !== undefined && !rules.held.includes(state.state);
  const ownersHeading = isClosed ? labels.lastOwners : labels.owners;
  const heading = isLand ? ownersHeading : labels.holders;
  const hasCharges = Object.values(rules?.entries ?? {}).some(({ ranked }) => ranked);
  const noCharges = hasCharges && state.entries.length === 0 ? labels.noCharges : undefined;
  return (
    <section>
      {hasHolders && <h2>{heading}</h2>}
      {holders.length > 1 && <SharesBar state={state} />}
      {hasHolders && <HolderList terms={terms} people={people} state={state} unnamed={labels.unnamedOwner} />}
      {isLand && !isStaff && <p>{labels.askForExtract}</p>}
      {unidentifiedParties.map(({ party, name }) => (
        <SharePanel
          key={party}
          words={terms.handOver}
          heading={labels.invite(name ?? "")}
          text={labels.inviteText}
          href={
            new URL(applyHref(register, number, { step: "identify", from: party }), rules?.page ?? location.href).href
          }
        />
      ))}
      {unidentifiedParties.map(({ party, name = "" }) => (
        <p key={party}>
          <a href={identificationHref(register, name)}>{labels.identifyOnce(name)}</a>
        </p>
      ))}
      {state.entries.length > 0 && <h2>{hasCharges ? labels.charges : labels.entries}</h2>}
      <EntryList
        terms={terms}
        people={people}
        state={state}
        texts={new Map(record.entries.map(({ id, text }) => [id, text]))}
      />
      {/* That a title is clear is what a buyer came to learn. */}
      {isLand ? (
        <ParcelInstruments register={register} number={number} noCharges={noCharges} />
      ) : (
        noCharges && <p>{noCharges}</p>
      )}
    </section>
  );
}

/** Draws the holders' shares side by side. The list below the drawing gives the same information in words. */
function SharesBar({ state }: { readonly state: RecordState }): VNode {
  return (
    <div class="shares" aria-hidden="true">
      {state.holders.map(({ party, joint, share: [numerator, denominator] }) => (
        <span key={`${party}-${joint}`} style={{ flexGrow: String(numerator / denominator) }} />
      ))}
    </div>
  );
}
