/** The oldest supported browsers (docs/reference/limits.md#browsers), and the notice for older ones. */

/**
 * The build's target. Built-ins that these lack belong in `src/polyfills/polyfills.ts`, and
 * `src/polyfills/old-browser.css` recognizes older browsers.
 */
export const oldestBrowsers: string[] = ["chrome123", "edge123", "firefox128", "safari18", "ios18"];

const notice = `<div id="old-browser" hidden>
<p lang="en">This browser is too old, and this page may not work. Update the browser or your device, or use another device.</p>
<p lang="es">Este navegador es demasiado antiguo y es posible que esta página no funcione. Actualice el navegador o su dispositivo, o use otro dispositivo.</p>
</div>`;

export function addOldBrowserNotice(html: string): string {
  return html.replace("<body>", `<body>${notice}`);
}
