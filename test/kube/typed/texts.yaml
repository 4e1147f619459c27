apiVersion: v1
kind: ConfigMap
metadata: {name: texts, annotations: {a.example/b_c: "", unset: null}}
data:
  "1e3": "tab\tquote\" backslash\\ <é> \e \u00a0 \u200b \U0001F600"
  "2024-01-02": "no line break\nat the end"
  "No": "first\n\n  indented\n\ttab\r\n"
  .hidden: "\n"
  1st: "true"
  t: "1"
