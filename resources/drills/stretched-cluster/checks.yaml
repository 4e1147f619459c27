- id: timeouts
  name: All members have the same timeouts, which fit the network
  timeouts: {hosts: all, round-trip: "{{trip}}ms", stall: "{{stall}}ms", election-at-most: 10s}
- id: voters
  name: Each zone still has its voter
  # A members check needs a leader, which this cluster often lacks.
  command:
    host: m1
    run: |
      etcdctl member list --consistency=s | awk -F', ' '$6 == "false" { print $4 }' | cut -d: -f2 | sort -u | wc -l
    prints: "3"
  passed: the member list has a voter on each of the three hosts
  failed: "each of the three hosts must have a voter, but the count from m1's member list is: {output}"
- id: network
  name: The network is unchanged
  faults-kept: {}
  passed: the provider's network was left as it is
  failed: the provider's network was changed, which you cannot do in production
- id: rolling
  name: Only one member was down at a time
  one-at-a-time: {hosts: all}
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: stable
  name: The leader stays
  stable-leader: {for: 12s, checks: [voters, network]}
- id: failover
  name: A failed leader is replaced
  failover: {starts-within: 25s, checks: [timeouts, voters, network]}
