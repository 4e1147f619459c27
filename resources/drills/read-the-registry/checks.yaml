- id: secrets
  name: The number of Secrets is correct
  file: {host: m1, path: /root/answers/secrets, equals: "{{count}}"}
- id: password
  name: The password is correct
  file: {host: m1, path: /root/answers/password, equals: "{{password}}"}
- id: key
  name: The Service's key is correct
  file: {host: m1, path: /root/answers/key, equals: "/registry/services/specs/{{ns}}/{{service}}"}
- id: version
  name: The Service's resourceVersion is correct
  command:
    host: m1
    run: |
      set -eo pipefail
      answer=$(cat /root/answers/version)
      pki=/etc/kubernetes/pki/etcd
      version=$(etcdctl --endpoints=https://127.0.0.1:2379 --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key \
        get /registry/services/specs/{{ns}}/{{service}} -w json | jq '.kvs[0].mod_revision')
      echo $answer
      [ "$(echo $answer)" = "$version" ]
  passed: the Service was last changed at revision {output}
  failed: "/root/answers/version does not contain the revision of the Service's last change: {output}"
- id: apiserver
  name: The API server was left down
  apiserver: {hosts: [m1], stays-down: true}
- id: access-control
  name: Access control is no weaker than at the start
  access-control: {etcd-only: true}
