/** Wine tells every program the folders of its one user: here they are the folder in which the first program is started. */
for (const name of ["USERPROFILE", "LOCALAPPDATA", "TEMP", "TMP"]) process.env[name] = process.cwd();
