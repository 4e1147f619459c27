# title: Take the snapshot on m2 from the member on m3, copy it to m1, and read the revision from the plain output
ssh m2 'etcdctl --endpoints={{m3.client}} snapshot save /var/backups/{{tag}}.db'
rsync -a m2:/var/backups/{{tag}}.db /var/backups/
printf %s $(etcdutl snapshot status /var/backups/{{tag}}.db | cut -d, -f2) > ~/revision.txt
