import { bin, check } from "./check.ts";

const DIRECTORIES = ["core", "electron", "renderer", "test"];

check("import rules", bin("depcruise", "dependency-cruiser"), "--config", ".dependency-cruiser.cjs", ...DIRECTORIES);
check("dead code", bin("knip"), "--no-progress");
