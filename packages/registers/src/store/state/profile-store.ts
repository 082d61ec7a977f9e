/** The registers' profiles. An administrative action carries each version, so the log vouches for the one in use. */
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import type { RegisterProfile } from "@attestry/core/client";
import { type Profile, parseProfile } from "@attestry/core/internal/register";
import { type AccessRow, accessSchema, type Principal } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import {
  createDerivedStore,
  type DerivedCollection,
  defineDerivedCollection,
  writesOf,
} from "@attestry/notary/internal/collections";
import { batchCalls } from "@attestry/platform/internal/system";
import type { RuleBook } from "./rule-book.ts";
import { findTemplateOrigin, type TemplateOrigin, withTemplateWords } from "./template-update.ts";
import { loadTemplatesWithFormerNames } from "./templates.ts";

export const profileRows: DerivedCollection<AccessRow<"profiles">> = defineDerivedCollection({
  schema: accessSchema,
  table: "profiles",
  key: ["register"],
  findingKind: "storage",
  describeRow: ({ register }) => `the profile of the register ${JSON.stringify(register)}`,
});

export interface ProfileStore {
  /**
   * Until one is set, a register has version 0: that of the template with its name, or an empty one. A register gets
   * the template's new words once it has the template's new rules. A profile that is saved after that update is
   * returned unchanged.
   */
  read(register: string): Promise<RegisterProfile>;
  /** The profile in use. It may name steps or fields that the rules no longer have. @throws UNAVAILABLE_MISMATCH */
  readParsed(register: string): Promise<Profile>;
  /** The profile that was in use at that entry of the log. @throws UNAVAILABLE_MISMATCH */
  readParsedAt(register: string, entryIndex: number): Promise<Profile>;
  /**
   * Durable when it resolves. The text that is in use already makes no new version.
   * @throws CONFLICT_EXISTS if another change came first
   */
  put(principal: Principal, register: string, text: string): Promise<void>;
}

const hashText = (text: string): string => encodeHex(sha256(encodeUtf8(text)));

/** Reading throws UNAVAILABLE_MISMATCH for a row that is not the log's. @param access without it, none can be set */
export function createProfileStore(
  access: Pick<AccessControl, "sources" | "actions"> | undefined,
  ruleBook: RuleBook,
): ProfileStore {
  const rows = access && createDerivedStore(profileRows, access.sources);
  const cache = new Map<string, { readonly text: string; readonly profile: Profile }>();
  const textCache = new Map<
    string,
    { readonly key: string; readonly storedText: string | undefined; readonly text: string }
  >();
  const findOrigin = (register: string): TemplateOrigin | undefined =>
    ruleBook.registers.includes(register) ? findTemplateOrigin(ruleBook, register) : undefined;

  async function read(register: string): Promise<{ readonly version: number; readonly text: string }> {
    const { version = 0, content: storedText } = (await rows?.read({ register })) ?? {};
    const rulesHash = ruleBook.registers.includes(register) ? ruleBook.current(register).rules.hash : undefined;
    const key = `${version} ${rulesHash}`;
    const cached = textCache.get(register);
    if (cached?.key === key && cached.storedText === storedText) return { version, text: cached.text };
    const isFinal = storedText !== undefined && (await wasSavedAfterUpdate(register, storedText));
    const text = isFinal ? storedText : buildText(register, storedText);
    textCache.set(register, { key, storedText, text });
    return { version, text };
  }

  /** The hash of the template's profile, if the register has no update pending, and so shows that profile's words. */
  function findTemplateHash(register: string): string | undefined {
    const origin = findOrigin(register);
    return origin && origin.pendingRules === undefined ? hashText(origin.template.shipped.profile) : undefined;
  }

  /**
   * Whether the office had the template's present words when it saved that text. Each difference is then its choice,
   * except for the words of a step that the rules have dropped since.
   */
  async function wasSavedAfterUpdate(register: string, text: string): Promise<boolean> {
    const template = findTemplateHash(register);
    if (access === undefined || template === undefined) return false;
    const { steps } = ruleBook.current(register).rules;
    if (Object.keys(parseProfile(text).steps).some((name) => steps[name] === undefined)) return false;

    const actions = await access.actions.listAll();
    const textHash = hashText(text);
    return ("knownItems" in actions ? actions.knownItems : actions).some(
      ({ action, facts, details }) =>
        action === "profile-changed" && facts["sha256"] === textHash && details["template"] === template,
    );
  }

  function buildText(register: string, storedText: string | undefined): string {
    const origin = findOrigin(register);
    const namedTemplate = loadTemplatesWithFormerNames().get(register);
    const releasedText = namedTemplate && origin?.releasedProfile;
    const text =
      storedText ??
      releasedText?.replace(/"register": "[^"]*"/, `"register": "${register}"`) ??
      namedTemplate?.profile ??
      `${JSON.stringify({ register })}\n`;
    const isOwnText = storedText !== undefined || releasedText !== undefined;
    if (origin === undefined || origin.pendingRules !== undefined || !isOwnText) return text;
    return withTemplateWords(origin.template, text, ruleBook.current(register).rules);
  }

  async function parseCurrent(register: string): Promise<Profile> {
    const { text } = await read(register);
    const cached = cache.get(register);
    const profile = cached?.text === text ? cached.profile : parseProfile(text);
    cache.set(register, { text, profile });
    return profile;
  }

  async function readParsedAt(register: string, entryIndex: number): Promise<Profile> {
    await rows?.countChanges(); // throws if a version is lost
    const actions = (await access?.actions.listAll()) ?? [];
    const versions = ("knownItems" in actions ? actions.knownItems : actions)
      .flatMap(writesOf)
      .filter(({ table, key }) => table === profileRows.table && key["register"] === register);
    const storedText = versions.findLast((version) => version.entryIndex < entryIndex)?.row?.["content"];
    return parseProfile(buildText(register, storedText as string | undefined));
  }

  // A search asks once for each record that it finds.
  const readParsed = batchCalls(async (registers: readonly string[]) => {
    const profiles = new Map<string, Profile>();
    for (const register of new Set(registers)) profiles.set(register, await parseCurrent(register));
    return registers.map((register) => profiles.get(register) as Profile);
  });

  return {
    async read(register) {
      const { version, text } = await read(register);
      return { register, version, hash: hashText(text), text };
    },
    readParsed,
    readParsedAt,
    async put(principal, register, text) {
      if (access === undefined || rows === undefined) throw new TypeError("Profiles need the record of actions.");
      const current = await read(register);
      if (current.version > 0 && current.text === text) return;
      const version = current.version + 1;
      const facts = { register, version, sha256: hashText(text) };
      const change = await rows.preparePut({ register, version, content: text });
      const template = findTemplateHash(register);
      const details = { ...change.details, ...(template && { template }) };
      await access.actions.perform(principal, { action: "profile-changed", facts, ...change, details });
    },
  };
}
