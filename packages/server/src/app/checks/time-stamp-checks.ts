/** The checklist's offer of public time stamps. The check `anchors` tells the people on duty when an authority fails. */
import type { Notary } from "@attestry/notary/internal/notary";
import type { PublicTimeStamps } from "../public-time-stamps.ts";
import type { Checks } from "./finding.ts";

export const timeStampChecks: Checks<{ readonly notary: Notary; readonly timeStamps: PublicTimeStamps }> = {
  async "time-stamps"({ notary, timeStamps }) {
    const { organizations: names } = timeStamps;
    if (names.length === 0) return [];
    const isOn = await timeStamps.isOn();
    const { places, problem: startProblem } = notary.status.anchoring;
    const authorities = places.filter(({ kind }) => kind === "authority");
    if (!isOn) return { code: authorities.length > 0 ? "outside-time-configured" : "outside-time-missing", names };
    const problem = startProblem ?? authorities.find((authority) => authority.problem)?.problem?.message;
    return problem === undefined
      ? { code: "outside-time-on", names }
      : { code: "outside-time-failing", names, problem };
  },
};
