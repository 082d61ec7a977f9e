/** Revokes a lost recorder: its key as of the time when it was lost, and its token. */

import type { EnrolledIssuer } from "@attestry/core/client";
import { parseLocalTime } from "@attestry/core/internal/time-zone";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { inputTimeZone } from "../../office.ts";
import { ActionForm } from "../../parts/action-form.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { formatTimeZone } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import type { AdminContext } from "./admin-context.ts";

export interface RevokeDeviceProps {
  readonly context: AdminContext;
  readonly names: readonly string[];
  onDone(): void;
}

export function RevokeDevice({ context, names, onDone }: RevokeDeviceProps): VNode {
  const { language } = useShell();
  const words = context.words.devices;
  const draft = useDraft("lost device");
  const [selectedName, setSelectedName] = useDraftState(draft, "selectedName", "");
  const [lostAt, setLostAt] = useDraftState(draft, "lostAt", "");
  const [reason, setReason] = useDraftState(draft, "reason", "");
  const [lostAtError, setLostAtError] = useState<string>();
  const name = names.includes(selectedName) ? selectedName : ""; // somebody else may have revoked it meanwhile
  const submit = async (): Promise<void> => {
    const lostSince = lostAt === "" ? undefined : new Date(parseLocalTime(lostAt, inputTimeZone) * 1000);
    const isPast = lostSince === undefined || (lostSince.getTime() >= 0 && lostSince.getTime() <= Date.now());
    if (isPast && (await revoke(context, name, reason.trim(), lostSince))) {
      draft.discard();
      return onDone();
    }
    setLostAtError(isPast ? words.lostAtUnchangeable : words.lostAtInvalid);
    document.getElementById("device-lost")?.focus();
  };
  const isIncomplete = name === "" || reason.trim() === "";
  return (
    <ActionForm
      words={context.words}
      label={words.revokeNow}
      variant="secondary"
      isIncomplete={isIncomplete}
      action={submit}
    >
      <p>{words.revokeText}</p>
      <ChoiceField
        id="device-which"
        label={words.which}
        options={[["", words.choose], ...names.map((deviceName) => [deviceName, deviceName] as const)]}
        value={name}
        onChange={setSelectedName}
      />
      <TextField
        id="device-lost"
        label={words.lostAt}
        hint={words.lostAtHint(formatTimeZone(language))}
        error={lostAtError}
        value={lostAt}
        isDateTime
        onInput={(time) => {
          setLostAtError(undefined);
          setLostAt(time);
        }}
      />
      <TextField id="device-reason" label={words.reason} hint={words.reasonHint} value={reason} onInput={setReason} />
    </ActionForm>
  );
}

/**
 * Revokes the key before the token: a recorder stays in the list until its token is revoked, so a partial failure can
 * be retried.
 * @returns false, with nothing done, if the key is already revoked as of another time, which cannot be changed
 */
async function revoke(
  { access, notary }: AdminContext,
  name: string,
  reason: string,
  lostSince?: Date,
): Promise<boolean> {
  const [tokens, issuers] = await Promise.all([access.listTokens(), notary.listIssuers()]);
  const keys = issuers.filter(({ issuer }) => issuer === name);
  const isRevokedAtOtherTime = ({ revokedAt }: EnrolledIssuer): boolean =>
    revokedAt !== undefined && Date.parse(revokedAt) !== lostSince?.getTime();
  if (lostSince !== undefined && keys.length > 0 && keys.every(isRevokedAtOtherTime)) return false;
  for (const { id, revokedAt } of keys) if (revokedAt === undefined) await notary.revokeIssuer(id, reason, lostSince);
  const deviceTokens = tokens.filter(
    (token) => token.name === name && token.roles.includes("device") && token.revokedAt === undefined,
  );
  for (const { id } of deviceTokens) await access.revokeToken(id);
  return true;
}
