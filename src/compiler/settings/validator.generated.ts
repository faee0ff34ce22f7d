// Validates a mesosc.json. Generated from settings.schema.json by `npm run generate`.
// @ts-nocheck
import type { ValidateFunction } from "ajv";

export const validateSettings: ValidateFunction = validate10;
const schema11 = {
  $schema: "http://json-schema.org/draft-07/schema#",
  title: "mesosc project settings (mesosc.json next to the cluster files or in a parent directory)",
  description:
    "Severities of diagnostics and excluded files. The mesosc.json in an output directory is a different file: the manifest of a compile.",
  type: "object",
  additionalProperties: false,
  properties: {
    $schema: { type: "string", description: "The location of this schema, for editors." },
    severities: {
      description:
        "Severities by code; `mesosc explain` lists all codes. The severity of errors cannot be lowered, unless they only ask for a statement.",
      type: "object",
      additionalProperties: { type: "string", enum: ["off", "information", "warning", "error"] },
      expects: 'an object such as { "masters-single": "off" }',
    },
    exclude: {
      description: "Files that `check` and `fmt` skip, as globs relative to this file.",
      type: "array",
      items: { type: "string", minLength: 1, expects: 'a glob such as "old/**"' },
      expects: "a list of globs",
    },
  },
};
function validate10(data, { instancePath = "", parentData, parentDataProperty, rootData = data } = {}) {
  let vErrors = null;
  let errors = 0;
  if (data && typeof data == "object" && !Array.isArray(data)) {
    for (const key0 in data) {
      if (!(key0 === "$schema" || key0 === "severities" || key0 === "exclude")) {
        const err0 = {
          instancePath,
          schemaPath: "#/additionalProperties",
          keyword: "additionalProperties",
          params: { additionalProperty: key0 },
          message: "must NOT have additional properties",
          schema: false,
          parentSchema: schema11,
          data,
        };
        if (vErrors === null) {
          vErrors = [err0];
        } else {
          vErrors.push(err0);
        }
        errors++;
      }
    }
    if (data.$schema !== undefined) {
      let data0 = data.$schema;
      if (typeof data0 !== "string") {
        const err1 = {
          instancePath: instancePath + "/$schema",
          schemaPath: "#/properties/%24schema/type",
          keyword: "type",
          params: { type: "string" },
          message: "must be string",
          schema: schema11.properties.$schema.type,
          parentSchema: schema11.properties.$schema,
          data: data0,
        };
        if (vErrors === null) {
          vErrors = [err1];
        } else {
          vErrors.push(err1);
        }
        errors++;
      }
    }
    if (data.severities !== undefined) {
      let data1 = data.severities;
      if (data1 && typeof data1 == "object" && !Array.isArray(data1)) {
        for (const key1 in data1) {
          let data2 = data1[key1];
          if (typeof data2 !== "string") {
            const err2 = {
              instancePath: instancePath + "/severities/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),
              schemaPath: "#/properties/severities/additionalProperties/type",
              keyword: "type",
              params: { type: "string" },
              message: "must be string",
              schema: schema11.properties.severities.additionalProperties.type,
              parentSchema: schema11.properties.severities.additionalProperties,
              data: data2,
            };
            if (vErrors === null) {
              vErrors = [err2];
            } else {
              vErrors.push(err2);
            }
            errors++;
          }
          if (!(data2 === "off" || data2 === "information" || data2 === "warning" || data2 === "error")) {
            const err3 = {
              instancePath: instancePath + "/severities/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),
              schemaPath: "#/properties/severities/additionalProperties/enum",
              keyword: "enum",
              params: { allowedValues: schema11.properties.severities.additionalProperties.enum },
              message: "must be equal to one of the allowed values",
              schema: schema11.properties.severities.additionalProperties.enum,
              parentSchema: schema11.properties.severities.additionalProperties,
              data: data2,
            };
            if (vErrors === null) {
              vErrors = [err3];
            } else {
              vErrors.push(err3);
            }
            errors++;
          }
        }
      } else {
        const err4 = {
          instancePath: instancePath + "/severities",
          schemaPath: "#/properties/severities/type",
          keyword: "type",
          params: { type: "object" },
          message: "must be object",
          schema: schema11.properties.severities.type,
          parentSchema: schema11.properties.severities,
          data: data1,
        };
        if (vErrors === null) {
          vErrors = [err4];
        } else {
          vErrors.push(err4);
        }
        errors++;
      }
    }
    if (data.exclude !== undefined) {
      let data3 = data.exclude;
      if (Array.isArray(data3)) {
        const len0 = data3.length;
        for (let i0 = 0; i0 < len0; i0++) {
          let data4 = data3[i0];
          if (typeof data4 === "string") {
            if (data4.length < 1) {
              const err5 = {
                instancePath: instancePath + "/exclude/" + i0,
                schemaPath: "#/properties/exclude/items/minLength",
                keyword: "minLength",
                params: { limit: 1 },
                message: "must NOT have fewer than 1 characters",
                schema: 1,
                parentSchema: schema11.properties.exclude.items,
                data: data4,
              };
              if (vErrors === null) {
                vErrors = [err5];
              } else {
                vErrors.push(err5);
              }
              errors++;
            }
          } else {
            const err6 = {
              instancePath: instancePath + "/exclude/" + i0,
              schemaPath: "#/properties/exclude/items/type",
              keyword: "type",
              params: { type: "string" },
              message: "must be string",
              schema: schema11.properties.exclude.items.type,
              parentSchema: schema11.properties.exclude.items,
              data: data4,
            };
            if (vErrors === null) {
              vErrors = [err6];
            } else {
              vErrors.push(err6);
            }
            errors++;
          }
        }
      } else {
        const err7 = {
          instancePath: instancePath + "/exclude",
          schemaPath: "#/properties/exclude/type",
          keyword: "type",
          params: { type: "array" },
          message: "must be array",
          schema: schema11.properties.exclude.type,
          parentSchema: schema11.properties.exclude,
          data: data3,
        };
        if (vErrors === null) {
          vErrors = [err7];
        } else {
          vErrors.push(err7);
        }
        errors++;
      }
    }
  } else {
    const err8 = {
      instancePath,
      schemaPath: "#/type",
      keyword: "type",
      params: { type: "object" },
      message: "must be object",
      schema: schema11.type,
      parentSchema: schema11,
      data,
    };
    if (vErrors === null) {
      vErrors = [err8];
    } else {
      vErrors.push(err8);
    }
    errors++;
  }
  validate10.errors = vErrors;
  return errors === 0;
}
