/** English words of the page on which an administrator makes a register, or changes one. */
import { additions } from "./register-additions.ts";
import { words as application } from "./register-application.ts";

const text = "Each text needs English, and may have 128 characters; a hint may have 512.";

export const words = {
  title: "Registers and their forms",
  intro: "Start a register from a template, or change one that this office keeps.",
  manual: "How to make a register",
  backToAdmin: "Administration",
  loading: "Loading…",
  signIn: "Making a register is for administrators.",
  forbidden: {
    heading: "Your account cannot make or change registers",
    text: "It requires the role administrator. Ask whoever manages access in your agency.",
  },
  application: application as typeof application,
  templates: "A new register",
  startFrom: (title: string): string => `Start from “${title}”`,
  existingRegisters: "This office’s registers",
  changeWords: (title: string): string => `Change “${title}”`,
  making: {
    heading: "A new register",
    intro: "The template says which steps there are, and who approves them. Adapt its fields and words.",
    permanenceNote:
      "A register cannot be removed again. You can later change its words, and add fields and options, but not remove them.",
    submit: "Make the register",
    done: "The register is made",
    next: "It takes applications once you have appointed the people who decide them.",
  },
  changing: {
    heading: "Change a register",
    intro:
      "Words and order change at once. A new field or option is a change of rules, which the register’s officers approve.",
    permanenceNote: "The change is recorded in the audit trail. Pending applications go on.",
    submit: "Save the changes",
    done: "The changes are saved",
    next: "Forms and new certificates have them from now on.",
  },
  proposing: {
    permanenceNote:
      "This changes the register’s rules, and cannot be undone here. Applications that are pending when it takes effect must be made again.",
    submit: "Propose the change",
  },
  proposed: {
    done: "The change awaits approval",
    next: "The officers who approve changes of rules find it on their home page. Forms get the new fields and options once they have approved.",
  },
  includesPending: "A change of this register’s rules awaits approval. What you see here includes it.",
  counter: {
    checkNewKinds: "Once a new kind of document is in force, check its fees, and whether it is withheld.",
    next: "Give its clerks the role Registrar. They find its counter under Registers.",
    invite: "Invite its clerks",
  },
  additions: additions as typeof additions,
  appoint: "Appoint its officers",
  open: "Open its forms",
  names: {
    title: "Title of the register",
    name: { label: "Short name", hint: "For web addresses. It cannot be changed later." },
    prefix: { label: "Text before each number", hint: "Like DL-" },
  },
  inSpanish: (label: string): string => `${label}, in Spanish`,
  needsEnglish: "Write it in English too.",
  label: "Label",
  hint: "Hint",
  offered: "The front page offers it",
  action: "Text of its link",
  fields: {
    heading: "Fields",
    add: { label: "Label of a new field", submitLabel: "Add the field" },
    type: "What is entered",
    types: {
      text: "A line of text",
      long: "Several lines",
      date: "A day",
      number: "A number",
      choice: "One of several options",
    },
    required: "It must be filled in",
    public: "Anybody can read it",
    certified: (title: string, isForAnybody: boolean): string =>
      `It is printed on “${title}”${isForAnybody ? ", which anybody can get" : ""}`,
    search: "A search finds it, for those who may read it",
    moveUp: "Move it up",
    remove: "Remove the field",
    choice: (number: number): string => `Option ${number}`,
    removeChoice: (number: number): string => `Remove option ${number}`,
    addChoice: { label: "A new option", submitLabel: "Add the option" },
  },
  certificate: {
    heading: (title: string): string => `Certificate: ${title}`,
    title: "Title of the certificate",
    intro: "Its first sentence",
    headline: "What follows in large letters",
    none: "Nothing",
  },
  wordings: "Other words",
  papers: {
    heading: "Certifying sentences",
    hint: "{agency} and {number} are filled in. Below the sentence, each paper says who signed or issued it, or that no officer did.",
    custodian: "Custodian of the records: name and title",
    extract: "Sentence on an extract",
    certificate: "Sentence on a certificate",
    copy: "Sentence on a certified copy",
  },
  groups: {
    steps: "Steps",
    states: "States",
    offices: "Offices",
    entries: "Entries",
    headings: "Headings",
    stamp: "Stamp",
    fees: "Fees",
  },
  headings: {
    record: "What one record is called",
    extract: "Title of an extract",
    holders: "Above the holders",
    entries: "Above the entries",
    parcels: "Above the parcels",
    fields: "Above the fields",
  },
  texts: {
    parties: "Above the steps for the public",
    officials: "Above the steps for the office",
    documents: "Above a document that is required",
    "optional-documents": "Above a document that is optional",
  },
  stampHint: "The facts take the place of the words in braces.",
  line: (number: number): string => `Line ${number}`,
  feesLater: "Once the register is made, set its fees under “Fees and withholding”.",
  openFees: "Set the fees, and what is withheld",
  preview: {
    submit: "See the form and the certificate",
    heading: "This is what people will get",
    form: "The form",
    step: "Step",
    stamp: "The stamp and the fees",
    oldVerifiersWarning:
      "Earlier versions of Attestry do not know these rules, and call this register’s extracts invalid. This site verifies them; whoever uses a program of their own must upgrade it.",
    back: "Go on adapting it",
  },
  /** By the part of the files that a check has refused. */
  checkErrors: {
    title: (_name: string): string => `Check the title and the headings. ${text}`,
    register: (_name: string): string => "The short name may have lower-case letters, digits and hyphens, 64 in all.",
    numbers: (_name: string): string => "The text before each number is too long.",
    fields: (name: string): string => `Check the field “${name}”. A choice needs an option. ${text}`,
    steps: (name: string): string => `Check the words of the step “${name}”. ${text}`,
    states: (name: string): string => `Check the label of the state “${name}”. ${text}`,
    offices: (name: string): string => `Check the label of the office “${name}”. ${text}`,
    entries: (name: string): string => `Check the label of the entry “${name}”. ${text}`,
    certificates: (_name: string): string => `Check the certificate’s title and first sentence. ${text}`,
    stamp: (_name: string): string => "Check the stamp. No line may be empty, or name a field that is not public.",
    fees: (_name: string): string => "Check the fees. Each needs a label in English, and an amount.",
  },
  errors: {
    CONFLICT_EXISTS:
      "A register has this short name already, or was changed meanwhile. Choose another name, or reload the page.",
    NOT_FOUND: "There is no such register or template.",
  },
};
