import { expect, test } from "vitest";
import { containerIn } from "../../../../src/readers/hosts/containers/docker-run.ts";
import { createNodeFiles, storeOf } from "../../../../src/readers/hosts/files/node-files.ts";
import { unknownMarker } from "../../../../src/readers/hosts/syntax/shell-words.ts";

function containerOf(command: string): ReturnType<typeof containerIn> {
  const files = createNodeFiles(storeOf([{ kind: "file", path: "/etc/own.env", content: "# own\nA=1 2\nHOST\n" }]));
  return containerIn(command.split(" "), new Map([["HOST", "m1"]]), files);
}

test("parses options with and without =, with attached values, and combined in one word", () => {
  expect(
    containerOf(
      "sudo docker run -dit -eX=a=b --env=Y=2 -e HOST -e GONE --name zk -v /a/:/b:ro -m 2g zookeeper:3.4 x -e",
    ),
  ).toMatchObject({
    image: "zookeeper:3.4",
    words: ["x", "-e"],
    environment: new Map([
      ["X", "a=b"],
      ["Y", "2"],
      ["HOST", "m1"],
    ]),
    mounts: new Map([["/b", "/a"]]),
    unsupported: ["-m 2g"],
  });
});

test("reads an env file literally", () => {
  expect(containerOf("docker run --env-file /etc/own.env image")?.environment).toEqual(
    new Map([
      ["A", "1 2"],
      ["HOST", "m1"],
    ]),
  );
});

test("doesn't guess the host directory of a named volume", () => {
  const options = "run -v data:/data --mount type=bind,source=/srv/log,target=/log image";
  const mounts = (program: string) => Object.fromEntries(containerOf(`${program} ${options}`)?.mounts ?? []);
  expect(mounts("podman")).toEqual({ "/data": unknownMarker, "/log": "/srv/log" });
  expect(mounts("docker")).toEqual({ "/data": unknownMarker, "/log": "/srv/log" });
});

test("reports ports and networks only if they change how clients connect", () => {
  expect(containerOf("docker run --net host -p 80:80 image")?.unsupported).toEqual([]);
  expect(containerOf("docker run --net=other -p 81:80 image")?.unsupported).toEqual(["--net=other", "-p 81:80"]);
});

test("other commands start no container", () => {
  expect(containerOf("docker compose --file /etc/zookeeper/compose.yaml up")).toBeUndefined();
  expect(containerOf("docker rm run")).toBeUndefined();
});
