/** The readers' messages name the command's options. The page names its own fields in their place. */
import type { ImportWords } from "../context.ts";

export function withLabels({ settings }: Pick<ImportWords, "settings">, message: string): string {
  return message.replace(/(?<=^| )--(on|sheet|header-rows|layer|crs|encoding|decimal)\b/g, (_, option: string) => {
    const name = option.replace("header-rows", "headerRows") as keyof typeof settings;
    return `“${settings[name].label}”`;
  });
}
