import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import {
  checkProfile,
  ordinaryStepsOf,
  parseProfile,
  profileLabelOf,
  renameRules,
} from "@attestry/core/internal/register";
import { parseRules } from "@attestry/core/register";
import { listServerSources, repositoryRoot } from "../../../../server/test-kit/server-sources.ts";
import { loadTemplates, templateComparisonsFor } from "./templates.ts";

test("each template's profile fits its rules, and names every step and state in both languages", () => {
  assert.ok(loadTemplates().size >= 6);
  for (const { name, ...texts } of loadTemplates().values()) {
    const [rules, profile] = [parseRules(texts.rules), parseProfile(texts.profile)];
    checkProfile(profile, rules);
    assert.equal(rules.register, name);
    const steps = ordinaryStepsOf(rules).flatMap(([step]) => (step === "take-over" ? [] : step));
    const unnamed = [
      ...steps.filter((step) => profile.steps[step]?.label?.es === undefined),
      ...rules.states.filter((state) => profile.states[state]?.label?.es === undefined),
    ];
    assert.deepEqual(unnamed, [], name);
  }
});

test("each step of each template has plain words for pages, alerts and extracts, in both languages", () => {
  const internalWords = /\b(charge|discharge|dealing|postpone|lodge|keeper|take over|by name|feed)\b/i;
  for (const { name, ...texts } of loadTemplates().values()) {
    const profile = parseProfile(texts.profile);
    for (const step of Object.keys(parseRules(texts.rules).steps)) {
      const [en = "", es] = ["en", "es"].map((language) => profileLabelOf(profile, "steps", step, language));
      assert.doesNotMatch(en, internalWords, `${name}: ${step}`);
      assert.notEqual(es, en, `${name}: ${step} has no words, so both languages show its name`);
    }
  }
});

test("each template means the same under another name", () => {
  for (const { name, ...texts } of loadTemplates().values()) {
    const [original, renamed] = [parseRules(texts.rules), parseRules(renameRules(texts.rules, "vital"))];
    const comparisons = templateComparisonsFor(renamed);
    checkProfile({ ...parseProfile(texts.profile), register: "vital", comparisons }, renamed);
    const { register, hash, draft, terms, ownRules } = original;
    assert.deepEqual({ ...renamed, register, hash, draft, terms, ownRules }, original, name);
    assert.equal(
      Object.keys(comparisons).length > 0,
      ["births", "court-orders", "deaths", "marriages", "licenses"].includes(name),
    );
  }
});

test("no source file of core, the server or the command knows a register by its name", () => {
  const patterns = ["packages/{core,cli}/src/**/*.ts", "extensions/*/src/commands/**/*.ts"];
  const files = [...listServerSources(), ...globSync(patterns, { cwd: repositoryRoot, exclude: ["**/*.test.ts"] })];
  assert.ok(files.length > 500);
  // A step has a member called `instruments`, so that word counts only beside the word "register".
  const names = [...loadTemplates().keys()].filter((name) => name !== "instruments").join("|");
  const knows = new RegExp(
    `(["'\`])(${names})\\1|[{,]\\s*(${names}):|[rR]egister\\w*:? (?:[!=]?==? )?"instruments"|[!=]== courtRegister`,
  );
  const found = files.flatMap((file) =>
    readFileSync(join(repositoryRoot, file), "utf8")
      .replaceAll(/^\s*\/\*[\s\S]*?\*\//gm, "")
      .split("\n")
      .flatMap((line) => (knows.test(line) ? `${file}: ${line.trim()}` : [])),
  );
  assert.deepEqual(found, []);
});
