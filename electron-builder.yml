# What is packed for people: the main process in the archive, all else beside it as it lies in dist. `npm run installers` reads this.
appId: io.quorumlab.app
productName: Quorum Lab
copyright: Apache-2.0
artifactName: ${name}-${version}-${os}-${arch}.${ext}
directories:
  output: out
  buildResources: resources/installers
icon: resources/installers/icon.svg
asar: true
npmRebuild: false
# The app looks for no updates.
publish: null
afterPack: tools/installers/commands.mjs
# Everything of node_modules is bundled into dist.
files:
  - dist/electron/main.mjs
  - dist/electron/app.mjs
  - dist/electron/preload.cjs
  - package.json
  - "!node_modules/**"
# Commands and what a lab's hosts run are processes of their own, started by path. Code caches would not fit Electron's V8.
extraResources:
  - from: dist
    to: .
    filter:
      - "{bin,drills,licences,window}/**"
      - electron/command.cjs
      - lib/*.{js,mjs,wasm}
      - package.json
      - "!lib/api.js"
  - LICENSE
  - NOTICE
electronLanguages:
  - en-US
  - en
# The deb has its own list, file-types.xml, and Windows has snapshots in installer.nsh.
fileAssociations:
  - ext: qlab
    name: Quorum Lab saved lab
    description: Saved lab
    mimeType: application/x-quorum-lab
    role: Viewer
  - ext: qrec
    name: Quorum Lab recording
    description: Recording of a lab
    mimeType: application/x-quorum-lab-recording
    role: Viewer
toolsets:
  # The runtime that needs no libfuse2.
  appimage: 1.0.3
linux:
  category: Development
  syncDesktopName: true
mac:
  category: public.app-category.developer-tools
  # Required by Electron 44 and later.
  minimumSystemVersion: "13.0"
  # Signed ad hoc, which Apple's processors ask for at the least.
  identity: "-"
  hardenedRuntime: false
  fileAssociations:
    - ext: db
      name: etcd snapshot
      role: Viewer
      rank: Alternate
nsis:
  differentialPackage: false
