/** A page of the portal that the tour shows in a frame (`parts/portal-screen.tsx`). */
import { staffScreenHeader } from "../../stage/tour-protocol.ts";

export function prepareFramedPage(frame: Element): void {
  document.documentElement.classList.add("demo-framed");
  // The portal moves the focus to each new verdict, which would take it from the tour's button.
  HTMLElement.prototype.focus = () => {};
  // The screen is the same whoever is signed in through a door, and does not change who is.
  const isForStaff = frame.getAttribute("data-staff") === "true";
  const fetchDirectly = fetch;
  globalThis.fetch = (input, init) => {
    const request = new Request(input, { ...init, credentials: "omit" });
    if (isForStaff) request.headers.set(staffScreenHeader, "1");
    return fetchDirectly(request);
  };
}
