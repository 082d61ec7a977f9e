/** Puts a paper's standing into words. */
import type { EndReason } from "../../statement/standing-marks.ts";
import type { ChangedInstrument, LaterInstrument, OrderStatus } from "../api-types.ts";
import type { Ending, Standing, UnknownCause } from "../judge/standing-types.ts";

const endTexts: Readonly<Record<EndReason, string>> = {
  revoked: "It was revoked",
  replaced: "It was replaced",
  expired: "It has expired",
  void: "A court has struck it. It is VOID",
  released: "It was released",
  vacated: "It was vacated",
  suspended: "It is suspended",
  closed: "Its record was closed",
};

const mistakeText = "It was recorded in error. The agency has withdrawn it";

/** A cause without a text here is already explained by the verdict's own sentence, or by an open check. */
const unknownTexts: { readonly [cause in UnknownCause]?: string } = {
  stored: "It was stored, not certified: this shows only that it is unchanged since it was stored.",
  unvouched:
    "Anyone could have made this proof, with a server of their own. Check it with the agency's trust file (--trust), or at the agency's server (--server).",
  other_notary:
    "The server that you named has shown keys that differ from those of this document's log. Check it with the agency's trust file (--trust).",
  stale: "What is known of its revocation is too old to show that it is in force today.",
  register: "Whether it is in force today is not known: only its register can say that, and has not.",
  review: "Its record is under review, so whether it is in force today is not known. Ask the agency.",
  later_instruments: "Read the later instruments before you rely on it.",
  pending: "Its record is not in force yet.",
  attachment: "A document inside it is not in force.",
};

/** Undefined if there is nothing to add to the verdict. */
export function describeStanding(standing: Standing): string | undefined {
  const text = describeState(standing);
  const { laterInstruments = [] } = standing;
  if (laterInstruments.length > 0 || (standing.state === "in_force" && standing.isOnRecord))
    return [text, describeLater(laterInstruments), recordingLimits].filter(Boolean).join(" ");
  if (standing.state === "unknown" || standing.order === undefined) return text;
  return [text ?? "The order is in force, and has no last day.", ...describeOrder(standing.order)].join(" ");
}

const recordingLimits = "Recording does not prove ownership or validity.";

/** Names are quoted, so that they cannot continue the sentence. */
function describeLater(instruments: readonly LaterInstrument[]): string | undefined {
  const items = instruments.map(({ number, kindLabel, day, parties = [], through, isUnderReview }) => {
    const details = [
      ...parties.map(({ role, name }) => `${role} ${JSON.stringify(name)}`),
      ...(through === undefined ? [] : [`refers to ${through}`]),
      ...(isUnderReview ? ["under review"] : []),
    ];
    const parts = [kindLabel?.en, number, day && `of ${day}`, details.length > 0 && `(${details.join(", ")})`];
    return parts.filter(Boolean).join(" ");
  });
  return items.length === 0 ? undefined : `Later instruments that refer to it: ${items.join("; ")}.`;
}

function describeOrder({ service, servedOn, extendedOn, amendedOn, reinstatedOn, correctedOn }: OrderStatus): string[] {
  const served = servedOn === undefined ? "It was served" : `It was served on ${servedOn}`;
  const services = {
    none: "No service is on record.",
    served: `${served}.`,
    served_before_change: `${served}, but no service of its last change is on record.`,
  };
  return [
    ...(reinstatedOn === undefined ? [] : [`It had ended, and the court reinstated it on ${reinstatedOn}.`]),
    ...(extendedOn === undefined ? [] : [`The court extended it on ${extendedOn}, after this document was issued.`]),
    ...(amendedOn === undefined
      ? []
      : [`The court amended it on ${amendedOn}, so its terms may differ from this document.`]),
    ...(correctedOn === undefined
      ? []
      : [`The court corrected its details on ${correctedOn}, after it issued this copy. Ask for a new copy.`]),
    services[service],
  ];
}

function describeState(standing: Standing): string | undefined {
  if (standing.state === "unknown") return unknownTexts[standing.cause];
  if (standing.state === "in_force") return standing.lastDay && `It is in force until the end of ${standing.lastDay}.`;
  if (standing.changedInstruments !== undefined) return describeOutdated(standing.changedInstruments);
  if (standing.state === "ended")
    return `${standing.isMistake ? mistakeText : endTexts[standing.reason]}${describeEnding(standing)}`;
  return `It is disputed. It is on record, but another signer has ${standing.reason} it${describeEnding(standing)} If they wrote it, ask them whether it still counts.`;
}

function describeOutdated(instruments: readonly ChangedInstrument[]): string {
  const names = instruments.map(({ kindLabel, number }) => `${kindLabel?.en ?? "Instrument"} ${number}`);
  const list = names.length === 0 ? "" : `: ${names.join(", ")}`;
  return `It is out of date. Something was recorded or changed since it was issued${list}. Get a new extract.`;
}

/** A signer's name and words are quoted, so that they cannot continue the sentence. */
function describeEnding({ reason, at, by, instrument, note, lastDay }: Ending): string {
  if (lastDay !== undefined) return `: its last day was ${lastDay}.`;
  const paper = reason === "void" ? "court order" : "instrument";
  const author = by === undefined ? "" : ` by ${JSON.stringify(by)}`;
  const cause = instrument === undefined ? author : ` by the ${paper} recorded as ${instrument}`;
  const time = at === undefined ? "" : `, as of ${at.slice(0, 16).replace("T", " ")} UTC`;
  return `${cause}${time}${note === undefined ? "" : `: ${JSON.stringify(note)}`}.`;
}
