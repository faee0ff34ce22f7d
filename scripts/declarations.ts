// Reads the declarations of diagnostic codes from a file's syntax tree. Importing the file instead would fail whenever
// a generated list that it imports is stale, which is when the lists have to be generated.
import ts from "typescript";

export interface Declaration {
  readonly path: string;
  readonly name: string;
  readonly isCheck: boolean;
  readonly reporting: Readonly<Record<string, unknown>>;
}

type DeclaringCall = ts.CallExpression & { readonly expression: ts.Identifier };

const declaringFunction = /^declare(Error|\w*Check)?$/;

/** The properties that the generated lists need, for each code that the file declares. */
export function readDeclarations(path: string, text: string): readonly Declaration[] {
  const { statements } = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  return statements
    .flatMap(valuesOf)
    .filter(isDeclaration)
    .map((call) => ({
      path,
      name: codeOf(path, call),
      isCheck: call.expression.text.endsWith("Check"),
      reporting: readReporting(call),
    }));
}

/** The properties of `KnownCode` that control reporting. Only literals are read; a test compares them with the real values. */
function readReporting(call: DeclaringCall): Declaration["reporting"] {
  if (call.expression.text === "declareError") return { severity: "error", allowable: false };
  return {
    severity: findString(call, "severity"),
    ...(findProperty(call, "allowable") && { allowable: false }),
    ...(findProperty(call, "isAssumption") && { isAssumption: true }),
    ...(findProperty(call, "isExact") && { isExact: true }),
  };
}

function findProperty({ arguments: [object] }: DeclaringCall, key: string): ts.Expression | undefined {
  if (object === undefined || !ts.isObjectLiteralExpression(object)) return undefined;
  const assignments = object.properties.filter(ts.isPropertyAssignment);
  return assignments.find(({ name }) => ts.isIdentifier(name) && name.text === key)?.initializer;
}

function findString(call: DeclaringCall, key: string): string | undefined {
  const value = findProperty(call, key);
  return value !== undefined && ts.isStringLiteral(value) ? value.text : undefined;
}

function codeOf(path: string, call: DeclaringCall): string {
  const code = findString(call, "code");
  if (code !== undefined) return code;
  throw new Error(`${path}: \`code\` must be a string literal in the argument of \`${call.expression.text}\``);
}

/** The values of `export default …` and `const name = …`. */
function valuesOf(statement: ts.Statement): readonly ts.Expression[] {
  if (ts.isExportAssignment(statement)) return [statement.expression];
  if (!ts.isVariableStatement(statement)) return [];
  return statement.declarationList.declarations.flatMap(({ initializer }) => initializer ?? []);
}

function isDeclaration(value: ts.Expression): value is DeclaringCall {
  return (
    ts.isCallExpression(value) && ts.isIdentifier(value.expression) && declaringFunction.test(value.expression.text)
  );
}
