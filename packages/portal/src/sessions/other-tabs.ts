/** What the portal's tabs tell each other: "signed-in" and "signed-out". */
export const otherTabs = new BroadcastChannel("attestry-session");

// The session's watcher replaces this. A front page that was opened before the sign-in has not loaded the watcher.
otherTabs.onmessage = ({ data }): void => {
  if (data === "signed-out") location.reload();
};
