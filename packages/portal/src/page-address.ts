/** Encrypts the addresses that do not pass through `navigate`: those that are opened directly, or in a new tab. */

import { decryptTypedValues, encryptTypedValues, hasTypedValues } from "./addresses/typed-values.ts";
import { readCurrentPass } from "./current-pass.ts";
import { findPage } from "./page-routes.ts";
import { sessionState } from "./session-events.ts";
import { checkSession } from "./sessions/session-watcher.ts";

/** Anybody else's links hold only what the public sees, and must work in another tab, which lacks this one's key. */
const maySeeClosedNames = (): boolean =>
  sessionState.latest?.session.signedIn === true || readCurrentPass() !== undefined;

/** The browser's address, as its page reads it. */
export async function readPageAddress(url: URL): Promise<URL> {
  if (!hasTypedValues(url)) return url;
  if (sessionState.latest === undefined) await checkSession(); // its answer has the key
  const shownUrl = maySeeClosedNames() ? encryptTypedValues(url) : url;
  if (shownUrl !== url && url.href === location.href) history.replaceState(null, "", shownUrl);
  return decryptTypedValues(shownUrl);
}

function encryptLink({ target }: Event): void {
  const link = target instanceof Element ? target.closest("a") : null;
  if (link?.origin !== location.origin || !maySeeClosedNames()) return;
  const url = new URL(link.href);
  const encrypted = findPage(url) === undefined ? url : encryptTypedValues(url);
  if (encrypted !== url) link.href = encrypted.href;
}

for (const type of ["pointerdown", "click", "contextmenu"]) addEventListener(type, encryptLink, { capture: true });
