import assert from "node:assert/strict";
import { test } from "node:test";
import type { NotaryStatus } from "@attestry/core/client";
import { describeLedger, listLedgers } from "./describe-ledger.ts";
import type { FileReport } from "./judge-exhibit.ts";

const builtIn = { places: [{ name: "local", kind: "ledger", about: { chainId: 31337 } }] };
const open = (facts: object) => ({ name: "anchors", status: "unknown", facts });
const trusted = { name: "anchors", status: "pass", facts: { ledger: "the consortium", chainId: 7, block: 9 } };
const ownAnchor = open({ chainId: 31337, block: 2 });

const cases: [line: string, anchoring: unknown, ...checks: object[]][] = [
  ["block 2 of the notary's own built-in chain", builtIn, ownAnchor],
  ["no block yet on the notary's own built-in chain", builtIn],
  ["block 2 of a private chain, such as the notary's own built-in one", undefined, ownAnchor],
  ["block 9 of the consortium", builtIn, ownAnchor, trusted],
  ["block 5 of chain 1, unconfirmed; --verbose says why", builtIn, open({ chainId: 1, block: 5 })],
  [
    "block 4 of the Fabric channel deeds, unconfirmed; --verbose says why",
    undefined,
    open({ channel: "deeds", block: 4 }),
  ],
  [
    "a transaction of the Corda network of O=State, unconfirmed; --verbose says why",
    undefined,
    open({ notary: "O=State" }),
  ],
  ["none: this notary anchors on no blockchain", { places: [{ name: "tsa", kind: "authority", about: {} }] }],
  ["no anchor in this proof", { places: "damaged" }],
];

for (const [line, anchoring, ...checks] of cases)
  test(`the ledger's line: ${line}`, () => {
    const notaryLedgers = listLedgers({ anchoring } as NotaryStatus);
    assert.equal(describeLedger({ checks, notaryLedgers } as unknown as FileReport), line);
  });
