// The reference: options, diagnostics and messages, from the same data as `mesosc explain`.
import { codes } from "../src/surfaces/explain/codes.generated.ts";
import { outputProblems } from "../src/surfaces/cli/commands/explain/code-page.ts";
import { capitalize, severityNames } from "../src/compiler/diagnostics/wording.ts";
import { daemonVersionsOf } from "../src/surfaces/cli/commands/explain/message-page.ts";
import type { LogMessage } from "../src/operations/logs/known-messages.ts";
import { messagesOf } from "../src/surfaces/cli/commands/explain/log-messages.ts";
import type { ExampleFiles } from "../src/compiler/diagnostics/code.ts";
import { examplesOf, withoutCarets, type Example } from "../src/compiler/diagnostics/examples.ts";
import { type Block, blocksOf } from "../src/compiler/diagnostics/explanation.ts";
import type { Citation } from "../src/surfaces/explain/citation.ts";
import { optionDetails } from "../src/surfaces/explain/option-details.ts";
import type { DaemonTarget } from "../src/compiler/targets/target.ts";
import { linkedBuiltinTargets } from "../src/compiler/workspace/workspace.ts";
import { codeBlock, escape, highlight, prose, words } from "./html.ts";
import { linkFrom, type Entry, type Page, type Section, playgroundLink } from "./page.ts";
import { allowingAdvice } from "../src/surfaces/explain/allowing-advice.ts";

export const daemons = [...linkedBuiltinTargets().daemons.values()];

const optionsPage = ({ name }: DaemonTarget): string => `reference/${name}.html`;
const codePage = (code: string): string => `diagnostics/${code}.html`;
const messagesPage = "reference/messages.html";

export function reference(): { readonly pages: readonly Page[]; readonly sections: readonly Section[] } {
  const options = daemons.map(daemonPage);
  const diagnostics = diagnosticPages();
  const messages = messagePage();
  const list = listPage(diagnostics);
  const overview = overviewPage([...options, list, messages]);
  return {
    pages: [overview, ...options, list, messages, ...diagnostics],
    sections: [
      {
        title: "Reference: Options and messages",
        pages: [{ ...overview, title: "Overview" }, ...options, list, messages],
      },
    ],
  };
}

function overviewPage(pages: readonly Page[]): Page {
  const path = "reference/index.html";
  const cards = pages.map(
    (page) =>
      `<li><a href="${linkFrom(path, page.path)}"><b>${escape(page.title)}</b> ${escape(page.summary)}</a></li>`,
  );
  const summary = "The options of each daemon, all diagnostics, and explanations of daemon error messages.";
  return {
    path,
    title: "Reference",
    summary,
    html: `<h1>Reference</h1>\n<p>${summary}</p>\n<ul class="cards">${cards.join("\n")}</ul>`,
  };
}

/** Lists all options of a daemon. A script filters them by name and version. */
function daemonPage(target: DaemonTarget): Page {
  const { releases, title, options, variables, program } = target;
  // Libraries such as libprocess read environment variables of their own.
  const inherited = variables.flatMap((use) => (use.program === program ? [...use.known.values()] : []));
  const all = [...options.values(), ...inherited].sort((left, right) =>
    left.name.toLowerCase() < right.name.toLowerCase() ? -1 : 1,
  );
  const entries: Entry[] = [];
  const items = all.map((facts) => {
    const {
      name,
      summary = "",
      rows,
      notes,
      citations,
      releases: ranges,
    } = { ...facts, ...optionDetails(target, facts) };
    const id = `option-${name}`;
    entries.push({ title: `${title}: ${name}`, id, text: summary });
    const held = ranges.map(({ first, last }) => `${releases.indexOf(first)}-${releases.indexOf(last)}`).join(" ");
    const table = rows.map(([key, value]) => `<dt>${escape(key)}</dt><dd>${prose(value)}</dd>`).join("");
    return `<section class="option" id="${escape(id)}" data-in="${held}"><h2><a href="#${escape(id)}">${escape(name)}</a></h2>
<p>${prose(summary)}</p><dl>${table}</dl>${notes.map((note) => `<p class="note">${prose(note)}</p>`).join("")}${sourcesHtml(citations)}</section>`;
  });
  const versions = releases.map((version, index) => `<option value="${index}">${version}</option>`).toReversed();
  const summary = `${all.length} options in ${releases.length} versions, ${releases[0] ?? ""} to ${releases.at(-1) ?? ""}.`;
  return {
    path: optionsPage(target),
    title: `${title} options`,
    summary,
    entries,
    html: `<h1>${escape(title)} options</h1>
<p>${summary} Each entry lists the type, the default, known pitfalls and the supported versions.</p>
<form class="filter" role="search"><label>Name <input type="search" name="name" autocomplete="off"></label>
<label>Version <select name="release"><option value="">all</option>${versions.join("")}</select></label><output></output></form>
${items.join("\n")}`,
  };
}

function sourcesHtml(citations: readonly Citation[]): string {
  const links = citations.map(({ url, label, version }) => {
    return `<a href="${escape(url)}">${escape(version === undefined ? label : `${label} (${version})`)}</a>`;
  });
  return links.length === 0 ? "" : `<p class="note">Sources: ${links.join(", ")}</p>`;
}

function diagnosticPages(): readonly Page[] {
  return [...codes.values(), ...outputProblems].map((each) => {
    const { code, severity, title, why } = each;
    const path = codePage(code);
    const advice = allowingAdvice(each);
    const messages = messagesOf(code, daemons);
    const pairs = each.bad !== undefined ? Object.values(examplesOf(each)) : [];
    const others = each.bad !== undefined ? each.context?.otherFiles : {};
    const examples = pairs.map((pair, index) => example(index === 0 ? "Incorrect" : "Correct", pair, others, path));
    const seen = messages.length === 0 ? "" : `<h2>Related daemon errors</h2>${messageList(messages, path)}`;
    const paragraphs = blocksOf(why).map(blockHtml);
    return {
      path,
      title: code,
      summary: title,
      entries: [{ title: code, id: "", text: `${title}. ${why}` }],
      html: `<p class="severity ${severity}">${severityNames[severity]}</p><h1>${code}</h1><p class="lead">${prose(capitalize(title))}</p>
${paragraphs.join("\n")}${examples.join("")}${seen}
<p>${prose(advice.text)}</p>${advice.comment === undefined ? "" : `<pre><code>${highlight(advice.comment)}</code></pre>`}`,
    };
  });
}

/** Shows the relevant lines, with a link to the complete example in the playground. */
function example(title: string, { lines, whole }: Example, others: ExampleFiles | undefined, page: string): string {
  const all = Object.entries(lines);
  const blocks = all.map(([name, text]) => {
    const parts = text
      .trimEnd()
      .split(/^(\s*\^.*)$/m)
      .map((part, index) => (index % 2 === 0 ? highlight(part) : `<em>${escape(part)}</em>`));
    return `${all.length > 1 ? `<p class="file">${escape(name)}</p>` : ""}<pre tabindex="0" class="aligned"><code>${parts.join("")}</code></pre>`;
  });
  const { before, ...files } = Object.fromEntries(
    Object.entries(whole).map(([name, text]) => [name, withoutCarets(text)]),
  );
  const link = playgroundLink({
    files: { ...files, ...others },
    ...(before === undefined ? {} : { before }),
  });
  return `<h2>${title}</h2>${blocks.join("")}<p><a class="open" href="${linkFrom(page, link)}">Open the complete example in the playground</a></p>`;
}

function listPage(pages: readonly Page[]): Page {
  const path = "diagnostics/index.html";
  const items = pages.map(
    (page) =>
      `<tr><td><a href="${linkFrom(path, page.path)}">${words(page.title)}</a></td><td>${prose(capitalize(page.summary))}</td></tr>`,
  );
  const summary = `The ${pages.length} problems that mesosc reports, with examples.`;
  return {
    path,
    title: "Diagnostics",
    summary,
    html: `<h1>Diagnostics</h1>\n<p>${summary}</p>\n<div class="table" tabindex="0"><table><tbody>${items.join("\n")}</tbody></table></div>`,
  };
}

/** Lists the daemons' error messages as plain text, so that search engines can index them. */
function messagePage(): Page {
  const entries: Entry[] = [];
  const sections = daemons.flatMap((daemon) => {
    const { title, name, messages } = daemon;
    if (messages.length === 0) return [];
    const all = messages.map((facts, index) => {
      const id = `${name}-${index + 1}`;
      entries.push({ title: facts.text, id, text: `${title}: ${facts.cause}` });
      return messageItem({ daemon, facts }, messagesPage, id);
    });
    return [`<h2 id="${name}">${escape(title)}</h2><ul class="messages">${all.join("\n")}</ul>`];
  });
  const summary = `Explanations of ${entries.length} log messages from Mesos, ZooKeeper, Marathon and Chronos.`;
  return {
    path: messagesPage,
    title: "Error messages",
    summary,
    entries,
    headings: daemons
      .filter(({ messages }) => messages.length > 0)
      .map(({ name, title }) => ({ id: name, text: title })),
    html: `<h1>Daemon error messages</h1>\n<p>${summary} “…” stands for any text.</p>\n${sections.join("\n")}`,
  };
}

function messageList(messages: readonly LogMessage[], page: string): string {
  return `<ul class="messages">${messages.map((message) => messageItem(message, page)).join("\n")}</ul>`;
}

function messageItem(message: LogMessage, page: string, id?: string): string {
  const { facts } = message;
  const links = (facts.codes ?? []).map((code) => `<a href="${linkFrom(page, codePage(code))}">${code}</a>`);
  const reported =
    links.length === 0 || page.startsWith("diagnostics/") ? "" : ` mesosc reports it as ${links.join(", ")}.`;
  const anchor = id === undefined ? "" : ` id="${id}"`;
  const advice = [facts.help, facts.recovery, facts.prevented].map((text) =>
    text === undefined ? "" : ` ${prose(capitalize(text))}.`,
  );
  return `<li${anchor}><code>${escape(facts.text)}</code><p><b>${escape(daemonVersionsOf(message))}:</b> ${prose(facts.cause)}.${reported}${advice.join("")}</p></li>`;
}

function blockHtml(block: Block): string {
  if (block.kind === "list") return `<ul>${block.items.map((item) => `<li>${prose(item)}</li>`).join("")}</ul>`;
  if (block.kind === "command") return codeBlock(block.text, "sh");
  return `<p>${prose(block.text)}</p>`;
}
