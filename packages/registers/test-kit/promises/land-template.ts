/** The ordinary steps of the land register. */
import { entriesOf, hasSameItems, type Request, type TrueRecord } from "./model.ts";
import { ann, bank, bob, canSign, official, type Party, type Signer } from "./people.ts";
import type { OrdinaryStep, StepChoices, Template } from "./template.ts";

const byName = (name: string): Party => ({ name, party: "" });
const clerk = official("clerk", 2);

/** The first owner, if all owners have keys. */
const ownerOf = ({ owners }: TrueRecord): Signer | undefined => (owners.every(canSign) ? owners[0] : undefined);
const isOnPaper = ({ owners }: TrueRecord): boolean => owners.some((owner) => !canSign(owner));
const signerOf = (party: Party | undefined): Signer | undefined => (party && canSign(party) ? party : undefined);

function sell({ record: { owners, isJoint }, person }: StepChoices): Request | false {
  if (owners.includes(person)) return false;
  const move = { from: owners, to: person, ...(isJoint && { joint: "from" as const }) };
  return { move, fits: (record) => hasSameItems(record.owners, owners) };
}

const byOwner =
  (step: OrdinaryStep): OrdinaryStep =>
  (choices) => {
    const by = ownerOf(choices.record);
    const request = by && step(choices);
    return request && { ...request, by };
  };

const onPaper =
  (step: OrdinaryStep): OrdinaryStep =>
  (choices) =>
    isOnPaper(choices.record) && step(choices);

const claim =
  (kind: string): OrdinaryStep =>
  ({ person }) => ({ by: person, add: [{ kind, party: person }] });

/** Ends an entry, or assigns it. A holder with a key applies in person, and a clerk applies for any other. */
const release =
  (holder: "with a key" | "by name", kinds: string[], isAssigned = false): OrdinaryStep =>
  ({ entry, person }) => {
    const ended = entry(...kinds);
    const by = signerOf(ended?.party);
    if (ended === undefined || (by === undefined) !== (holder === "by name")) return false;
    if (isAssigned && ended.party === person) return false;
    return {
      by: by ?? clerk,
      end: [ended],
      add: isAssigned ? [{ kind: ended.kind, party: person }] : [],
      fits: ({ entries }) => entries.includes(ended),
    };
  };

/** The new titles get no area, which is accepted only if an old one has none. */
const lacksArea = ({ area }: TrueRecord): boolean => area === undefined;

const divide: OrdinaryStep = ({ record: { owners, isJoint, entries, parcels }, text }) => {
  const parts = ["a", "b"].map((part) => ({ number: text + part, owners, entries, parcels: [text + part] }));
  return !isJoint && parcels.length > 0 && { closes: true, successors: parts, fits: lacksArea };
};

const merge: OrdinaryStep = ({ record, otherRecords, text }) => {
  const { owners } = record;
  const hasOwners = (title: TrueRecord) =>
    title.state === "open" && !title.isJoint && hasSameItems(title.owners, owners);
  const absorbs = otherRecords.find(hasOwners);
  if (absorbs === undefined || !hasOwners(record) || record.parcels.length === 0) return false;
  const merged = { number: text, owners, entries: [...record.entries, ...absorbs.entries], parcels: [text] };
  const fits = (title: TrueRecord) => [title, absorbs].every(hasOwners) && [title, absorbs].some(lacksArea);
  return { closes: true, absorbs, successors: [merged], fits };
};

const takeOwnersPlace: OrdinaryStep = (choices) => {
  const request = choices.record.owners.length === 1 && sell(choices);
  return request && { ...request, by: choices.person };
};

export const land: Template = {
  register: "land",
  inForce: "open",
  parties: [bob, official("officer"), bank, ann, official("senior"), official("clerk")],
  startingRecords() {
    const [owner, lender] = [byName("Pat Paper"), byName("Old Savings")];
    const charges = (party: Party) => ["mortgage", "lien"].map((kind) => ({ kind, party }));
    return [
      { owners: [ann, bob], isJoint: true },
      { owners: [owner], entries: charges(lender) },
      { owners: [ann], entries: charges(bank) },
      { owners: [ann] },
    ];
  },
  steps: {
    register: ({ person }) => ({ owners: [person] }),
    identify: onPaper(takeOwnersPlace),
    "replace-key": (choices) => !isOnPaper(choices.record) && takeOwnersPlace(choices),
    transfer: byOwner(sell),
    split: byOwner(divide),
    merge: byOwner(merge),
    charge: byOwner(({ person }) => ({ add: [{ kind: "mortgage", party: person }] })),
    postpone({ record }) {
      const [first, second, ...rest] = entriesOf(record, "mortgage", "lien");
      const by = signerOf(first?.party);
      return first && second && by && { by, ranks: [second, first, ...rest] };
    },
    discharge: release("with a key", ["mortgage"]),
    notify: claim("notice"),
    restrict: byOwner(({ person }) => ({ add: [{ kind: "restriction", party: person }] })),
    lift: release("with a key", ["notice", "restriction"]),
    "lift-unanswered": byOwner(({ entry }) => {
      const notice = entry("notice");
      return notice && { end: [notice] };
    }),
    freeze: () => ({ add: [{ kind: "freeze" }] }),
    unfreeze({ entry }) {
      const freeze = entry("freeze");
      return freeze && { end: [freeze] };
    },
    survive({ record: { owners, isJoint } }) {
      const [survivor, ...deceased] = owners.filter(canSign);
      return isJoint && survivor && { by: survivor, move: { from: deceased, to: survivor, joint: "both" } };
    },
    inherit(choices) {
      const request = !choices.record.isJoint && sell(choices);
      return request && { ...request, by: choices.person };
    },
    "leave-joint"({ record }) {
      const by = ownerOf(record);
      return record.isJoint && by && { by, move: { from: [by], to: by, joint: "from" } };
    },
    reserve: claim("reservation"),
    correct: byOwner(({ text }) => ({ set: { place: `Mill Lane ${text}` } })),
    "carry-out-order": sell,
    "dealing-on-paper": onPaper(sell),
    "dealing-by-attorney": onPaper(({ person }) => ({ add: [{ kind: "mortgage", party: person }], fits: isOnPaper })),
    assign: release("with a key", ["mortgage", "lien"], true),
    "assign-on-paper": release("by name", ["mortgage", "lien"], true),
    "file-lien": claim("lien"),
    "release-lien": release("with a key", ["lien"]),
    "release-lien-on-paper": release("by name", ["lien"]),
    "split-on-paper": onPaper(divide),
  },
  awaitsOffice: [],
  columns: [
    ["holder", "Owner", "Ida Import"],
    ["share", "Share", "1/1"],
  ],
};
