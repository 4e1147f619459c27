/** Wine gives every program the directories of its single user. Redirects them to the working directory. */
for (const name of ["USERPROFILE", "LOCALAPPDATA", "TEMP", "TMP"]) process.env[name] = process.cwd();
