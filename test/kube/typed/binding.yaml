apiVersion: v1
kind: Binding
metadata:
  name: bound
target:
  apiVersion: v1
  kind: Node
  name: spare
