/** What describes one setting, and the forms that values have. */
import { isIP } from "node:net";

/** What a value must look like. */
export interface ValueFormat {
  /** Completes "it is not …". */
  readonly expectedText: string;
  test(text: string): boolean;
}

export interface Setting {
  /**
   * The option, as Commander takes it. `<x...>` is a list. No `<x>` means true or false, and `--no-x` that the setting
   * is on unless it is false.
   */
  readonly flags: string;
  readonly description: string;
  /** A value as it is written in the file. */
  readonly example: string;
  /** How `attestry init` asks for it. */
  readonly question?: string;
  readonly defaultValue?: string;
  readonly format?: ValueFormat;
  /** A list whose option is repeated, or has commas between its items. */
  readonly list?: "repeated" | "commas";
  /** The description of `--no-NAME`, for a setting that may also be false. */
  readonly offDescription?: string;
  /** Whether the value, or its part after the last "=", is a path. In the file it starts at the data folder. */
  readonly path?: "whole" | "after =";
  /** A variable of the environment that takes precedence over the file. */
  readonly variable?: string;
  /** Settings of the file that do not count when this one is given as an option. */
  readonly replaces?: readonly string[];
  /** Confirms something for one start, so it should not stay in the file. */
  readonly isForOneStart?: boolean;
}

export function wholeNumberFormat(min: number, max: number, alternative?: string): ValueFormat {
  return {
    expectedText: `a whole number from ${min} to ${max}${alternative === undefined ? "" : ` or "${alternative}"`}`,
    test: (text) => text === alternative || (/^\d{1,15}$/.test(text) && Number(text) >= min && Number(text) <= max),
  };
}

export const patternFormat = (pattern: RegExp, expectedText: string): ValueFormat => ({
  expectedText,
  test: (text) => pattern.test(text),
});

export const httpUrlFormat: ValueFormat = {
  expectedText: "a URL that begins with https:// or http://",
  test: (text) => /^https?:$/.test(URL.parse(text)?.protocol ?? ""),
};
export const urlAndFileFormat: ValueFormat = patternFormat(
  /^https?:\/\/.+=.+$/,
  "a URL and a file, with = between them",
);

export const ipRangeFormat: ValueFormat = {
  expectedText: "an IP address or a CIDR range",
  test(text) {
    const [, host = "", bits = "0"] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text) ?? [];
    return isIP(host) !== 0 && Number(bits) <= (isIP(host) === 4 ? 32 : 128);
  },
};

export const logLevels = ["silent", "error", "warn", "info", "debug"] as const;

/** A heading of the file, and the settings below it by their names. */
export interface SettingGroup {
  readonly title: string;
  readonly settingsByName: Readonly<Record<string, Setting>>;
}
