/** English words about what a nightly export has not taken. */

export const refusalWords = {
  heading: "Not imported",
  state: (count: number): string => `Not imported: ${count}`,
  unreadState: "A folder or an archive is not read",
  failedState: "The last export was interrupted",
  waitingState: "An export is not complete",
  open: (count: number): string =>
    `Rows and files that were not imported: ${count}. Their records are missing here, or are not monitored. Correct them in the agency’s system and export them again, or change the settings.`,
  none: "Nothing is left to resolve.",
  dismissed: "That is dismissed.",
  origin: (name: string): string => `Export “${name}”, open since`,
  awaitsFile: "It is imported as soon as its file arrives.",
  count: (count: number): string => `Rows: ${count}.`,
  problems: {
    export_unreadable: "A table cannot be read or lacks a column, so nothing in this export was imported.",
    export_unfinished: "This export was interrupted and never finished. Deliver it again.",
    export_incomplete: "This export lacks a table, and later exports were processed without it.",
    export_merged:
      "Several tables have the same records, so a deleted record may go unnoticed. Move earlier exports out of the folder.",
    export_lost:
      "The system was restored from a backup, and may have lost the exports since that backup. Have them delivered again, oldest first. Then dismiss this.",
    folder_unreadable: "This folder cannot be read. Ask your IT staff.",
    archive_damaged: "This archive is ignored, because it is damaged or cannot be opened.",
    archive_ambiguous: "This archive is ignored, because it has duplicate file names or paths that point outside it.",
    archive_unsupported:
      "This archive is ignored. Only plain ZIP files without a password are read, and none inside another.",
    archive_limit: "This archive is ignored, because it has too many files or is too large once unpacked.",
    archive_unused: "This archive is ignored, because it lacks a table, or other tables are used instead.",
    unlisted: "More rows were refused than can be listed.",
    lost: "The list of these refused rows is lost.",
  },
  showMore: "Show more",
  dismiss: "Dismiss",
  dismissOne: "Dismiss this one",
  dismissAll: (count: number): string => `Dismiss all (${count})`,
  reason: "Reason for dismissing",
  reasonHint: "Dismissing imports nothing, and stops waiting for a late file. If a row changes, it is listed again.",
  needsReason: "Say why, in a few words. The reason is kept with your name.",
  errors: {
    CONFLICT_EXISTS: "The list has changed meanwhile. Reload the page.",
    POLICY_FORBIDDEN: "Only an officer who decides this export’s alarms can dismiss this.",
    MALFORMED_REQUEST: "Write the reason in one line of plain text.",
    PUSHBACK: "An export is being processed. Try again once it is finished.",
  },
};
