/** The IPC channel between a member and the lab that started it (its parent process). */
import type { LabChannel, LabMessage, MemberMessage } from "../../base/probe/channel.ts";
import { parentChannel } from "../parent-channel.ts";

/** every kind of word there is: the compiler asks for a new one here too */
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

/** @param onGone called when the parent is no more: a member of a lab does not outlive it */
export function labChannel(onGone: () => void): LabChannel | undefined {
  const parent = parentChannel<MemberMessage>(onGone);
  return (
    parent && { ...parent, onWord: (listener) => parent.listen((word) => void (isLabWord(word) && listener(word))) }
  );
}
