- id: back
  name: The deleted keys exist again
  keys: {prefix: "/config/{{team}}/", count: {{count}}}
- id: value
  name: All of them have their original values
  keys: {prefix: "/config/{{team}}/", same-as: "@complete"}
- id: others
  name: The other keys keep their current values
  keys: {prefix: /config/other/, count: 1, same-as: "@deleted"}
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: one-cluster
  name: The cluster ID is unchanged
  cluster: {hosts: all, same: true}
- id: quorum
  name: No member was stopped
  uninterrupted: {hosts: all}
