/** The ordinary steps of the registers of births, deaths, marriages and licenses. */
import { entriesOf, hasSameItems, idsOf, type TrueRecord } from "./model.ts";
import { ann, bob, canSign, official, type Party } from "./people.ts";
import type { OrdinaryStep, StartingRecord, StepChoices, Template } from "./template.ts";

type Fields = (choices: Pick<StepChoices, "text" | "date">) => Record<string, string>;

const parties = [bob, official("officer"), ann, official("clerk")];
const entitled = (party: Party) => [{ kind: "entitled", party }];

/** An official's own record, and a citizen's. */
const startWith =
  (fields: Fields): Template["startingRecords"] =>
  (date) =>
    [official("officer"), ann].map(
      (party): StartingRecord => ({ fields: fields({ text: "Old", date }), entries: entitled(party) }),
    );

const noChange: OrdinaryStep = () => ({});
const note: OrdinaryStep = ({ text }) => ({ set: { note: text } });
const entitle: OrdinaryStep = ({ person }) => ({ add: entitled(person) });

const byOffice =
  (fields: Fields): OrdinaryStep =>
  (choices) => ({ set: fields(choices) });

const byCitizen =
  (fields: Fields): OrdinaryStep =>
  (choices) => ({ by: choices.person, set: fields(choices), add: entitled(choices.person) });

const byEntitled =
  (step: OrdinaryStep): OrdinaryStep =>
  (choices) => {
    const by = choices.entry("entitled")?.party;
    if (by === undefined || !canSign(by)) return false;
    const request = step({ ...choices, person: by });
    return request && { ...request, by };
  };

const end =
  (kind: string): OrdinaryStep =>
  ({ record }) =>
    entriesOf(record, kind).length > 0 && { end: entriesOf(record, kind) };

const child: Fields = ({ text, date }) => ({ name: `Kim ${text}`, "date-of-birth": date(-3), mother: `Mia ${text}` });

const correctBirth =
  (field: string): OrdinaryStep =>
  ({ record, text }) => ({ set: { [field]: `Lee ${text}` }, end: entriesOf(record, "correction") });

const adopt: OrdinaryStep = ({ record, person, text }) => {
  const rightsOf = (birth: TrueRecord) => entriesOf(birth, "entitled", "correction");
  const end = rightsOf(record);
  const set = { name: `Sam ${text}`, mother: `Eve ${text}`, note: "—" };
  return {
    set,
    end,
    add: entitled(person),
    endsOthers: "in secret",
    fits: (birth) => hasSameItems(idsOf(rightsOf(birth)), idsOf(end)),
  };
};

export const births: Template = {
  register: "births",
  inForce: "registered",
  parties,
  startingRecords: startWith(child),
  steps: {
    notify: (choices) => ({ by: official("hospital"), set: child(choices) }),
    declare: byCitizen(child),
    "declare-on-paper": (choices) => ({
      set: { ...child(choices), "date-of-birth": choices.date(-400) },
      add: [{ kind: "late" }],
    }),
    suspect: () => ({ by: official("clerk", 2), add: [{ kind: "suspicion", party: official("clerk", 2) }] }),
    "decide-other-child": end("suspicion"),
    "decide-same-child": ({ record }) => ({ closes: true, end: entriesOf(record, "suspicion") }),
    register: ({ record }) => entriesOf(record, "late").length === 0 && {},
    "register-late": end("late"),
    certify: byEntitled(noChange),
    "certify-on-paper": noChange,
    "ask-correction": byEntitled(({ person }) => ({ add: [{ kind: "correction", party: person }] })),
    correct: correctBirth("name"),
    "correct-identity": correctBirth("mother"),
    "refuse-correction": end("correction"),
    replace: () => ({ closes: true }),
    revoke: note,
    reinstate: note,
    entitle,
    adopt,
    "open-original": noChange,
    "mark-deceased": () => ({ add: [{ kind: "deceased" }] }),
  },
  awaitsOffice: ["declared", "correction"],
  columns: [
    ["name", "Child", "Ida Import"],
    ["date-of-birth", "Date of Birth", "1990-05-17"],
  ],
};

const deceased: Fields = ({ text, date }) => ({ name: `Max ${text}`, "date-of-death": date(-2) });
const cause: Fields = ({ text }) => ({ cause: `Pneumonia ${text}`, "certified-by": "Dr. Lee" });
const rename: Fields = ({ text }) => ({ name: `Lee ${text}` });

export const deaths: Template = {
  register: "deaths",
  inForce: "registered",
  parties,
  startingRecords: startWith(deceased),
  steps: {
    report: byCitizen(deceased),
    "report-on-paper": byOffice(deceased),
    attest: byOffice(cause),
    register: noChange,
    certify: byEntitled(noChange),
    "certify-on-paper": noChange,
    "certify-with-cause": byEntitled(noChange),
    entitle,
    correct: byOffice(rename),
    "amend-cause": byOffice(cause),
    revoke: note,
  },
  awaitsOffice: ["reported", "attested"],
  columns: [
    ["name", "Name", "Ida Import"],
    ["date-of-death", "Date of Death", "2020-05-17"],
  ],
};

const couple: Fields = ({ text }) => ({ "first-spouse": `Al ${text}`, "second-spouse": `Bo ${text}` });
const wedding: Fields = ({ date }) => ({ "date-of-marriage": date(0), officiant: "Rev. Gray" });

export const marriages: Template = {
  register: "marriages",
  inForce: "registered",
  parties,
  startingRecords: startWith((choices) => ({ ...couple(choices), ...wedding(choices) })),
  steps: {
    license: byCitizen(couple),
    "license-on-paper": byOffice(couple),
    solemnize: byOffice(wedding),
    register: noChange,
    certify: byEntitled(noChange),
    "certify-on-paper": noChange,
    entitle,
    correct: byOffice(couple),
    revoke: note,
  },
  awaitsOffice: ["solemnized"],
  columns: [
    ["first-spouse", "First Spouse", "Ida Import"],
    ["second-spouse", "Second Spouse", "Ivo Import"],
    ["date-of-marriage", "Date of Marriage", "2020-05-17"],
  ],
};

const term: Fields = ({ date }) => ({ "valid-until": date(365) });
const license: Fields = (choices) => ({ name: `Cafe ${choices.text}`, category: "food", ...term(choices) });

export const licenses: Template = {
  register: "licenses",
  inForce: "active",
  parties,
  startingRecords: startWith(license),
  steps: {
    apply: byCitizen(({ text }) => ({ name: `Cafe ${text}`, category: "food" })),
    issue: byOffice(term),
    "issue-at-counter": byOffice(license),
    renew: byEntitled(byOffice(term)),
    correct: byOffice(rename),
    entitle,
    suspend: note,
    reinstate: note,
    revoke: note,
  },
  awaitsOffice: ["applied"],
  columns: [["name", "Name", "Import Cafe"]],
};
