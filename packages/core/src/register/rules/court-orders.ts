/**
 * The rules of a court's register of its orders. An order takes effect when it is made, others act on it once a clerk
 * has sealed it, and a stay with an end date expires automatically.
 */
import { courtOrderVisibility } from "./visibility.ts";

export const courtOrderRules: string = `{
  "register": "court-orders",
  "version": 1,
  "title": "Court orders",
  "states": ["made", "in force", "stayed", "ended"],
  "days": 20,
  "officials": { "keeper": [], "judge": [], "appeal": [], "clerk": [], "server": [] },
  "amend": ["judge", "clerk"],
  "entries": {
    "party": {},
    "creditor": {},
    "service": {},
    "stay": {}
  },
  "visibility": ${JSON.stringify(courtOrderVisibility)},
  "steps": {
    "take-over": {
      "from": ["none"], "to": "in force", "needs": ["keeper"], "change": ["open", "set", "add party", "add creditor", "link"]
    },
    "make": {
      "from": ["none"], "to": "made", "needs": ["judge"], "change": ["open", "set", "add party", "add creditor", "link"],
      "instrument": true
    },
    "seal": { "from": ["made"], "to": "in force", "needs": ["clerk"], "change": ["set text"], "instrument": true },
    "serve": { "from": ["in force", "stayed"], "needs": ["server"], "change": ["add service"] },
    "correct-slip": { "from": ["in force", "stayed"], "needs": ["judge"], "change": ["set"], "instrument": true },
    "vary": {
      "from": ["in force", "stayed"], "needs": ["judge"], "change": ["set", "link", "add party", "end party"], "instrument": true,
      "notice": 10
    },
    "stay": {
      "from": ["in force"], "to": "stayed", "needs": [["judge", "appeal"]], "change": ["add stay"], "instrument": true, "urgent": true
    },
    "lift-stay": {
      "from": ["stayed"], "to": "in force", "needs": [["judge", "appeal"]], "change": ["end stay"], "instrument": true
    },
    "set-aside": {
      "from": ["in force", "stayed"], "to": "ended", "needs": [["judge", "appeal"]], "change": ["set effect"], "instrument": true,
      "urgent": true
    },
    "satisfy": { "from": ["in force", "stayed"], "to": "ended", "needs": [["creditor", "clerk"]], "change": ["set note"] },
    "expire": { "from": ["in force", "stayed"], "to": "ended", "needs": ["clerk"], "change": ["set note"] }
  }
}
`;
