/** English words of the three ways to begin, on a new office's home page. */
export const words = {
  heading: "Three ways to begin",
  intro: "You can combine them.",
  keep: {
    title: "Keep the register here",
    text: "Clerks and citizens work in this portal. A record changes only when all required parties have signed.",
    action: "Choose a register",
  },
  checklist: "Before you go live: the checklist",
  hide: "Hide the ways to begin",
};
