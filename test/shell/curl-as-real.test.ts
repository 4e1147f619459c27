/**
 * Compares the hosts' curl and wget with the system's, as health checks and installers use them, against a local test
 * server.
 */
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { smallWorld } from "../../core/userland/testing/small-world.ts";
import { difference, hasBash, inBash, inLab, missingPrograms } from "./corpus/both-shells.ts";

const SHOWN = ["accept", "authorization", "content-type", "cookie", "referer", "x-a", "x-b"];
/** Request counts, by a key that the script chooses. */
const tries = new Map<string, number>();

const answer: RequestListener = (request, response) => {
  const [, what = "", word = ""] = request.url!.split(/[/?]/);
  const send = (status: number, body: string, headers = {}): void =>
    void response
      .writeHead(status, {
        "Content-Type": "text/plain",
        "Content-Length": Buffer.byteLength(body),
        Connection: "close",
        ...headers,
      })
      .end(body);
  response.sendDate = false;
  void text(request).then((body) => {
    const headers = SHOWN.flatMap((name) =>
      name in request.headers ? `${name}: ${String(request.headers[name])}\n` : [],
    );
    if (what === "echo") return send(200, `${request.method} ${request.url}\n${headers.join("")}${body}\n`);
    if (what === "told") return send(200, `${String(request.headers[word]).replace(/:\d+$/, "")}\n`);
    if (what === "moved") return send(Number(word), "moved\n", { Location: "/echo" });
    if (what === "circle") return send(302, "", { Location: "/circle" });
    if (what === "status") return send(Number(word), word === "204" ? "" : `{"health":"${word === "200"}"}\n`);
    if (what === "second")
      return tries.set(word, (tries.get(word) ?? 0) + 1).get(word) === 1 ? send(503, "not yet\n") : send(200, "now\n");
    // a watch
    response.write("first\n");
    if (word === "ends") setTimeout(() => response.end("second\n"), 5500);
  });
};

const SCRIPTS: Readonly<Record<string, string>> = {
  "data in all its forms": `printf 'a b\\nc\\n' > f; curl -sd '{"key":"Zm9v"}' $U/echo; curl -s -d a=1 --data b=2 -d @f $U/echo; curl -s --data-binary @f --data-raw @f $U/echo
    curl -s --data-urlencode 'q=up{job="etcd"} > (0)' --data-urlencode n@f $U/echo; curl -sG -d a=1 $U/echo?b=2; echo '{}' | curl -s --json @- $U/echo; curl -sT f $U/echo`,
  headers: `printf 'X-A: 1\\nX-B: 2\\n' > h; curl -s -H @h -H 'Accept:' -H 'Content-Type: application/json' -XPUT -d 1 $U/echo; curl -su root:pw -e here -b a=1 $U/echo
    curl -s --oauth2-bearer token $U/echo; curl -sA probe $U/told/user-agent`,
  "error responses": `curl -s $U/status/503; curl -fsS -w '%{http_code} %{exitcode}\\n' -o f $U/status/503; echo $?; curl -s --fail-with-body $U/status/404; echo $?`,
  "output options": `curl -so a -o b $U/status/200 $U/status/204 $U/echo; curl -sO $U/status/200; curl -s --create-dirs -o d/e/f $U/echo; curl -s --output-dir d -O $U/echo
    curl -sD h -o /dev/null $U/status/200; curl -sD - $U/status/200; curl -si $U/status/200; curl -sI $U/status/200; curl -so no/such $U/echo; echo $?`,
  redirections: `curl -s $U/moved/302; curl -sL -w '%{num_redirects}\\n' $U/moved/302; curl -sLd a $U/moved/303 | head -1; curl -sLd a $U/moved/307; curl -sIL $U/moved/301 | grep HTTP
    curl -sSL --max-redirs 3 $U/circle; echo $?`,
  "--write-out": `curl -so /dev/null -d ab -w '%{http_code}\\t%{content_type} %{size_download} %{size_upload} %{remote_ip} %{url_effective} 100%%\\n' $U/status/200
    curl -so /dev/null -w '%{time_connect} %{time_starttransfer} %{time_total}\\n' $U/echo | awk '{ print ($1 > 0 && $1 <= $2 && $2 <= $3) }'`,
  "--retry": `curl -fs --retry 2 $U/second/a$$$RANDOM; curl -s --retry 1 -o f $U/second/b$$$RANDOM; curl -fs --retry 3 $U/status/404; echo $?`,
  timeouts: `curl -sN --connect-timeout 5 $U/watch/ends; echo $?; curl -sN -m 1 -o /dev/null $U/watch; echo $?`,
  "--resolve, and options that have no effect here": `curl -s --resolve "etcd.example:\${U##*:}:127.0.0.1" "http://etcd.example:\${U##*:}/told/host"
    curl -gs4 --noproxy '*' --proto =http --tlsv1.2 --no-progress-meter --url $U/status/200`,
  wget: `wget -qO- $U/status/200; wget -qP d/e $U/status/200; wget -qO- $U/status/503; echo $?; wget -q --spider $U/status/200; echo $?
    wget -qO- --header 'X-A: 1' --post-data a=1 $U/echo; wget -qO- -U probe $U/told/user-agent; wget -qSO /dev/null $U/status/200 2>&1 | awk '/HTTP/ { print $2 }'`,
};

describe.skipIf(!hasBash)("curl and wget match the system's (needs bash, curl and wget)", () => {
  const world = smallWorld();
  const server = createServer(answer);
  beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
  afterAll(() => {
    world.remove();
    server.close().closeAllConnections();
  });

  for (const [title, lines] of Object.entries(SCRIPTS)) {
    (missingPrograms(lines).length > 0 ? it.skip : it.concurrent)(title, async () => {
      const script = `U=http://127.0.0.1:${(server.address() as AddressInfo).port}\n${lines}\n`;
      expect(difference(...(await Promise.all([inBash(script), inLab(world, script)])))).toBe("");
    });
  }
});
