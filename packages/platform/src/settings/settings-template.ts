/** Writes the text of a new `settings.yaml`: every setting with its meaning, and those without a value as comments. */
import type { SettingValue } from "./settings-file.ts";
import { settingGroups } from "./settings-schema.ts";

/** A value that is kept in another file. */
export interface FileReference {
  readonly file: string;
}

export interface NewSettings {
  readonly values: Readonly<Record<string, SettingValue | FileReference>>;
  /** Members of sections, by key paths like `notices.mail.server`. */
  readonly sectionValues: Readonly<Record<string, string | undefined>>;
  /** Whole sections as YAML, by their names. Each takes the place of its `sectionValues`. */
  readonly sectionTexts?: Readonly<Record<string, string | undefined>>;
}

const heading = `# The settings of this notary (docs/reference/settings.md). Restart it after a change.
# To use a setting, remove the # before its name. A relative path starts at this folder.
# Values need no quotes. Put one with " #" or ": " in it into 'single quotes'.
# "!file PATH" takes a value from another file, which keeps a secret out of this one.
`;

/** For each section its title, and its members with examples. An empty example heads further members. */
const sections: readonly (readonly [title: string, members: Readonly<Record<string, string>>])[] = [
  [
    "The agency, as pages and documents name it (docs/set-up/go-live.md#name-your-agency)",
    {
      agency: "",
      "agency.name": "Kent County",
      "agency.seal": "seal.png",
      "agency.phone": "(616) 555-0100",
      "agency.email": "records@example.gov",
      "agency.website": "https://www.example.gov",
    },
  ],
  [
    "Who is told of failures and tampering (docs/operate/operate.md#send-notices-by-email-or-webhook)",
    {
      notices: "",
      "notices.mail": "",
      "notices.mail.server": "smtp://mail.example.gov:587",
      "notices.mail.from": "notary@example.gov",
      "notices.mail.to": "duty@example.gov",
      "notices.mail.user": "notary",
      "notices.mail.passwordFile": "mail.secret",
      "notices.webhook": "!file webhook.secret",
    },
  ],
];

const furtherSections = `
# === Further sections ===

# "portal": sign-in with OpenID Connect (docs/set-up/sign-in.md#people).
# "vault": how long stored records are kept, where, and under which keys (docs/set-up/storage.md#vaultjson).
`;

export function formatSettings({ values, sectionValues, sectionTexts = {} }: NewSettings): string {
  const [officeText = "", ...groupTexts] = Object.values(settingGroups).map(({ title, settingsByName }) => {
    const lines = Object.entries(settingsByName).map(
      ([name, { description, example, defaultValue, offDescription }]) => {
        const notes = [defaultValue && `default: ${defaultValue}`, offDescription && `false: ${offDescription}`];
        const value = values[name];
        const line = value === undefined ? `#${name}: ${example}` : `${name}: ${toYamlValue(value)}`;
        return `\n# ${[description, ...notes].filter(Boolean).join("; ")}\n${line}\n`;
      },
    );
    return `\n# === ${title} ===\n${lines.join("")}`;
  });
  const formattedSections = sections.map(([title, examples]) => {
    const [sectionName = ""] = Object.keys(examples);
    const lines = Object.entries(examples).map(([keyPath, example]) => {
      const isUsed = Object.entries(sectionValues).some(
        ([memberKeyPath, value]) => value && `${memberKeyPath}.`.startsWith(`${keyPath}.`),
      );
      const segments = keyPath.split(".");
      const value = sectionValues[keyPath];
      const line = `${"  ".repeat(segments.length - 1)}${segments.at(-1)}: ${value ? toYamlValue(value) : example}`;
      return `${isUsed ? "" : "#"}${line.trimEnd()}\n`;
    });
    return `\n# === ${title} ===\n\n${sectionTexts[sectionName] ?? lines.join("")}`;
  });
  return [heading, officeText, ...formattedSections, ...groupTexts, furtherSections].join("");
}

function toYamlValue(value: SettingValue | FileReference): string {
  if (typeof value === "boolean") return String(value);
  if (typeof value === "string")
    return /^[\p{L}\d/\\]/u.test(value) && !/ #|:( |$)|\s$/.test(value) ? value : `'${value.replaceAll("'", "''")}'`;
  return "file" in value
    ? `!file ${toYamlValue(value.file)}`
    : value.map((item) => `\n  - ${toYamlValue(item)}`).join("");
}
