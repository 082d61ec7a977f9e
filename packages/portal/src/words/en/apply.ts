/** English words of the page `apply`. */
import { words as offers } from "./paper-offers.ts";

export const words = {
  title: "Apply",
  offers: offers as typeof offers,
  intro: "You need no account. You approve with your phone or computer, by finger, face or PIN.",
  none: "This agency takes no applications online.",
  otherWays: "Other requests",
  changeLand: {
    label: "Sell, buy or mortgage a property",
    hint: "Find the property by its address or number. You apply from its page.",
  },
  change: { label: "Change a record", hint: "Find the record first. You apply from its page." },
  approve: { label: "Approve an application", hint: "See what awaits your approval." },
  mine: { label: "My records", hint: "See what is in your name, and the status of each application." },
  help: "How applying works",
};
