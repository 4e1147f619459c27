/**
 * Opens a file picker.
 * @param accept comma-separated file extensions; "" for any file
 * @returns undefined if the user cancels
 */
export async function chooseFile(accept: string): Promise<File | undefined> {
  return (await chooseFiles(accept, false))[0];
}

/** @returns no files if the user cancels */
export function chooseFiles(accept: string, multiple = true): Promise<File[]> {
  const input = document.createElement("input");
  input.type = "file";
  input.accept = accept;
  input.multiple = multiple;
  return new Promise((resolve) => {
    for (const outcome of ["change", "cancel"])
      input.addEventListener(outcome, () => resolve([...(input.files ?? [])]));
    input.click();
  });
}
