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

The settings of a notary (Attestry's server) are in \`settings.yaml\` in its data folder. Edit the file, and restart the notary.
If you change a path or the port, [install the service](deploy.md) again. \`npm run docs\` writes this page.

\`\`\`yaml
publicUrl: https://records.example.gov
passphraseFile: C:\\Attestry\\passphrase
database: !file database.secret
agency:
  name: 'Precinct #4'
\`\`\`

- Indent with spaces. Use single quotes around a value that contains \` #\` or \`: \`.
- A relative path starts at the data folder.
- \`!file PATH\` reads a value from another file, such as a secret.
- Each setting is also an option of \`attestry up\`: \`publicUrl\` is \`--public-url\`. Options override environment variables,
  which override the file.
- A command with \`--data\` takes the notary's address, passphrase file and database from the file.
- The sections [\`agency\`](portal.md#name-your-agency), [\`notices\`](notices.md), [\`portal\`](sign-in.md) and
  [\`vault\`](storage.md#vaultjson) can also be JSON files, such as \`vault.json\`. Write each value in only one place.

${tables.join("\n")}`;
