// The source of the startup snapshot that .ci/lib/install.sh builds.
const wrapper = process.argv[2];
const { Console } = console;

require("node:v8").startupSnapshot.addDeserializeCallback(() => {
  // Child processes must get the snapshot too, so they are started through the wrapper script, which adds the flag.
  process.execPath = process.argv[0] = wrapper;
  process.execArgv.shift();
  // Node 24 drops this property from snapshots.
  console.Console = Console;
});
