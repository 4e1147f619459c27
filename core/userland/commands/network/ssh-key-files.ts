/** HEADER ssh-key-files */
import type { Tool } from "../shared/tool.ts";

export const TYPES = ["rsa", "ed25519"];

export const keysFolder = ({ io }: Tool): string => `${io.env["HOME"] ?? "/root"}/.ssh`;
