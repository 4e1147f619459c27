import { expect, it } from "vitest";
import type { ProgramIo } from "../programs/program.ts";
import { extractProgram } from "./extract-program.ts";

/** Runs the program up to the start of the real command. @returns its arguments, or the exit code and the error */
async function outcomeOf(line: string): Promise<unknown> {
  let stderr = "";
  let args: readonly string[] | undefined;
  const io = {
    argv: line.split(" "),
    path: (name: string) => `/host/${name}`,
    stderr: { write: (text: string) => (stderr += text) },
  } as unknown as ProgramIo;
  const program = extractProgram("/bin/etcd", (request) => {
    args = request.args;
    throw new Error("not started");
  });
  const code = await program(io).catch(() => undefined);
  return args?.join(" ") ?? [code, stderr];
}

it.each([
  [
    "backup extract a.db -n shop cm --encryption-config keys.yaml --no-secrets",
    "backup extract --namespace=shop --encryption-config=/host/keys.yaml --no-secrets -- /host/a.db cm",
  ],
  ["help backup extract", "backup extract --help"],
])("translates '%s' for the real command", async (line, args) => {
  expect(await outcomeOf(line)).toBe(args);
});

it.each([
  ["backup serve a.db", "only backup extract is available"],
  ["sh -c ls", "only backup extract is available"],
  ["backup extract a.db --kubeconfig x", "has no option --kubeconfig"],
])("refuses '%s'", async (line, message) => {
  expect(await outcomeOf(line)).toEqual([2, expect.stringContaining(message)]);
});
