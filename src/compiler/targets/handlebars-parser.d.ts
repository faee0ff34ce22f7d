// The part of Handlebars that mesosc uses. The package has types only for its main file.
declare module "handlebars/dist/cjs/handlebars/compiler/base.js" {
  export function parse(text: string): unknown;
}
