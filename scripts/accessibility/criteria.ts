/** The success criteria of WCAG 2.0, levels A and AA, which the Revised Section 508 Standards require (E205.4, E207.2). */

/** A criterion's result that is stated here instead of derived from the tests. It overrides the tests' result. */
type StatedResult = readonly [
  level: "Partially Supports" | "Does Not Support" | "Not Applicable" | "Not Evaluated",
  remark: string,
];

const storedMediaResult: StatedResult = [
  "Does Not Support",
  "Stored recordings play as they are. Provide alternatives yourself.",
];

export const wcagCriteria: readonly (readonly [number: string, name: string, known?: StatedResult])[] = [
  ["1.1.1", "Non-text Content (A)", ["Partially Supports", "Stored pictures have no description of their content."]],
  ["1.2.1", "Audio-only and Video-only, Prerecorded (A)", storedMediaResult],
  ["1.2.2", "Captions, Prerecorded (A)", storedMediaResult],
  ["1.2.3", "Audio Description or Media Alternative (A)", storedMediaResult],
  ["1.2.4", "Captions, Live (AA)", ["Not Applicable", "The portal broadcasts nothing."]],
  ["1.2.5", "Audio Description, Prerecorded (AA)", storedMediaResult],
  ["1.3.1", "Info and Relationships (A)"],
  ["1.3.2", "Meaningful Sequence (A)"],
  ["1.3.3", "Sensory Characteristics (A)"],
  ["1.4.1", "Use of Color (A)"],
  ["1.4.2", "Audio Control (A)"],
  ["1.4.3", "Contrast, Minimum (AA)"],
  ["1.4.4", "Resize Text (AA)"],
  ["1.4.5", "Images of Text (AA)"],
  ["2.1.1", "Keyboard (A)"],
  ["2.1.2", "No Keyboard Trap (A)"],
  [
    "2.2.1",
    "Timing Adjustable (A)",
    [
      "Partially Supports",
      "Staff are warned two minutes before an idle session ends, and any key extends it. After 12 hours a session ends in any case; they then sign in on the same page, and lose no input.",
    ],
  ],
  [
    "2.2.2",
    "Pause, Stop, Hide (A)",
    [
      "Partially Supports",
      "The status page can be paused. The staff list and the work queue update themselves, and cannot be paused.",
    ],
  ],
  ["2.3.1", "Three Flashes or Below Threshold (A)", ["Not Evaluated", "Stored video is not screened for flashes."]],
  ["2.4.1", "Bypass Blocks (A)"],
  ["2.4.2", "Page Titled (A)"],
  ["2.4.3", "Focus Order (A)"],
  ["2.4.4", "Link Purpose, In Context (A)"],
  ["2.4.5", "Multiple Ways (AA)"],
  ["2.4.6", "Headings and Labels (AA)"],
  ["2.4.7", "Focus Visible (AA)"],
  ["3.1.1", "Language of Page (A)"],
  ["3.1.2", "Language of Parts (AA)"],
  ["3.2.1", "On Focus (A)"],
  ["3.2.2", "On Input (A)"],
  ["3.2.3", "Consistent Navigation (AA)"],
  ["3.2.4", "Consistent Identification (AA)"],
  ["3.3.1", "Error Identification (A)"],
  ["3.3.2", "Labels or Instructions (A)"],
  ["3.3.3", "Error Suggestion (AA)"],
  ["3.3.4", "Error Prevention: Legal, Financial, Data (AA)"],
  ["4.1.1", "Parsing (A)", ["Not Applicable", "W3C's errata count it as always satisfied for HTML."]],
  ["4.1.2", "Name, Role, Value (A)"],
];
