import assert from "node:assert/strict";
import { test } from "node:test";
import { testWitness } from "../../test-kit/log.ts";
import { keyLabel, minCosignaturesFor, type WitnessGroup } from "../note/witness-quorum.ts";
import { compareTrust, isDroppedWitness } from "./compare-trust.ts";
import { emptyTrust, type Trust } from "./trust-file.ts";

const keys = [..."aabcd"].map((name) => testWitness(name, 0).verifierKey);
const group = (threshold: number, names: string): WitnessGroup => ({ threshold, members: [...names] });
const some = (quorum: number, names: string): Trust => ({
  ...emptyTrust,
  quorum,
  witnesses: keys.filter(({ name }) => names.includes(name)),
  runBy: [{ organization: "Birch", signers: ["a", "b"] }],
});
const grouped = (witnessGroup: WitnessGroup): Trust => ({
  ...some(minCosignaturesFor(witnessGroup), "abcd"),
  witnessGroup,
});
const twoGroups = grouped({ threshold: 2, members: [group(1, "ab"), group(1, "cd")] });

const cases: Record<string, [own: Trust, published: Trust, cautions: string[]]> = {
  "the only partner is no longer needed": [some(1, "a"), some(0, "a"), ["dropped Birch (a)"]],
  "a partner with two names is no longer needed": [some(1, "ab"), some(0, "ab"), ["dropped Birch"]],
  "a new witness is enough": [some(1, "ab"), some(1, "abc"), ["dropped Birch"]],
  "fewer are needed": [some(2, "abc"), some(1, "abc"), ["changed Birch, c"]],
  "a witness that did not count is enough": [grouped(group(1, "ab")), some(1, "abcd"), ["dropped Birch"]],
  "two groups become one": [twoGroups, some(2, "abcd"), ["changed Birch, c, d"]],
  "a second partner is needed too": [some(1, "ab"), some(2, "abc"), []],
  "a witness that does not count is added": [some(1, "ab"), grouped(group(1, "ab")), []],
  "the first partner is added": [some(0, ""), some(1, "a"), []],
  "one witness's two keys are enough": [
    some(2, "abcd"),
    grouped({ threshold: 2, members: keys.map(keyLabel) }),
    ["changed Birch, c, d"],
  ],
  "all of two groups are needed": [twoGroups, some(4, "abcd"), []],
  "nothing changes": [twoGroups, twoGroups, []],
};

for (const [title, [own, published, cautions]] of Object.entries(cases))
  test(`whom a verifier should ask: ${title}`, () => {
    const differences = compareTrust(own, published).filter(isDroppedWitness);
    assert.deepEqual(
      differences.map(({ change, name }) => `${change} ${name}`),
      cautions,
    );
  });
