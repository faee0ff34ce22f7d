// Reads the declarations of diagnostic codes from a file's syntax tree. Importing the file instead would fail whenever
// a generated list that it imports is stale, which is when the lists have to be generated.
import ts from "typescript";

const declaringFunction = /^declare(Error|\w*Check)?$/;

/** The properties that the generated lists need, for each code that the file declares. */
export function readDeclarations(path, text) {
  const { statements } = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  return statements
    .flatMap(valuesOf)
    .filter((value) => value !== undefined && isDeclaration(value))
    .map((call) => ({
      path,
      name: codeOf(path, call),
      isCheck: call.expression.text.endsWith("Check"),
      reporting: readReporting(call),
    }));
}

/** The properties of `KnownCode` that control reporting. Only literals are read; a test compares them with the real values. */
function readReporting(call) {
  if (call.expression.text === "declareError") return { severity: "error", allowable: false };
  return {
    severity: findProperty(call, "severity")?.text,
    ...(findProperty(call, "allowable") && { allowable: false }),
    ...(findProperty(call, "isAssumption") && { isAssumption: true }),
    ...(findProperty(call, "isExact") && { isExact: true }),
  };
}

function findProperty(call, name) {
  return call.arguments[0]?.properties?.find((each) => each.name?.text === name)?.initializer;
}

function codeOf(path, call) {
  const value = findProperty(call, "code");
  if (value !== undefined && ts.isStringLiteral(value)) return value.text;
  throw new Error(`${path}: \`code\` must be a string literal in the argument of \`${call.expression.text}\``);
}

/** The values of `export default …` and `const name = …`. */
function valuesOf(statement) {
  if (ts.isExportAssignment(statement)) return [statement.expression];
  if (!ts.isVariableStatement(statement)) return [];
  return statement.declarationList.declarations.map(({ initializer }) => initializer);
}

function isDeclaration(value) {
  return (
    ts.isCallExpression(value) && ts.isIdentifier(value.expression) && declaringFunction.test(value.expression.text)
  );
}
