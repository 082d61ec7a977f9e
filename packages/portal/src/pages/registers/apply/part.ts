/** What the parts of the form are given. */
import type { RegisterRecord } from "@attestry/core/client";
import type { Rules } from "@attestry/core/register";
import type { ApplicationWords } from "../context.ts";
import type { People } from "../people.ts";
import type { Draft } from "./draft.ts";
import type { StepForm } from "./options.ts";
import type { Asked } from "./sheet.ts";

export interface ApplyFormProps {
  readonly words: ApplicationWords;
  readonly form: StepForm;
  readonly rules: Rules;
  readonly record: RegisterRecord | undefined;
  /** Who gives, as the link says. */
  readonly from: string | null;
  /** Reads rules and record anew, when they have changed under the form; gives the form as it is then. */
  renew(): Promise<StepForm | undefined>;
}

export interface PartProps extends ApplyFormProps {
  readonly draft: Draft;
  /** What is wrong, once somebody has tried to send it. */
  readonly wrong: Asked["wrong"];
  change(part: Partial<Draft>): void;
}

export interface PartWithPeopleProps extends PartProps {
  readonly people: People;
}
