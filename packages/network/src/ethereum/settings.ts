/** The settings in plans of the kind `ethereum`. */
import { evmSettings } from "../evm/settings.ts";
import { type Setting, wholeNumber } from "../kind.ts";
import type { Plan } from "../plan.ts";

export const hasStake = ({ settings }: Pick<Plan, "settings">): boolean => settings["consensus"] === "stake";

export const settings: Readonly<Record<string, Setting>> = {
  ...evmSettings,
  blockPeriod: wholeNumber(1, 3600, (settings) => (hasStake({ settings }) ? 2 : 1)),
  consensus: {
    initial: () => undefined,
    form: "authority or stake",
    accepts: (value) => value === undefined || value === "authority" || value === "stake",
  },
};
