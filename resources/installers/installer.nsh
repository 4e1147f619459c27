; Many programs call their files *.db: Quorum Lab offers itself for them, and does not take them over as electron-builder would.
!macro customInstall
  WriteRegStr SHELL_CONTEXT "Software\Classes\.db\OpenWithProgids" "QuorumLab.Snapshot" ""
  WriteRegStr SHELL_CONTEXT "Software\Classes\QuorumLab.Snapshot" "" "etcd snapshot"
  WriteRegStr SHELL_CONTEXT "Software\Classes\QuorumLab.Snapshot\shell\open\command" "" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" "%1"'
!macroend

!macro customUnInstall
  DeleteRegValue SHELL_CONTEXT "Software\Classes\.db\OpenWithProgids" "QuorumLab.Snapshot"
  DeleteRegKey SHELL_CONTEXT "Software\Classes\QuorumLab.Snapshot"
!macroend
