/** The preflight as a file, and what it says while it waits, in real bash. Shell functions stand in for the programs. */
import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { preflightDefinitions, preflightFile } from "../../core/recovery/runbook/procedure/preflight/index.ts";
import type { ProcedureInput } from "../../core/recovery/runbook/procedure/step.ts";
import { members, runbookInput } from "./runbook-harness/inputs.ts";

const input = runbookInput({ members: members((index) => ({ name: `cp${index + 1}` })) });

/** @returns both outputs, and the last status */
function bash(script: string): string {
  const text = `exec 2>&1\n${script}\necho "status $?"`;
  return spawnSync("bash", ["--norc"], { input: text, encoding: "utf8", env: { PATH: process.env["PATH"] } }).stdout;
}

const withFunctions = (commands: string, of: ProcedureInput = input): string =>
  bash(`${preflightDefinitions(of)}\nuse_member 1\n${commands}`);

it("can be pasted into a terminal, and has ordinary lines", () => {
  const forms = (["flags", "environment", "yaml"] as const).map((form) =>
    runbookInput({
      service: { form, path: "/etc/etcd", unit: "etcd", user: "" },
      controlPlane: { form: "units", hosts: ["cp1"], prefix: "/registry" },
    }),
  );
  const lines = [input, ...forms].flatMap((one) => preflightFile(one).split("\n"));
  // A tab starts a completion.
  expect(lines.filter((line) => /[\t\r]/.test(line))).toEqual([]);
  expect(lines.filter((line) => line.length > 100 && !/^ *[A-Z_]+=/.test(line))).toEqual([]);
});

describe.runIf(process.platform === "linux")("in bash (needs Linux)", () => {
  it("leaves the shell running and its options as they were, when it is sourced and refuses", () => {
    const options = 'echo "$- $SHELLOPTS $BASHOPTS $(umask) $PWD $(trap) ${IFS@Q}"';
    const source = `source <(cat << 'END'\n${preflightFile(input)}END\n)`;
    const lines = bash(`set -u; id() { echo 1000; }\n${options}\n${source}\necho $?\n${options}`).split("\n");
    expect(lines).toEqual([lines[0], "REFUSED: Run this as root.", "1", lines[0], "status 0", ""]);
  });

  it("says that etcdctl is missing, and not that the quorum is lost", () => {
    const output = withFunctions("etcdctl() { return 127; }; listens() { :; }; compare_tool etcdctl; compare_members");
    expect(output).toMatch(/^DIFFERS +etcdctl: not installed here.*"Get etcd's tools"/m);
    expect(output).toMatch(/^not checked +members: etcdctl is not installed/m);
    expect(output).not.toContain("quorum");
  });

  it("does not call a survivor corrupt because etcdutl is missing", () => {
    expect(withFunctions("RESTORE_TOOL=no-etcdutl; can_be_survivor")).toMatch(
      /^REFUSED: no-etcdutl is not installed.*\nstatus 1\n$/,
    );
  });

  it("does not take an empty cluster for the real one when its revision has overtaken the backup", () => {
    const works = (uid: string): string =>
      withFunctions(
        `listens() { :; }; ask() { printf '"%s" : %s\\n' Leader 1 Revision 9999 Value ${uid}; }; works a`,
        runbookInput({ identity: { uid: "old-uid", memberIds: [] } }),
      );
    expect(works("old-uid")).toBe("status 0\n");
    expect(works("new-uid")).toMatch(/^REFUSED: a has the data of another cluster.*\nstatus 1\n$/);
  });

  describe("a wait", () => {
    /** Without its special meaning, SECONDS advances only in `sleep`. The check succeeds after that many seconds. */
    const wait = (check: string, seconds: number): string =>
      withFunctions(`unset SECONDS; SECONDS=0; PATIENCE=20; sleep() { SECONDS=$((SECONDS + 2)); }
        ${check}() { echo details; [ $SECONDS -ge ${seconds} ] || refuse "Not yet."; }
        retry ${check}`);

    it("prints only the result if it is short", () => {
      expect(wait("has_stopped", 4)).toBe("details\nstatus 0\n");
    });

    it("says what it waits for, every ten seconds", () => {
      expect(wait("has_stopped", 20).split("\n")).toEqual([
        "Waiting for etcd to stop (6 of 20 s). Not yet.",
        "Waiting for etcd to stop (16 of 20 s). Not yet.",
        "details",
        "status 0",
        "",
      ]);
    });

    it.each([
      ["control_plane_has_stopped", "the control plane to stop", "paste the block again", "journalctl -u kubelet"],
      ["api_server_is_ready", "the API server to be ready", "paste the block again", "kube-apiserver"],
      ["has_joined", "cp1 to join", "run stop_etcd", "crictl logs"],
      ["promote", "cp1 to catch up", "retry promote", "crictl logs"],
    ])("says what to do after a timeout of %s", (check, state, next, log) => {
      expect(wait(check, 99).split("\n").slice(2)).toEqual([
        "details",
        `TIMEOUT: Waited 20 s for ${state}. Not yet.`,
        expect.stringContaining(next),
        "To wait longer, first run: PATIENCE=600",
        expect.stringContaining(log),
        "status 1",
        "",
      ]);
    });
  });

  describe("the API server", () => {
    const answers = (status: string, flags = "advertise-address=fd00::1"): string =>
      withFunctions(`pgrep() { echo $$; }; read_settings() { SETTINGS=${flags}; }; curl() { echo ${status}; }
        command() { [ "$2" = curl ]; }
        api_server_is_ready`);

    it.each([
      ["200", /^status 0\n$/],
      ["500", /^REFUSED: https:\/\/\[fd00::1\]:6443\/readyz answers with the status 500.\nstatus 1\n$/],
      ["000", /^REFUSED: \S+ does not answer.\nstatus 1\n$/],
      ["401", /^Not checked: .*\nstatus 0\n$/],
    ])("answers /readyz with %s", (status, expected) => {
      expect(answers(status)).toMatch(expected);
    });

    it("is not ready if it does not run, or exits while it is examined", () => {
      expect(withFunctions("pgrep() { false; }; api_server_is_ready")).toMatch(/No API server runs.*\nstatus 1/);
      expect(answers("200", "")).toMatch(/has exited.\nstatus 1/);
    });

    it("is left alone on a host without the role", () => {
      const external = runbookInput({ controlPlane: { form: "static-pods", hosts: ["api1"], prefix: "/registry" } });
      const commands = "control_plane() { echo called; }; stop_control_plane && start_control_plane";
      expect(withFunctions(commands, external)).toBe("status 0\n");
    });
  });
});
