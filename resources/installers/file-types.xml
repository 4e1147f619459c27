<?xml version="1.0" encoding="utf-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-quorum-lab">
    <comment>Saved lab</comment>
    <icon name="quorum-lab"/>
    <glob pattern="*.qlab"/>
    <glob pattern="*.quorum-lab.tar.gz" weight="60"/>
    <sub-class-of type="application/gzip"/>
  </mime-type>
  <mime-type type="application/x-quorum-lab-recording">
    <comment>Recording of a lab</comment>
    <icon name="quorum-lab"/>
    <glob pattern="*.qrec"/>
  </mime-type>
  <mime-type type="application/x-quorum-lab-class">
    <comment>Lessons, drills and labs of a class</comment>
    <icon name="quorum-lab"/>
    <glob pattern="*.qclass"/>
    <sub-class-of type="application/gzip"/>
  </mime-type>
  <!-- By bbolt's magic number: many programs call their files *.db -->
  <mime-type type="application/x-etcd-snapshot">
    <comment>etcd snapshot</comment>
    <icon name="quorum-lab"/>
    <magic priority="60">
      <match type="little32" offset="16" value="0xED0CDAED"/>
    </magic>
  </mime-type>
</mime-info>
