import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeUtf8 } from "../bytes.ts";
import { encodePemCertificates, parseCertificateFile } from "./certificate-file.ts";
import { normalizePem } from "./normalize-pem.ts";

const certificates = [new Uint8Array(100).fill(158), new Uint8Array(48).fill(7)];
const file = encodePemCertificates(certificates);

test("PEM is read however its lines arrive", () => {
  for (const lineEnd of ["\n", "", " ", "\r", "\r\n", "\n    ", "\n\n", "\\n", "\\r\\n", "\u00a0"]) {
    const text = file.replaceAll("\n", lineEnd);
    assert.deepEqual(
      normalizePem(text).match(/^-.*|^[\w+/=]+$/gm),
      file.trimEnd().split("\n"),
      JSON.stringify(lineEnd),
    );
    assert.deepEqual(parseCertificateFile(encodeUtf8(`subject=A ${text}`)), certificates);
  }
});

test("a whole file, a block with headers, and a damaged block stay as they are", () => {
  const legacy = "-----BEGIN EC PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\nAAAA\n-----END EC PRIVATE KEY-----\n";
  for (const text of [
    `comment\n${file}`,
    legacy,
    "-----BEGIN A-----AA-----END B-----",
    "-----BEGIN A-----A!-----END A-----",
  ])
    assert.equal(normalizePem(text), text);
});
