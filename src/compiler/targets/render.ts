// Renders Handlebars templates. The values are already quoted, so nothing is escaped.
import { memoize, memoizeLast } from "../../support/memoize.ts";
import { compileTemplate } from "./compile-template.ts";
import type { Template } from "./target.ts";

/** A value that a template can use. */
export type View = string | boolean | readonly View[] | { readonly [name: string]: View };

type Values = Readonly<Record<string, View>>;

/** Throws if the template uses a name that is missing from `values`, which plain Handlebars would treat as false. */
export function render(template: Template, values: Values): string {
  return rendererOf(template)(values);
}

/** Most nodes have the same values as the previous node. */
const rendererOf = memoize((template: Template): ((values: Values) => string) => {
  const compiled = compileTemplate(template);
  const options = {
    helpers: helpersFor(template),
    // Unless these are explicit, Handlebars logs a warning for an inherited name such as `toString`.
    allowProtoPropertiesByDefault: false,
    allowProtoMethodsByDefault: false,
  };
  return memoizeLast((values: Values) => compiled(values, options));
});

/** `compileTemplate` passes every value through one of these, with its name. Errors never contain a value, which may be a secret. */
function helpersFor(template: Template) {
  function required(value: View | undefined, name: string): View {
    if (value === undefined) throw new Error(`${template.name} uses ${name}, which its view does not define`);
    return value;
  }

  return {
    condition: required,
    print(value: View | undefined, name: string): string {
      return typeof value === "string" ? value : JSON.stringify(required(value, name));
    },
    /** With a value that isn't a list, `{{#each}}` behaves like `{{#if}}`. */
    items(this: View, value: View | undefined, name: string): View {
      if (Array.isArray(value)) return value as readonly View[];
      return required(value, name) ? [this] : [];
    },
  };
}
