/** Whether a mirror serves the portal (docs/mirror.md). It then has only the verifying page, below any path. */
export const isMirror: boolean = document.querySelector("meta[name=mirror]") !== null;

/** The address of the notary or mirror that the verifying page asks, without a slash at its end. */
export const serverUrl: string = isMirror ? new URL(".", location.href).href.slice(0, -1) : location.origin;
