/** Words for a visitor whose trust file differs from the one that the office publishes. */
export const outdatedTrust = {
  heading: "Your trust file may be outdated",
  intro: "The agency now publishes a different trust file.",
  askWitness: "Ask that witness whether this is right. An agency that rewrites its records would drop its witness too.",
  fingerprint: "Its fingerprint is:",
  announced: "Fingerprint from the agency’s announcement",
  hint: "Copy it from an official notice or letter, not from this page.",
  replace: "Replace my trust file",
  unread: "The agency’s current trust file could not be read. Ask the agency whether yours is outdated.",
  problems: {
    fingerprint: "That is not this file’s fingerprint. Check what you typed, or ask the agency.",
    lostLog: "The new file lacks keys that yours has, or the report of their theft. Ask the agency why.",
    unsaved: "This browser could not save the file.",
  },
};
