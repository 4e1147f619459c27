/** Lets the reader choose a file. @param accept endings, with commas between; "": any. @returns undefined when none was chosen */
export function chooseFile(accept: string): Promise<File | undefined> {
  const input = document.createElement("input");
  input.type = "file";
  input.accept = accept;
  return new Promise((resolve) => {
    for (const outcome of ["change", "cancel"]) input.addEventListener(outcome, () => resolve(input.files?.[0]));
    input.click();
  });
}
