/**
 * The rules of a land register, in the terms of ISO 19152. Officials are added with `appoint`. Deadlines, notice
 * periods and offices are defaults for each country to adapt. Where a right can end without its holder's approval, two
 * officers must agree, or a court, so that one stolen key moves no title.
 */
import { landVisibility } from "./visibility.ts";

/** What a representative may do: sell, charge and discharge. */
const dealings = [
  "move",
  ...["mortgage", "easement", "lease"].flatMap((kind) => [`add ${kind}`, `end ${kind}`]),
  "set",
];

export const landRules: string = `{
  "register": "land",
  "version": 1,
  "title": "Land register",
  "states": ["open", "closed"],
  "held": ["open"],
  "days": 20,
  "officials": { "keeper": [], "officer": [], "senior": [], "surveyor": [], "court": [], "clerk": [], "conveyancer": [] },
  "apart": ["officer", "senior", "surveyor"],
  "amend": ["officer", "senior"],
  "entries": {
    "mortgage": { "ranked": true },
    "easement": { "burdens": true },
    "lease": { "burdens": true },
    "notice": {},
    "restriction": { "stops": "all", "unless": "holder" },
    "freeze": { "stops": "all", "unless": "order" },
    "reservation": { "reserves": 30 }
  },
  "visibility": ${JSON.stringify(landVisibility)},
  "steps": {
    "take-over": {
      "from": ["none"], "to": "open", "needs": ["keeper"], "change": ["open", "add", "set"]
    },
    "register": {
      "from": ["none"], "to": "open", "needs": ["officer", "senior", "surveyor"], "change": ["open", "add", "set"],
      "instrument": true, "notice": 30
    },
    "identify": {
      "from": ["open"], "needs": ["applicant", "officer", "senior"], "change": ["move", "set name"], "replaces": true, "checks": ["by name"],
      "ground": "identity checked", "instrument": true
    },
    "replace-key": {
      "from": ["open"], "needs": ["applicant", "officer", "senior"], "change": ["move", "set name"], "replaces": true,
      "ground": "key lost, and silence after notice", "instrument": true, "notice": 30
    },
    "transfer": {
      "from": ["open"], "needs": ["losers", "taker", "officer"], "change": ["move", "add mortgage", "end mortgage", "set"],
      "instrument": true
    },
    "split": {
      "from": ["open"], "to": "closed", "opens": "open", "needs": ["owner", "losers", "taker", "surveyor", "officer"],
      "change": ["close", "open", "end"], "instrument": true
    },
    "merge": {
      "from": ["open"], "to": "closed", "opens": "open", "needs": ["owner", "losers", "surveyor", "officer"],
      "change": ["close", "open", "end"], "instrument": true, "checks": ["same owners"]
    },
    "charge": {
      "from": ["open"], "needs": ["losers", "officer"], "change": ["add mortgage", "add easement", "add lease", "set name"], "instrument": true
    },
    "postpone": { "from": ["open"], "needs": ["losers", "officer"], "change": ["set ranks"] },
    "discharge": {
      "from": ["open"], "needs": ["holder", "officer"], "change": ["end mortgage", "end easement", "end lease"]
    },
    "notify": { "from": ["open"], "needs": ["applicant", "officer"], "change": ["add notice", "set name"], "instrument": true },
    "restrict": { "from": ["open"], "needs": ["losers", "officer"], "change": ["add restriction", "set name"] },
    "lift": {
      "from": ["open"], "needs": [["holder", "order"], "officer"], "change": ["end notice", "end restriction"]
    },
    "lift-unanswered": {
      "from": ["open"], "needs": ["owner", "officer", "senior"], "change": ["end notice"], "ground": "silence after notice", "notice": 15
    },
    "freeze": { "from": ["open"], "needs": ["order", ["officer", "keeper"]], "change": ["add freeze"], "instrument": true, "urgent": true },
    "unfreeze": {
      "from": ["open"], "needs": ["order", ["officer", "keeper"]], "change": ["end freeze"], "instrument": true, "urgent": true
    },
    "survive": {
      "from": ["open"], "needs": ["officer", "senior"], "change": ["move"], "checks": ["survivors"], "ground": "death", "instrument": true
    },
    "inherit": {
      "from": ["open"], "needs": ["officer", "senior"], "change": ["move", "set name"], "checks": ["not joint"], "ground": "death", "instrument": true
    },
    "leave-joint": {
      "from": ["open"], "needs": ["applicant", "officer"], "change": ["move"], "checks": ["leaves joint"],
      "ground": "everybody may leave a joint holding"
    },
    "reserve": { "from": ["open"], "needs": ["applicant", "officer"], "change": ["add reservation", "set name"], "instrument": true },
    "correct": {
      "from": ["open"], "needs": ["losers", "officer", "senior"], "change": ["move", "add", "end", "set", "set ranks"],
      "instrument": true, "notice": 15
    },
    "carry-out-order": {
      "from": ["open"], "needs": ["order", "officer"], "change": ["move", "add", "end", "set", "set ranks"], "instrument": true
    },
    "dealing-on-paper": {
      "from": ["open"], "needs": [["clerk", "conveyancer"], "officer", "senior"], "change": ${JSON.stringify(dealings)},
      "checks": ["by name"], "ground": "signed paper", "instrument": true
    },
    "dealing-by-attorney": {
      "from": ["open"], "needs": [["clerk", "conveyancer"], "officer", "senior"], "change": ${JSON.stringify(dealings)},
      "checks": ["by name"], "ground": "power of attorney", "instrument": true
    }
  }
}
`;
