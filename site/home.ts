// The home page.
import { codes } from "../src/compiler/codes.generated.ts";
import { codeBlock } from "./html.ts";
import type { Page } from "./page.ts";
import { playground } from "./playground.ts";
import { daemons } from "./reference.ts";

const install = `npm ci
npm install -g --prefix ~/.local "$(npm pack --silent)"`;

const deploy = `mesosc init --production --nodes '10.0.0.[11..13]' --clients 10.30.0.0/24 -o cluster.mesos
mesosc certs
mesosc apply`;

export async function home(): Promise<Page> {
  const options = daemons.reduce((sum, daemon) => sum + daemon.options.size, 0);
  const versions = new Map(daemons.map(({ program, releases: all }) => [program, all.length]));
  const count = [...versions.values()].reduce((sum, each) => sum + each, 0);
  const summary =
    "mesosc is a compiler for ZooKeeper and Mesos clusters. It checks one short file, and generates each host's configuration and services.";
  return {
    path: "index.html",
    title: "mesosc: one file for the whole cluster",
    summary,
    isWide: true,
    html: `<div class="hero"><h1>One file for the whole cluster</h1>
<p class="lead">${summary}</p>
<p><a class="primary" href="guides/start.html">Get started</a> <a class="open" href="#install">Install</a> <a class="open" data-link href="playground.html">Open in the playground</a></p></div>
${await playground("home")}
<ul class="points">
<li><h2>Catch mistakes before you deploy</h2><p>${codes.size} diagnostics report mistakes that cause outages, such as a quorum that isn't a majority, an option that your version doesn't support, or a port conflict. <a href="diagnostics/index.html">All diagnostics</a></p></li>
<li><h2>Every option in every version</h2><p>${options.toLocaleString("en")} options across ${count} versions of ZooKeeper, Mesos, Marathon and other daemons, each with its type, default and known pitfalls. <a href="reference/index.html">Reference</a></p></li>
<li><h2>In your editor and CI</h2><p>The same checks run in your editor and on this page, which sends nothing to a server. Snapshots show reviewers what a change does to the generated files. <a href="guides/editors.html">Editors</a>, <a href="guides/testing.html">Golden-file tests</a></p></li>
<li><h2>Works with existing clusters</h2><p>Import your current configuration. <code>mesosc apply</code> then shows which services a change restarts, asks, and rolls it out. <a href="guides/mesos-grow.html">From three masters to five</a></p></li>
<li><h2>TLS in one line</h2><p>Set <code>tls = true</code>, and <code>mesosc certs</code> issues and renews the certificates, from its own CA or through your company's. A running ensemble migrates in phases. <a href="guides/tls.html">Enable TLS</a></p></li>
<li><h2>Backups that restore</h2><p>Servers take scheduled backups, and check that ZooKeeper can load them. <code>mesosc restore</code> finds the best copy, and restores the ensemble. <a href="guides/backup.html">Back up</a>, <a href="guides/restore.html">Restore</a></p></li>
</ul>
<section class="start"><h2 id="install">Install mesosc</h2>
<p>You need Node 20.11 or newer, and <code>~/.local/bin</code> on your <code>PATH</code>. Deploying also needs <code>ssh</code> and Python 3.9 or newer. In a clone of the repository:</p>
${codeBlock(install, "sh")}
<h2>From blank hosts to production</h2>
<p>The hosts need only SSH and sudo. These commands install Java and ZooKeeper, and start an ensemble with TLS, a firewall and hourly backups. <a href="guides/production.html">A production ensemble</a></p>
${codeBlock(deploy, "sh")}</section>`,
  };
}
