/** Generates the reference page of commands from their help texts. */
import { Command } from "commander";
import { addCommand, commands } from "../../packages/cli/src/program.ts";

export async function buildCommandsPage(): Promise<string> {
  const program = new Command("attestry");
  for (const entry of commands) await addCommand(program, entry);
  const rows = commands.map(({ name, summary }) => `| [${name}](#attestry-${name}) | ${summary} |`);
  return `# Commands

What \`attestry COMMAND --help --all\` prints, for every command. \`npm run docs\` writes this page.

The exit code is 0 for done or verified, 1 for a negative verdict, 2 for wrong usage, and 3 for unknown: try again later.

| command | does |
|---|---|
${rows.join("\n")}

${program.commands.flatMap((command) => sectionsOf(command, "## attestry")).join("\n")}`;
}

function sectionsOf(command: Command, parent: string): string[] {
  const heading = `${parent} ${command.name()}`;
  const section = `${heading}\n\n\`\`\`text\n${helpOf(command)}\n\`\`\`\n`;
  return [section, ...command.commands.flatMap((subcommand) => sectionsOf(subcommand, `#${heading}`))];
}

function helpOf(command: Command): string {
  let text = "";
  command.configureHelp({ helpWidth: 110, minWidthToWrap: 20 });
  command.configureOutput({ writeOut: (chunk) => (text += chunk), getOutHasColors: () => false });
  command.outputHelp();
  return text
    .replace(/^ +-h, --help.*\n/m, "")
    .replace(/^Options:\n(\n|$)/m, "")
    .trimEnd();
}
