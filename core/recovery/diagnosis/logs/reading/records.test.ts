import { expect, it } from "vitest";
import { capnslog, failure } from "../../testing/logs.ts";
import { RecordReader } from "./records.ts";

function recordsOf(...lines: string[]): string[] {
  const texts: string[] = [];
  const reader = new RecordReader(({ text }) => texts.push(text));
  for (const line of lines) reader.add(line);
  reader.end();
  return texts;
}

const REFUSED =
  "health check for peer 9a1b2c3d4e5f6071 could not connect: dial tcp 192.0.2.53:2380: connection refused";
const OPEN_ENDED = [capnslog(0, REFUSED), `E0305 10:00:00.000000       1 status.go:71] ${REFUSED}`];

it.each([
  "etcdserver: too many learner members in cluster",
  "[check-etcd] Checking that the etcd cluster is healthy",
  "error execution phase check-etcd: etcd cluster is not healthy",
  "To see the stack trace of this error execute with --v=5 or higher",
  "Name:         store-etcd-0",
  "      Reason:       OOMKilled",
  "NODE         SERVICE      STATE     HEALTH   LAST CHANGE   LAST EVENT",
  "192.0.2.33   etcd         Running   Fail     40m51s ago    Health check failed",
  "https://192.0.2.93:2379 is unhealthy: failed to commit proposal: context deadline exceeded",
  "2031-06-11 08:15:02,119 INFO: waiting on etcd",
  "Traceback (most recent call last):",
  '  "Addr": "127.0.0.1:2379",',
  "go.etcd.io/bbolt.(*DB).freepages.func2()",
  "\t/usr/local/go/src/runtime/panic.go:770 +0x132",
  `a line that is longer than the one before it: ${REFUSED} ${REFUSED}`,
])("does not take this for the rest of a wrapped line: %s", (line) => {
  for (const before of OPEN_ENDED) expect(recordsOf(before, line)).toEqual([before, line.trim()]);
});

it("does not take an empty string in a line of klog for a cell of CSV", () => {
  const line = `${OPEN_ENDED[1]} peers="a," node=""`;
  expect(recordsOf(line)).toEqual([line]);
});

it("does not continue a line that is shorter than others, or that a pager shortened", () => {
  expect(recordsOf(capnslog(0, REFUSED), capnslog(1, "name = m1"), "and then it stopped")).toHaveLength(3);
  expect(recordsOf(`${failure(0, REFUSED).slice(0, 120)}>`, "Hint: Some lines were ellipsized")).toHaveLength(2);
});

it("joins lines that were wrapped at a column or between words", () => {
  const error = "rpc error: code = Unknown desc = etcdserver: Request from 192.0.2.1 failed: x509: unknown authority";
  for (const line of [capnslog(0, error), failure(0, error)])
    for (let width = 60; width < line.length; width++)
      for (const pattern of [`.{1,${width}}`, `.{1,${width}}(?: |$)|.{${width}}`]) {
        const pieces = line.match(new RegExp(pattern, "g"))!;
        // Without a second wrap or punctuation, a capital letter is taken for the start of another line.
        if (pieces[0]!.length < 40 || (pieces.length === 2 && /^[A-Z]/.test(pieces[1]!))) continue;
        expect(recordsOf(...pieces).map((text) => text.replaceAll(" ", ""))).toEqual([line.replaceAll(" ", "")]);
      }
});

it.each([
  "root@cp1:~# ",
  "[core@cp1 ~]$ ",
  "(venv) me@laptop ~ % ",
  "I have no name!@etcd-0:/opt/bitnami/etcd$ ",
  "bash-5.1# ",
  "/ # ",
  "cp1:~ # ",
  "PS C:\\Users\\me> ",
  "$ ",
  "# ",
  "cp1> sudo ",
  "etcdctl ",
])("leaves out the command after the prompt %j", (prompt) => {
  for (const before of [...OPEN_ENDED, failure(0, REFUSED).slice(0, -12)])
    expect(recordsOf(before, `${prompt}put key \\`, "  value", "OK")).toEqual([before, "", "", "OK"]);
});

it("reads a record that follows a prompt, and a heading", () => {
  expect(recordsOf(`root@cp1:~# ${OPEN_ENDED[0]}`, "", "# etcdserver: no space")).toEqual([
    OPEN_ENDED[0],
    "",
    "# etcdserver: no space",
  ]);
});
