/** The demo's script on the portal's pages. It runs before the portal's own, which knows nothing of it. */
import { render } from "preact";
import { forgetPass, readVisit, visitKey } from "../parts/visit.ts";
import { prepareFramedPage } from "./framed-page.ts";
import { standInForPasskey } from "./passkey-stand-in.ts";
import { fillDisclosureForms } from "./sample-input.ts";
import { VisitBanner } from "./visit-banner.tsx";

if (frameElement !== null) prepareFramedPage(frameElement);
else {
  const visit = readVisit();
  if (visit !== undefined) {
    standInForPasskey();
    if (visit.door === "custodian") void fillDisclosureForms();
    addEventListener("DOMContentLoaded", () => {
      const banner = document.querySelector(".demo-banner");
      banner?.replaceChildren();
      if (banner !== null) render(<VisitBanner visit={visit} />, banner);
    });
  }
  // A page from the browser's history, or in another tab, may still show the person of an earlier door.
  const reloadIfOutdated = (): void => {
    if (readVisit()?.door === visit?.door) return;
    forgetPass();
    location.reload();
  };
  addEventListener("pageshow", reloadIfOutdated);
  addEventListener("storage", ({ key }) => key === visitKey && reloadIfOutdated());
}
