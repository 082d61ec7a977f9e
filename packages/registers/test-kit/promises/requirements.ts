/** What the rules require before an application is registered, worked out from the manual and the model alone. */
import {
  type Application,
  type Entry,
  endedBy,
  idsOf,
  isReservedFor,
  type Model,
  makesSense,
  recordsOf,
  type StepRule,
  shareRecord,
} from "./model.ts";
import { canSign, holdersOf, type Party, type Signer } from "./people.ts";

/** An approval that any one of these people can give. If there is nobody, the application cannot succeed. */
export interface Need {
  readonly role: string;
  readonly anyOf: readonly Party[];
}

const ownersOf = (model: Model, application: Application): Party[] =>
  recordsOf(model, application).flatMap(({ owners }) => owners);

const entriesOn = (model: Model, application: Application): Entry[] =>
  recordsOf(model, application).flatMap(({ entries }) => entries);

const partiesOf = (entries: readonly Pick<Entry, "party">[]): Party[] => entries.flatMap(({ party }) => party ?? []);

const isOnPaper = ({ checks, replaces }: StepRule): boolean => checks?.includes("by name") === true && !replaces;

function findTakers(model: Model, application: Application): Party[] {
  const { move, successors = [] } = application.request;
  const newOwners = successors.flatMap(({ owners }) => owners);
  return move ? [move.to] : newOwners.filter((owner) => !ownersOf(model, application).includes(owner));
}

function findLosers(model: Model, application: Application): Party[] {
  const { move, add = [], ranks = [], absorbs, successors = [] } = application.request;
  const endedHolders = partiesOf(endedBy(model, application));
  if (application.rule.checks?.includes("assigns")) return endedHolders;

  const isDuty = add.some(({ kind }) => {
    const { ranked, burdens, stops } = model.rules.entries[kind] ?? {};
    return ranked || burdens || stops === "all";
  });
  const owners = ownersOf(model, application).filter(
    (owner) => isDuty || move?.from.includes(owner) || successors.some((next) => !next.owners.includes(owner)),
  );

  const charges = entriesOn(model, application).filter(({ kind }) => model.rules.entries[kind]?.ranked);
  const chargees = charges.filter(({ id }, rank) => absorbs !== undefined || idsOf(ranks).indexOf(id) > rank);
  return [...owners, ...endedHolders, ...partiesOf(chargees)];
}

/** Whether the person has a right in the record, or would get one. A note in an official's own name is no right. */
export function hasInterest(model: Model, application: Application, person: Party): boolean {
  const { owners = [], add = [] } = application.request;
  const rights = [...entriesOn(model, application), ...add].filter(({ kind }) => !model.rules.entries[kind]?.own);
  const parties = [...ownersOf(model, application), ...owners, ...findTakers(model, application), ...partiesOf(rights)];
  return parties.includes(person);
}

/** A clerk or conveyancer who only brings a signed paper to the deciding offices may be a party to it. */
function onlyFiles({ rules: { apart = [] } }: Model, { rule }: Application, office: string): boolean {
  const isDecidedByOthers = !apart.includes(office) && rule.needs.flat().some((role) => apart.includes(role));
  return isOnPaper(rule) && isDecidedByOthers;
}

function findImpartial(model: Model, application: Application, office: string): Party[] {
  if (onlyFiles(model, application, office)) return holdersOf(office);
  const isOwnRequest = (person: Party) => person === application.applicant && model.rules.apart?.includes(office);
  return holdersOf(office).filter((person) => !hasInterest(model, application, person) && !isOwnRequest(person));
}

const isOrdered = (model: Model, application: Application): boolean =>
  findImpartial(model, application, "court").some((judge) => application.signers.has(judge));

/** The approvals that one role in a step's `needs` stands for. */
function listNeeds(model: Model, application: Application, role: string): Need[] {
  const everybody = (people: readonly Party[]) => people.map((person) => ({ role, anyOf: [person] }));
  const office = role === "order" ? "court" : role;

  if (role === "keeper") return []; // the server approves by itself
  if (office in model.rules.officials) return [{ role, anyOf: findImpartial(model, application, office) }];
  if (role === "applicant") return everybody([application.applicant]);
  if (role === "owner") return everybody(ownersOf(model, application));
  if (role === "taker") return everybody(findTakers(model, application));
  if (role === "holder") return everybody(partiesOf(endedBy(model, application)));
  if (role === "losers") return isOrdered(model, application) ? [] : everybody(findLosers(model, application));
  return [{ role, anyOf: partiesOf(entriesOn(model, application).filter(({ kind }) => kind === role)) }];
}

/** A representative acts only for parties without a key. */
function listUnrepresented(model: Model, application: Application): Need[] {
  const { rule, request } = application;
  if (!isOnPaper(rule)) return [];
  const dividedOwners = request.successors ? ownersOf(model, application) : [];
  const affected = [...findLosers(model, application), ...findTakers(model, application), ...dividedOwners];
  return affected.filter(canSign).map((person) => ({ role: "party", anyOf: [person] }));
}

const stopsStep = ({ rules }: Model, { kind }: Entry, step: string): boolean => {
  const { stops = [] } = rules.entries[kind] ?? {};
  return stops === "all" || stops.includes(step);
};

/** A restriction needs its holder's approval, and a freeze a court's. Nobody can override another blocking entry. */
function listOverrides(model: Model, application: Application): Need[] {
  const ended = endedBy(model, application);
  return entriesOn(model, application).flatMap((entry): Need[] => {
    const { unless } = model.rules.entries[entry.kind] ?? {};
    if (!stopsStep(model, entry, application.name) || (ended.includes(entry) && unless !== "order")) return [];
    if (unless === "order") return [{ role: entry.kind, anyOf: findImpartial(model, application, "court") }];
    return [{ role: entry.kind, anyOf: unless === "holder" ? partiesOf([entry]) : [] }];
  });
}

/** The approvals that the application still lacks, the applicant's first. */
export function findMissing(model: Model, application: Application): Need[] {
  const isMissing = ({ anyOf }: Need) => !anyOf.some((person) => application.signers.has(person));
  const listMissing = (need: string | readonly string[]): Need[] => {
    const choices = [need].flat().map((role) => listNeeds(model, application, role).filter(isMissing));
    if (choices.length === 1) return choices.flat();
    if (choices.some(({ length }) => length === 0)) return [];
    return [{ role: [need].flat().join(" or "), anyOf: choices.flat().flatMap(({ anyOf }) => anyOf) }];
  };

  return [
    ...["applicant", ...application.rule.needs].flatMap(listMissing),
    ...[...listUnrepresented(model, application), ...listOverrides(model, application)].filter(isMissing),
  ];
}

/** The earlier applications on its records that could still be registered. */
const listEarlier = (model: Model, application: Application): Application[] =>
  [...model.pending].filter(
    (other) => other.number < application.number && shareRecord(other, application) && makesSense(model, other),
  );

const onlyEndsEntries = ({ request: { end, move, add = [] } }: Application): boolean =>
  end !== undefined && move === undefined && add.length === 0;

/** Says who is entitled to go before this application; undefined if nobody is. */
export function findPrecedence(model: Model, application: Application): string | undefined {
  if (application.rule.urgent) return undefined;
  const entries = entriesOn(model, application);
  const reservations = entries.filter(({ endsOn }) => endsOn !== undefined);
  const foreign = reservations.find((entry) => !isReservedFor(application, entry));
  if (foreign !== undefined) return `the reservation of ${foreign.party?.name}`;

  const place = Math.min(application.number, ...reservations.map(({ id }) => Number.parseInt(id, 10)));
  const isFrozen = entries.some(({ kind }) => model.rules.entries[kind]?.unless === "order");
  const earlier = listEarlier(model, application).find((other) => {
    const isUnblocked = endedBy(model, application).some((entry) => stopsStep(model, entry, other.name));
    const isStoppedByCourt = isFrozen && isOrdered(model, application) && !other.rule.needs.flat().includes("order");
    const mayYield = other.name === "identify" && onlyEndsEntries(application);
    return other.hasPriority && other.number < place && !isUnblocked && !isStoppedByCourt && !mayYield;
  });
  return earlier && `${earlier.name} #${earlier.number}`;
}

/** Whether somebody who has not signed loses a share, an entry or a rank, or gets a burden other than a lien. */
function takesRight(model: Model, application: Application): boolean {
  const add = application.request.add?.filter(({ kind }) => ["mortgage", "easement", "lease"].includes(kind)) ?? [];
  const losers = findLosers(model, { ...application, request: { ...application.request, add } });
  const isTitle = ownersOf(model, application).length > 0;
  return isTitle && losers.some((loser) => ![...application.signers].includes(loser as Signer));
}

/** The working days that the application must be public. A third person's signature replaces the days for a lost right. */
export function noticeOf(model: Model, application: Application): number {
  const outsiders = ["clerk", "conveyancer", "court"].flatMap((office) => findImpartial(model, application, office));
  const isConfirmed = outsiders.some((person) => application.signers.has(person as Signer));
  return Math.max(application.rule.notice ?? 0, takesRight(model, application) && !isConfirmed ? 15 : 0);
}

/** Whether nothing at all stands in the application's way, so that the register must register it. */
export function isDue(model: Model, application: Application): boolean {
  const { rule, signers, periodStart } = application;
  // A right to certificates that one official granted alone may need a second official.
  const restsOnRight = rule.needs.flat().some((role) => role in model.rules.entries);
  return (
    makesSense(model, application) &&
    findMissing(model, application).length === 0 &&
    (!restsOnRight ||
      [...signers].filter((person) => person.office && !hasInterest(model, application, person)).length > 1) &&
    (rule.urgent === true || listEarlier(model, application).length === 0) &&
    findPrecedence(model, application) === undefined &&
    model.day >= periodStart + noticeOf(model, application)
  );
}
