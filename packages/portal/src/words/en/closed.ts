/** English words of the notice on a notary that is closed. */
export const words = {
  behind: {
    heading: "This system is closed, because its newest registrations are missing.",
    text: "You can still check documents. Records, searches and signing in are closed. Ask the agency.",
  },
  restored: {
    heading: "This system was restored from a backup.",
    text: "You can still check documents. Everything else is closed until an administrator has reopened it.",
  },
  "acts-to-repeat": {
    heading: "The registers are closed to the public for now.",
    text: "This system was restored from a backup, and the agency is repeating its latest work.",
  },
  rehearsal: {
    heading: "This is a rehearsal.",
    text: "It is a copy of the agency’s system, for practice. Nothing done here has any effect.",
  },
  unknown: {
    heading: "Work here is not backed up, and no email is sent.",
    text: "This system was restored from a backup. An administrator must confirm that the old server is gone.",
  },
  replaced: {
    heading: "Another copy of this system has taken over.",
    text: "Work here is not backed up. Ask an administrator before you continue.",
  },
  seen: {
    heading: "A document that was lost in the last restore has been found.",
    text: "Searches and signing in still work. New registrations may pause until an administrator has acted.",
  },
  unrepeated: {
    heading: "The last restore may have lost some work.",
    text: "Redo any missing work, such as shielding a name or revoking a document. Then tell an administrator.",
  },
  forStaff: (time: string): string =>
    `If you shielded a name, sealed a record, erased, revoked or registered something after ${time}, do it again. Then tell an administrator.`,
  review: "Review and reopen",
};
