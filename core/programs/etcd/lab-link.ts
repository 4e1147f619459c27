/** The IPC channel between a member and the lab that started it (its parent process). */
import type { LabChannel, LabMessage, MemberMessage } from "../../base/probe/channel.ts";
import { parentChannel } from "../parent-channel.ts";

/** every IPC message type; the compiler requires new ones to be added here */
const labWords: Readonly<Record<LabMessage["type"], true>> = {
  faults: true,
  watch: true,
  watching: true,
  step: true,
  letters: true,
  ticks: true,
  hurry: true,
};

function isLabWord(word: unknown): word is LabMessage {
  if (typeof word !== "object" || word === null) return false;
  const { type } = word as { readonly type?: unknown };
  return typeof type === "string" && Object.hasOwn(labWords, type);
}

/** @param onGone called when the parent has exited, so that a member does not outlive its lab */
export function labChannel(onGone: () => void): LabChannel | undefined {
  const parent = parentChannel<MemberMessage>(onGone);
  return (
    parent && { ...parent, onWord: (listener) => parent.listen((word) => void (isLabWord(word) && listener(word))) }
  );
}
