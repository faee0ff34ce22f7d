// unknown-setting: a setting that is not available in its block.
import { declareError } from "../../diagnostics/code.ts";
import { didYouMean } from "../../diagnostics/wording.ts";

export default declareError<{
  readonly key: string;
  /** The block that contains the key: `the cluster block`, `service`. */
  readonly place: string;
  readonly nearest: string | undefined;
  /** The fix, if there is a better one than the most similar name. */
  readonly advice?: string | undefined;
  /** Set if the key is known, but was written as a section. */
  readonly isSetting?: boolean;
}>({
  code: "unknown-setting",
  title: "unknown setting",
  why: `Each block accepts only the settings that its declaration uses. \`cluster\` and \`node\` take settings that all daemons share, a role takes the options of its daemon, and a section has its own keys. mesosc rejects unknown settings, because they would have no effect.`,
  bad: `
cluster c { packging = mesosphere }
            ^^^^^^^^ did you mean \`packaging\`?`,
  good: ["packging", "packaging"],
  message: ({ key, place, isSetting = false }) =>
    isSetting ? `\`${key}\` is a setting, not a section` : `unknown setting \`${key}\` in ${place}`,
  label: ({ nearest, isSetting = false }) => (isSetting ? "takes a value" : didYouMean(nearest, "unknown setting")),
  help: ({ advice }) => advice,
});
