/**
 * Finds the members that are lost between a route's schemas and its code. The compiler accepts an object that lacks an
 * optional member and has another one instead. So it misses a renamed optional member of an object that is passed on whole.
 */
import * as ast from "typescript/ast";
import { API, type Checker, type Type, TypeFlags, type TypeReference } from "typescript/sync";

/**
 * Gives each file's lost members: `request.body.days` for a member of a request that is passed to a function which does not take
 * it, and `reply.people` for a returned member that the reply's schema lacks.
 * @param files the absolute paths of source files of that project
 */
export function findLostMembers(configPath: string, files: readonly string[]): Map<string, string[]> {
  const api = new API();
  try {
    const { program, checker } = api.createSnapshot({ openProjects: [configPath] }).getConfiguredProject(configPath)!;
    function findInFile(file: string): string[] {
      const source = program.getSourceFile(file)!;
      const finders = /from "fastify"|ReplyOf/.test(source.text)
        ? [findUnread, findUnsent, findMisspelled]
        : [findMisspelled];
      return listNodes(source).flatMap((node) => finders.flatMap((find) => find(checker, node)));
    }
    return new Map(files.map((file) => [file, [...new Set(findInFile(file))].sort()]));
  } finally {
    api.close();
  }
}

function listNodes(node: ast.Node): ast.Node[] {
  const nodes = [node];
  node.forEachChild((child) => void nodes.push(...listNodes(child)));
  return nodes;
}

/** A member that the function around the node names itself counts as read. */
function findUnread(checker: Checker, node: ast.Node): string[] {
  if (!ast.isIdentifier(node) && !ast.isPropertyAccessExpression(node)) return [];
  if (!ast.isCallExpression(node.parent) && !ast.isSpreadAssignment(node.parent)) return [];
  const requestTypes = listObjectTypes(checker, [checker.getTypeAtLocation(node)]).filter(isRequestType);
  if (requestTypes.length === 0) return [];
  let scope: ast.Node = node;
  while (!ast.isFunctionLikeDeclaration(scope) && !ast.isSourceFile(scope)) scope = scope.parent;
  const namedMembers = new Set(
    listNodes(scope)
      .filter(ast.isIdentifier)
      .map(({ text }) => text),
  );
  return findMissing(checker, requestTypes, [checker.getContextualType(node)])
    .filter((path) => !namedMembers.has(path))
    .map((path) => `${node.getText()}.${path}`);
}

function findUnsent(checker: Checker, node: ast.Node): string[] {
  const value = returnedValueOf(node);
  if (value === undefined) return [];
  const replyTypes = listObjectTypes(checker, [checker.getContextualType(value)]).filter(isReplyType);
  if (replyTypes.length === 0) return [];
  return findMissing(checker, [checker.getTypeAtLocation(value)], replyTypes).map((path) => `reply.${path}`);
}

/** The compiler refuses an unknown member of an object literal, but not in `...(condition && { member })`. */
function findMisspelled(checker: Checker, node: ast.Node): string[] {
  if (!ast.isSpreadAssignment(node)) return [];
  const names = listLiteralMembers(node.expression);
  if (names.length === 0 || !ast.isObjectLiteralExpression(node.parent)) return [];
  const types = listObjectTypes(checker, [checker.getContextualType(node.parent)]);
  if (!types.some(isClientType)) return [];
  return names
    .filter((name) => !types.some((type) => checker.getPropertyOfType(type, name)))
    .map((name) => `reply.${name}`);
}

function listLiteralMembers(node: ast.Node): string[] {
  if (ast.isParenthesizedExpression(node)) return listLiteralMembers(node.expression);
  if (ast.isBinaryExpression(node)) return listLiteralMembers(node.right);
  if (ast.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(listLiteralMembers);
  if (!ast.isObjectLiteralExpression(node)) return [];
  return node.properties.flatMap((member) =>
    !ast.isSpreadAssignment(member) && ast.isIdentifier(member.name) ? [member.name.text] : [],
  );
}

function returnedValueOf(node: ast.Node): ast.Expression | undefined {
  if (ast.isReturnStatement(node)) return node.expression;
  return ast.isArrowFunction(node) && !ast.isBlock(node.body) ? node.body : undefined;
}

const isDeclaredIn = (type: Type, pathPart: string): boolean =>
  type.getSymbol()?.declarations.some(({ path }) => path.includes(pathPart)) === true;
/** Whether `Static` has made the type from a schema. Unlike the type of a schema itself, it has no name. */
const isRequestType = (type: Type): boolean =>
  type.getSymbol()?.name === "__type" && isDeclaredIn(type, "/node_modules/typebox/");
/** Whether `ReplyOf` has made the type from a schema. */
const isReplyType = (type: Type): boolean => isDeclaredIn(type, "/http/route-types.ts");
/** Whether `npm run api-types` has made the type from a schema. */
const isClientType = (type: Type): boolean => isDeclaredIn(type, "/client/api-types.ts");

type Types = readonly (Type | undefined)[];

/** The paths of the members that one of `given` has and none of `accepted`, at any depth. */
function findMissing(checker: Checker, given: Types, accepted: Types): string[] {
  const acceptedObjects = listObjectTypes(checker, accepted);
  const takesAnyMember = acceptedObjects.some((type) => checker.getIndexInfosOfType(type).length > 0);
  if (acceptedObjects.length === 0 || takesAnyMember) return [];
  const givenObjects = listObjectTypes(checker, given).filter((type) => !acceptedObjects.includes(type));
  const acceptedMembers = readMembers(checker, acceptedObjects);
  return [...readMembers(checker, givenObjects)].flatMap(([name, types]) => {
    const acceptedTypes = acceptedMembers.get(name);
    if (acceptedTypes === undefined) return [name];
    return findMissing(checker, types, acceptedTypes).map((path) => `${name}.${path}`);
  });
}

/** Looks into unions, intersections, arrays and promises. A handler that has sent its answer returns Fastify's reply. */
function listObjectTypes(checker: Checker, types: Types): Type[] {
  const objects: Type[] = [];
  const queue = new Set(types); // a set, since a type can contain itself
  for (const type of queue) {
    if (type === undefined) continue;
    const parts = partsOf(checker, type);
    for (const part of parts ?? []) queue.add(part);
    if (!parts && type.flags & TypeFlags.Object && type.getSymbol()?.name !== "FastifyReply") objects.push(type);
  }
  return objects;
}

function partsOf(checker: Checker, type: Type): readonly Type[] | undefined {
  if (type.isUnionType() || type.isIntersectionType()) return type.getTypes();
  const isContainer = type.getSymbol()?.name === "Promise" || checker.isArrayType(type) || checker.isTupleType(type);
  return isContainer ? checker.getTypeArguments(type as TypeReference) : undefined;
}

/** Leaves out members whose key is a symbol, as JSON does. The compiler begins their names with `__@`. */
function readMembers(checker: Checker, types: readonly Type[]): Map<string, Types> {
  const members = types
    .flatMap((type) => checker.getPropertiesOfType(type))
    .filter(({ name }) => !name.startsWith("__@"));
  const byName = Map.groupBy(members, ({ name }) => name);
  return new Map([...byName].map(([name, symbols]) => [name, checker.getTypeOfSymbol(symbols)]));
}
