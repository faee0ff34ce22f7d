// Reads the declarations of diagnostic codes from a file's syntax tree. Importing the file instead would fail whenever
// a generated list that it imports is stale, which is when the lists have to be generated.
import ts from "typescript";

const declaringFunction = /^declare(Error|\w*Check)?$/;

/** The properties that the generated lists need, for each code that the file declares. */
export function readDeclarations(path, text) {
  const { statements } = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  return statements
    .flatMap(valuesOf)
    .filter(({ value }) => value !== undefined && isDeclaration(value))
    .map(({ exported, value }) => ({ path, exported, ...propertiesOf(path, value) }));
}

function propertiesOf(path, call) {
  const callee = call.expression.text;
  const property = (name) => call.arguments[0]?.properties?.find((each) => each.name?.text === name)?.initializer;
  const literal = (name) => {
    const value = property(name);
    if (value !== undefined && ts.isStringLiteral(value)) return value.text;
    throw new Error(`${path}: \`${name}\` must be a string literal in the argument of \`${callee}\``);
  };
  const isError = callee === "declareError";
  return {
    name: literal("code"),
    isCheck: callee.endsWith("Check"),
    severity: isError ? "error" : literal("severity"),
    isAllowable: !isError && property("allowable")?.kind !== ts.SyntaxKind.FalseKeyword,
  };
}

/** The values of `export default …` and `const name = …`. A constant without `export` becomes the default export. */
function valuesOf(statement) {
  if (ts.isExportAssignment(statement)) return [{ exported: "default", value: statement.expression }];
  if (!ts.isVariableStatement(statement)) return [];
  const isExported = statement.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword);
  return statement.declarationList.declarations.map(({ name, initializer }) => ({
    exported: isExported ? name.text : "default",
    value: initializer,
  }));
}

function isDeclaration(value) {
  return (
    ts.isCallExpression(value) && ts.isIdentifier(value.expression) && declaringFunction.test(value.expression.text)
  );
}
