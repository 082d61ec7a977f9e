/** Finds forms of code that evade the compiler, the formatter or the task gate, and for which the linter has no rule. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type ESTree, parseSync, Visitor } from "rolldown/utils";

export const adviceByForm = {
  "literal-spread": "spreads an object literal; write its members out",
  "written-route-type": "gives a route a written type; let its schemas give the types",
  "untyped-export": "exports a function without a return type",
  "direct-duty-check": "asks the peers for a duty; declare the task's needs, and ask notary.gate",
} as const;

/** The gate's wiring, and tests. */
const dutyCheckFilePattern = /(^|[\\/])(create-notary|.*\.test)\.ts$/;

export interface UncheckedForm {
  readonly file: string;
  readonly line: number;
  readonly form: keyof typeof adviceByForm;
}

export function readUncheckedForms(sourceFolder: string): UncheckedForm[] {
  return globSync("**/*.{ts,tsx}", { cwd: sourceFolder })
    .sort()
    .flatMap((file) => findUncheckedForms(file, readFileSync(join(sourceFolder, file), "utf8")));
}

export function findUncheckedForms(file: string, text: string): UncheckedForm[] {
  const found: UncheckedForm[] = [];
  const report = ({ start }: ESTree.Span, form: UncheckedForm["form"]): void =>
    void found.push({ file, line: text.slice(0, start).split("\n").length, form });
  new Visitor({
    SpreadElement(spread) {
      if (spread.argument.type === "ObjectExpression") report(spread, "literal-spread");
    },
    CallExpression({ callee, typeArguments }) {
      const name = text.slice(callee.start, callee.end);
      if (typeArguments && /^(app|scope|pages)\.(get|head|post|put|patch|delete|route)$/.test(name))
        report(callee, "written-route-type");
      if (/peers\??\.hasDuty$/.test(name) && !dutyCheckFilePattern.test(file)) report(callee, "direct-duty-check");
    },
    ExportNamedDeclaration({ declaration }) {
      if (declaration?.type === "FunctionDeclaration" && !declaration.returnType) report(declaration, "untyped-export");
      if (declaration?.type !== "VariableDeclaration") return;
      for (const { id, init } of declaration.declarations)
        if (!id.typeAnnotation && lacksReturnType(init)) report(id, "untyped-export");
    },
  }).visit(parseSync(file, text).program);
  return found;
}

/** A function that only returns another function needs the type on that one. */
function lacksReturnType(node: ESTree.Node | null): boolean {
  if (node?.type !== "ArrowFunctionExpression" || node.returnType) return false;
  return node.body.type !== "ArrowFunctionExpression" || lacksReturnType(node.body);
}
