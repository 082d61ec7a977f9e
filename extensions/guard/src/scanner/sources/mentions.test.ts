import assert from "node:assert/strict";
import { test } from "node:test";
import { indexMentions, type NamedDefinition } from "./mentions.ts";

const objects = [
  { name: "top", text: "SELECT * FROM [Año View] JOIN top" },
  { name: "año view", text: "SELECT rate() FROM `DEEDS`" },
  { name: "rate", text: "RETURN 1" },
  { name: "apart", text: "SELECT año FROM deeds_old" },
];
const namesOf = (found: readonly NamedDefinition[]): string[] => found.map(({ name }) => name);

test("whatever shows one of the tables is found, through others and however it is quoted", () => {
  assert.deepEqual(namesOf(indexMentions(objects).dependentsOf(["liens", "deeds"])), ["top", "año view"]);
});

test("whatever one of the texts names is found, through others", () => {
  assert.deepEqual(namesOf(indexMentions(objects).dependenciesOf(["", "FROM top"])), ["top", "año view", "rate"]);
});

test("a part of a name is no mention", () => {
  assert.deepEqual(indexMentions(objects).dependenciesOf(["año rates"]), []);
});

test("a text that the server does not show may name anything", () => {
  const mentions = indexMentions<NamedDefinition>([...objects, { name: "secret", text: null }]);
  assert.deepEqual(namesOf(mentions.dependentsOf(["liens"])), ["secret"]);
  for (const texts of [["", null], ["secret"]]) assert.equal(mentions.dependenciesOf(texts).length, 5);
});
