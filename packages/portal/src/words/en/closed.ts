/** English words of the notice on a notary that is closed. */
export const words = {
  behind: {
    heading: "This system is closed, since it lacks its newest registrations.",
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
    text: "It is a copy of the office’s system, for practice. Nothing that is done here counts.",
  },
  unknown: {
    heading: "Work here is not backed up, and no mail is sent.",
    text: "This system was restored from a backup. An administrator must confirm that the old server is gone.",
  },
  replaced: {
    heading: "Another copy of this system has taken over.",
    text: "Work here is not backed up. Ask an administrator before you go on.",
  },
  seen: {
    heading: "A paper has turned up that the last restore lost.",
    text: "Searches and signing in go on. New registrations may pause until an administrator has acted.",
  },
  unrepeated: {
    heading: "The last restore may have lost some work.",
    text: "Do again what is missing, such as a shielding or a revocation. Then tell an administrator.",
  },
  forStaff: (time: string): string =>
    `If you shielded a name, sealed a record, erased, revoked or registered something after ${time}, do it again. Then tell an administrator.`,
  review: "Review and reopen",
};
