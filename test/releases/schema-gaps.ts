// Compares JSON Schemas, so that a break is found even if no test produces the output.

export interface Schema {
  readonly $ref?: string;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
}

/** What `writer` allows and `reader` rejects, and the keys that only `reader` has. Ignores patterns and limits. */
export function schemaGaps(reader: Schema, writer: Schema): readonly string[] {
  const visiting = new Set<Schema>();

  function gaps(readerPart: Schema, writerPart: Schema, path: string): readonly string[] {
    if (visiting.has(writerPart)) return [];
    visiting.add(writerPart);
    const [accepted, written] = [alternativesOf(readerPart, reader), alternativesOf(writerPart, writer)];
    // A list that can grow also allows any string, but only its listed values occur.
    const isOpenList = written.some((each) => typeof each.const === "string");
    const found = written
      .filter((each) => !isOpenList || each.type !== "string" || "const" in each)
      .flatMap((each) => {
        const candidates = accepted.filter((other) => admits(other, each)).map((other) => innerGaps(other, each, path));
        const shown = "const" in each ? JSON.stringify(each.const) : String(each.type ?? "anything");
        return candidates.sort((left, right) => left.length - right.length)[0] ?? [`${path} can be ${shown}`];
      });
    visiting.delete(writerPart);
    return found;
  }

  function innerGaps(accepted: Schema, written: Schema, path: string): readonly string[] {
    if (written.type === "array") return gaps(accepted.items ?? {}, written.items ?? {}, `${path}[]`);
    if (written.type !== "object") return [];
    const keys = new Set([accepted, written].flatMap(({ properties = {} }) => Object.keys(properties)));
    if (typeof written.additionalProperties === "object") keys.add("*");
    return [...keys].flatMap((key) => {
      const [own, other] = [accepted, written].map((each) => each.properties?.[key] ?? each.additionalProperties);
      if (typeof other !== "object") return [`${path}.${key} is removed`];
      if (own === false) return [`${path}.${key} is new`];
      const isLost = accepted.required?.includes(key) === true && written.required?.includes(key) !== true;
      const inner = typeof own === "object" ? gaps(own, other, `${path}.${key}`) : [];
      return isLost ? [`${path}.${key} can be missing`, ...inner] : inner;
    });
  }

  return gaps(reader, writer, "");
}

/** Each has at most one type and one value. */
function alternativesOf(schema: Schema, root: Schema): readonly Schema[] {
  if (schema.$ref !== undefined) {
    const keys = decodeURIComponent(schema.$ref).split("/").slice(1);
    return alternativesOf(
      keys.reduce((part, key) => (part as Record<string, Schema>)[key] as Schema, root),
      root,
    );
  }
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices !== undefined) return choices.flatMap((each) => alternativesOf(each, root));
  const values = "const" in schema ? [schema.const] : schema.enum;
  if (values !== undefined) return values.map((each) => ({ const: each, type: each === null ? "null" : typeof each }));
  return typeof schema.type === "object" ? schema.type.map((type) => ({ ...schema, type })) : [schema];
}

function admits(accepted: Schema, written: Schema): boolean {
  if ("const" in accepted) return accepted.const === written.const;
  const isWhole = written.type === "integer" || Number.isInteger(written.const);
  return [undefined, written.type, ...(isWhole ? ["integer", "number"] : [])].includes(accepted.type);
}
