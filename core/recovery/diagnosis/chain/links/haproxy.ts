/** HAProxy in front of the API servers. Each backend is asked directly, as HAProxy's own check would ask it. */
import type { Evidence } from "../../../../contract/diagnosis/report.ts";
import { addressOf, type Answer, webAnswer, works } from "../model/answers.ts";
import type { Component } from "../model/component.ts";
import { type ExaminedHost, isInUse, type Outcome, waitingFor, working } from "../model/examined-host.ts";
import { placeOf } from "../model/host-facts.ts";
import type { Kubeconfig } from "../model/kubeconfig.ts";
import { journalOf, quoted } from "../model/log-lines.ts";
import { apiPortOf, serverAnswers } from "./clients.ts";
import { reportFailure, startProblem } from "./failure.ts";
import { closedPort } from "./firewall.ts";
import { editAndApply, examineOther } from "./fixes.ts";

const API_PORT = 6443;

interface Directive {
  readonly words: readonly string[];
  readonly line: Evidence;
}

/** The directives of one frontend and its backend, after those of `defaults`. */
class Route {
  constructor(readonly directives: readonly Directive[]) {}

  all(...start: string[]): Directive[] {
    return this.directives.filter(({ words }) => start.every((word, at) => words[at] === word));
  }
}

function routesOf(host: ExaminedHost, haproxy: Component): Route[] {
  const sections: Directive[][] = [];
  for (const line of host.facts.linesWith(
    haproxy.files.filter(({ file }) => file.endsWith(".cfg")),
    /\S/,
  )) {
    const words = line.text.replace(/\s#.*/, "").split(/\s+/);
    if (/^(?:global|defaults|frontend|backend|listen|resolvers|userlist)$/.test(words[0]!)) sections.push([]);
    sections.at(-1)?.push({ words, line });
  }
  const named = (kind: string, name?: string): Directive[] =>
    sections.filter(([head]) => head!.words[0] === kind && (name === undefined || head!.words[1] === name)).flat();
  return sections
    .filter(([head]) => ["frontend", "listen"].includes(head!.words[0]!))
    .map(
      (front) =>
        new Route([
          ...named("defaults"),
          ...front,
          ...named("backend", front.find(({ words }) => /^default.backend$/.test(words[0]!))?.words[1] ?? ""),
        ]),
    );
}

const portIn = ({ words }: Directive, at: number): number => Number(/:(\d+)$/.exec(words[at] ?? "")?.[1]);

/** @returns undefined if no HAProxy on this host serves the control plane */
export function checkHaproxy(host: ExaminedHost, kubeconfig: Kubeconfig | undefined): Outcome | undefined {
  const { facts } = host;
  const haproxy = host.get("haproxy");
  if (haproxy === undefined) return undefined;
  const port = kubeconfig && addressOf(kubeconfig.server).port;
  const routes = routesOf(host, haproxy);
  const bound = routes.find((one) => one.all("bind").some((bind) => portIn(bind, 1) === port));
  const route = bound ?? routes.find((one) => one.all("server").some((server) => portIn(server, 2) === API_PORT));
  if (route === undefined) return undefined;
  if (haproxy.state === "failing") {
    const isOff =
      haproxy.unit !== undefined &&
      !isInUse(haproxy.unit) &&
      works(kubeconfig?.answer) &&
      host.get("keepalived")?.runs !== true;
    if (isOff)
      return void host.warn("HAProxy is set up for the API servers on this host, but is stopped and disabled.");
    const outcome = startProblem(host, haproxy);
    if (outcome === undefined) reportFailure(host, haproxy);
    return outcome;
  }
  const report = (summary: string, { line }: Directive, change: string, ...seen: Evidence[]): undefined =>
    void host.report({
      link: "endpoint",
      id: "load-balancer-wrong",
      summary,
      place: placeOf(line),
      evidence: [line, ...seen],
      fix: editAndApply(haproxy, line, change),
    });
  const [bind] = route.all("bind");
  const failed = kubeconfig?.answer?.failure === undefined ? [] : [kubeconfig.answer.evidence];
  const isEndpoint =
    kubeconfig !== undefined &&
    (facts.isOwnAddress(addressOf(kubeconfig.server).host) || host.get("keepalived") !== undefined);
  const isNewer = bind !== undefined && bind.line.ageSeconds! <= (kubeconfig?.lineOf("server").ageSeconds ?? 0);
  const apiServer = host.get("kube-apiserver");
  if (
    bound === undefined &&
    bind !== undefined &&
    isEndpoint &&
    isNewer &&
    port !== (apiServer && apiPortOf(apiServer))
  )
    return report(
      `HAProxy does not listen on port ${port!}, which clients use.`,
      bind,
      `give it the port ${port!}.`,
      kubeconfig.lineOf("server"),
      ...failed,
    );
  const address = /^(.*):\d+$/.exec(bind?.words[1] ?? "")?.[1] ?? "";
  if (
    bind !== undefined &&
    isEndpoint &&
    route.all("bind").length === 1 &&
    /^[\d.]+$/.test(address) &&
    !["0.0.0.0", addressOf(kubeconfig.server).host].includes(address) &&
    bound !== undefined
  )
    return report(
      `HAProxy listens only at ${address}, and not at ${addressOf(kubeconfig.server).host}, which clients use.`,
      bind,
      "bind it to that address, or to `*`.",
      ...failed,
    );
  const closed = bind && closedPort(facts, kubeconfig && addressOf(kubeconfig.server).host, portIn(bind, 1));
  if (closed !== undefined) return void host.report({ link: "endpoint", ...closed });
  const mode = route.all("mode").at(-1);
  if (mode?.words[1] === "http" && !bind?.words.includes("ssl"))
    return report(
      "HAProxy expects plain HTTP, but clients speak TLS to the API servers.",
      mode,
      "set `mode tcp`.",
      ...failed,
    );
  return checkBackends(host, route, report);
}

type Report = (summary: string, directive: Directive, change: string, ...seen: Evidence[]) => undefined;

function checkBackends(host: ExaminedHost, route: Route, report: Report): Outcome | undefined {
  const { facts } = host;
  const defaults = route.all("default-server");
  const check = [...route.all("option", "httpchk"), ...route.all("http-check", "send")].findLast(({ words }) =>
    words.some((word) => word.startsWith("/")),
  );
  const path = check?.words.find((word) => word.startsWith("/"));
  const asked = (server: Directive, wanted: string): Answer | undefined =>
    facts.seen
      .all("backend", server.words[2]!)
      .map(webAnswer)
      .find(({ target }) => target === `https://${server.words[2]!}${wanted}`);
  const backends = route.all("server").flatMap((server) => {
    const ready = asked(server, "/readyz");
    const options = [...defaults.flatMap(({ words }) => words), ...server.words];
    return ready === undefined
      ? []
      : { server, ready, options, isOwn: facts.isOwnAddress(addressOf(server.words[2]!).host) };
  });
  if (backends.length === 0) return host.unknown();
  const up = backends.filter(({ ready }) => ready.status > 0 && ready.status < 500);
  const down = backends.filter((one) => !up.includes(one));
  const logged = journalOf(facts, "haproxy")
    .filter(({ text }) => text.includes(" is DOWN"))
    .slice(-1)
    .map((line) => quoted(facts, line));
  const apiServer = host.get("kube-apiserver");
  const port = apiServer?.state === "working" ? apiPortOf(apiServer) : API_PORT;
  const wrong = down.find(
    ({ server, ready, isOwn }) =>
      ready.failure === "name" ||
      (ready.status === 0 &&
        (portIn(server, 2) !== port ||
          (isOwn && apiServer?.state === "working" && /connect/i.test(ready.evidence.text)))),
  );
  if (wrong !== undefined)
    return report(
      `HAProxy sends requests to ${wrong.server.words[2]!}, where no API server listens.`,
      wrong.server,
      `give each server the address of an API server, with the port ${port}.`,
      wrong.ready.evidence,
    );
  const isChecked = ({ options }: { options: readonly string[] }): boolean =>
    options.findLast((word) => /^(?:no-)?check$/.test(word)) === "check";
  const optionLine = (server: Directive): Directive => defaults.at(-1) ?? server;
  for (const backend of up.filter(isChecked)) {
    const { server, options } = backend;
    if (route.all("option", "httpchk").length > 0 && !options.includes("check-ssl") && !options.includes("ssl"))
      return report(
        "HAProxy checks the API servers with plain HTTP, so it marks all of them as down.",
        optionLine(server),
        "add `check-ssl verify none`.",
        ...logged,
      );
    const answer = path === undefined ? undefined : asked(server, path);
    const expected = route.all("http-check", "expect", "status").at(-1);
    if (answer === undefined || !works(backend.ready)) continue;
    if (
      expected !== undefined &&
      /^\d+$/.test(expected.words[3] ?? "") &&
      Number(expected.words[3]) !== answer.status &&
      works(answer)
    )
      return report(
        `HAProxy's health check expects the status ${expected.words[3]!}, but the API servers answer ${answer.status}.`,
        expected,
        "expect the status 200.",
        ...logged,
      );
    if (expected === undefined || Number(expected.words[3]) !== answer.status)
      if (!works(answer) && answer.status > 0 && answer.status < 500)
        return report(
          `HAProxy's health check asks for ${path!}, which the API servers refuse, so it marks them as down.`,
          check!,
          "ask for /readyz.",
          answer.evidence,
          ...logged,
        );
  }
  const unchecked = down.find((one) => !isChecked(one));
  if (unchecked !== undefined && up.length > 0)
    report(
      `HAProxy does not check its servers, so it sends requests to ${unchecked.server.words[2]!}, which is down.`,
      optionLine(unchecked.server),
      "turn on `check` for each server.",
      unchecked.ready.evidence,
    );
  const refusing = serverAnswers(host).filter(({ failure }) => failure === "certificate" || failure === "unauthorized");
  // This host's own certificates can be why the others refuse it.
  const isRefused = ({ words }: Directive): Answer | undefined =>
    host.findings.some(({ link }) => link === "certificates")
      ? undefined
      : refusing.find(({ target }) => target === words[2]);
  const failing = backends.flatMap((one) => {
    const answer = down.includes(one) ? one.ready : isRefused(one.server);
    return answer === undefined || one.isOwn ? [] : { name: addressOf(one.server.words[2]!).host, answer };
  });
  const names = new Intl.ListFormat("en").format(failing.map(({ name }) => name));
  if (failing.length > 0)
    host.report({
      link: "endpoint",
      id: "backend-down",
      summary: `Behind the load balancer, requests to the API server of ${names} fail.`,
      place: names,
      evidence: failing.map(({ answer }) => answer.evidence),
      isElsewhere: true,
      fix: [examineOther(names)],
    });
  return up.length === 0 ? waitingFor("api-server") : working(`${up.length} of ${backends.length} backends`);
}
