// The home page.
import { codes } from "../src/surfaces/explain/codes.generated.ts";
import { codeBlock } from "./html.ts";
import type { Page } from "./page.ts";
import { playground } from "./playground.ts";
import { daemons } from "./reference.ts";

const install = `npm ci
npm install -g --prefix ~/.local "$(npm pack --silent)"`;

const threeServers = `cluster zk { os = debian13  firewall = nftables }
node zk[1..3] at 192.0.2.[11..13]
ensemble main on zk* { packaging = tarball  version = 3.9.7 }
client kafka at 203.0.113.0/24`;

export async function home(): Promise<Page> {
  const options = daemons.reduce((sum, daemon) => sum + daemon.options.size, 0);
  const versions = new Map(daemons.map(({ program, releases: all }) => [program, all.length]));
  const count = versions.values().reduce((sum, each) => sum + each, 0);
  const summary =
    "mesosc checks one short file, and generates each host's configuration, with systemd units, upstart jobs or SysV init scripts.";
  return {
    path: "index.html",
    title: "mesosc: a compiler for ZooKeeper and Mesos clusters",
    summary,
    isWide: true,
    html: `<div class="hero"><h1>A compiler for ZooKeeper and Mesos clusters</h1>
<p class="lead">${summary}</p></div>
<div class="first-steps">
<section><h2><a href="guides/reference-output.html">Three ZooKeeper servers from four lines</a></h2>${codeBlock(threeServers, "mesos")}</section>
<section><h2><a href="guides/existing-files.html">Check the files that you already have</a></h2>${codeBlock("mesosc check zoo.cfg", "sh")}
<p>It also reads Compose files and Kubernetes manifests.</p></section>
</div>
${await playground("home")}
<ul class="points">
<li><h2>Catch mistakes before you deploy</h2><p>${codes.size} diagnostics report mistakes that cause outages, such as a quorum that isn't a majority, an option that your version doesn't support, or a port conflict. <a href="diagnostics/index.html">All diagnostics</a></p></li>
<li><h2>Every option in every version</h2><p>${options.toLocaleString("en")} options across ${count} versions of ZooKeeper, Mesos, Marathon and other daemons, each with its type, default and known pitfalls. <a href="reference/index.html">Reference</a></p></li>
<li><h2>In your editor and CI</h2><p>The same checks run in your editor and on this page, which sends nothing to a server. Snapshots show reviewers what a change does to the generated files. <a href="guides/editors.html">Editors</a>, <a href="guides/testing.html">Golden tests</a></p></li>
<li><h2>Three init systems</h2><p>The same file compiles to systemd units, upstart jobs or SysV init scripts, with the paths of your operating system. The output is one plain directory for each host. <a href="guides/reference-platforms.html">Platforms</a></p></li>
<li><h2>Works with existing clusters</h2><p><code>mesosc import</code> turns your current configuration into a cluster file, so you don't have to write it by hand. <a href="guides/adopt.html">Import a cluster</a></p></li>
<li><h2>Deploying is optional</h2><p>Deliver the files with your own tools, or let <code>mesosc apply</code> roll them out over SSH, with health checks and rollbacks. <a href="guides/production.html">ZooKeeper</a>, <a href="guides/mesos-deploy.html">Mesos</a></p></li>
</ul>
<section class="start"><h2 id="install">Install mesosc</h2>
<p>You need Node.js 26 or newer, and <code>~/.local/bin</code> on your <code>PATH</code>. In a clone of the repository:</p>
${codeBlock(install, "sh")}
<p>You can also <a href="guides/setup.html#without-a-clone">install it without a clone</a>.</p></section>`,
  };
}
