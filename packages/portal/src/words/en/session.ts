/** English words about the end of a session, and about drafts. */
export const words = {
  idle: {
    heading: "Are you still there?",
    text: "To protect the records, your session ends in less than 2 minutes. What you typed is kept.",
    stay: "Stay signed in",
  },
  closing: {
    text: "Your session ends in less than 2 minutes, because you signed in 12 hours ago. You can then sign in again on this page. What you typed is kept.",
    dismiss: "Got it",
  },
  ended: {
    heading: "Your session has ended",
    text: "Sign in again to continue where you left off. What you typed is kept, and hidden until then.",
    operator: "Open a new sign-in link in another tab, and come back to this one. This command prints a link:",
    somebodyElse: "If someone else signs in, the unsent work is deleted.",
    leave: "Delete unsent work and sign out",
  },
  left: "This page is closing. If it stays, reload it.",
  renewed: "You are signed in again. Close this tab, and continue in the one where you were working.",
  unreadableAddress: "For privacy, this link does not bring back what was typed or scanned. Enter it again.",
  restored: {
    text: "What you typed on this page earlier was kept. Check it before you send it.",
    lostFiles: (names: readonly string[]): string =>
      `The browser did not keep every file. Attach again: ${names.join(", ")}`,
    discard: "Discard it and start over",
  },
};
