/** Shared by ssh-keygen and ssh-copy-id: the supported key types and the key directory. */
import type { Tool } from "../shared/tool.ts";

export const TYPES = ["rsa", "ed25519"];

export const keysDirectory = ({ io }: Tool): string => `${io.env["HOME"] ?? "/root"}/.ssh`;
