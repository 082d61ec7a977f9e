/** Generates the reference page of the settings file from the schema of settings. */
import { settingGroups } from "../../packages/server/src/settings/schema.ts";

const tables = Object.values(settingGroups).map(({ title, rows }) => {
  const lines = Object.entries(rows).map(([name, { example, description, usual, orFalse, variable }]) => {
    const more = [
      usual && `default: ${usual}`,
      orFalse && `\`false\`: ${orFalse}`,
      variable && `or set \`${variable}\``,
    ];
    return `| \`${name}: ${example}\` | ${[description, ...more].filter(Boolean).join("; ")} |`;
  });
  return `## ${title}\n\n| example | meaning |\n|---|---|\n${lines.join("\n")}\n`;
});

export const settingsPage: string = `# Change a setting

A notary's settings are in \`settings.yaml\` in its data folder. Edit the file, and restart the notary
([a service](deploy.md) must be installed again if you name other files or another port). \`npm run docs\` writes
this page.

\`\`\`yaml
publicUrl: https://records.example.gov
passphraseFile: C:\\Attestry\\passphrase
database: !file database.secret
agency:
  name: 'Precinct #4'
\`\`\`

- Each option of \`attestry up\` is a setting: \`--public-url\` is \`publicUrl\`. An option takes precedence over the
  environment, and both over the file.
- The sections [\`agency\`](portal.md#name-your-agency), [\`notices\`](notices.md), [\`portal\`](sign-in.md) and
  [\`vault\`](storage.md#vaultjson) hold what the JSON files of those names hold. The files still work; a member may be in
  only one of the two places.
- Values need no quotes, paths of Windows included. Put one with \` #\` or \`: \` in it into single quotes. Indent with spaces.
- A relative path starts at the data folder. \`!file PATH\` takes any value from another file, which keeps a secret out of this one.
- An unknown or wrong setting stops the start, with its line.
- A command with \`--data\` takes the notary's address, passphrase file and database from the file.

${tables.join("\n")}`;
