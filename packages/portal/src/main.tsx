/** Starts the portal: the frame with the page at the current address, and the service worker for offline use. */

import { render } from "preact";
import { App } from "./app.tsx";
import { isMirror } from "./mirror.ts";
import { toTrustedScriptUrl } from "./trusted-url.ts";
import "./polyfills/old-browser.css";
import "./sessions/other-tabs.ts";
import "./style/main.scss";

const root = document.querySelector("#app");
if (root !== null) render(<App />, root);

// The service worker is registered after the page has loaded, so that its caching does not delay the first page.
addEventListener("load", () => {
  if (isMirror) return;
  // harmless: optional; without it the portal works, but only online
  navigator.serviceWorker?.register(toTrustedScriptUrl("/sw.js")).catch(() => {});
});
