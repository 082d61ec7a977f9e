/**
 * The rules of a register of births. Entries on the record say who is entitled to certificates; names and dates are
 * fields, of which the register holds salted hashes. After an adoption or a change of legal gender the old record
 * closes, and its link to the new one is a salted hash as well.
 */
import { birthVisibility } from "./visibility.ts";

export const birthRules: string = `{
  "register": "births",
  "version": 1,
  "title": "Register of births",
  "states": ["notified", "declared", "registered", "revoked", "closed"],
  "revoked": ["revoked"],
  "days": 20,
  "officials": { "keeper": [], "hospital": [], "clerk": [], "officer": [], "senior": [], "court": [] },
  "apart": ["officer", "senior"],
  "amend": ["officer", "senior"],
  "entries": {
    "entitled": {},
    "suspicion": { "stops": ["register", "register-late"], "own": true },
    "late": { "stops": ["register"] },
    "correction": { "stops": ["certify", "ask-correction", "certify-on-paper"], "own": true }
  },
  "numbers": "B-{year}-{application}",
  "fields": {
    "date-of-birth": { "type": "date", "past": true, "late": 365, "required": ["registered"] },
    "sex": { "type": "choice", "of": ["female", "male", "other", "unknown"] }
  },
  "visibility": ${JSON.stringify(birthVisibility)},
  "steps": {
    "take-over": {
      "from": ["none"], "to": "registered", "needs": ["keeper"], "change": ["open", "set", "add entitled"]
    },
    "notify": { "from": ["none"], "to": "notified", "needs": ["hospital"], "change": ["open", "set"], "days": 10 },
    "declare": {
      "from": ["none", "notified"], "to": "declared", "needs": ["applicant", ["clerk", "officer"]],
      "change": ["open", "set", "add entitled", "add suspicion", "add late"], "days": 60
    },
    "suspect": { "from": ["declared"], "needs": [["clerk", "officer"]], "change": ["add suspicion", "link"] },
    "decide-other-child": {
      "from": ["declared"], "needs": ["officer"], "change": ["end suspicion", "link"], "days": 10
    },
    "decide-same-child": {
      "from": ["declared"], "to": "closed", "needs": ["officer"], "change": ["close", "end suspicion", "link"], "days": 10
    },
    "register": { "from": ["declared"], "to": "registered", "needs": ["officer"], "change": ["set"] },
    "register-late": {
      "from": ["declared"], "to": "registered", "needs": ["officer", "senior"], "change": ["set", "end late"], "instrument": true
    },
    "certify": { "from": ["registered"], "needs": ["entitled", ["clerk", "officer"]], "change": [], "instrument": true },
    "ask-correction": {
      "from": ["registered"], "needs": [["entitled", "clerk"]], "change": ["add correction"], "instrument": true
    },
    "correct": {
      "from": ["registered"], "needs": ["officer"], "change": ["set name", "set place-of-birth", "set note", "end correction"],
      "instrument": true, "days": 30
    },
    "correct-identity": {
      "from": ["registered"], "needs": [["senior", "order"]],
      "change": ["set date-of-birth", "set sex", "set mother", "set father", "set parent", "end correction"],
      "instrument": true, "days": 30
    },
    "refuse-correction": { "from": ["registered"], "needs": ["officer"], "change": ["end correction", "set note"], "days": 30 },
    "replace": {
      "from": ["registered"], "to": "closed", "needs": ["order", "officer", "senior"], "change": ["close", "link"], "instrument": true
    },
    "revoke": {
      "from": ["registered"], "to": "revoked", "needs": ["officer", ["senior", "order"]], "change": ["set note", "link"],
      "instrument": true, "notice": 15
    },
    "reinstate": {
      "from": ["revoked"], "to": "registered", "needs": [["senior", "order"]], "change": ["set note"], "instrument": true
    },
    "entitle": { "from": ["registered"], "needs": [["clerk", "officer"]], "change": ["add entitled"], "instrument": true },
    "declare-on-paper": {
      "from": ["none", "notified"], "to": "declared", "needs": ["clerk"], "change": ["open", "set", "add suspicion", "add late"],
      "checks": ["by name"], "ground": "signed paper", "instrument": true, "days": 60
    },
    "certify-on-paper": {
      "from": ["registered"], "needs": ["clerk", "officer"], "change": [],
      "checks": ["by name"], "ground": "signed paper", "instrument": true
    }
  }
}
`;
