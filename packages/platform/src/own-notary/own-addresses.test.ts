import assert from "node:assert/strict";
import { test } from "node:test";
import type { AddressNote } from "./address-note.ts";
import { chooseAddress, hostOf, matchAddress } from "./own-addresses.ts";

function noteOf(url: string, more: Partial<AddressNote> = {}): AddressNote {
  return { url, host: hostOf(url), ips: [hostOf(url)], isSameNetwork: true, ...more };
}

const publicUrl = "https://kent.example";

/** The first of `own` is the default. */
const cases: Record<string, { note: AddressNote; own: string[]; foreign: string[] }> = {
  "behind a proxy": {
    note: noteOf("http://127.0.0.1:81", { publicUrl }),
    own: ["http://127.0.0.1:81", "http://localhost:81", publicUrl],
    foreign: [
      ...["http://127.0.0.1:82", "http://127.0.0.2:81", "http://[::1]:81", "https://127.0.0.1:81"],
      ...["http://kent.example", "http://kent.example:81", `${publicUrl}.org`, `${publicUrl}/neighbor`],
    ],
  },
  "behind a proxy on localhost, as in the demo": {
    note: noteOf("http://127.0.0.1:81", { publicUrl: "http://localhost:82" }),
    own: ["http://127.0.0.1:81", "http://localhost:82", "http://127.0.0.1:82"],
    foreign: ["http://127.0.0.2:82", "http://127.0.0.1:83"],
  },
  "on ::1": {
    note: noteOf("http://[::1]:81"),
    own: ["http://[::1]:81", "http://localhost:81"],
    foreign: ["http://127.0.0.1:81"],
  },
  "on every IPv4 address": {
    note: noteOf("http://0.0.0.0:80"),
    own: ["http://127.0.0.1", "http://0.0.0.0", "http://localhost"],
    foreign: ["http://[::1]", "http://203.0.113.7"],
  },
  "on a named host": {
    note: noteOf("http://203.0.113.7:81", { host: "Notary.example" }),
    own: ["http://203.0.113.7:81", "http://notary.example:81"],
    foreign: ["http://localhost:81", "http://127.0.0.1:81"],
  },
  "with TLS, inside its container": {
    note: noteOf("https://0.0.0.0:8080", { publicUrl }),
    own: [publicUrl, `${publicUrl}:8080`, "https://localhost:8080"],
    foreign: [`${publicUrl}:8081`, "http://localhost:8080"],
  },
  "from outside its container": {
    note: noteOf("http://0.0.0.0:8080", { publicUrl, isSameNetwork: false }),
    own: [publicUrl],
    foreign: ["http://127.0.0.1:8080", "http://localhost:8080"],
  },
};

for (const [name, { note, own, foreign }] of Object.entries(cases))
  test(`the addresses of a notary ${name}`, () => {
    assert.equal(chooseAddress(note), own[0]);
    for (const url of own) assert.notEqual(matchAddress(note, url), undefined, url);
    for (const url of foreign) assert.equal(matchAddress(note, url), undefined, url);
  });

test("without TLS, localhost is reached at the very address that the notary listens on", () => {
  assert.equal(matchAddress(noteOf("http://127.0.0.1:81"), "http://localhost:81"), "http://127.0.0.1:81");
  assert.equal(matchAddress(noteOf("https://127.0.0.1:81"), "https://localhost:81"), "https://localhost:81");
});
