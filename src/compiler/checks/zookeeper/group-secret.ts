// group-secret: a group or a weight that is a secret, so that the quorum is unknown.
import { settingsOf } from "../../model/cluster.ts";
import { settingSpan } from "../../model/spans.ts";
import { isGroupOption } from "../../model/voters.ts";
import { declareEnsembleCheck } from "../check.ts";

export default declareEnsembleCheck({
  code: "group-secret",
  severity: "error",
  allowable: false,
  // Only a cluster file has secrets.
  existingFiles: false,
  title: "group or weight that is a secret",
  why: `Groups and weights determine which servers form a quorum. \`status\` reports from them how many failures the ensemble tolerates, and \`apply\`, \`stop\`, \`restart\` and \`restore\` decide from them which servers may be down. No plan or state file may contain a secret, so these commands couldn't protect the quorum.

A secret wouldn't hide the value either, because ZooKeeper shows it to its clients. If it differs between environments, use a variable.`,
  bad: `
ensemble main on m[1..3] { group.1 = secret("env:GROUP") }
                                     ^^^^^^^^^^^^^^^^^^^ the quorum depends on this value`,
  good: ['secret("env:GROUP")', '"1:2:3"'],
  context: { environment: { GROUP: "1:2:3" } },
  *checkEnsemble(ensemble) {
    for (const setting of ensemble.members.flatMap(settingsOf)) {
      if (setting.secret === undefined || !isGroupOption(setting.option.name)) continue;
      yield {
        span: settingSpan(setting, ensemble),
        message: `\`${setting.option.name}\` can't be a secret`,
        label: "the quorum depends on this value",
        help: "write the value itself, or use a variable and set it with `-D`",
      };
    }
  },
});
