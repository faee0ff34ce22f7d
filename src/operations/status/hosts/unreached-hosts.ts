// Determines the health of services whose hosts SSH can't reach, by asking their peers, or else by probing them directly.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { quoteShell } from "../../../compiler/generate/quote/shell.ts";
import type { Node } from "../../../compiler/model/cluster.ts";
import { groupBy } from "../../../support/group-by.ts";
import { TextUnknown } from "../../../support/secret.ts";
import { openHostConnection, type Relay } from "../probe/host-connection.ts";
import { emptyProbeResult, type ProbeResult } from "../probe/probe-result.ts";
import type { LiveService } from "../probe/service.ts";
import { isHealthy, type ServiceStatus } from "../status.ts";

export interface Unreached {
  /** The names of the nodes. */
  readonly nodes: ReadonlySet<string>;
  /** Behind a jump host, a node's address can lead to a different host from here. */
  readonly hasJumpHost: boolean;
}

/** A peer that is asked whether it can connect to a service. */
interface Question {
  readonly status: ServiceStatus;
  readonly peer: Node;
}

interface Answer extends Question {
  /** `accepted`, `refused` or `unknown`, as `connection` in the host's script prints it. */
  readonly outcome: string;
}

/** A peer tries all its connections at once, so their number is limited. Any further services stay unknown. */
const maxQuestions = 50;
/** Linux takes three seconds to report that a host on its network doesn't respond. */
const minSeconds = 4;

export async function withUnreachedHosts(
  services: readonly ServiceStatus[],
  { nodes, hasJumpHost }: Unreached,
  relays: ReadonlyMap<Node, Relay>,
  probe: (service: LiveService) => Promise<ProbeResult>,
  milliseconds: number,
): Promise<readonly ServiceStatus[]> {
  const isUnreached = ({ service }: ServiceStatus): boolean => nodes.has(service.node.name);
  const reached = services.filter(({ service }) => relays.has(service.node));
  const questions = services.filter(isUnreached).flatMap((status) => questionsAbout(status, reached));
  const asked = [...groupBy(questions, ({ peer }) => relays.get(peer))];
  const answers = await Promise.all(
    asked.map(([relay, relayQuestions]) => ask(relay, relayQuestions.slice(0, maxQuestions), milliseconds)),
  );
  const byNode = groupBy(answers.flat(), ({ status }) => status.service.node);

  const resolve = async (status: ServiceStatus): Promise<ServiceStatus> => {
    const { node, desired, endpoint } = status.service;
    const ofHost = byNode.get(node) ?? [];
    if (ofHost.length > 0 && ofHost.every(({ outcome }) => outcome === "unknown")) {
      const peers = formatList([...new Set(ofHost.map(({ peer }) => peer.name))]);
      const why = `the host is down or cut off: ${peers} can't connect to it`;
      return { ...status, probe: { ...emptyProbeResult, state: "down", why } };
    }
    const answer = ofHost.find((each) => each.status === status && each.outcome !== "unknown");
    const relay = answer && relays.get(answer.peer);
    if (endpoint === undefined || (relay === undefined && (hasJumpHost || ofHost.length > 0))) return status;
    // A peer doesn't verify the service's certificate, so it gets no credentials to send.
    const service: LiveService =
      relay === undefined
        ? status.service
        : {
            ...status.service,
            clientCertificates: [],
            connectOnHost: (at) => openHostConnection(desired.name, { ...at, credentials: "" }, relay),
          };
    try {
      return { ...status, service, probe: await probe(service) };
    } catch (error) {
      if (error instanceof TextUnknown) return status;
      throw error;
    }
  };
  return Promise.all(services.map(async (status) => (isUnreached(status) ? resolve(status) : status)));
}

/** Two peers that connect to the service in normal operation, so that no firewall blocks them. Healthy peers are preferred. */
function questionsAbout(status: ServiceStatus, reached: readonly ServiceStatus[]): readonly Question[] {
  const { role } = status.service.member;
  if (role.kind === "framework" || portOf(status) === undefined) return [];
  return reached
    .filter(({ service: { member } }) =>
      role.kind === "agents" ? member.role.kind === "masters" : member.role === role,
    )
    .filter(({ service }) => !service.member.observer)
    .toSorted((left, right) => Number(isHealthy(right) === true) - Number(isHealthy(left) === true))
    .slice(0, 2)
    .map(({ service }) => ({ status, peer: service.node }));
}

function portOf({ service }: ServiceStatus): { readonly host: string; readonly port: number } | undefined {
  const { role } = service.member;
  if (role.kind !== "ensemble") return service.endpoint;
  const server = role.servers.find(({ member }) => member === service.member);
  return server && { host: server.host, port: server.electionPort };
}

/** Omits the questions that the peer hasn't answered. */
async function ask(relay: Relay, questions: readonly Question[], milliseconds: number): Promise<readonly Answer[]> {
  const seconds = Math.max(minSeconds, Math.ceil(milliseconds / 1000));
  const calls = questions.map(({ status }, index) => {
    const { host = "", port = 0 } = portOf(status) ?? {};
    return `echo "peer ${index} $(connection ${quoteShell(host)} ${port})" &\n`;
  });
  const output = await relay(`probe_seconds=${seconds}\ncommand -v timeout && {\n${calls.join("")}wait\n}\n`, seconds);
  const text = "reason" in output ? "" : output.stdout.toString();
  return questions.flatMap((question, index) => {
    const [, outcome] = new RegExp(`^peer ${index} (\\w+)$`, "m").exec(text) ?? [];
    return outcome === undefined ? [] : { ...question, outcome };
  });
}
