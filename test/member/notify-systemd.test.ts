/**
 * Compares our READY=1 notification to systemd with real etcd's. python3 reads the socket, because Node.js has no Unix
 * datagram sockets.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { realEtcd } from "../peers/harness/programs.ts";

vi.setConfig({ testTimeout: 120_000 });

function works(program: string): boolean {
  try {
    execFileSync(program, ["--version"], { stdio: "ignore" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
    throw error;
  }
}

const absent = ["python3", "systemd-notify"]
  .filter((program) => !works(program))
  .map((program) => `needs ${program}: apt-get install ${program === "python3" ? program : "systemd"}`);

/** Prints "bound", then the received datagram as one line. */
const listener = `
import socket, sys
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(sys.argv[1])
print("bound", flush=True)
print(s.recv(4096).decode().replace("\\n", " "), flush=True)
`;

describe.skipIf(absent.length > 0)(
  `readiness for systemd (${absent.join("; ") || "with python3 and systemd-notify"})`,
  () => {
    let cluster: ClusterProcesses;
    beforeEach(async () => {
      cluster = await ClusterProcesses.create();
    });
    afterEach(async () => {
      vi.unstubAllEnvs();
      await cluster.end();
    });

    it.each([["ours", false] as const, ...(realEtcd === undefined ? [] : [["a real etcd", true] as const])])(
      "%s sends READY=1 once it serves clients",
      async (_whose, real) => {
        const path = join(cluster.directory, "notify");
        const python = spawn("python3", ["-c", listener, path], { stdio: ["ignore", "pipe", "inherit"] });
        try {
          let heard = "";
          python.stdout.on("data", (chunk: Buffer) => (heard += chunk.toString()));
          while (!heard.includes("bound\n")) await once(python.stdout, "data");
          vi.stubEnv("NOTIFY_SOCKET", path);
          const member = await cluster.add("m1", { real });
          await member.start(`m1=${member.peerUrl}`, "new");
          await once(python, "exit");
          expect(heard.split("\n")[1]).toMatch(/^READY=1( |$)/);
          await member.healthy();
          if (!real) await member.said(/successfully notified init daemon/);
        } finally {
          python.kill("SIGKILL");
        }
      },
    );

    it("a missing socket is logged and is not fatal", async () => {
      vi.stubEnv("NOTIFY_SOCKET", join(cluster.directory, "nobody"));
      await cluster.startNew([false]);
      const [member] = cluster.members;
      await member!.said(/failed to notify systemd for readiness/);
      await member!.healthy();
    });
  },
);
