// Tests that import detects every configured value, by changing one at a time in the trees of `fixtures/imports`.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import fastGlob from "fast-glob";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { storeOf, type FileStore } from "../../../../src/readers/hosts/files/node-files.ts";
import { importCluster } from "../../../../src/readers/import/import-cluster.ts";
import { reveal } from "../../../../src/support/secret.ts";
import { fewOf, isFull, seed } from "../../../helpers/fuzz.ts";
import { targets } from "../../../helpers/init.ts";
import { readGoldenCase } from "../../../helpers/golden-case.ts";

interface TreeFile {
  readonly kind: "file" | "link";
  readonly path: string;
  readonly content: string;
}

type Trees = ReadonlyMap<string, readonly TreeFile[]>;

interface Value {
  readonly node: string;
  readonly path: string;
  /** The line with the value in `«»`. */
  readonly shown: string;
  readonly start: number;
  readonly text: string;
}

const folder = join(import.meta.dirname, "../../../../fixtures/imports");

function treesOf(goldenCase: string): Trees {
  const trees = new Map<string, TreeFile[]>();
  for (const { title, text } of readGoldenCase(readFileSync(join(folder, goldenCase), "utf8")).parts) {
    const [, names = "", path = "", target] = /^([\w. -]+?) (\/[^>]*?)(?: -> (.+))?$/.exec(title) ?? [];
    for (const node of names.split(" ").filter((name) => name !== "" && !path.endsWith("/"))) {
      const content = text.replaceAll("{node}", node).replaceAll("␍", "\r").replaceAll("␀", "\0");
      const file = { kind: target === undefined ? "file" : "link", path, content: target ?? content } as const;
      trees.set(node, [...(trees.get(node) ?? []), file]);
    }
  }
  return trees;
}

async function outcomeOf(trees: Trees, read?: Set<string>) {
  const sources = [...trees].map(([name, own]) => {
    const store = storeOf(own);
    const files: FileStore = { ...store, read: (path) => (read?.add(`${name} ${path}`), store.read(path)) };
    return { name, files };
  });
  const { text, questions, skipped, files: beside, comparison } = await importCluster(sources, { name: "c", targets });
  const hidden = beside.map(({ content }) => reveal(content));
  return { all: JSON.stringify([text, questions, skipped, hidden, comparison]), skipped, questions };
}

/** Finds the configured values in a file, excluding keywords, comments, conditions and facts about the host. */
function valuesIn(node: string, { path, content }: TreeFile): readonly Value[] {
  if (/os-release|redhat-release|\/dpkg\/|^\/mesosc\/(?!processes|environments)|\/\.|\/myid$/.test(path)) return [];
  let start = 0;
  return content.split("\n").flatMap((line) => {
    const at = start;
    start += line.length + 1;
    if (/^\s*(?:[#;[]|(?:start|stop|respawn|limit|description|case|esac|if|fi)\b)/.test(line)) return [];
    const isOption = !/[=\s]/.test(line.trim()) || /^\/mesosc\/|^\/etc\/[\w-]+\/[\w-]+$/.test(path);
    const skipped = isOption ? 0 : (/^\s*(?:export\s+)?[\w.-]+\s*=?\s*/.exec(line)?.[0].length ?? 0);
    return [...line.slice(skipped).matchAll(/[\w@%+][\w./@%+-]*/g)].map((match): Value => {
      const index = skipped + match.index;
      const shown = `${line.slice(0, index)}«${match[0]}»${line.slice(index + match[0].length)}`;
      return { node, path, shown, start: at + index, text: match[0] };
    });
  });
}

const opposites: Readonly<Record<string, string>> = { true: "false", false: "true", yes: "no", no: "yes" };

function another(text: string): string {
  if (/^\d+\.\d+\.\d+\.\d+$/.test(text)) return text.replace(/\d+$/, "251");
  return opposites[text] ?? (/^\d+$/.test(text) ? String(Number(text) + 1) : `${text}x`);
}

/** Changes that may go undetected, each with the reason. */
const harmless: readonly (readonly [change: RegExp, why: string])[] = [
  [/\/mesosc\/environments/, "the start script turned it into options, or every process inherits it"],
  [
    /\/mesosc\/processes.*(?:log\S*«|«\S*log|«\S+\.jar»|«D)/,
    "where the installation writes its log, and its class path",
  ],
  [/server\.\d+=\S+;\S*«/, "only a server's own line sets its client port"],
  [/«(?:Type|forking|on-abnormal)»|Type=|ExecStop=/, "the new service has its own way to start, stop and restart"],
  [/[<>]&?\s*\/?«|2>&«|«2»>/, "where a shell writes messages"],
  [
    /(?:sleep|nice|name|log-level|restart)[ =]-?n? ?«|--?«(?:name|log-level|background|start|exec|n)»/,
    "how a command starts the program",
  ],
  [/(?:classpath|CLASSPATH|cp)[ =]\S*«|:\/«usr\/share\/java|\$«\w+»/, "what the package has installed"],
  [/«bin\/(?:ba)?sh»|\$\{«|hostname|awk/, "the script still does the same"],
  [/^[a-z]+(\d) .*server\.\1=«/, "a host can have several addresses and names"],
  [/conf\.dist\/zoo\.cfg: server\.4/, "import asks for the files of this server"],
  [/Memory\w+=«/, "a drop-in with a limit stays"],
  [
    /old-master|gitlab|\/rc\.conf|812: \/«usr\/local\/sbin\/mesos-master»|mesos-slave\.(?:conf|override)/,
    "this service doesn't start, or starts a different daemon",
  ],
  [/docker rm|--name «|«(?:docker|run|net|host)»␀?/, "how a container starts, and what it is called"],
  [/-«Xmx\w+»␀.*-Xmx|snapCount=«/, "a later word or the configuration file wins"],
  [/touch |\.override: «manual»|\/etc\/init\/zookeeper\.conf/, "something else starts the service"],
  [/zk:\/\/«localhost»|master=\$IP:«/, "there is only one host"],
  [/ZOOCFGDIR=/, "the file is found where it is"],
  [/restart: «|,«ROLLINGFILE»|JAVA=/, "the new service has its own way to restart, to log and to find Java"],
  [/«path»|own\.env»/, "the server's ID follows by elimination"],
  [/-v \S*«(?:sys|var\/run\/docker\.sock)»/, "without the container, the daemon uses the host's paths directly"],
];

const cases = fastGlob.sync("*.golden", { cwd: folder }).sort();

/** The number of values to change. `FUZZ=1` changes all of them. */
const sample = 6;

test.each(fewOf(cases))("%s", async (goldenCase) => {
  const trees = treesOf(goldenCase);
  const read = new Set<string>();
  const before = await outcomeOf(trees, read);
  const all = [...trees].flatMap(([node, files]) => {
    // A running process takes precedence over its unit.
    const isRunning = files.some(({ path }) => path.startsWith("/mesosc/processes/"));
    const output = files.filter(({ path }) => read.has(`${node} ${path}`) && !(isRunning && path.endsWith(".service")));
    return output.flatMap((file) => (file.kind === "file" ? valuesIn(node, file) : []));
  });
  const chosen = isFull ? all : await fc.sample(fc.constantFrom(...all), { seed, numRuns: sample });
  const missed: string[] = [];
  for (const value of chosen) {
    const { node, path, shown, start, text } = value;
    const files = (trees.get(node) ?? []).map((file) => {
      const { content } = file;
      const changed = content.slice(0, start) + another(text) + content.slice(start + text.length);
      return file.path === path ? { ...file, content: changed } : file;
    });
    const after = await outcomeOf(new Map(trees).set(node, files));
    const place = `${node} ${path}: ${shown.replaceAll("\0", "␀")}`;
    if (after.all === before.all && !isListed(value, before) && !harmless.some(([change]) => change.test(place)))
      missed.push(place);
  }
  expect(missed).toEqual([]);
});

/** Whether the value is unused, and a question or the "not imported" list mentions its name or file. */
function isListed({ path, shown }: Value, { skipped, questions }: Awaited<ReturnType<typeof outcomeOf>>): boolean {
  const names = [path.replace(/.*\//, ""), ...(shown.split("«")[0]?.match(/[\w.-]{3,}(?==)|[a-z]{6,}/g) ?? [])];
  const says = (text: string): boolean => names.some((name) => text.includes(name));
  const isUnread = /no service|generates its own|instead|replaced by|doesn't recognize|only one per host/;
  return (
    questions.some(says) ||
    skipped.some(
      (each) =>
        [path.replace("/mesosc/processes/", "process "), dirname(path)].includes(each.path) &&
        (isUnread.test(each.reason) || says(each.reason)),
    )
  );
}
