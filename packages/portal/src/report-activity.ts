/** Tells the notary that the signed-in user is still there. A page's own reads do not keep a session alive. */

const minIntervalMs = 30_000;

/** A recording that plays counts too, since its viewer touches nothing. */
const activityEvents = ["pointerdown", "keydown", "input", "wheel", "timeupdate"];

let reportedAt = Date.now();

function reportActivity(): void {
  if (Math.abs(Date.now() - reportedAt) < minIntervalMs) return;
  reportedAt = Date.now();
  // harmless: tried again
  fetch("/v1/session", { headers: { "x-attestry-activity": "1" } }).catch(() => {});
}

/** Safe to repeat. */
export function watchActivity(): void {
  for (const event of activityEvents) addEventListener(event, reportActivity, { capture: true, passive: true });
}
