/** A person's roles, of which some can be limited to a register or a case. */
import type { VNode } from "preact";
import { useId, useLayoutEffect, useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { type PeopleContext, registerTitle } from "./people-context.ts";

/** The clerk's role is first, since most invitations are for clerks. */
const roles = ["registrar", "custodian", "reader", "creator", "auditor", "administrator"] as const;

/** @param role such as "creator" or "registrar:land" */
export function roleName(context: PeopleContext, role: string): string {
  const [baseRole = "", register] = role.split(":");
  const knownRole = roles.find((candidate) => candidate === baseRole);
  const name = knownRole === undefined ? baseRole : context.adminWords.roles[knownRole].name;
  return register === undefined ? name : context.words.limitedRole(name, registerTitle(context, register));
}

export interface RoleChoicesProps {
  readonly context: PeopleContext;
  readonly selected: readonly string[];
  onChange(roles: readonly string[]): void;
}

export function RoleChoices({ context, selected, onChange }: RoleChoicesProps): VNode {
  const { words, adminWords, registers } = context;
  const canLimitToRegister = (role: string): boolean =>
    (role === "registrar" || role === "auditor") && registers.length > 1;
  const limitedRolesOf = (role: string): string[] => {
    const registerRoles = canLimitToRegister(role) ? registers.map(({ rules }) => `${role}:${rules.register}`) : [];
    return [...new Set([...registerRoles, ...selected.filter((selectedRole) => selectedRole.startsWith(`${role}:`))])];
  };
  const renderCheckbox = (role: string): VNode => (
    <input
      type="checkbox"
      checked={selected.includes(role)}
      onChange={({ currentTarget: { checked } }) => {
        // A role and its limited forms exclude one another.
        const otherRoles = selected.filter(
          (selectedRole) => !`${selectedRole}:`.startsWith(`${role}:`) && !role.startsWith(`${selectedRole}:`),
        );
        onChange(checked ? [...otherRoles, role] : otherRoles);
      }}
    />
  );
  const [rolesAtStart] = useState(selected);
  const renderLimitedRoles = (role: (typeof roles)[number]): VNode | VNode[] => {
    const choices = limitedRolesOf(role).map((limitedRole) => (
      // biome-ignore lint/a11y/noLabelWithoutControl: `renderCheckbox` is the control
      <label key={limitedRole} class="choices__inner">
        {renderCheckbox(limitedRole)} <span>{roleName(context, limitedRole)}</span>
      </label>
    ));
    if (!canLimitToRegister(role)) return choices;
    // A role that the person has already is never folded away.
    const hasLimitedRole = rolesAtStart.some((heldRole) => heldRole.startsWith(`${role}:`));
    return (
      <details key={`${role}:`} class="choices__limits" open={hasLimitedRole}>
        <summary>{words.limitToRegister(adminWords.roles[role].name)}</summary>
        {choices}
      </details>
    );
  };
  return (
    <fieldset class="choices">
      <legend>{words.roles}</legend>
      <p class="field__hint">{words.rolesHint}</p>
      {roles.flatMap((role) => [
        // biome-ignore lint/a11y/noLabelWithoutControl: `renderCheckbox` is the control
        <label key={role}>
          {renderCheckbox(role)}{" "}
          <span>
            <strong>{adminWords.roles[role].name}</strong> {adminWords.roles[role].may}.{" "}
            <span class="choices__job">{words.jobs[role]}</span>
          </span>
        </label>,
        renderLimitedRoles(role),
      ])}
      <CaseRoleField context={context} selected={selected} onChange={onChange} />
    </fieldset>
  );
}

/** The roles that can be limited to a case. Without a limit, each sees every case. */
const caseRoles = ["reader", "custodian"] as const;

function CaseRoleField({ context: { words }, selected, onChange }: RoleChoicesProps): VNode {
  const id = `${useId()}-new`;
  const [caseInput, setCaseInput] = useState("");
  const [problem, setProblem] = useState<"caseWrong" | "caseUnused">();
  // While a number is typed but not added, the form is not sent: its roles would lack the limit.
  useLayoutEffect(() => {
    const input = document.getElementById(id);
    if (!(input instanceof HTMLInputElement)) return undefined;
    const refuse = (event: Event): void => {
      event.preventDefault();
      setProblem("caseUnused");
      input.focus();
    };
    input.setCustomValidity(caseInput.trim() === "" ? "" : words.caseUnused);
    input.addEventListener("invalid", refuse);
    return () => input.removeEventListener("invalid", refuse);
  }, [id, caseInput, words]);
  const add = (role: string): void => {
    const number = caseInput.trim().replaceAll(":", "-");
    const isNumber = /[\p{L}\d]/u.test(number) && number.length <= 60;
    setProblem(isNumber ? undefined : "caseWrong");
    if (!isNumber) return;
    onChange([
      ...new Set([
        ...selected.filter((selectedRole) => !caseRoles.some((caseRole) => caseRole === selectedRole)),
        `${role}:${number}`,
      ]),
    ]);
    setCaseInput("");
  };
  return (
    <div>
      <TextField
        id={id}
        label={words.caseNumber}
        hint={words.caseHint}
        error={problem && words[problem]}
        value={caseInput}
        onInput={(text) => {
          setCaseInput(text);
          setProblem(undefined);
        }}
      />
      {caseRoles.map((role) => (
        <Button key={role} label={words.addInCase[role]} onClick={() => add(role)} />
      ))}
    </div>
  );
}
