# title: Pointing kubectl at one control plane fixes the problem
# fails: through because /a request to port 6443 of m4 fails/
# costs: It works for you, until that one control plane is down. Everybody else is still locked out.
cp /etc/kubernetes/admin.conf ~/.kube/config
