/** What guides put into /usr/bin and /dev/shm lies there beside the lab's own programs and devices. */
import { describe, expect, it } from "vitest";
import { missing, needs, sh } from "./quorum-lab.ts";

describe.skipIf(missing.length > 0)(`what is put among a host's own files${needs}`, { timeout: 90_000 }, () => {
  it("is listed, runs and can be removed; a release of etcd is the version that it says", async () => {
    const script = String.raw`set -e
      printf '#!/bin/sh\necho hello $1\n' > /usr/bin/greet; chmod +x /usr/bin/greet
      greet you; which greet; find /usr/bin -name 'gre*' | sort; rm /usr/bin/greet; test ! -e /usr/bin/greet
      mkdir -p /dev/shm/etcd; touch /dev/shm/etcd/a; ls /dev/shm/etcd
      curl -sL https://github.com/etcd-io/etcd/releases/download/v3.6.4/etcd-v3.6.4-linux-amd64.tar.gz | tar xz
      rm /usr/local/bin/etcd*; mv etcd-v3.6.4-linux-amd64/etcd* /usr/bin
      etcdutl version | head -1`;
    const lines = ["hello you", "/usr/bin/greet", "/usr/bin/greet", "/usr/bin/grep", "a", "etcdutl version: 3.6.4"];
    expect(await sh(script, "--members", "1")).toEqual({ code: 0, out: `${lines.join("\n")}\n`, err: "" });
  });
});
