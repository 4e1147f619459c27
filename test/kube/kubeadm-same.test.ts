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
import { Packages } from "../../core/userland/packages.ts";
import { currentKubernetes, nextKubernetes } from "../peers/real-kubernetes/releases.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

/** Only the current release uses the default RSA keys, which take seconds to generate. */
const RELEASES = [
  {
    release: `v${currentKubernetes.version}`,
    bin: dirname(process.env["PEER_KUBE_APISERVER"] ?? "/none/none"),
    keys: "",
  },
  { release: `v${nextKubernetes.version}`, bin: nextKubernetes.directory, keys: "ECDSA-P256" },
  { release: "v1.32.3", bin: process.env["PEER_KUBERNETES_1_32"] ?? "/none", keys: "ECDSA-P256" },
];
const CONFIG = readFileSync(join(import.meta.dirname, "kubeadm-config.yaml"), "utf8");
const INIT = ["init", "--dry-run", "--skip-phases", "preflight", "--config", "config.yaml"];

const PATCHES = {
  "kube-scheduler.yaml":
    "spec:\n  containers:\n    - name: kube-scheduler\n      resources: { requests: { memory: 64Mi } }\n",
  "kube-apiserver0+json.json": '[{"op": "add", "path": "/spec/containers/0/command/-", "value": "--v=2"}]',
  "kubeproxydaemonset.yaml": "metadata: { labels: { patched: here } }\n",
  "kubeletconfiguration+merge.yaml": "maxPods: 50\n",
};

interface Run {
  readonly said: string;
  readonly directory: string;
}

const hosts = new EmptyHosts();
beforeAll(() => (isBuilt ? hosts.start(1) : undefined), 60_000);
afterAll(() => (isBuilt ? hosts.close() : undefined));

for (const { release, bin, keys } of RELEASES)
  describe.skipIf(!existsSync(join(bin, "kubeadm")) || !isBuilt)(
    `upstream kubeadm ${release} beside ours (npm run real-kubernetes, PEER_KUBE_APISERVER, PEER_KUBERNETES_1_32; npm run build)`,
    () => {
      const isOld = release === "v1.32.3";
      const home = (): string => join(hosts.directory, release);
      let runs: readonly [own: Run, ours: Run];

      const real = (...args: string[]): string => {
        const env = { HOME: home(), KUBEADM_INIT_DRYRUN_DIR: join(home(), "dry") };
        const { stdout, stderr, status } = spawnSync(join(bin, "kubeadm"), args, {
          env,
          cwd: home(),
          encoding: "utf8",
        });
        return status === 0 ? stdout : `${stdout}${stderr}(status ${status})`;
      };
      /** Expects the same result from both runs. */
      const alike = (take: (run: Run) => unknown): void => expect(take(runs[1])).toEqual(take(runs[0]));
      const file = ({ directory }: Run, name: string): string => readFileSync(join(directory, name), "utf8");
      /**
       * Normalizes the expected differences: a dry run's directory has a random name, and the local computer is not called
       * m1. Upstream 1.32 also installs etcd 3.5, in which two flags have other names, and writes empty preferences.
       */
      const plain = (text: string): string => {
        const usual = text
          .replaceAll(runs[0].directory, "FOLDER")
          .replace(/\/etc\/kubernetes\/tmp\/kubeadm-init-dryrun\d+/g, "FOLDER")
          .replace(/sha256:[0-9a-f]{64}/g, "HASH")
          .replace(/ ?--hostname-override=m1/, "");
        if (!isOld) return usual;
        return usual
          .replace("preferences: {}\n", "")
          .replace(/etcd:3\.\d+\.\d+-0/, "etcd:VERSION")
          .replace(
            /^.*--(experimental-)?(initial-corrupt-check=|feature-gates=InitialCorruptCheck=|watch-progress-notify-interval=).*\n/gm,
            "",
          );
      };

      beforeAll(async () => {
        const host = hosts.lab.machine("m1");
        const { files } = host;
        new Packages(host).change("kubeadm", { release });
        mkdirSync(join(home(), "dry"), { recursive: true });
        const config = `${CONFIG}kubernetesVersion: ${release}\n${keys === "" ? "" : `encryptionAlgorithm: ${keys}\n`}`;
        for (const directory of [home(), files.real("/root")]) {
          writeFileSync(join(directory, "config.yaml"), config);
          mkdirSync(join(directory, "patches"), { recursive: true });
          for (const [name, text] of Object.entries(PATCHES)) writeFileSync(join(directory, "patches", name), text);
        }
        const output = await hosts.typed(`kubeadm ${INIT.join(" ")}`);
        const directory = files.real(/"(\/etc\/kubernetes\/tmp\/[^"/]+)"/.exec(output)?.[1] ?? output);
        runs = [
          { said: real(...INIT), directory: join(home(), "dry") },
          { said: output, directory },
        ];
      }, 120_000);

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
        ...(isOld ? [] : ["instance-config.yaml"]),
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
                plain(text).replace(/-data: \S+/g, ""),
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

      it("the add-ons have the same labels, images and kube-proxy mode", () => {
        alike(({ said }) => said.slice(said.indexOf("name: coredns")).match(/ (image|mode|patched): .*/g));
      });

      // The lab's 1.32 also has a command for the phase wait-control-plane of init.
      it.each([...(isOld ? [] : ["init"]), "join", "reset", "upgrade apply", "upgrade node"])(
        "%s --help lists the same phases",
        async (words) => {
          const phases = (list = ""): string[] | null => list.match(/^( {2}\/)?[a-z-]+/gm);
          const theirs = phases(real(...words.split(" "), "--help").split("```")[1]);
          expect(theirs).toContain("preflight");
          expect(phases(/Phases:\n([^]*?)\n\n/.exec(await hosts.typed(`kubeadm ${words} --help`))?.[1])).toEqual(
            theirs,
          );
        },
      );

      it("defaults and images are the same", async () => {
        for (const words of [
          "config print init-defaults",
          "config print join-defaults",
          `config images list --kubernetes-version ${release}`,
        ]) {
          // ignore the host name
          const same = (text: string): string => plain(text).replace(/^ {2}name: .*$/m, "");
          expect(same(await hosts.typed(`kubeadm ${words}`)), words).toBe(same(real(...words.split(" "))));
        }
      });
    },
  );
