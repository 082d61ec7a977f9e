/** English words about what a nightly export has not taken. */

export const refusalWords = {
  heading: "Not taken",
  state: (count: number): string => `Not taken: ${count}`,
  unreadState: "A folder or an archive is not read",
  failedState: "The last export was cut off",
  waitingState: "An export is not complete",
  open: (count: number): string =>
    `Rows and files that were not taken: ${count}. Their records are missing here, or are not watched. Correct them in the office’s system and export them again, or change the settings.`,
  none: "Nothing is left open.",
  dismissed: "That is dismissed.",
  origin: (name: string): string => `Export “${name}”, open since`,
  awaitsFile: "It is taken as soon as its file comes.",
  count: (count: number): string => `Rows: ${count}.`,
  problems: {
    export_unreadable: "A table cannot be read or lacks a column, so nothing of this export was taken.",
    export_unfinished: "This export was cut off, and was never finished. Deliver it again.",
    export_incomplete: "This export lacks a table, and later ones were taken without it.",
    export_merged:
      "Several tables have the same records, so one that has vanished may go unnoticed. Have earlier exports moved out of the folder.",
    export_lost:
      "The office was restored from a backup, and may have lost the exports since that backup. Have them delivered again, oldest first. Then dismiss this.",
    folder_unreadable: "This folder cannot be read. Ask your IT staff.",
    archive_damaged: "This archive is ignored, because it is damaged or cannot be opened.",
    archive_ambiguous: "This archive is ignored, because its names are repeated or lead out of it.",
    archive_unsupported:
      "This archive is ignored. Only plain ZIP files without a password are read, and none inside another.",
    archive_limit: "This archive is ignored, because it has too many files or is too large once unpacked.",
    archive_unused: "This archive is ignored, because it lacks a table, or other tables stand in for its own.",
    unlisted: "More rows were refused than can be listed.",
    lost: "The list of these refused rows is lost.",
  },
  showMore: "Show more",
  dismiss: "Dismiss",
  dismissOne: "Dismiss this one",
  dismissAll: (count: number): string => `Dismiss all (${count})`,
  reason: "Reason for dismissing",
  reasonHint: "Dismissing takes nothing in, and ends the wait for a late file. A row that changes is open again.",
  needsReason: "Say why, in a few words. The reason is kept with your name.",
  errors: {
    CONFLICT_EXISTS: "The list has changed meanwhile. Load the page again.",
    POLICY_FORBIDDEN: "Only an officer who decides this export’s alarms can dismiss this.",
    MALFORMED_REQUEST: "Write the reason in one line of plain text.",
    PUSHBACK: "An export is being taken. Try again once it is finished.",
  },
};
