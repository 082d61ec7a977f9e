/** English words of the page that asks which paper somebody needs, and of the links to each paper's page. */
export const words = {
  title: "Get a certificate or copy",
  which: "Which one do you need?",
  loading: "Loading…",
  recordedCopy: (examples: string): string => `Copy of a recorded document (${examples}, …)`,
  copyFrom: (register: string): string => `Certified copy: ${register}`,
  inRegister: (paper: string, register: string): string => `${paper}, from the register “${register}”`,
  incomplete: "This list could not be loaded in full. Reload the page.",
  other: {
    heading: "If yours is not listed",
    text: "Another agency may keep it. This agency can tell you which.",
  },
};
