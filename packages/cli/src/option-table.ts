/** A command's options as one table, from which both their declaration and the type of their values follow. */
import { type Command, Option } from "commander";

/** An option's help, alone or with more about it. */
type Flag =
  | string
  | {
      readonly help: string;
      /** Its default. */
      readonly defaultValue?: string;
      readonly isRequired?: true;
      readonly isRepeated?: true;
      parse?(text: string): string;
    };

export const required = (help: string): { help: string; isRequired: true } => ({ help, isRequired: true });

/** Its value is the list of all that were given. */
export const repeated = (help: string): { help: string; isRepeated: true } => ({ help, isRepeated: true });

export const serverHelp = "the server (default: $ATTESTRY_SERVER, the data folder's server, or http://127.0.0.1:8080)";

export const serverFlag = { "--server <url>": serverHelp };

/** @param flags by what the help shows for each, such as `--out <file>`, in the help's order */
export function addOptions(command: Command, flags: Readonly<Record<string, Flag>>): Command {
  for (const [syntax, flag] of Object.entries(flags)) {
    const { help, defaultValue, isRequired, isRepeated, parse }: Exclude<Flag, string> =
      typeof flag === "string" ? { help: flag } : flag;
    const option = new Option(syntax, help).default(defaultValue).makeOptionMandatory(isRequired === true);
    if (isRepeated) option.argParser((text, previous: readonly string[] = []) => [...previous, text]);
    command.addOption(parse === undefined ? option : option.argParser(parse));
  }
  return command;
}

/** The flag of an option's name: `--mail-to` for `mailTo`. */
export const flagOf = (name: string): string => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

type CamelCase<Text> = Text extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest> & string>}`
  : Text;

type NameOf<Syntax> = Syntax extends `--no-${infer Name}` | `--${infer Name} ${string}`
  ? CamelCase<Name>
  : Syntax extends `--${infer Name}`
    ? CamelCase<Name>
    : never;

type ValueOf<Syntax, Definition> = Syntax extends `${string}...>`
  ? readonly string[]
  : Definition extends { isRepeated: true }
    ? readonly string[]
    : Syntax extends `${string}>`
      ? string
      : boolean;

/** The flags that always have a value. */
type FlagsWithValue<Flags> = {
  [Syntax in keyof Flags]: Syntax extends `--no-${string}`
    ? Syntax
    : Flags[Syntax] extends { defaultValue: string } | { isRequired: true }
      ? Syntax
      : never;
}[keyof Flags];

/** What a command's action receives for these flags. */
export type OptionsOf<Flags> = {
  readonly [Syntax in keyof Flags as NameOf<Syntax>]?: ValueOf<Syntax, Flags[Syntax]>;
} & { readonly [Syntax in FlagsWithValue<Flags> as NameOf<Syntax>]: ValueOf<Syntax, Flags[Syntax]> };
