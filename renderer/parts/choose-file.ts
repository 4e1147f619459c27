/**
 * Opens a file picker.
 * @param accept comma-separated file extensions; "" for any file
 * @returns undefined if the user cancels
 */
export function chooseFile(accept: string): Promise<File | undefined> {
  const input = document.createElement("input");
  input.type = "file";
  input.accept = accept;
  return new Promise((resolve) => {
    for (const outcome of ["change", "cancel"]) input.addEventListener(outcome, () => resolve(input.files?.[0]));
    input.click();
  });
}
