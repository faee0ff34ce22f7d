// The HTML page has the right addresses, and details for everything in the diagram.
import { expect, test } from "vitest";
import { clusterPage } from "../../../../src/surfaces/graph/cluster-page.ts";
import { analysisOf } from "../../../helpers/analyze.ts";

const clusterFile = `cluster c
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3] { admin.serverPort = 8088 }
masters on m[1..3] { environment { LIBPROCESS_SSL_ENABLED = true } }
framework marathon on m[1..2] { http_port = 8081 }
`;
const page = clusterPage(analysisOf(clusterFile)) ?? "";

test.each(["http://10.0.0.2:8088/commands", "https://10.0.0.3:5050/", "http://10.0.0.1:8081/"])("%s", (url) => {
  expect(page).toContain(`<a href="${url}" rel="noreferrer">`);
});

test("IPv6 addresses are in brackets", () => {
  const text = clusterPage(analysisOf(clusterFile.replace("10.0.0.[1..3]", "2001:db8::[1..3]")));
  expect(text).toContain('href="http://[2001:db8::1]:8081/"');
});

test("the settings for clients are listed", () => {
  expect(page).toContain("zookeeper.connect=10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/kafka\n");
});

test("every link in the page leads to details", () => {
  const links = [...page.matchAll(/href="#([^"]+)"/g)].map(([, id]) => id);
  const details = [...page.matchAll(/<article id="([^"]+)"/g)].map(([, id]) => id);
  expect(links.length).toBeGreaterThan(5);
  expect(links.sort()).toEqual(details.sort());
});
