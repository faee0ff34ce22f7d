// Tests the packaged extension in VS Code, which `npm run vscode` installs. With SCREENSHOTS=DIR, each test saves a
// screenshot.
import { execFileSync, spawn } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { errors, type Locator, type Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { packageExtension } from "../../../scripts/extension.ts";
import { visit, type Visit } from "../../helpers/browser.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { waitTimeout } from "../../helpers/timeouts.ts";
import { composeFile, zooCfg } from "../../helpers/daemon-files.ts";
import { lacks } from "../../helpers/needs.ts";
import { fromConda } from "../compiler/clients/products.ts";

const root = join(import.meta.dirname, "../../..");
const installation = join(root, "node_modules/.cache/vscode/node_modules/code-server");
const program = join(installation, "out/node/entry.js");
const walkthrough = readFileSync(join(root, "fixtures/walkthrough/cluster.mesos"), "utf8");
/** VS Code runs the language server on its own Node.js, which is older than mesosc's. */
const nodeHome = lacks("chromium", "vscode") ? undefined : fromConda("nodejs", "24");
const node = join(nodeHome ?? "", "bin/node");

/** Each test has its own file. The tests share a window, because opening one takes longer than running them. */
const clusters = {
  "error.mesos": walkthrough.replace("  work_dir", "  quorum = 1\n  work_dir"),
  "options.mesos": walkthrough,
  "files.mesos": walkthrough,
  "empty.mesos": "",
  "typing.mesos": walkthrough,
  "picture.mesos": walkthrough,
  "including.mesos": 'include "part.mesos"\n',
  "zoo.cfg": `${zooCfg()}maxClientCnxn=10\n`,
  myid: "1 \n",
  "compose.yaml": composeFile("zookeeper:3.9.2", { main: { ZOO_TICK_TIM: "2000" } }),
  // No process listens at this address.
  "down.mesos": "cluster c { os = debian12  firewall = none }\nnode m1 at 127.9.9.1\nensemble main on m1\n",
};

/** Disables distractions, animations and network access. */
const settings = {
  "chat.disableAIFeatures": true,
  "editor.cursorBlinking": "solid",
  "editor.minimap.enabled": false,
  // Editors close without a prompt.
  "files.autoSave": "onFocusChange",
  "remote.autoForwardPorts": false,
  "workbench.reduceMotion": "on",
  "extensions.autoCheckUpdates": false,
  "extensions.ignoreRecommendations": true,
  "telemetry.telemetryLevel": "off",
  "workbench.enableExperiments": false,
  "workbench.secondarySideBar.defaultVisibility": "hidden",
  "workbench.startupEditor": "none",
};

describe.skipIf(nodeHome === undefined)("VS Code", () => {
  let server: Visit;
  let page: Page;
  let folder: string;
  const removals: (() => void)[] = [];

  beforeAll(async () => {
    const files = { "mesosc.vsix": await packageExtension(), "data/User/settings.json": JSON.stringify(settings) };
    const own = temporaryFolder(files, (remove) => removals.push(remove));
    // Otherwise VS Code writes to the home directory.
    const env = { ...process.env, XDG_CONFIG_HOME: join(own, "config"), XDG_DATA_HOME: join(own, "share") };
    const start = [program, "--user-data-dir", join(own, "data"), "--extensions-dir", join(own, "extensions")];
    // The other built-in extensions would only slow down the start.
    cpSync(join(installation, "lib/vscode/extensions/yaml"), join(own, "builtin/yaml"), { recursive: true });
    start.push("--builtin-extensions-dir", join(own, "builtin"));
    execFileSync(node, [...start, "--install-extension", join(own, "mesosc.vsix")], { env, stdio: "pipe" });
    const serving = "--bind-addr 127.0.0.1:0 --auth none --disable-workspace-trust --disable-update-check".split(" ");
    const serve = () => visit(spawn(node, [...start, ...serving], { env, stdio: ["ignore", "pipe", "ignore"] }));
    // The server exits if its child process takes more than ten seconds to start.
    server = await vi.waitFor(serve, { timeout: waitTimeout, interval: 1000 });
    folder = temporaryFolder({}, (remove) => removals.push(remove));
    cpSync(join(root, "docs/examples/nodes"), join(folder, "nodes"), { recursive: true });
    page = await server.browser.newPage();
    await page.setViewportSize({ width: 1400, height: 900 });
    page.setDefaultTimeout(waitTimeout);
    await page.goto(`${server.address}?folder=${folder}`);
    await item("nodes").waitFor();
  });
  afterAll(async () => {
    await server.close();
    for (const remove of removals) remove();
  });
  afterEach(async ({ task }) => {
    const pictures = process.env["SCREENSHOTS"];
    if (pictures !== undefined) await page.screenshot({ path: join(pictures, `${task.name}.png`) });
  });

  /** Opens a file, and closes all others. */
  async function openCluster(name: keyof typeof clusters): Promise<void> {
    await until(page.locator(".part.editor > .content.empty"), () => press("Escape", "Control+k", "Control+w"));
    writeFileSync(join(folder, name), clusters[name]);
    await until(page.locator(".explorer-folders-view"), () => press("Control+Shift+e"));
    await until(item(name), async () => {
      await page.locator(".explorer-folders-view").hover();
      await page.locator("[aria-label='Refresh Explorer']").click();
    });
    await until(page.getByRole("tab", { name }), () => item(name).dblclick());
    // Wait for the language server to respond.
    await page.locator(".squiggly-info, .squiggly-warning, .squiggly-error").first().waitFor();
  }

  /** An item in a list of files. */
  const item = (name: string) => page.getByRole("treeitem", { name });
  /** A line in an editor. */
  const line = (text: string) => page.locator(".view-line").getByText(text).first();

  const expectVisible = (element: Locator): Promise<void> =>
    expect.poll(() => element.isVisible(), { timeout: waitTimeout, interval: 200 }).toBe(true);

  /** Repeats an action until it has a result, because VS Code drops input while it loads or redraws. */
  async function until(result: Locator, act: () => Promise<unknown>): Promise<void> {
    const end = Date.now() + waitTimeout;
    // Each attempt gets more time. On a busy host, an early retry would undo an attempt that was about to succeed.
    for (let timeout = 4_000; !(await result.isVisible()); timeout *= 1.5) {
      page.setDefaultTimeout(timeout);
      try {
        await act();
        await result.waitFor();
      } catch (error) {
        if (!(error instanceof errors.TimeoutError) || Date.now() > end) throw error;
      } finally {
        page.setDefaultTimeout(waitTimeout);
      }
    }
  }

  async function press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await page.keyboard.press(key);
  }

  /** Clicks a menu entry. VS Code ignores a click that ends while the menu is still appearing. */
  const choose = (entry: Locator) => entry.click({ delay: 500 });

  async function runCommand(title: string): Promise<void> {
    await press("Escape", "F1");
    // Keys typed before the palette opens would go into the cluster file, and break all later attempts.
    await page.locator(".quick-input-box input").fill(`>${title}`);
    await choose(page.getByRole("option", { name: title }).first());
  }

  // The folder has no cluster file so far, so the extension has not started.
  it("imports the files of a running cluster", async () => {
    // The dialog suggests saving `cluster.mesos` in this folder.
    await until(page.locator(".quick-input-list").getByText("nodes"), async () => {
      await press("Escape");
      await item("nodes").click({ button: "right" });
      await choose(page.getByRole("menuitem", { name: "Import a Running Cluster" }));
    });
    await until(page.getByRole("tab", { name: "cluster.mesos" }), () => press("Enter"));
    await expectVisible(line("firewall = none"));
    // The terminal with the report would hide lines that the other tests need.
    const hide = page.getByRole("button", { name: "Hide Panel" });
    await hide.click();
    await hide.waitFor({ state: "hidden" });
  });

  it("marks an error, explains it and fixes it", async () => {
    await openCluster("error.mesos");
    await until(page.locator(".monaco-hover", { hasText: "Mesos master 0.23.0" }), async () => {
      await line("cluster walkthrough").hover();
      await line("quorum").hover();
    });
    await line("quorum").click();
    await press("End");
    await until(page.getByText("Change to `2`"), () => press("Escape", "Control+."));
    await press("ArrowDown", "Enter");
    await expectVisible(line("quorum = 2"));
    await page.locator(".squiggly-error").waitFor({ state: "detached" });
  });

  it("updates an include when its file is renamed", async () => {
    writeFileSync(join(folder, "part.mesos"), "node unused\n");
    await openCluster("including.mesos");
    const input = page.locator(".explorer-folders-view input");
    await until(input, async () => {
      await item("part.mesos").click({ button: "right" });
      await choose(page.getByRole("menuitem", { name: "Rename" }));
    });
    await input.fill("renamed.mesos");
    await press("Enter");
    // VS Code asks whether the extension may edit files.
    await choose(page.getByRole("button", { name: "OK" }));
    await page.getByRole("tab", { name: "including.mesos" }).click();
    await expectVisible(line('include "renamed.mesos"'));
  });

  it("checks a zoo.cfg, and documents and completes its options", async () => {
    await openCluster("zoo.cfg");
    await until(page.locator(".monaco-hover", { hasText: "option of ZooKeeper" }), async () => {
      await line("dataDir").hover();
      await line("tickTime").hover();
    });
    await line("maxClientCnxn").click();
    await press("Home");
    await until(page.locator(".action-widget", { hasText: "maxClientCnxns" }), () => press("Escape", "Control+."));
    await press("Enter");
    await expectVisible(line("maxClientCnxns=10"));
    await page.locator(".squiggly-warning").waitFor({ state: "detached" });
    await press("Control+End");
    await page.keyboard.type("standaloneEn");
    const suggestions = page.locator(".suggest-widget .label-name");
    await until(suggestions.getByText("standaloneEnabled"), () => press("Control+Space"));
    await press("Enter");
    await expectVisible(suggestions.getByText("false"));
  });

  it("fixes the myid of an open zoo.cfg", async () => {
    writeFileSync(join(folder, "myid"), clusters.myid);
    await openCluster("zoo.cfg");
    await until(page.getByRole("tab", { name: "myid" }), () => item("myid").dblclick());
    await page.locator(".squiggly-error").first().waitFor();
    await until(page.locator(".action-widget", { hasText: "Quick Fix" }), async () => {
      await line("1").click();
      await press("Control+Home", "End", "Control+.");
    });
    await press("Enter");
    await page.locator(".squiggly-error").waitFor({ state: "detached" });
    await expect.poll(() => page.locator(".view-line").first().textContent()).toBe("1");
  });

  it("checks a Compose file, and fixes it", async () => {
    await openCluster("compose.yaml");
    await line("ZOO_TICK_TIM").click();
    await press("Home");
    await until(page.locator(".action-widget", { hasText: "ZOO_TICK_TIME" }), () => press("Escape", "Control+."));
    await press("Enter");
    await expectVisible(line("ZOO_TICK_TIME"));
    await page.locator(".squiggly-warning").waitFor({ state: "detached" });
  });

  it("suggests common options first", async () => {
    await openCluster("options.mesos");
    await line("/var/lib/mesos").click();
    await press("End", "Enter");
    const suggestions = page.locator(".suggest-widget .label-name");
    await until(suggestions.getByText("acls"), () => press("Control+Space"));
    expect((await suggestions.allInnerTexts()).slice(0, 4)).toEqual(["cluster", "service", "credentials", "acls"]);
    // Accepting a key opens the list of its values.
    await page.keyboard.type("logging_l");
    await suggestions.getByText("acls").waitFor({ state: "hidden" });
    await press("Enter");
    await expectVisible(suggestions.getByText("WARNING"));
  });

  it("gets from an empty file to a valid cluster, with completions and a quick fix", async () => {
    await openCluster("empty.mesos");
    async function complete(typed: string, label: string): Promise<void> {
      await page.keyboard.type(typed);
      await until(page.locator(".suggest-widget .focused", { hasText: label }), () => press("Control+Space"));
      const pictures = process.env["SCREENSHOTS"];
      if (pictures !== undefined) await page.screenshot({ path: join(pictures, `completion of ${typed}.png`) });
      await press("Enter");
    }
    await page.locator(".view-lines").first().click();
    await complete("zoo", "cluster with a ZooKeeper ensemble");
    await press("Tab", "Tab", "Tab", "Tab");
    await page.keyboard.insertText("10.0.0.[1..3]");
    await press("Tab", "Tab");
    await page.keyboard.insertText("10.30.0.0/24");
    await press("Tab");
    await page.keyboard.insertText("10.9.0.0/24");
    await press("Escape", "Control+Home", "ArrowDown", "ArrowDown", "End");
    await press("ArrowLeft", "ArrowLeft", "Space", "Space");
    await complete("open_fi", "open_files");
    await page.keyboard.insertText("4096");
    await press("Escape", "End", "ArrowLeft", "ArrowLeft", "Space");
    await complete("MemoryMa", "MemoryMax");
    await page.keyboard.insertText("8GB");
    await press("Escape", "End", "Enter");
    await page.keyboard.insertText("masters on m*");
    await until(page.locator(".action-widget", { hasText: "Declare `node m" }), () => press("Escape", "Control+."));
    await until(page.locator(".action-widget .focused", { hasText: "Declare" }), () => press("ArrowDown"));
    await press("Enter");
    await expectVisible(page.locator(".view-line", { hasText: /node\sm\[1/ }));
    await press("Control+Home", "ArrowDown", "ArrowDown", "End");
    await page.keyboard.insertText("10.0.1.[1..3]");
    await press("Escape", "Control+End", "ArrowLeft", "ArrowLeft", "ArrowLeft");
    await page.keyboard.insertText(", masters");
    await press("Control+s");
    await expect.poll(() => readFileSync(join(folder, "empty.mesos"), "utf8"), { timeout: 30_000 })
      .toBe(`cluster zk { os = debian13  firewall = nftables }
node zk[1..3] at 10.0.0.[1..3]
node m[1..3] at 10.0.1.[1..3]
ensemble main on zk* { packaging = tarball  version = 3.9.7 service { open_files = 4096  MemoryMax = 8GB } }
masters on m*
client app at 10.30.0.0/24 { zk = main/app }
client operators at 10.9.0.0/24 { uses = [main, masters] }`);
    await page.locator(".squiggly-error").waitFor({ state: "detached" });
  });

  it("shows the files of a role, and where each line came from", async () => {
    await openCluster("files.mesos");
    await until(item("quorum"), () => page.getByText("3 nodes, 10 files each").last().click());
    await until(page.getByText("a majority of 3 masters"), () => item("quorum").click());
    // The cursor is in the file.
    await until(page.getByRole("tab", { name: "files.mesos" }).nth(1), () => press("F12"));
    await expectVisible(page.getByText("Ln 12, Col 12"));
  });

  it("keeps the lenses while the file has a syntax error", async () => {
    await openCluster("typing.mesos");
    await page.getByText("3 nodes, 11 files each").first().waitFor();
    await line("/var/lib/mesos").click();
    await press("End");
    await page.keyboard.type(" =");
    await expectVisible(page.getByText("3 nodes, 11 files each (last valid version)").first());
  });

  it("draws the cluster next to the source", async () => {
    await openCluster("picture.mesos");
    const picture = page.frameLocator("iframe.webview").frameLocator("iframe");
    await until(page.locator("iframe.webview").first(), () =>
      page.getByRole("button", { name: "Preview Cluster" }).click(),
    );
    await picture.getByText("tolerates losing 1 of master1–3").first().waitFor();
    await line("node slave").click();
    await press("End");
    await page.keyboard.type("\nnode spare at 10.0.0.99");
    await expectVisible(picture.getByText("spare").first());
  });

  it("marks the services that are down, on request", async () => {
    await openCluster("down.mesos");
    const answer = page.getByText("zookeeper on m1 is unavailable at 127.9.9.1:2181: connection refused");
    await until(answer, () => runCommand("Check Cluster Status"));
    await expectVisible(answer);
  });
});
