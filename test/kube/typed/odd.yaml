apiVersion: v1
kind: ConfigMap
metadata: {name: odd}
dtaa: {a: b}
