/** English words of the links that lead to feeds from other pages. */
export const words = {
  page: "Nightly exports",
  refusals: (title: string): string => `${title}: rows not imported from the nightly export`,
  alarms: (title: string): string => `${title}: nightly export alarms`,
  cases: "Cases",
  setUp: "Fill it from a nightly export",
  wayToBegin: {
    title: "Follow your current system",
    text: "Staff work as before. Each night’s export gets proofs, and a swapped image raises an alarm.",
    action: "Set up a nightly export",
  },
};
