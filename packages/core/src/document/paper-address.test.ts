import assert from "node:assert/strict";
import { test } from "node:test";
import { parsePaperLink } from "./paper-address.ts";

const links = {
  "/search?subject=P+17": { page: "/search?subject=P+17", kind: "sealed", subject: "P 17" },
  "/registers/land/extracts/A%2F1+2?version=2#facts": {
    page: "/registers/land/extracts/A%2F1+2?version=2#facts",
    kind: "register",
    subject: "A/1+2",
  },
  "/registers/deeds/copies/100%": { page: "/registers/deeds/copies/100%", kind: "register", subject: "100%" },
  "//elsewhere.example/entry/7": { page: "/entry/7", kind: "entry", subject: "7" },
};
for (const [path, expected] of Object.entries(links))
  test(`${path} is the address of a paper`, () => {
    const address = `https://a.example${path}`;
    assert.deepEqual(parsePaperLink(address), { address, ...expected });
  });

for (const text of ["WIFI:S:office;;", "javascript:/entry/7", "https://a.example/auth/local?subject=1", ""])
  test(`"${text}" is not`, () => assert.equal(parsePaperLink(text), undefined));
