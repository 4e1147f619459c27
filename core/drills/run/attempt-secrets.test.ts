/** Tests hiding the secrets in the commands of an attempt. */
import { expect, it } from "vitest";
import { COMMAND_START, PROMPT_START } from "../../contract/terminals/text.ts";
import { check, report } from "../testing/samples.ts";
import { AttemptSecrets } from "./attempt-secrets.ts";
import type { Report } from "./report.ts";

const typing = (...lines: string[]): Report => ({
  ...report,
  commands: lines.map((line) => ({ at: 1, host: "m1", line, status: 0 })),
  timeline: lines.map((text) => ({ at: 1, kind: "command", host: "m1", text })),
});

it.each([
  [["etcdctl --user root:hunter22 get a"]],
  [["kubectl create secret generic db --from-literal=word=hunter22"]],
  [["W=hunter22", "etcdctl user add ada --new-user-password=$W"]],
  [["kubectl apply -f - <<E\nkind: Secret\nstringData:\n  word: hunter22\nE"]],
])("hides the secret in %j, also in the timeline", (lines) => {
  const text = JSON.stringify(new AttemptSecrets().hideIn(typing(...lines)));
  expect(text).not.toContain("hunter22");
  expect(text).toContain("********");
});

it("hides the value of a Secret that the learner printed and then typed, also where a check quotes it", () => {
  const secrets = new AttemptSecrets();
  const read = "kubectl get secret db -o jsonpath={.data.word} | base64 -d";
  secrets.addOutput({}, `${PROMPT_START}root@m1:~# ${read}${COMMAND_START}\r\nhunter22\r\n`);
  const checks = [{ ...check("answer", false), reason: 'the file has "hunter22"' }];
  const hidden = secrets.hideIn({ ...typing(read, "echo hunter22 > answer"), checks });
  expect(hidden.commands.map(({ line }) => line)).toEqual([read, "echo ******** > answer"]);
  expect(hidden.checks[0]!.reason).toBe('the file has "********"');
});

it("leaves other commands and reasons as they are", () => {
  const checks = [{ ...check("secret", false), reason: "cannot read the secret: not found" }];
  const plain = { ...typing("etcdctl put color green", "kubectl get secrets -A"), checks };
  expect(new AttemptSecrets().hideIn(plain)).toEqual(plain);
});
