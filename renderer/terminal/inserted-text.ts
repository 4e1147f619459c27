/**
 * Text that reaches the terminal without a key press: from an emoji picker, dictation or a text expander.
 * xterm.js ignores it in screen reader mode, which is always on here.
 */

/** The key code of a key that an input method handles. xterm.js then reads the text from the textarea itself. */
const INPUT_METHOD_KEY = 229;

export function onInsertedText(textarea: HTMLTextAreaElement, send: (data: string) => void): void {
  let sentByXterm = false;
  const expectKeyText = (): void => {
    sentByXterm = true;
    // not every key inserts text
    setTimeout(() => (sentByXterm = false), 0);
  };
  textarea.addEventListener("keypress", expectKeyText);
  textarea.addEventListener("keydown", (event) => {
    if (event.keyCode === INPUT_METHOD_KEY) expectKeyText();
  });
  textarea.addEventListener("beforeinput", ({ inputType, data, isComposing }) => {
    if (!sentByXterm && inputType === "insertText" && !isComposing && data !== null) send(data.replace(/\r?\n/g, "\r"));
    sentByXterm = false;
  });
}
