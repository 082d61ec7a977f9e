/** English words of the viewer of a scan's pages. */
export const scanWords = {
  page: (page: number, count: number | undefined): string =>
    count === undefined ? `Page ${page}` : `Page ${page} of ${count}`,
  picture: (page: number): string => `Picture of page ${page}`,
  failed: (page: number): string => `Page ${page} cannot be shown.`,
  previous: "Back",
  next: "Forward",
  enlarge: "Enlarge",
  shrink: "Show the whole page",
  enlarged: "The enlarged page",
};
