/** Parses chmod modes: 755, u+x, go-w, a=rX, u=g. */

const WHO: Readonly<Record<string, number>> = { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 };
const WHAT: Readonly<Record<string, number>> = { r: 0o444, w: 0o222, x: 0o111, s: 0o6000, t: 0o1000 };

/** The bits of a permission letter, for user, group and others. */
function bitsOf(letter: string, mode: number, isDirectory: boolean): number {
  if (letter === "X") return isDirectory || (mode & 0o111) !== 0 ? 0o111 : 0;
  const shift = { u: 6, g: 3, o: 0 }[letter];
  return shift === undefined ? WHAT[letter]! : ((mode >> shift) & 7) * 0o111;
}

/**
 * @param mask the bits that a mode without u, g, o or a leaves unchanged
 * @returns the new mode, or undefined if the text is invalid
 */
export function changedMode(text: string, before: number, isDirectory: boolean, mask: number): number | undefined {
  if (/^[0-7]{1,5}$/.test(text)) {
    const mode = Number.parseInt(text, 8);
    // a directory keeps its setuid and setgid bits, unless the mode specifies all digits
    return mode > 0o7777 ? undefined : isDirectory && text.length < 5 ? mode | (before & 0o6000) : mode;
  }
  let mode = before & 0o7777;
  for (const clause of text.split(",")) {
    const [, who, actions] = /^([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)$/.exec(clause) ?? [];
    if (actions === undefined) return undefined;
    const places = who === "" ? 0o7777 & ~mask : [...who!].reduce((bits, one) => bits | WHO[one]!, 0);
    for (const [, sign, letters] of actions.matchAll(/([-+=])([ugorwxXst]*)/g)) {
      const bits = [...letters!].reduce((sum, letter) => sum | bitsOf(letter, mode, isDirectory), 0) & places;
      const kept = isDirectory ? 0o6000 : 0;
      mode =
        sign === "+"
          ? mode | bits
          : sign === "-"
            ? mode & ~bits
            : (mode & (~(who === "" ? 0o7777 : places) | kept)) | bits;
    }
  }
  return mode;
}

/** rwxr-xr-x */
export function permissionString(mode: number): string {
  const three = [6, 3, 0].map((shift) =>
    ["r", "w", "x"].map((letter, at) => ((mode >> shift) & (4 >> at) ? letter : "-")),
  );
  const special = ["s", "s", "t"];
  return three
    .map((part, at) =>
      part
        .map((letter, place) =>
          place === 2 && mode & (0o4000 >> at) ? (letter === "x" ? special[at]! : special[at]!.toUpperCase()) : letter,
        )
        .join(""),
    )
    .join("");
}
