import assert from "node:assert/strict";
import { test } from "node:test";
import { draftText } from "../../test-kit/drafted-trust.ts";
import { testLog } from "../../test-kit/log.ts";
import { encodeAddresses } from "./notary-addresses.ts";
import { parseTrustFile, type Trust } from "./trust-file.ts";

const origin = "log.example.gov/1";
const log = testLog(origin, 0);
const file = JSON.parse(await draftText({}, {}, log));
const parseWith = (url: string, ofOrigin = origin): Trust =>
  parseTrustFile(JSON.stringify({ ...file, registers: [encodeAddresses([{ origin: ofOrigin, url }])] }));

for (const url of ["https://a.example", "https://a.example:8443/log", "http://localhost:8080", "http://[::1]:1"])
  test(`a trust file may name ${url}`, () => assert.deepEqual(parseWith(url).addresses, [{ origin, url }]));

for (const url of [
  "http://a.example",
  "http://localhost.a.example",
  "http://127.0.0.1.a.example",
  "https://name:password@a.example",
  "https://a.example?token=1",
  "file:///etc",
  "a.example",
])
  test(`a trust file that names ${url} is refused`, () =>
    assert.throws(() => parseWith(url), { code: "MALFORMED_TRUST_FILE", message: /notaries\[0\]\.url/ }));

test("the address of a log that the file does not list counts for nothing", () => {
  assert.equal(parseWith("https://a.example", "a deleted log").addresses, undefined);
});

test("an address changes nothing else that the file trusts", async () => {
  const { addresses, ...trust } = parseTrustFile(await draftText({ address: "https://a.example" }, {}, log));
  assert.deepEqual(addresses, [{ origin, url: "https://a.example" }]);
  assert.deepEqual(trust, parseTrustFile(JSON.stringify(file)));
});
