/** English words of the page `manual`, without the documents themselves. */
export const words = {
  title: "Manual",
  loading: "Loading…",
  /** Tells readers of another language that the pages are in English. */
  english: "",
  contents: "Contents of the manual",
  outline: "On this page",
  search: "Search the manual",
  go: "Find",
  results: "Search results",
  found: "The best matches come first.",
  none: "No section has these words. Try others.",
  missing: "The manual has no such page",
};
