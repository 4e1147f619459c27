/**
 * Compares our `kubeadm init --dry-run` with the upstream one, using the same configuration: output, files and objects
 * must match. A dry run writes only to one directory.
 */
import { spawnSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

const program = join(dirname(process.env["PEER_KUBE_APISERVER"] ?? "/none/none"), "kubeadm");
const CONFIG = join(import.meta.dirname, "kubeadm-config.yaml");
const INIT = ["init", "--dry-run", "--skip-phases", "preflight", "--config"];

const PATCHES = {
  "kube-scheduler.yaml":
    "spec:\n  containers:\n    - name: kube-scheduler\n      resources: { requests: { memory: 64Mi } }\n",
  "kube-apiserver0+json.json": '[{"op": "add", "path": "/spec/containers/0/command/-", "value": "--v=2"}]',
  "kubeletconfiguration+merge.yaml": "maxPods: 50\n",
};

interface Run {
  readonly said: string;
  readonly directory: string;
}

describe.skipIf(!existsSync(program) || !isBuilt)(
  "Kubernetes' own kubeadm beside ours (PEER_KUBE_APISERVER, with kubeadm beside it; npm run build)",
  () => {
    const hosts = new EmptyHosts();
    let runs: readonly [own: Run, ours: Run];

    const real = (...args: string[]): string => {
      const env = { HOME: hosts.directory, KUBEADM_INIT_DRYRUN_DIR: join(hosts.directory, "dry") };
      const { stdout, stderr, status } = spawnSync(program, args, { env, cwd: hosts.directory, encoding: "utf8" });
      return status === 0 ? stdout : `${stdout}${stderr}(status ${status})`;
    };
    /** Expects the same result from both runs. */
    const alike = (take: (run: Run) => unknown): void => expect(take(runs[1])).toEqual(take(runs[0]));
    const file = ({ directory }: Run, name: string): string => readFileSync(join(directory, name), "utf8");
    /**
     * Normalizes the expected differences: a dry run's directory has a random name, two flags have other names in the
     * lab's etcd version, and the local computer is not called m1.
     */
    const plain = (text: string): string =>
      text
        .replaceAll(runs[0].directory, "FOLDER")
        .replace(/\/etc\/kubernetes\/tmp\/kubeadm-init-dryrun\d+/g, "FOLDER")
        .replace(/sha256:[0-9a-f]{64}/g, "HASH")
        .replace(/etcd:3\.\d+\.\d+-0/, "etcd:VERSION")
        .replace(
          /^.*--(experimental-)?(initial-corrupt-check=|feature-gates=InitialCorruptCheck=|watch-progress-notify-interval=).*\n/gm,
          "",
        )
        .replace(" --hostname-override=m1", "");

    beforeAll(async () => {
      await hosts.start(1);
      const { files } = hosts.lab.machine("m1");
      mkdirSync(join(hosts.directory, "dry"));
      writeFileSync(files.real("/root/config.yaml"), readFileSync(CONFIG));
      for (const directory of [hosts.directory, files.real("/root")]) {
        mkdirSync(join(directory, "patches"));
        for (const [name, text] of Object.entries(PATCHES)) writeFileSync(join(directory, "patches", name), text);
      }
      const output = await hosts.typed(`kubeadm ${INIT.join(" ")} config.yaml`);
      const directory = files.real(/"(\/etc\/kubernetes\/tmp\/[^"/]+)"/.exec(output)?.[1] ?? output);
      runs = [
        { said: real(...INIT, CONFIG), directory: join(hosts.directory, "dry") },
        { said: output, directory },
      ];
    }, 120_000);
    afterAll(() => hosts.close());

    it("they print the same steps and the same final message", () => {
      expect(runs[0].said).toContain("Your Kubernetes control-plane has initialized successfully!");
      alike(({ said: output }) =>
        plain(output)
          .split("\n")
          .filter((line) => /^\[(?!dryrun)[a-z-]+\]/.test(line)),
      );
      alike(({ said: output }) => plain(output).slice(plain(output).indexOf("Your Kubernetes")));
    });

    it("they write the same files", () => {
      alike(({ directory }) => readdirSync(directory, { recursive: true }).sort());
    });

    it.each([
      "kube-apiserver.yaml",
      "kube-controller-manager.yaml",
      "kube-scheduler.yaml",
      "etcd.yaml",
      "config.yaml",
      "kubeadm-flags.env",
    ])("%s is the same", (name) => {
      // CA directories are mounted only if the local computer has them, and a resolver is configured only if it runs
      const ofMachine = /ca-certificates|etc-pki/;
      alike((run) =>
        JSON.parse(
          JSON.stringify(parse(plain(file(run, name))), (key, value: unknown) =>
            key === "resolvConf"
              ? undefined
              : key.startsWith("volume") && Array.isArray(value)
                ? value.filter((one: { name: string }) => !ofMachine.test(one.name))
                : value,
          ),
        ),
      );
    });

    it("certificates have the same subjects, issuers, names, usages and lifetimes", () => {
      const facts = (pem: string | Buffer): unknown => {
        const { subject, issuer, subjectAltName, keyUsage, ca, validTo } = new X509Certificate(pem);
        return {
          subject,
          issuer,
          subjectAltName,
          keyUsage,
          ca,
          days: Math.round((Date.parse(validTo) - Date.now()) / 86_400_000),
        };
      };
      const names = (readdirSync(runs[0].directory, { recursive: true }) as string[]).sort();
      alike((run) => names.filter((name) => name.endsWith(".crt")).map((name) => [name, facts(file(run, name))]));
      alike((run) =>
        names
          .filter((name) => name.endsWith(".conf"))
          .map((name) => {
            const text = file(run, name);
            return [
              text.replace(/-data: \S+/g, ""),
              facts(Buffer.from(/client-certificate-data: (\S+)/.exec(text)![1]!, "base64")),
            ];
          }),
      );
    });

    it("they would create the same objects and grant the same permissions", () => {
      const objects = ({ said: output }: Run): { kind: string; metadata: { name: string } }[] =>
        [...output.matchAll(/action CREATE .*\n\[dryrun\] Attached object:\n((?:(?!\[).*\n)+)/g)].map(
          (match) => parse(match[1]!) as never,
        );
      expect(objects(runs[0]).length).toBeGreaterThan(20);
      alike((run) =>
        objects(run)
          .map(({ kind, metadata }) => `${kind} ${metadata.name}`)
          .sort(),
      );
      alike((run) =>
        objects(run).flatMap((one) =>
          one.kind.includes("Role")
            ? [
                JSON.parse(
                  JSON.stringify(one, (key, value: unknown) =>
                    key === "creationTimestamp" || key === "apiGroup" ? undefined : value,
                  ),
                ) as unknown,
              ]
            : [],
        ),
      );
    });

    it("defaults and images are the same", async () => {
      for (const words of [
        "config print init-defaults",
        "config print join-defaults",
        "config images list --kubernetes-version v1.32.3",
      ]) {
        // ignore the host name
        const same = (text: string): string => plain(text).replace(/^ {2}name: .*$/m, "");
        expect(same(await hosts.typed(`kubeadm ${words}`)), words).toBe(same(real(...words.split(" "))));
      }
    });
  },
);
