import { expect, it } from "vitest";
import { NodePorts } from "./node-ports.ts";

it("parses the three forms of --service-node-port-range", () => {
  expect(["8000-8002", "8000+2", "8000"].map((text) => new NodePorts(text).range)).toEqual([
    "8000-8002",
    "8000-8002",
    "8000-8000",
  ]);
  expect(new NodePorts("").range).toBe("30000-32767");
  expect([7999, 8000, 8002, 8003].map((port) => new NodePorts("8000+2").has(port))).toEqual([false, true, true, false]);
  expect(() => new NodePorts("9-8")).toThrow("end port cannot be less than start port: 9-8");
  expect(() => new NodePorts("1-70000")).toThrow("cannot be greater than 65535");
  expect(() => new NodePorts("8000:9000")).toThrow("unable to parse port range");
});

it("finds a free port from any starting point, and none in a full range", () => {
  const ports = new NodePorts("8000-8002");
  expect([0, 0.5, 0.99].map((drawn) => ports.free(new Set([8001, 8002]), () => drawn))).toEqual([8000, 8000, 8000]);
  expect(ports.free(new Set([8000, 8001, 8002]), () => 0)).toBeUndefined();
});
