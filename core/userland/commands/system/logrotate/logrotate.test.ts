import { afterAll, describe, expect, it } from "vitest";
import { runLines, smallWorld } from "../../../testing/small-world.ts";

const world = smallWorld();
afterAll(() => world.remove());

const configured = (text: string): string =>
  `mkdir -p /var/log/etcd; cd /var/log/etcd; rm -f *; cat > /root/rotate <<'END'\n${text}\nEND`;

describe("logrotate", () => {
  it("keeps the configured number of logs, compresses all but the newest, and runs postrotate", async () => {
    const ran = await runLines(
      world,
      configured(
        "# backups\n/var/log/etcd/*.log {\n  daily\n  rotate 2\n  compress\n  delaycompress\n  missingok\n  notifempty\n  create 0640 root root\n" +
          '  postrotate\n    echo "rotated $1" >> /root/said\n  endscript\n}',
      ),
      "for n in 1 2 3 4; do echo $n > backup.log; logrotate -f /root/rotate; done; ls; stat -c '%a %s' backup.log",
      "cat backup.log.1; zcat backup.log.2.gz; sort /root/said | uniq -c; logrotate -f /root/rotate; ls | wc -l",
    );
    expect(ran.err).toBe("");
    expect(ran.out).toBe(
      "backup.log\nbackup.log.1\nbackup.log.2.gz\n640 0\n4\n3\n      4 rotated /var/log/etcd/backup.log\n3\n",
    );
  });
  it("copies and truncates an open log", async () => {
    const ran = await runLines(
      world,
      configured("/var/log/etcd/open.log { size 3\n copytruncate\n rotate 1 }"),
      "exec 5>> open.log; echo one >&5; logrotate /root/rotate; echo two >&5; exec 5>&-; cat open.log open.log.1; ls",
    );
    expect(ran).toMatchObject({ err: "", out: "two\none\nopen.log\nopen.log.1\n" });
  });
  it("waits until a log is due", async () => {
    const ran = await runLines(
      world,
      configured("daily\nrotate 3\n/var/log/etcd/a.log {\n}\n/var/log/etcd/b.log {\n size 1k\n}"),
      "echo a | tee a.log > b.log; logrotate -s /root/state /root/rotate; ls",
      "sed -i 's/\" .*/\" 2020-1-1-0:0:0/' /root/state; logrotate -s /root/state /root/rotate; ls",
    );
    expect(ran).toMatchObject({ err: "", out: "a.log\nb.log\na.log.1\nb.log\n" });
  });
  it("adds the date to old logs, rotates once a day, and reports a failed script", async () => {
    const ran = await runLines(
      world,
      configured(
        '/var/log/etcd/*.log {\n dateext\n rotate 2\n compress\n sharedscripts\n postrotate\n echo "[$1]"\n endscript\n}',
      ),
      'touch a.log-20200101.gz a.log-20200102.gz; echo 1 > a.log; logrotate -f /root/rotate; ls | sed "s/$(date +%Y%m%d)/TODAY/"',
      "echo 2 > a.log; logrotate -f /root/rotate; echo $?; sed -i 's/echo.*/false/' /root/rotate; rm *.gz; logrotate -f /root/rotate",
    );
    expect(ran.out).toBe("[/var/log/etcd/*.log ]\na.log-20200102.gz\na.log-TODAY.gz\n1\n");
    expect(ran.err).toMatch(
      /^error: destination \S+\.gz already exists, skipping rotation\nerror: error running shared postrotate script for '\S+ '\n$/,
    );
  });
  it("changes nothing with -d, and reports unknown directives", async () => {
    const ran = await runLines(
      world,
      configured("/var/log/etcd/x.log {\n rotate 1\n oldest /x\n}\n/var/log/etcd/none.log {\n}"),
      "echo x > x.log; logrotate -df /root/rotate; echo $?; ls",
    );
    expect(ran.out).toBe("1\nx.log\n");
    expect(ran.err).toContain("error: /root/rotate:3 unknown option 'oldest' -- ignoring line\n");
    expect(ran.err).toContain("renaming /var/log/etcd/x.log to /var/log/etcd/x.log.1\n");
    expect(ran.err).toContain("error: stat of /var/log/etcd/none.log failed: No such file or directory\n");
  });
});
