/**
 * Gives the logged summaries of nights and alarms today's form. They are upgraded as they are read: writing one again
 * would log that its night has ended, or that its alarm was decided, a second time.
 */

/** Up to version 0.6.0, a night noted only when its newest table was written. */
export function upgradeNight<Night extends { readonly exportedAt: string; readonly completeAt?: string }>(
  night: Night,
): Night & { readonly completeAt: string } {
  return { ...night, completeAt: night.completeAt ?? night.exportedAt };
}

/** Version 0.5.0 did not note whether an export merely lacked something. Only an alarm's kind suggests it. */
export function upgradeAlarm<Alarm extends { readonly kind: string; readonly isLoss?: boolean }>(
  alarm: Alarm,
): Alarm & { readonly isLoss: boolean; readonly isLossGuessed?: true } {
  const { isLoss, kind } = alarm;
  return isLoss === undefined ? { ...alarm, isLoss: kind === "vanished", isLossGuessed: true } : { ...alarm, isLoss };
}
