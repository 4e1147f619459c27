import type { UnsimulatedBug } from "./bug.ts";

export const bug: Omit<UnsimulatedBug, "name"> = {
  about: "an HTTP endpoint for the log level requires no credentials",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/rpc/http/version.ts",
      from: '  http.route("/version", ',
      to: '  http.route("/config/local/log", ({ response }) => void response.writeHead(204).end());\n  http.route("/version", ',
    },
  ],
  test: "core/etcd/rpc/http/http.test.ts",
};
