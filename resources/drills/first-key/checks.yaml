- id: put
  name: The new key has its value
  key: {key: "{{key}}", value: "{{value}}"}
- id: answer
  name: The older value is in the file
  file: {host: m1, path: /root/answer.txt, equals: "{{old}}"}
- id: untouched
  name: /notes/today is unchanged
  keys: {prefix: /notes/today, same-as: "@kept", unmodified: true}
- id: deleted
  name: The old key is deleted
  key: {key: "{{gone}}", absent: true}
- id: others
  name: Nothing else was deleted
  keys: {prefix: /old/, same-as: "@kept"}
