/** English words for how names are found: the kinds of match, the alphabet, and what an alert would have reported. */

export const names = {
  matchedBy: {
    exact: "Exact match",
    spelling: "Similar: another spelling or ending",
    initials: "Similar: initials, a middle name or part of the name differ",
    words: "Contains your words",
    beginning: "Begins with your words",
  },
  rules: {
    heading: "How names are compared",
    items: [
      "Capitals, accents, punctuation, spaces and the order of words are ignored. So are endings such as LLC, Inc. and Jr.",
      "An initial stands for a first or middle name, and a middle name may be missing. Half of a double surname is enough.",
      "The parts of a parcel number must be in order. Dashes and leading zeros are ignored.",
      "Misspellings and nicknames are not found. Search for them too, and look at the names nearby in the alphabet.",
    ] as readonly string[],
  },
  alphabet: {
    heading: "Names nearby in the alphabet",
    none: "There are no names that you can browse here.",
    earlier: "Earlier names",
    later: "Later names",
  },
  preview: {
    show: "Show what this name matches",
    heading: (name: string): string => `Already recorded under “${name}”`,
    found:
      "You would have had an alert for documents like these. If one of yours is missing, also ask for alerts under the name on it.",
    none: "Nothing matches this name. If you own property here, compare the name with your deed.",
    incomplete: "The index is still being built, so documents may be missing.",
    all: "See all results",
  },
};
