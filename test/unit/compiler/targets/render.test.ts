// Rendering a template throws if a value is missing.
import { describe, expect, it } from "vitest";
import { parseTemplate } from "../../../../src/compiler/targets/compile-template.ts";
import { render } from "../../../../src/compiler/targets/render.ts";
import type { Template } from "../../../../src/compiler/targets/target.ts";

function template(text: string): Template {
  return { name: "probe.hbs", text };
}

describe("render", () => {
  it("does not escape values", () => {
    expect(render(template("zk={{zk}}\n"), { zk: `zk://a=1&"<'` })).toBe(`zk=zk://a=1&"<'\n`);
  });

  it("keeps origin marks", () => {
    expect(render(template("{{a}}"), { a: "\u{D800}1\u{D801}b\u{D802}" })).toBe("\u{D800}1\u{D801}b\u{D802}");
  });

  it("throws for a missing condition, which handlebars would treat as false", () => {
    expect(() => render(template("{{#if wanted}}x{{/if}}"), {})).toThrow("probe.hbs uses wanted");
  });

  it("throws for a value that only exists in the prototype", () => {
    expect(() => render(template("{{toString}}"), {})).toThrow("uses toString");
  });

  it("throws if one item of a list has no such field", () => {
    const view = { servers: [{ host: "a", observer: true }, { host: "b" }] };
    const text = "{{#each servers}}{{host}}{{#if observer}}!{{/if}}{{/each}}";
    expect(() => render(template(text), view)).toThrow("servers[].observer");
  });

  it("prints other parts for empty values", () => {
    const text =
      "{{#each list}}{{name}}{{../end}}{{else}}none{{/each}}{{#unless list}}!{{/unless}}{{#if end}}{{else}}.{{/if}}";
    expect(render(template(text), { list: [], end: "" })).toBe("none!.");
    expect(render(template(text), { list: [{ name: "a" }, { name: "b" }], end: ";" })).toBe("a;b;");
  });

  it("treats the names of Handlebars' helpers as values", () => {
    const view = { log: "a", lookup: "b", with: "c", if: "d", print: "e" };
    expect(render(template("{{log}}{{lookup}}{{with}}{{if}}{{#if print}}{{print}}{{/if}}"), view)).toBe("abcde");
  });

  it("prints booleans and lists as JSON", () => {
    expect(render(template("{{a}}{{b}}{{list}}"), { a: true, b: false, list: ["1", "2"] })).toBe('truefalse["1","2"]');
  });

  it("treats `each` of a string like `if`", () => {
    const text = "{{#each a}}{{b}}{{else}}none{{/each}}";
    expect([render(template(text), { a: "x", b: "y" }), render(template(text), { a: "" })]).toEqual(["y", "none"]);
  });

  it("keeps values out of errors", () => {
    expect(() => render(template("{{password.x}}"), { password: "hunter2" })).toThrow(
      /^probe.hbs uses password.x, which its view does not define$/,
    );
  });

  it("treats false as an empty list", () => {
    expect(render(template("{{#each servers}}{{host}}{{/each}}."), { servers: false })).toBe(".");
  });
});

describe("parseTemplate", () => {
  it("finds the names of a template", () => {
    expect(parseTemplate(template("{{a}}"))).toEqual({ names: ["a"] });
  });

  it.each([
    "{{#with a}}{{b}}{{/with}}",
    "{{> a}}",
    "{{lookup a b}}",
    "{{@root.a}}",
    "{{this}}",
    "{{#each a}}{{../../b}}{{/each}}",
    "{{#each a as |b|}}{{b}}{{/each}}",
    "{{#if a b=c}}{{/if}}",
  ])("rejects logic: %s", (text) => {
    expect(parseTemplate(template(`x\n${text}`))).toMatchObject({
      line: 1,
      problem: expect.stringMatching(/template/) as string,
    });
  });

  it("reports where a template has a syntax error", () => {
    expect(parseTemplate(template("a\n{{#if b}}\n"))).toMatchObject({ line: 2, column: 0 });
    expect(parseTemplate(template("a\n{{#if b}}{{/each}}\n"))).toMatchObject({ line: 1, column: 0 });
  });
});
