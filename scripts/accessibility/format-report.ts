/** Words docs/reference/accessibility.md. */
import axe from "axe-core/package.json" with { type: "json" };
import manifest from "../../package.json" with { type: "json" };
import type { Observation } from "../../packages/portal/test-kit/conformance.ts";
import { type Criterion, wcagCriteria } from "./criteria.ts";

const tools: readonly Observation["by"][] = ["axe-core", "measurement", "keyboard"];

/** @param scope the tests that made the observations */
export function formatReport(observations: readonly Observation[], scope: string): string {
  const stateCount = observations.filter(({ by }) => by === "axe-core").length;
  return `# Accessibility conformance report

For WCAG 2.1, levels A and AA, which the rule under Title II of the ADA names (28 CFR 35.200). These include the criteria of
the Revised Section 508 Standards (36 CFR 1194). \`npm run accessibility\` writes this page.

| topic | fact |
|---|---|
| product | the portal and the papers of Attestry ${manifest.version} |
| date | ${new Date().toISOString().slice(0, 10)} |
| counted checks | ${stateCount} states of pages in Chromium, from ${scope} |
| not done | Nobody has tested with a screen reader, or by the Trusted Tester process. No person has reviewed this report. |

*Supports* means that the methods in its row found no barrier. They find only some barriers, so have a person
[review the rest](#what-needs-a-person-with-a-screen-reader) before you rely on this report, or copy it into a VPAT®.

| method | what it is |
|---|---|
| axe-core | The rules of axe-core ${axe.version}. The number counts states of pages. |
| measurement | Our own measurements of colors, boxes and the focus in Chromium. The number counts states of pages. |
| keyboard | A test reached a control with Tab, or saw the mark of its focus. |
| test | A test of the repository asserts it. |
| source | A language model searched the portal's code and English texts for the instances, and read those that it found. That is not repeated when the code changes. |

## WCAG 2.1, levels A and AA

| criterion | conformance | methods | remarks |
|---|---|---|---|
${wcagCriteria.map((criterion) => formatRow(criterion, observations)).join("\n")}

## What needs a person with a screen reader

| criterion | what to judge |
|---|---|
${wcagCriteria.flatMap(({ number, name, forPerson }) => (forPerson ? `| ${number} ${name} | ${forPerson} |` : [])).join("\n")}
| papers | Whether each is read in a sensible order. |

## Papers

Every PDF that the office issues is tagged, has a language and a title, and draws nothing outside its tags but decoration.
A test checks that for each kind. The table names the exceptions.

| paper | conformance | remarks |
|---|---|---|
| certificates, extracts, receipts and notices | Supports | They are written as PDF/UA-1. [veraPDF checks](tested.md#independent-tools-that-accept-our-output) an extract and a certificate. |
| certified copies | Partially Supports | The certificate and the first page's stamp are tagged text. Later stamps and the lines at the foot are decoration. The copy does not claim PDF/UA. |
| stamped copies | Partially Supports | The stamps are as in a certified copy. A document that has XMP metadata keeps it, and so gets no title from the office. |
| a PDF with proof, a stored file, and a redacted copy of one | Does Not Support | The office adds no tags. A PDF with proof keeps its own. |

The pages of a certified or stamped copy are only as accessible as the document that was handed in:

| the document's page | in the copy |
|---|---|
| has tags | It keeps them, and the document keeps its language. |
| has text, but no tags | It is one paragraph, in the order in which it was drawn. Headings, tables and pictures are not marked. Unless the document names a language, it is marked as English. |
| is a scan without text | It is a figure, whose alternative text gives the page's number and says that it cannot be read aloud. Attestry recognizes no text in pictures, so provide a transcript on request. |
| had to be drawn anew, as in a redacted or digitally signed document | It is such a figure too. |

## Other provisions of Section 508

| provision | conformance | remarks |
|---|---|---|
| 302 Functional Performance Criteria | Not Evaluated | |
| Chapter 4, Hardware | Not Applicable | |
| Chapter 5, Software | Not Evaluated | The command line prints plain text, and obeys \`NO_COLOR\`. |
| 602 Support Documentation | Not Evaluated | The manual is Markdown, and part of the portal. |
| 603 Support Services | Not Applicable | Your agency provides them. |
`;
}

function formatRow({ number, name, level, methods = [], remark }: Criterion, all: readonly Observation[]): string {
  const tag = `wcag${number.replaceAll(".", "")}`;
  const checks = tools.flatMap((tool) => {
    const count = all.filter(({ by, passed }) => by === tool && passed.includes(tag)).length;
    return count > 0 ? `${tool} (${count})` : [];
  });
  const undecidedCount = all.filter(({ undecided }) => undecided?.includes(tag)).length;
  const remarks = [
    remark,
    undecidedCount > 0 && `States in which axe-core left something undecided: ${undecidedCount}.`,
  ];
  const conformance = level ?? (checks.length > 0 ? "Supports" : "Not Evaluated");
  return `| ${number} ${name} | ${conformance} | ${[...checks, ...methods].join(", ")} | ${remarks.filter(Boolean).join(" ")} |`;
}
