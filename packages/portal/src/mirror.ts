/** Whether a mirror serves the portal (docs/trust/witness.md#mirror-a-log). If so, only the Verify page exists, under any URL path. */
export const isMirror: boolean = document.querySelector("meta[name=mirror]") !== null;

/** The URL of the notary or mirror that the Verify page queries, without a trailing slash. */
export const serverUrl: string = isMirror ? new URL(".", location.href).href.slice(0, -1) : location.origin;
