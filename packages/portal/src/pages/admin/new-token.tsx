/** The form that creates a token or enrolls a client certificate. */

import type { AccessToken } from "@attestry/core/client";
import { isOfForm, tokenName } from "@attestry/core/client";
import { endOfDay } from "@attestry/core/internal/time-zone";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { timeZone } from "../../office.ts";
import { ActionForm } from "../../parts/action-form.tsx";
import { Checkbox, toggleItem } from "../../parts/checkbox.tsx";
import { TextField } from "../../parts/field.tsx";
import { useDraft, useDraftState } from "../../use-draft.ts";
import type { AdminContext, AdminWords } from "./admin-context.ts";

type Role = keyof AdminWords["roles"];

export interface NewTokenProps {
  readonly context: AdminContext;
  onDone(created: AccessToken & { readonly token?: string }): void;
}

interface TokenFormValues {
  readonly kind: AccessToken["kind"];
  readonly name: string;
  readonly certificate: string;
  readonly roles: readonly string[];
  /** A date from the browser, YYYY-MM-DD, or empty. */
  readonly day: string;
}

/** Error messages by the field's name. */
type FieldErrors = { readonly [Field in "name" | "certificate" | "roles" | "day"]?: string };

/** The notary's rule for certificates. The notary checks it again. */
const certificatePattern = /^(?:DNS:|URI:|email:|[A-Za-z0-9.]+=)./;

export function NewToken({ context, onDone }: NewTokenProps): VNode {
  const words = context.words.tokens;
  const draft = useDraft("new token");
  const [values, setValues] = useDraftState<TokenFormValues>(draft, "values", {
    kind: "token",
    name: "",
    certificate: "",
    roles: [],
    day: defaultExpiryDay(),
  });
  const [errors, setErrors] = useState<FieldErrors>({});
  const update = (change: Partial<TokenFormValues>): void => {
    setValues((previous) => ({ ...previous, ...change }));
    setErrors(Object.fromEntries(Object.entries(errors).filter(([field]) => !(field in change))));
  };
  const validate = (): boolean => {
    const fieldErrors = validateFields(values, words);
    setErrors(fieldErrors);
    return Object.keys(fieldErrors).length === 0;
  };
  const createToken = async (): Promise<void> => {
    const { kind, name, roles, certificate, day } = values;
    const certificateField = kind === "certificate" && { certificate: certificate.trim() };
    const expiryField = day !== "" && { expiresAt: toExpiryDate(day) };
    onDone(await context.access.addToken({ name: name.trim(), roles, ...certificateField, ...expiryField }));
  };
  return (
    <ActionForm
      draft={draft}
      words={context.words}
      label={values.kind === "token" ? words.createToken : words.enrollCertificate}
      validate={validate}
      action={createToken}
    >
      <fieldset class="choices">
        <legend>{words.kind}</legend>
        {(["token", "certificate"] as const).map((kind) => (
          <label key={kind}>
            <input type="radio" name="token-kind" checked={values.kind === kind} onChange={() => update({ kind })} />{" "}
            {words.kinds[kind]}
          </label>
        ))}
      </fieldset>
      <TextField
        id="token-name"
        label={words.name}
        hint={words.nameHint}
        error={errors.name}
        value={values.name}
        onInput={(name) => update({ name })}
      />
      {values.kind === "certificate" && (
        <TextField
          id="token-certificate"
          label={words.certificate}
          hint={words.certificateHint}
          error={errors.certificate}
          value={values.certificate}
          onInput={(certificate) => update({ certificate })}
        />
      )}
      <RoleChoices
        context={context}
        roles={values.roles}
        error={errors.roles}
        onChange={(roles) => update({ roles })}
      />
      <TextField
        id="token-day"
        label={words.expires}
        hint={words.expiresHint}
        error={errors.day}
        value={values.day}
        isDate
        onInput={(day) => update({ day })}
      />
    </ActionForm>
  );
}

interface RoleChoicesProps {
  readonly context: AdminContext;
  readonly roles: readonly string[];
  readonly error: string | undefined;
  onChange(roles: readonly string[]): void;
}

function RoleChoices({ context, roles, error, onChange }: RoleChoicesProps): VNode {
  const { words } = context;
  return (
    <fieldset class="choices" aria-describedby="token-roles-error">
      <legend>{words.tokens.roles}</legend>
      {(Object.keys(words.roles) as Role[]).map((role) => (
        <Checkbox
          key={role}
          isChecked={roles.includes(role)}
          onChange={(isOn) => onChange(toggleItem(roles, role, isOn))}
        >
          <span>
            <strong>{words.roles[role].name}</strong> {words.roles[role].may}
          </span>
        </Checkbox>
      ))}
      <p class="field__error" id="token-roles-error" role="alert">
        {error}
      </p>
    </fieldset>
  );
}

/** The error messages for invalid fields, in the order of the form. */
function validateFields(
  { kind, name, certificate, roles, day }: TokenFormValues,
  words: AdminWords["tokens"],
): FieldErrors {
  return {
    ...(!isOfForm(name.trim(), tokenName) && { name: words.nameInvalid }),
    ...(kind === "certificate" &&
      !certificatePattern.test(certificate.trim()) && { certificate: words.certificateInvalid }),
    ...(roles.length === 0 && { roles: words.rolesMissing }),
    ...(day !== "" && !(toExpiryDate(day).getTime() > Date.now()) && { day: words.expiryInvalid }),
  };
}

/** The last second of a day in the agency's time zone. */
function toExpiryDate(day: string): Date {
  return new Date(endOfDay(day, timeZone) * 1000);
}

function defaultExpiryDay(): string {
  return Temporal.Now.plainDateISO(timeZone).add({ years: 1 }).toString();
}
