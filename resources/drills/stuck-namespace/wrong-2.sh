# title: Removing the finalizers of all remaining objects is always the fix
{{if cause: scaled-down, uninstalled}}
# fails: data because /is still in/
# costs: The namespace is gone, but the cleanup that the finalizer stood for never happens. The data stays on the disk, and no object refers to it anymore.
{{end if}}
{{if cause: api-service}}
# fails: namespace because /still exists/
# costs: No object remained, so nothing changes. The namespace is waiting for an API that does not respond.
{{end if}}
for name in $(kubectl -n {{ns}} get databases -o name); do
  kubectl -n {{ns}} patch $name --type merge -p '{"metadata": {"finalizers": null}}'
done
