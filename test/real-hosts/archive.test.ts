/**
 * The command-line archive and its image on a control-plane host that has no Node.js, as docs/reference/install.md describes.
 * The archive is built, unless the directory $INSTALLERS has it.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { buildCliArchive, cliArchiveIn, ImageBuilder } from "../installers/cli-archive.ts";
import { describeOnRealHosts } from "./real-hosts.ts";

const WORK = "/var/tmp/archive";
const EXAMPLES = "/opt/quorum-lab-cli/examples";
const BACKUPS = "/var/backups/etcd";
const COLLECTOR = "/var/lib/prometheus/node-exporter";
const METRICS = `${COLLECTOR}/etcd-backup.prom`;
const PASSED = /^quorum_lab_backup_check_success\{.*\} 1$/m;
const IMAGE = "registry.example.com/quorum-lab:test";
const PKI = "/etc/kubernetes/pki/etcd";
/** From the running container, so that nothing is installed. */
const ETCDCTL = `/proc/$(pgrep -xo etcd)/root/usr/local/bin/etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;
const AS_NOBODY = "setpriv --reuid nobody --regid nogroup --clear-groups env -i";
const MARKER = "configmap archive-marker";

describeOnRealHosts("the command-line archive on a kubeadm host", (hosts) => {
  const run = (command: string): Promise<string> => hosts.run("cp1", command);
  const upload = (files: string): Promise<string> => hosts.run("workstation", `scp ${files} cp1:${WORK}/`);
  let directory: string;
  let archive: string;

  beforeAll(async () => {
    directory = mkdtempSync(join(hosts.workstationHome, "archive-"));
    const made = process.env["INSTALLERS"];
    archive = made === undefined ? buildCliArchive(join(directory, "out")) : cliArchiveIn(resolve(made));
    await run(`mkdir -p ${WORK} ${BACKUPS} ${COLLECTOR}`);
    await upload(`${archive} ${archive}.sha256`);
    await run(`cd ${WORK} && sha256sum --check ${basename(archive)}.sha256 && tar -xzf ${basename(archive)} -C /opt`);
    await run("ln -s /opt/quorum-lab-cli/bin/quorum-lab /usr/local/bin/");
    await run(`kubectl create ${MARKER} --from-literal=written=before-the-backup && kubectl get ${MARKER}`);
    await run(`${ETCDCTL} snapshot save ${BACKUPS}/snapshot.db`);
  });

  afterAll(async () => {
    rmSync(directory, { recursive: true, force: true });
    await hosts.waitUntilHealthy();
    await run(`
      kubectl delete --ignore-not-found ${MARKER}
      kubectl -n kube-system delete --ignore-not-found job/check-now cronjob/etcd-backup-check
      systemctl disable --now etcd-backup-check.timer
      rm -rf /etc/systemd/system/etcd-backup-check.* /var/cache/etcd-backup-check ${WORK} ${BACKUPS} ${COLLECTOR}
      rm -rf /etc/systemd/system/kubernetes-files-backup.* /var/backups/kubernetes
      rm -rf /opt/quorum-lab-cli /usr/local/bin/quorum-lab`);
  });

  it("runs, although the host has no Node.js", async () => {
    const found = "find / /var -xdev \\( -type f -o -type l \\) \\( -name node -o -name nodejs -o -name 'libnode*' \\)";
    const paths = (await run(`${found} -ignore_readdir_race`)).trim().split("\n");
    expect(paths.filter((path) => !path.includes("/opt/quorum-lab-cli/"))).toEqual([]);
    expect(paths).toContain("/opt/quorum-lab-cli/node/bin/node");
    expect(await run("quorum-lab --version")).toMatch(/^quorum-lab \d/);
  });

  it("examines the host, and finds it healthy", async () => {
    expect(await hosts.until("cp1", "quorum-lab diagnose")).toMatch(/^Healthy: every link works on cp1/);
  });

  it("reports to an unprivileged user that diagnose needs root", async () => {
    expect(await hosts.attempt("cp1", `${AS_NOBODY} /usr/local/bin/quorum-lab diagnose`)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("Run it as root"),
    });
  });

  it.each([
    ["root", ""],
    ["nobody", AS_NOBODY],
  ])("salvages a copy of the data directory, and checks a snapshot, as %s", async (user, asUser) => {
    const own = `${WORK}/${user}`;
    // This write stores a commit index that includes the marker. A paused member's files do not change during the copy.
    await run(`kubectl annotate ${MARKER} copied-for=${user} --overwrite && ${ETCDCTL} endpoint health`);
    await run(`
      set -e
      mkdir -p ${own}/etcd
      etcd=$(pgrep -xo etcd)
      trap "kill -CONT $etcd" EXIT
      kill -STOP $etcd
      cp -a /var/lib/etcd/member ${own}/etcd/`);
    await run(`cp ${BACKUPS}/snapshot.db ${own}/ && chown -R ${user} ${own}`);
    const quorumLab = (words: string): Promise<string> =>
      run(`cd ${own} && ${asUser} /usr/local/bin/quorum-lab ${words}`);

    await quorumLab("salvage etcd -o salvaged.db");
    expect(await quorumLab(`backup get salvaged.db ${MARKER} -n default -o yaml`)).toContain("before-the-backup");
    expect(await quorumLab("backup check snapshot.db")).toMatch(/^Will restore with etcd 3\.6/);
    await hosts.waitUntilHealthy();
  });

  it("writes metrics from the example's systemd service", async () => {
    await run(`cp ${EXAMPLES}/*.{service,timer} /etc/systemd/system/ && systemctl daemon-reload`);
    await run("systemctl start kubernetes-files-backup.service || { journalctl -u kubernetes-files-backup; false; }");
    await run("systemctl enable --now etcd-backup-check.timer");
    expect(await run("systemctl list-timers")).toContain("etcd-backup-check.service");
    await run("systemctl start etcd-backup-check.service || { journalctl -u etcd-backup-check; false; }");
    expect(await run(`cat ${METRICS}`)).toMatch(PASSED);
  });

  it("writes metrics from the example's CronJob, with the image", async () => {
    mkdirSync(join(directory, "images"));
    const builder = new ImageBuilder(join(directory, "images"));
    builder.build(IMAGE, archive);
    builder.buildah("push", IMAGE, `docker-archive:${directory}/image.tar:${IMAGE}`);
    await upload(`${directory}/image.tar`);
    await run(`ctr -n k8s.io images import ${WORK}/image.tar && rm -rf ${METRICS} /var/cache/etcd-backup-check`);

    await run(
      `sed 's/quorum-lab:VERSION/quorum-lab:test/' ${EXAMPLES}/etcd-backup-check.cronjob.yaml | kubectl apply -f -`,
    );
    const kubectl = "kubectl -n kube-system";
    await run(`${kubectl} create job check-now --from=cronjob/etcd-backup-check`);
    const conditions = `${kubectl} get job check-now -o jsonpath='{.status.conditions[*].type}'`;
    const outcome = await hosts.until("cp1", `${conditions} | grep -ow -e Complete -e Failed`);
    const log = await run(`${kubectl} logs job/check-now`);
    expect(outcome, log).toBe("Complete\n");
    expect(log).toContain("snapshot.db");
    expect(await run(`cat ${METRICS}`)).toMatch(PASSED);
  });
});
